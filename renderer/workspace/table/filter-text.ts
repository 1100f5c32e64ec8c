/** Column filters as the user types and reads them. */
import { amountOf } from '../../../main/shared/fields/amounts.ts';
import { formatValue } from '../../../main/shared/fields/kinds.ts';
import { dateKind } from '../../../main/shared/fields/kinds/date.ts';
import type { Notation } from '../../../main/shared/fields/kind.ts';
import { systemNotation } from '../../../main/shared/fields/notation.ts';
import { valueJson, valueText } from '../../../main/shared/meaning/values.ts';
import { ME, type ColumnFilter } from '../../../main/shared/table/column-filter.ts';
import type { Column } from './columns.ts';
import { t } from './messages.ts';
import type { ColumnSpec } from '../../../main/contract/index.ts';
import { isNumeric } from '../../../main/shared/fields/column-types.ts';
import { currentPerson } from '../../client/people.ts';

/** A filter's label lists up to this many values, and otherwise their count. */
const NAMED_MAX = 2;

type Bounded = Partial<Pick<Column, 'decimalMark' | 'spec'>>;

/** Reads a bound as a cell of the column is read. Returns `null` if it is blank, and `undefined` if it is invalid. */
export function parseBound(typed: string, column: Bounded): number | null | undefined {
  // Accepts `1.` while the user is still typing.
  const text = typed.trim().replace(/[.,]$/, '');
  if (text === '' || text === '-') return null;
  const notation = notationOf(column);
  const value: unknown = JSON.parse(valueJson(text, column.spec, { notation }) ?? 'null');
  // Formulas and amounts that are stored as text have no numeric kind.
  return column.spec !== undefined && typeof value === 'number' ? value : amountOf(text, notation.decimalMark);
}

/** The inverse of `parseBound`. */
export function formatBound(end: number | null, column: Bounded): string {
  return valueText(end, isNumeric(column.spec?.kind) ? column.spec : undefined, notationOf(column));
}

/** Amounts that are stored as text have their own decimal mark. */
function notationOf({ decimalMark }: Bounded): Notation {
  return { ...systemNotation(), ...(decimalMark && { decimalMark }) };
}

/** The label of a filter, such as "B12, C3", "until 21 Dec 2026" or "100 to 200". */
export function filterLabel(filter: ColumnFilter, spec?: ColumnSpec): string {
  switch (filter.kind) {
    case 'values':
      return filter.values.size > NAMED_MAX
        ? t('filterValues', { count: filter.values.size })
        : [...filter.values].map((value) => filterValueLabel(value, spec)).join(', ');
    case 'days':
      return rangeLabel(filter.from && dateKind.format(filter.from), filter.to && dateKind.format(filter.to));
    case 'numbers':
      return rangeLabel(boundLabel(filter.from, spec), boundLabel(filter.to, spec));
  }
}

/** Groups the digits, unless the column's kind has its own notation. */
function boundLabel(end: number | null, spec: ColumnSpec | undefined): string {
  const text = formatBound(end, { ...(spec && { spec }) });
  return end !== null && text === formatBound(end, {}) ? end.toLocaleString() : text;
}

function rangeLabel(from: string, to: string): string {
  if (from === '') return t('filterUntil', { to });
  return to === '' ? t('filterFrom', { from }) : t('filterRange', { from, to });
}

/** A filter's value as the user reads it. */
export function filterValueLabel(value: string, spec?: ColumnSpec): string {
  if (spec?.kind === 'person' && value !== '') return value === ME ? t('me') : currentPerson(value);
  if (value === 'true' || value === 'false') return formatValue(value === 'true');
  return value || t('empty');
}
