<script lang="ts">
  /** An open question in one line, as in `Room: Hall or Lab`. */
  import { visibleText } from '../../../../main/shared/visible.ts';
  import { writerShort } from '../../../client/writer.ts';
  import { compareNames } from '../../../ui/format/name-order.ts';
  import { t } from './messages.ts';
  import { reasonText } from '../labels.ts';
  import type { MergeModel, NamedDecision } from '../model/merge-model.ts';
  import { optionsOf, type Option, type Question } from '../model/questions.ts';
  import { unformatted } from '../passages/excerpt.ts';
  import ValueText from '../values/ValueText.svelte';

  let { model, question }: { model: MergeModel; question: Question } = $props();

  /** Values are shortened, so that a long one cannot hide the others. */
  const CHARS_MAX = 32;
  const CONTEXT_WORDS = 2;
  const SOURCE_CHARS_MAX = 2_000;
  const decision: NamedDecision = $derived(question.decisions[0]);
  /** In the order of their authors' avatars. */
  const options = $derived.by(() => {
    const all = optionsOf(model, question);
    const changed = all.filter(({ isOriginal }) => !isOriginal);
    return (changed.length > 1 ? changed : all).toSorted((a, b) => compareNames(firstAuthor(a), firstAuthor(b)));
  });

  function firstAuthor({ columns }: Option): string {
    const authors = columns.flatMap((column) => model.columns[column]?.authors ?? []);
    return authors.map(writerShort).toSorted(compareNames)[0] ?? '';
  }

  /** The number of words to omit, so that long passages start shortly before their first difference. */
  const wordsOmitted = $derived.by(() => {
    const [first = [], ...others] = options.flatMap(({ cells: [cell] }) =>
      cell?.is === 'value' ? [wordsOf(String(cell.value))] : [],
    );
    const differs = first.findIndex((word, at) => others.some((words) => words[at] !== word));
    const shared = differs < 0 ? first.length : differs;
    return others.length > 0 && shared > 2 * CONTEXT_WORDS ? shared - CONTEXT_WORDS : 0;
  });

  function wordsOf(passage: string): readonly string[] {
    const source = passage.slice(0, SOURCE_CHARS_MAX);
    return unformatted(source, decision.enclosure).trim().split(/\s+/);
  }

  function quoted(passage: string): string {
    const line = (wordsOmitted > 0 ? '…' : '') + wordsOf(passage).slice(wordsOmitted).join(' ');
    if (line === '') return t('empty');
    return t('quoted', { text: visibleText(line.length > CHARS_MAX ? `${line.slice(0, CHARS_MAX)}…` : line) });
  }
</script>

<span>
  {#if decision.kind === 'existence'}
    {t('askExistence')}
  {:else if decision.kind === 'whole'}
    {t('askFile')}
  {:else if decision.itemNames !== undefined}
    {decision.label}
  {:else if decision.cause !== undefined || decision.tabular === 'columns'}
    {reasonText(question)}
  {:else}
    {question.decisions.map(({ label }) => label).join(' – ')}:
    {#each options as { cells }, at (at)}
      {at > 0 ? ` ${t('or')} ` : ''}{#each cells as cell, part (part)}
        {part > 0 ? ' – ' : ''}<span class="option">
          {#if decision.kind === 'text' && cell.is === 'value'}
            {quoted(String(cell.value))}
          {:else}
            <ValueText
              decision={question.decisions[part] ?? decision}
              {cell}
              absentWords={t('removed')}
              charsMax={CHARS_MAX}
            />
          {/if}
        </span>
      {/each}
    {/each}
  {/if}
</span>

<style>
  .option {
    color: var(--text);
  }
  span.option :global(span) {
    flex-wrap: nowrap;
    white-space: nowrap;
  }
</style>
