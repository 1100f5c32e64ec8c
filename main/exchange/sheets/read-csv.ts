/** Reads CSV and TSV, whether typed by hand or saved by Excel, LibreOffice or Google Sheets. */
import { ApiError } from '../../contract/api-error.ts';
import { isMostlyText, readText } from '../../base/formats/charset.ts';
import { essenceOf } from '../../shared/content-type.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import { csvRows, LINE_END } from '../../shared/csv/csv-rows.ts';
import { unescapeFormula } from '../../shared/csv/formula-escape.ts';
import { asciiTableRows } from './ascii-table.ts';
import { findQuotedRows } from './quoted-rows.ts';
import {
  detectSeparator,
  SAMPLE_CHARS,
  sampleRows,
  SEPARATOR_LINE,
  TAB,
  TAB_TYPE,
} from '../../shared/csv/separator.ts';
import type { Sheet } from './sheet.ts';
import { t } from '../../shared/messages/sheets.ts';
import { parseJson } from '../../base/formats/parse.ts';

/** Signatures of other formats that programs save under a spreadsheet's extension, with their error messages. */
const OTHER_FORMATS = [
  // A heading such as `<name>` followed by a separator is CSV, even if later cells contain HTML.
  [
    /^\s*<(?:!doctype html|html[\s>]|\?xml\s|(?![^<>]*>(?:[,;|]|\t(?!\s*<t[rdh][\s>])))[^]*<\/t(?:able|r|d)>)/i,
    'isWebPage',
  ],
  [/^%PDF-/, 'isPdf'],
  [/^\{\\rtf/, 'isRtf'],
] as const;
const JSON_START = /^\s*(?:\{\s*"|\[\s*[[{])/;
const OPENING_FENCE = /^\s*(`{3,})\w* *\r?\n/;

export interface CsvOptions {
  /** The user has said that the table has no headings, so a single cell of JSON is a row. */
  readonly isHeadless?: boolean;
  /** Overrides the separator that the file or its content type declares. */
  readonly separator?: string | undefined;
  readonly splitsQuotedRows?: boolean;
  /** Keeps the apostrophe that an export puts before a formula. */
  readonly keepsEscapes?: boolean;
  /** Reading stops after the row that exceeds this number of filled cells, or of filled rows. */
  readonly limit?: { readonly cells: number; readonly rows: number };
}

/** @throws ApiError `BAD_REQUEST` if the file is binary, HTML, JSON, PDF or RTF. */
export async function readCsv(bytes: Uint8Array, contentType: string, options: CsvOptions = {}): Promise<Sheet> {
  // Ignores a non-text media type: with Excel installed, browsers label CSV as a workbook, and programs save text as
  // XLS.
  const reading = readText(
    bytes,
    /^\s*text\//i.test(contentType) ? contentType : contentType.replace(/^[^;]*/, 'text/csv'),
  );
  if (reading === undefined) throw new ApiError('BAD_REQUEST', t.phrase('notText'));
  const [, other] = OTHER_FORMATS.find(([begin]) => begin.test(reading.value)) ?? [];
  if (other !== undefined) throw new ApiError('BAD_REQUEST', t.phrase(other));
  const content = unfenced(withoutEndMark(reading.value));
  const declared = SEPARATOR_LINE.exec(content);
  const text = content.slice(declared?.[0].length ?? 0);
  const { charset, isGuess } = reading;
  const garbled = isGuess && !isMostlyText(content) ? { isGarbled: true as const } : {};
  const encoding = charset === 'utf-8' ? {} : { encoding: { charset, isGuess }, ...garbled };
  const named = options.separator ?? declared?.[1] ?? (essenceOf(contentType) === TAB_TYPE ? TAB : undefined);
  const drawn = named === undefined ? asciiTableRows(text) : undefined;
  if (drawn !== undefined)
    return { rows: drawn.map((cells, at) => ({ number: at + 1, cells })), isTyped: false, ...encoding };
  const { separator, isAmbiguous } =
    named === undefined ? detectSeparator(text) : { separator: named, isAmbiguous: false };
  refuseJson(content, separator, options.isHeadless === true);
  const rows = await splitRows(text, separator, { ...options, separator: named });
  return { ...rows, isTyped: false, separator, isSeparatorAmbiguous: isAmbiguous, ...encoding };
}

async function splitRows(
  text: string,
  separator: string,
  options: CsvOptions,
): Promise<Pick<Sheet, 'rows' | 'strayQuotes' | 'quotedRows'>> {
  const rows: (readonly string[])[] = [];
  const strayQuotes: number[] = [];
  const giveWay = createYielder();
  const left = options.limit && { ...options.limit };
  for (const { cells, hasStrayQuote } of csvRows(text, separator, isSpaced(text, separator))) {
    await giveWay();
    rows.push(options.keepsEscapes === true ? cells : cells.map(unescapeFormula));
    if (hasStrayQuote) strayQuotes.push(rows.length);
    if (left === undefined) continue;
    const filled = cells.filter((cell) => cell !== '').length;
    left.cells -= filled;
    left.rows -= Math.sign(filled);
    if (left.cells < 0 || left.rows < 0) break;
  }
  const quoted = await findQuotedRows(rows, separator, options.separator !== undefined);
  if (options.splitsQuotedRows === true) for (const [at, cells] of quoted) rows[at] = cells.map(unescapeFormula);
  return {
    rows: rows.map((cells, at) => ({ number: at + 1, cells })),
    ...(strayQuotes.length > 0 && { strayQuotes }),
    ...(quoted.size > 0 && { quotedRows: [...quoted.keys()].map((at) => at + 1) }),
  };
}

function refuseJson(text: string, separator: string, isHeadless: boolean): void {
  if (!JSON_START.test(text) || parseJson(text) === undefined) return;
  if (!isHeadless || sampleRows(text.trim(), separator).flat().length > 1)
    throw new ApiError('BAD_REQUEST', t.phrase('isJson'));
}

/** DOS programs end a file with Ctrl+Z, and some fill its last block with that character. */
function withoutEndMark(text: string): string {
  let end = text.length;
  while (text[end - 1] === '\x1a') end -= 1;
  return text.slice(0, end);
}

/** A table copied from a chat or a Markdown page may have a code fence around it. */
function unfenced(text: string): string {
  const [opening, fence] = OPENING_FENCE.exec(text) ?? [];
  if (opening === undefined || fence === undefined) return text;
  const rest = text.slice(opening.length).trimEnd();
  return rest.endsWith(`\n${fence}`) ? rest.slice(0, -fence.length) : text;
}

/** Whether a space follows each separator, as in a hand-typed table. That space is not part of the value. */
function isSpaced(text: string, separator: string): boolean {
  const head =
    text
      .slice(0, SAMPLE_CHARS)
      .split(LINE_END)
      .find((line) => line.includes(separator)) ?? '';
  const [, ...later] = head.split(separator);
  return later.length > 0 && later.every((cell) => cell.startsWith(' '));
}
