/**
 * Converts between the notation of records and that of the clipboard. A spreadsheet copies cells as it displays them,
 * in its own locale:
 *
 *     1.250,50      1250.50
 *     1.250         1250 in German, 1.250 in English
 *     02/03/2026    2026-03-02, or 2026-02-03 in a month-first locale
 */
import type { ColumnSpec } from '../../../main/contract/index.ts';
import { columnTypeOf } from '../../../main/shared/fields/column-types.ts';
import type { Notation, PastedNotation } from '../../../main/shared/fields/kind.ts';
import { kindNamed } from '../../../main/shared/fields/kinds.ts';
import { t } from '../../../main/shared/fields/messages.ts';
import { PLAIN_NOTATION, systemNotation } from '../../../main/shared/fields/notation.ts';
import { fieldPlainText, type RecordField } from '../../../main/shared/fields/record.ts';
import { withoutTime, YEAR_LAST } from '../../../main/shared/fields/spellings.ts';
import { readValue, valueJson, type ValueContext } from '../../../main/shared/meaning/values.ts';
import { decimalMarkIn } from '../../../main/shared/merge/amounts.ts';
import type { Block } from '../../ui/platform/clipboard-cells.ts';
import { OWN_CELLS } from '../../ui/platform/clipboard-blocks.ts';
import { editorText, kindIn, type CellKind, type TypedTable } from './cell-edit.ts';

/**
 * Converts a pasted cell to input for a field of this kind.
 * @param at The cell's column in the block.
 */
export type PasteConverter = (cell: string, kind: CellKind, at: number) => string;

const PLAIN_DECIMAL = /^-?\d+\.\d+$/;
const THOUSANDS_AND_COMMA = /\d\.\d{3},\d/;

/** Matches the HTML that a spreadsheet copies along with the text. Google Sheets omits `<table>` for a single cell. */
const SPREADSHEET_HTML = /<table|data-sheets-/i;

interface ColumnNotation extends PastedNotation {
  /** The parts that the cells reveal. */
  readonly revealed: ValueContext['notation'];
}

/** @param warn Called for the first ambiguous cell of each declared column. */
export function pasteConverter(
  data: Pick<DataTransfer, 'types' | 'getData'> | null,
  block: Block,
  local = systemNotation(),
  warn?: (message: string) => void,
): PasteConverter {
  if (data === null) return (cell) => cell;
  if (data.types.includes(OWN_CELLS))
    return (cell, kind) => (typeof kind === 'object' ? translated(cell, kind, PLAIN_NOTATION, local) : cell);
  // Other text may come from a program, which writes numbers as JSON does.
  const isFormatted = SPREADSHEET_HTML.test(data.getData('text/html'));
  // Each column has its own notation, so that a version or a date such as 24.12 does not affect other columns.
  const notations = new Map<number, ColumnNotation>();
  const warned = new Set<number>();
  const notationAt = (at: number): ColumnNotation => {
    const notation =
      notations.get(at) ??
      notationOf(
        block.map((cells) => cells[at] ?? ''),
        local,
        isFormatted,
      );
    notations.set(at, notation);
    return notation;
  };
  return (cell, kind, at) => {
    const notation = notationAt(at);
    if (typeof kind !== 'object') return kindNamed(kind).fromClipboard?.(cell.trim(), notation) ?? cell;
    const isJson = !notation.isFormatted && PLAIN_DECIMAL.test(cell.trim());
    const input = translated(cell, kind, isJson ? PLAIN_NOTATION : notation, local);
    // A column with decimal commas contradicts the reading as JSON.
    const known = isJson && notation.decimalMark === ',' ? {} : notation.revealed;
    const value = warned.has(at) ? undefined : assumedValue(cell, input, kind, known, local);
    if (value !== undefined) {
      warned.add(at);
      warn?.(t('cellAssumed', { cell: cell.trim(), column: kind.label, value }));
    }
    return input;
  };
}

/** The displayed value of `input`, if the pasted cell has another reading too. */
function assumedValue(
  cell: string,
  input: string,
  spec: ColumnSpec,
  known: ValueContext['notation'],
  local: Notation,
): string | undefined {
  if (!('readings' in readValue(cell, spec, { notation: known }))) return undefined;
  const json = valueJson(input, spec, { notation: local });
  return json && columnTypeOf(spec).format(JSON.parse(json));
}

/** Rewrites a number or a date of a declared column in another notation. */
function translated(cell: string, spec: ColumnSpec, from: Notation, to: Notation): string {
  const { filter } = columnTypeOf(spec);
  const written = filter === 'values' || cell.trim() === '' ? undefined : valueJson(cell, spec, { notation: from });
  if (written === undefined) return cell;
  return filter === 'days' ? String(JSON.parse(written)) : written.replace('.', to.decimalMark);
}

/** Converts pasted rows for new records. The first cell, the name, stays unchanged. */
export function asRecords(block: Block, convert: PasteConverter, table: TypedTable): Block {
  const kinds = table.columns.map(({ name }) => kindIn(table, name));
  return block.map((cells) => cells.map((cell, at) => (at === 0 ? cell : convert(cell, kinds[at] ?? 'text', at))));
}

/** A field as a spreadsheet in the system's locale expects it on the clipboard. */
export function clipboardText(field: RecordField | undefined, local = systemNotation()): string {
  return (field && kindNamed(field.kind).toClipboard?.(fieldPlainText(field), local)) ?? editorText(field);
}

/** Infers the notation from the cells of a column. `local` fills in what they do not reveal. */
function notationOf(cells: readonly string[], local: Notation, isFormatted: boolean): ColumnNotation {
  const dates = cells.map((cell) => YEAR_LAST.exec(withoutTime(cell.trim())) ?? []);
  const isDay = (group: 1 | 3): boolean => dates.some((date) => Number(date[group]) > 12);
  const mark = decimalMarkIn(cells);
  return {
    revealed: { decimalMark: mark, isMonthFirst: isDay(1) === isDay(3) ? undefined : isDay(3) },
    decimalMark: mark ?? local.decimalMark,
    // A cell such as `2.500,50` shows that dots separate thousands in this column.
    isFormatted: isFormatted || (mark === ',' && cells.some((cell) => THOUSANDS_AND_COMMA.test(cell))),
    isMonthFirst: !isDay(1) && (isDay(3) || local.isMonthFirst),
  };
}
