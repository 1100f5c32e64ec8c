/**
 * Reads each version of a CSV file with its own separator, decimal mark and order of day and month, into rows that are
 * equal if they mean the same. An ambiguous column is read in the way that makes the versions agree most.
 */
import { SAMPLE_CHARS, sampleRows } from '../../../../main/shared/csv/separator.ts';
import { withFullYear } from '../../../../main/shared/fields/spellings.ts';
import type { Column } from '../../../../main/shared/merge/versions.ts';
import {
  comparedMeaningOf,
  CONVENTIONS,
  evidentConvention,
  meaningOf,
  readCell,
  type Convention,
  type Readings,
} from '../../../../main/shared/csv/cell-meaning.ts';
import { dateNotationOf, type ColumnNotation } from './cell-notation.ts';
import { cellsOf, formatOf, sourceRows, type SourceRow } from './csv-file.ts';

export interface Dialect {
  readonly separator: string;
  readonly columns: readonly ColumnNotation[];
}

/** `content`, `cells` and `name` have the meanings of the values. */
export interface MeantRow extends SourceRow {
  readonly dialect: Dialect;
}

export interface CsvVersion {
  readonly dialect: Dialect;
  readonly rows: readonly MeantRow[];
}

interface ReadCell extends Readings {
  readonly row: number;
  readonly text: string;
  /** The row's first value. */
  readonly name: string;
}

interface ReadFile {
  readonly rows: readonly SourceRow[];
  readonly separator: string;
  /** The convention of the decimal mark in all its columns together. */
  readonly decimals: Convention | undefined;
}

interface ReadColumn {
  readonly cells: readonly ReadCell[];
  readonly convention: Convention | undefined;
}

/** The most that one cell adds to `agreements`. */
const ONE_CELL = 2;

/** @param separator The base's. A deletion is read as the base. */
export function readVersions(
  base: string,
  separator: string,
  versions: readonly Column[],
): { readonly base: CsvVersion; readonly versions: readonly CsvVersion[] } {
  const known = new Map<string, Readings>();
  const read = (text: string, own: string) => {
    const rows = sourceRows(text, own);
    const columns = columnsOf(rows, known);
    const decimals = evidentConvention(columns.flat().filter(({ kind }) => kind === 'number'));
    return { rows, separator: own, columns, decimals };
  };
  const before = read(base, separator);
  const files = versions.map((one) => (one.deleted ? undefined : read(one.value, separatorOf(one, base, separator))));
  const columns = before.columns.map((cells, at) => {
    const others = files.flatMap((file) => (file === undefined ? [] : [file.columns[at] ?? []]));
    return { cells, convention: baseConvention(cells, others, before.decimals) };
  });
  const original = versionOf(before, columns, []);
  return {
    base: original,
    versions: files.map((file) => {
      if (file === undefined) return original;
      const own = file.columns.map((cells, at) => ({
        cells,
        convention: conventionBeside(columns[at], cells, file.decimals),
      }));
      return versionOf(file, own, columns);
    }),
  };
}

/** A row that the user has typed in the notation of `dialect`. */
export function typedRow(row: SourceRow, dialect: Dialect): MeantRow {
  const meanings = row.values.map((text, at) => comparedMeaningOf(readCell(text), dialect.columns[at]?.convention));
  return meantRow(row, meanings, dialect);
}

/** Detection may err, so a version has another separator only if that reveals more of the base's values. */
function separatorOf(version: Column, base: string, separator: string): string {
  const detected = formatOf(version).separator;
  const valuesIn = (text: string, own: string): readonly string[] =>
    sampleRows(text.slice(0, SAMPLE_CHARS), own).flat();
  const values = new Set(valuesIn(base, separator));
  const shared = (own: string): number => valuesIn(version.value, own).filter((one) => one && values.has(one)).length;
  return shared(detected) > shared(separator) ? detected : separator;
}

/** The filled cells of each column. */
function columnsOf(rows: readonly SourceRow[], known: Map<string, Readings>): readonly (readonly ReadCell[])[] {
  const columns: ReadCell[][] = [];
  for (const [row, { values, name }] of rows.entries()) {
    for (const [at, text] of values.entries()) {
      const cells = (columns[at] ??= []);
      if (text === '') continue;
      const readings = known.get(text) ?? readCell(text);
      known.set(text, readings);
      cells.push({ kind: readings.kind, meanings: readings.meanings, row, text, name });
    }
  }
  return columns;
}

