/**
 * Cells that the reader of workbooks gets wrong, put into words before it sees them:
 *
 *     in the file                 it reads                  here
 *     #DIV/0!                     nothing                   #DIV/0!
 *     =A1*B1, never calculated    nothing                   #CALC!
 *     30:05, format [h]:mm        06:05, of the day after   30:05
 *     09:15, counted from 1904    1 January 1904, 09:15     09:15
 *     01234, format 00000         1234                      01234
 *     a cell without its place    no workbook               the one behind the last
 *     D-01234, format "D-"00000   1234                      D-01234
 *
 * Source: ECMA-376, part 1, 18.3.1.4 (c) and 18.8.30 (numFmt).
 */
import { unzipSync, zipSync } from 'fflate';
import { columnAt, columnLetters } from './sheet.ts';

const SHEETS = /^xl\/worksheets\/[^/]+\.xml$/;
const STYLES = 'xl/styles.xml';
/** Not one that ends where it begins: it is empty. Each is looked for up to the next one, or a damaged file would take minutes. */
const CELL = /<((?:\w+:)?)c(\s[^<>]*[^<>/])>([^<]*(?:<(?!\/?\1c[\s>])[^<]*)*)<\/\1c>/g;
const ROW_OR_CELL = /<((?:\w+:)?(?:row|c))(?=[\s/>])([^<>]*)>/g;
/** Signs of cells that may be read wrongly, and of such as do not say where they stand. */
const DOUBTFUL = [' t="e"', 'f><v/>', 'f><v />', 'f><v></v>', 'f></c>'];
const UNPLACED = ['<c>', '<c t=', '<c s=', ':c t=', ':c s='];
const DAY_S = 86_400;
/** Spreadsheets take 255, of which each may be written as several. */
const FORMAT_CHARS_MAX = 2_048;
/** Formats that every workbook has: hours and minutes, and [h]:mm:ss. */
const CLOCKS: readonly number[] = [18, 19, 20, 21, 45, 47];
const SPAN = 46;
/** Stands before a number, and before how it is shown with its zeros. No program writes one there. */
export const PADDED = '+';
/** One after the other they are a whole format: words, the language, and digits that are always shown. */
const DIGITS_AND_WORDS = /"([^"]*)"|\\(&\w+;|[^;])|([- +/():])|\[\$-\w*\]|0/g;

/** The words of a number such as a postcode, with `null` for each of its digits, or a time without a day. */
type Look = readonly (string | null)[] | 'clock' | 'span';
type LookOfStyle = ReadonlyMap<string, Look>;

/** The same bytes where nothing is to be mended. */
export function mendedWorkbook(bytes: Uint8Array): Uint8Array {
  const read = unzipSync(bytes, { filter: ({ name }) => SHEETS.test(name) || name === STYLES });
  const looks = looksIn(textOf(read[STYLES] ?? new Uint8Array()));
  const mended = Object.entries(read).flatMap(([name, file]) => {
    const text = SHEETS.test(name) && (looks.size > 0 || has(file, DOUBTFUL) || has(file, UNPLACED)) ? textOf(file) : '';
    const changed = (has(file, UNPLACED) ? withPlaces(text) : text).replace(CELL, (cell, prefix: string, attributes: string, inner: string) => mendedCell(cell, { prefix, attributes, inner }, looks));
    return changed === text ? [] : [[name, Buffer.from(changed, 'latin1')] as const];
  });
  return mended.length === 0 ? bytes : zipSync({ ...unzipSync(bytes), ...Object.fromEntries(mended) }, { level: 0 });
}

/** Letters beyond ASCII pass through byte by byte. */
function textOf(file: Uint8Array): string {
  return Buffer.from(file.buffer, file.byteOffset, file.byteLength).toString('latin1');
}

function has(sheet: Uint8Array, signs: readonly string[]): boolean {
  const bytes = Buffer.from(sheet.buffer, sheet.byteOffset, sheet.byteLength);
  return signs.some((sign) => bytes.includes(sign));
}

/** A cell that does not say where it stands is the one behind the last. */
function withPlaces(sheet: string): string {
  let [row, column] = [0, 0];
  return sheet.replace(ROW_OR_CELL, (element, name: string, rest: string) => {
    const place = attribute(element, 'r');
    if (name.endsWith('row')) [row, column] = [place === '' ? row + 1 : Number(place), 0];
    else column = place === '' ? column + 1 : columnAt(place.replace(/\d+$/, '')) + 1;
    return place === '' ? `<${name} r="${name.endsWith('row') ? '' : columnLetters(column - 1)}${row}"${rest}>` : element;
  });
}

