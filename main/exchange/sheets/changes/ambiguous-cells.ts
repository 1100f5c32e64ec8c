/**
 * Finds the changed cells of an export whose meaning depends on the spreadsheet that saved it:
 *
 *     1,125 beside 2.5      An export writes decimal points, which a German spreadsheet keeps as text. They do not
 *                           show which decimal mark its user types.
 *     03/04/26 for 3/4      The spreadsheet may have converted the text when it opened the file.
 *
 * One answer decides a whole column. Without one, a program's cell is written, and the window's replaces no value.
 */
import type { AmbiguousColumn, EditedCellChoices, SheetWarning } from '../../../contract/exchange/sheet-report.ts';
import { type Cell, cellToText, isEmpty } from '../../../shared/fields/cell.ts';
import { shownTitle } from '../../../shared/meaning/rows.ts';
import { decimalMarkIn, parseExactAmount, readingsOf } from '../../../shared/merge/amounts.ts';
import { t } from '../../../shared/messages/sheets.ts';
import { BARE_NUMBER, isForeign } from '../columns/declared-cells.ts';
import { differingColumns, storedCell } from '../record-row.ts';
import { truncateCellText } from '../replaced-cells.ts';
import type { KeyedRow } from '../row-keys.ts';
import type { Column, TableOptions } from '../table.ts';
import { resemblesNumberOrDate } from '../text-readings.ts';
import type { RowBase } from './export-base.ts';

const EXPORTED_DECIMAL = /^-?\d+\.\d+(?:e[-+]\d+)?$/;
const THREE_DECIMALS = /\d[.,]\d{3}(?!\d)/;
const MARKS = { point: '.', comma: ',' } as const;

interface Options extends EditedCellChoices, Pick<TableOptions, 'choices'> {
  readonly withPhrases?: boolean;
  readonly hasBases: boolean;
  /** See `Folder`. */
  readonly numberFields: readonly string[];
}

export interface Ambiguities {
  /** One entry for each cell, whether or not its column has an answer. */
  readonly found: readonly AmbiguousColumn[];
  /** The columns in which the record keeps its value. */
  readonly kept: readonly Column[];
}

export const NO_AMBIGUITIES: Ambiguities = { found: [], kept: [] };

export class AmbiguousCells {
  readonly #rows: readonly KeyedRow[];
  readonly #options: Options;
  /** By column: whether a cell that no export writes, such as `1,200.5`, has a decimal point. */
  readonly #showsPoint = new Map<number, boolean>();

  constructor(rows: readonly KeyedRow[], options: Options) {
    this.#rows = rows;
    this.#options = options;
  }

