/** The columns of a table, and what the records reveal about their fields. */
import type { ColumnSpec } from '../../contract/index.ts';
import { amountOf, decimalMarkOf } from '../fields/amounts.ts';
import type { ColumnType } from '../fields/column-types.ts';
import { formatValue, kindNamed, type FieldKind } from '../fields/kinds.ts';
import { FormulaError } from '../formula/formula-error.ts';
import type { DecimalMark } from '../merge/amounts.ts';
import { NAME_COLUMN, rowFieldValue, type TableRow } from './rows.ts';
import { shownTitle, titleOfRow } from '../meaning/rows.ts';

/** A field that occurs in the records, or the records' names. */
export interface ObservedField {
  /** `NAME_COLUMN`, or the name of a field. */
  readonly name: string;
  readonly isNumeric: boolean;
  /** Set if the column's strings are amounts. */
  readonly decimalMark?: DecimalMark;
}

export interface TableColumn extends ObservedField {
  readonly label: string;
  /** The first column shows the title column instead of the keys. */
  readonly isTitled?: boolean;
  /** Both are set if the column is declared. */
  readonly spec?: ColumnSpec;
  readonly type?: ColumnType;
  /** The stored value, the result of a formula, or the title of a linked record. */
  readonly valueOf: (row: TableRow) => unknown;
  /** The text that the cell shows. */
  readonly textOf: (row: TableRow) => string;
}

/** The significant digits of a sum. */
const SUM_DIGITS = 14;
/** The number of rows sampled for a column's kind. */
export const KIND_SAMPLE_ROWS = 100;

/** A column whose values are read as they are stored. */
export function undeclaredColumn<F extends ObservedField>(observed: F, label = observed.name): F & TableColumn {
  const { name } = observed;
  if (name === NAME_COLUMN)
    return { ...observed, label, valueOf: ({ key }: TableRow) => key, textOf: ({ key }: TableRow) => shownTitle(key) };
  return {
    ...observed,
    label,
    valueOf: (row: TableRow) => rowFieldValue(row, name),
    textOf: (row: TableRow) => formatValue(rowFieldValue(row, name)),
  };
}

/** The first column of a table with a title column. A row without a title shows its key. */
export function titledColumn(title: ColumnSpec): TableColumn {
  const specs = [title];
  const textOf = ({ key, values }: TableRow): string => titleOfRow(key, specs, values);
  return { name: NAME_COLUMN, label: title.label, isNumeric: false, isTitled: true, valueOf: textOf, textOf };
}

/** The most common kind among a column's filled cells. */
export function columnKind(rows: readonly TableRow[], name: string): FieldKind {
  const counts = new Map<FieldKind, number>();
  for (const { fields } of rows.slice(0, KIND_SAMPLE_ROWS)) {
    const field = fields.get(name);
    if (field !== undefined && field.kind !== 'empty' && (field.kind !== 'text' || field.text !== ''))
      counts.set(field.kind, (counts.get(field.kind) ?? 0) + 1);
  }
  const [most] = [...counts].toSorted(([, a], [, b]) => b - a);
  return most?.[0] ?? 'text';
}

/** The sum of the numeric cells, or `null` if there are none or a cell has a formula's error. */
export function sumNumericCells(rows: readonly TableRow[], columns: readonly TableColumn[]): number | null {
  if (columns.some(({ valueOf }) => rows.some((row) => valueOf(row) instanceof FormulaError))) return null;
  const amounts = columns
    .filter(({ isNumeric }) => isNumeric)
    .flatMap(({ valueOf, decimalMark }) => rows.flatMap((row) => amountOf(valueOf(row), decimalMark) ?? []));
  // Rounds away floating-point error.
  return amounts.length === 0 ? null : Number(amounts.reduce((sum, amount) => sum + amount, 0).toPrecision(SUM_DIGITS));
}

/** @param sample The rows from which the column's kind is inferred. */
export function observeField(name: string, sample: readonly TableRow[]): ObservedField {
  const cells = sample.flatMap(({ fields }) => fields.get(name) ?? []);
  const kind = columnKind(sample, name);
  const texts = cells.flatMap((field) => (field.kind === 'text' && field.text !== '' ? [field.text] : []));
  const decimalMark = kind === 'text' && texts.length > 0 ? decimalMarkOf(texts) : undefined;
  return {
    name,
    isNumeric: kindNamed(kind).filter === 'numbers' || decimalMark !== undefined,
    ...(decimalMark !== undefined && { decimalMark }),
  };
}
