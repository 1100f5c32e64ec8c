/** Writes a table as a streamed XLSX file. Strings are inline, because a shared string table would hold all of them in memory. */
import { constants } from 'node:zlib';
import { ApiError } from '../../../contract/api-error.ts';
import { createYielder } from '../../../base/engine/backoff.ts';
import { writeZip, type ZipFile } from '../../../base/formats/zip-writer.ts';
import { inChunks } from '../chunks.ts';
import { escapeInWorkbook } from '../formula-escape.ts';
import { CalendarDate, cellToText, type Cell } from '../../../shared/fields/cell.ts';
import { symbolOf } from '../columns/currencies.ts';
import { CELL_CHARS_MAX, columnLetters, type AmountFormat, type Rows } from '../sheet.ts';
import { t } from '../../../shared/messages/sheets.ts';
import { dateMs, DAY_MS, timePart } from '../../../shared/time-of-day.ts';

/** Spreadsheets disagree on the serial numbers of earlier dates, so those are written as text. */
const FIRST_DATE = '1900-03-01';
const SERIAL_ZERO_MS = Date.UTC(1899, 11, 30);
/** The earliest date of a zip archive. Equal tables thus give equal files. */
const MODIFIED_MS = Date.UTC(1980, 0, 1);

const DECLARATION = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n';
const SCHEMAS = 'http://schemas.openxmlformats.org';
const MAIN = `${SCHEMAS}/spreadsheetml/2006/main`;
const RELATIONSHIPS = `${SCHEMAS}/officeDocument/2006/relationships`;
const PART_TYPE = 'application/vnd.openxmlformats-officedocument.spreadsheetml';
const SHEET_PART = 'xl/worksheets/sheet1.xml';

/** Indexes into `cellXfs`. With the text format (49), a cell stays text when it is edited. */
const TEXT_STYLE = 1;
const DATE_STYLE = 2;
const FIRST_AMOUNT_STYLE = 3;
const MINUTES_CODE = 'yyyy-mm-dd hh:mm';
const SECONDS_CODE = 'yyyy-mm-dd hh:mm:ss';
const FIRST_CUSTOM_FORMAT = 164;
/** In characters. A spreadsheet shows `###` for a formatted number that is wider than its column. */
const AMOUNT_WIDTH = 16;
const TIME_WIDTH = 20;

const FIXED_PARTS = {
  '[Content_Types].xml':
    `<Types xmlns="${SCHEMAS}/package/2006/content-types">` +
    '<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>' +
    '<Default Extension="xml" ContentType="application/xml"/>' +
    `<Override PartName="/xl/workbook.xml" ContentType="${PART_TYPE}.sheet.main+xml"/>` +
    `<Override PartName="/xl/styles.xml" ContentType="${PART_TYPE}.styles+xml"/>` +
    `<Override PartName="/${SHEET_PART}" ContentType="${PART_TYPE}.worksheet+xml"/>` +
    '</Types>',
  '_rels/.rels': relationships({ officeDocument: 'xl/workbook.xml' }),
  'xl/_rels/workbook.xml.rels': relationships({ worksheet: 'worksheets/sheet1.xml', styles: 'styles.xml' }),
  'xl/workbook.xml':
    `<workbook xmlns="${MAIN}" xmlns:r="${RELATIONSHIPS}">` +
    '<bookViews><workbookView/></bookViews><sheets><sheet name="Sheet1" sheetId="1" r:id="rId1"/></sheets>' +
    '</workbook>',
};

const FROZEN_HEADING =
  '<sheetViews><sheetView workbookViewId="0"><pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews>';

/** The styles of a column's numbers, and of its dates with a time of day. */
interface ColumnStyles {
  readonly amount?: number | undefined;
  readonly time?: number | undefined;
}

interface Size {
  /** Such as `A1:C20`. */
  readonly range: string;
  readonly width: number;
}

/** @throws ApiError `VALUE_TOO_LARGE`, before the first chunk. */
export async function* writeWorkbook(rows: Rows): AsyncGenerator<Uint8Array, void> {
  const { range, width, timeCodes } = await survey(rows);
  const byColumn = (rows.formats ?? []).map((format) => format && amountCode(format));
  const codes = [...new Set([...byColumn, ...timeCodes].filter((code) => code !== undefined))];
  const styleOf = (code: string | undefined): number | undefined =>
    code === undefined ? undefined : FIRST_AMOUNT_STYLE + codes.indexOf(code);
  const styles = Array.from({ length: Math.max(byColumn.length, timeCodes.length) }, (_, at) => ({
    amount: styleOf(byColumn[at]),
    time: styleOf(timeCodes[at]),
  }));
  const parts = { ...FIXED_PARTS, 'xl/styles.xml': stylesXml(codes) };
  const partAt = (path: string, content: ZipFile['content']): ZipFile => ({ path, modifiedMs: MODIFIED_MS, content });
  const files = Object.entries(parts).map(([path, xml]) => partAt(path, Buffer.from(DECLARATION + xml)));
  files.push(partAt(SHEET_PART, inChunks(sheetXml(rows, { range, width }, styles))));
  yield* writeZip(files, () => constants.Z_DEFAULT_COMPRESSION);
}

