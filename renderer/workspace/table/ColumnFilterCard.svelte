<script lang="ts">
  /** The filter of one column: a list of values, or a range of days or numbers. */
  import { baseOf } from '../../../main/shared/fields/column-types.ts';
  import { untrack } from 'svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import { today } from '../../content/forms/today.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import type { RecordTable } from './record-table.svelte.ts';
  import {
    filterKindOf,
    isReversed,
    ME,
    valueChoices,
    type ColumnFilter,
  } from '../../../main/shared/table/column-filter.ts';
  import { filterValueLabel, formatBound, parseBound } from './filter-text.ts';
  import type { Column } from './columns.ts';
  import { hasWords } from '../../../main/shared/table/rows.ts';
  import { t } from './messages.ts';
  import { currentPerson, ownPerson } from '../../client/people.ts';

  interface Props {
    table: RecordTable;
    column: Column;
    /** Edits the filter of a colour rule instead of the table's. */
    rule?: { readonly filter: ColumnFilter | undefined; readonly onChange: (filter: ColumnFilter | null) => void };
  }
  let { table, column, rule }: Props = $props();

  /** Further values are reached through the search field. */
  const SHOWN_MAX = 100;
  const SOON_DAYS = 30;
  /** Shorter lists need no search field. */
  const SEARCHED_MIN = 8;
  const ENDS = ['from', 'to'] as const;

  const filter = $derived(rule ? rule.filter : table.columnFilters.get(column.name));
  const isDayRange = $derived(filterKindOf(column, table.rows) === 'days');
  const days = $derived(filter?.kind === 'days' ? filter : { from: '', to: '' });
  /** The bounds as typed. */
  let numbers = $state.raw({ from: '', to: '' });
  const initialFilter = untrack(() => filter);
  if (initialFilter?.kind === 'numbers')
    numbers = untrack(() => ({
      from: formatBound(initialFilter.from, column),
      to: formatBound(initialFilter.to, column),
    }));
  /** Which bounds were invalid when the user left the input. */
  let isInvalid = $state.raw({ from: false, to: false });

  const isPerson = $derived(column.spec?.kind === 'person');
  const saved = $derived(filter?.kind === 'values' ? [...filter.values] : []);
  const values = $derived(new Set(isPerson ? saved.map(currentPerson) : saved));
  const choices = $derived.by(() => {
    if (isDayRange || column.isNumeric) return [];
    const used = valueChoices(rule ? table.rows : table.rowsFor(column.name), column, table.locale);
    // A rule may wait for a value that no row has yet.
    const declared = baseOf(column.spec?.kind) === 'boolean' ? ['true', 'false'] : (column.spec?.choices ?? []);
    const unused = [...new Set(rule ? [...declared, ...values] : [])].filter((one) =>
      used.every(({ words }) => words !== one),
    );
    const all = [...used, ...unused.map((words) => ({ words, count: 0 }))];
    if (!isPerson) return all;
    const count = all.find(({ words }) => words === ownPerson())?.count ?? 0;
    return [{ words: ME, count }, ...all.filter(({ words }) => words !== ME)];
  });
  let card = $state<HTMLElement>();
  let query = $state('');
  const found = $derived(choices.filter(({ words }) => hasWords(filterValueLabel(words, column.spec), query)));

  function set(next: ColumnFilter | null): void {
    if (rule) rule.onChange(next);
    else table.filterColumn(column.name, next);
  }

  function setDays({ from, to }: { readonly from: string; readonly to: string }): void {
    set(from === '' && to === '' ? null : { kind: 'days', from, to });
  }

  function setNumbers(typed: { readonly from: string; readonly to: string }): void {
    numbers = typed;
    isInvalid = { from: false, to: false };
    const [from, to] = [parseBound(typed.from, column) ?? null, parseBound(typed.to, column) ?? null];
    set(from === null && to === null ? null : { kind: 'numbers', from, to });
  }

  function checkNumbers(): void {
    isInvalid = {
      from: parseBound(numbers.from, column) === undefined,
      to: parseBound(numbers.to, column) === undefined,
    };
  }

  function swapEnds(): void {
    // The focused button disappears.
    card?.querySelector('input')?.focus();
    if (isDayRange) setDays({ from: days.to, to: days.from });
    else setNumbers({ from: numbers.to, to: numbers.from });
  }

  function showAll(): void {
    numbers = { from: '', to: '' };
    isInvalid = { from: false, to: false };
    set(null);
  }

  function toggle(words: string): void {
    const next = new Set(values);
    if (!next.delete(words)) next.add(words);
    set(next.size === 0 ? null : { kind: 'values', values: next });
  }
</script>

<div class="stack" bind:this={card}>
  {#if isDayRange}
    {#if !rule}
      <div class="quick">
        <Button data-testid="filter-due" onclick={() => setDays({ from: '', to: today() })}>{t('untilToday')}</Button>
        <Button onclick={() => setDays({ from: today(), to: today(SOON_DAYS) })}>
          {t('nextDays', { count: SOON_DAYS })}
        </Button>
      </div>
    {/if}
    <div class="range">
      {#each ENDS as end (end)}
        <Field
          label={t(end)}
          type="date"
          bind:value={() => days[end], (day) => setDays({ ...days, [end]: day })}
          data-testid="filter-{end}"
        />
      {/each}
    </div>
  {:else if column.isNumeric}
    <div class="range">
      {#each ENDS as end (end)}
        <Field
          label={t(end)}
          inputmode="decimal"
          bind:value={() => numbers[end], (typed) => setNumbers({ ...numbers, [end]: typed })}
          onchange={checkNumbers}
          error={isInvalid[end] ? t('notANumber') : null}
          data-testid="filter-{end}"
        />
      {/each}
    </div>
  {:else}
    {#if choices.length > SEARCHED_MIN}
      <Field label={t('findValue')} bind:value={query} data-testid="filter-find" />
    {/if}
    <ul>
      {#each found.slice(0, SHOWN_MAX) as { words, count } (words)}
        <li>
          <label class="option-row">
            <input
              type="checkbox"
              checked={values.has(words)}
              onchange={() => toggle(words)}
              data-testid="filter-value"
              data-value={words}
            /><span class={['words truncate', { empty: words === '' }]}>
              {words === '' ? t('emptyChoice') : visible(filterValueLabel(words, column.spec))}
            </span><span class="count small-print">
              {count.toLocaleString()}
            </span>
          </label>
        </li>
      {/each}
    </ul>
    {#if found.length > SHOWN_MAX}
      <p class="count small-print">
        {t('moreValues', { count: found.length - SHOWN_MAX })}
      </p>
    {/if}
  {/if}
  {#if filter !== undefined && isReversed(filter)}
    <p class="small-print" role="status">{t('rangeReversed')}</p>
    <Button data-testid="filter-swap" onclick={swapEnds}>{t('swapEnds')}</Button>
  {/if}
  {#if filter !== undefined && !rule}
    <Button variant="ghost" data-testid="filter-clear" onclick={showAll}>
      {t('clearFilter')}
    </Button>
  {/if}
</div>

<style>
  .quick,
  .range {
    display: flex;
    gap: var(--space-2);
  }
  .range > :global(*) {
    flex: 1;
    min-width: 0;
  }
  ul {
    max-height: 16rem;
    overflow-y: auto;
  }
  label {
    min-height: 1.75rem;
    padding: 0 var(--space-1);
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    label {
      min-height: var(--control-height);
    }
  }
  .words {
    flex: 1;
    min-width: 0;
  }
  .empty {
    color: var(--text-muted);
  }
  .count {
    font-variant-numeric: tabular-nums;
  }
</style>
