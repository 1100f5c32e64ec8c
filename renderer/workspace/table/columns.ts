/** The columns of a table, and what the records reveal about their fields. */
import type { ColumnSpec } from '../../../main/contract/index.ts';
import type { ColumnType } from '../../../main/shared/fields/column-types.ts';
import type { DecimalMark } from '../../../main/shared/merge/amounts.ts';
import { formatValue, kindNamed, type FieldKind } from '../../../main/shared/fields/kinds.ts';
import { amountOf, decimalMarkOf } from '../../../main/shared/fields/amounts.ts';
import { NAME_COLUMN, valueIn, type TableRow } from './rows.ts';
import { t } from './messages.ts';

/** A field that occurs in the records, or the records' names. */
export interface ObservedColumn {
  /** `NAME_COLUMN`, or the name of a field. */
  readonly name: string;
  /** Numeric columns are right-aligned. */
  readonly isNumeric: boolean;
  /** Set if the column's strings are amounts. */
  readonly decimalMark?: DecimalMark;
  readonly widthPx: number;
}

type Measured = Pick<Column, 'name' | 'label' | 'textOf' | 'spec'>;

export interface Column extends ObservedColumn {
  readonly label: string;
  /** Both are set if the column is declared. */
  readonly spec?: ColumnSpec;
  readonly type?: ColumnType;
  /** The stored value, the result of a formula, or the title of a linked record. */
  readonly valueOf: (row: TableRow) => unknown;
  /** The text that the cell shows. */
  readonly textOf: (row: TableRow) => string;
}

/** Rendering more columns is slow. A record's form still shows all its fields. */
export const COLUMNS_MAX = 60;
export const WIDTH_MIN_PX = 64;
export const WIDTH_MAX_PX = 800;
/** The widest that a column gets automatically. Longer text is cut off until the user resizes it. */
const INITIAL_WIDTH_MAX_PX = 360;
/** The character width of the widest system fonts. It errs high, because a truncated date loses its year. */
const CHARACTER_PX = 8.5;
const PADDING_PX = 28;
/** Room in the header for the kind's icon, the sort arrow and two buttons. */
const HEAD_PX = 104;
/** Room in a cell for buttons and chips. */
const CONTROLS_PX: Partial<Record<ColumnSpec['kind'], number>> = { count: 56, choice: 16, choices: 32, person: 16 };
/** The icon and padding of a conflict's mark beside a name. */
const MARK_CHARACTERS = 4;
/** The significant digits of a sum. */
const SUM_DIGITS = 14;
/** The number of rows sampled for a column's kind. */
export const SAMPLE_ROWS = 100;

/** A column whose values are read as they are stored. */
export function undeclaredColumn(observed: ObservedColumn, label = observed.name): Column {
  const { name } = observed;
  if (name === NAME_COLUMN) return { ...observed, label, valueOf: ({ key }) => key, textOf: ({ key }) => key };
  return { ...observed, label, valueOf: (row) => valueIn(row, name), textOf: (row) => formatValue(valueIn(row, name)) };
}

/** Appends a column for each new field in `rows`. Returns the same array if there is none. */
export function withNewColumns(
  columns: readonly ObservedColumn[],
  rows: readonly TableRow[],
): readonly ObservedColumn[] {
  const known = new Set(columns.map(({ name }) => name));
  const names = new Set<string>();
  for (const row of rows) {
    // Use the order of `fields`, because an object lists numeric keys, such as years, first.
    if (Object.keys(row.values).some((name) => !known.has(name) && !names.has(name)))
      for (const name of row.fields.keys()) if (!known.has(name)) names.add(name);
  }
  if (names.size === 0 && columns.length > 0) return columns;
  const sample = rows.slice(0, SAMPLE_ROWS);
  const first = columns.length > 0 ? columns : [{ name: NAME_COLUMN, isNumeric: false, widthPx: 0 }];
  return widenedColumns([...first, ...[...names].map((name) => columnOf(name, sample))], rows, columns.length);
}

/**
 * Widens the columns to fit these rows too.
 * @param from The columns before this index do not change.
 */
