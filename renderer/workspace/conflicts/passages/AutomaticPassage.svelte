<script lang="ts">
  /** A change that was merged automatically, marked with its authors. It unfolds to a question, to overrule it. */
  import { tick } from 'svelte';
  import { textIn } from '../../../../main/shared/merge/text-merge.ts';
  import { writerShort } from '../../../client/writer.ts';
  import { colorOf } from '../../../ui/people/hue.ts';
  import { focusPlace } from '../merge-keys.ts';
  import { getMerge } from '../merge.svelte.ts';
  import type { NamedDecision } from '../model/merge-model.ts';
  import type { Question } from '../model/questions.ts';
  import Authors from '../questions/Authors.svelte';
  import { continuesTable } from './excerpt.ts';
  import PassageQuestion from './PassageQuestion.svelte';
  import PassageText from './PassageText.svelte';
  import { t } from './messages.ts';

  let { question }: { question: Question } = $props();
  const merge = getMerge();
  const uid = $props.id();

  const decision: NamedDecision = $derived(question.decisions[0]);
  const { id, verdict, enclosure } = $derived(decision);
  const columns = $derived(verdict.state === 'auto' ? verdict.by : []);
  const author = $derived(merge.creditsOf(columns, question.decisions)[0]?.authors[0]);
  let isUnfolded = $state(false);

  async function unfold(): Promise<void> {
    isUnfolded = true;
    await tick();
    focusPlace(document.body, id);
  }
</script>

{#if isUnfolded || merge.stateOf(question) !== 'auto'}
  <!-- The question stays unfolded if the user returns to the automatic result. -->
  <div onfocusin={() => (isUnfolded = true)}><PassageQuestion {question} /></div>
{:else}
  <div
    class="automatic"
    style:--ink={author && colorOf(writerShort(author))}
    data-place={id}
    data-testid="automatic-passage"
  >
    <div
      id={uid}
      class="text"
      data-continues-table={decision.cells.every(
        (cell) => textIn(cell) === '' || continuesTable(textIn(cell), enclosure),
      )}
    >
      <PassageText {decision} cell={merge.cellOf(decision)} showsReplaced />
    </div>
    <button
      type="button"
      class="inline-s fine-print"
      title={t('automatic')}
      aria-describedby={uid}
      data-decision={id}
      onfocus={() => (merge.focused = id)}
      onclick={unfold}
    >
      <span class="visually-hidden">{t('automatic')}:</span>
      <Authors {columns} {question} />
      <span class="action">{t('review')}</span>
    </button>
  </div>
{/if}

<style>
  .automatic {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-3);
  }
  .automatic::before {
    content: '';
    position: absolute;
    inset: 0 auto 0 -0.6875rem;
    border-left: 2px solid var(--ink);
  }
  .text {
    flex: 1 1 24rem;
    min-width: 0;
  }
  /* A table's columns line up with those of its other excerpts. */
  .text:has(:global(table)) {
    flex-basis: 100%;
  }
  button {
    flex-wrap: wrap;
    min-height: 1.5rem;
    margin-inline-start: auto;
    padding: 0 var(--space-1);
    border: 0;
    border-radius: var(--radius-s);
    background: none;
    cursor: pointer;
  }
  .action {
    color: var(--accent);
  }
  button:hover .action {
    text-decoration: underline;
  }
</style>
