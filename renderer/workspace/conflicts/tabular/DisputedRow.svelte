<script lang="ts">
  /** A row of a CSV file as it will be saved, with a question about each of its disputed cells. */
  import { cellOf } from '../../../../main/shared/merge/decision.ts';
  import { getMerge } from '../merge.svelte.ts';
  import type { NamedDecision } from '../model/merge-model.ts';
  import { UNDECIDED } from '../model/outcome.ts';
  import PassageText from '../passages/PassageText.svelte';
  import AutomaticChanges from '../rows/AutomaticChanges.svelte';
  import FieldQuestion from '../rows/FieldQuestion.svelte';

  let { row }: { row: NamedDecision } = $props();
  const merge = getMerge();

  const questions = $derived(row.byCell?.decisions.flatMap(({ id }) => merge.questionOf(id) ?? []) ?? []);
  const automatic = $derived(questions.filter(({ isAutomatic }) => isAutomatic));
  const result = $derived(row.byCell?.write((decision) => merge.cellOf(decision) ?? cellOf(UNDECIDED)));
</script>

<div class="row one-column" role="group" aria-label={row.label} data-testid="disputed-row">
  <div data-testid="row-result"><PassageText decision={row} cell={cellOf(result)} /></div>
  {#each questions.filter(({ isAutomatic }) => !isAutomatic) as question (question.id)}
    <FieldQuestion {question} />
  {/each}
  {#if automatic.length > 0}<AutomaticChanges questions={automatic} />{/if}
</div>

<style>
  .row {
    gap: var(--space-3);
    margin-block: var(--space-2) var(--space-3);
  }
</style>
