<script lang="ts">
  /** A value whose differences from another one are highlighted. */
  import { wordDiff } from '../../../../main/shared/merge/text-diff.ts';
  import { visibleText } from '../../../../main/shared/visible.ts';
  import { truncateValueView, type ValueView } from '../../../content/columns/values/value-view.ts';
  import Value from '../../../content/columns/values/Value.svelte';
  import { t } from '../messages.ts';

  interface Props {
    view: ValueView;
    /** The text of the other value. Without it, nothing is highlighted. */
    against?: string | undefined;
    /** Highlights single words. A price or a date is highlighted whole. */
    isWords?: boolean;
    /** Whether to highlight a value that has changed entirely. Among options, that would mark every one. */
    marksWhole?: boolean;
    charsMax?: number;
  }
  let { view, against, isWords = false, marksWhole = true, charsMax = 20_000 }: Props = $props();

  const short = $derived(truncateValueView(view, charsMax));
  const text = $derived(short.text);
  const isChanged = $derived(against !== undefined && against !== view.text);
  const parts = $derived(
    view.shape === 'text' && isChanged && isWords
      ? wordDiff(against?.slice(0, charsMax) ?? '', text).flatMap(withoutOuterSpace)
      : [],
  );

  type Part = ReturnType<typeof wordDiff>[number];

  /** A mark begins and ends at a word, unless only white space has changed. */
  function withoutOuterSpace(part: Part): Part[] {
    const words = part.text.trim();
    if (!part.changed || words === '') return [part];
    const [before = '', after = ''] = part.text.split(words);
    return [before, words, after].map((piece) => ({ text: piece, changed: piece === words }));
  }
</script>

{#if text === ''}
  <span class="none small-print">{t('empty')}</span>
{:else}
  <span class="value" dir="auto">
    {#if parts.some((part) => !part.changed && part.text.trim() !== '')}
      {#each parts as part, index (index)}
        {#if part.changed}
          <ins>
            {visibleText(part.text)}
          </ins>
        {:else}
          {visibleText(part.text)}
        {/if}
      {/each}
    {:else if isChanged && marksWhole && !['chips', 'person', 'people'].includes(view.shape)}
      <ins class="whole"><Value view={short} /></ins>
    {:else}
      <Value view={short} />
    {/if}
  </span>
{/if}

<style>
  .value {
    font-variant-numeric: tabular-nums;
    line-height: 1.45;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  ins {
    padding: 0 1px;
    border-radius: 3px;
    background: var(--added-soft);
    text-decoration: underline;
    text-decoration-color: color-mix(in oklab, currentcolor 45%, transparent);
    text-decoration-thickness: 1px;
    text-underline-offset: 3px;
    box-decoration-break: clone;
    -webkit-box-decoration-break: clone;
  }
  .whole {
    text-decoration: none;
  }
  .none {
    font-style: italic;
  }
</style>