export function widenedColumns(
  columns: readonly ObservedColumn[],
  rows: readonly TableRow[],
  from = 0,
): readonly ObservedColumn[] {
  return columns.map((column, at) =>
    at < from ? column : { ...column, widthPx: Math.max(column.widthPx, initialWidth(undeclaredColumn(column), rows)) },
  );
}

/** The width at which no cell of these rows is cut off. */
export function fittingWidth({ name, label, textOf, spec }: Measured, rows: readonly TableRow[]): number {
  const mark = name === NAME_COLUMN ? charactersIn(t('conflict')) + MARK_CHARACTERS : 0;
  const cells = rows.reduce((most, row) => Math.max(most, charactersIn(textOf(row)) + (row.inConflict ? mark : 0)), 0);
  const headPx = (charactersIn(label) || t('name').length) * CHARACTER_PX + HEAD_PX;
  return clampWidth(Math.max(headPx, cells * CHARACTER_PX + PADDING_PX + (CONTROLS_PX[spec?.kind ?? 'text'] ?? 0)));
}

export function initialWidth(column: Measured, rows: readonly TableRow[]): number {
  return Math.min(INITIAL_WIDTH_MAX_PX, fittingWidth(column, rows));
}

/** Sorts the columns into the user's order. The name column stays first, and unlisted columns go last. */
export function inUserOrder<C extends ObservedColumn>(columns: readonly C[], places: readonly string[]): readonly C[] {
  if (places.length === 0) return columns;
  const placeOf = new Map(places.map((name, place) => [name, place]));
  const at = ({ name }: C): number => (name === NAME_COLUMN ? -1 : (placeOf.get(name) ?? places.length));
  return columns.toSorted((a, b) => at(a) - at(b));
}

export function clampWidth(widthPx: number): number {
  return Math.round(Math.min(WIDTH_MAX_PX, Math.max(WIDTH_MIN_PX, widthPx)));
}

/** The most common kind among a column's filled cells. */
export function columnKind(rows: readonly TableRow[], name: string): FieldKind {
  const counts = new Map<FieldKind, number>();
  for (const { fields } of rows.slice(0, SAMPLE_ROWS)) {
    const field = fields.get(name);
    if (field !== undefined && field.kind !== 'empty' && (field.kind !== 'text' || field.text !== ''))
      counts.set(field.kind, (counts.get(field.kind) ?? 0) + 1);
  }
  const [most] = [...counts].toSorted(([, a], [, b]) => b - a);
  return most?.[0] ?? 'text';
}

/** The sum of the numeric cells, or `null` if there are none. */
export function sumOf(rows: readonly TableRow[], columns: readonly Column[]): number | null {
  const amounts = columns
    .filter(({ isNumeric }) => isNumeric)
    .flatMap(({ valueOf, decimalMark }) => rows.flatMap((row) => amountOf(valueOf(row), decimalMark) ?? []));
  // Rounds away floating-point error.
  return amounts.length === 0 ? null : Number(amounts.reduce((sum, amount) => sum + amount, 0).toPrecision(SUM_DIGITS));
}

/** @param sample The rows from which the column's kind is inferred. */
function columnOf(name: string, sample: readonly TableRow[]): ObservedColumn {
  const cells = sample.flatMap(({ fields }) => fields.get(name) ?? []);
  const kind = columnKind(sample, name);
  const texts = cells.flatMap((field) => (field.kind === 'text' && field.text !== '' ? [field.text] : []));
  const decimalMark = kind === 'text' && texts.length > 0 ? decimalMarkOf(texts) : undefined;
  return {
    name,
    isNumeric: kindNamed(kind).filter === 'numbers' || decimalMark !== undefined,
    widthPx: 0,
    ...(decimalMark !== undefined && { decimalMark }),
  };
}

/** Chinese, Japanese and Korean characters, which are twice as wide as others. */
const WIDE = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff00-\uff60]/g;

function charactersIn(text: string): number {
  return text.length + (text.match(WIDE)?.length ?? 0);
}
