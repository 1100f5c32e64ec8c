/** Tells the occurrences of a quote apart by the text around them. See README.md for the rules. */
import type { QuoteContext } from '../../contract/index.ts';
import { QUOTE_CONTEXT_CHARS_MAX } from '../comment-limits.ts';
import type { Span } from '../span.ts';
import { isInWord } from './word-edges.ts';

type Sides = Required<Omit<QuoteContext, 'quoteOverlap'>>;

/** A side is as short as possible, because an edit within it ends the exact match. */
const LENGTHS = [32, 64, 128, QUOTE_CONTEXT_CHARS_MAX];
/** A shorter phrase, such as `on Friday.`, may be written again by chance. */
const PHRASE_CHARS_MIN = 14;
/** A shorter context, such as a final full stop, also fits lines that never had the quote. */
const CONTEXT_CHARS_MIN = 8;
const WHITESPACE = /\s/;

/** Prefers the quote's own line. Empty if another occurrence has even the longest context. */
export function contextOf(text: string, own: Span, others: readonly Span[]): QuoteContext {
  const wide = LENGTHS.map((length) => sidesOf(text, own, length));
  const sides = [...wide.map(withinLine), ...wide].find((one) => !others.some((other) => fits(text, other, one)));
  if (sides === undefined) return {};
  const line = withinLine(sides);
  return { ...sides, quoteOverlap: others.reduce((most, other) => Math.max(most, phraseLength(text, other, line)), 0) };
}

/** The occurrences that have the whole context. If none has, those that have kept enough of it in their line. */
export function fitting(text: string, found: readonly Span[], context: QuoteContext): readonly Span[] {
  const { quotePrefix, quoteSuffix, quoteOverlap } = context;
  const sides = { quotePrefix: quotePrefix ?? '', quoteSuffix: quoteSuffix ?? '' };
  const hasSides = (quotePrefix ?? quoteSuffix) !== undefined;
  const whole = found.filter((one) => fits(text, one, sides));
  if (quoteOverlap === undefined || (hasSides && whole.length > 0)) return whole;
  const line = withinLine(sides);
  const least = Math.max(PHRASE_CHARS_MIN, quoteOverlap + 1);
  const near = found.filter((one) => phraseLength(text, one, line) >= least);
  const [first] = near;
  return first !== undefined && isReworded(text, text.slice(first.from, first.to), line) ? [] : near;
}

/** Both ends of the text count as line breaks. */
function sidesOf(text: string, { from, to }: Span, length: number): Sides {
  const normalize = (cut: string): string =>
    // The cut may fall inside a surrogate pair.
    cut.replaceAll(/\p{Cs}/gu, '').replaceAll(/\s+/g, (blanks) => (blanks.includes('\n') ? '\n' : ' '));
  return {
    quotePrefix: normalize(from < length ? `\n${text.slice(0, from)}` : text.slice(from - length, from)),
    quoteSuffix: normalize(to + length > text.length ? `${text.slice(to)}\n` : text.slice(to, to + length)),
  };
}

/** Keeps the line breaks that enclose the line. */
function withinLine({ quotePrefix, quoteSuffix }: Sides): Sides {
  return {
    quotePrefix: quotePrefix.slice(Math.max(0, quotePrefix.lastIndexOf('\n'))),
    quoteSuffix: quoteSuffix.slice(0, quoteSuffix.indexOf('\n') + 1 || undefined),
  };
}

function fits(text: string, { from, to }: Span, { quotePrefix, quoteSuffix }: Sides): boolean {
  return match(text, from, quotePrefix, -1).isWhole && match(text, to, quoteSuffix, 1).isWhole;
}

/** The characters of an occurrence, and of the words beside it that the context has too. */
function phraseLength(text: string, { from, to }: Span, { quotePrefix, quoteSuffix }: Sides): number {
  const [start, end] = [match(text, from, quotePrefix, -1).wordEdge(), match(text, to, quoteSuffix, 1).wordEdge()];
  return withoutWhitespace(text.slice(start, end)).length;
}

/**
 * Compares a side with the text, outwards from `start`. Whitespace is ignored, except that a line break of the side
 * needs one in the text. `wordEdge` returns the offset up to which both have the same whole words.
 */
function match(text: string, start: number, side: string, step: 1 | -1): { isWhole: boolean; wordEdge: () => number } {
  const behind = step < 0 ? -1 : 0;
  let [inText, inSide] = [start, step < 0 ? side.length : 0];
  const skipBlanks = (source: string, from: number): { at: number; next: string; hasBreak: boolean } => {
    let [at, hasBreak] = [from, false];
    for (; WHITESPACE.test(source.charAt(at + behind)); at += step) hasBreak ||= source[at + behind] === '\n';
    return { at, next: source.charAt(at + behind), hasBreak };
  };
  const wordEdge = (): number => {
    let back = 0;
    while (inText - back !== start && (isInWord(text, inText - back) || isInWord(side, inSide - back))) back += step;
    return inText - back;
  };
  for (;;) {
    const [has, needs] = [skipBlanks(text, inText), skipBlanks(side, inSide)];
    if (needs.hasBreak && !has.hasBreak && has.next !== '') return { isWhole: false, wordEdge };
    if (needs.next === '' || needs.next !== has.next) return { isWhole: needs.next === '', wordEdge };
    [inText, inSide] = [has.at + step, needs.at + step];
  }
}

/** Whether a line has both sides with other words between them. That is the passage, and its quote has changed. */
function isReworded(text: string, quote: string, { quotePrefix, quoteSuffix }: Sides): boolean {
  if (withoutWhitespace(quotePrefix + quoteSuffix).length < CONTEXT_CHARS_MIN) return false;
  const compact = (words: string): string => words.replaceAll(/[^\S\n]+/g, '');
  const [prefix, suffix] = [compact(quotePrefix), compact(quoteSuffix)];
  const [quoted = ''] = compact(quote).split('\n');
  return compact(text)
    .split('\n')
    .some((words) => {
      const line = `\n${words}\n`;
      const start = line.indexOf(prefix) + prefix.length;
      const end = start < prefix.length ? -1 : line.indexOf(suffix, start);
      const quoteAt = line.indexOf(quoted, start);
      return end >= 0 && (quoteAt < 0 || quoteAt > end);
    });
}

function withoutWhitespace(text: string): string {
  return text.replaceAll(/\s+/g, '');
}
