/** Splits a formula into tokens. It accepts any text, because the editor also completes unfinished formulas. */
import { bracketName } from './bracket-name.ts';
import type { Span } from '../span.ts';

export interface Token extends Span {
  /** A `word` is a bare name, and a `column` is a name in square brackets. A `symbol` is an operator or any other character. */
  readonly kind: 'number' | 'text' | 'word' | 'column' | 'symbol';
  /** The content, without quotes, brackets and escapes. */
  readonly text: string;
  /** The closing quote or bracket is missing. */
  readonly isOpen: boolean;
}

const WORD = String.raw`[\p{L}_][\p{L}\p{M}\p{N}_]*`;
const WHOLE_WORD = new RegExp(`^${WORD}$`, 'u');
const TOKEN = new RegExp(
  [
    String.raw`(?<number>(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)`,
    String.raw`"(?<text>(?:[^"]|"")*)(?<quote>")?`,
    String.raw`\[(?<column>(?:[^\]]|\]\])*)(?<bracket>\])?`,
    `(?<word>${WORD})`,
    String.raw`<>|<=|>=|\S`,
  ].join('|'),
  'gu',
);

/** Omits white space and a leading `=`. */
export function tokenize(formula: string): readonly Token[] {
  const tokens = Array.from(formula.matchAll(TOKEN), ({ 0: source, index: from, groups = {} }): Token => {
    const { number, text, quote, column, bracket, word } = groups;
    const span = { from, to: from + source.length };
    if (text !== undefined) return { ...span, kind: 'text', text: text.replaceAll('""', '"'), isOpen: !quote };
    if (column !== undefined) return { ...span, kind: 'column', text: column.replaceAll(']]', ']'), isOpen: !bracket };
    return { ...span, kind: number ? 'number' : word ? 'word' : 'symbol', text: source, isOpen: false };
  });
  return isSymbol(tokens[0], '=') ? tokens.slice(1) : tokens;
}

export function isSymbol(token: Token | undefined, symbol: string): boolean {
  return token?.kind === 'symbol' && token.text === symbol;
}

/** The value of `TRUE` or `FALSE` in any letter case, or `undefined` for another word. */
export function booleanNamed(word: string): boolean | undefined {
  const name = word.toUpperCase();
  return name === 'TRUE' || (name === 'FALSE' ? false : undefined);
}

export function quoteText(text: string): string {
  return `"${text.replaceAll('"', '""')}"`;
}

/** Writes a column's name as a token, with brackets if it needs them. */
export function quoteName(name: string): string {
  return WHOLE_WORD.test(name) && booleanNamed(name) === undefined ? name : bracketName(name);
}
