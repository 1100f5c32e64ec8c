/**
 * Splits Chinese and Japanese, which have no spaces, into words. The dictionary depends on the runtime, so no automatic
 * merge may use this.
 */

const UNSPACED = /(?!\p{M})[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}]/u;
const DIGITS = String.raw`[\p{N}零一二两兩三四五六七八九十廿百千万萬亿億兆半壹贰貳叁參肆伍陆陸柒捌玖拾佰仟壱弐]+`;
const NUMBER = new RegExp(`[负負]?${DIGITS}(?:(?:[点點・]|分[之の])${DIGITS})*`, 'gu');
const CHARACTER = new RegExp(`(?:${DIGITS}|(?!${UNSPACED.source}).)+|.`, 'gsu');

let segmenter: Intl.Segmenter | undefined;

/** Splits into characters and numbers instead, so that a phrase splits as it does within its sentence. */
export function splitUnspacedCharacters(text: string): readonly string[] {
  return UNSPACED.test(text) ? (text.match(CHARACTER) ?? []) : [text];
}

/** Numbers such as `三百五十` or `3万5千`, and runs of other scripts, stay whole. */
export function splitUnspaced(text: string): readonly string[] {
  if (!UNSPACED.test(text)) return [text];
  segmenter ??= new Intl.Segmenter('zh', { granularity: 'word' });
  const insideNumber = new Uint8Array(text.length);
  for (const { index, 0: number } of text.matchAll(NUMBER)) insideNumber.fill(1, index + 1, index + number.length);
  const starts = [...segmenter.segment(text)]
    .filter(
      ({ segment, index }, at, all) =>
        at === 0 || (insideNumber[index] === 0 && UNSPACED.test(segment + (all[at - 1]?.segment ?? ''))),
    )
    .map(({ index }) => index);
  return starts.map((start, at) => text.slice(start, starts[at + 1]));
}
