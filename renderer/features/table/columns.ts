/** The columns of a table: one per field name, in order of first appearance. */
import type { DecimalMark } from '../../../main/shared/merge/amounts.ts';
import { kindNamed, type FieldKind } from '../../../main/shared/fields/kinds.ts';
import { amountOf, decimalMarkOf } from '../../../main/shared/fields/amounts.ts';
import { formatValue, NAME_COLUMN, valueIn, type TableRow } from './rows.ts';
import { t } from './messages.ts';

export interface Column {
  /** `NAME_COLUMN`, or the name of a field. */
  readonly name: string;
  /** Numeric columns are right-aligned. */
  readonly isNumeric: boolean;
  /** Set if the column's strings are amounts. */
  readonly decimalMark?: DecimalMark;
  readonly widthPx: number;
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
/** Room in the header for the sort arrow and the filter button. */
const HEAD_PX = 80;
/** The significant digits of a sum. */
const SUM_DIGITS = 14;
/** The number of rows sampled for a column's kind. */
const SAMPLE_ROWS = 100;

/**
 * Appends a column for each new field in `rows`. Returns the same array if there is none.
 * @param widths The widths that the user set, by column name.
 */
export function withNewColumns(
  columns: readonly Column[],
  rows: readonly TableRow[],
  widths: Readonly<Record<string, number>> = {},
): readonly Column[] {
  const known = new Set(columns.map(({ name }) => name));
  const names = new Set<string>();
  for (const row of rows) {
    // Use the order of `fields`, because an object lists numeric keys, such as years, first.
    if (Object.keys(row.values).some((name) => !known.has(name) && !names.has(name)))
      for (const name of row.fields.keys()) if (!known.has(name)) names.add(name);
  }
  if (names.size === 0 && columns.length > 0) return columns;
  const sample = rows.slice(0, SAMPLE_ROWS);
  const first = [{ name: NAME_COLUMN, isNumeric: false, widthPx: initialWidth(NAME_COLUMN, rows) }];
  const added = [...names].map((name) => columnOf(name, sample, rows));
  return [
    ...columns,
    ...[...(columns.length > 0 ? [] : first), ...added].map((column) => ({
      ...column,
      widthPx: clampWidth(widths[column.name] ?? column.widthPx),
    })),
  ];
}

/**
 * Widens the columns to fit these rows too.
 * @param userWidths The widths that the user set, by column name. Those columns do not change.
 */
export function widenedColumns(
  columns: readonly Column[],
  rows: readonly TableRow[],
  userWidths: Readonly<Record<string, number>>,
): readonly Column[] {
  return columns.map((column) =>
    Object.hasOwn(userWidths, column.name)
      ? column
      : { ...column, widthPx: Math.max(column.widthPx, initialWidth(column.name, rows)) },
  );
}

/** The width at which no cell of these rows is cut off. */
export function fittingWidth(name: string, rows: readonly TableRow[]): number {
  const cells = rows.reduce((most, row) => Math.max(most, charactersIn(row, name)), 0);
  return clampWidth(
    Math.max((name.length || t('name').length) * CHARACTER_PX + HEAD_PX, cells * CHARACTER_PX + PADDING_PX),
  );
}

/** Sorts the columns into the user's order. The name column stays first, and unlisted columns go last. */
export function inUserOrder(columns: readonly Column[], places: readonly string[]): readonly Column[] {
  if (places.length === 0) return columns;
  const placeOf = new Map(places.map((name, place) => [name, place]));
  const at = ({ name }: Column): number => (name === NAME_COLUMN ? -1 : (placeOf.get(name) ?? places.length));
  return columns.toSorted((a, b) => at(a) - at(b));
}

/** The column names after moving one column to the index `to`. The name column stays first. */
export function orderAfterMove(columns: readonly Column[], name: string, to: number): readonly string[] {
  const others = columns.map((column) => column.name).filter((other) => other !== name);
  return others.toSpliced(Math.max(1, to), 0, name);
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
    .flatMap(({ name, decimalMark }) => rows.flatMap((row) => amountOf(valueIn(row, name), decimalMark) ?? []));
  // Rounds away floating-point error.
  return amounts.length === 0 ? null : Number(amounts.reduce((sum, amount) => sum + amount, 0).toPrecision(SUM_DIGITS));
}

/** @param sample The rows from which the column's kind is inferred. */
function columnOf(name: string, sample: readonly TableRow[], rows: readonly TableRow[]): Column {
  const cells = sample.flatMap(({ fields }) => fields.get(name) ?? []);
  const widthPx = initialWidth(name, rows);
  const kind = columnKind(sample, name);
  const texts = cells.flatMap((field) => (field.kind === 'text' && field.text !== '' ? [field.text] : []));
  const decimalMark = kind === 'text' && texts.length > 0 ? decimalMarkOf(texts) : undefined;
  return {
    name,
    isNumeric: kindNamed(kind).filter === 'numbers' || decimalMark !== undefined,
    widthPx,
    ...(decimalMark !== undefined && { decimalMark }),
  };
}

function initialWidth(name: string, rows: readonly TableRow[]): number {
  return Math.min(INITIAL_WIDTH_MAX_PX, fittingWidth(name, rows));
}

/** Chinese, Japanese and Korean characters, which are twice as wide as others. */
const WIDE = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff00-\uff60]/g;

function charactersIn(row: TableRow, name: string): number {
  const text = name === NAME_COLUMN ? row.key : formatValue(valueIn(row, name));
  return text.length + (text.match(WIDE)?.length ?? 0);
}
