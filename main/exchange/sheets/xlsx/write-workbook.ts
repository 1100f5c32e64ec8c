/** Writes a table as a streamed XLSX file. Strings are inline, because a shared string table would hold all of them in memory. */
import { constants } from 'node:zlib';
import { writeZip, type ZipFile } from '../../../base/formats/zip-writer.ts';
import { inChunks } from '../chunks.ts';
import { escapeInWorkbook } from '../../../shared/csv/formula-escape.ts';
import { CalendarDate, cellToText, type Cell } from '../../../shared/fields/cell.ts';
import { columnLetters } from '../../../shared/csv/column-letters.ts';
import { type Rows } from '../sheet.ts';
import { countLines, DATE_CODE, GENERAL_CODE, layOutSheet, type SheetLayout, TEXT_CODE } from './sheet-layout.ts';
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

/** Indexes into `cellXfs`. Each custom number format adds a style. */
const STYLES = { general: 0, text: 1, wrapped: 2, heading: 3, firstCustom: 4 };
const TEXT_FORMAT = 49;
const FIRST_CUSTOM_FORMAT = 164;
/** Programs find the sheet by this name. */
const DEFAULT_NAME = 'Sheet1';
const NAME_CHARS_MAX = 31;
const LINE_HEIGHT_PT = 16;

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
};

const FROZEN_HEADING =
  '<sheetViews><sheetView workbookViewId="0"><pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews>';

/** The index of the style that has a number format. */
type StyleOf = (code: string) => number;

/**
 * @param title Names the sheet, and adds a bold heading and a filter. The filter covers all columns, so that a sort
 *   moves the ids with their rows.
 * @throws ApiError `VALUE_TOO_LARGE`, before the first chunk.
 */
export async function* writeWorkbook(rows: Rows, title?: string): AsyncGenerator<Uint8Array, void> {
  const layout = await layOutSheet(rows);
  const used = new Set([DATE_CODE, ...layout.columns.flatMap(({ numberCode, dateCode }) => [numberCode, dateCode])]);
  const codes = [...used].filter((code) => code !== GENERAL_CODE);
  const styleOf: StyleOf = (code) =>
    code === GENERAL_CODE
      ? STYLES.general
      : code === TEXT_CODE
        ? STYLES.text
        : STYLES.firstCustom + codes.indexOf(code);
  const parts = { ...FIXED_PARTS, 'xl/workbook.xml': workbookXml(layout, title), 'xl/styles.xml': stylesXml(codes) };
  const partAt = (path: string, content: ZipFile['content']): ZipFile => ({ path, modifiedMs: MODIFIED_MS, content });
  const files = Object.entries(parts).map(([path, xml]) => partAt(path, Buffer.from(DECLARATION + xml)));
  files.push(partAt(SHEET_PART, inChunks(sheetXml(rows, layout, styleOf, title !== undefined))));
  yield* writeZip(files, () => constants.Z_DEFAULT_COMPRESSION);
}

function workbookXml(layout: SheetLayout, title: string | undefined): string {
  const name = escaped(sheetName(title ?? '')).replaceAll('"', '&quot;');
  const filtered = `'${name.replaceAll("'", "''")}'!${rangeOf(layout).replaceAll(/[A-Z]+|\d+/g, '$$$&')}`;
  const filter = `<definedName name="_xlnm._FilterDatabase" localSheetId="0" hidden="1">${filtered}</definedName>`;
  return (
    `<workbook xmlns="${MAIN}" xmlns:r="${RELATIONSHIPS}">` +
    `<bookViews><workbookView/></bookViews><sheets><sheet name="${name}" sheetId="1" r:id="rId1"/></sheets>` +
    `${title === undefined ? '' : `<definedNames>${filter}</definedNames>`}</workbook>`
  );
}

/** Excel refuses a long name, some punctuation and an apostrophe at either end, and reserves "History". */
function sheetName(title: string): string {
  const name = title
    .replaceAll(/[\s\p{Cc}:\\/?*[\]]+/gu, ' ')
    .slice(0, NAME_CHARS_MAX)
    .replaceAll(/^[ ']+|[ '\p{Surrogate}]+$/gu, '');
  return name.replace(/^history$/i, '$&_') || DEFAULT_NAME;
}

/** Such as `A1:C20`. */
function rangeOf({ columns, height }: SheetLayout): string {
  return `A1:${columnLetters(Math.max(0, columns.length - 1))}${height}`;
}

