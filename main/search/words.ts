/**
 * Words as people look for them: without case, accents or width, also in languages that write no blanks. What the index has of a
 * text and what a question asks for are made here together, or they would not meet.
 */

/** Letters that are no accented ones, and are typed as if they were. */
const PLAIN: Readonly<Record<string, string>> = {
  ß: 'ss',
  ø: 'o',
  đ: 'd',
  ł: 'l',
  ı: 'i',
  æ: 'ae',
  œ: 'oe',
  ð: 'd',
  þ: 'th',
  ς: 'σ',
};
const SPECIAL = new RegExp(`[${Object.keys(PLAIN).join('')}]`, 'g');
/** Marks are letters' own in Thai, Hindi and others; those around a sign, as in 1️⃣, are of no word. */
const WORD = /[\p{L}\p{N}\p{Mn}\p{Mc}]+/gu;
/** Accents of Latin, Greek and Cyrillic, points of Hebrew and Arabic: people leave them out. */
const ACCENTS = '[\\u0300-\\u036f\\u0591-\\u05c7\\u064b-\\u065f\\u0670]';
/** Soft hyphens, joiners, and what chooses a shape of the sign before it: nobody sees them, and texts are copied with them. */
const UNSEEN = '[\\u200d\\u00ad\\u2060\\ufeff]|[\\ufe00-\\ufe0f\\u{e0100}-\\u{e01ef}]';
const UNTYPED = new RegExp(`${ACCENTS}|${UNSEEN}`, 'gu');
/**
 * Languages that put no blanks between words. Where one ends is a guess, and another one in another sentence. So a word in them is
 * found wherever its letters stand: the index has a piece of two or three letters from each letter on.
 */
const SIGNS = unspaced('Han', 'Hiragana', 'Katakana');
const ALPHABETS = unspaced('Thai', 'Lao', 'Khmer', 'Myanmar');
const UNSPACED_RUNS = new RegExp(`${SIGNS}|${ALPHABETS}`, 'gu');
const IS_UNSPACED = new RegExp(`^(?:${SIGNS}|${ALPHABETS})$`, 'u');
const IS_SIGNS = new RegExp(`^${SIGNS}$`, 'u');
/** As they are written where the keyboard lacks them. */
const SPELT: Readonly<Record<string, string>> = { ä: 'ae', ö: 'oe', ü: 'ue', ø: 'oe', å: 'aa' };
const SPELT_OUT = new RegExp(`[${Object.keys(SPELT).join('')}]`, 'g');
const ASCII = /^[\0-\x7f]*$/;
/** Longer ones are no words; their beginning still finds them. */
const WORD_CHARS_MAX = 64;

let segmenter: Intl.Segmenter | undefined;

/** A word that is looked for, in each of its spellings: `muller` and `mueller` for `Müller`. Any of them will do. */
export type Sought = readonly [string, ...string[]];

/** Of a question, in their order, as often as they stand there. */
export function wordsOf(text: string): readonly Sought[] {
  const others = askedWords(plain(spelt(composed(text))));
  return askedWords(plain(text)).map((word, at) => {
    const other = others[at] ?? word;
    return other === word ? [word] : [word, other];
  });
}

/** What the index has of a text. If a word is in it, each term of the word is one of these, or begins one. */
export function termsOf(text: string): readonly string[] {
  const letters = withUmlautsSpelt(text);
  return [...spacedWords(letters), ...(letters.match(UNSPACED_RUNS) ?? []).flatMap(piecesOf)];
}

/** `MÜLL` and `Mull` are the same. */
function plain(text: string): string {
  // Most text is, and the rest costs ten times as much.
  if (ASCII.test(text)) return text.toLowerCase();
  return text
    .normalize('NFKD')
    .replace(UNTYPED, '')
    .normalize('NFC')
    .toLowerCase()
    .replace(SPECIAL, (letter) => PLAIN[letter] ?? letter);
}

/** Who looks for `Mueller` finds `Müller`: behind the text, its words with umlauts stand once more. */
function withUmlautsSpelt(text: string): string {
  const letters = plain(text);
  const whole = ASCII.test(text) ? '' : composed(text);
  if (whole.search(SPELT_OUT) < 0) return letters;
  const words = (whole.match(WORD) ?? []).filter((word) => word.search(SPELT_OUT) >= 0);
  return `${letters}\n${plain(spelt(words.join(' ')))}`;
}

/** In lower case, each umlaut as one letter. */
function composed(text: string): string {
  return text.normalize('NFC').toLowerCase();
}

function spelt(letters: string): string {
  return letters.replace(SPELT_OUT, (letter) => SPELT[letter] ?? letter);
}

/** About where the word stands; -1: nowhere. */
export function placeIn(text: string, spellings: Sought): number {
  const places = [plain(text), plain(spelt(composed(text)))].flatMap((letters) =>
    spellings.map((one) => letters.indexOf(one)),
  );
  return places.find((at) => at >= 0) ?? -1;
}

/** @returns which of these begin some word of the text, or stand in a part of it that has no blanks. */
export function begunWords(text: string, sought: readonly Sought[]): readonly Sought[] {
  const letters = withUmlautsSpelt(text);
  // Long texts have a word in few of their lines; only those are cut.
  const there = sought.filter((spellings) => spellings.some((one) => letters.includes(one)));
  if (there.length === 0) return there;
  const words = spacedWords(letters);
  return there.filter((spellings) =>
    spellings.some((one) => IS_UNSPACED.test(one) || words.some((word) => word.startsWith(one))),
  );
}

function askedWords(letters: string): readonly string[] {
  return cut(letters.replace(UNSPACED_RUNS, (run) => ` ${guessedWords(run).join(' ')} `));
}

function cut(letters: string): readonly string[] {
  return (letters.match(WORD) ?? []).map((word) => word.slice(0, WORD_CHARS_MAX));
}

function spacedWords(letters: string): readonly string[] {
  return cut(letters.replace(UNSPACED_RUNS, ' '));
}

function guessedWords(run: string): readonly string[] {
  segmenter ??= new Intl.Segmenter(undefined, { granularity: 'word' });
  return Array.from(segmenter.segment(run), ({ segment }) => segment);
}

function piecesOf(run: string): readonly string[] {
  const letters = Array.from(run);
  const length = IS_SIGNS.test(run) ? 2 : 3;
  return letters.map((_, at) => letters.slice(at, at + length).join(''));
}

/** Signs that these scripts share, such as ー, are parts of words; their punctuation is not. */
function unspaced(...scripts: readonly string[]): string {
  return `(?:(?=[\\p{L}\\p{N}\\p{M}])[${scripts.map((script) => `\\p{scx=${script}}`).join('')}])+`;
}
