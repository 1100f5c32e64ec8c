<script lang="ts">
  /**
   * Uploads dropped, pasted or picked files into the open folder. Folders, exports, a single spreadsheet and cells
   * copied from one open an import dialog instead. Events that an editor has handled are ignored.
   */
  import { FilePlus2 } from '@lucide/svelte';
  import { intentOf, collectDroppedItems } from './dropped-files.ts';
  import { titleForAddedFile } from './file-title.ts';
  import { isSpreadsheet } from './kinds.ts';
  import { pastedSheet } from './pasted-sheet.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import type { Picked } from '../../context/overlays.svelte.ts';
  import { notify } from '../../ui/feedback/notices.ts';
  import { getUploads, type Place } from './uploads.svelte.ts';
  import { t } from './messages.ts';
  import { folderTitle, visibleFolder } from '../../client/folder-names.ts';

  const app = getApp();
  const uploads = getUploads();
  let isOver = $state(false);
  let input = $state<HTMLInputElement>();
  const place = $derived(uploads.place);

  /** A drop must not replace an open dialog, which may hold state such as an undo. */
  const isBlockedByDialog = (): boolean => app.layers.hasDialog && !app.overlays.allowsFileDrop;

  let isDropBlocked = $state(false);
  let hovered = $state.raw<Place | null>(null);

  /** The folder in the menu that the pointer is over, or else the open one. */
  function placeAt({ target }: DragEvent): Place | null {
    const row = target instanceof Element ? target.closest<HTMLElement>('[data-drop-bucket]') : null;
    const bucket = row?.dataset['dropBucket'];
    return bucket === undefined ? place : { bucket, folder: row?.dataset['dropFolder'] ?? '' };
  }

  const hasFiles = (data: DataTransfer | null): data is DataTransfer => data?.types.includes('Files') === true;

  function ondragover(event: DragEvent): void {
    if (event.defaultPrevented || !hasFiles(event.dataTransfer)) return;
    event.preventDefault();
    if (app.isReader) return void (event.dataTransfer.dropEffect = 'none');
    [isOver, isDropBlocked] = [true, isBlockedByDialog()];
    hovered = app.overlays.open === 'import' ? null : placeAt(event);
  }

  function ondragleave(event: DragEvent): void {
    // `relatedTarget` is null only when the drag leaves the window.
    if (event.relatedTarget === null) isOver = false;
  }

  function ondrop(event: DragEvent): void {
    isOver = false;
    if (event.defaultPrevented || !hasFiles(event.dataTransfer)) return;
    event.preventDefault();
    if (app.isReader) return;
    if (isBlockedByDialog()) notify('info', t('closeDialogFirst'));
    else take(collectDroppedItems(event.dataTransfer), placeAt(event));
  }

  /** Notes and fields attach what is dropped on them, which makes no sense for a folder or an app's export. */
  function ondropcapture(event: DragEvent): void {
    if (!hasFiles(event.dataTransfer) || intentOf(collectDroppedItems(event.dataTransfer)) !== 'import') return;
    event.stopPropagation();
    ondrop(event);
  }

  function onpaste(event: ClipboardEvent): void {
    if (app.isReader) return;
    const isTyping =
      event.target instanceof Element && event.target.closest('input, textarea, [contenteditable="true"]') !== null;
    // The open import dialog accepts a replacement sheet, even while its folder field has the focus.
    const asked = app.overlays.sheet;
    if (event.defaultPrevented || event.clipboardData === null || isBlockedByDialog() || (asked === null && isTyping))
      return;
    // Check for cells first: some spreadsheet apps also put a picture of them on the clipboard.
    const sheet = app.isPhone ? null : pastedSheet(event.clipboardData, app.allBuckets.map(folderTitle));
    if (sheet === null && (asked !== null || place === null || !hasFiles(event.clipboardData))) return;
    event.preventDefault();
    if (sheet !== null) return app.overlays.showSheet(asked?.folder ?? '', sheet);
    take(collectDroppedItems(event.clipboardData), place);
  }

  function choose(): void {
    const items = [...(input?.files ?? [])].map((file) => ({ name: file.name, file }));
    if (input !== undefined) input.value = '';
    take(items, place, 'store');
  }

  function take(items: readonly Picked[], to: Place | null, intent = intentOf(items)): void {
    if (items.length === 0) return;
    const files = items.flatMap(({ file, folder }) =>
      folder === undefined ? [{ file, path: titleForAddedFile(file) }] : [],
    );
    const only = items.length === 1 ? files[0] : undefined;
    const chosen = app.overlays.importing?.place;
    const isImport = app.overlays.open === 'import';
    const isSheet = !app.isPhone && only !== undefined && isSpreadsheet(only.path);
    // The import dialog keeps the folder from whose menu it was opened.
    if (isSheet && isImport) app.overlays.showImport({ items, ...(chosen && { place: chosen }) });
    else if (isSheet) app.overlays.showSheet('', only.file);
    else if (!app.isPhone && (isImport || intent !== 'store'))
      app.overlays.showImport({ items, place: to, mayKeep: intent === 'ask' && !isImport });
    else if (files.length < items.length) notify('info', t('foldersOnComputer'));
    else if (to !== null) uploads.add(to, files);
    else notify('info', t('openFolderFirst'));
  }

  uploads.choose = () => input?.click();
  $effect(() =>
    app.actions.offer([
      {
        id: 'add-files',
        needs: 'editor',
        label: t('addFiles'),
        detail: t('addFilesDetail'),
        can: () => place !== null,
        run: () => uploads.choose(),
      },
    ]),
  );
</script>

<svelte:window {ondragover} {ondragleave} {ondrop} {ondropcapture} {onpaste} />
{#if !app.isReader}
  <input bind:this={input} type="file" multiple hidden data-testid="add-files" onchange={choose} />
{/if}
{#if isOver}
  <div class="over" data-testid="file-drop">
    <p class="inline">
      <FilePlus2 size={20} aria-hidden="true" />{isDropBlocked
        ? t('closeDialogFirst')
        : hovered === null
          ? t('dropImport')
          : t('dropInto', { folder: visibleFolder(hovered.bucket) })}
    </p>
  </div>
{/if}

<style>
  .over {
    position: fixed;
    inset: var(--space-2);
    z-index: 50;
    display: grid;
    place-items: center;
    border: 2px dashed var(--accent);
    border-radius: var(--radius-l);
    background: color-mix(in oklab, var(--bg) 80%, transparent);
    pointer-events: none;
  }
  p {
    font-size: var(--size-l);
    font-weight: var(--weight-medium);
  }
</style>
