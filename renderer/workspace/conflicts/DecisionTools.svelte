<script lang="ts">
  /** A decision's status text and extra choices: sum, keep both, leave out, reset. */
  import { Combine, Minus, RotateCcw, Sigma } from '@lucide/svelte';
  import type { Decision } from '../../../main/shared/merge/decision.ts';
  import { bothOf } from './model/keep-both.ts';
  import { getMerge } from './merge.svelte.ts';
  import { choiceText, sumEquationText, verdictText } from './labels.ts';
  import { t } from './messages.ts';

  interface Props {
    decision: Decision;
    tabindex?: 0 | -1;
  }
  let { decision, tabindex = 0 }: Props = $props();
  const merge = getMerge();

  const choice = $derived(merge.choiceOf(decision));
  const columns = $derived(merge.model?.columns ?? []);
  const both = $derived(bothOf(decision) !== undefined);
  /** Hide Clear if a version lacks the field; choosing that version removes it. */
  const removable = $derived(
    decision.kind === 'field' && ![decision.base, ...decision.cells].some((cell) => cell?.is === 'absent'),
  );
</script>

{#snippet tool(take: 'sum' | 'both' | 'all' | 'absent', Icon: typeof Sigma, label: string)}
  <button
    class="fine-print"
    type="button"
    {tabindex}
    data-testid="take-{take}"
    aria-pressed={choice?.take === take}
    onclick={() => merge.choose(decision.id, { take })}
  >
    <Icon aria-hidden="true" />{label}
  </button>
{/snippet}

<p class="why fine-print">
  {choice === undefined
    ? verdictText(decision.verdict, columns, merge.ownColumn)
    : choiceText(choice, columns, merge.names)}
</p>
{#if merge.phase === 'merging'}
  <div class="tools button-row">
    {#if decision.sum !== undefined}{@render tool('sum', Sigma, sumEquationText(decision))}{/if}
    {#if both}{@render tool('both', Combine, t(columns.length > 2 ? 'keepAll' : 'keepBoth'))}{/if}
    {#if decision.kind === 'whole'}{@render tool('all', Combine, t('keepAllSplit'))}{/if}
    {#if choice !== undefined}
      <button
        class="fine-print"
        type="button"
        {tabindex}
        data-testid="take-back"
        onclick={() => merge.clear(decision.id)}
      >
        <RotateCcw aria-hidden="true" />{decision.verdict.state === 'auto' ? t('resetToAuto') : t('clearChoice')}
      </button>
    {/if}
    {#if removable}
      <span class={{ unfocused: merge.focused !== decision.id }}>{@render tool('absent', Minus, t('leaveOut'))}</span>
    {/if}
  </div>
{/if}

<style>
  .why {
    font-weight: 400;
  }
  .tools {
    gap: var(--space-1);
  }
  span {
    display: flex;
  }
  /* The button keeps its space. Otherwise a click would move the focus, shift the rows, and miss its target. */
  .unfocused {
    visibility: hidden;
  }
  button {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
    min-height: 1.5rem;
    padding: 0 var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
    text-align: left;
    font-variant-numeric: tabular-nums;
    cursor: pointer;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    button {
      min-height: 2.5rem;
      padding: 0 var(--space-3);
    }
  }
  button:hover {
    background: var(--surface-hover);
    color: var(--text);
  }
  button[aria-pressed='true'] {
    border-color: var(--info);
    background: var(--info-soft);
    color: var(--info);
  }
  button :global(svg) {
    flex: none;
    width: 0.75rem;
    height: 0.75rem;
  }
</style>
