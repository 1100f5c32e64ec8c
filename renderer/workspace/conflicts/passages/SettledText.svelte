<script lang="ts">
  /** A passage that is the same in all versions. A long passage folds, except for the lines next to a change. */
  import { UnfoldVertical } from '@lucide/svelte';
  import { isBlankLine } from '../../../../main/shared/merge/outline.ts';
  import { splitLinesWithEndings } from '../../../../main/shared/merge/text-diff.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { continuesTable } from './excerpt.ts';
  import { normalized, type TextStructure } from './note-structure.ts';
  import NoteText from './NoteText.svelte';
  import { t } from './messages.ts';

  interface Props {
    text: string;
    /** The index of the passage. */
    passage: number;
    isLast: boolean;
    /** `undefined` for plain text. */
    structure: TextStructure | undefined;
  }
  let { text, passage, isLast, structure }: Props = $props();

  // Blank lines do not count.
  const LINES_BEFORE_CHANGE = 2;
  const LINES_AFTER_CHANGE = 1;
  const FOLDED_LINES_MIN = 4;

  const isFirst = $derived(passage === 0);
  const lines = $derived((structure?.linesOf ?? splitLinesWithEndings)(normalized(text)));
  const filled = $derived(lines.flatMap((line, index) => (isBlankLine(line) ? [] : [index])));
  const folded = $derived(filled.slice(isFirst ? 0 : LINES_AFTER_CHANGE, isLast ? undefined : -LINES_BEFORE_CHANGE));
  let isUnfolded = $state(false);
  let root = $state<HTMLElement>();

  const offsetOf = (line: number): number => lines.slice(0, line).join('').length;

  /** The button disappears, so the text takes the focus. */
  function unfold(): void {
    root?.focus({ preventScroll: true });
    isUnfolded = true;
  }
</script>

{#snippet excerpt(from: number, to: number)}
  {const enclosure = $derived(structure?.enclosureOf(passage, offsetOf(from), offsetOf(to)))}
  <div data-continues-table={from === 0 && continuesTable(text, enclosure)}>
    <NoteText text={lines.slice(from, to).join('')} isMarkdown={enclosure !== undefined} {enclosure} />
  </div>
{/snippet}

{#if filled.length > 0}
  <div class="settled one-column" tabindex="-1" bind:this={root}>
    {#if isUnfolded || folded.length < FOLDED_LINES_MIN}
      {@render excerpt(0, lines.length)}
    {:else}
      {const from = $derived(folded[0] ?? 0)}
      {const to = $derived(filled.at(-LINES_BEFORE_CHANGE) ?? 0)}
      {const heading = $derived(isLast ? undefined : structure?.lastHeadingIn(passage, offsetOf(from), offsetOf(to)))}
      {#if !isFirst}{@render excerpt(0, from)}{/if}
      <button class="inline-s fine-print" type="button" onclick={unfold}>
        <UnfoldVertical size={13} aria-hidden="true" />{t('unchangedLines', { count: folded.length })}
        {#if heading !== undefined}<strong class="truncate">{visible(heading)}</strong>{/if}
      </button>
      {#if !isLast}{@render excerpt(to, lines.length)}{/if}
    {/if}
  </div>
{/if}

<style>
  .settled {
    --syntax-heading: var(--text-muted);
    position: relative;
    gap: var(--space-2);
    box-shadow: none;
    color: var(--text-muted);
  }
  button {
    min-height: 1.75rem;
    padding: 0;
    border: 0;
    border-radius: var(--radius-s);
    background: none;
    white-space: nowrap;
    cursor: pointer;
  }
  button:hover {
    color: var(--text);
  }
  button::after {
    content: '';
    flex: 1;
    border-top: 1px dashed var(--line);
  }
</style>
