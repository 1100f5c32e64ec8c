/**
 * Turns a search query into a lenient regular expression: `mull` finds `Müll`, `kd` finds `ＫＤ`, and a straight
 * quotation mark finds a curly one.
 */

/** Accents of Latin, Greek and Cyrillic. In other scripts, combining marks are significant. */
const ACCENTS = /[\u0300-\u036f]/g;
/** Letters without a Unicode decomposition, folded to ASCII for search. */
const TYPED_AS: Readonly<Record<string, string>> = { ø: 'o', đ: 'd', ð: 'd', ł: 'l', ı: 'i' };
const LIGATURES: Readonly<Record<string, string>> = { ss: 'ß', ae: 'æ', oe: 'œ', th: 'þ' };
/** Groups of equivalent punctuation and spaces. */
const ALIKE = ["'’‘‚ʼ", '"“”„«»', '-‐‑–—−', ' \t\u00a0\u2007\u2009\u202f\u3000'] as const;
/** The code point ranges of accented alphabets and full-width letters. */
const BLOCKS = [
  [0xa1, 0x24f],
  [0x370, 0x4ff],
  [0x1e00, 0x1fff],
  [0xff01, 0xff5e],
] as const;

export interface FindOptions {
  /** Match case, accents and punctuation exactly. */
  readonly isExact: boolean;
}

/** Returns a pattern for the `u` flag, plus `i` unless the search is exact. */
export function findPattern(words: string, { isExact }: FindOptions): string {
  if (isExact) return escaped(words);
  const letters = Array.from(plain(words));
  let pattern = '';
  for (let at = 0; at < letters.length; at += 1) {
    const letter = letters[at] ?? '';
    const two = letter + (letters[at + 1] ?? '');
    const ligature = LIGATURES[two];
    if (ligature !== undefined) at += 1;
    pattern += ligature === undefined ? anyOf(letter) : `(?:${Array.from(two, anyOf).join('')}|${ligature})`;
  }
  return pattern;
}

let variants: ReadonlyMap<string, string> | undefined;

function anyOf(letter: string): string {
  const alike = ALIKE.find((signs) => signs.includes(letter));
  if (alike !== undefined) return `[${alike.replace('-', '\\-')}]`;
  if (!/[\p{L}\p{N}]/u.test(letter)) return escaped(letter);
  variants ??= variantsOfLetters();
  return `[${letter}${variants.get(letter) ?? ''}]${/\p{Script=Latin}|\p{Script=Greek}|\p{Script=Cyrillic}/u.test(letter) ? '[\\u0300-\\u036f]*' : ''}`;
}

/** Maps each base letter to its accented and full-width variants. */
function variantsOfLetters(): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const [first, last] of BLOCKS) {
    for (let point = first; point <= last; point += 1) {
      const letter = String.fromCodePoint(point);
      const base = plain(letter);
      if (base !== letter && Array.from(base).length === 1 && /[\p{L}\p{N}]/u.test(letter))
        found.set(base, (found.get(base) ?? '') + letter);
    }
  }
  return found;
}

function plain(text: string): string {
  const letters = text.normalize('NFKD').replace(ACCENTS, '').normalize('NFC').toLowerCase();
  return letters
    .replace(/[øđðłı]/g, (letter) => TYPED_AS[letter] ?? letter)
    .replace(/[ßæœþ]/g, (letter) => Object.entries(LIGATURES).find(([, one]) => one === letter)?.[0] ?? letter);
}

function escaped(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
}
