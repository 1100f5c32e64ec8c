/** Compares the preview of the grid with the texts of LibreOffice. Each cell must follow one of the rules. */
import { GRID, preview, type Format } from './format-grid.ts';

/** By the grid's row and column. */
export type Texts = readonly (readonly string[])[];

export interface Viewing {
  readonly file: Uint8Array;
  readonly locale: string;
  /** LibreOffice's texts in that locale. */
  readonly expected: Texts;
  readonly isOds?: boolean;
  readonly is1904?: boolean;
}

interface Compared extends Pick<Viewing, 'isOds' | 'is1904'> {
  readonly format: Format;
  readonly value: number;
  readonly ours: string;
  readonly theirs: string;
  /** LibreOffice's text for another number in the same format. */
  readonly theirsFor: (value: number) => string;
  readonly kind: 'date' | 'time' | undefined;
}

const DAY_MS = 86_400_000;

/** The formats, a part of the preview's text, and what LibreOffice has in its place. */
const EXCEPTIONS: readonly (readonly [formats: RegExp, ours: string, theirs: string])[] = [
  // Spellings in which the preview follows Excel.
  [/^1[5-7]$|^7[345]$|mmm/, 'Mrz', 'Mär'],
  [/^1[89]$|AM\/PM|a\/p/, 'AM', 'vorm.'],
  [/^1[89]$|AM\/PM|a\/p/, 'PM', 'nachm.'],
  [/^\[\$-419\]/, 'Январь', 'января'],
  [/^\[\$-419\]/, 'Февраль', 'февраля'],
  [/^\[\$-419\]/, 'Март', 'марта'],
  [/^\[\$-419\]/, 'Декабрь', 'декабря'],
  [/^\[\$-F400\]/, '8:', '08:'],
  // LibreOffice rounds these halves down, and fails on a long numerator.
  [/^(?:9|67|0%%?)$/, '101%', '100%'],
  [/\/100$/, '13/100', '12/100'],
  [/^0 \?\/4/, '0 1/4', '0'],
  [/^0 \?\/4/, '-0 1/4', '0'],
  [/^\?\/\?$/, '4006381333931/1', '#FMT'],
];
/** When it reopens an ODS file, LibreOffice replaces the author's currency, and drops a mask's leading zero. */
const ODS_EXCEPTIONS: typeof EXCEPTIONS = [
  [/^(?:[5-8]|4[24]|6[3-6])$|^\$/, '$', 'DM'],
  [/^0#"/, '0 ', ''],
];

/** Only a space between two digits counts. */
const unpadded = (text: string): string => text.replaceAll(/\s+/g, ' ').replaceAll(/(?<!\d) | (?!\d)/g, '');

/** The serial number that a duration or an ISO 8601 date spells, or `NaN`. */
function serialIn({ ours, isOds, is1904 }: Compared): number {
  const [, date, minus, clock] = /^(\d{4,5}-\d\d-\d\d)?T?(-)?(\d+:\d\d(?::\d\d(?:\.\d+)?)?)?$/.exec(ours) ?? [];
  const [hours = 0, minutes = 0, seconds = 0] = clock?.split(':').map(Number) ?? [];
  const time = (hours + minutes / 60 + seconds / 3_600) / 24;
  if (date === undefined) return clock === undefined ? NaN : minus ? -time : time;
  const [year = 0, month = 0, day = 0] = date.split('-').map(Number);
  const days = (Date.UTC(year, month - 1, day) - (is1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, 30))) / DAY_MS;
  // The calendar of XLSX has a 29 February 1900.
  return days + time - Number(!isOds && !is1904 && year === 1900 && month < 3);
}

const RULES: Readonly<Record<string, (cell: Compared) => boolean>> = {
  equal: ({ ours, theirs }) => ours === theirs,
  'plain value': (cell) => {
    const { format, value, ours, kind } = cell;
    if (format === 'BOOLEAN' && ours === String(value !== 0).toUpperCase()) return true;
    if (ours.replace(',', '.') === String(value)) return true;
    return kind !== undefined && Math.abs(serialIn(cell) - value) * DAY_MS <= 500;
  },
  // LibreOffice has only a colour or nothing, and counts a time of day back from midnight.
  'minus sign': ({ value, ours, theirs, theirsFor, kind }) => {
    if (value >= 0 || /^[-(]/.test(theirs)) return false;
    const size = kind === 'time' && value > -1 ? theirsFor(-value) : theirs;
    return ours === `-${size}` || (kind === 'time' && ours === size && size === theirsFor(0));
  },
  'separators of the window': ({ format, ours, theirs }) =>
    /^\[\$-40[79]\]/.test(String(format)) && ours.replaceAll(/[.,]/g, (mark) => (mark === '.' ? ',' : '.')) === theirs,
  'listed exception': ({ format, ours, theirs, isOds }) =>
    [...EXCEPTIONS, ...(isOds ? ODS_EXCEPTIONS : [])].some(
      ([formats, own, other]) => formats.test(String(format)) && ours.replace(own, other) === theirs,
    ),
};

/** @returns the number of cells by rule, and the cells that follow none or that lost their sign. */
export async function compareGrid({ file, locale, expected, isOds = false, is1904 = false }: Viewing) {
  const { cells } = await preview(file, { locale });
  const texts = new Map(cells.map(([row, column, text]) => [`${row} ${column}`, unpadded(text)]));
  const counts: Record<string, number> = {};
  const wrong: string[] = [];
  for (const [row, { format, values: stored, kind }] of GRID.entries())
    for (const [column, value] of stored.map(Number).entries()) {
      const [ours = '', theirs = ''] = [texts.get(`${row} ${column}`), unpadded(expected[row]?.[column] ?? '')];
      const theirsFor = (other: number): string => unpadded(expected[row]?.[stored.indexOf(other)] ?? '');
      const cell: Compared = { format, value, ours, theirs, theirsFor, kind, isOds, is1904 };
      const [rule] = Object.entries(RULES).find(([, holds]) => holds(cell)) ?? [];
      const lacksSign = value <= -2.5 && /[1-9]/.test(ours) && ours === texts.get(`${row} ${stored.indexOf(-value)}`);
      if (rule === undefined || lacksSign) wrong.push(`${value} as ${format}: ${ours}, in LibreOffice ${theirs}`);
      else counts[rule] = (counts[rule] ?? 0) + 1;
    }
  return { counts, wrong };
}
