/** Column filters: a set of values, or a range of days or numbers. */
import { compareNames } from '../../ui/name-order.ts';
import { amountOf } from '../../../main/shared/fields/amounts.ts';
import { columnKind, SAMPLE_ROWS, type Column } from './columns.ts';
import { formatValue, plainText, kindNamed } from '../../../main/shared/fields/kinds.ts';
import { isEmptyValue } from '../../../main/shared/fields/column-types.ts';
import type { TableRow } from './rows.ts';
import { dateKind } from '../../../main/shared/fields/kinds/date.ts';
import { t } from './messages.ts';

export type ColumnFilter =
  /** The values as `filterValues` returns them. `''` matches empty cells. */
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

/** The kind of filter that a column offers. */
export function filterKindOf(column: Column, rows: readonly TableRow[]): ColumnFilter['kind'] {
  const { name, spec, type, isNumeric, valueOf } = column;
  if (isNumeric) return 'numbers';
  if (spec?.kind === 'formula')
    return rows.slice(0, SAMPLE_ROWS).some((row) => dateKind.recognizes(valueOf(row))) ? 'days' : 'values';
  return (type ?? kindNamed(columnKind(rows, name))).filter === 'days' ? 'days' : 'values';
}

export function passes(filter: ColumnFilter, column: Column): (row: TableRow) => boolean {
  const { valueOf, decimalMark } = column;
  switch (filter.kind) {
    case 'values':
      return (row) => filterValues(column, row).some((value) => filter.values.has(value));
    case 'days':
      return (row) => {
        const [day] = DAY.exec(String(valueOf(row))) ?? [];
        return day !== undefined && day >= filter.from && (filter.to === '' || day <= filter.to);
      };
    case 'numbers':
      return (row) => {
        const amount = amountOf(valueOf(row), decimalMark);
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
export function valueChoices(rows: readonly TableRow[], column: Column): readonly ValueChoice[] {
  const counts = new Map<string, number>();
  for (const row of rows)
    for (const words of filterValues(column, row)) counts.set(words, (counts.get(words) ?? 0) + 1);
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
        : [...filter.values].map(filterValueLabel).join(', ');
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

/**
 * The texts by which a filter groups a cell. Surrounding spaces are invisible, so they are ignored. Saved views store
 * these texts, so they do not depend on the language.
 */
function filterValues({ valueOf, type, spec }: Column, row: TableRow): readonly string[] {
  const value = valueOf(row);
  if (typeof value === 'boolean') return [String(value)];
  // An empty cell of a yes/no column is drawn as an empty box.
  if (isEmptyValue(value)) return [spec?.kind === 'boolean' ? 'false' : ''];
  return (type?.filterValues(value) ?? [plainText(value)]).map((text) => text.trim());
}

/** A text of `filterValues` as the user reads it. */
export function filterValueLabel(value: string): string {
  if (value === 'true' || value === 'false') return formatValue(value === 'true');
  return value || t('empty');
}
