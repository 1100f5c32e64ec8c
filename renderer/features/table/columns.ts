/** The columns of a table: the fields that its records have, in the order in which they are met. */
import type { DecimalMark } from '../../../main/shared/merge/amounts.ts';
import { kindNamed, type FieldKind } from '../../../main/shared/fields/kinds.ts';
import { amountOf, decimalMarkOf } from '../../../main/shared/fields/amounts.ts';
import { formatValue, NAME_COLUMN, valueIn, type TableRow } from './rows.ts';
import { t } from './messages.ts';

export interface Column {
  /** `NAME_COLUMN`, or the name of a field. */
  readonly name: string;
  /** Numbers stand on the right. */
  readonly isNumeric: boolean;
  /** Its texts are amounts, with this mark before the decimals. */
  readonly decimalMark?: DecimalMark;
  readonly widthPx: number;
}

/** A page that draws more is slow; the form of a record has all of its fields. */
export const COLUMNS_MAX = 60;
export const WIDTH_MIN_PX = 64;
export const WIDTH_MAX_PX = 800;
/** Of a longer text one reads the beginning, until somebody makes its column wider. */
const FIRST_WIDTH_MAX_PX = 360;
/** Of the widest letters that systems write with: a date that is cut off has lost its year. */
const CHARACTER_PX = 8.5;
const PADDING_PX = 28;
/** Beside the name of a column: the arrow of the order, and the door to its filter. */
const HEAD_PX = 80;
/** That a sum keeps. */
const DIGITS = 14;
/** Rows that say what a column holds. */
const SAMPLE_ROWS = 100;

/** Adds what these rows have and the columns before them do not. @param widths As somebody made them, by name. @returns the same columns where there is nothing new. */
export function grownColumns(
  columns: readonly Column[],
  rows: readonly TableRow[],
  widths: Readonly<Record<string, number>> = {},
): readonly Column[] {
  const known = new Set(columns.map(({ name }) => name));
  const names = new Set<string>();
  for (const row of rows) {
    // The order in which they are written: an object has names that are numbers, such as years, first.
    if (Object.keys(row.values).some((name) => !known.has(name) && !names.has(name)))
      for (const name of row.fields.keys()) if (!known.has(name)) names.add(name);
  }
  if (names.size === 0 && columns.length > 0) return columns;
  const sample = rows.slice(0, SAMPLE_ROWS);
  const first = [{ name: NAME_COLUMN, isNumeric: false, widthPx: firstWidth(NAME_COLUMN, rows) }];
  const added = [...names].map((name) => columnOf(name, sample, rows));
  return [
    ...columns,
    ...[...(columns.length > 0 ? [] : first), ...added].map((column) => ({
      ...column,
      widthPx: bounded(widths[column.name] ?? column.widthPx),
    })),
  ];
}

/** As wide as these rows need it as well. @param made Widths that somebody made, by name: they stay. */
export function widenedColumns(
  columns: readonly Column[],
  rows: readonly TableRow[],
  made: Readonly<Record<string, number>>,
): readonly Column[] {
  return columns.map((column) =>
    Object.hasOwn(made, column.name)
      ? column
      : { ...column, widthPx: Math.max(column.widthPx, firstWidth(column.name, rows)) },
  );
}

/** Of a column in which nothing of these rows is cut off. */
export function fittingWidth(name: string, rows: readonly TableRow[]): number {
  const cells = rows.reduce((most, row) => Math.max(most, charactersIn(row, name)), 0);
  return bounded(
    Math.max((name.length || t('name').length) * CHARACTER_PX + HEAD_PX, cells * CHARACTER_PX + PADDING_PX),
  );
}

/** As somebody placed them. The names stay first, and columns that are new since come last. */
export function inPlaces(columns: readonly Column[], places: readonly string[]): readonly Column[] {
  if (places.length === 0) return columns;
  const placeOf = new Map(places.map((name, place) => [name, place]));
  const at = ({ name }: Column): number => (name === NAME_COLUMN ? -1 : (placeOf.get(name) ?? places.length));
  return columns.toSorted((a, b) => at(a) - at(b));
}

/** The names of the columns once one of them has gone to another's place. The names of the records stay first. */
export function placesAfter(columns: readonly Column[], name: string, to: number): readonly string[] {
  const others = columns.map((column) => column.name).filter((other) => other !== name);
  return others.toSpliced(Math.max(1, to), 0, name);
}

export function bounded(widthPx: number): number {
  return Math.round(Math.min(WIDTH_MAX_PX, Math.max(WIDTH_MIN_PX, widthPx)));
}

/** The kind of most cells of a column: what is typed into an empty one becomes that. */
export function kindIn(rows: readonly TableRow[], name: string): FieldKind {
  const counts = new Map<FieldKind, number>();
  for (const { fields } of rows.slice(0, SAMPLE_ROWS)) {
    const field = fields.get(name);
    if (field !== undefined && field.kind !== 'empty' && (field.kind !== 'text' || field.text !== ''))
      counts.set(field.kind, (counts.get(field.kind) ?? 0) + 1);
  }
  const [most] = [...counts].toSorted(([, a], [, b]) => b - a);
  return most?.[0] ?? 'text';
}

/** What the numbers in these cells come to. @returns `null` where there is none. */
export function sumOf(rows: readonly TableRow[], columns: readonly Column[]): number | null {
  const amounts = columns
    .filter(({ isNumeric }) => isNumeric)
    .flatMap(({ name, decimalMark }) => rows.flatMap((row) => amountOf(valueIn(row, name), decimalMark) ?? []));
  // Binary fractions leave a rest far behind the decimals that anybody wrote.
  return amounts.length === 0 ? null : Number(amounts.reduce((sum, amount) => sum + amount, 0).toPrecision(DIGITS));
}

/** @param sample Rows that say what it holds. */
function columnOf(name: string, sample: readonly TableRow[], rows: readonly TableRow[]): Column {
  const cells = sample.flatMap(({ fields }) => fields.get(name) ?? []);
  const widthPx = firstWidth(name, rows);
  const kind = kindIn(sample, name);
  const texts = cells.flatMap((field) => (field.kind === 'text' && field.text !== '' ? [field.text] : []));
  const decimalMark = kind === 'text' && texts.length > 0 ? decimalMarkOf(texts) : undefined;
  return {
    name,
    isNumeric: kindNamed(kind).filter === 'numbers' || decimalMark !== undefined,
    widthPx,
    ...(decimalMark !== undefined && { decimalMark }),
  };
}

function firstWidth(name: string, rows: readonly TableRow[]): number {
  return Math.min(FIRST_WIDTH_MAX_PX, fittingWidth(name, rows));
}

/** Chinese, Japanese and Korean ones are twice as wide as others. */
const WIDE = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff00-\uff60]/g;

function charactersIn(row: TableRow, name: string): number {
  const words = name === NAME_COLUMN ? row.key : formatValue(valueIn(row, name));
  return words.length + (words.match(WIDE)?.length ?? 0);
}
