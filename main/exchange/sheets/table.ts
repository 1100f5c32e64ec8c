/**
 * Turns a raw sheet into a table: the heading row, the data rows and the kind of each column. It tolerates titles above
 * the table, empty rows and columns, and duplicate headings.
 */
import { type DecimalMark, decimalMarkIn, haveFormat } from '../../shared/merge/amounts.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { ColumnSpec, DeclaredKind } from '../../contract/index.ts';
import type { EditedCellChoices } from '../../contract/exchange/sheet-report.ts';
import { readingKind } from './columns/declared-cells.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import { declaredHeading, isInsideList } from './declared-ranges.ts';
import { columnName, detectHeadingRow, rowsAbove } from './heading.ts';
import { beginsWithData, repeatsHeadings } from './range-start.ts';
import {
  parseDateToIso,
  dateTimeOf,
  inferDayOrder,
  withoutTime,
  type DayOrder,
} from '../../shared/fields/spellings.ts';
import { isEmpty, cellToText } from '../../shared/fields/cell.ts';
import { columnLetters } from '../../shared/csv/column-letters.ts';
import { isFormulaError, KEY_COLUMN, type Sheet, type TableRow } from './sheet.ts';
import type { CellNotation } from '../../shared/fields/kind.ts';
import { COLUMN_KINDS, type ColumnKindName } from '../../shared/fields/kinds.ts';
import { t } from '../../shared/messages/sheets.ts';
import type { SpelledNumbers } from './columns/spelled-numbers.ts';

export interface Column extends CellNotation, Partial<Omit<SpelledNumbers, 'decimalMark'>> {
  readonly name: string;
  /** The exact heading, if it is unique and differs from `name`. An existing field may have this name. */
  readonly heading?: string;
  /** The name for a new field. Default: `name`. */
  readonly field?: string;
  readonly kind: ColumnKindName;
  /** The declaration by which the cells are read: the column's own, or the one that the import gives it. */
  readonly spec?: ColumnSpec;
  /** The declaration by which `readValue` reads the cells. With `titles`, it has the choices that the file adds. */
  readonly readAs?: ColumnSpec;
  /** For a person column: returns a person's current name. */
  readonly person?: (name: string) => string;
  /** The heading names a column that the folder has declared, so `field` is certain. */
  readonly isMatched?: true;
  /** The folder declares the column as a number or a count, and the user has not chosen its kind for this file. */
  readonly isStrict?: true;
  /** The number of decimals to which a new record's number is padded, as in the file. */
  readonly decimals?: number;
  /** The workbook's number for each cell that is read as its displayed text. Rows are matched by that number. */
  readonly storedNumbers?: ReadonlyMap<string, string>;

  /** The index into a row's cells. */
  readonly index: number;

  /** The numbers appear to have a display format, so they may be rounded. */
  readonly isFormatted: boolean;
  /** The file writes `checked` for a tick, so an empty cell means no. */
  readonly isTicks?: true;
  /** No cell has a value, as in a column of ticks in which nothing is ticked. */
  readonly isBlank?: true;
  /** All cells are dates, but the order of day and month is ambiguous. They stay text until the user chooses. */
  readonly isEitherDate?: true;
  /** At least one cell is a date with an ambiguous order of day and month. */
  readonly hasEitherDates?: true;
}

export interface Table {
  readonly columns: readonly Column[];
  readonly rows: readonly TableRow[];
  /** `undefined` if the table has no headings. */
  readonly head: TableRow | undefined;
  /** The heading row that detection finds. It differs from `head` if a declared range decides. */
  readonly detected?: TableRow | undefined;
  /** The numbers of the rows above the heading row that have more than one filled cell. */
  readonly above: readonly number[];
  /** Present if the file has a column of row ids. `titles` is the column that its heading names. */
  readonly ids?: {
    readonly titles: Column | undefined;
    /** Set if `titles` stands for the column `key`. */
    readonly keyHeading: string | undefined;
  };
}

/** The user's choices for a column, which override detection. */
export interface ColumnChoice extends EditedCellChoices {
  readonly kind?: DeclaredKind;
  /** The bucket of a link column's records. */
  readonly folder?: string;
  readonly dayOrder?: DayOrder;
  readonly decimalMark?: DecimalMark;
  readonly currency?: string;
}

export interface TableOptions {
  readonly choices?: ReadonlyMap<string, ColumnChoice> | undefined;
  /** The number of the heading row, or 0 if there is none. By default it is detected. */
  readonly headerRow?: number | undefined;
  /** Whether the table has headings, if `headerRow` is absent. */
  readonly hasHeadings?: boolean | undefined;
  /** The name of a column that must exist. */
  readonly keyColumn?: string | undefined;
  /** Follows a declared range even if it is only a part of a list, as release 0.8 did. */
  readonly trustsRange?: boolean;
}

/** @throws ApiError `BAD_REQUEST` if the chosen heading row is empty. */
export async function readSheetTable(sheet: Sheet, options: TableOptions = {}): Promise<Table> {
  const filled = sheet.rows.filter(({ cells }) => !cells.every(isEmpty));
  const chosen = options.headerRow === undefined ? undefined : chosenHeadingRow(filled, options.headerRow);
  const { head, detected } =
    options.headerRow === undefined && options.hasHeadings !== false
      ? await findHeadingRow({ ...sheet, rows: filled }, options)
      : { head: chosen, detected: chosen };
  const headAt = head === undefined ? -1 : filled.indexOf(head);
  const rows = filled.slice(headAt + 1);
  const used = await usedColumns(filled.slice(Math.max(0, headAt)));
  const names = uniqueNames(
    used.map((index) => columnName(head?.cells[index])),
    used.map((index) => columnLetters(sheet.columns?.[index] ?? index)),
  );
  const headings = used.map((index) => cellToText(head?.cells[index]));
  const repeated = repeatedIn(headings);
  const giveWay = createYielder();
  const columns: Column[] = [];
  for (const [at, index] of used.entries()) {
    await giveWay();
    const name = names[at] ?? '';
    const heading = headings[at] ?? '';
    columns.push({
      name,
      ...(heading !== name && head !== undefined && !repeated.has(heading) && { heading }),
      index,
      ...detectFormat(rows, index, sheet.isTyped, options.choices?.get(name)),
    });
  }
  return { columns, rows, head, detected, above: rowsAbove(head, filled).map(({ number }) => number) };
}

