<script lang="ts">
  /** One folder's part of "Linked from". Rows show the first formula that yields money, or else the first amount. */
  import { isEmptyValue, columnTypeOf } from '../../../main/shared/fields/column-types.ts';
  import { add } from '../../../main/shared/formula/decimal.ts';
  import { compileFormulas } from '../../../main/shared/formula/formulas.ts';
  import { storedValue } from '../../../main/shared/formula/references.ts';
  import { visible, visibleText } from '../../../main/shared/visible.ts';
  import { visibleFolder } from '../../client/folder-names.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import type { LinkedRecords } from '../columns/linked-records.svelte.ts';
  import { today } from '../forms/today.ts';
  import type { BacklinkGroup } from './backlinks.ts';
  import { t } from './messages.ts';

  interface Props {
    group: BacklinkGroup;
    links: LinkedRecords;
    /** False if further rows may link here. No sum is shown then. */
    isWhole: boolean;
  }
  let { group, links, isWhole }: Props = $props();

  const FOLDED_ROWS = 8;
  let isUnfolded = $state(false);

  const { bucket, columns, count, sources } = $derived(group);
  const formulas = $derived(compileFormulas(columns, links.sources(bucket, today())));
  const column = $derived.by(() => {
    const shown = columns.filter(({ hidden, deleted }) => !hidden && !deleted).map((spec) => formulas.shown(spec));
    return (
      shown.find(({ kind, currency }) => kind === 'formula' && currency) ?? shown.find(({ kind }) => kind === 'money')
    );
  });
  const amounts = $derived(
    sources.map((row) => {
      if (column === undefined || !row.isByColumn) return null;
      return column.kind === 'formula' ? formulas.valueOf(column.field, row) : storedValue(row, column.field);
    }),
  );
  const sum = $derived.by(() => {
    if (!isWhole || sources.length < count || sources.some((row) => row.isByColumn && row.isUnreadable)) return null;
    const filled = amounts.filter((amount) => !isEmptyValue(amount));
    return filled.length > 0 && filled.every((amount) => typeof amount === 'number') ? filled.reduce(add, 0) : null;
  });
</script>

<div data-testid="linked-group">
  <h4 class="line">
    <span>{visibleFolder(bucket)} <span class="muted">{t('count', { count })}</span></span>
    {#if column !== undefined && sum !== null}
      <span class="amount" data-testid="linked-sum">
        <span class="muted">{t('sumOf', { column: visible(column.label) })}</span>
        {columnTypeOf(column).format(sum)}
      </span>
    {/if}
  </h4>
  <ul>
    {#each isUnfolded ? sources : sources.slice(0, FOLDED_ROWS) as { key, title }, at (key)}
      <li>
        <a class="line" href={hrefOf({ screen: 'keys', bucket, key })}>
          <bdi>{visible(title)}</bdi>
          {#if column !== undefined}
            <span class="amount muted">
              {visibleText(columnTypeOf(column).format(amounts[at]))}
            </span>
          {/if}
        </a>
      </li>
    {/each}
  </ul>
  {#if isUnfolded && sources.length < count}
    <a class="line muted" href={hrefOf({ screen: 'keys', bucket })}>
      {t('moreIn', { count: count - sources.length, table: visibleFolder(bucket) })}
    </a>
  {/if}
  {#if count > FOLDED_ROWS}
    <button class="line muted" type="button" aria-expanded={isUnfolded} onclick={() => (isUnfolded = !isUnfolded)}>
      {isUnfolded ? t('showFewer') : t('showMore')}
    </button>
  {/if}
</div>

<style>
  .line {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-3);
    min-height: calc(var(--control-height) - 0.25rem);
    margin: 0 calc(-1 * var(--space-2));
    padding: 0 var(--space-2);
    border: 0;
    border-radius: var(--radius-m);
    background: none;
    color: var(--text);
    font: inherit;
    text-decoration: none;
    overflow-wrap: anywhere;
  }
  h4.line {
    font-weight: var(--weight-strong);
  }
  :is(a, button):hover {
    background: var(--surface-hover);
    cursor: pointer;
  }
  .muted {
    color: var(--text-muted);
    font-weight: normal;
  }
  .amount {
    flex: none;
    max-width: 65%;
    font-variant-numeric: tabular-nums;
    text-align: end;
  }
</style>
