/** Detects the character between the cells of a text file. */
import { essenceOf } from '../content-type.ts';
import { readAmount } from '../merge/amounts.ts';
import { csvRows } from './csv-rows.ts';

export const TAB = '\t';
export const TAB_TYPE = 'text/tab-separated-values';
/** Excel's optional first line, which declares the separator. */
export const SEPARATOR_LINE = /^sep=(.)\r?\n/i;
/** The comma is last, because it also occurs in numbers and addresses. */
const SEPARATORS = [TAB, ';', '|', ','] as const;
export const SEPARATOR_SAMPLE_ROWS = 50;
export const SAMPLE_CHARS = 64 * 1024;
const NUMBER = /^ *[-+]?[\d.,]+ *$/;
const DECIMAL_COMMA = /^[-+]?\d+(?:,\d+)?$/;

type Sample = readonly (readonly string[])[];

interface Split {
  readonly separator: string;
  readonly rows: Sample;
  /** The number of rows with more than one cell. */
  readonly divided: number;
  /** The number of rows with the most frequent width. */
  readonly count: number;
  readonly width: number;
  /** The number of cells that look like fragments of a text, such as ` blue"` from `"red; blue"`. */
  readonly torn: number;
  /** The heading is a single cell, and the separator occurs only inside text, as in "Meier, Anna". */
  readonly isOneColumn: boolean;
}

export function isCsv(contentType: string): boolean {
  return ['text/csv', TAB_TYPE].includes(essenceOf(contentType));
}

/** The separator that a file or its content type declares, or else the detected one. */
export function fileSeparator(text: string, contentType: string): string {
  return (
    SEPARATOR_LINE.exec(text)?.[1] ?? (essenceOf(contentType) === TAB_TYPE ? TAB : detectSeparator(text).separator)
  );
}

/**
 * Picks the separator that gives the most rows of equal width. Ties go to the one that splits the fewest texts, then to
 * the one with the widest rows.
 */
export function detectSeparator(text: string): { readonly separator: string; readonly isAmbiguous: boolean } {
  const splits = SEPARATORS.map((separator) => splitAt(text.slice(0, SAMPLE_CHARS), separator));
  const others = splits.slice(0, -1);
  const [best, ...rivals] = (others.some(hasCommasInValues) ? others : splits).toSorted(
    (a, b) => b.count - a.count || a.torn - b.torn || b.width - a.width,
  );
  if (best === undefined || best.isOneColumn) return { separator: TAB, isAmbiguous: false };
  const hasRival = rivals.some(({ divided, torn }) => divided >= best.divided && torn <= best.torn);
  return { separator: best.separator, isAmbiguous: best.divided > 0 && (hasRival || mayBeDecimals(best)) };
}

export function sampleRows(sample: string, separator: string): Sample {
  const rows: (readonly string[])[] = [];
  for (const { cells } of csvRows(sample, separator)) if (rows.push(cells) === SEPARATOR_SAMPLE_ROWS) break;
  return rows;
}

function splitAt(sample: string, separator: string): Split {
  const rows = sampleRows(sample, separator);
  const divided = rows.filter(({ length }) => length > 1);
  const widths = new Map<number, number>();
  for (const { length } of divided) widths.set(length, (widths.get(length) ?? 0) + 1);
  const [width, count] = [...widths].reduce((most, each) => (each[1] > most[1] ? each : most), [0, 0]);
  const torn = rows.flat().filter((cell) => cell.startsWith(' ') || cell.includes('"')).length;
  const [head, first] = rows;
  const isText = (cell: string): boolean => cell.startsWith(' ') && !NUMBER.test(cell);
  // A single cell above an empty row is a title, not a heading.
  const isOneColumn = head?.length === 1 && first?.join('') !== '' && rows.every(([, ...later]) => later.every(isText));
  return { separator, rows, divided: divided.length, count, width, torn, isOneColumn };
}

/** Whether this split accounts for the file's commas as parts of amounts (`-4,50`) and of prose (`Meier, Anna`). */
function hasCommasInValues({ rows, divided }: Split): boolean {
  const hasTightComma = (cell: string): boolean => /,(?! )/.test(cell);
  if (rows.some((row) => row.length === 1 && row.some(hasTightComma))) return false;
  const withComma = rows.filter((row) => row.some((cell) => cell.includes(','))).length;
  const tight = rows.flat().filter(hasTightComma);
  if (tight.length === 0) return divided > withComma;
  const amounts = tight.filter((cell) => (readAmount(cell.trim(), ',') ?? readAmount(cell.trim(), '.')) !== undefined);
  return amounts.length > tight.length / 2 && divided > withComma / 2;
}

/** Whether the file may be a single column of numbers with decimal commas. */
function mayBeDecimals({ separator, rows: [head, ...rows] }: Split): boolean {
  const lines = rows.map((row) => row.join(separator));
  return head?.length === 1 && lines.every((line) => line === '' || DECIMAL_COMMA.test(line));
}
