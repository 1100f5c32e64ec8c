/** The value of one cell (OpenDocument 1.3, part 3, 19.389). */
import type { Cell } from '../../../shared/fields/cell.ts';
import { unescapeFormula } from '../../../shared/csv/formula-escape.ts';
import { isFormulaError } from '../sheet.ts';
import { fromDuration, fromIso, serialOf } from '../workbook/dates.ts';
import { NOT_CALCULATED, type GridCell } from '../workbook/grid.ts';
import type { Attributes } from '../workbook/package.ts';
import { isTrue } from '../xlsx/cells.ts';
import { describeNumber, formatCode, type NumberFormat } from '../xlsx/number-formats.ts';

export type CellValue = Pick<GridCell, 'value' | 'unpadded' | 'amountFormat' | 'display'>;

const NUMBERS = new Set(['float', 'percentage', 'currency']);

/** @param shown The text of the cell's paragraphs, or `undefined` if it has none. */
export function cellValue(attributes: Attributes, shown: string | undefined, format: NumberFormat): CellValue {
  const stored = attributes['office:value']?.trim() ?? '';
  const isCode = format?.kind === 'code' && attributes['office:value-type'] === 'float' && /^\d+$/.test(stored);
  if (isCode && !isError(attributes))
    return { value: formatCode(stored, format), unpadded: stored, amountFormat: undefined, display: undefined };
  const value =
    logicalResult(attributes, shown) ?? typedValue(attributes, stored, format) ?? textValue(attributes, shown);
  return { value, unpadded: undefined, ...describeNumber(value, format, shown) };
}

/** A date or a time is a serial number of days. `undefined` if the cell holds neither those nor a number. */
export function storedNumber(
  attributes: Attributes,
): { readonly serial: number; readonly isTime: boolean } | undefined {
  const type = isError(attributes) ? '' : (attributes['office:value-type'] ?? '');
  const isTemporal = type === 'date' || type === 'time';
  const stored = attributes[isTemporal ? `office:${type}-value` : 'office:value']?.trim() ?? '';
  if (stored === '' || !(isTemporal || NUMBERS.has(type))) return undefined;
  return { serial: isTemporal ? serialOf(stored, false) : Number(stored), isTime: type === 'time' };
}

function isError(attributes: Attributes): boolean {
  return attributes['calcext:value-type'] === 'error';
}

/** In a cell without a format, LibreOffice stores a formula's `TRUE` as the number 1, and shows it as a word. */
function logicalResult(attributes: Attributes, shown = ''): boolean | undefined {
  const stored = attributes['office:value'];
  const isLogical = 'table:formula' in attributes && (stored === '0' || stored === '1') && /^\p{L}+$/u.test(shown);
  return isLogical ? stored === '1' : undefined;
}

function typedValue(attributes: Attributes, stored: string, format: NumberFormat): Cell | undefined {
  const type = isError(attributes) ? '' : (attributes['office:value-type'] ?? '');
  if (NUMBERS.has(type) && stored !== '') {
    const number = Number(stored);
    // A double would lose digits of a long integer.
    return Number.isFinite(number) && Math.abs(number) <= Number.MAX_SAFE_INTEGER ? number : stored;
  }
  const text = attributes[`office:${type}-value`];
  if (text === undefined) return undefined;
  const timeFormat = format?.kind === 'code' || format?.kind === 'amount' ? undefined : format;
  // LibreOffice stores the number itself if a cell is only formatted as a truth value.
  if (type === 'boolean') return isTrue(text) || Math.abs(Number(text)) > 0;
  if (type === 'date') return fromIso(text, timeFormat);
  if (type === 'time') return fromDuration(text, timeFormat ?? { kind: 'duration', showsFractions: true });
  return text === '' ? undefined : unescapeFormula(text);
}

function textValue(attributes: Attributes, shown: string | undefined): Cell {
  if (isError(attributes)) return isFormulaError(shown) ? shown : '#VALUE!';
  if (shown !== undefined) return shown === '' ? null : unescapeFormula(shown);
  return attributes['table:formula'] !== undefined && attributes['office:string-value'] === undefined
    ? NOT_CALCULATED
    : null;
}