/** @param codes The custom number formats. */
function stylesXml(codes: readonly string[]): string {
  const custom = codes.map(
    (code, at) => `<numFmt numFmtId="${FIRST_CUSTOM_FORMAT + at}" formatCode="${code.replaceAll('"', '&quot;')}"/>`,
  );
  const style = (format: number, { font = 0, wrap = 0 } = {}): string =>
    `<xf numFmtId="${format}" fontId="${font}" fillId="0" borderId="0" xfId="0" applyNumberFormat="1" applyFont="1" applyAlignment="1">` +
    `<alignment vertical="top" wrapText="${wrap}"/></xf>`;
  const styles = [
    style(0),
    style(TEXT_FORMAT),
    style(TEXT_FORMAT, { wrap: 1 }),
    style(TEXT_FORMAT, { font: 1 }),
    ...codes.map((_, at) => style(FIRST_CUSTOM_FORMAT + at)),
  ];
  const typeface = '<sz val="12"/><name val="Calibri"/><family val="2"/>';
  return (
    `<styleSheet xmlns="${MAIN}">` +
    `<numFmts count="${custom.length}">${custom.join('')}</numFmts>` +
    `<fonts count="2"><font>${typeface}</font><font><b/>${typeface}</font></fonts>` +
    '<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>' +
    '<borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>' +
    '<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>' +
    `<cellXfs count="${styles.length}">${styles.join('')}</cellXfs>` +
    '<cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles>' +
    '</styleSheet>'
  );
}

function relationships(targets: Readonly<Record<string, string>>): string {
  const entries = Object.entries(targets).map(
    ([type, target], at) => `<Relationship Id="rId${at + 1}" Type="${RELATIONSHIPS}/${type}" Target="${target}"/>`,
  );
  return `<Relationships xmlns="${SCHEMAS}/package/2006/relationships">${entries.join('')}</Relationships>`;
}

function* sheetXml(rows: Rows, layout: SheetLayout, styleOf: StyleOf, hasFilter: boolean): Generator<string, void> {
  const range = rangeOf(layout);
  const columns = layout.columns.map(({ width, emptyCode }, at, { length }) => {
    const hidden = rows.hasBases === true && at === length - 1 ? ' hidden="1"' : '';
    return `<col min="${at + 1}" max="${at + 1}" width="${width}" style="${styleOf(emptyCode)}" customWidth="1"${hidden}/>`;
  });
  yield `${DECLARATION}<worksheet xmlns="${MAIN}"><dimension ref="${range}"/>${FROZEN_HEADING}`;
  yield `<sheetFormatPr defaultRowHeight="${LINE_HEIGHT_PT}"/><cols>${columns.join('')}</cols><sheetData>`;
  let number = 0;
  for (const row of rows) {
    number += 1;
    const isBold = hasFilter && number === 1;
    const cells = layout.columns.map((column, at) => {
      const cell = row[at] ?? null;
      const reference = columnLetters(at) + String(number);
      if (cell === null) return '';
      return isBold ? textXml(cellToText(cell), reference, STYLES.heading) : cellXml(cell, reference, column, styleOf);
    });
    // LibreOffice does not fit a row to its wrapped text when it opens the file.
    const lines = Math.max(...row.map(countLines));
    const height = lines > 1 ? ` ht="${lines * LINE_HEIGHT_PT}" customHeight="1"` : '';
    yield `<row r="${number}"${height}>${cells.join('')}</row>`;
  }
  yield `</sheetData>${hasFilter ? `<autoFilter ref="${range}"/>` : ''}</worksheet>`;
}

function cellXml(cell: Cell, reference: string, column: SheetLayout['columns'][number], styleOf: StyleOf): string {
  if (typeof cell === 'number' && Number.isFinite(cell))
    return `<c r="${reference}" s="${styleOf(column.numberCode)}"><v>${cell}</v></c>`;
  if (typeof cell === 'boolean') return `<c r="${reference}" s="${STYLES.general}" t="b"><v>${Number(cell)}</v></c>`;
  // A serial number would round fractions of a second.
  if (cell instanceof CalendarDate && cell.iso >= FIRST_DATE && !cell.iso.includes('.')) {
    const serial = (dateMs(cell.iso) - SERIAL_ZERO_MS) / DAY_MS;
    const style = styleOf(timePart(cell.iso) === '' ? DATE_CODE : column.dateCode);
    return `<c r="${reference}" s="${style}"><v>${serial}</v></c>`;
  }
  const text = cellToText(cell);
  return textXml(text, reference, countLines(text) > 1 ? STYLES.wrapped : STYLES.text);
}

function textXml(text: string, reference: string, style: number): string {
  if (text === '') return `<c r="${reference}" s="${style}"/>`;
  const space = /\s/.test(text) ? ' xml:space="preserve"' : '';
  return `<c r="${reference}" s="${style}" t="inlineStr"><is><t${space}>${escaped(escapeInWorkbook(text))}</t></is></c>`;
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
