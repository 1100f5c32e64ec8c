<script lang="ts">
  /** A button that shows one variant of a decision and chooses it. */
  import { Check } from '@lucide/svelte';
  import type { Cell, Decision } from '../../../main/shared/merge/decision.ts';
  import { sameCell } from '../../../main/shared/merge/decision.ts';
  import { versionColor } from './labels.ts';
  import { dotAt } from './model/outcome.ts';
  import { getMerge } from './merge.svelte.ts';
  import BytesShown from './BinaryPreview.svelte';
  import ValueText from './ValueText.svelte';
  import { t } from './messages.ts';

  interface Props {
    decision: Decision;
    cell: Cell;
    /** 0 is the base. */
    number: number;
    tabindex?: 0 | -1;
  }
  let { decision, cell, number, tabindex = 0 }: Props = $props();
  const merge = getMerge();

  const column = $derived(number === 0 ? merge.model?.base : merge.model?.columns[number - 1]);
  const label = $derived(merge.names[number] ?? '');
  const barred = $derived(cell.is === 'deleted');
  const unchanged = $derived(number > 0 && decision.base !== undefined && sameCell(cell, decision.base));
  const chosen = $derived(merge.cellOf(decision));
  const taken = $derived(!barred && chosen !== undefined && sameCell(cell, chosen));
  /** Variants get a button border only if the decision is manual. */
  const isAsked = $derived(merge.phase === 'merging' && merge.markOf(decision) !== 'auto');

  function take(): void {
    merge.focused = decision.id;
    const dot = merge.model === null ? undefined : dotAt(merge.model, number - 1);
    if (number === 0) merge.choose(decision.id, { take: 'base' });
    else if (dot !== undefined) merge.choose(decision.id, { take: 'sibling', dot });
  }
</script>

{#if barred}
  <span class="barred">{t('deletedHere')}</span>
{:else}
  <button
    {tabindex}
    type="button"
    class={['merge-choice', { taken, unchanged, asked: isAsked }]}
    style:--ink={versionColor(number)}
    data-testid="merge-take"
    data-number={number}
    aria-pressed={taken}
    disabled={merge.phase !== 'merging'}
    onclick={take}
  >
    <span class="visually-hidden">{t(unchanged ? 'takeUnchanged' : 'take', { label })}</span>
    <span class="shown">
      {#if decision.kind === 'whole'}
        {#if column !== undefined}<BytesShown {column} name={label} />{/if}
      {:else}
        <ValueText
          {decision}
          {cell}
          against={number === 0 ? undefined : decision.base}
          absentWords={decision.base?.is === 'value' && number > 0
            ? t('removed')
            : t(decision.declared ? 'empty' : 'noSuchField')}
        />
      {/if}
    </span>
    {#if taken}<span class="tick" aria-hidden="true"><Check size={12} strokeWidth={3} /></span>{/if}
  </button>
{/if}

<style>
  button {
    --mark: color-mix(in oklab, var(--ink) 20%, transparent);
    position: relative;
    display: block;
    color: var(--text);
    cursor: pointer;
    transition: background-color var(--fast);
  }
  button:hover:not(:disabled) {
    background: var(--surface-hover);
  }
  button:disabled {
    cursor: default;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    button {
      min-width: 2.5rem;
    }
  }
  .unchanged {
    color: var(--text-faint);
  }
  .asked {
    border-color: color-mix(in oklab, var(--ink) 45%, var(--line));
    background: var(--surface);
  }
  .asked:hover:not(:disabled) {
    border-color: var(--ink);
    background: color-mix(in oklab, var(--ink) 8%, var(--surface));
  }
  .taken {
    border-color: var(--ink);
    background: color-mix(in oklab, var(--ink) 8%, transparent);
    color: var(--text);
  }
  .shown {
    display: block;
    min-width: 0;
    max-height: 14rem;
    overflow: hidden;
  }
  /* Placed on the corner, because narrow columns have no space beside the text. */
  .tick {
    position: absolute;
    top: -0.375rem;
    right: -0.375rem;
    display: grid;
    place-items: center;
    width: 1rem;
    height: 1rem;
    border-radius: var(--radius-round);
    background: var(--ink);
    color: var(--bg);
  }
  .barred {
    display: block;
    padding: 0.375rem var(--space-2);
    color: var(--text-faint);
    font-size: var(--size-s);
    font-style: italic;
  }
</style>