async function findHeadingRow(
  sheet: Sheet,
  { hasHeadings, keyColumn, trustsRange }: TableOptions,
): Promise<Pick<Table, 'head' | 'detected'>> {
  const { rows, columns } = sheet;
  const used = await usedColumns(rows);
  const detected = detectHeadingRow(rows, used, { hasHeadings: hasHeadings === true, wanted: keyColumn, columns });
  const declared = declaredHeading(sheet, used);
  if (declared === undefined || declared === detected) return { head: detected, detected };
  const hasKey = (row: TableRow | undefined): boolean =>
    row?.cells.some((cell) => columnName(cell) === (keyColumn ?? KEY_COLUMN)) === true;
  // A filter on the whole sheet begins at its title.
  if (detected !== undefined && (declared.number < detected.number || isInsideList(declared, detected, rows, used)))
    return { head: detected, detected };
  // A row that names the key column determines the records' keys.
  if (hasKey(detected) !== hasKey(declared)) return { head: hasKey(detected) ? detected : declared, detected };
  const isPartial =
    trustsRange !== true && (repeatsHeadings(sheet, declared, used) || beginsWithData(sheet, declared, detected, used));
  return { head: isPartial ? detected : declared, detected };
}

function chosenHeadingRow(rows: readonly TableRow[], headerRow: number): TableRow | undefined {
  if (headerRow === 0) return undefined;
  const head = rows.find(({ number }) => number === headerRow);
  if (head !== undefined) return head;
  const nearest = rows.find(({ number }) => number > headerRow) ?? rows.at(-1);
  const row = String(headerRow);
  if (nearest === undefined) throw new ApiError('BAD_REQUEST', t.phrase('headingEmpty', { row }));
  const id = nearest.number > headerRow ? 'headingEmptyNext' : 'headingEmptyLast';
  throw new ApiError('BAD_REQUEST', t.phrase(id, { row, nearest: String(nearest.number) }));
}

async function usedColumns(rows: readonly TableRow[]): Promise<readonly number[]> {
  const used = new Set<number>();
  const giveWay = createYielder();
  for (const { cells } of rows) {
    await giveWay();
    for (let index = 0; index < cells.length; index += 1)
      if (!used.has(index) && !isEmpty(cells[index])) used.add(index);
  }
  return [...used].sort((a, b) => a - b);
}

/** The texts that occur more than once. */
export function repeatedIn(texts: readonly string[]): ReadonlySet<string> {
  const seen = new Set<string>();
  return new Set(texts.filter((text) => seen.size === seen.add(text).size));
}

/** A column without a name gets its letters; a repeated name gets a number. */
function uniqueNames(given: readonly string[], letters: readonly string[]): readonly string[] {
  const taken = new Set<string>();
  return given.map((name, at) => {
    const plain = name === '' ? (letters[at] ?? '') : name;
    let unique = plain;
    for (let count = 2; taken.has(unique) || (unique !== plain && given.includes(unique)); count += 1)
      unique = `${plain} (${count})`;
    taken.add(unique);
    return unique;
  });
}

type ColumnFormat = Omit<Column, 'name' | 'index'>;

function detectFormat(
  rows: readonly TableRow[],
  index: number,
  isTyped: boolean,
  choice: ColumnChoice = {},
): ColumnFormat {
  // Formula errors do not count for detection.
  const cells = rows.map((row) => row.cells[index] ?? null).filter((cell) => !isEmpty(cell) && !isFormulaError(cell));
  const texts = cells.map((cell) => cellToText(cell).trim());
  const spelled = texts.filter((_, at) => typeof cells[at] === 'string');
  const decimalMark = choice.decimalMark ?? decimalMarkIn(spelled);
  const dayOrder = choice.dayOrder ?? inferDayOrder(texts);
  const format = {
    isTyped,
    decimalMark,
    isFormatted: haveFormat(spelled, decimalMark),
    ...(dayOrder !== undefined && { dayOrder }),
    ...(texts.length === 0 && { isBlank: true as const }),
    ...(texts.length > 0 && texts.every((text) => /^checked$/i.test(text)) && { isTicks: true as const }),
  } as const;
  if (choice.kind !== undefined) return { kind: readingKind(choice.kind), ...format };
  if (cells.length === 0) return { kind: 'text', ...format };
  const matching = COLUMN_KINDS.findLast(({ matchesCell }) =>
    cells.every((cell, at) => matchesCell(cell, texts[at] ?? '', format)),
  );
  const kind = matching?.name ?? 'text';
  const hasEitherDates = !isTyped && texts.some((text) => parseDateToIso(withoutTime(text), dayOrder) === 'either');
  if (!hasEitherDates) return { kind, ...format };
  const isEitherDate = texts.every((text) => dateTimeOf(text, dayOrder) !== undefined);
  return { kind, ...format, hasEitherDates, ...(isEitherDate && { isEitherDate }) };
}
