/** Splits a number format into its sections, and chooses the section for a value (ECMA-376, part 1, 18.8.31). */
import * as numfmt from 'numfmt';

export type Tokens = ReturnType<typeof numfmt.tokenize>;

export interface Section {
  /** Without the condition. */
  readonly tokens: Tokens;
  readonly accepts: (number: number) => boolean;
  /** No positive number reaches the section. */
  readonly isNegative: boolean;
  /** Its own text tells a negative number from a positive one, as in `(5)` or `5 Cr`. A colour does not. */
  readonly marksSign: boolean;
}

export const LITERALS: readonly string[] = [
  numfmt.TOKEN_STRING,
  numfmt.TOKEN_ESCAPED,
  numfmt.TOKEN_SPACE,
  numfmt.TOKEN_MINUS,
  numfmt.TOKEN_PLUS,
  numfmt.TOKEN_SLASH,
  numfmt.TOKEN_PAREN,
  numfmt.TOKEN_CHAR,
];
export const DIGITS: readonly string[] = [
  numfmt.TOKEN_ZERO,
  numfmt.TOKEN_HASH,
  numfmt.TOKEN_QMARK,
  numfmt.TOKEN_GENERAL,
];
const FIGURES = [...DIGITS, numfmt.TOKEN_DATETIME, numfmt.TOKEN_DURATION];

/** The conditions of sections that declare none, by the number of sections. The last one takes all other numbers. */
const USUAL_CONDITIONS = [[], [], ['>=0'], ['>0', '<0']];
/** Dashes, a bracket, the plus of a format that reverses the sign, arrows, triangles, credit and debit. */
const SIGNS = /[\p{Pd}−(+←-⇿▲-▿]|\b[CD]r\b/giu;
const WORDS_AND_SIGNS = /[^\s\p{Sc}.,:/%]/gu;

export function hasToken(tokens: Tokens, ...types: readonly string[]): boolean {
  return tokens.some(({ type }) => types.includes(type));
}

/** @returns the sections for numbers in their order, and the section for text. */
export function sectionsOf(tokens: Tokens): { readonly numbers: readonly Section[]; readonly text?: Tokens } {
  const parts: Tokens[] = [[]];
  for (const token of tokens)
    if (token.type === numfmt.TOKEN_BREAK) parts.push([]);
    else parts.at(-1)?.push(token);
  const text = parts.find((part, at) => at === 3 || hasToken(part, numfmt.TOKEN_TEXT));
  const numeric = parts.slice(0, 3).filter((part) => part !== text);
  const conditions = numeric.map((part, at) => {
    const declared = part.find(({ type }) => type === numfmt.TOKEN_CONDITION)?.value;
    return conditionOf(declared ?? USUAL_CONDITIONS[numeric.length]?.[at] ?? '');
  });
  const indexFor = (number: number): number => conditions.findIndex(({ accepts }) => accepts(number));
  // The choice of a section changes only at the limits.
  const probes = conditions.flatMap(({ limit }) => [-1, 0, 1].map((step) => limit * (1 + step * Number.EPSILON)));
  const positives = new Set([Number.MIN_VALUE, ...probes.filter((probe) => probe > 0)].map(indexFor));
  const others = numeric.filter((part, at) => positives.has(at) && hasToken(part, ...FIGURES)).map(literalsOf);
  const numbers = conditions.map(({ accepts }, at): Section => {
    const part = numeric[at] ?? [];
    const isNegative = !positives.has(at);
    // A word may name the scale in a section for large losses only, and the unit in a section that relies on colour.
    const countsWords = others.length > 0 && at === indexFor(-Number.MIN_VALUE) && !hasToken(part, numfmt.TOKEN_COLOR);
    const marks = countsWords ? WORDS_AND_SIGNS : SIGNS;
    const own = literalsOf(part);
    const marksSign = isNegative ? hasOwnMark(own, others, marks) : at > 0 && own.startsWith('-');
    return { tokens: part.filter(({ type }) => type !== numfmt.TOKEN_CONDITION), accepts, isNegative, marksSign };
  });
  return { numbers, ...(text && { text }) };
}

function conditionOf(text: string): Pick<Section, 'accepts'> & { readonly limit: number } {
  const [, operator = '<=>', operand = '0'] = /^([<=>]+)(.*)$/.exec(text) ?? [];
  const limit = Number(operand);
  return { limit, accepts: (number) => operator.includes(number < limit ? '<' : number > limit ? '>' : '=') };
}

function literalsOf(tokens: Tokens): string {
  return tokens.map(({ type, value }) => (LITERALS.includes(type) ? value : '')).join('');
}

/** Whether `own` has one of the marks more often than each of the others. */
function hasOwnMark(own: string, others: readonly string[], marks: RegExp): boolean {
  return [...new Set(own.match(marks))].some((mark) =>
    others.every((other) => other.split(mark).length < own.split(mark).length),
  );
}