function baseConvention(
  cells: readonly ReadCell[],
  others: readonly (readonly ReadCell[])[],
  decimals: Convention | undefined,
): Convention | undefined {
  const evident = evidentConvention(cells);
  if (evident !== undefined) return evident;
  const [first = 0, second = 0] = CONVENTIONS.map((convention) =>
    others.reduce((sum, other) => sum + Math.max(...agreements({ cells, convention }, other)), 0),
  );
  if (first !== second) return first > second ? 0 : 1;
  return (cells.some(isAmbiguousNumber) ? decimals : undefined) ?? evidentConvention(others.flat());
}

function conventionBeside(
  base: ReadColumn | undefined,
  cells: readonly ReadCell[],
  decimals: Convention | undefined,
): Convention | undefined {
  const evident = evidentConvention(cells);
  if (base === undefined || (evident !== undefined && evident === base.convention)) return evident;
  // Under any convention, a version would differ from the base in the ambiguous cells that it has kept.
  if (base.convention === undefined && base.cells.some(isAmbiguous)) return undefined;
  const [first = 0, second = 0] = agreements(base, cells);
  const expected = evident ?? (cells.some(isAmbiguousNumber) ? decimals : undefined) ?? base.convention;
  if (first === second) return expected;
  const agreeing = first > second ? 0 : 1;
  // One cell proves no change of convention: `03/04` to `04/03` may be a correction.
  return agreeing === base.convention || Math.abs(first - second) > ONE_CELL ? agreeing : (expected ?? agreeing);
}

/** For each convention, how many of these cells the base has. A cell counts twice in a row with the same name. */
function agreements(base: ReadColumn, cells: readonly ReadCell[]): readonly number[] {
  if (!cells.some(isAmbiguous) && !base.cells.some(isAmbiguous)) return [0, 0];
  const keysOf = (cell: ReadCell, convention: Convention | undefined): readonly string[] => {
    const meaning = meaningOf(cell, convention) ?? cell.text;
    return [meaning, `${meaning}\n${cell.name}`];
  };
  const keys = new Set(base.cells.flatMap((cell) => keysOf(cell, base.convention)));
  return CONVENTIONS.map((one) => cells.flatMap((cell) => keysOf(cell, one)).filter((key) => keys.has(key)).length);
}

function isAmbiguous(cell: ReadCell): boolean {
  return meaningOf(cell, undefined) === undefined;
}

function isAmbiguousNumber(cell: ReadCell): boolean {
  return cell.kind === 'number' && isAmbiguous(cell);
}

function versionOf(
  { rows, separator, decimals }: ReadFile,
  columns: readonly ReadColumn[],
  base: readonly ReadColumn[],
): CsvVersion {
  const dialect = { separator, columns: columns.map((column) => notationOf(column, decimals)) };
  const meanings = rows.map(({ values }) => [...values]);
  for (const [at, { cells, convention }] of columns.entries()) {
    const inCentury = centuryFinder(base[at]);
    for (const cell of cells) meanings[cell.row]?.splice(at, 1, inCentury(cell, comparedMeaningOf(cell, convention)));
  }
  return { dialect, rows: rows.map((row, at) => meantRow(row, meanings[at] ?? [], dialect)) };
}

/** A date with a short year has the century in which the base has that date. */
function centuryFinder(base: ReadColumn | undefined): (cell: ReadCell, meaning: string) => string {
  const dates = base?.cells.flatMap((cell) => (cell.kind === 'date' && meaningOf(cell, base.convention)) || []) ?? [];
  const [all, byShortYear] = [new Set(dates), new Map(dates.map((date) => [date.slice(2), date]))];
  return ({ kind, text }, meaning) =>
    kind !== 'date' || all.has(meaning) || withFullYear(text) === text
      ? meaning
      : (byShortYear.get(meaning.slice(2)) ?? meaning);
}

function notationOf({ cells, convention }: ReadColumn, fileDecimals: Convention | undefined): ColumnNotation {
  const numbers = cells.filter(({ kind }) => kind === 'number');
  const dates = cells.filter(({ kind }) => kind === 'date').map(({ text }) => text);
  const decimals = numbers.some(isAmbiguous) ? convention : (evidentConvention(numbers) ?? fileDecimals);
  return { convention, decimals, ...dateNotationOf(dates, convention) };
}

/** Spreadsheets pad short rows, so empty cells at the end mean nothing. */
export function meantRow(row: SourceRow, meanings: readonly string[], dialect: Dialect): MeantRow {
  return { ...row, ...cellsOf(meanings.slice(0, meanings.findLastIndex(Boolean) + 1)), dialect };
}
