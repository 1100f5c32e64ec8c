/**
 * A PDF stores placed glyphs, so its text has many words in pieces. The text does not show whether pieces belong
 * together (`main-tenance`) or are words (`well-known`), so search gets both readings.
 */

const UNSPACED = String.raw`[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Thai}\p{scx=Lao}\p{scx=Khmer}\p{scx=Myanmar}]`;
/** TeX's default fonts draw an accent as a glyph of its own, before its letter. */
const COMBINING: Readonly<Record<string, string>> = {
  '`': '\u0300',
  '´': '\u0301',
  ˆ: '\u0302',
  '˜': '\u0303',
  '¯': '\u0304',
  '˘': '\u0306',
  '˙': '\u0307',
  '¨': '\u0308',
  '˚': '\u030a',
  '˝': '\u030b',
  ˇ: '\u030c',
  '¸': '\u0327',
  '˛': '\u0328',
};
const SEPARATE_ACCENT = new RegExp(String.raw`([${Object.keys(COMBINING).join('')}])(\p{L})`, 'gu');
/** Wide letter spacing is extracted as spaces. Fewer than four letters are more often words or a table's cells. */
const SPACED_LETTERS = /(?<![\p{L}\p{M}\p{N}])\p{L}(?: \p{L}){3,}(?![\p{L}\p{M}\p{N}])/gu;
const HYPHENATION = /(?<=[\p{L}\p{M}])[-\u2010\u2011] *\n\s*(?=\p{L})/gu;
/** In scripts without spaces, a line may end inside any word. */
const UNSPACED_BREAK = new RegExp(String.raw`(?<=${UNSPACED})\n(?=${UNSPACED})`, 'gu');

/** Appends a copy of each line that has a split word, with the pieces joined. */
export function withWholeWords(text: string): string {
  const lines = new Set(text.split('\n'));
  const joined = text
    .replace(SEPARATE_ACCENT, (_, accent: string, letter: string) => (letter + (COMBINING[accent] ?? '')).normalize())
    .replace(SPACED_LETTERS, (letters) => letters.replaceAll(' ', ''))
    .replace(HYPHENATION, '')
    .replace(UNSPACED_BREAK, '');
  return [text, ...joined.split('\n').filter((line) => !lines.has(line))].join('\n');
}
