<script lang="ts">
  /** Lists the fields that one save changed, with their old and new values. */
  import type { Json } from '../../../main/shared/merge/json-value.ts';
  import { getFieldLabels } from '../../content/columns/field-labels.ts';
  import { t as columnText } from '../../content/columns/messages.ts';
  import ComparedValue from '../conflicts/values/ComparedValue.svelte';
  import type { RecordSave } from './record-saves.ts';
  import { changeLabel, itemSentence } from './change-text.ts';
  import { t } from './messages.ts';
  import Message from '../../ui/Message.svelte';

  interface Props {
    save: RecordSave;
  }
  let { save }: Props = $props();

  const SHOWN_MAX = 6;
  const CHARS_MAX = 40;
  const fields = $derived(save.isRepeat === true ? [] : save.fields);
  const more = $derived(fields.length === 0 ? 0 : fields.length + save.cut - SHOWN_MAX);
  const labels = getFieldLabels();
</script>

{#snippet shown(path: string, value: Json | undefined)}
  <ComparedValue view={labels.view(path, value)} charsMax={CHARS_MAX} />
{/snippet}

<ul data-testid="history-save">
  {#if save.isRepeat === true || save.spansSeveralSaves}
    <li class="more">{t(save.isRepeat === true ? 'sameEdit' : 'upToThen')}</li>
  {/if}
  {#each fields.slice(0, SHOWN_MAX) as field, index (index)}
    {const { path, before, after, isMerged } = $derived(field)}
    {const sentence = $derived(itemSentence(field))}
    <li>
      {#if sentence === undefined}
        <span class="name">
          {path === '' ? t('allOfIt') : changeLabel(field, labels)}
        </span>
      {/if}
      {#if sentence !== undefined}
        {sentence}
      {:else if labels.isBody(path)}
        <span>{columnText('edited')}</span>
      {:else if isMerged === true}
        <span>
          <Message parts={t.rich('fieldMerged')}>
            {#snippet value()}<ins>{@render shown(path, after ?? '')}</ins>{/snippet}
          </Message>
        </span>
      {:else if after === undefined}
        <span>
          <Message parts={t.rich('fieldRemoved')}>
            {#snippet value()}<del>{@render shown(path, before)}</del>{/snippet}
          </Message>
        </span>
      {:else if before === undefined}
        <span>
          <Message parts={t.rich('fieldAdded')}>
            {#snippet value()}<ins>{@render shown(path, after)}</ins>{/snippet}
          </Message>
        </span>
      {:else}
        <span><del>{@render shown(path, before)}</del> → <ins>{@render shown(path, after)}</ins></span>
      {/if}
    </li>
  {/each}
  {#if more > 0}<li class="more">{t('andMore', { count: more })}</li>{/if}
</ul>

<style>
  ul {
    display: grid;
    grid-column: 2;
    gap: 2px;
    padding-top: var(--space-1);
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
  ul :global(span.value) {
    white-space: normal;
  }
  .name {
    margin-right: var(--space-1);
    font-weight: var(--weight-medium);
  }
  del,
  ins {
    text-decoration: none;
  }
  del,
  .more {
    color: var(--text-muted);
  }
</style>
