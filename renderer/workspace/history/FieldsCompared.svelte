<script lang="ts">
  /** Shows the fields in which two records differ. */
  import type { FieldDiff } from './field-diff.ts';
  import type { Json } from '../../../main/shared/merge/json-value.ts';
  import { getFieldLabels } from '../../content/columns/field-labels.ts';
  import ComparedValue from '../conflicts/values/ComparedValue.svelte';
  import { lineDiff } from './line-diff.ts';
  import LinesCompared from './LinesCompared.svelte';
  import { changeLabel, itemSentence } from './change-text.ts';
  import { t } from './messages.ts';

  interface Props {
    diff: FieldDiff;
  }
  let { diff }: Props = $props();
  const labels = getFieldLabels();
</script>

{#snippet shown(path: string, value: Json | undefined, absent: string)}
  {#if value === undefined}
    <em class="small-print">{absent}</em>
  {:else}
    <ComparedValue view={labels.view(path, value)} />
  {/if}
{/snippet}

<ul data-testid="history-fields">
  <!-- Keyed by index, because a field's name can equal another field's path. -->
  {#each diff.fields as field, index (index)}
    {const sentence = $derived(itemSentence(field))}
    <li data-testid="history-field" data-path={field.path}>
      <p class="name form-label">{sentence ?? (field.path === '' ? t('wholeValue') : changeLabel(field, labels))}</p>
      {#if labels.isBody(field.path)}
        <LinesCompared
          diff={lineDiff(labels.view(field.path, field.before).text, labels.view(field.path, field.after).text)}
        />
      {:else if sentence === undefined}
        <div class="then">{@render shown(field.path, field.before, t('notThere'))}</div>
        <div class="now">{@render shown(field.path, field.after, t('removed'))}</div>
      {/if}
    </li>
  {/each}
</ul>
{#if diff.cut > 0}<p class="cut small-print">{t('moreFields', { count: diff.cut })}</p>{/if}

<style>
  li {
    display: grid;
    gap: 2px;
    padding-bottom: var(--space-3);
  }
  .name {
    overflow-wrap: anywhere;
  }
  .then,
  .now {
    padding: var(--space-1) var(--space-2);
    border-radius: var(--radius-s);
  }
  .then {
    background: var(--removed-soft);
  }
  .now {
    background: var(--added-soft);
  }
  .cut {
    padding-top: var(--space-2);
  }
</style>
