<script lang="ts">
  /** The questions of a merge, followed by its automatic changes and its text. */
  import type { DecisionKind } from '../../../main/shared/merge/decision.ts';
  import { writerShort } from '../../client/writer.ts';
  import { writersShort, writersText } from '../../client/writer-lists.ts';
  import FileQuestion from './documents/FileQuestion.svelte';
  import { getMerge } from './merge.svelte.ts';
  import { t } from './messages.ts';
  import { disputantsOf } from './model/credits.ts';
  import { passagesOf, type MergeModel, type NamedDecision } from './model/merge-model.ts';
  import type { Question } from './model/questions.ts';
  import { setNoteName } from './passages/note-context.ts';
  import KeepOrDelete from './questions/KeepOrDelete.svelte';
  import AutomaticChanges from './rows/AutomaticChanges.svelte';
  import FieldQuestion from './rows/FieldQuestion.svelte';
  import Passages from './passages/Passages.svelte';
  import WholeNotice from './tabular/WholeNotice.svelte';

  let { model }: { model: MergeModel } = $props();
  const merge = getMerge();
  setNoteName(merge.name);

  const FIELD_KINDS: readonly DecisionKind[] = ['field', 'order', 'type'];
  const NAMES_MAX = 5;
  /** The cells of a CSV file are asked about below their rows. */
  const isField = ({ decisions }: Question): boolean =>
    decisions.every(({ kind, tabular }: NamedDecision) => FIELD_KINDS.includes(kind) && tabular !== 'cell');
  const automatic = $derived(merge.automatic.filter(isField));
  const passages = $derived(passagesOf(model));
  const file = $derived(model.decisions.find(({ kind }) => kind === 'whole'));
  const disputants = $derived(disputantsOf(merge));
  const hasDisputants = $derived(new Set(disputants.map(writerShort)).size > 1);
  const authors = $derived(hasDisputants ? disputants : model.columns.flatMap((column) => column.authors));
  const existence = $derived(merge.questions.find(({ decisions }) => decisions[0].kind === 'existence'));
  const isDeleted = $derived(model.existence !== undefined && merge.cellOf(model.existence)?.is === 'deleted');

  /** Says how the conflict arose. */
  function story(): string {
    const { subject } = merge;
    const names = writersShort(authors, NAMES_MAX);
    if (existence === undefined && isDeleted) return t('staysDeleted', { subject });
    if (model.decisions.length === 0) return t('nothingDiffers');
    if (merge.read?.hasResolutions === true) return t('resolvedDifferently', { names });
    if (existence !== undefined) return deletionStory();
    const [name = '', other] = new Set(authors.map(writerShort));
    const edits =
      other === undefined
        ? t('oneAuthor', { name })
        : t(hasDisputants ? 'disputants' : 'severalAuthors', { names, subject });
    return model.base === undefined ? `${edits} ${t('noOriginal')}` : edits;
  }

  function deletionStory(): string {
    const { subject } = merge;
    const namesOf = (isDeletion: boolean): string =>
      writersShort(model.columns.filter(({ deleted }) => deleted === isDeletion).flatMap((column) => column.authors));
    const own = model.columns[merge.ownColumn];
    if (own === undefined || model.columns.length > 2)
      return t('deletedAndEdited', { deleters: namesOf(true), editors: namesOf(false), subject });
    return t(own.deleted ? 'youDeleted' : 'youEdited', { names: namesOf(!own.deleted), subject });
  }
</script>

<div class="one-column">
  <p data-testid="merge-people" title={writersText(authors, NAMES_MAX)}>{story()}</p>
  {#if existence !== undefined}<KeepOrDelete {model} question={existence} />{/if}
  {#if !isDeleted}
    <WholeNotice {model} />
    {#if file !== undefined}<FileQuestion decision={file} />{/if}
    {#each merge.questions.filter(isField) as question (question.id)}<FieldQuestion {question} />{/each}
    {#if automatic.length > 0}<AutomaticChanges questions={automatic} />{/if}
    {#if passages.length > 0 && merge.onlyEdit === undefined}<Passages {passages} />{/if}
  {/if}
</div>

<style>
  div {
    gap: var(--space-5);
  }
  p {
    color: var(--text-muted);
    overflow-wrap: anywhere;
  }
</style>