function mendedCell(cell: string, { prefix, attributes, inner }: { readonly prefix: string; readonly attributes: string; readonly inner: string }, looks: LookOfStyle): string {
  const type = /\st="(\w+)"/.exec(attributes)?.[1] ?? 'n';
  if (type === 'e') return cell.replace(' t="e"', ' t="str"');
  if (type !== 'n') return cell;
  const value = /<(?:\w+:)?v>([^<]+)</.exec(inner)?.[1];
  const as = (text: string): string => `<${prefix}c${attributes.replace(' t="n"', '')} t="str"><${prefix}v>${text}</${prefix}v></${prefix}c>`;
  if (value === undefined) return /<(?:\w+:)?f[\s>/]/.test(inner) ? as('#CALC!') : cell;
  const look = looks.get(/\ss="(\d+)"/.exec(attributes)?.[1] ?? '');
  if (look === undefined || !Number.isFinite(Number(value))) return cell;
  if (typeof look === 'string') return as(spellTime(Number(value), look));
  return /^\d+$/.test(value) ? `<${prefix}c${attributes}><${prefix}v>${PADDED}${value}${PADDED}${withWords(value, look)}</${prefix}v></${prefix}c>` : cell;
}

/** Digits fill a format from its end, and those that are left stand at its first one. */
function withWords(digits: string, look: readonly (string | null)[]): string {
  const places = look.filter((part) => part === null).length;
  const filled = Array.from(digits.padStart(places, '0'));
  const first = filled.splice(0, filled.length - places + 1).join('');
  const all = [first, ...filled].values();
  return look.map((part) => part ?? all.next().value).join('');
}

/** @param days As workbooks count them. */
function spellTime(days: number, time: 'clock' | 'span'): string {
  const all = Math.round(Math.abs(days) * DAY_S);
  const seconds = time === 'span' ? all : all % DAY_S;
  const [h = '', m = '', s = ''] = [Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60, seconds % 60].map((part) => String(part).padStart(2, '0'));
  return `${days < 0 ? '-' : ''}${h}:${m}${s === '00' ? '' : `:${s}`}`;
}

/** The styles of cells that show something else than their number. */
function looksIn(styles: string): LookOfStyle {
  const own = new Map([...styles.matchAll(/<(?:\w+:)?numFmt\s[^<>]*>/g)].map(([format]) => [attribute(format, 'numFmtId'), attribute(format, 'formatCode')]));
  const [, behind = ''] = styles.split(/<(?:\w+:)?cellXfs[\s>]/, 2);
  const [cells = ''] = behind.split(/<\/(?:\w+:)?cellXfs>/, 1);
  return new Map([...cells.matchAll(/<(?:\w+:)?xf\s[^<>]*>/g)].flatMap(([style], at) => {
    const id = attribute(style, 'numFmtId');
    const look = own.has(id) ? lookOf((own.get(id) ?? '').slice(0, FORMAT_CHARS_MAX)) : Number(id) === SPAN ? 'span' : CLOCKS.includes(Number(id)) ? 'clock' : undefined;
    return look === undefined ? [] : [[String(at), look] as const];
  }));
}

export function attribute(element: string, name: string): string {
  return new RegExp(`\\s${name}="([^"]*)"`).exec(element)?.[1] ?? '';
}

/** Words in a format stand in quotes or behind a backslash, and colours and languages in brackets. */
function lookOf(format: string): Look | undefined {
  const digits = digitsIn(format.replaceAll('&quot;', '"'));
  if (digits !== undefined) return digits;
  if (/\[(?:h+|m+|s+)\]/i.test(format)) return 'span';
  const signs = format.replace(/&quot;.*?&quot;|\[[^\]]*\]|\\./g, '').toLowerCase();
  return /[hs]/.test(signs) && !/[yd]/.test(signs) && !signs.includes('general') ? 'clock' : undefined;
}

/** @returns `undefined` unless it is for numbers that are shown with zeros before them. */
function digitsIn(format: string): Look | undefined {
  const parts: (string | null)[] = [];
  let end = 0;
  for (const { index, 0: part, 1: quoted, 2: escaped, 3: sign } of format.matchAll(DIGITS_AND_WORDS)) {
    if (index !== end) break;
    end += part.length;
    if (part === '0') parts.push(null);
    else parts.push(quoted ?? escaped ?? sign ?? '');
  }
  // What stands behind a semicolon is for other numbers.
  const isWhole = end === format.length || format[end] === ';';
  return isWhole && parts.filter((part) => part === null).length > 1 && !isQuantity(parts) ? parts : undefined;
}

/** Words that stand behind all digits are a unit, as in `05 kg`: people calculate with such a number. */
function isQuantity(parts: readonly (string | null)[]): boolean {
  const end = parts.lastIndexOf(null) + 1;
  return parts.slice(0, end).join('') === '' && parts.slice(end).join('').trim() !== '';
}
