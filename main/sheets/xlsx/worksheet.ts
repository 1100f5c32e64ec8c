/** One worksheet as a table of the rows and columns that have a value. Its declared dimension is ignored. */
import { ApiError } from '../../contract/api-error.ts';
import { isEmpty, cellToText, type Cell } from '../../shared/fields/cell.ts';
import { REPORTED_ROWS_MAX, type AmountFormat, type Sheet } from '../sheet.ts';
import { CellReader, positionOf, referenceOf, type CellContext, type Position, type WorksheetCell } from './cells.ts';
import { damaged, relationshipId, type Package } from './package.ts';
import { t } from '../../shared/messages/sheets.ts';

/** Rows times columns: each record gets a field for each column. */
const CELLS_MAX = 32_000_000;
/** Limits the total text in a worksheet. A shared string counts once for each cell that uses it. */
const CHARS_MAX = 256_000_000;
const LINK_FORMULA = /\bHYPERLINK\(/i;

type Worksheet = Pick<Sheet, 'rows' | 'columns' | 'links' | 'comments'>;

/** @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`. */
export async function readWorksheet(archive: Package, part: string, context: CellContext): Promise<Worksheet> {
  const relationships = await archive.relationships(part);
  const grid = new Grid();
  const merges: string[] = [];
  const links = new Set<string>();
  const comments = new Set<string>();
  const cells = new CellReader(context, (cell) => {
    grid.add(cell);
    if (
      cell.formula !== undefined &&
      LINK_FORMULA.test(cell.formula) &&
      !cell.formula.includes(`("${cellToText(cell.value)}"`)
    )
      report(links, referenceOf(cell));
  });
  await archive.parse(part, {
    open(name, attributes, parent) {
      cells.open(name, attributes, parent);
      const { ref } = attributes;
      if (ref === undefined) return;
      if (name === 'mergeCell') merges.push(ref);
      const address = name === 'hyperlink' ? relationships.get(relationshipId(attributes))?.target : undefined;
      if (address !== undefined && bareAddress(address) !== bareAddress(cellToText(grid.valueAt(positionOf(ref)))))
        report(links, ref);
    },
    close: (name, text, parent) => cells.close(name, text, parent),
  });
  const commentsPart = [...relationships.values()].find(
    ({ type, target }) => type === 'comments' && archive.has(target),
  );
  if (commentsPart !== undefined)
    await archive.parse(commentsPart.target, {
      open: (name, { ref }) => name === 'comment' && ref !== undefined && report(comments, ref),
    });
  return {
    ...grid.finish(merges),
    ...(links.size > 0 && { links: [...links] }),
    ...(comments.size > 0 && { comments: [...comments] }),
  };
}

function report(references: Set<string>, reference: string): void {
  if (references.size < REPORTED_ROWS_MAX) references.add(reference);
}

/** Spreadsheets add a scheme and a slash when they turn typed text into a link. */
function bareAddress(address: string): string {
  return address.trim().replace(/^(?:mailto:|https?:\/\/)|\/$/g, '');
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
}

/** Sparse storage: a column gets the next free slot when its first value arrives. Cells may arrive in any order. */
class Grid {
  readonly #rows = new Map<number, GridRow>();
  readonly #slots = new Map<number, number>();
  /** By slot, how many numbers have each format. */
  readonly #formats = new Map<number, Map<AmountFormat | undefined, number>>();
  #chars = 0;

  add({ row: number, column, value, unpadded, amountFormat }: WorksheetCell): void {
    const slot = this.#slots.get(column) ?? this.#slots.size;
    const row = this.#rows.get(number) ?? { number, cells: [] };
    this.#slots.set(column, slot);
    this.#rows.set(number, row);
    if (this.#rows.size * this.#slots.size > CELLS_MAX) {
      throw new ApiError(
        'VALUE_TOO_LARGE',
        t.phrase('sheetTooManyCells', {
          max: CELLS_MAX.toLocaleString('en'),
          rows: String(this.#rows.size),
          columns: String(this.#slots.size),
        }),
      );
    }
    this.#set(row, slot, value);
    if (unpadded !== undefined) (row.unpadded ??= new Map()).set(slot, unpadded);
    if (typeof value !== 'number') return;
    const counts = this.#formats.get(slot) ?? new Map<AmountFormat | undefined, number>();
    this.#formats.set(slot, counts.set(amountFormat, (counts.get(amountFormat) ?? 0) + 1));
  }

  valueAt(position: Position | undefined): Cell | undefined {
    return position && this.#rows.get(position.row)?.cells[this.#slots.get(position.column) ?? -1];
  }

  /** @param merges Ranges such as `A2:A4`. */
  finish(merges: readonly string[]): Pick<Sheet, 'rows' | 'columns' | 'formats'> {
    const rows = [...this.#rows.values()]
      .filter(({ cells }) => !cells.every(isEmpty))
      .sort((a, b) => a.number - b.number);
    this.#repeatMerged(rows, merges);
    const sorted = [...this.#slots].sort(([a], [b]) => a - b);
    const indexes = new Map(sorted.map(([, slot], index) => [slot, index]));
    const indexOf = (slot: number): number => indexes.get(slot) ?? 0;
    for (const row of rows) {
      row.cells = sorted.map(([, slot]) => row.cells[slot] ?? null);
      if (row.repeated !== undefined) row.repeated = row.repeated.map(indexOf);
      if (row.unpadded !== undefined)
        row.unpadded = new Map([...row.unpadded].map(([slot, number]) => [indexOf(slot), number]));
    }
    const formats = sorted.map(([, slot]) => commonFormat([...(this.#formats.get(slot) ?? [])]));
    return { rows, columns: sorted.map(([column]) => column), ...(formats.some(Boolean) && { formats }) };
  }

  /** Copies a vertically merged cell into each non-empty row that it spans. */
  #repeatMerged(rows: readonly GridRow[], merges: readonly string[]): void {
    if (merges.length === 0) return;
    const indexes = new Map(rows.map(({ number }, index) => [number, index]));
    let unvisited = CELLS_MAX;
    for (const range of merges) {
      const [first, last] = range.split(':').map(positionOf);
      const value = this.valueAt(first) ?? null;
      if (first === undefined || last === undefined || isEmpty(value)) continue;
      const slot = this.#slots.get(first.column) ?? 0;
      for (let index = (indexes.get(first.row) ?? 0) + 1; ; index += 1) {
        const row = rows[index];
        if (row === undefined || row.number > last.row) break;
        unvisited -= 1;
        if (unvisited < 0) throw damaged(t.phrase('causeMerges'));
        if (!isEmpty(row.cells[slot])) continue;
        this.#set(row, slot, value);
        (row.repeated ??= []).push(slot);
      }
    }
  }

  #set(row: GridRow, slot: number, value: Cell): void {
    if (typeof value === 'string') this.#chars += value.length;
    if (this.#chars > CHARS_MAX)
      throw new ApiError(
        'VALUE_TOO_LARGE',
        t.phrase('sheetTooManyCharacters', { max: CHARS_MAX.toLocaleString('en') }),
      );
    row.cells[slot] = value;
  }
}
