<script lang="ts">
  /** A read-only checklist item. */
  import { Square, SquareCheck } from '@lucide/svelte';
  import { itemText } from '../../../../main/shared/merge/array-rows.ts';
  import { member, type JsonObject } from '../../../../main/shared/merge/json-value.ts';
  import { visibleText } from '../../../../main/shared/visible.ts';
  import { getFieldLabels } from '../../../content/columns/field-labels.ts';
  import { valueView } from '../../../content/columns/values/value-view.ts';
  import { UNDECIDED } from '../model/outcome.ts';
  import ComparedValue from '../values/ComparedValue.svelte';
  import UndecidedText from '../values/UndecidedText.svelte';
  import { isDone } from './items.ts';
  import { t } from './messages.ts';

  interface Props {
    item: JsonObject;
    /** An earlier version. Words that differ from it are highlighted. */
    against?: JsonObject | undefined;
    /** The members to show besides the text and the tick. */
    members?: readonly string[];
    charsMax?: number;
  }
  let { item, against, members = [], charsMax = 20_000 }: Props = $props();
  const { links } = getFieldLabels();

  const text = $derived(itemText(item) ?? '');
  const Box = $derived(isDone(item) ? SquareCheck : Square);
</script>

<span class={['item', { done: isDone(item) }]} data-testid="merge-item">
  <span class="box" role="img" aria-label={t(isDone(item) ? 'done' : 'notDone')}>
    <Box size="1.15em" aria-hidden="true" />
  </span>
  <span dir="auto">
    {#if text.includes(UNDECIDED)}
      <UndecidedText {text} />
    {:else}
      <ComparedValue
        view={{ shape: 'text', text }}
        against={against && itemText(against)}
        isWords
        marksWhole={false}
        {charsMax}
      />
    {/if}
    {#each members.filter((name) => !['id', 'text', 'done'].includes(name)) as name (name)}
      <span class="member fine-print">
        {visibleText(name)}: <ComparedValue view={valueView(member(item, name), undefined, links)} {charsMax} />
      </span>
    {/each}
  </span>
</span>

<style>
  .item {
    display: inline-flex;
    align-items: baseline;
    gap: 0.4em;
  }
  .box {
    flex: none;
    color: var(--text-muted);
  }
  .box :global(svg) {
    display: inline;
    vertical-align: -0.2em;
  }
  .done .box {
    color: var(--accent);
  }
  .member {
    margin-inline: var(--space-1);
  }
</style>
