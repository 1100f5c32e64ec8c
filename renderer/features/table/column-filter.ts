/** What a column lets through: some of its values, or all between two days or numbers. */
import { compareNames } from '../../ui/name-order.ts';
import { amountOf } from '../../../main/shared/fields/amounts.ts';
import type { Column } from './columns.ts';
import { formatValue, valueIn, type TableRow } from './rows.ts';
import { dateKind } from '../../../main/shared/fields/kinds/date.ts';
import { t } from './messages.ts';

export type ColumnFilter =
  /** As `valueWords` gives them; `''` lets empty cells through. */
  | { readonly kind: 'values'; readonly values: ReadonlySet<string> }
  /** ISO 8601, both ends included; `''` where it is open. */
  | { readonly kind: 'days'; readonly from: string; readonly to: string }
  /** Both ends included; `null` where it is open. */
  | { readonly kind: 'numbers'; readonly from: number | null; readonly to: number | null };

export interface ValueChoice {
  readonly words: string;
  /** Rows that have it. */
  readonly count: number;
}

/** Of a moment, such as `2026-03-02T14:30`, the day counts. */
const DAY = /^\d{4}-\d{2}-\d{2}(?![^T ])/;
/** Values that a filter is named by; of more, their number. */
const NAMED_MAX = 2;

export function passes(
  filter: ColumnFilter,
  { name, decimalMark }: Pick<Column, 'name' | 'decimalMark'>,
): (row: TableRow) => boolean {
  switch (filter.kind) {
    case 'values':
      return (row) => filter.values.has(valueWords(valueIn(row, name)));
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

/** An end of a range as somebody types it, with the marks that the column has. @returns `null` where no number is begun, `undefined` for what is none. */
export function typedEnd(typed: string, { decimalMark = '.' }: Pick<Column, 'decimalMark'>): number | null | undefined {
  // `1.` is on its way to a number.
  const text = typed.trim().replace(/[.,]$/, '');
  return text === '' || text === '-' ? null : amountOf(text, decimalMark);
}

/** What `typedEnd` reads as this number. */
export function endWords(end: number | null, { decimalMark = '.' }: Pick<Column, 'decimalMark'>): string {
  return end === null ? '' : String(end).replace('.', decimalMark);
}

/** The values that these rows have in a column, in natural order, empty cells last. */
export function valueChoices(rows: readonly TableRow[], column: string): readonly ValueChoice[] {
  const counts = new Map<string, number>();
  for (const row of rows) {
    const words = valueWords(valueIn(row, column));
    counts.set(words, (counts.get(words) ?? 0) + 1);
  }
  return [...counts]
    .map(([words, count]) => ({ words, count }))
    .sort((a, b) => Number(a.words === '') - Number(b.words === '') || compareNames(a.words, b.words));
}

/** "B12, C3", "until 21 Dec 2026", "100 to 200". */
export function filterWords(filter: ColumnFilter): string {
  switch (filter.kind) {
    case 'values':
      return filter.values.size > NAMED_MAX
        ? t('filterValues', { count: filter.values.size })
        : [...filter.values].map((words) => words || t('empty')).join(', ');
    case 'days':
      return rangeWords(filter.from && dateKind.format(filter.from), filter.to && dateKind.format(filter.to));
    case 'numbers':
      return rangeWords(filter.from?.toLocaleString() ?? '', filter.to?.toLocaleString() ?? '');
  }
}

function rangeWords(from: string, to: string): string {
  if (from === '') return t('filterUntil', { to });
  return to === '' ? t('filterFrom', { from }) : t('filterRange', { from, to });
}

/** Blanks at the ends are nothing that one sees. */
function valueWords(value: unknown): string {
  if (typeof value === 'string') return value.trim();
  return typeof value === 'object' && value !== null ? JSON.stringify(value) : formatValue(value);
}
