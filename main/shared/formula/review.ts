/** Finds the parts of a formula that can hardly be meant, and suggests a correction. A review changes no result. */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { baseOf } from '../fields/column-types.ts';
import { nameOfColumn } from '../meaning/columns.ts';
import { bracketName } from './bracket-name.ts';
import { isComparison, Kinds, type ReviewScope } from './expression-kinds.ts';
import { FormulaError } from './formula-error.ts';
import type { Span } from '../span.ts';
import { functionName } from './functions/all.ts';
import { literalFor, misfitOf } from './literals.ts';
import { t } from './messages.ts';
import { operandsOf, parseFormula, type Expression, type Operations } from './parse.ts';
import { callText, respelled } from './respelling.ts';
import { quoteName, quoteText } from './tokens.ts';

export interface Review {
  /** Explains the first part that can hardly be meant. A formula that cannot be parsed has none. */
  readonly doubt: string | undefined;
  /** Explains the first name that several columns have. */
  readonly ambiguity: string | undefined;
  /** A sentence with the corrected formula. Doubts are corrected only if each has exactly one correction. */
  readonly suggestion: string | undefined;
}

interface Doubt {
  readonly reason: string;
  readonly span: Span;
  /** The text to put in place of the span. */
  readonly meant: string | undefined;
}

/** A correction can uncover further doubts, as in `2027-03-01 < Due < 2027-03-09`. */
const ROUNDS_MAX = 4;
const UNQUOTED_DATE = /^\d{4}-\d\d-\d\d$/;
/** Digits and punctuation, such as `3/4/2027`, which the parser reads as arithmetic. */
const UNQUOTED = /^[-\d./ ]+$/;

export function reviewFormula(formula: string, scope: ReviewScope): Review {
  const kinds = new Kinds(scope);
  const parsed = parseFormula(formula);
  const isRefused = parsed instanceof FormulaError;
  const isColumn = (name: string): boolean => kinds.columnsAt([name]).length > 0;
  const text = isRefused && parsed.code === 'syntax' ? respelled(formula, isColumn) : formula;
  const meant = parseFormula(text) instanceof FormulaError ? formula : (corrected(text, kinds) ?? text);
  return {
    doubt: isRefused ? undefined : new Reviewer(formula, kinds).doubtsIn(parsed.root)[0]?.reason,
    ambiguity: isRefused ? undefined : ambiguitiesIn(parsed.root, kinds)[0],
    suggestion: meant === formula ? undefined : t('probablyMeant', { formula: meant }),
  };
}

export function ambiguityOf(name: string, columns: readonly ColumnSpec[], isShown = false): string {
  const names = columns.map((column) => bracketName(isShown ? nameOfColumn(column, columns) : column.field));
  return t('ambiguousColumn', { name, names: names.join(', ') });
}

function ambiguitiesIn(expression: Expression, kinds: Kinds): readonly string[] {
  if (expression.kind !== 'column') return operandsOf(expression).flatMap((one) => ambiguitiesIn(one, kinds));
  const path = [expression.name, ...expression.linked].map(({ text }) => text);
  return kinds
    .columnsAlong(path)
    .flatMap((columns, at) => (columns.length > 1 ? ambiguityOf(path[at] ?? '', columns, kinds.scope.isShown) : []));
}

function corrected(formula: string, kinds: Kinds): string | undefined {
  let text = formula;
  for (let round = 0; round < ROUNDS_MAX; round += 1) {
    const parsed = parseFormula(text);
    if (parsed instanceof FormulaError) return undefined;
    const doubts = new Reviewer(text, kinds).doubtsIn(parsed.root);
    if (doubts.length === 0) return text;
    for (const { span, meant } of doubts.toReversed()) {
      if (meant === undefined) return undefined;
      text = text.slice(0, span.from) + meant + text.slice(span.to);
    }
  }
  return undefined;
}

class Reviewer {
  readonly #formula: string;
  readonly #kinds: Kinds;

  constructor(formula: string, kinds: Kinds) {
    [this.#formula, this.#kinds] = [formula, kinds];
  }

  /** The doubts are in the order of the text, and do not overlap. */
  doubtsIn(expression: Expression): readonly Doubt[] {
    const own = expression.kind === 'operations' ? this.#inOperations(expression) : this.#decimalComma(expression);
    return own === undefined ? operandsOf(expression).flatMap((operand) => this.doubtsIn(operand)) : [own];
  }

  #inOperations(expression: Operations): Doubt | undefined {
    const span = spanOf(expression);
    const text = this.#source(span);
    if (UNQUOTED_DATE.test(text)) return { reason: t('unquotedDate', { text }), span, meant: quoteText(text) };
    if (!isComparison(expression)) return undefined;
    return this.#chain(expression) ?? this.#literal(expression, 0) ?? this.#literal(expression, 1);
  }

