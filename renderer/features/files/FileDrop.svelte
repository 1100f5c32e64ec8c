<script lang="ts">
  /**
   * Uploads dropped, pasted or picked files into the open folder. A single spreadsheet, or cells copied from a
   * spreadsheet, open the import dialog instead. Events that an editor has handled are ignored.
   */
  import { FilePlus2 } from '@lucide/svelte';
  import { filesIn, type DroppedFile } from './dropped-files.ts';
  import { titleOf } from './file-title.ts';
  import { isSpreadsheet } from './kinds.ts';
  import { pastedSheet } from './pasted-sheet.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { messageOf } from '../../client/client.ts';
  import { notify } from '../../ui/notices.ts';
  import { getUploads } from './uploads.svelte.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const uploads = getUploads();
  let isOver = $state(false);
  let input = $state<HTMLInputElement>();
  const place = $derived(uploads.place);

  /** A drop must not replace an open dialog, which may hold state such as an undo. */
  const isBlockedByDialog = (): boolean => app.layers.hasDialog && !app.overlays.allowsFileDrop;

  let isDropBlocked = $state(false);

  const hasFiles = (data: DataTransfer | null): data is DataTransfer => data?.types.includes('Files') === true;

  function ondragover(event: DragEvent): void {
    if (event.defaultPrevented || !hasFiles(event.dataTransfer)) return;
    event.preventDefault();
    [isOver, isDropBlocked] = [true, isBlockedByDialog()];
  }

  function ondragleave(event: DragEvent): void {
    // `relatedTarget` is null only when the drag leaves the window.
    if (event.relatedTarget === null) isOver = false;
  }

  function ondrop(event: DragEvent): void {
    isOver = false;
    if (event.defaultPrevented || !hasFiles(event.dataTransfer)) return;
    event.preventDefault();
    if (isBlockedByDialog()) notify('info', t('closeDialogFirst'));
    else void take(filesIn(event.dataTransfer));
  }

  function onpaste(event: ClipboardEvent): void {
    const isTyping =
      event.target instanceof Element && event.target.closest('input, textarea, [contenteditable="true"]') !== null;
    // The open import dialog accepts a replacement sheet, even while its folder field has the focus.
    const asked = app.overlays.sheet;
    if (event.defaultPrevented || event.clipboardData === null || isBlockedByDialog() || (asked === null && isTyping))
      return;
    // Check for cells first: some spreadsheet apps also put a picture of them on the clipboard.
    const sheet = app.isPhone ? null : pastedSheet(event.clipboardData, app.allBuckets);
    if (sheet === null && (asked !== null || place === null || !hasFiles(event.clipboardData))) return;
    event.preventDefault();
    if (sheet !== null) return app.overlays.showSheet(asked?.folder ?? '', sheet);
    void take(filesIn(event.clipboardData));
  }

  function choose(): void {
    const files = [...(input?.files ?? [])].map((file) => ({ file, path: titleOf(file) }));
    if (input !== undefined) input.value = '';
    void take(Promise.resolve(files));
  }

  async function take(dropped: Promise<readonly DroppedFile[]>): Promise<void> {
    try {
      const files = await dropped;
      const [first, ...others] = files;
      if (first !== undefined && others.length === 0 && !app.isPhone && isSpreadsheet(first.path))
        app.overlays.showSheet('', first.file);
      else if (place !== null) uploads.add(place, files);
      else notify('info', t('openFolderFirst'));
    } catch (error) {
      notify('error', messageOf(error));
    }
  }

  uploads.choose = () => input?.click();
  $effect(() =>
    app.actions.offer([
      {
        id: 'add-files',
        label: t('addFiles'),
        detail: t('addFilesDetail'),
        can: () => place !== null,
        run: () => uploads.choose(),
      },
      {
        id: 'import-sheet',
        label: t('importSheet'),
        detail: t('importSheetDetail'),
        run: () => app.overlays.showSheet(''),
      },
    ]),
  );
</script>

<svelte:window {ondragover} {ondragleave} {ondrop} {onpaste} />
<input
  bind:this={input}
  type="file"
  multiple
  tabindex="-1"
  aria-hidden="true"
  data-testid="add-files"
  onchange={choose}
/>
{#if isOver}
  <div class="over" data-testid="file-drop">
    <p>
      <FilePlus2 size={20} aria-hidden="true" />{isDropBlocked
        ? t('closeDialogFirst')
        : place === null
          ? t('dropSheet')
          : t('dropInto', { folder: visible(place.bucket) })}
    </p>
  </div>
{/if}

<style>
  input {
    display: none;
  }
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
    display: flex;
    align-items: center;
    gap: var(--space-3);
    font-size: var(--size-l);
    font-weight: var(--weight-medium);
  }
</style>
