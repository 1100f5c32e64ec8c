/** Reads the sheets of `content.xml`. Repeated rows and cells stay runs, so their cost is that of their XML. */
import { isEmpty } from '../../../shared/fields/cell.ts';
import { checkCharacters, referenceOf, type Range } from '../workbook/grid.ts';
import { computesValue, hidesAddress, hidesLinkFormula, Omissions } from '../workbook/omissions.ts';
import type { Attributes, XmlVisitor } from '../workbook/package.ts';
import { cellValue, storedNumber, type CellValue } from './cells.ts';
import { formatOfType, type DataFormat, type Styles } from './styles.ts';

/** `count` equal cells from the zero-based `column` on. */
export interface CellRun extends CellValue {
  readonly column: number;
  readonly count: number;
  /** Only with `keepsFormulas`, which also keeps the cells whose result is empty. */
  readonly formula: string | undefined;
  readonly isComputed: boolean;
  /** Only with `keepsFormulas`: the size of the range that an array formula fills. */
  readonly matrix?: { readonly rows: number; readonly columns: number };
  /** Only with `onRow`: the text that the saving program displayed. */
  readonly shown?: string | undefined;
  /** Only with `onRow`, for a number, a date or a time. */
  readonly number?:
    | { readonly serial: number; readonly isTime: boolean; readonly format: DataFormat | undefined }
    | undefined;
}

/** `count` equal rows from the one-based `row` on. */
export interface RowRun {
  readonly row: number;
  readonly count: number;
  readonly cells: CellRun[];
}

export interface OdsTable {
  readonly name: string;
  readonly isHidden: boolean;
  /** Only rows with a value. */
  readonly rows: RowRun[];
  readonly merges: Range[];
  readonly omitted: Omissions;
}

export interface TableOptions {
  readonly keepsFormulas?: boolean;
  /** Called when a sheet begins. */
  readonly onOpen?: (table: OdsTable) => void;
  /** Receives each row with a value, which the sheet then does not keep. */
  readonly onRow?: (row: RowRun, table: OdsTable) => void;
  /** Called for each chart, image or shape. */
  readonly onDrawing?: (table: OdsTable) => void;
}

interface OpenCell {
  readonly attributes: Attributes;
  readonly addresses: string[];
  shown: string | undefined;
}

const CELLS = new Set(['table-cell', 'covered-table-cell']);
/** The elements in a paragraph whose text is not part of the cell. */
const ASIDES = new Set(['annotation', 'note', 'frame', 'ruby-text']);
const DRAWINGS = new Set(['frame', 'custom-shape', 'g', 'line', 'connector', 'rect', 'ellipse', 'polygon', 'path']);
const REPEATS_MAX = 2 ** 31;

export class TableReader implements XmlVisitor {
  readonly #styles: Styles;
  readonly #options: TableOptions;
  readonly #onTable: (table: OdsTable) => void;
  #table: OdsTable | undefined;
  /** The default cell style of the columns before `end`, in ascending order. */
  #columns: { readonly end: number; readonly style: string | undefined }[] = [];
  #row: RowRun = { row: 1, count: 0, cells: [] };
  #rowStyle: string | undefined;
  #column = 0;
  #cell: OpenCell | undefined;
  /** The number of open elements inside the cell. */
  #depth = 0;
  /** The number of open elements inside a comment or a drawing, which may hold paragraphs and tables. */
  #skipped = 0;
  #spaces = 0;

  constructor(styles: Styles, options: TableOptions, onTable: (table: OdsTable) => void) {
    this.#styles = styles;
    this.#options = options;
    this.#onTable = onTable;
  }