  /** `1 < x < 3` compares the truth of `1 < x` with 3. So does `a = 1 & b = 3`, because `&` joins texts. */
  #chain(expression: Operations): Doubt | undefined {
    const { rest, spans } = expression;
    const comparesTruth = ({ operator, operand }: (typeof rest)[number]): boolean =>
      isEquality(operator) && baseOf(this.#kinds.of(operand)?.kind) === 'boolean';
    const halves = operandsOf(expression).map((operand, at) =>
      at > 0 && at < rest.length && operand.kind === 'operations' && operand.rest[0]?.operator === '&'
        ? operand.spans
        : [spans[at]],
    );
    if (halves.every(({ length }) => length === 1) && rest.slice(1).every(comparesTruth)) return undefined;
    const pairs = rest.map((_, at) => this.#formula.slice(halves[at]?.at(-1)?.from, halves[at + 1]?.[0]?.to));
    const meant = halves.some(({ length }) => length > 2) ? undefined : callText('AND', pairs, this.#formula);
    return { reason: t('chainedComparison'), span: spanOf(expression), meant };
  }

  /** Judges one side of a comparison by the kind of the other side. */
  #literal(expression: Operations, side: 0 | 1): Doubt | undefined {
    const operands = operandsOf(expression);
    const [own, other, span] = [operands[side], operands[1 - side], expression.spans[side]];
    if (own === undefined || other === undefined || span === undefined) return undefined;
    const source = this.#source(span);
    if (other.kind === 'constant') return this.#quotedName(own, span);
    const column = this.#kinds.of(other);
    if (column === undefined || UNQUOTED_DATE.test(source)) return undefined;
    if (own.kind === 'column') {
      const name = own.name.text;
      if (source !== name || !this.#kinds.isUnknown(name)) return undefined;
      const meant = functionName(name) === 'TODAY' ? 'TODAY()' : literalFor(name, column);
      return { reason: t('unknownColumn', { name }), span, meant };
    }
    if (own.kind !== 'constant' && !(baseOf(column.kind) === 'date' && UNQUOTED.test(source))) return undefined;
    const value = own.kind === 'constant' ? own.value : source;
    const names = { name: this.#source(expression.spans[1 - side]), text: source };
    const reason = misfitOf(value, column, isEquality(expression.rest[0]?.operator), names);
    if (reason === undefined) return undefined;
    return { reason, span, meant: typeof value === 'string' ? literalFor(value, column) : undefined };
  }

  /** `"Price" > 3` compares two constants. */
  #quotedName(expression: Expression, span: Span): Doubt | undefined {
    const name = expression.kind === 'constant' ? expression.value : undefined;
    if (typeof name !== 'string' || this.#kinds.columnsAt([name]).length === 0) return undefined;
    return { reason: t('quotedName', { name }), span, meant: quoteName(name) };
  }

  /** In `AND(x < 2,5)`, the 5 is a condition of its own. */
  #decimalComma(expression: Expression): Doubt | undefined {
    if (expression.kind !== 'call' || !/^(?:AND|OR)$/i.test(expression.name.text)) return undefined;
    for (const [at, argument] of expression.args.entries()) {
      if (argument.kind !== 'operations' || expression.args[at + 1]?.kind !== 'constant') continue;
      const { to } = spanOf(argument);
      const digits = /^\d,(\d+)/.exec(this.#formula.slice(to - 1))?.[1];
      // Three digits may also be thousands.
      if (digits !== undefined)
        return {
          reason: t('decimalComma'),
          span: { from: to, to: to + 1 },
          meant: digits.length === 3 ? undefined : '.',
        };
    }
    return undefined;
  }

  #source(span: Span | undefined): string {
    return this.#formula.slice(span?.from, span?.to);
  }
}

function spanOf({ spans }: Operations): Span {
  return { from: spans[0]?.from ?? 0, to: spans.at(-1)?.to ?? 0 };
}

function isEquality(operator: string | undefined): boolean {
  return operator === '=' || operator === '<>';
}
