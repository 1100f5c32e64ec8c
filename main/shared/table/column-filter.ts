/** Column filters: a set of values, or a range of days or numbers. */
import { naturalOrder } from './natural-order.ts';
import { amountOf } from '../fields/amounts.ts';
import { columnKind, KIND_SAMPLE_ROWS, type TableColumn } from './columns.ts';
import { plainText, kindNamed } from '../fields/kinds.ts';
import { isEmptyValue, baseOf } from '../fields/column-types.ts';
import type { TableRow } from './rows.ts';
import { dateKind } from '../fields/kinds/date.ts';
import { currentChoice, hasChoices } from '../columns/choices.ts';

export type ColumnFilter =
  /** The values as `filterValues` returns them. `''` matches empty cells. */
  | { readonly kind: 'values'; readonly values: ReadonlySet<string> }
  /** Inclusive bounds in ISO 8601. `''` is unbounded. */
  | { readonly kind: 'days'; readonly from: string; readonly to: string }
  /** Inclusive bounds. `null` is unbounded. */
  | { readonly kind: 'numbers'; readonly from: number | null; readonly to: number | null };

/** In the filter of a person column, this value stands for whoever looks at the view. */
export const ME = '@me';

export interface Viewer {
  /** `null` if the viewer has given no name. */
  readonly me: string | null;
  /** Returns a person's current name. */
  readonly person: (name: string) => string;
}

export interface ValueChoice {
  readonly words: string;
  /** The number of rows with this value. */
  readonly count: number;
}

/** Matches a date, or the date part of a timestamp such as `2026-03-02T14:30`. */
const DAY = /^\d{4}-\d{2}-\d{2}(?![^T ])/;

/** The kind of filter that a column offers. */
export function filterKindOf(column: TableColumn, rows: readonly TableRow[]): ColumnFilter['kind'] {
  const { name, spec, type, isNumeric, valueOf } = column;
  if (isNumeric) return 'numbers';
  if (spec?.kind === 'formula')
    return rows.slice(0, KIND_SAMPLE_ROWS).some((row) => dateKind.recognizes(valueOf(row))) ? 'days' : 'values';
  return (type ?? kindNamed(columnKind(rows, name))).filter === 'days' ? 'days' : 'values';
}

/** Replaces `ME` and former names in the filter of a person column. Other filters are returned as they are. */
export function filterFor({ me, person }: Viewer, filter: ColumnFilter, { spec }: TableColumn): ColumnFilter {
  if (filter.kind !== 'values' || spec?.kind !== 'person') return filter;
  return {
    kind: 'values',
    values: new Set([...filter.values].flatMap((name) => (name === ME ? (me ?? []) : name)).map(person)),
  };
}

/** Whether a range ends before it begins, so that no row can pass. */
export function isReversed(filter: ColumnFilter): boolean {
  if (filter.kind === 'days') return filter.to !== '' && filter.from > filter.to;
  return filter.kind === 'numbers' && (filter.from ?? -Infinity) > (filter.to ?? Infinity);
}

export function passes(filter: ColumnFilter, column: TableColumn): (row: TableRow) => boolean {
  const { valueOf, decimalMark, spec } = column;
  switch (filter.kind) {
    case 'values': {
      const isChoice = spec !== undefined && hasChoices(spec);
      const wanted = isChoice ? new Set([...filter.values].map((name) => currentChoice(spec, name))) : filter.values;
      return (row) => filterValues(column, row).some((value) => wanted.has(value));
    }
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

/** The distinct values of a column in natural order, with the empty value last. */
export function valueChoices(rows: readonly TableRow[], column: TableColumn, locale: string): readonly ValueChoice[] {
  const compareNames = naturalOrder(locale);
  const counts = new Map<string, number>();
  for (const row of rows)
    for (const words of filterValues(column, row)) counts.set(words, (counts.get(words) ?? 0) + 1);
  return [...counts]
    .map(([words, count]) => ({ words, count }))
    .sort((a, b) => Number(a.words === '') - Number(b.words === '') || compareNames(a.words, b.words));
}

/**
 * The texts by which a filter groups a cell. Surrounding spaces are invisible, so they are ignored. Saved views store
 * these texts, so they do not depend on the language.
 */
function filterValues({ valueOf, type, spec }: TableColumn, row: TableRow): readonly string[] {
  const value = valueOf(row);
  if (typeof value === 'boolean') return [String(value)];
  // An empty cell of a yes/no column is drawn as an empty box.
  if (isEmptyValue(value)) return [baseOf(spec?.kind) === 'boolean' ? 'false' : ''];
  return (type?.filterValues(value) ?? [plainText(value)]).map((text) => text.trim());
}
