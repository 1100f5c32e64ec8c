const LETTER = /[\p{L}\p{M}\p{N}]/u;
/** These scripts have no spaces between words, so a quote may end at any letter. */
const UNSPACED = /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]/u;
/** A sign that belongs to the letter before it: a combining mark, or the vowel AM of Thai and Lao. */
const DEPENDENT = /[\p{M}\u0e33\u0eb3]/u;

/** Whether an offset splits a word, a number such as `0.55`, or a letter and its marks. */
export function isInWord(text: string, offset: number): boolean {
  const [head, tail] = [text.slice(Math.max(0, offset - 2), offset), text.slice(offset, offset + 2)];
  const [before = '', after = ''] = [Array.from(head).at(-1), Array.from(tail)[0]];
  if (before.trim() === '') return false;
  const isInPair = (text.codePointAt(offset - 1) ?? 0) > 0xffff;
  const isInNumber = /^\d[.,]\d$/.test(before + tail) || /^\d[.,]\d$/.test(head + after);
  if (isInPair || isInNumber || DEPENDENT.test(after)) return true;
  return [before, after].every((sign) => LETTER.test(sign) && !UNSPACED.test(sign));
}
