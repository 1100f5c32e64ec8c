<script lang="ts">
  /** A mark in a text or a checklist: what a merge would put there, and the button for its question. */
  import { Check, GitMerge } from '@lucide/svelte';
  import { sameCell } from '../../../../main/shared/merge/decision.ts';
  import { isItemDecision } from '../../conflicts/checklists/items.ts';
  import { t as mergeText } from '../../conflicts/messages.ts';
  import { continuesTable } from '../../conflicts/passages/excerpt.ts';
  import NoteText from '../../conflicts/passages/NoteText.svelte';
  import Authors from '../../conflicts/questions/Authors.svelte';
  import ValueText from '../../conflicts/values/ValueText.svelte';
  import type { MarkParts } from './markup.ts';
  import type { NoteConflict } from './note-conflict.svelte.ts';
  import { t } from './messages.ts';

  interface Props extends MarkParts {
    conflict: NoteConflict;
    onOpen: () => void;
  }
  let { conflict, id, lines, hidesButton = false, onOpen }: Props = $props();

  const mark = $derived(conflict.marks.get(id));

  function depthOf(text: string): number {
    return /^\n*([ \t]*)/.exec(text)?.[1]?.match(/\t| {2}/g)?.length ?? 0;
  }
</script>

{#if mark !== undefined}
  {const { decision, state: status, own, result } = $derived(mark)}
  {const isItem = $derived(isItemDecision(decision))}
  {const isInList = $derived(conflict.merge.model?.kind === 'json')}
  <div
    class={['mark', status, { item: isInList, block: isInList || lines !== undefined }]}
    data-replaces={(isItem && own.is === 'value' && !sameCell(own, result)) || undefined}
    data-disputes={(isItem && own.is === 'value' && status === 'conflict') || undefined}
    data-testid="conflict-mark"
    data-state={status}
  >
    {#if lines !== undefined}
      <!-- An excerpt of a list begins at the margin. Two spaces or a tab are one level. -->
      {const depth = $derived(lines.isMarkdown && decision.enclosure?.is === 'list' ? depthOf(lines.text) : 0)}
      <div
        class={['lines', { whole: lines.against === '', rows: continuesTable(lines.text, decision.enclosure) }]}
        style:--depth={depth}
      >
        <NoteText {...lines} enclosure={decision.enclosure} showsReplaced />
      </div>
    {:else if isInList}
      {#if !isItem}<span class="label small-print">{decision.label}</span>{/if}
      {#if !sameCell(own, result)}
        <span class={['value', { added: result.is === 'value' }]}>
          <ValueText {decision} cell={result} against={own} absentWords={mergeText('deleted')} />
        </span>
      {/if}
    {/if}
    {#if !hidesButton}
      <button type="button" aria-haspopup="dialog" data-mark-button={id} data-testid="open-mark" onclick={onOpen}>
        {#if status === 'suggestion'}
          <span class="visually-hidden">{t('suggestion')}:</span>
          <Authors
            columns={decision.verdict.state === 'auto' ? decision.verdict.by : []}
            question={conflict.merge.questionOf(id)}
          />
        {:else}
          {const Icon = $derived(status === 'conflict' ? GitMerge : Check)}
          <Icon size={13} aria-hidden="true" />{t(status)}
        {/if}
      </button>
    {/if}
  </div>
{/if}

<style>
  .mark {
    display: inline-block;
  }
  .block {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-end;
    gap: 0 var(--space-2);
  }
  .lines {
    min-width: 0;
    margin-inline-start: calc(var(--depth) * 1.625rem);
  }
  .lines :global(div.static-page) {
    font-size: inherit;
    line-height: inherit;
  }
  /* An insertion looks like its neighbours in the note, and like inserted words. */
  .whole :global(.static-page [data-change='new']:not(ins)) {
    text-decoration: underline dotted;
    text-underline-offset: 0.2em;
  }
  .whole :global(.static-page [data-change='new']:not(ins)::before) {
    content: none;
  }
  .lines :global(.static-page :is(td, th)[data-change]) {
    border-radius: 0;
  }
  /* Rows repeat the header of their table, which is not new. */
  .whole.rows :global(.static-page th[data-change='new']:not(ins)) {
    background: none;
    text-decoration: none;
  }
  .item {
    align-items: center;
    padding: var(--space-1) var(--space-2) var(--space-2) 1.75rem;
  }
  .value {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .value:not(.added) {
    margin-inline-start: 1.875rem;
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .label + .value {
    margin-inline-start: 0;
  }
  .added {
    padding-inline: 0.125rem var(--space-1);
    border-radius: var(--radius-s);
    background: var(--added-soft);
  }
  .added :global(.item) {
    gap: 0.7em;
  }
  /* The mark of an item follows its row. */
  :global(li:has(+ li > [data-replaces]) textarea) {
    color: var(--text-muted);
    text-decoration: line-through;
  }
  :global(li:has(+ li > [data-disputes])) {
    background: var(--conflict-soft);
  }
  .item > button:first-child {
    margin-inline-start: 1.875rem;
  }
  button {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
    min-height: 1.5rem;
    padding: 0 var(--space-2);
    border: 0;
    border-radius: var(--radius-round);
    background: var(--accent-soft);
    color: var(--accent);
    font: var(--weight-medium) var(--size-xs) / 1.2 var(--font);
    letter-spacing: normal;
    vertical-align: middle;
    cursor: pointer;
  }
  .conflict button {
    background: var(--conflict);
    color: var(--bg);
  }
  .suggestion button {
    padding-inline-start: 0.125rem;
    background: none;
    color: var(--text-muted);
  }
  .suggestion button:hover {
    background: var(--surface-hover);
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    .item {
      padding-inline-start: 1.125rem;
    }
  }
</style>
