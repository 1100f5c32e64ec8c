<script lang="ts">
  import type { Decision } from '../../../main/shared/merge/decision.ts';
  import { getMerge } from './merge.svelte.ts';
  import { isEditable } from './model/resolution.ts';
  import DecisionTools from './DecisionTools.svelte';
  import PhraseChooser from './passages/PhraseChooser.svelte';
  import { phrasingOf } from './passages/phrases.ts';
  import ResultEdit from './ResultEdit.svelte';
  import StateMark from './StateMark.svelte';
  import TakeButton from './TakeButton.svelte';
  import VariantList from './VariantList.svelte';
  import ValueText from './ValueText.svelte';
  import { t } from './messages.ts';

  interface Props {
    decision: Decision;
  }
  let { decision }: Props = $props();
  const merge = getMerge();

  const mark = $derived(merge.markOf(decision));
  const focused = $derived(merge.focused === decision.id);
  const tabindex = $derived(focused ? 0 : -1);
  const editable = $derived(isEditable(decision) && merge.phase === 'merging');
  const parts = $derived(decision.label.split(' › '));
  const hasBase = $derived(merge.model?.base !== undefined);
  const result = $derived(merge.cellOf(decision));
</script>

<!-- svelte-ignore a11y_no_redundant_roles (as in FieldMatrix) -->
<tr
  role="row"
  class={[mark, merge.layout, { focused }]}
  data-testid="merge-row"
  data-label={decision.label}
  data-place={decision.id}
  onfocusin={() => (merge.focused = decision.id)}
>
  <th role="rowheader" scope="row" {tabindex} data-decision={decision.id}>
    <span class="top">
      <span class="path small-print">
        {#each parts as part, index (index)}{#if index > 0}<span class="sep">›</span>{/if}<span
            class={{ last: index === parts.length - 1 }}
          >
            {part}
          </span>{/each}
      </span>
      <StateMark {mark} />
    </span>
    <DecisionTools {decision} {tabindex} />
  </th>
  {#if merge.layout === 'variants'}
    <td role="gridcell" data-testid="merge-cell">
      <VariantList {decision} {tabindex} dense />
    </td>
  {:else}
    {#if hasBase}
      <td role="gridcell" data-testid="merge-cell">
        {#if decision.base === undefined}<span class="unknown small-print">{t('unknown')}</span>{:else}<TakeButton
            {decision}
            cell={decision.base}
            number={0}
            {tabindex}
          />{/if}
      </td>
    {/if}
    {#each decision.cells as cell, index (index)}
      <td role="gridcell" data-testid="merge-cell"><TakeButton {decision} {cell} number={index + 1} {tabindex} /></td>
    {/each}
  {/if}
  <td role="gridcell" class="result" data-testid="merge-result-cell">
    <span class="caption fine-print" aria-hidden="true">{t('result')}</span>
    {#if editable}
      <ResultEdit {decision} {tabindex} />
    {:else if merge.choiceOf(decision)?.take === 'all'}
      <span class="plain small-print">{t('resultAll')}</span>
    {:else if result === undefined}
      <span class="unknown undecided small-print">{t('resultOpen')}</span>
    {:else if decision.kind === 'whole'}
      <span class="plain small-print">{t('resultOne')}</span>
    {:else}
      <span class="value">
        <ValueText {decision} cell={result} against={decision.base} absentWords={t('leftOut')} />
      </span>
    {/if}
  </td>
</tr>
{#if editable && (phrasingOf(decision)?.phrases.length ?? 0) > 1}
  <!-- svelte-ignore a11y_no_redundant_roles (as in FieldMatrix) -->
  <tr
    role="row"
    class={[merge.layout, { focused }]}
    data-place={decision.id}
    onfocusin={() => (merge.focused = decision.id)}
  >
    <td role="gridcell" colspan={merge.layout === 'variants' ? 3 : decision.cells.length + (hasBase ? 3 : 2)}>
      <PhraseChooser {decision} {tabindex} />
    </td>
  </tr>
{/if}

<style>
  th,
  td {
    padding: var(--space-2);
    border-bottom: 1px solid var(--line);
    background: var(--surface);
    text-align: left;
    vertical-align: top;
  }
  tr:last-child > * {
    border-bottom: 0;
  }
  th {
    position: sticky;
    left: 0;
    z-index: 1;
    padding-left: var(--space-3);
    box-shadow: inset 3px 0 0 transparent;
    font-weight: var(--weight-medium);
  }
  .open th {
    box-shadow: inset 3px 0 0 var(--conflict);
  }
  .invalid th {
    box-shadow: inset 3px 0 0 var(--danger);
  }
  th:focus-visible {
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }
  .focused > * {
    background: color-mix(in oklab, var(--accent-soft) 45%, var(--surface));
  }
  .top {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-start;
    justify-content: space-between;
    gap: var(--space-1) var(--space-2);
  }
  .path {
    min-width: 0;
    overflow-wrap: break-word;
  }
  .last {
    display: inline-block;
    color: var(--text);
    font-weight: var(--weight-strong);
  }
  .sep {
    margin: 0 0.25rem;
    color: var(--text-faint);
  }
  .result {
    position: sticky;
    right: 0;
    z-index: 1;
    border-left: 1px solid var(--line);
    box-shadow: -8px 0 12px -10px rgb(0 0 0 / 25%);
  }
  .caption {
    display: none;
    padding: 0 var(--space-2);
    font-weight: var(--weight-strong);
  }
  @container merge (max-width: 40rem) {
    .variants,
    .variants > * {
      display: block;
    }
    .variants > th,
    .variants > td {
      position: static;
      border-bottom: 0;
      border-left: 0;
      box-shadow: none;
    }
    .variants {
      border-bottom: 1px solid var(--line);
      box-shadow: inset 3px 0 0 transparent;
    }
    .variants.open {
      box-shadow: inset 3px 0 0 var(--conflict);
    }
    .variants > .result {
      padding-bottom: var(--space-3);
    }
    .variants .caption {
      display: block;
    }
  }
  .unknown,
  .plain {
    display: block;
    padding: 0.375rem var(--space-2);
  }
  .value {
    display: block;
    padding: 0.3125rem var(--space-2);
  }
  .unknown {
    font-style: italic;
  }
  .undecided {
    color: var(--conflict);
  }
</style>
