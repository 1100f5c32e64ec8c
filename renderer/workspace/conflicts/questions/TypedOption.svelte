<script lang="ts">
  /** The card for a result that no version has. It becomes an option once the user has entered a value. */
  import { Pencil } from '@lucide/svelte';
  import { joinedOf, type Cell, type Decision } from '../../../../main/shared/merge/decision.ts';
  import { isReversed } from '../../../../main/shared/merge/periods.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { isItemDecision } from '../checklists/items.ts';
  import { getMerge } from '../merge.svelte.ts';
  import { t } from '../messages.ts';
  import { editText, type Choice } from '../model/resolution.ts';
  import ResultEdit from './ResultEdit.svelte';

  interface Props {
    /** The first decision of the question. */
    decision: Decision;
    /** Uses a taller text field, for passages. */
    large?: boolean;
  }
  let { decision, large = false }: Props = $props();
  const merge = getMerge();

  let card = $state<HTMLElement>();
  const question = $derived(merge.questionOf(decision.id));
  const decisions = $derived(question?.decisions ?? []);
  const status = $derived(question && merge.stateOf(question));
  const isTyped = $derived(decisions.some((one) => merge.choiceOf(one)?.take === 'edit'));
  const isPeriod = $derived(decision.period !== undefined);
  const [start, end] = $derived(decisions.map((one) => merge.cellOf(one)));
  const endsEarly = $derived(
    isPeriod && isTyped && start?.is === 'value' && end?.is === 'value' && isReversed(start.value, end.value),
  );

  /** Editing starts from the current result, or else from the first card. A removed item has no text to edit. */
  function startOf(one: Decision, at: number): Cell | undefined {
    const joined = one.cause && joinedOf(one.verdict);
    const cards = question === undefined ? [] : merge.optionsOf(question).map(({ cells }) => cells[at]);
    return [merge.cellOf(one), joined, ...cards].find((cell) =>
      isItemDecision(one) ? cell?.is === 'value' : cell !== undefined,
    );
  }

  /** A question's decisions are answered together, so all become typed values at once. */
  function prefillAll(): void {
    if (decisions.length < 2 || isTyped) return;
    const edits = decisions.map((one, at): [string, Choice] => {
      const cell = startOf(one, at);
      const text = editText(one, cell);
      return [one.id, { take: 'edit', text, ...(cell?.is === 'value' && { json: JSON.stringify(cell.value) }) }];
    });
    merge.chooseAll(Object.fromEntries(edits));
  }

  function confirm(): void {
    if (question === undefined || status !== 'review') return;
    merge.confirm(question);
    card?.querySelector('input')?.focus();
  }
</script>

{#if isTyped || merge.phase === 'merging'}
  <div class={['card', { large }, isTyped && ['typed', status]]} bind:this={card} data-testid="merge-result-cell">
    {#if isTyped}
      <input
        class="merge-radio"
        type="radio"
        name={decision.id}
        checked={status !== 'review'}
        disabled={merge.phase !== 'merging'}
        aria-label={t('typedValue')}
        onclick={confirm}
      />
    {:else}
      <Pencil size={14} aria-hidden="true" />
    {/if}
    <div class="fields one-column">
      {#each isTyped ? decisions : [decision] as one, at (one.id)}
        {#if isPeriod && isTyped}<span class="fine-print" aria-hidden="true">{one.label}</span>{/if}
        <ResultEdit decision={one} initial={startOf(one, at)} {large} onStart={prefillAll} />
      {/each}
      {#if endsEarly}<p role="status">{t('endBeforeStart')}</p>{/if}
      {#if status === 'review'}
        <p class="button-row" data-testid="merge-review">
          {t('reviewTyped')}
          <Button data-testid="merge-confirm" onclick={confirm}>{t('confirmTyped')}</Button>
        </p>
      {/if}
    </div>
  </div>
{/if}

<style>
  .card {
    position: relative;
    display: flex;
    gap: 0.625rem;
    min-width: 0;
    padding: var(--space-3);
    border: 1px dashed color-mix(in oklab, var(--line-strong) 45%, var(--line));
    border-radius: var(--radius-m);
  }
  .large {
    grid-column: 1 / -1;
  }
  .large:not(.typed) {
    padding-block: 0.375rem;
  }
  .card:hover:not(.typed) {
    border-color: var(--line-strong);
  }
  /* The whole empty card is the button's target. */
  .card:not(.typed) .fields > :global(button::after) {
    content: '';
    position: absolute;
    inset: 0;
  }
  .card > :global(svg) {
    flex: none;
    margin: 0.25rem 1px 0;
    color: var(--text-muted);
  }
  .typed {
    --ink: var(--accent);
    --ground: var(--accent-soft);
    border: 1px solid var(--ink);
    background: color-mix(in oklab, var(--ground) 20%, var(--surface));
    box-shadow: inset 0 0 0 1px var(--ink);
  }
  .review,
  .invalid {
    --ink: var(--warn);
    --ground: var(--warn-soft);
  }
  .fields {
    flex: 1;
    align-content: start;
    gap: var(--space-1);
  }
  p {
    align-items: center;
    color: var(--warn);
    font-size: var(--size-s);
  }
</style>
