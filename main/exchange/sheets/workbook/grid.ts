/** Collects the cells of a sheet into a table of the rows and columns that have a value. */
import { ApiError } from '../../../contract/api-error.ts';
import { isEmpty, type Cell } from '../../../shared/fields/cell.ts';
import { t } from '../../../shared/messages/sheets.ts';
import { columnLetters } from '../../../shared/csv/column-letters.ts';
import { type AmountFormat, type NumberDisplay, type Sheet } from '../sheet.ts';
import { damaged } from './package.ts';

/** Rows times columns: each record gets a field for each column. */
const CELLS_MAX = 32_000_000;
/** Limits the total text in a worksheet. A shared string counts once for each cell that uses it. */
const CHARS_MAX = 256_000_000;
/** The value of a formula that no spreadsheet has calculated yet. */
export const NOT_CALCULATED = '#CALC!';

export interface Position {
  /** One-based. */
  readonly row: number;
  /** Zero-based. */
  readonly column: number;
}

export interface Range {
  readonly first: Position;
  readonly last: Position;
}

export interface GridCell extends Position {
  readonly value: Cell;
  /** The stored number, if `value` is a code with leading zeros. */
  readonly unpadded: string | undefined;
  readonly amountFormat: AmountFormat | undefined;
  readonly display: NumberDisplay | undefined;
}

export function referenceOf({ row, column }: Position): string {
  return `${columnLetters(column)}${row}`;
}

/** @throws ApiError `VALUE_TOO_LARGE`. */
export function checkCells(rows: number, columns: number): void {
  if (rows * columns <= CELLS_MAX) return;
  const sizes = { max: CELLS_MAX.toLocaleString('en'), rows: String(rows), columns: String(columns) };
  throw new ApiError('VALUE_TOO_LARGE', t.phrase('sheetTooManyCells', sizes));
}

/** @throws ApiError `VALUE_TOO_LARGE`. */
export function checkCharacters(count: number): void {
  if (count > CHARS_MAX)
    throw new ApiError('VALUE_TOO_LARGE', t.phrase('sheetTooManyCharacters', { max: CHARS_MAX.toLocaleString('en') }));
}

/** The most frequent format. A column with several currencies has none. */
function commonFormat(counts: readonly (readonly [AmountFormat | undefined, number])[]): AmountFormat | undefined {
  const [[common] = []] = counts.toSorted(([, a], [, b]) => b - a);
  if (common === undefined) return undefined;
  const { decimals, currency } = common;
  const isOnly = currency !== undefined && counts.every(([format]) => (format?.currency ?? currency) === currency);
  return { ...(decimals !== undefined && { decimals }), ...(isOnly && { currency }) };
}

interface GridRow {
  readonly number: number;
  /** Indexed by slot until the grid is finished, then by position in `columns`. */
  cells: Cell[];
  /** Indexed like `cells`. */
  repeated?: number[];
  unpadded?: Map<number, string>;
  displays?: (NumberDisplay | undefined)[];
  formulas?: number[];
}

/** Sparse storage: a column gets the next free slot when its first value arrives. Cells may arrive in any order. */
export class Grid {
  readonly #rows = new Map<number, GridRow>();
  readonly #slots = new Map<number, number>();
  /** By slot, how many numbers have each format. */
  readonly #formats = new Map<number, Map<AmountFormat | undefined, number>>();
  #chars = 0;

  add({ row: number, column, value, unpadded, amountFormat, display }: GridCell, isComputed = false): void {
    const slot = this.#slots.get(column) ?? this.#slots.size;
    const row = this.#rows.get(number) ?? { number, cells: [] };
    this.#slots.set(column, slot);
    this.#rows.set(number, row);
    checkCells(this.#rows.size, this.#slots.size);
    this.#set(row, slot, value);
    if (isComputed) (row.formulas ??= []).push(slot);
    if (unpadded !== undefined) (row.unpadded ??= new Map()).set(slot, unpadded);
    if (typeof value !== 'number') return;
    if (display !== undefined) (row.displays ??= [])[slot] = display;
    const counts = this.#formats.get(slot) ?? new Map<AmountFormat | undefined, number>();
    this.#formats.set(slot, counts.set(amountFormat, (counts.get(amountFormat) ?? 0) + 1));
  }

  valueAt(position: Position | undefined): Cell | undefined {
    return position && this.#rows.get(position.row)?.cells[this.#slots.get(position.column) ?? -1];
  }

  finish(merges: readonly Range[]): Pick<Sheet, 'rows' | 'columns' | 'formats'> {
    const rows = [...this.#rows.values()]
      .filter(({ cells }) => !cells.every(isEmpty))
      .sort((a, b) => a.number - b.number);
    this.#repeatMerged(rows, merges);
    const sorted = [...this.#slots].sort(([a], [b]) => a - b);
    const indexes = new Map(sorted.map(([, slot], index) => [slot, index]));
    const indexOf = (slot: number): number => indexes.get(slot) ?? 0;
    for (const row of rows) {
      row.cells = sorted.map(([, slot]) => row.cells[slot] ?? null);
      if (row.displays !== undefined) row.displays = sorted.map(([, slot]) => row.displays?.[slot]);
      if (row.repeated !== undefined) row.repeated = row.repeated.map(indexOf);
      if (row.formulas !== undefined) row.formulas = row.formulas.map(indexOf);
      if (row.unpadded !== undefined)
        row.unpadded = new Map([...row.unpadded].map(([slot, number]) => [indexOf(slot), number]));
    }
    const formats = sorted.map(([, slot]) => commonFormat([...(this.#formats.get(slot) ?? [])]));
    return { rows, columns: sorted.map(([column]) => column), ...(formats.some(Boolean) && { formats }) };
  }

  /** Copies a vertically merged cell into each non-empty row that it spans. */
  #repeatMerged(rows: readonly GridRow[], merges: readonly Range[]): void {
    if (merges.length === 0) return;
    const indexes = new Map(rows.map(({ number }, index) => [number, index]));
    let unvisited = CELLS_MAX;
    for (const { first, last } of merges) {
      const value = this.valueAt(first) ?? null;
      if (isEmpty(value)) continue;
      const slot = this.#slots.get(first.column) ?? 0;
      const display = this.#rows.get(first.row)?.displays?.[slot];
      for (let index = (indexes.get(first.row) ?? 0) + 1; ; index += 1) {
        const row = rows[index];
        if (row === undefined || row.number > last.row) break;
        unvisited -= 1;
        if (unvisited < 0) throw damaged(t.phrase('causeMerges'));
        if (!isEmpty(row.cells[slot])) continue;
        this.#set(row, slot, value);
        if (display !== undefined) (row.displays ??= [])[slot] = display;
        (row.repeated ??= []).push(slot);
      }
    }
  }

  #set(row: GridRow, slot: number, value: Cell): void {
    if (typeof value === 'string') this.#chars += value.length;
    checkCharacters(this.#chars);
    row.cells[slot] = value;
  }
}
