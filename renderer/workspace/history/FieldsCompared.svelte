<script lang="ts">
  /** Shows the fields in which two records differ. */
  import type { FieldDiff } from './field-diff.ts';
  import { cellOf } from '../../../main/shared/merge/decision.ts';
  import { getFieldLabels } from '../../content/columns/field-labels.ts';
  import ValueText from '../conflicts/ValueText.svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { t } from './messages.ts';

  interface Props {
    diff: FieldDiff;
  }
  let { diff }: Props = $props();
  const labels = getFieldLabels();
</script>

<ul data-testid="history-fields">
  <!-- Keyed by index, because a field's name can equal another field's path. -->
  {#each diff.fields as field, index (index)}
    <li data-testid="history-field" data-path={field.path}>
      <p class="name">{field.path === '' ? t('wholeValue') : visible(labels.path(field.path))}</p>
      <div class="then"><ValueText cell={cellOf(field.before)} absentWords={t('notThere')} /></div>
      <div class="now"><ValueText cell={cellOf(field.after)} absentWords={t('removed')} /></div>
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
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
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
  div :global(.none) {
    color: var(--text-muted);
  }
  .cut {
    padding-top: var(--space-2);
  }
</style>
