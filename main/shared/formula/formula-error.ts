/** The errors of formulas. This file has no imports, so that a table can recognize an error before the interpreter is loaded. */
import type { Span } from '../span.ts';

const SHORT_NAMES = {
  syntax: '#SYNTAX!',
  'unknown-column': '#NAME?',
  'unknown-function': '#NAME?',
  arguments: '#ARGS!',
  cycle: '#CYCLE!',
  'division-by-zero': '#DIV/0!',
  type: '#VALUE!',
  range: '#NUM!',
  'no-match': '#N/A',
  'deleted-column': '#REF!',
  'deleted-record': '#REF!',
  'unavailable-record': '#N/A',
  loading: '…',
  incomplete: '#N/A',
  limit: '#LIMIT!',
} as const;

export type FormulaErrorCode = keyof typeof SHORT_NAMES;

/** The result of a formula that has no value. It is returned, never thrown. */
export class FormulaError {
  readonly code: FormulaErrorCode;
  /** The name that a cell shows, such as `#DIV/0!`. */
  readonly short: string;
  /** A sentence in the current language. */
  readonly message: () => string;
  /** Set if the error is in the formula's text, and so is the same for every record. */
  readonly span: Span | undefined;

  constructor(code: FormulaErrorCode, message: () => string, span?: Span) {
    this.code = code;
    this.short = SHORT_NAMES[code];
    this.message = message;
    this.span = span && { from: span.from, to: span.to };
  }
}

/** A date is its ISO string, and `null` is an empty cell. */
export type FormulaValue = number | string | boolean | null | FormulaError;
