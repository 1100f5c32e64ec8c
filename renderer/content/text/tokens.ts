/** Finds the words and numbers at a span of a text, and follows them through edits. */
import type { Splice } from '../../../main/shared/merge/changes.ts';
import { splitUnspacedCharacters } from '../../../main/shared/merge/unspaced-words.ts';
import { touches, type Span } from '../../../main/shared/span.ts';
import { mapOffset } from './rebase.ts';

const SIGN = String.raw`[-+−–±]?\p{Sc}?(?:(?<![\p{L}\p{N}.,])[.,])?`;
const SEPARATOR = String.raw`[-–.,:/'’_٫٬]|[eE^][-+−]?|[^\S\r\n\t](?=\p{Nd}{3}(?!\p{Nd}))`;
/** A number includes its sign and separators, so `-2.5`, `1 000`, `1e+5`, `10:30` and `2027-01-04` are one each. */
export const NUMBER = new RegExp(String.raw`${SIGN}\p{Nd}+(?:(?:${SEPARATOR})\p{Nd}+)*`, 'gu');
export const WORD = /[\p{L}\p{N}\p{M}]+(?:[-'’][\p{L}\p{N}\p{M}]+)*/gu;

export interface Token extends Span {
  readonly text: string;
}

export type Wording = readonly string[];

/** The tokens that overlap or touch a span. Each Chinese or Japanese character is a token, unless it is in a number. */
export function tokensAt(text: string, span: Span, pattern: RegExp): readonly Token[] {
  const start = span.from === 0 ? 0 : text.lastIndexOf('\n', span.from - 1) + 1;
  const end = text.indexOf('\n', span.to);
  const tokens: Token[] = [];
  for (const { index, 0: match } of text.slice(start, end < 0 ? undefined : end).matchAll(pattern)) {
    let to = start + index;
    if (to > span.to) break;
    if (to + match.length < span.from) continue;
    for (const part of splitUnspacedCharacters(match)) tokens.push({ from: to, to: (to += part.length), text: part });
  }
  return tokens.filter((token) => touches(token, span));
}

/** The tokens that an edited text has in place of a span of the original, up to the end of that line. */
export function wordingIn(edited: string, splices: readonly Splice[], span: Span, pattern: RegExp): Wording {
  const { from, to } = mapSpan(splices, span);
  const replacing = splices.find((splice) => splice.from <= span.from && span.from < splice.to);
  const isEmpty = span.from === span.to;
  const start = mapOffset(splices, replacing?.from ?? span.from, isEmpty || replacing !== undefined);
  const lineEnd = edited.indexOf('\n', start);
  return tokensAt(edited, { from, to: lineEnd < 0 ? to : Math.min(to, lineEnd) }, pattern).map(({ text }) => text);
}

/** Maps a span through splices, and extends it by every splice that touches it. */
export function mapSpan(splices: readonly Splice[], span: Span): Span {
  const touching = splices.filter((splice) => touches(splice, span));
  const from = Math.min(span.from, touching[0]?.from ?? span.from);
  const to = Math.max(span.to, touching.at(-1)?.to ?? span.to);
  return { from: mapOffset(splices, from, true), to: mapOffset(splices, to, false) };
}
