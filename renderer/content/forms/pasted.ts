/** Splits text that is pasted into a checklist into one item per line. */
import { withoutControls } from '../../../main/shared/fields/text-field.ts';

export interface PastedItem {
  readonly text: string;
  readonly done: boolean;
}

const BULLET = /^\s*([-*+•–])\s+(?=\S)/u;
const NUMBER = /^\s*(\d{1,9})([.)])\s+(?=\S)/u;
/** Languages that can write the day before the month name, as in `1. Mai`. */
const DAY_FIRST = [
  'cs',
  'da',
  'de',
  'et',
  'fi',
  'hr',
  'is',
  'lv',
  'nb',
  'sk',
  'sl',
  'sr-Latn',
  'tr',
  'en',
  'es',
  'fr',
  'it',
  'nl',
  'pl',
  'pt',
  'sv',
];
const BOX = /^\s*(?:\[([ xX])\]\s+|([☐☑✓✔])\s*)(?=\S)/u;

/**
 * Returns `undefined` for fewer than two non-blank lines, which is an ordinary paste.
 *
 * Bullets are stripped only if every line has one, and numbers only if they count up from 1, so `24. December` and `5)
 * shelf five` stay intact. Numbers also stay if lines differ only by them, or if each precedes a month name.
 */
export function pastedItems(text: string): readonly PastedItem[] | undefined {
  const lines = text
    .split(/\r\n|\r|\n/)
    .map((line) => withoutControls(line).replaceAll(/^\n+|\n+$/g, ''))
    .filter((line) => line.trim() !== '');
  if (lines.length < 2) return undefined;
  const bare = withoutBullets(lines) ?? withoutNumbers(lines) ?? lines;
  return withoutBoxes(bare) ?? bare.map((line) => ({ text: line, done: false }));
}

function withoutBullets(lines: readonly string[]): readonly string[] | undefined {
  const sign = BULLET.exec(lines[0] ?? '')?.[1];
  const isList = sign !== undefined && lines.every((line) => BULLET.exec(line)?.[1] === sign);
  return isList ? lines.map((line) => line.replace(BULLET, '')) : undefined;
}

function withoutNumbers(lines: readonly string[]): readonly string[] | undefined {
  const marks = lines.map((line) => NUMBER.exec(line));
  const counts = marks.every((mark, index) => Number(mark?.[1]) === index + 1 && mark?.[2] === marks[0]?.[2]);
  const bare = lines.map((line) => line.replace(NUMBER, ''));
  return counts && new Set(bare).size === lines.length && !bare.every(beginsWithMonth) ? bare : undefined;
}

let months: ReadonlySet<string> | undefined;

function beginsWithMonth(line: string): boolean {
  months ??= monthNames();
  return months.has(/^\p{L}+/u.exec(line)?.[0].toLowerCase() ?? '');
}

/** Long and short month names, in the form that follows a day. */
function monthNames(): ReadonlySet<string> {
  const names = new Set<string>();
  for (const language of DAY_FIRST) {
    for (const month of ['long', 'short'] as const) {
      const format = new Intl.DateTimeFormat(language, { day: 'numeric', month, timeZone: 'UTC' });
      for (let index = 0; index < 12; index += 1) {
        const name = format.formatToParts(Date.UTC(2026, index, 1)).find(({ type }) => type === 'month')?.value ?? '';
        names.add(/^\p{L}*/u.exec(name)?.[0].toLowerCase() ?? '');
      }
    }
  }
  names.delete('');
  return names;
}

/** Parses checkbox prefixes: `[x] milk` is the done item "milk". */
function withoutBoxes(lines: readonly string[]): readonly PastedItem[] | undefined {
  const boxes = lines.map((line) => BOX.exec(line));
  if (boxes.includes(null)) return undefined;
  return lines.map((line, index) => {
    const [mark = '', box, sign] = boxes[index] ?? [];
    return { text: line.slice(mark.length), done: (box ?? ' ') !== ' ' || /[☑✓✔]/u.test(sign ?? '') };
  });
}
