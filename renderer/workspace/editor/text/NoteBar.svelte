<script lang="ts">
  /** The formatting toolbar of a note, with the switch to its Markdown source. */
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
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import {
    insertCode,
    insertLink,
    insertTable,
    setLines,
    toggleSpan,
    type LineKind,
    type SpanKind,
  } from '../../../content/notes/commands.ts';
  import { chosenFiles } from '../../../content/notes/attaching.ts';
  import { atCursor } from '../../../content/notes/table-focus.ts';
  import { notify } from '../../../ui/feedback/notices.ts';
  import PhotoButton from '../../../content/files/PhotoButton.svelte';
  import { getApp } from '../../../context/app.svelte.ts';
  import type { Entry } from '../entry/entry.svelte.ts';
  import type { NoteView } from '../../../content/notes/note-view.svelte.ts';
  import { t } from '../messages.ts';
  import { modifierKey } from '../../../ui/keyboard/modifier-key.ts';

  interface Props {
    /** Absent for a record's body, which has no source view of its own. */
    entry?: Entry;
    note: NoteView;
    readOnly: boolean;
    onDo: (command: Command) => void;
  }
  let { entry, note, readOnly, onDo }: Props = $props();
  const app = getApp();

  interface Tool {
    readonly label: string;
    /** The key of its Ctrl shortcut. */
    readonly key?: string;
    readonly shift?: boolean;
  }

  const lines: readonly (readonly [LineKind, string])[] = $derived([
    ['text', t('bodyText')],
    ['h1', t('heading', { level: 1 })],
    ['h2', t('heading', { level: 2 })],
    ['h3', t('heading', { level: 3 })],
  ]);
  const spans: readonly (readonly [SpanKind, typeof Bold, Tool])[] = $derived([
    ['strong', Bold, { label: t('bold'), key: 'B' }],
    ['emphasis', Italic, { label: t('italic'), key: 'I' }],
    ['gone', Strikethrough, { label: t('strikethrough'), key: 'X', shift: true }],
    ['code', Code, { label: t('inlineCode') }],
  ]);
  const blocks: readonly (readonly [LineKind, typeof Bold, Tool])[] = $derived([
    ['bullet', List, { label: t('bulletList'), key: '8', shift: true }],
    ['number', ListOrdered, { label: t('numberedList'), key: '7', shift: true }],
    ['tick', ListChecks, { label: t('taskList'), key: '9', shift: true }],
    ['quote', Quote, { label: t('quote') }],
  ]);
  /** A page beside its table has no room for the rarer formats. */
  const isOffered = ([kind]: readonly [string, ...unknown[]]): boolean =>
    entry !== undefined || !['gone', 'code', 'quote'].includes(kind);
  const { line, spans: chosen } = $derived(note.formats);
  const heading = $derived(lines.some(([kind]) => kind === line) ? line : 'text');
  const titleOf = ({ label, key, shift }: Tool): string =>
    key === undefined
      ? label
      : t(shift === true ? 'withShiftShortcut' : 'withShortcut', { label, key, mod: modifierKey() });

  let chooser = $state<HTMLInputElement>();

  function onchange(event: Event & { readonly currentTarget: HTMLInputElement }): void {
    const files = [...(event.currentTarget.files ?? [])];
    // Reset the input, so that choosing the same file again fires another event.
    event.currentTarget.value = '';
    take(files);
  }

  function take(files: readonly File[]): void {
    inline((view) => (view.dispatch({ effects: chosenFiles.of(files) }), true));
  }

  const inline = (command: Command): void => onDo(atCursor(command));

  function block(command: Command): void {
    if (note.formats.isInCell) notify('info', t('notInCell'));
    inline(command);
  }

  function onheading({ currentTarget }: Event & { readonly currentTarget: HTMLSelectElement }): void {
    block(setLines(currentTarget.value as LineKind));
    // The command may have changed nothing.
    currentTarget.value = heading;
  }

  /** Keeps the focus in the text when a button is clicked. */
  const keepFocus = (event: MouseEvent): void => event.preventDefault();
</script>

{#snippet button(id: string, Icon: typeof Bold, tool: Tool, onclick: () => void, isPressed?: boolean)}
  <IconButton
    label={tool.label}
    title={titleOf(tool)}
    aria-pressed={isPressed}
    disabled={readOnly}
    data-testid="note-{id}"
    onmousedown={keepFocus}
    {onclick}
  >
    <Icon />
  </IconButton>
{/snippet}

<div class="bar inline">
  {#if note.isPage || entry === undefined}
    <div class="tools" role="toolbar" aria-label={t('formatBar')} data-testid="note-tools">
      {#if app.isPhone}<PhotoButton disabled={readOnly} onmousedown={keepFocus} onPhoto={take} />{/if}
      <select
        value={heading}
        disabled={readOnly}
        aria-label={t('lineStyle')}
        data-testid="note-heading"
        onchange={onheading}
      >
        {#each lines as [kind, label] (kind)}<option value={kind}>{label}</option>{/each}
      </select>
      {#each spans.filter(isOffered) as [kind, Icon, tool] (kind)}
        {@render button(kind, Icon, tool, () => inline(toggleSpan(kind)), chosen.has(kind))}
      {/each}
      <span class="gap"></span>
      {#each blocks.filter(isOffered) as [kind, Icon, tool] (kind)}
        {@render button(kind, Icon, tool, () => block(setLines(kind)), line === kind)}
      {/each}
      <span class="gap"></span>
      {@render button('link', Link, { label: t('link'), key: 'K', shift: true }, () => inline(insertLink))}
      {@render button('table', Table2, { label: t('table') }, () => block(insertTable))}
      {@render button('file', ImagePlus, { label: t('attach') }, () => chooser?.click())}
      <input bind:this={chooser} type="file" multiple hidden {onchange} />
      {@render button('lines-of-code', SquareCode, { label: t('codeBlock') }, () => block(insertCode))}
    </div>
  {:else}
    <p class="small-print">{t('sourceShown')}</p>
  {/if}
  {#if entry !== undefined}
    <button
      class="inline-s quiet-button"
      type="button"
      aria-pressed={!note.isPage}
      aria-label={t('source')}
      title={t('sourceHint', { mod: modifierKey() })}
      data-testid="note-source"
      onmousedown={keepFocus}
      onclick={() => note.show(!note.isPage)}
    >
      <CodeXml size={16} aria-hidden="true" /><span>{t('source')}</span>
    </button>
  {/if}
</div>

<style>
  .bar {
    flex: none;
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
  .gap {
    flex: none;
    width: 1px;
    height: 1.25rem;
    margin: 0 var(--space-1);
    background: var(--line);
  }
  select {
    flex: none;
    padding: 0 var(--space-1);
    border: 0;
    background: none;
    font-size: var(--size-s);
    cursor: pointer;
  }
  select:hover:not(:disabled) {
    background: var(--surface-hover);
  }
  button {
    flex: none;
    height: var(--control-height);
    padding: 0 var(--space-2);
    border-radius: var(--radius-m);
    font-size: var(--size-s);
  }
  button[aria-pressed='true'] {
    background: var(--surface-hover);
    color: var(--text);
  }
  @media (max-width: 40rem) {
    .bar {
      padding: 0 var(--space-2);
    }
  }
  /* Next to the list in a normal-sized window, the tools fit only without this label. */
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
