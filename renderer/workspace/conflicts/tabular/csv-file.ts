/** Splits a CSV file into rows that keep their source text, and writes merged rows in the file's own format. */
import { csvRows } from '../../../../main/shared/csv/csv-rows.ts';
import { fileSeparator } from '../../../../main/shared/csv/separator.ts';
import { BYTE_ORDER_MARK } from '../../../../main/shared/merge/json-source.ts';
import type { Column } from '../../../../main/shared/merge/versions.ts';
import type { Row } from './row-origins.ts';

export interface SourceRow extends Row {
  readonly written: string;
  readonly values: readonly string[];
  /** Each cell as it is written, with its quotes. */
  readonly sources: readonly string[];
  readonly lineEnd: string;
  readonly hasStrayQuote: boolean;
}

export interface WrittenCell {
  readonly value: string;
  /** The value with its quotes. */
  readonly source: string;
}

export interface CsvFormat {
  readonly separator: string;
  readonly lineEnd: string;
  readonly hasByteOrderMark: boolean;
  readonly hasFinalLineEnd: boolean;
}

/** The table around some rows. */
export interface CsvEnclosure {
  readonly is: 'csv';
  readonly separator: string;
  /** Empty unless the rows are below the header. */
  readonly headings: readonly string[];
}

const TITLE_ROWS_MAX = 10;

export function formatOf({ value, contentType }: Column): CsvFormat {
  const text = withoutMark(value);
  const separator = fileSeparator(text, contentType);
  const [first] = csvRows(text, separator);
  return {
    separator,
    lineEnd: lineEndAt(text, first?.ends.at(-1) ?? 0) || '\n',
    hasByteOrderMark: text !== value,
    hasFinalLineEnd: text === '' || /[\r\n]$/.test(text),
  };
}

export function sourceRows(file: string, separator: string): readonly SourceRow[] {
  const text = withoutMark(file);
  let start = 0;
  return Array.from(csvRows(text, separator), ({ cells: written, ends, hasStrayQuote }) => {
    const sources = ends.map((end, column) => text.slice((ends[column - 1] ?? start - 1) + 1, end));
    const end = ends.at(-1) ?? start;
    const lineEnd = lineEndAt(text, end);
    start = end + lineEnd.length;
    const values = written.map((value) => value.replaceAll('\r\n', '\n'));
    const row = cellsOf(values);
    return { ...row, written: row.content, values, sources, lineEnd, hasStrayQuote };
  });
}

export function cellsOf(values: readonly string[]): Row {
  const cells = new Map<string, string>();
  for (const [column, value] of values.entries()) if (value !== '') cells.set(String(column), value);
  return { content: JSON.stringify(values), cells, name: values[0]?.trim() ?? '' };
}

export function writtenCell({ values, sources }: SourceRow, column: number): WrittenCell {
  return { value: values[column] ?? '', source: sources[column] ?? '' };
}

/** @param isQuoted Also quotes a value that needs no quotes. */
export function cellSource(value: string, separator: string, isQuoted = false): string {
  return isQuoted || value.includes(separator) || /["\r\n]/.test(value) ? `"${value.replaceAll('"', '""')}"` : value;
}

/** The source text of each row, with its line ending. */
export function splitRows(text: string, separator: string): readonly string[] {
  return sourceRows(text, separator).map(({ sources, lineEnd }) => sources.join(separator) + lineEnd);
}

/** The first row that is mostly filled. A title or the names of column groups may stand above it. */
export function headerOf<R extends SourceRow>(rows: readonly R[]): R | undefined {
  return (
    rows.slice(0, TITLE_ROWS_MAX).find(({ cells, values }) => cells.size > Math.max(1, values.length / 2)) ?? rows[0]
  );
}

/** A row within a passage, which always ends in a line feed. */
export function passageLine(sources: readonly string[], separator: string, lineEnd: string): string {
  return sources.join(separator) + (lineEnd === '\r' ? '\n' : lineEnd);
}

/** Turns the text of merged passages into the file. */
export function fileText(text: string, { separator, lineEnd, hasByteOrderMark, hasFinalLineEnd }: CsvFormat): string {
  const rows =
    lineEnd === '\r'
      ? splitRows(text, separator)
          .map((row) => row.replace(/\n$/, lineEnd))
          .join('')
      : text;
  return (hasByteOrderMark ? BYTE_ORDER_MARK : '') + (hasFinalLineEnd ? rows : rows.replace(/\r?\n$|\r$/, ''));
}

function withoutMark(text: string): string {
  return text.startsWith(BYTE_ORDER_MARK) ? text.slice(BYTE_ORDER_MARK.length) : text;
}

function lineEndAt(text: string, at: number): string {
  return text.startsWith('\r\n', at) ? '\r\n' : text.charAt(at);
}
