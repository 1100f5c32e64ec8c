<script lang="ts">
  /** A record's body in the note editor. It grows with its text, and the whole page scrolls. */
  import { untrack } from 'svelte';
  import { passageLinkOf } from '../../../content/comments/passage-link.svelte.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import type { Pictures } from '../../../content/files/picture-store.ts';
  import { NoteView } from '../../../content/notes/note-view.svelte.ts';
  import { noteBar } from '../text/text-chunks.ts';
  import type { TextEditor } from '../text/codemirror.ts';
  import type { DeclaredRecord } from '../forms/columns/declared-record.svelte.ts';
  import DisputedLink from '../forms/DisputedLink.svelte';
  import { t } from '../forms/messages.ts';
  import type { LiveTyping } from '../remote/live-typing.svelte.ts';
  import TextArea from '../text/TextArea.svelte';
  import { BodyText } from './body-text.svelte.ts';

  interface Props {
    record: DeclaredRecord;
    live: LiveTyping;
    pictures: Pictures;
    /** Receives the text that was typed before the page loaded. */
    takesTyping: boolean;
  }
  let { record, live, pictures, takesTyping }: Props = $props();

  const app = getApp();
  const note = new NoteView();
  const body = untrack(() => new BodyText(record, live, app.client));
  const { entry } = untrack(() => record);
  const link = passageLinkOf(entry);
  let editor = $state.raw<TextEditor>();
  $effect(() => body.publishCursor());

  /** Tab moves through the page, except in lists, tables and suggestions, where the editor uses it. */
  function onkeydowncapture(event: KeyboardEvent & { readonly currentTarget: HTMLElement }): void {
    if (event.key !== 'Tab' || event.currentTarget.querySelector('.cm-tooltip-autocomplete') !== null) return;
    const { line, isInCell } = note.formats;
    if (body.readOnly || !(isInCell || ['bullet', 'number', 'tick'].includes(line))) event.stopPropagation();
  }
</script>

<div class="page-body" role="presentation" data-testid="page-body" {onkeydowncapture}>
  <DisputedLink {entry} field={record.bodyField} label={t('bodyLabel')} />
  <TextArea {entry} {live} {body} {note} {pictures} {takesTyping} focus={false} onReady={(ready) => (editor = ready)} />
  {#if !app.isReader}
    <div class="format" style:bottom="{link.coveredPx}px">
      {#await noteBar() then { default: NoteBar }}
        <NoteBar {note} readOnly={body.readOnly} onDo={(command) => editor?.run(command)} />
      {/await}
    </div>
  {/if}
</div>

<style>
  .page-body {
    margin-top: var(--space-3);
    border-top: 1px solid var(--line);
  }
  /* The toolbar keeps its space, so that nothing moves when the text gets the focus. */
  .format {
    position: sticky;
    min-height: 2.75rem;
    margin-top: -2.75rem;
    background: var(--bg);
    visibility: hidden;
  }
  .page-body:focus-within .format {
    visibility: visible;
  }
  .page-body .format :global(.bar) {
    padding: 0;
    border: 0;
  }
  .page-body :global(.cm-editor .cm-scroller) {
    padding: 0;
  }
  .page-body :global(.cm-editor [data-testid='page-text']) {
    max-width: none;
    min-height: 9rem;
    /* CodeMirror hides suggestions for a line within its scroll margin, so the padding must cover that margin. */
    padding: var(--space-4) 0.6875rem max(56px, 3.5rem);
  }
</style>
