/**
 * Parses a formula by recursive descent, with the operator precedence of spreadsheets.
 *
 * jsep does not fit: it parses JavaScript. Strings with `""`, names in brackets, `;` and the postfix `%` would each need
 * a hook in its global state, its nodes have no positions, and it accepts `SUM(1 2)`. The editor would still need a
 * tokenizer for unfinished formulas.
 */
import { comparedTextAt, type ComparedText } from './compared-texts.ts';
import { FormulaError, type FormulaErrorCode } from './formula-error.ts';
import type { Span } from '../span.ts';
import { DEPTH_MAX, LENGTH_MAX } from './limits.ts';
import { t } from './messages.ts';
import { PRECEDENCE, type Operator } from './operators.ts';
import { rollupAt, type RollupName } from './table-names.ts';
import { booleanNamed, isSymbol, tokenize, type Token } from './tokens.ts';

export type Expression =
  | {
      readonly kind: 'constant';
      readonly value: number | string | boolean;
      readonly compared?: ComparedText | undefined;
    }
  /** Each name but the last is a link column. */
  | { readonly kind: 'column'; readonly name: Token; readonly linked: readonly Token[] }
  | { readonly kind: 'call'; readonly name: Token; readonly args: readonly Expression[] }
  | RollupExpression
  | Operations;

/** A list instead of a tree, so that a long sum needs no deep stack. */
export interface Operations {
  readonly kind: 'operations';
  readonly first: Expression;
  readonly rest: readonly Operation[];
  /** The place of each written operand, with its signs and parentheses. */
  readonly spans: readonly Span[];
}

/** `SUM(table[link].path)`. Only `COUNT` may have an empty path. */
export interface RollupExpression {
  readonly kind: 'rollup';
  readonly name: RollupName;
  readonly table: Token;
  readonly link: Token;
  readonly path: readonly Token[];
}

interface Operation {
  readonly operator: Operator;
  readonly operand: Expression;
}

export interface ParsedFormula {
  readonly root: Expression;
  /** The number of tokens, which bounds the work of one evaluation. */
  readonly size: number;
}

export function parseFormula(formula: string): ParsedFormula | FormulaError {
  if (formula.length > LENGTH_MAX)
    return new FormulaError('limit', () => t('tooLong', { max: LENGTH_MAX }), { from: LENGTH_MAX, to: formula.length });
  const tokens = tokenize(formula);
  try {
    return { root: new Parser(tokens, formula.length).formula(), size: tokens.length };
  } catch (failure) {
    if (failure instanceof ParseFailure) return failure.error;
    throw failure;
  }
}

export function operandsOf(expression: Expression): readonly Expression[] {
  if (expression.kind === 'call') return expression.args;
  return expression.kind === 'operations' ? [expression.first, ...expression.rest.map(({ operand }) => operand)] : [];
}

class ParseFailure extends Error {
  readonly error: FormulaError;

  constructor(message: () => string, span: Span, code: FormulaErrorCode = 'syntax') {
    super(code);
    this.error = new FormulaError(code, message, span);
  }
}

class Parser {
  readonly #tokens: readonly Token[];
  readonly #end: Span;
  #at = 0;
  #depth = 0;
  /** The first separator between arguments. Mixing both would read `SUM(1,5; 2)` as three numbers. */
  #separator: Token | undefined;

  constructor(tokens: readonly Token[], length: number) {
    this.#tokens = tokens;
    this.#end = { from: length, to: length };
  }

