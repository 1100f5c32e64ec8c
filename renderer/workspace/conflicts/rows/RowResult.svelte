<script lang="ts">
  /** The fields of a row as they would be saved. Its body is left out, because the passages show it in place. */
  import { bodyFieldOf } from '../../../../main/shared/merge/body-field.ts';
  import { decisionId } from '../../../../main/shared/merge/decision.ts';
  import { isObject, parseLossless } from '../../../../main/shared/merge/json-value.ts';
  import { getMerge } from '../merge.svelte.ts';
  import { t } from '../messages.ts';
  import { itemKindOf, type MergeModel } from '../model/merge-model.ts';
  import { chosenCell } from '../model/resolution.ts';
  import RecordFields from '../values/RecordFields.svelte';

  let { model }: { model: MergeModel } = $props();
  const merge = getMerge();

  const isRow = $derived(model.kind === 'json' && itemKindOf(model) === 'Record' && merge.onlyEdit === undefined);
  const fields = $derived.by(() => {
    const record = isRow ? parseLossless(merge.outcome?.preview ?? '') : undefined;
    const body = bodyFieldOf(merge.read?.specs ?? []);
    return isObject(record) ? Object.entries(record).filter(([field]) => field !== body) : [];
  });
  /** The chosen spelling of each number whose spelling is disputed. */
  const literals = $derived.by(() => {
    const decisions = new Map(model.decisions.map((decision) => [decision.id, decision]));
    return new Map(
      fields.flatMap(([field]): [string, string][] => {
        const decision = decisions.get(decisionId('field', [field]));
        const cell = decision && chosenCell(model, decision, merge.resolution.choices);
        return cell?.is === 'value' && cell.isLiteral === true ? [[field, cell.text ?? '']] : [];
      }),
    );
  });
</script>

{#if fields.length > 0}
  <section class="outlined" data-testid="merge-row-result">
    <h2>{t('result')}</h2>
    <RecordFields json={JSON.stringify(Object.fromEntries(fields))} {literals} />
  </section>
{/if}

<style>
  section {
    margin-top: var(--space-4);
    padding: var(--space-3) var(--space-4);
  }
  h2 {
    margin-bottom: var(--space-2);
    font-size: var(--size-m);
  }
</style>
