<script lang="ts">
  /** Shows the value of the open key as a form if it has one, and otherwise as text. */
  import type { Command } from '@codemirror/view';
  import { onDestroy, tick, untrack } from 'svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import type { Entry } from './entry/entry.svelte.ts';
  import { languageOf } from '../../../main/shared/content-type.ts';
  import { shownTitle } from '../../../main/shared/meaning/rows.ts';
  import { offerUndo } from './drafts/undo-discard.ts';
  import type * as Paper from '../../content/notes/print.ts';
  import { Form } from './forms/form.svelte.ts';
  import { LiveTyping } from './remote/live-typing.svelte.ts';
  import { NoteView } from '../../content/notes/note-view.svelte.ts';
  import { picturesOf } from '../../content/notes/links.ts';
  import { csvSwitch, sheetPreview } from '../../content/sheets/chunks.ts';
  import { CsvView } from '../../content/sheets/csv-view.svelte.ts';
  import WithSidePanel from '../../content/outline/WithSidePanel.svelte';
  import Later from '../../ui/Lazy.svelte';
  import { focusFirstOf } from '../../ui/keyboard/focus.ts';
  import { shortcutKey } from '../../ui/keyboard/shortcut-key.ts';
  import { formArea } from './chunks.ts';
  import { noteBar } from './text/text-chunks.ts';
  import type { TextEditor } from './text/codemirror.ts';
  import Comments from './comments/Comments.svelte';
  import { bodyOf, printSheet } from './text/print-sheet.ts';
  import { printedVersions } from './text/printed-versions.ts';
  import { shapeOf } from '../../content/forms/shape.ts';
  import { versionSections } from '../../content/paper/versions.ts';
  import TextArea from './text/TextArea.svelte';
  import { t } from './messages.ts';

  interface Props {
    entry: Entry;
  }
  let { entry }: Props = $props();

  const app = getApp();
  const live = untrack(() => new LiveTyping(app, entry));
  const form = untrack(() => new Form(entry, live));
  const note = new NoteView();
  const csv = untrack(() => new CsvView(entry, app.overlays));
  /** Ctrl+F in the grid searches the text, once that has opened. */
  let findsInText = false;
  const isNote = $derived(languageOf(entry.contentType) === 'markdown');
  /** The bar leads back from the source, and reports invalid input. */
  const hasFormBar = $derived(
    form.isJson && (form.view !== 'form' || form.shape?.form !== 'checklist' || entry.invalidReason !== null),
  );
  let editor = $state.raw<TextEditor | null>(null);
  const fault = $derived(form.shape?.form === 'none' && form.shape.is === 'fault' ? form.shape.fault : null);

  function onkeydown(event: KeyboardEvent): void {
    const letter = shortcutKey(event);
    if (
      !(event.ctrlKey || event.metaKey) ||
      event.altKey ||
      event.shiftKey ||
      event.defaultPrevented ||
      app.layers.wasCovered(event)
    )
      return;
    findsInText = letter === 'f' && csv.gridDot !== undefined;
    if (!findsInText && (letter !== 'e' || !(form.isJson || isNote || csv.isCsv))) return;
    event.preventDefault();
    turn();
  }

  function onReady(ready: TextEditor): void {
    editor = ready;
    if (findsInText) void tick().then(() => ready.find());
    findsInText = false;
  }

  export function focus(): void {
    if (csv.gridDot === undefined) editor?.focus();
    else focusFirstOf('[data-open-page] [role="grid"]');
  }

  function run(command: Command): void {
    if (csv.gridDot === undefined) editor?.run(command);
  }

  function turn(): void {
    if (isNote) return note.show(!note.isPage);
    if (csv.isCsv) return csv.choose(csv.gridDot === undefined);
    if (!form.show(form.view === 'form' ? 'source' : 'form')) focusHeld();
  }

  $effect(() =>
    app.actions.offerGroup(t('commandGroup'), [
      { id: 'save', label: t('save'), can: () => !entry.isLocked(), run: () => void entry.save() },
      { id: 'form-or-source', label: t('formOrSource'), can: () => form.hasForm || isNote || csv.isCsv, run: turn },
      { id: 'print', label: t('print'), can: () => !entry.binary, run: () => void print() },
      {
        id: 'discard-draft',
        label: t('discardTheDraft'),
        can: () => entry.draftRestored,
        run: () => offerUndo(app, entry.discardDraft()),
      },
      {
        id: 'keep-mine',
        needs: 'editor',
        label: t('keepMineBeside'),
        can: () => entry.needsDecision && entry.dirty,
        run: () => entry.keepMine(),
      },
      {
        id: 'take-theirs',
        label: t('showRemoteChanges'),
        can: () => entry.needsDecision,
        run: () => offerUndo(app, entry.takeRemote()),
      },
    ]),
  );

  const pictures = untrack(() => picturesOf(app, entry));
  $effect(() => live.update());
  // This must precede the text's own effect, which consumes a search hit.
  $effect.pre(() => csv.update());

  let paper: typeof Paper | undefined;
  const loadPaper = async () => (paper ??= await import('../../content/notes/print.ts'));

  /** `beforeprint` cannot wait for an import, so load the print renderer in advance. */
  $effect(() => {
    if (isNote) void loadPaper();
  });

  /** Fetches the pictures that were never scrolled into view, then prints. */
  export async function print(): Promise<void> {
    const texts = [entry.text, ...printedVersions(entry).flatMap(({ text }) => text ?? [])];
    if (isNote) await pictures.ready(texts.flatMap((await loadPaper()).pictureTargetsIn));
    await form.printable?.load(texts);
    window.print();
  }

  let sheet: HTMLElement | undefined;

  /** Adds the sheet that is printed instead of the page. */
  function layOut(): void {
    clearAway();
    if (entry.binary || entry.read === null) return;
    const { printable } = form;
    const versions = printedVersions(entry);
    sheet = printSheet(printable?.header() ?? shownTitle(entry.key), [
      ...(versions.length > 0 ? versionSections(versions, render) : render(entry.text)),
      ...(printable?.footer() ?? []),
    ]);
    document.body.append(sheet);
  }

  function render(text: string): readonly (HTMLElement | string)[] {
    if (isNote && paper !== undefined)
      return paper.renderForPrint(text, (target, words) => pictures.element(target, words));
    const shape = form.view === 'form' ? shapeOf(text) : null;
    return (shape?.form === 'record' ? form.printable?.render(text) : undefined) ?? bodyOf(text, shape);
  }

  function clearAway(): void {
    sheet?.remove();
  }

  onDestroy(() => {
    clearAway();
    pictures.close();
    live.close();
  });

  function focusHeld(): void {
    document.querySelector<HTMLElement>('[data-testid="form"] [aria-invalid="true"]')?.focus();
  }
