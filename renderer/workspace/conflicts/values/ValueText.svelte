<script lang="ts">
  /** One variant or the result of a decision. */
  import type { Cell } from '../../../../main/shared/merge/decision.ts';
  import { visibleText } from '../../../../main/shared/visible.ts';
  import { getFieldLabels } from '../../../content/columns/field-labels.ts';
  import { itemChangeText } from '../checklists/item-labels.ts';
  import { differingMembers, isItemDecision, itemIn } from '../checklists/items.ts';
  import ItemValue from '../checklists/ItemValue.svelte';
  import ComparedValue from './ComparedValue.svelte';
  import { cellView, isWords, variantDetail } from './decision-view.ts';
  import { textIn } from '../../../../main/shared/merge/text-merge.ts';
  import type { NamedDecision } from '../model/merge-model.ts';
  import NoteText from '../passages/NoteText.svelte';
  import { t } from '../messages.ts';

  interface Props {
    cell: Cell;
    decision: NamedDecision;
    /** Without it, nothing is highlighted. */
    against?: Cell | undefined;
    absentWords: string;
    charsMax?: number;
  }
  let { cell, decision, against, absentWords, charsMax = 20_000 }: Props = $props();

  const { links } = getFieldLabels();
</script>

{#if isItemDecision(decision)}
  {const item = $derived(itemIn(cell))}
  {#if item === undefined}
    {itemChangeText(decision, cell)}
  {:else}
    <ItemValue {item} against={itemIn(against)} members={differingMembers(decision)} {charsMax} />
  {/if}
{:else if cell.is === 'value' && decision.kind === 'text'}
  {const { enclosure } = $derived(decision)}
  {#if textIn(cell).trim() === ''}
    <span class="none small-print">
      {against !== undefined && textIn(against).trim() !== '' ? absentWords : t('empty')}
    </span>
  {:else}
    <NoteText
      text={textIn(cell)}
      against={against && textIn(against)}
      isMarkdown={enclosure !== undefined}
      {enclosure}
      {charsMax}
    />
  {/if}
{:else if cell.is === 'value'}
  {const detail = $derived(variantDetail(cell.value, decision, links)?.slice(0, charsMax))}
  <ComparedValue
    view={cellView(cell, decision, links)}
    against={against?.is === 'value' ? cellView(against, decision, links).text : undefined}
    marksWhole={false}
    isWords={decision.itemNames === undefined && isWords(cell.value)}
    {charsMax}
  />{#if detail !== undefined}<span class="detail fine-print">{visibleText(detail)}</span>{/if}
{:else}
  <span class="none small-print">{cell.is === 'absent' ? absentWords : t('deleted')}</span>
{/if}

<style>
  .none {
    font-style: italic;
  }
  .detail {
    margin-left: var(--space-2);
    overflow-wrap: anywhere;
  }
</style>
