/** Positions and lengths count code points, so no function splits a surrogate pair. */
import { FormulaError } from '../formula-error.ts';
import { TEXT_MAX } from '../limits.ts';
import { t } from '../messages.ts';
import { concatenate } from '../operators.ts';
import { badArgument, excerpt, notNumber, parseFormulaNumber, TEXT_TOO_LONG, type Value } from '../values.ts';
import { typed, variadic, type FormulaFunction } from './definition.ts';

const SURROGATE = /[\ud800-\udfff]/;

const concat = variadic('text', (values) => values.reduce(concatenate, ''));

export const TEXT_FUNCTIONS = {
  TITLE: { parameters: '', accepts: (count) => count === 0, call: (_, { title }) => title },
  // `FolderFormulas` compiles `KEY(link)`, whose argument is a column and not a value.
  KEY: { parameters: '[link]', accepts: (count) => count <= 1, call: (_, { key }) => key },
  CONCAT: concat,
  CONCATENATE: concat,
  LEN: typed('text', ['text'], lengthOf),
  LEFT: typed('text, [count]', ['text', 'number'], (text, count = 1) => middle(text, 1, count)),
  RIGHT: typed('text, [count]', ['text', 'number'], (text, count = 1) =>
    middle(text, Math.max(1, lengthOf(text) - Math.trunc(count) + 1), count),
  ),
  MID: typed('text, start, count', ['text', 'number', 'number'], middle),
  UPPER: typed('text', ['text'], (text) => text.toUpperCase()),
  LOWER: typed('text', ['text'], (text) => text.toLowerCase()),
  TRIM: typed('text', ['text'], (text) => text.replaceAll(/ +/g, ' ').trim()),
  SUBSTITUTE: typed('text, old, new, [occurrence]', ['text', 'text', 'text', 'number'], substitute),
  FIND: finder((text) => text),
  // U+0130 is the only character whose lowercase form is longer.
  SEARCH: finder((text) => text.replaceAll('\u0130', 'i').toLowerCase()),
  VALUE: typed('text, [decimal_mark]', ['text', 'text'], readNumber),
} satisfies Record<string, FormulaFunction>;

function lengthOf(text: string): number {
  return SURROGATE.test(text) ? Array.from(text).length : text.length;
}

function slice(text: string, from: number, to?: number): string {
  return SURROGATE.test(text) ? Array.from(text).slice(from, to).join('') : text.slice(from, to);
}

function middle(text: string, start: number, count: number): Value {
  if (start < 1 || count < 0) return badArgument(start < 1 ? start : count);
  const from = Math.trunc(start) - 1;
  return slice(text, from, from + Math.trunc(count));
}

function substitute(text: string, old: string, replacement: string, occurrence?: number): Value {
  if (occurrence !== undefined && occurrence < 1) return badArgument(occurrence);
  if (old === '') return text;
  const pieces = text.split(old);
  const nth = Math.trunc(occurrence ?? 1);
  if (nth >= pieces.length) return text;
  const count = occurrence === undefined ? pieces.length - 1 : 1;
  if (text.length + count * (replacement.length - old.length) > TEXT_MAX) return TEXT_TOO_LONG;
  if (occurrence === undefined) return pieces.join(replacement);
  return pieces.slice(0, nth).join(old) + replacement + pieces.slice(nth).join(old);
}

function finder(fold: (text: string) => string): FormulaFunction {
  return typed('part, text, [start]', ['text', 'text', 'number'], (part, text, start = 1) => {
    if (start < 1) return badArgument(start);
    const rest = fold(slice(text, Math.trunc(start) - 1));
    const at = rest.indexOf(fold(part));
    if (at < 0) return new FormulaError('no-match', () => t('notFound', { text: excerpt(part) }));
    return Math.trunc(start) + lengthOf(rest.slice(0, at));
  });
}

/** Without a decimal mark, a text with two readings is read with a point. */
function readNumber(text: string, mark?: string): Value {
  if (mark !== undefined && mark !== '.' && mark !== ',') return badArgument(mark);
  if (text === '') return 0;
  return parseFormulaNumber(text, mark) ?? parseFormulaNumber(text, mark ?? '.') ?? notNumber(text);
}