/** @param codes The number formats of the styles from `FIRST_AMOUNT_STYLE` on. */
function stylesXml(codes: readonly string[]): string {
  const custom = ['yyyy-mm-dd', ...codes].map(
    (code, at) => `<numFmt numFmtId="${FIRST_CUSTOM_FORMAT + at}" formatCode="${code.replaceAll('"', '&quot;')}"/>`,
  );
  const ids = [0, 49, ...custom.map((_, at) => FIRST_CUSTOM_FORMAT + at)];
  return (
    `<styleSheet xmlns="${MAIN}">` +
    `<numFmts count="${custom.length}">${custom.join('')}</numFmts>` +
    '<fonts count="1"><font><sz val="12"/><name val="Calibri"/><family val="2"/></font></fonts>' +
    '<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>' +
    '<borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>' +
    '<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>' +
    `<cellXfs count="${ids.length}">${ids.map((format) => `<xf numFmtId="${format}" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/>`).join('')}</cellXfs>` +
    '<cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles>' +
    '</styleSheet>'
  );
}

function amountCode({ decimals = 0, currency }: AmountFormat): string {
  const digits = `#,##0${decimals === 0 ? '' : '.'}${'0'.repeat(decimals)}`;
  if (currency === undefined) return digits;
  const symbol = symbolOf(currency);
  return symbol === undefined ? `${digits}\\ [$${currency}]` : `"${symbol}"${digits}`;
}

function relationships(targets: Readonly<Record<string, string>>): string {
  const entries = Object.entries(targets).map(
    ([type, target], at) => `<Relationship Id="rId${at + 1}" Type="${RELATIONSHIPS}/${type}" Target="${target}"/>`,
  );
  return `<Relationships xmlns="${SCHEMAS}/package/2006/relationships">${entries.join('')}</Relationships>`;
}

/**
 * Checks that each text fits into a cell.
 * @returns The table's size, and by column the number format that its times need.
 */
async function survey(rows: Rows): Promise<Size & { timeCodes: readonly (string | undefined)[] }> {
  const timeCodes: (string | undefined)[] = [];
  const giveWay = createYielder();
  let height = 0;
  let width = 1;
  for (const row of rows) {
    await giveWay();
    height += 1;
    width = Math.max(width, row.length);
    for (const [at, cell] of row.entries()) {
      if (cell instanceof CalendarDate && timePart(cell.iso) !== '' && timeCodes[at] !== SECONDS_CODE)
        timeCodes[at] = dateMs(cell.iso) % 60_000 === 0 ? MINUTES_CODE : SECONDS_CODE;
      const chars = typeof cell === 'string' ? escapeInWorkbook(cell).length : 0;
      if (chars > CELL_CHARS_MAX)
        throw new ApiError(
          'VALUE_TOO_LARGE',
          t.phrase('cellTooLong', { max: String(CELL_CHARS_MAX), count: String(chars) }),
        );
    }
  }
  return { range: `A1:${columnLetters(width - 1)}${height}`, width, timeCodes };
}

function* sheetXml(rows: Rows, { range, width }: Size, styles: readonly ColumnStyles[]): Generator<string, void> {
  const widths = styles.flatMap(({ amount, time }, at) =>
    (amount ?? time) === undefined
      ? []
      : `<col min="${at + 1}" max="${at + 1}" width="${time === undefined ? AMOUNT_WIDTH : TIME_WIDTH}" customWidth="1"/>`,
  );
  if (rows.hasBases === true) widths.push(`<col min="${width}" max="${width}" width="${AMOUNT_WIDTH}" hidden="1"/>`);
  const columns = widths.length === 0 ? '' : `<cols>${widths.join('')}</cols>`;
  yield `${DECLARATION}<worksheet xmlns="${MAIN}"><dimension ref="${range}"/>${FROZEN_HEADING}${columns}<sheetData>`;
  let number = 0;
  for (const row of rows) {
    number += 1;
    yield `<row r="${number}">${row.map((cell, at) => (cell === null ? '' : cellXml(cell, columnLetters(at) + String(number), styles[at]))).join('')}</row>`;
  }
  yield '</sheetData></worksheet>';
}

function cellXml(cell: NonNullable<Cell>, reference: string, { amount, time = DATE_STYLE }: ColumnStyles = {}): string {
  const style = amount === undefined ? '' : ` s="${amount}"`;
  if (typeof cell === 'number' && Number.isFinite(cell)) return `<c r="${reference}"${style}><v>${cell}</v></c>`;
  if (typeof cell === 'boolean') return `<c r="${reference}" t="b"><v>${Number(cell)}</v></c>`;
  // A serial number would round fractions of a second.
  if (cell instanceof CalendarDate && cell.iso >= FIRST_DATE && !cell.iso.includes('.')) {
    const serial = (dateMs(cell.iso) - SERIAL_ZERO_MS) / DAY_MS;
    return `<c r="${reference}" s="${timePart(cell.iso) === '' ? DATE_STYLE : time}"><v>${serial}</v></c>`;
  }
  if (cell === '') return `<c r="${reference}" s="${TEXT_STYLE}"/>`;
  const text = escapeInWorkbook(cellToText(cell));
  const space = /\s/.test(text) ? ' xml:space="preserve"' : '';
  return `<c r="${reference}" s="${TEXT_STYLE}" t="inlineStr"><is><t${space}>${escaped(text)}</t></is></c>`;
}

/**
 * XML cannot hold control characters or lone surrogates. A workbook writes them as `_x000B_`, and escapes
 * the first `_` of text that has this form (ECMA-376, part 1, 22.9.2.19).
 */
function escaped(text: string): string {
  return text
    .replace(
      /_(?=x[0-9A-Fa-f]{4}_)|[\0-\x08\x0b-\x1f\ufffe\uffff\p{Surrogate}]/gu,
      (character) => `_x${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}_`,
    )
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}