  open(name: string, attributes: Attributes, parent: string): void {
    if (this.#table !== undefined && DRAWINGS.has(name)) this.#options.onDrawing?.(this.#table);
    if (this.#skipped > 0) this.#skipped += 1;
    else if (this.#cell !== undefined) this.#openInCell(this.#cell, name, attributes);
    else if (name === 'table' && parent === 'spreadsheet') this.#openTable(attributes);
    else if (this.#table !== undefined) this.#openInTable(name, attributes);
  }

  text(text: string): void {
    if (this.#cell !== undefined && this.#depth > 0 && this.#skipped === 0) this.#cell.shown += text;
  }

  close(name: string, _text: string, parent: string): void {
    const table = this.#table;
    if (this.#skipped > 0) this.#skipped -= 1;
    else if (this.#depth > 0) this.#depth -= 1;
    else if (table === undefined) return;
    else if (this.#cell !== undefined) this.#closeCell(table, this.#cell);
    else if (name === 'table-row' && !this.#row.cells.every(({ value, formula }) => isEmpty(formula ?? value)))
      this.#closeRow(table);
    else if (name === 'table' && parent === 'spreadsheet') {
      this.#table = undefined;
      this.#onTable(table);
    }
  }

  #openTable(attributes: Attributes): void {
    const { 'table:name': name = '', 'table:style-name': style } = attributes;
    this.#table = { name, isHidden: this.#styles.hides(style), rows: [], merges: [], omitted: new Omissions() };
    this.#columns = [];
    this.#row = { row: 1, count: 0, cells: [] };
    this.#options.onOpen?.(this.#table);
  }

  #closeRow(table: OdsTable): void {
    if (this.#options.onRow === undefined) table.rows.push(this.#row);
    else this.#options.onRow(this.#row, table);
  }

  #openInTable(name: string, attributes: Attributes): void {
    const style = attributes['table:default-cell-style-name'];
    if (CELLS.has(name)) this.#cell = { attributes, addresses: [], shown: undefined };
    else if (name === 'shapes') this.#skipped = 1;
    else if (name === 'table-column') {
      const end = (this.#columns.at(-1)?.end ?? 0) + countOf(attributes['table:number-columns-repeated']);
      this.#columns.push({ end, style });
    } else if (name === 'table-row') {
      const count = countOf(attributes['table:number-rows-repeated']);
      this.#row = { row: this.#row.row + this.#row.count, count, cells: [] };
      this.#rowStyle = style;
      this.#column = 0;
    }
  }

  #openInCell(cell: OpenCell, name: string, attributes: Attributes): void {
    if (name === 'annotation') this.#table?.omitted.add('comments', this.#reference());
    const isParagraph = name === 'p' || name === 'h';
    if (this.#depth === 0 ? !isParagraph : ASIDES.has(name)) {
      this.#skipped = 1;
      return;
    }
    this.#depth += 1;
    if (isParagraph) cell.shown = cell.shown === undefined ? '' : `${cell.shown}\n`;
    else if (name === 'line-break') cell.shown += '\n';
    else if (name === 'tab') cell.shown += '\t';
    else if (name === 'a') cell.addresses.push(attributes['xlink:href'] ?? '');
    else if (name === 's') {
      const count = countOf(attributes['text:c']);
      this.#spaces += count;
      checkCharacters(this.#spaces);
      cell.shown += ' '.repeat(count);
    }
  }

  #closeCell({ merges, omitted }: OdsTable, { attributes, addresses, shown }: OpenCell): void {
    const { row, cells } = this.#row;
    const column = this.#column;
    const count = countOf(attributes['table:number-columns-repeated']);
    const style = attributes['table:style-name'] ?? this.#rowStyle ?? this.#columnStyle() ?? 'Default';
    const cell = cellValue(attributes, shown, this.#styles.formatOf(style, attributes['office:currency']));
    const formula = this.#options.keepsFormulas === true ? attributes['table:formula'] : undefined;
    if (cell.value !== null || formula !== undefined) {
      cells.push({
        ...cell,
        column,
        count,
        formula,
        isComputed: computesValue(attributes['table:formula']),
        ...(formula !== undefined && matrixOf(attributes)),
        ...(this.#options.onRow && { shown, number: this.#numberOf(attributes, style) }),
      });
      const height = countOf(attributes['table:number-rows-spanned']);
      if (height > 1) merges.push({ first: { row, column }, last: { row: row + height - 1, column } });
      const isHidden = (address: string): boolean => !address.startsWith('#') && hidesAddress(address, cell.value);
      if (addresses.some(isHidden) || hidesLinkFormula(attributes['table:formula'], cell.value))
        omitted.add('links', this.#reference());
    }
    this.#column += count;
    this.#cell = undefined;
  }

  #numberOf(attributes: Attributes, style: string): CellRun['number'] {
    const number = storedNumber(attributes);
    return number && { ...number, format: this.#styles.dataFormatOf(style) ?? formatOfType(attributes) };
  }

  #columnStyle(): string | undefined {
    let low = 0;
    let high = this.#columns.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#columns[middle]?.end ?? 0) > this.#column) high = middle;
      else low = middle + 1;
    }
    return this.#columns[low]?.style;
  }

  #reference(): string {
    return referenceOf({ row: this.#row.row, column: this.#column });
  }
}

function matrixOf(attributes: Attributes): Pick<CellRun, 'matrix'> {
  const { 'table:number-matrix-rows-spanned': rows, 'table:number-matrix-columns-spanned': columns } = attributes;
  return (rows ?? columns) === undefined ? {} : { matrix: { rows: countOf(rows), columns: countOf(columns) } };
}

function countOf(attribute: string | undefined): number {
  return attribute === undefined ? 1 : Math.min(REPEATS_MAX, Math.max(1, Math.trunc(Number(attribute)) || 1));
}
