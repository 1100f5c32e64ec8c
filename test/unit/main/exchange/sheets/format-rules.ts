/** Compares the preview of the grid with the texts of LibreOffice. Each difference must follow one of the rules. */
import { readCells } from '../../../../../main/exchange/sheets/comparison/read-cells.ts';
import { GRID, preview, type Format } from './format-grid.ts';

/** By the grid's row and column. */
export type Texts = readonly (readonly string[])[];

export interface Viewing {
  readonly file: Uint8Array;
  readonly locale: string;
  /** What LibreOffice shows in that locale. */
  readonly expected: Texts;
  /** For an ODS file, what LibreOffice showed when it saved it. */
  readonly saved?: Texts;
  readonly is1904?: boolean;
}

interface Compared {
  readonly format: Format;
  readonly value: number;
  readonly ours: string;
  readonly theirs: string;
  /** LibreOffice's text for the opposite number. */
  readonly opposite: string | undefined;
  /** The value that the import reads. */
  readonly plain: string;
  readonly saved: string | undefined;
  readonly isTime: boolean;
  readonly isEarlyDate: boolean;
}

const UNREAD_BY_LIBREOFFICE = /^\[ss\]\.0$|^\[\$-(?:en-US|x-sysdate)\]/;
/** LibreOffice rounds these halves down. */
const TIES: Readonly<Record<string, string>> = { '101%': '100%', '101%%': '100%%', '13/100': '12/100', '0 1/4': '0' };

/** Only a space between two digits counts. */
const unpadded = (text: string): string => text.replaceAll(/\s+/g, ' ').replaceAll(/(?<!\d) | (?!\d)/g, '');
const unsigned = (text: string): string => text.replace(/^-/, '');
const unnamed = (text: string): string => text.replaceAll(/\p{L}+\.?/gu, 'x');
const with24Hours = (text: string): string =>
  text.replace(/(\d\d)(:\d\d)([AP])M$/, (_, hours: string, minutes: string, half: string) =>
    `${(Number(hours) % 12) + (half === 'P' ? 12 : 0)}${minutes}`.padStart(5, '0'),
  );

const RULES: Readonly<Record<string, (cell: Compared) => boolean>> = {
  'equal, apart from padding': ({ ours, theirs }) => ours === theirs,
  'a minus where LibreOffice has only a colour or nothing': ({ value, ours, theirs }) =>
    value < 0 && ours === `-${theirs}` && !/^[-(]/.test(theirs),
  'a negative time of day is not counted back from midnight': ({ value, ours, opposite = '', isTime }) =>
    value < 0 &&
    value > -1 &&
    isTime &&
    [unsigned(ours), `0${unsigned(ours)}`].map(unnamed).includes(unnamed(opposite)),
  'the plain value': ({ ours, plain }) => ours.replace(',', '.') === plain,
  'the separators of the window, not of the format': ({ format, ours, theirs }) =>
    /^\[\$-40[79]\]/.test(String(format)) && ours.replaceAll(/[.,]/g, (mark) => (mark === '.' ? ',' : '.')) === theirs,
  'a slash in a date stays a slash': ({ ours, theirs }) => ours.replaceAll('/', '.') === theirs,
  'another spelling of a month, a weekday or AM/PM': ({ format, ours, theirs }) =>
    (typeof format === 'number' ? /:|^\d*\W*\p{L}{3}/u.test(ours) : /mmm|ddd|aaa|NN|AM\/PM|a\/p/.test(format)) &&
    unnamed(ours) === unnamed(theirs),
  'the system time has no leading zero': ({ format, ours, theirs }) =>
    String(format).startsWith('[$-F400]') && `0${ours}` === theirs,
  'the system time of an ODS date keeps the 24 hours of its author': ({ format, ours, theirs, saved }) =>
    saved !== undefined && [22, 78].includes(Number(format)) && with24Hours(ours) === with24Hours(theirs),
  'an ODS date with the name of its month keeps its order': ({ format, ours, theirs, saved }) =>
    saved !== undefined && format === 'd. mmmm yyyy' && ours.replace(/^(\d+)\.(\p{L}+)/u, '$2$1,') === theirs,
  'before March 1900, an XLSX file has the calendar of Excel': ({ isEarlyDate }) => isEarlyDate,
  'an exact half is rounded up': ({ value, ours, theirs }) =>
    [1.005, 0.125].includes(Math.abs(value)) && TIES[unsigned(ours)] === unsigned(theirs),
  'LibreOffice cannot apply the format': ({ format, theirs }) =>
    theirs === '#FMT' || UNREAD_BY_LIBREOFFICE.test(String(format)),
  'an ODS week, long date, mask or truth value as it was saved': ({ format, ours, saved }) =>
    /^(?:WW|QQ|BOOLEAN|0#"|\[\$-F800)/.test(String(format)) && ours === saved,
  'an ODS file keeps the system currency of its author': ({ ours, theirs, saved }) =>
    saved !== undefined && ours.replace(/^(-?\(?)\$/, '$1DM') === theirs,
};

/** @returns the number of cells by rule, and the cells that follow none or that lost their sign. */
export async function compareGrid({ file, locale, expected, saved, is1904 = false }: Viewing) {
  const { cells } = await preview(file, { locale });
  const texts = new Map(cells.map(([row, column, text]) => [`${row} ${column}`, unpadded(text)]));
  const [values] = await readCells(file);
  const counts: Record<string, number> = {};
  const wrong: string[] = [];
  for (const [row, { format, values: stored, kind }] of GRID.entries())
    for (const [column, value] of stored.map(Number).entries()) {
      const opposite = stored.indexOf(-value);
      const [ours = '', theirs = ''] = [texts.get(`${row} ${column}`), unpadded(expected[row]?.[column] ?? '')];
      const cell: Compared = {
        format,
        value,
        ours,
        theirs,
        opposite: opposite < 0 ? undefined : unpadded(expected[row]?.[opposite] ?? ''),
        plain: String(values?.cell({ row, column })?.value),
        saved: saved && unpadded(saved[row]?.[column] ?? ''),
        isTime: kind === 'time',
        isEarlyDate: kind === 'date' && saved === undefined && !is1904 && value >= 0 && value < 61,
      };
      const [rule] = Object.entries(RULES).find(([, holds]) => holds(cell)) ?? [];
      const lacksSign = value <= -2.5 && /[1-9]/.test(ours) && ours === texts.get(`${row} ${opposite}`);
      if (rule === undefined || lacksSign) wrong.push(`${value} as ${format}: ${ours}, in LibreOffice ${theirs}`);
      else counts[rule] = (counts[rule] ?? 0) + 1;
    }
  return { counts, wrong };
}