  formula(): Expression {
    const root = this.#operations(0);
    if (this.#at < this.#tokens.length) throw this.#unexpected();
    return root;
  }

  #operations(level: number): Expression {
    const operators: readonly Operator[] | undefined = PRECEDENCE[level];
    if (operators === undefined) return this.#signed();
    let start = this.#at;
    const first = this.#operations(level + 1);
    const spans = [this.#spanSince(start)];
    const rest: Operation[] = [];
    for (let operator = this.#takeAny(operators); operator !== undefined; operator = this.#takeAny(operators)) {
      start = this.#at;
      rest.push({ operator, operand: this.#operations(level + 1) });
      spans.push(this.#spanSince(start));
    }
    return rest.length === 0 ? first : { kind: 'operations', first, rest, spans };
  }

  #spanSince(start: number): Span {
    return { from: (this.#tokens[start] ?? this.#end).from, to: (this.#tokens[this.#at - 1] ?? this.#end).to };
  }

  /** A sign and `%` bind more strongly than `^`: `-2^2` is 4. */
  #signed(): Expression {
    const start = this.#at;
    const rest: Operation[] = [];
    for (let sign = this.#takeAny(['+', '-']); sign !== undefined; sign = this.#takeAny(['+', '-']))
      if (sign === '-') rest.push({ operator: '*', operand: { kind: 'constant', value: -1 } });
    const first = this.#operand();
    while (this.#take('%')) rest.push({ operator: '/', operand: { kind: 'constant', value: 100 } });
    return rest.length === 0 ? first : { kind: 'operations', first, rest, spans: [this.#spanSince(start)] };
  }

  #operand(): Expression {
    const token = this.#tokens[this.#at];
    if (token === undefined || [')', ',', ';'].some((symbol) => isSymbol(token, symbol)))
      throw new ParseFailure(() => t('valueMissing'), token ?? this.#end);
    if (isSymbol(token, '(')) return this.#inParentheses(() => this.#operations(0));
    if (token.kind === 'symbol') throw this.#unexpected();
    this.#takeClosed(token);
    if (token.kind === 'text')
      return { kind: 'constant', value: token.text, compared: comparedTextAt(this.#tokens, this.#at - 1) };
    if (token.kind === 'number') {
      if (!Number.isFinite(Number(token.text))) throw new ParseFailure(() => t('numberRange'), token, 'range');
      return { kind: 'constant', value: Number(token.text) };
    }
    if (token.kind === 'word') {
      const rollup = rollupAt(this.#tokens, this.#at + 1);
      if (rollup !== undefined) return this.#inParentheses(() => this.#rollup(rollup));
      if (isSymbol(this.#tokens[this.#at], '('))
        return { kind: 'call', name: token, args: this.#inParentheses(() => this.#arguments()) };
      const value = booleanNamed(token.text);
      if (value !== undefined) return { kind: 'constant', value };
    }
    return { kind: 'column', name: token, linked: this.#linkedNames() };
  }

  #rollup(name: RollupName): RollupExpression {
    const table = this.#name();
    const link = this.#name();
    const path = this.#linkedNames();
    const next = this.#tokens[this.#at];
    if (path.length === 0 && name !== 'COUNT') throw new ParseFailure(() => t('rollupColumn'), link);
    if (next !== undefined && !isSymbol(next, ')')) throw new ParseFailure(() => t('rollupAlone'), next);
    return { kind: 'rollup', name, table, link, path };
  }

  #linkedNames(): readonly Token[] {
    const names: Token[] = [];
    while (this.#take('.')) names.push(this.#name());
    return names;
  }

  #name(): Token {
    const name = this.#tokens[this.#at];
    if (name?.kind !== 'word' && name?.kind !== 'column') throw this.#unexpected();
    this.#takeClosed(name);
    return name;
  }

  #arguments(): readonly Expression[] {
    if (isSymbol(this.#tokens[this.#at], ')')) return [];
    const args = [this.#operations(0)];
    for (let next = this.#tokens[this.#at]; next && this.#takeAny([',', ';']); next = this.#tokens[this.#at]) {
      this.#separator ??= next;
      if (next.text !== this.#separator.text)
        throw new ParseFailure(() => t('mixedSeparators'), next.text === ',' ? next : this.#separator);
      args.push(this.#operations(0));
    }
    return args;
  }

  #inParentheses<T>(parse: () => T): T {
    const opening = this.#tokens[this.#at] ?? this.#end;
    this.#at += 1;
    this.#depth += 1;
    if (this.#depth > DEPTH_MAX) throw new ParseFailure(() => t('tooDeep', { max: DEPTH_MAX }), opening, 'limit');
    const content = parse();
    if (this.#at === this.#tokens.length) throw new ParseFailure(() => t('parenthesisOpen'), opening);
    if (!this.#take(')')) throw this.#unexpected();
    this.#depth -= 1;
    return content;
  }

  #takeClosed(token: Token): void {
    if (token.isOpen) throw new ParseFailure(() => (token.kind === 'text' ? t('quoteOpen') : t('bracketOpen')), token);
    this.#at += 1;
  }

  #take(symbol: string): boolean {
    return this.#takeAny([symbol]) !== undefined;
  }

  #takeAny<T extends string>(symbols: readonly T[]): T | undefined {
    const found = symbols.find((symbol) => isSymbol(this.#tokens[this.#at], symbol));
    if (found !== undefined) this.#at += 1;
    return found;
  }

  #unexpected(): ParseFailure {
    const [before, token, after] = [-1, 0, 1].map((offset) => this.#tokens[this.#at + offset]);
    if (token === undefined) return new ParseFailure(() => t('valueMissing'), this.#end);
    const isDecimalComma = isSymbol(token, ',') && before?.kind === 'number' && after?.kind === 'number';
    return new ParseFailure(() => (isDecimalComma ? t('decimalComma') : t('unexpected', { text: token.text })), token);
  }
}
