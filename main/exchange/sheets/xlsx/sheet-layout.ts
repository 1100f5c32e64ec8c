/** Chooses the widths and number formats of an exported sheet. A spreadsheet does not fit columns when it opens a file. */
import { ApiError } from '../../../contract/api-error.ts';
import type { DeclaredKind } from '../../../contract/index.ts';
import { createYielder } from '../../../base/engine/backoff.ts';
import { CalendarDate, cellToText, type Cell } from '../../../shared/fields/cell.ts';
import { baseOf } from '../../../shared/fields/column-types.ts';
import { t } from '../../../shared/messages/sheets.ts';
import { dateMs, timePart } from '../../../shared/time-of-day.ts';
import { escapeInWorkbook } from '../../../shared/csv/formula-escape.ts';
import { keyOfCode } from '../key-codes.ts';
import { CELL_CHARS_MAX, type ExportFormat, type Rows } from '../sheet.ts';

/** Codes of number formats. With the text format, `01069` stays text when it is typed. */
export const GENERAL_CODE = 'General';
export const TEXT_CODE = '@';
export const DATE_CODE = 'yyyy-mm-dd';
const MINUTES_CODE = 'yyyy-mm-dd hh:mm';
const SECONDS_CODE = 'yyyy-mm-dd hh:mm:ss';

/** Widths are multiples of a digit's width. A number or date that is wider than its column is shown as `###`. */
const WIDTH_MIN = 10;
const AMOUNT_WIDTH_MIN = 14;
const WIDTH_MAX = 60;
const PADDING = 2;
/** Room for bold type and the filter's button. */
const HEADING_PADDING = 3;
/** A longer text would make its row fill the screen. */
const LINES_MAX = 10;
/** Characters of about two digits' width, and of one and a half. */
const FULL_WIDTH = /[\u1100-\u115f\u2e80-\ud7a3\uf900-\ufaff\uff00-\uff60]/g;
const BROAD = /[\p{Lu}mw@%&]/gu;

type Content = 'text' | 'date' | 'other';

export interface SheetLayout {
  readonly height: number;
  readonly columns: readonly ColumnLayout[];
}

/** @throws ApiError `VALUE_TOO_LARGE` if a text does not fit into a cell. */
export async function layOutSheet(rows: Rows): Promise<SheetLayout> {
  const columns: ColumnLayout[] = [];
  const giveWay = createYielder();
  let height = 0;
  for (const row of rows) {
    await giveWay();
    height += 1;
    for (const [at, cell] of row.entries()) {
      checkLength(cell);
      const column = (columns[at] ??= new ColumnLayout(rows.kinds?.[at], rows.formats?.[at]));
      if (height === 1) column.addHeading(cell);
      else column.add(cell);
    }
  }
  return { height, columns };
}

/** The lines that a cell needs. One word in ASCII, such as an id, a base or a URL, is not wrapped. */
export function countLines(cell: Cell): number {
  if (typeof cell !== 'string' || !/[^!-~]/.test(cell)) return 1;
  return Math.min(
    LINES_MAX,
    lineWidths(cell).reduce((sum, width) => sum + Math.max(1, Math.ceil(width / WIDTH_MAX)), 0),
  );
}

class ColumnLayout {
  readonly numberCode: string;
  /** The format that shows the column's most precise date. */
  dateCode = DATE_CODE;
  readonly #declared: Content | undefined;
  readonly #amount: ExportFormat | undefined;
  #found: Content | undefined;
  #width: number;

  constructor(kind: DeclaredKind | undefined, amount: ExportFormat | undefined) {
    this.numberCode = amount?.code ?? GENERAL_CODE;
    // The cells decide for a formula, as for an undeclared column.
    const base = kind && baseOf(kind);
    this.#declared = base === 'number' || base === 'boolean' ? 'other' : base;
    this.#amount = amount;
    this.#width = amount === undefined ? WIDTH_MIN : AMOUNT_WIDTH_MIN;
  }

  get width(): number {
    return Math.min(WIDTH_MAX, Math.max(this.#width, this.dateCode.length)) + PADDING;
  }

  /** The format of the empty cells, including those below the table. */
  get emptyCode(): string {
    return { text: TEXT_CODE, date: this.dateCode, other: this.numberCode }[this.#declared ?? this.#found ?? 'other'];
  }

  addHeading(cell: Cell): void {
    this.#width = Math.max(this.#width, textWidth(cellToText(cell)) + HEADING_PADDING);
  }

  add(cell: Cell): void {
    if (cell === null || cell === '') return;
    const content = typeof cell === 'string' ? 'text' : cell instanceof CalendarDate ? 'date' : 'other';
    this.#found = (this.#found ?? content) === content ? content : 'other';
    if (cell instanceof CalendarDate && timePart(cell.iso) !== '' && this.dateCode !== SECONDS_CODE)
      this.dateCode = dateMs(cell.iso) % 60_000 === 0 ? MINUTES_CODE : SECONDS_CODE;
    if (this.#width < WIDTH_MAX) this.#width = Math.max(this.#width, this.#widthOf(cell));
  }

  #widthOf(cell: Cell): number {
    if (typeof cell === 'number' && this.#amount !== undefined) return amountWidth(cell, this.#amount);
    const text = cellToText(cell);
    // Nobody reads an id, so it may be cut off.
    return keyOfCode(text) === undefined ? textWidth(text) : 0;
  }
}

function checkLength(cell: Cell): void {
  const chars = typeof cell === 'string' ? escapeInWorkbook(cell).length : 0;
  if (chars > CELL_CHARS_MAX)
    throw new ApiError(
      'VALUE_TOO_LARGE',
      t.phrase('cellTooLong', { max: String(CELL_CHARS_MAX), count: String(chars) }),
    );
}

function textWidth(text: string): number {
  return Math.ceil(Math.max(...lineWidths(text)));
}

/** Estimates the widths of a text's visible lines. */
function lineWidths(text: string): readonly number[] {
  const lines = text.slice(0, LINES_MAX * WIDTH_MAX).split('\n', LINES_MAX);
  return lines.map(
    (line) => line.length + (line.match(FULL_WIDTH)?.length ?? 0) + (line.match(BROAD)?.length ?? 0) / 2,
  );
}

function amountWidth(amount: number, { decimals = 0, currency = '' }: ExportFormat): number {
  const digits = Math.floor(Math.log10(Math.abs(amount) + 1)) + 1;
  return digits + Math.floor(digits / 3) + decimals + `-. ${currency}`.length;
}
