/** Column filters: a set of values, or a range of days or numbers. */
import { compareNames } from '../../ui/name-order.ts';
import { amountOf } from '../../../main/shared/fields/amounts.ts';
import type { Column } from './columns.ts';
import { formatValue, valueIn, type TableRow } from './rows.ts';
import { dateKind } from '../../../main/shared/fields/kinds/date.ts';
import { t } from './messages.ts';

export type ColumnFilter =
  /** The values as `filterValue` returns them. `''` matches empty cells. */
  | { readonly kind: 'values'; readonly values: ReadonlySet<string> }
  /** Inclusive bounds in ISO 8601. `''` is unbounded. */
  | { readonly kind: 'days'; readonly from: string; readonly to: string }
  /** Inclusive bounds. `null` is unbounded. */
  | { readonly kind: 'numbers'; readonly from: number | null; readonly to: number | null };

export interface ValueChoice {
  readonly words: string;
  /** The number of rows with this value. */
  readonly count: number;
}

/** Matches a date, or the date part of a timestamp such as `2026-03-02T14:30`. */
const DAY = /^\d{4}-\d{2}-\d{2}(?![^T ])/;
/** A filter's label lists up to this many values, and otherwise their count. */
const NAMED_MAX = 2;

export function passes(
  filter: ColumnFilter,
  { name, decimalMark }: Pick<Column, 'name' | 'decimalMark'>,
): (row: TableRow) => boolean {
  switch (filter.kind) {
    case 'values':
      return (row) => filter.values.has(filterValue(valueIn(row, name)));
    case 'days':
      return (row) => {
        const [day] = DAY.exec(String(valueIn(row, name))) ?? [];
        return day !== undefined && day >= filter.from && (filter.to === '' || day <= filter.to);
      };
    case 'numbers':
      return (row) => {
        const amount = amountOf(valueIn(row, name), decimalMark);
        return amount !== undefined && amount >= (filter.from ?? -Infinity) && amount <= (filter.to ?? Infinity);
      };
  }
}

/**
 * Parses a typed bound with the column's decimal mark. Returns `null` if it is blank, and `undefined` if it is invalid.
 */
export function parseBound(
  typed: string,
  { decimalMark = '.' }: Pick<Column, 'decimalMark'>,
): number | null | undefined {
  // Accepts `1.` while the user is still typing.
  const text = typed.trim().replace(/[.,]$/, '');
  return text === '' || text === '-' ? null : amountOf(text, decimalMark);
}

/** The inverse of `parseBound`. */
export function formatBound(end: number | null, { decimalMark = '.' }: Pick<Column, 'decimalMark'>): string {
  return end === null ? '' : String(end).replace('.', decimalMark);
}

/** The distinct values of a column in natural order, with the empty value last. */
export function valueChoices(rows: readonly TableRow[], column: string): readonly ValueChoice[] {
  const counts = new Map<string, number>();
  for (const row of rows) {
    const words = filterValue(valueIn(row, column));
    counts.set(words, (counts.get(words) ?? 0) + 1);
  }
  return [...counts]
    .map(([words, count]) => ({ words, count }))
    .sort((a, b) => Number(a.words === '') - Number(b.words === '') || compareNames(a.words, b.words));
}

/** The label of a filter, such as "B12, C3", "until 21 Dec 2026" or "100 to 200". */
export function filterLabel(filter: ColumnFilter): string {
  switch (filter.kind) {
    case 'values':
      return filter.values.size > NAMED_MAX
        ? t('filterValues', { count: filter.values.size })
        : [...filter.values].map((words) => words || t('empty')).join(', ');
    case 'days':
      return rangeLabel(filter.from && dateKind.format(filter.from), filter.to && dateKind.format(filter.to));
    case 'numbers':
      return rangeLabel(filter.from?.toLocaleString() ?? '', filter.to?.toLocaleString() ?? '');
  }
}

function rangeLabel(from: string, to: string): string {
  if (from === '') return t('filterUntil', { to });
  return to === '' ? t('filterFrom', { from }) : t('filterRange', { from, to });
}

/** The text by which a filter groups values. Surrounding spaces are invisible, so they are ignored. */
function filterValue(value: unknown): string {
  if (typeof value === 'string') return value.trim();
  return typeof value === 'object' && value !== null ? JSON.stringify(value) : formatValue(value);
}
