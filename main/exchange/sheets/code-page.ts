/**
 * Checks the code page that was guessed for a text file. Ids and numbers read the same in every code page, so only the
 * words with other characters count. Read byte by byte, Shift_JIS or GBK gives words such as `“c’†` and `ÀîËÄ`.
 */
import { isUtf8 } from 'node:buffer';
import { isMostlyText } from '../../base/formats/charset.ts';

/** The second byte of a double-byte character may be one from `@` to `~`. A `|` is more likely a separator. */
const WORD = /[A-Za-z]?[^\p{ASCII}\s](?:[@-{}~]|[^\p{ASCII}\s]){0,63}/gu;
const DOUBLE_BYTES = /\P{ASCII}.?\P{ASCII}/u;
/** Most characters of GBK begin with the byte of an accented capital, and have no ASCII byte. */
const ONLY_DOUBLE_BYTES = /^[À-Þ]\P{ASCII}(?:\P{ASCII}{2})*$/u;
const REPEATED_SYMBOL = /^(\P{L})\1+$/u;
const SURROUNDING_PUNCTUATION = /^[\p{Pi}\p{Pf}\p{Ps}¿¡]|[\p{Pi}\p{Pf}\p{Pe}…®™°²³،؛؟]{1,2}$/gu;
const JOINER = /[’´·–—_]/;
const SPELLING = /^(?:\p{Lu}+\p{Ll}*|\p{Ll}+|(?:\p{Lu}\p{Ll}{2,})+|[\p{Lo}\p{Lm}\p{M}]+)$/u;
const SAMPLE_WORDS = 2_000;

/** Whether the text that a guessed code page gives for the bytes is unreadable. */
export function isGarbled(text: string, bytes: Uint8Array): boolean {
  if (!isMostlyText(text)) return true;
  // The guess is a double-byte code page, and the bytes are valid in it.
  if (text.length < bytes.length) return false;
  const words = new Set<string>();
  let count = 0;
  for (const { 0: word, index } of text.matchAll(WORD)) {
    // No other encoding would repair UTF-8 with a stray byte.
    if (!isUtf8(bytes.subarray(index, index + word.length))) words.add(word);
    count += 1;
    if (count === SAMPLE_WORDS) break;
  }
  return words.size > 0 && [...words].filter(isMisread).length * 2 >= words.size;
}

function isMisread(word: string): boolean {
  if (!DOUBLE_BYTES.test(word) || REPEATED_SYMBOL.test(word)) return false;
  const parts = word.replace(SURROUNDING_PUNCTUATION, '').split(JOINER);
  return ONLY_DOUBLE_BYTES.test(word) || !parts.every((part) => SPELLING.test(part));
}
