<script lang="ts">
  /** Asks which version of a file to keep, with a large card for each. */
  import type { Decision } from '../../../../main/shared/merge/decision.ts';
  import OpenVersion from '../../../content/files/editing/OpenVersion.svelte';
  import { getMerge } from '../merge.svelte.ts';
  import Authors from '../questions/Authors.svelte';
  import OptionCard from '../questions/OptionCard.svelte';
  import Question from '../questions/Question.svelte';
  import CombineOffer from './CombineOffer.svelte';
  import Documents from './Documents.svelte';
  import FilePreview from './FilePreview.svelte';
  import { t } from './messages.ts';

  let { decision }: { decision: Decision } = $props();
  const merge = getMerge();
  const uid = $props.id();

  const { name, model, read } = $derived(merge);
  const { id } = $derived(decision);
  const question = $derived(merge.questionOf(id));
  const options = $derived(question === undefined ? [] : merge.optionsOf(question));
  const cards = $derived(options.filter(({ columns }) => columns.length > 0));
  /** An original that no current version equals. */
  const original = $derived(options.find(({ columns }) => columns.length === 0));
</script>

{#if model !== null && question !== undefined}
  {const keepsOriginal = $derived(original !== undefined && merge.isSelected(question, original))}
  <CombineOffer />
  {#key read?.context}
    <Documents {name} {model} labels={merge.names.slice(1)}>
      {#snippet children(preview)}
        <Question {id} label={t('question')} layout="large">
          {#snippet aside()}
            {#if original !== undefined}
              <OptionCard
                name={id}
                isPlain
                shortcut={0}
                checked={keepsOriginal}
                onChoose={() => merge.chooseAll(original.choices)}
              >
                {t('keepOriginal')}
              </OptionCard>
            {/if}
          {/snippet}
          {#each cards as option, place (place)}
            {const index = $derived(option.columns[0] ?? 0)}
            {const column = $derived(model.columns[index])}
            {const version = $derived(read?.siblings.find(({ dot }) => dot === column?.authors[0].dot))}
            <OptionCard
              name={id}
              shortcut={option.isOriginal ? 0 : place + 1}
              checked={merge.isSelected(question, option)}
              onChoose={() => merge.chooseAll(option.choices)}
            >
              <span class="title inline-s">
                <strong>{t('keep')}</strong>
                <span id="{uid}-{place}" class="inline-s small-print"><Authors columns={option.columns} /></span>
              </span>
              {#if column !== undefined}<FilePreview {name} {column} label={merge.names[index + 1] ?? ''} />{/if}
              {#snippet actions()}
                {@render preview(index)}
                {#if version !== undefined}<OpenVersion {name} {version} describedBy="{uid}-{place}" />{/if}
              {/snippet}
            </OptionCard>
          {/each}
          <div class="all">
            <OptionCard
              name={id}
              shortcut="b"
              testid="take-all"
              checked={merge.choiceOf(decision)?.take === 'all'}
              onChoose={() => merge.choose(id, { take: 'all' })}
            >
              <strong class="title inline-s">{t('keepAll', { count: cards.length })}</strong>
              <span class="small-print">{t('keepAllText')}</span>
            </OptionCard>
          </div>
          {#snippet below()}
            {#if keepsOriginal && model.base !== undefined}
              <div class="original">
                <strong class="title inline-s">{t('original')}</strong>
                <FilePreview {name} column={model.base} label={t('original')} />
              </div>
            {/if}
          {/snippet}
        </Question>
      {/snippet}
    </Documents>
  {/key}
{/if}

<style>
  .title {
    flex-wrap: wrap;
    margin-bottom: var(--space-2);
  }
  .all {
    grid-column: 1 / -1;
  }
  .original {
    max-width: 30rem;
    padding: var(--space-3);
    border: 2px solid var(--accent);
    border-radius: var(--radius-m);
  }
</style>
