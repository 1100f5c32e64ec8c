/** Tells the occurrences of a quote apart by the text around them. Whitespace is ignored. */
import type { QuoteContext } from '../../../main/contract/index.ts';
import { QUOTE_CONTEXT_CHARS_MAX } from '../../../main/shared/comment-limits.ts';
import type { Span } from '../../../main/shared/span.ts';

type Side = keyof QuoteContext;

const SIDES: readonly Side[] = ['quotePrefix', 'quoteSuffix'];
/** A side is as short as possible, because an edit within it makes it useless. */
const LENGTHS = [32, 64, 128, QUOTE_CONTEXT_CHARS_MAX];
/** A shorter side, such as a final full stop, could fit another occurrence by chance. */
const ALONE_CHARS_MIN = 16;
const WHITESPACE = /\s/;

/** Has only the sides that fit none of the other occurrences. */
export function contextOf(text: string, own: Span, others: readonly Span[]): QuoteContext {
  const context: Partial<Record<Side, string>> = {};
  for (const side of SIDES) {
    const words = LENGTHS.map((length) => textBeside(text, own, side, length)).find(
      (one) => !others.some((other) => fits(text, other, side, withoutWhitespace(one))),
    );
    if (words !== undefined) context[side] = words;
  }
  return context;
}

/** The occurrences that fit the whole context. After an edit on one side, those that fit the other. */
export function fitting(text: string, found: readonly Span[], context: QuoteContext): readonly Span[] {
  const sides = SIDES.map((side) => ({ side, signs: withoutWhitespace(context[side] ?? '') }));
  const whole = found.filter((one) => sides.every(({ side, signs }) => fits(text, one, side, signs)));
  if (whole.length > 0) return whole;
  const long = sides.filter(({ signs }) => signs.length >= ALONE_CHARS_MIN);
  return found.filter((one) => long.some(({ side, signs }) => fits(text, one, side, signs)));
}

function textBeside(text: string, { from, to }: Span, side: Side, length: number): string {
  const cut = side === 'quotePrefix' ? text.slice(Math.max(0, from - length), from) : text.slice(to, to + length);
  // The cut may fall inside a surrogate pair.
  return cut.replaceAll(/\p{Cs}/gu, '').replaceAll(/\s+/g, ' ');
}

function fits(text: string, { from, to }: Span, side: Side, signs: string): boolean {
  const [start, step] = side === 'quotePrefix' ? [from - 1, -1] : [to, 1];
  for (let [at, matched] = [start, 0]; matched < signs.length; at += step) {
    if (WHITESPACE.test(text.charAt(at))) continue;
    if (text[at] !== signs.at(step > 0 ? matched : -1 - matched)) return false;
    matched += 1;
  }
  return true;
}

function withoutWhitespace(text: string): string {
  return text.replaceAll(/\s+/g, '');
}
