<script lang="ts">
  /** The fields that merge automatically, folded into one line. Opening the line lets the user overrule them. */
  import { ChevronRight } from '@lucide/svelte';
  import { untrack } from 'svelte';
  import { formatNames } from '../../../client/format-names.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { getFieldLabels } from '../../../content/columns/field-labels.ts';
  import { cellsText, questionLabel } from '../labels.ts';
  import { getMerge } from '../merge.svelte.ts';
  import { t } from '../messages.ts';
  import type { Question } from '../model/questions.ts';
  import FieldQuestion from './FieldQuestion.svelte';

  let { questions }: { questions: readonly Question[] } = $props();
  const app = getApp();
  const merge = getMerge();
  const { links } = getFieldLabels();

  const SUMMARIZED_MAX = 8;
  const merged = $derived(questions.filter((question) => merge.stateOf(question) === 'auto'));
  const overruled = $derived(questions.length - merged.length);
  let isOpen = $state(untrack(() => merge.questions.length === 0 || overruled > 0));
  /** A question that blocks saving is never hidden. */
  const isBlocking = $derived(questions.some((question) => merge.isOpen(question)));
  const isExpanded = $derived(isOpen || isBlocking);

  function summaryOf(question: Question): string {
    const cells = question.decisions.flatMap((decision) => merge.cellOf(decision) ?? []);
    const columns = question.decisions.flatMap(({ verdict }) => (verdict.state === 'auto' ? verdict.by : []));
    const credits = merge.creditsOf(columns, question.decisions);
    const isOwn = credits.every(({ at, authors }) => at !== undefined && authors[0]?.memberId === app.status?.memberId);
    const names = isOwn ? t('you') : formatNames(credits.map(({ name }) => name));
    return `${questionLabel(question)}: ${cellsText(question, cells, links)} (${names})`;
  }
</script>

<button type="button" aria-expanded={isExpanded} data-testid="merge-automatic" onclick={() => (isOpen = !isExpanded)}>
  <ChevronRight size={16} aria-hidden="true" />
  <span class="words">
    <strong>
      {#if merged.length === 0}
        {t('allOverruled', { count: overruled })}
      {:else}
        {t('autoMerged', { count: merged.length })}{overruled > 0 ? `, ${t('overruled', { count: overruled })}` : ''}
      {/if}
    </strong>
    {#if !isExpanded}
      <span class="summary truncate small-print">{merged.slice(0, SUMMARIZED_MAX).map(summaryOf).join(' · ')}</span>
    {/if}
  </span>
</button>
{#if isExpanded}
  <div class="one-column" onfocusin={() => (isOpen = true)}>
    {#each questions as question (question.id)}<FieldQuestion {question} />{/each}
  </div>
{/if}

<style>
  button {
    display: flex;
    gap: var(--space-2);
    padding: 0.625rem var(--space-3);
    border: 0;
    border-radius: var(--radius-m);
    background: var(--bg-sunken);
    text-align: left;
    cursor: pointer;
  }
  button:hover {
    background: var(--surface-hover);
  }
  button > :global(svg) {
    flex: none;
    margin-top: 0.15625rem;
    color: var(--text-muted);
  }
  [aria-expanded='true'] > :global(svg) {
    rotate: 90deg;
  }
  .words {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-3);
    min-width: 0;
  }
  strong {
    font-weight: var(--weight-medium);
  }
  .summary {
    flex: 1 1 14rem;
  }
  div {
    gap: var(--space-5);
  }
</style>
