/**
 * Tokenizes text for search, ignoring case, accents and character width, and including languages written without
 * spaces. Indexing and queries share this module so that their terms match.
 */

/** Letters without a Unicode decomposition, folded to what people type. */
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
/** Combining marks are part of words in Thai, Hindi and other scripts. Enclosing marks, as in 1️⃣, are not. */
const WORD = /[\p{L}\p{N}\p{Mn}\p{Mc}]+/gu;
/** Latin, Greek and Cyrillic accents, and Hebrew and Arabic vowel points, which people omit when searching. */
const ACCENTS = '[\\u0300-\\u036f\\u0591-\\u05c7\\u064b-\\u065f\\u0670]';
/** Soft hyphens, joiners and variation selectors. They are invisible, but occur in copied text. */
const UNSEEN = '[\\u200d\\u00ad\\u2060\\ufeff]|[\\ufe00-\\ufe0f\\u{e0100}-\\u{e01ef}]';
const UNTYPED = new RegExp(`${ACCENTS}|${UNSEEN}`, 'gu');
/**
 * Scripts without spaces between words. Word boundaries there depend on context, so the index stores overlapping
 * n-grams of two or three characters, and a word matches anywhere.
 */
const SIGNS = unspaced('Han', 'Hiragana', 'Katakana');
const ALPHABETS = unspaced('Thai', 'Lao', 'Khmer', 'Myanmar');
const UNSPACED_RUNS = new RegExp(`${SIGNS}|${ALPHABETS}`, 'gu');
const IS_UNSPACED = new RegExp(`^(?:${SIGNS}|${ALPHABETS})$`, 'u');
const IS_SIGNS = new RegExp(`^${SIGNS}$`, 'u');
/** Transliterations used on keyboards without these letters. */
const SPELT: Readonly<Record<string, string>> = { ä: 'ae', ö: 'oe', ü: 'ue', ø: 'oe', å: 'aa' };
const SPELT_OUT = new RegExp(`[${Object.keys(SPELT).join('')}]`, 'g');
const ASCII = /^[\0-\x7f]*$/;
const ASCII_WORD = /[a-z\d]+/g;
/** Longer words are truncated, and still match by prefix. */
const WORD_CHARS_MAX = 64;

let segmenter: Intl.Segmenter | undefined;

/** A query word with its alternative spellings, such as `muller` and `mueller` for `Müller`. Any of them may match. */
export type QueryWord = readonly [string, ...string[]];

/** Splits a query into words, keeping order and duplicates. */
export function splitQueryWords(text: string): readonly QueryWord[] {
  const others = askedWords(plain(spelt(composed(text))));
  return askedWords(plain(text)).map((word, at) => {
    const other = others[at] ?? word;
    return other === word ? [word] : [word, other];
  });
}

/** Returns the terms to index for a text. For any word in the text, each of its terms is a prefix of one of these. */
export function termsOf(text: string): readonly string[] {
  if (ASCII.test(text)) return text.toLowerCase().match(ASCII_WORD)?.map(truncateSearchWord) ?? [];
  const letters = withUmlautsSpelt(text);
  return [...spacedWords(letters), ...(letters.match(UNSPACED_RUNS) ?? []).flatMap(piecesOf)];
}

/** Folds case and accents, so that `MÜLL` equals `Mull`. */
function plain(text: string): string {
  // Most text is ASCII, and the general path is ten times slower.
  if (ASCII.test(text)) return text.toLowerCase();
  return text
    .normalize('NFKD')
    .replace(UNTYPED, '')
    .normalize('NFC')
    .toLowerCase()
    .replace(SPECIAL, (letter) => PLAIN[letter] ?? letter);
}

/** Appends transliterated copies of words with umlauts, so that `Mueller` finds `Müller`. */
function withUmlautsSpelt(text: string): string {
  const letters = plain(text);
  const whole = ASCII.test(text) ? '' : composed(text);
  if (whole.search(SPELT_OUT) < 0) return letters;
  const words = (whole.match(WORD) ?? []).filter((word) => word.search(SPELT_OUT) >= 0);
  return `${letters}\n${plain(spelt(words.join(' ')))}`;
}

/** Lowercases and composes, so that each umlaut is one character. */
function composed(text: string): string {
  return text.normalize('NFC').toLowerCase();
}

function spelt(letters: string): string {
  return letters.replace(SPELT_OUT, (letter) => SPELT[letter] ?? letter);
}

/** Folds a text, and also returns it with transliterated umlauts if it has any. */
export function foldingsOf(text: string): readonly [string, ...string[]] {
  if (ASCII.test(text)) return [text.toLowerCase()];
  const whole = composed(text);
  return whole.search(SPELT_OUT) < 0 ? [plain(text)] : [plain(text), plain(spelt(whole))];
}

/** Whether the word is in a script without spaces. */
export function isUnspaced(word: string): boolean {
  return IS_UNSPACED.test(word);
}

export function withoutUnspaced(letters: string): string {
  return ASCII.test(letters) ? letters : letters.replace(UNSPACED_RUNS, '\n');
}

/** Returns the word's approximate offset, or -1. */
export function placeIn(text: string, spellings: QueryWord): number {
  const places = foldingsOf(text).flatMap((letters) => spellings.map((one) => letters.indexOf(one)));
  return places.find((at) => at >= 0) ?? -1;
}

/** Returns the query words that are a prefix of a word in the text, or occur in a run without spaces. */
export function begunWords(text: string, sought: readonly QueryWord[]): readonly QueryWord[] {
  const letters = withUmlautsSpelt(text);
  // Most lines do not match, so check for substrings before tokenizing.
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
  return (letters.match(WORD) ?? []).map(truncateSearchWord);
}

export function truncateSearchWord(word: string): string {
  return word.slice(0, WORD_CHARS_MAX);
}

function spacedWords(letters: string): readonly string[] {
  return cut(withoutUnspaced(letters));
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

/** Matches letters of these scripts, including shared ones such as ー, but not their punctuation. */
function unspaced(...scripts: readonly string[]): string {
  return `(?:(?=[\\p{L}\\p{N}\\p{M}])[${scripts.map((script) => `\\p{scx=${script}}`).join('')}])+`;
}
