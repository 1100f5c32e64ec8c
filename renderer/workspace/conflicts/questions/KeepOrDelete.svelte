<script lang="ts">
  /** Asks whether to keep a key that one person deleted while another edited it. */
  import { languageOf } from '../../../../main/shared/content-type.ts';
  import EditedFile from '../documents/EditedFile.svelte';
  import { getMerge } from '../merge.svelte.ts';
  import type { MergeModel } from '../model/merge-model.ts';
  import NoteText from '../passages/NoteText.svelte';
  import RecordFields from '../values/RecordFields.svelte';
  import type { Question as Asked } from '../model/questions.ts';
  import OptionCard from './OptionCard.svelte';
  import Question from './Question.svelte';
  import { t } from '../messages.ts';

  interface Props {
    model: MergeModel;
    question: Asked;
  }
  let { model, question }: Props = $props();
  const merge = getMerge();
</script>

<Question id={question.id} label={t('keepOrDelete', { subject: merge.subject })} testid="keep-or-delete">
  {#each merge.optionsOf(question) as option, index (index)}
    {const isDeletion = $derived(option.cells[0]?.is === 'deleted')}
    <OptionCard
      name={question.id}
      shortcut={index + 1}
      columns={option.columns}
      testid={isDeletion ? 'merge-delete' : 'merge-keep'}
      checked={merge.isSelected(question, option)}
      onChoose={() => merge.chooseAll(option.choices)}
    >
      {t(isDeletion ? 'deleteIt' : 'keepIt')}
    </OptionCard>
  {/each}
</Question>
{#if merge.onlyEdit !== undefined}
  {const base = $derived(model.base?.deleted === false ? model.base : undefined)}
  <section>
    <h2>{t('editedVersion')}</h2>
    <div class="outlined" data-testid="merge-edited">
      {#if model.kind === 'binary'}
        <EditedFile column={merge.onlyEdit} />
      {:else if model.kind === 'json'}
        <RecordFields json={merge.onlyEdit.value} against={base?.value} />
      {:else}
        <NoteText
          text={merge.onlyEdit.value}
          against={base?.value}
          isMarkdown={languageOf(merge.onlyEdit.contentType) === 'markdown'}
        />
      {/if}
    </div>
  </section>
{/if}

<style>
  h2 {
    margin-bottom: var(--space-2);
    font-size: var(--size-m);
  }
  div {
    padding: var(--space-4);
  }
</style>
