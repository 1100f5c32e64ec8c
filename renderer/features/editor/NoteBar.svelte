<script lang="ts">
  /** Shows the formats at the cursor, and changes them; and leads to the source. */
  import {
    Bold,
    Code,
    CodeXml,
    ImagePlus,
    Italic,
    Link,
    List,
    ListChecks,
    ListOrdered,
    Quote,
    SquareCode,
    Strikethrough,
    Table2,
  } from '@lucide/svelte';
  import type { Command } from '@codemirror/view';
  import IconButton from '../../ui/IconButton.svelte';
  import {
    insertCode,
    insertLink,
    insertTable,
    setLines,
    toggleSpan,
    type LineKind,
    type SpanKind,
  } from '../notes/commands.ts';
  import { chosenFiles } from '../notes/attaching.ts';
  import PhotoButton from '../files/PhotoButton.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import type { Entry } from './entry.svelte.ts';
  import type { NoteView } from '../notes/note-view.svelte.ts';
  import ContentTypeSelect from './ContentTypeSelect.svelte';

  interface Props {
    entry: Entry;
    note: NoteView;
    readOnly: boolean;
    onDo: (command: Command) => void;
  }
  let { entry, note, readOnly, onDo }: Props = $props();
  const app = getApp();

  const lines: readonly (readonly [LineKind, string])[] = [
    ['text', 'Text'],
    ['h1', 'Heading 1'],
    ['h2', 'Heading 2'],
    ['h3', 'Heading 3'],
  ];
  const spans: readonly (readonly [SpanKind, string, typeof Bold])[] = [
    ['strong', 'Bold (Ctrl+B)', Bold],
    ['emphasis', 'Italic (Ctrl+I)', Italic],
    ['gone', 'Struck out (Ctrl+Shift+X)', Strikethrough],
    ['code', 'Code within a line', Code],
  ];
  const blocks: readonly (readonly [LineKind, string, typeof Bold])[] = [
    ['bullet', 'List (Ctrl+Shift+8)', List],
    ['number', 'Numbered list (Ctrl+Shift+7)', ListOrdered],
    ['tick', 'List to tick off (Ctrl+Shift+9)', ListChecks],
    ['quote', 'Quote', Quote],
  ];
  const { line, spans: chosen } = $derived(note.formats);
  const heading = $derived(lines.some(([kind]) => kind === line) ? line : 'text');
  const labelOf = (words: string): string => words.replace(/ \(.*/, '');

  let chooser = $state<HTMLInputElement>();

  function onchange(event: Event & { readonly currentTarget: HTMLInputElement }): void {
    const files = [...(event.currentTarget.files ?? [])];
    // The same file can be chosen again.
    event.currentTarget.value = '';
    take(files);
  }

  function take(files: readonly File[]): void {
    onDo((view) => (view.dispatch({ effects: chosenFiles.of(files) }), true));
  }

  /** The words keep the focus: a button is pressed, and one writes on. */
  const keepFocus = (event: MouseEvent): void => event.preventDefault();
</script>

<div class="bar">
  {#if note.isPage}
    <div class="tools" role="toolbar" aria-label="Format" data-testid="note-tools">
      {#if app.isPhone}<PhotoButton disabled={readOnly} onmousedown={keepFocus} onPhoto={take} />{/if}
      <select
        value={heading}
        disabled={readOnly}
        aria-label="Text or heading"
        data-testid="note-heading"
        onchange={(event) => onDo(setLines(event.currentTarget.value as LineKind))}
      >
        {#each lines as [kind, words] (kind)}<option value={kind}>{words}</option>{/each}
      </select>
      {#each spans as [kind, words, Icon] (kind)}
        <IconButton
          label={labelOf(words)}
          title={words}
          aria-pressed={chosen.has(kind)}
          disabled={readOnly}
          data-testid="note-{kind}"
          onmousedown={keepFocus}
          onclick={() => onDo(toggleSpan(kind))}
        >
          <Icon />
        </IconButton>
      {/each}
      <span class="gap"></span>
      {#each blocks as [kind, words, Icon] (kind)}
        <IconButton
          label={labelOf(words)}
          title={words}
          aria-pressed={line === kind}
          disabled={readOnly}
          data-testid="note-{kind}"
          onmousedown={keepFocus}
          onclick={() => onDo(setLines(kind))}
        >
          <Icon />
        </IconButton>
      {/each}
      <span class="gap"></span>
      <IconButton
        label="Link"
        title="Link (Ctrl+Shift+K)"
        disabled={readOnly}
        data-testid="note-link"
        onmousedown={keepFocus}
        onclick={() => onDo(insertLink)}
      >
        <Link />
      </IconButton>
      <IconButton
        label="Table"
        disabled={readOnly}
        data-testid="note-table"
        onmousedown={keepFocus}
        onclick={() => onDo(insertTable)}
      >
        <Table2 />
      </IconButton>
      <IconButton
        label="Picture or file"
        disabled={readOnly}
        data-testid="note-file"
        onmousedown={keepFocus}
        onclick={() => chooser?.click()}
      >
        <ImagePlus />
      </IconButton>
      <input bind:this={chooser} type="file" multiple hidden {onchange} />
      <IconButton
        label="Lines of code"
        disabled={readOnly}
        data-testid="note-lines-of-code"
        onmousedown={keepFocus}
        onclick={() => onDo(insertCode)}
      >
        <SquareCode />
      </IconButton>
    </div>
  {:else}
    <p>This is the Markdown that is kept.</p>
    {#if !app.isPhone}<ContentTypeSelect {entry} />{/if}
  {/if}
  <button
    type="button"
    aria-pressed={!note.isPage}
    aria-label="Source"
    title="Markdown, or formatted (Ctrl+E)"
    data-testid="note-source"
    onmousedown={keepFocus}
    onclick={() => note.show(!note.isPage)}
  >
    <CodeXml size={16} aria-hidden="true" /><span>Source</span>
  </button>
</div>

<style>
  .bar {
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--space-3);
    height: 2.75rem;
    padding: 0 var(--space-4) 0 var(--space-4);
    border-bottom: 1px solid var(--line);
    container-type: inline-size;
  }
  .tools,
  p {
    display: flex;
    flex: 1;
    align-items: center;
    gap: 0.125rem;
    min-width: 0;
    padding: var(--space-1);
    overflow-x: auto;
    scrollbar-width: none;
  }
  p {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .gap {
    flex: none;
    width: 1px;
    height: 1.25rem;
    margin: 0 var(--space-1);
    background: var(--line);
  }
  select {
    height: var(--control-height);
    flex: none;
    padding: 0 var(--space-1);
    border: 0;
    border-radius: var(--radius-m);
    background: none;
    color: var(--text);
    font-size: var(--size-s);
    cursor: pointer;
  }
  select:hover:not(:disabled) {
    background: var(--surface-hover);
  }
  button {
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--space-2);
    height: var(--control-height);
    padding: 0 var(--space-2);
    border: 0;
    border-radius: var(--radius-m);
    background: none;
    color: var(--text-muted);
    font-size: var(--size-s);
    cursor: pointer;
  }
  button:hover,
  button[aria-pressed='true'] {
    background: var(--surface-hover);
    color: var(--text);
  }
  @media (max-width: 40rem) {
    .bar {
      padding: 0 var(--space-2);
    }
  }
  /* Beside the list, in a window of the usual size, each tool has room only without this word. */
  @container (max-width: 42rem) {
    button span {
      display: none;
    }
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    .bar {
      height: 3.25rem;
    }
    button {
      justify-content: center;
      min-width: var(--control-height);
    }
  }
</style>
