/**
 * What a sheet says: the row with the names of its columns, the rows below it, and what each column
 * holds. People put titles above, leave rows and columns empty, and name two columns alike.
 */
import { decimalMarkIn, haveFormat, numberOf, type DecimalMark } from '../shared/merge/amounts.ts';
import { ApiError } from '../contract/api-error.ts';
import { givingWay } from '../engine/backoff.ts';
import { columnName, headOf, rowsAbove } from './heading.ts';
import { booleanOf, dateOf, orderOf, withoutTime, type DayOrder } from './spellings.ts';
import { CalendarDate, columnLetters, isEmpty, isFault, spell, type Cell, type Sheet, type TableRow } from './sheet.ts';

export type ColumnKind = 'text' | 'number' | 'date' | 'boolean';

export interface Column {
  readonly name: string;
  /** The name to the letter, if no other column has it: a field of a record may be called so. */
  readonly heading?: string;
  /** What a new field is called, unless it is `name`. */
  readonly field?: string;
  readonly kind: ColumnKind;
  /** A text in it is one, and no number that was spelled. */
  readonly isTyped: boolean;
  /** Where it stands in a row. */
  readonly index: number;
  /** `undefined`: none of its numbers tells it. */
  readonly decimalMark: DecimalMark | undefined;
  /** Its numbers look as if a format had given them their decimals, and may be rounded. */
  readonly isFormatted: boolean;
  readonly dayOrder?: DayOrder;
  /** Its dates can be read in two ways, so they stay text until somebody says which. */
  readonly isEitherDate?: true;
  /** Some of its dates are such ones. */
  readonly hasEitherDates?: true;
}

export interface Table {
  readonly columns: readonly Column[];
  readonly rows: readonly TableRow[];
  /** `undefined` if the table has no headings. */
  readonly head: TableRow | undefined;
  /** Numbers of rows above the names that are more than a title. */
  readonly above: readonly number[];
}

/** Choices of people for a column, instead of what its cells suggest. */
export interface ColumnChoice {
  readonly kind?: ColumnKind;
  readonly dayOrder?: DayOrder;
}

export interface TableOptions {
  readonly choices?: ReadonlyMap<string, ColumnChoice> | undefined;
  /** The number of the heading row, or 0 if there is none. By default it is detected. */
  readonly headerRow?: number | undefined;
  /** Whether the table has headings, if `headerRow` is absent. */
  readonly hasHeadings?: boolean | undefined;
  /** The name of a column that must exist. */
  readonly keyColumn?: string | undefined;
}

/** @throws ApiError `BAD_REQUEST` if the chosen heading row is empty. */
export async function readTable(sheet: Sheet, options: TableOptions = {}): Promise<Table> {
  const filled = sheet.rows.filter(({ cells }) => !cells.every(isEmpty));
  const head = await headingRow(filled, sheet.columns, options);
  const headAt = head === undefined ? -1 : filled.indexOf(head);
  const rows = filled.slice(headAt + 1);
  const used = await usedColumns(filled.slice(Math.max(0, headAt)));
  const names = uniqueNames(
    used.map((index) => columnName(head?.cells[index])),
    used.map((index) => columnLetters(sheet.columns?.[index] ?? index)),
  );
  const headings = used.map((index) => spell(head?.cells[index]));
  const [once, repeated] = [new Set<string>(), new Set<string>()];
  for (const heading of headings) (once.has(heading) ? repeated : once).add(heading);
  const giveWay = givingWay();
  const columns: Column[] = [];
  for (const [at, index] of used.entries()) {
    await giveWay();
    const name = names[at] ?? '';
    const heading = headings[at] ?? '';
    columns.push({
      name,
      ...(heading !== name && head !== undefined && !repeated.has(heading) && { heading }),
      index,
      ...natureOf(rows, index, sheet.isTyped, options.choices?.get(name)),
    });
  }
  return { columns, rows, head, above: rowsAbove(head, filled).map(({ number }) => number) };
}

async function headingRow(
  rows: readonly TableRow[],
  columns: Sheet['columns'],
  { headerRow, hasHeadings, keyColumn }: TableOptions,
): Promise<TableRow | undefined> {
  if (headerRow === undefined)
    return hasHeadings === false
      ? undefined
      : headOf(rows, await usedColumns(rows), { isThere: hasHeadings === true, wanted: keyColumn, columns });
  if (headerRow === 0) return undefined;
  const head = rows.find(({ number }) => number === headerRow);
  if (head !== undefined) return head;
  const nearest = rows.find(({ number }) => number > headerRow) ?? rows.at(-1);
  const hint =
    nearest === undefined
      ? ''
      : ` Row ${nearest.number} is the ${nearest.number > headerRow ? 'next' : 'last'} one with values.`;
  throw new ApiError('BAD_REQUEST', `Row ${headerRow} is empty, so it cannot have the headings.${hint}`);
}

async function usedColumns(rows: readonly TableRow[]): Promise<readonly number[]> {
  const used = new Set<number>();
  const giveWay = givingWay();
  for (const { cells } of rows) {
    await giveWay();
    for (const [index, cell] of cells.entries()) if (!isEmpty(cell)) used.add(index);
  }
  return [...used].sort((a, b) => a - b);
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

type Nature = Omit<Column, 'name' | 'index'>;

function natureOf(rows: readonly TableRow[], index: number, isTyped: boolean, choice: ColumnChoice = {}): Nature {
  // A cell that could not be calculated says nothing of the others.
  const cells = rows.map((row) => row.cells[index]).filter((cell) => !isEmpty(cell) && !isFault(cell));
  const texts = cells.map((cell) => spell(cell).trim());
  const spelled = texts.filter((_, at) => typeof cells[at] === 'string');
  const decimalMark = decimalMarkIn(spelled);
  const dayOrder = choice.dayOrder ?? orderOf(texts);
  const nature = {
    isTyped,
    decimalMark,
    isFormatted: haveFormat(spelled, decimalMark),
    ...(dayOrder !== undefined && { dayOrder }),
  } as const;
  if (choice.kind !== undefined) return { kind: choice.kind, ...nature };
  if (cells.length === 0) return { kind: 'text', ...nature };
  const all = (is: (cell: Cell | undefined, text: string) => boolean): boolean =>
    cells.every((cell, at) => is(cell, texts[at] ?? ''));
  const isSpelled = (cell: Cell | undefined): boolean => typeof cell === 'string' && !isTyped;
  if (all((cell) => typeof cell === 'boolean') || all((cell, text) => isSpelled(cell) && booleanOf(text) !== undefined))
    return { kind: 'boolean', ...nature };
  if (all((cell, text) => typeof cell === 'number' || (isSpelled(cell) && numberOf(text, decimalMark) !== undefined)))
    return { kind: 'number', ...nature };
  const dates = texts.map((text, at) =>
    cells[at] instanceof CalendarDate ? text : isSpelled(cells[at]) ? dateOf(text, dayOrder) : undefined,
  );
  const hasEitherDates = !isTyped && texts.some((text) => dateOf(withoutTime(text), dayOrder) === 'either');
  if (!dates.includes(undefined) && !hasEitherDates) return { kind: 'date', ...nature };
  return {
    kind: 'text',
    ...nature,
    ...(hasEitherDates && { hasEitherDates }),
    ...(!dates.includes(undefined) && { isEitherDate: true }),
  };
}
