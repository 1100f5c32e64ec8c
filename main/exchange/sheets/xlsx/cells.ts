/** The cells of a worksheet and their values, in the order of the file (ECMA-376, part 1, 18.3.1.4 and 18.18.11). */
import { unescapeFormula } from '../../../shared/csv/formula-escape.ts';
import type { Cell } from '../../../shared/fields/cell.ts';
import { columnAt } from '../sheet.ts';
import { NOT_CALCULATED, referenceOf, type GridCell, type Position, type Range } from '../workbook/grid.ts';
import { fromIso, fromSerial } from '../workbook/dates.ts';
import { describeNumber, formatCode, type DeclaredFormat, type NumberFormat } from './number-formats.ts';
import { damaged, type Attributes, type XmlVisitor } from '../workbook/package.ts';
import { decodeText, RichText } from './strings.ts';
import { t } from '../../../shared/messages/sheets.ts';

/** The parts of a workbook that give cells their meaning. */
export interface CellContext {
  readonly strings: readonly string[];
  readonly formats: readonly NumberFormat[];
  /** The format of each cell style, as the file declares it. */
  readonly declaredFormats: readonly DeclaredFormat[];
  readonly is1904: boolean;
  /** Also reports the formulas whose result is empty. */
  readonly keepsFormulas?: boolean;
  /** Reports a number beyond the safe integers as a number, not as its stored digits. */
  readonly roundsIntegers?: boolean;
}

export interface WorksheetCell extends GridCell {
  /** The cell's `t` attribute, such as `n` for a number. */
  readonly type: string;
  readonly style: number;
  /** The content of its `v` element. */
  readonly stored: string;
  /** The text of a string cell, with any apostrophe that `value` drops. */
  readonly text: string | undefined;
  readonly formula: string | undefined;
  /** Identifies a formula that several cells share. Only the first of them has its text. */
  readonly sharedId: string | undefined;
  /** The range that the cell's array formula or data table fills. Its other cells have only a value. */
  readonly filled: Range | undefined;
  /** The cell has the metadata with which Excel marks a dynamic array. */
  readonly isDynamic: boolean;
}

const REFERENCE = /^\$?([A-Za-z]{1,3})\$?(\d{1,10})$/;

/** Calls `onCell` for each cell that has a value. */
export class CellReader implements XmlVisitor {
  readonly #context: CellContext;
  readonly #onCell: (cell: WorksheetCell) => void;
  readonly #inline = new RichText();
  #row = 0;
  #column = -1;
  #attributes: Attributes = {};
  #stored: string | undefined;
  #formula: string | undefined;
  #formulaAttributes: Attributes = {};

  constructor(context: CellContext, onCell: (cell: WorksheetCell) => void) {
    this.#context = context;
    this.#onCell = onCell;
  }

  /** A row or a cell without a reference follows the previous one. */
  open(name: string, attributes: Attributes, parent: string): void {
    if (name === 'row' && parent === 'sheetData') {
      this.#row = Number(attributes.r) || this.#row + 1;
      this.#column = -1;
    } else if (name === 'c' && parent === 'row') {
      const position = attributes.r === undefined ? undefined : positionOf(attributes.r);
      this.#row = position?.row ?? this.#row;
      this.#column = position?.column ?? this.#column + 1;
      this.#attributes = attributes;
      this.#stored = undefined;
      this.#formula = undefined;
      this.#formulaAttributes = {};
    } else if (name === 'f' && parent === 'c') this.#formulaAttributes = attributes;
    else this.#inline.open(name);
  }

  close(name: string, text: string, parent: string): void {
    if (name === 'v' && parent === 'c') this.#stored = text;
    else if (name === 'f' && parent === 'c') this.#formula = text;
    else if (name === 'c' && parent === 'row') this.#emit();
    else this.#inline.close(name, text);
  }

  #emit(): void {
    const { s: style, t: type = 'n' } = this.#attributes;
    const format = this.#context.formats[Number(style ?? 0)];
    const stored = this.#stored?.trim() ?? '';
    const isCode = type === 'n' && format?.kind === 'code' && /^\d+$/.test(stored);
    const text = this.#text(type, stored);
    const value = isCode ? formatCode(stored, format) : this.#value(type, stored, format, text);
    const isKept = this.#context.keepsFormulas === true && this.#formula !== undefined;
    if ((value === null || value === '') && !isKept) return;
    const { t: formulaType, si: sharedId, ref = '', r1, r2 = '' } = this.#formulaAttributes;
    this.#onCell({
      row: this.#row,
      column: this.#column,
      value,
      type,
      style: Number(style ?? 0),
      stored,
      text,
      unpadded: isCode ? stored : undefined,
      ...describeNumber(value, format),
      formula: formulaType === 'dataTable' ? `TABLE(${r1},${r2})` : this.#formula,
      sharedId,
      filled: formulaType === 'array' || formulaType === 'dataTable' ? rangeOf(ref) : undefined,
      isDynamic: 'cm' in this.#attributes,
    });
  }

  #text(type: string, stored: string): string | undefined {
    const inline = this.#inline.take();
    if (inline !== '') return inline;
    if ((type === 'str' || type === 'inlineStr') && this.#stored !== undefined) return decodeText(this.#stored);
    return type === 's' && stored !== '' ? this.#sharedString(stored) : undefined;
  }

  #value(type: string, stored: string, format: NumberFormat, text: string | undefined): Cell {
    if (text !== undefined) return unescapeFormula(text);
    if (stored === '') return this.#formula === undefined ? null : NOT_CALCULATED;
    const timeFormat = format?.kind === 'code' || format?.kind === 'amount' ? undefined : format;
    switch (type) {
      case 'b':
        return isTrue(stored);
      case 'd':
        return fromIso(stored, timeFormat);
      case 'e':
        return stored;
      default: {
        const number = Number(stored);
        if (!Number.isFinite(number)) return stored;
        // A double would lose digits of a long integer.
        if (Math.abs(number) > Number.MAX_SAFE_INTEGER) return this.#context.roundsIntegers === true ? number : stored;
        return timeFormat === undefined ? number : fromSerial(number, timeFormat, this.#context.is1904);
      }
    }
  }

  #sharedString(index: string): string {
    const text = this.#context.strings[Number(index)];
    if (text === undefined)
      throw damaged(t.phrase('causeTextMissing', { cell: referenceOf({ row: this.#row, column: this.#column }) }));
    return text;
  }
}

/** An `xsd:boolean`. */
export function isTrue(text: string | undefined): boolean {
  return /^\s*(?:1|true)\s*$/i.test(text ?? '');
}

/** The position of a reference such as `B12`. */
export function positionOf(reference: string): Position | undefined {
  const [, letters, row] = REFERENCE.exec(reference) ?? [];
  return letters === undefined ? undefined : { row: Number(row), column: columnAt(letters.toUpperCase()) };
}

/** The range of a reference such as `A3:D9`. */
export function rangeOf(reference: string): Range | undefined {
  const [first, last] = reference.split(':').map(positionOf);
  return first && last && { first, last };
}