</script>

<svelte:window {onkeydown} onbeforeprint={layOut} onafterprint={clearAway} />

<div class="value pane-column">
  {#if isNote && !(app.isReader && note.isPage)}
    <div class="note-bar">
      {#await noteBar() then { default: NoteBar }}
        <NoteBar {entry} {note} readOnly={entry.readOnly} onDo={run} />
      {/await}
    </div>
  {/if}
  <WithSidePanel {entry} onDo={run}>
    {#if form.view === 'form'}
      <Later load={formArea}>
        {#snippet children(FormArea)}<FormArea {form} {entry} {live} {pictures} />{/snippet}
      </Later>
    {:else if csv.gridDot !== undefined}
      <Later load={sheetPreview}>
        {#snippet children(SheetPreview)}
          <SheetPreview name={entry} dot={csv.gridDot ?? ''} onFailed={() => csv.fallBack()} />
        {/snippet}
      </Later>
    {:else}
      <TextArea
        {entry}
        {live}
        {note}
        {pictures}
        focus={entry.isNew}
        faultAt={fault?.at ?? null}
        onTyped={() => form.keepSource()}
        {onReady}
      />
    {/if}
  </WithSidePanel>
  {#if fault !== null && form.view !== 'form'}
    {#await formArea() then { JsonErrorBar }}
      <JsonErrorBar text={entry.text} {fault} onGo={() => editor?.goTo(fault.at)} />
    {/await}
  {/if}
  {#if csv.isCsv}
    {#await csvSwitch() then { default: CsvSwitch }}
      <CsvSwitch showsGrid={csv.gridDot !== undefined} hasGrid={csv.hasGrid} onChoose={(grid) => csv.choose(grid)} />
    {/await}
  {/if}
  <!-- A record's page contains its comments. -->
  {#if form.view !== 'form' || form.shape?.form !== 'record'}<Comments {entry} isDocked />{/if}
  {#if hasFormBar}
    {#await formArea() then { FormBar }}<FormBar {form} onHeld={focusHeld} />{/await}
  {/if}
</div>

<style>
  .value {
    flex: 1;
    min-width: 0;
  }
</style>