  /**
   * Also returns the row and its columns with the answered numbers in place of their texts.
   * @param before The JSON of the row's record.
   */
  readNumbers(
    row: KeyedRow,
    columns: readonly Column[],
    before: string | undefined,
    base: RowBase | undefined,
  ): Ambiguities & { readonly row: KeyedRow; readonly columns: readonly Column[] } {
    const found: AmbiguousColumn[] = [];
    const kept: Column[] = [];
    let { cells } = row;
    const read = columns.map((column): Column => {
      const cell = cells[column.index];
      if (typeof cell !== 'string' || !hasTwoReadings(cell.trim(), column)) return column;
      const { editedNumbers: answer } = this.#answersFor(column.name);
      if (!this.#mayBeEdited(cell, column, base) || (answer === undefined && !this.#needsMark(column))) return column;
      const stored = storedCell(before ?? '', column);
      if (!this.#takesNumber(stored, column) || differingColumns(before ?? '', [column], cells)?.length === 0)
        return column;
      found.push(describe('number', row, column, stored));
      if (answer === undefined) {
        if (this.#options.withPhrases === true && before !== undefined) kept.push(column);
        return column;
      }
      cells = cells.with(column.index, parseExactAmount(cell.trim(), MARKS[answer]) ?? cell);
      const { numbers: _, ...rest } = column;
      return { ...rest, kind: 'number' };
    });
    return { found, kept, row: cells === row.cells ? row : { ...row, cells }, columns: read };
  }

  /** @param columns The columns that would be written to the record `before`. */
  findTexts(row: KeyedRow, columns: readonly Column[], before: string): Ambiguities {
    const texts = columns.filter(
      ({ kind, spec, isMatched }) =>
        spec === undefined || isMatched !== true || (kind === 'text' && spec.kind !== 'link'),
    );
    const converted = (differingColumns(before, texts, row.cells) ?? []).filter((column) =>
      mayBeConverted(storedCell(before, column), row.cells[column.index], column),
    );
    return {
      found: converted.map((column) => describe('text', row, column, storedCell(before, column))),
      kept: converted.filter((column) => this.#keepsTexts(column)),
    };
  }

  /** Like `findTexts` for a title that would rename its record. A kept title cancels the rename. */
  checkTitle(row: KeyedRow, column: Column | undefined): KeyedRow {
    if (row.match?.newKey === undefined || column === undefined) return row;
    const { newKey: _, ...match } = row.match;
    const title = shownTitle(match.name ?? '');
    if (!mayBeConverted(title, row.cells[column.index], column)) return row;
    return { ...row, ambiguousTitle: describe('text', row, column, title), ...(this.#keepsTexts(column) && { match }) };
  }

  /** Adds a warning for each column that a program has not decided. A question replaces its column's other warning. */
  addWarnings(others: readonly SheetWarning[], columns: readonly AmbiguousColumn[] = []): readonly SheetWarning[] {
    const { withPhrases, editedNumbers, editedTexts } = this.#options;
    const isAsked = ({ kind }: AmbiguousColumn): boolean =>
      withPhrases === true || (kind === 'number' ? editedNumbers : editedTexts) !== undefined;
    const asked = new Set<unknown>(
      columns.filter((one) => one.kind === 'number' && isAsked(one)).map((one) => one.column),
    );
    return [
      ...others.filter(({ code, column }) => code !== 'AMBIGUOUS_NUMBER' || !asked.has(column)),
      ...columns.filter((one) => !isAsked(one)).flatMap(warningOf),
    ];
  }

  #answersFor(name: string): EditedCellChoices {
    return { ...this.#options, ...this.#options.choices?.get(name) };
  }

  #keepsTexts({ name }: Column): boolean {
    const { editedTexts } = this.#answersFor(name);
    return editedTexts === undefined ? this.#options.withPhrases === true : editedTexts === 'keep';
  }

  #takesNumber(stored: Cell | undefined, { kind, spec, name, field = name }: Column): boolean {
    if (typeof stored === 'number') return true;
    if (spec !== undefined) return kind === 'number';
    return isEmpty(stored) && (kind === 'number' || this.#options.numberFields.includes(field));
  }

  /** In a file without bases, `1.125` may be an exported number that is out of date. */
  #mayBeEdited(cell: string, column: Column, base: RowBase | undefined): boolean {
    return this.#options.hasBases ? base?.isUnedited(column, cell) !== true : cell.includes(',');
  }

  #needsMark({ name, index, decimalMark }: Column): boolean {
    if (decimalMark === ',' || this.#options.choices?.get(name)?.decimalMark !== undefined) return false;
    // Such a file may be no export, and the column's own warning asks for the mark of all its cells.
    if (decimalMark === undefined && !this.#options.hasBases) return false;
    if (!this.#showsPoint.has(index)) {
      const texts = this.#rows.map(({ cells }) => cellToText(cells[index]).trim());
      this.#showsPoint.set(index, decimalMarkIn(texts.filter((text) => !EXPORTED_DECIMAL.test(text))) === '.');
    }
    return this.#showsPoint.get(index) === false;
  }
}

/** A cell whose unit keeps it from becoming a number has no readings. */
function hasTwoReadings(text: string, { spec, isStrict, storedNumbers }: Column): boolean {
  if (storedNumbers?.has(text) === true) return false;
  if (!THREE_DECIMALS.test(text) || (spec !== undefined && isForeign(text, spec))) return false;
  return (isStrict !== true || BARE_NUMBER.test(text.replace(/%$/, ''))) && readingsOf(text, undefined).length > 1;
}

function mayBeConverted(stored: Cell | undefined, cell: Cell | undefined, { isTyped }: Column): boolean {
  // A workbook's text is literal, but its times are read as text too.
  if (typeof stored !== 'string' || (isTyped && typeof cell === 'string' && !cell.includes(':'))) return false;
  return resemblesNumberOrDate(stored) && resemblesNumberOrDate(cellToText(cell));
}

function describe(
  kind: AmbiguousColumn['kind'],
  { number: row, cells }: KeyedRow,
  { name, index }: Column,
  stored: Cell | undefined,
): AmbiguousColumn {
  const before = truncateCellText(cellToText(stored));
  return { column: name, kind, count: 1, cells: [{ row, before, after: truncateCellText(cellToText(cells[index])) }] };
}

function warningOf({ column, kind, count, cells: [first] }: AmbiguousColumn): SheetWarning | [] {
  if (first === undefined) return [];
  const { row, before, after } = first;
  return kind === 'number'
    ? { row, column, code: 'AMBIGUOUS_NUMBER', message: t.phrase('editedNumber', { column, after }).text }
    : { row, column, code: 'AMBIGUOUS_TEXT', message: t.phrase('editedText', { column, count, before, after }).text };
}
