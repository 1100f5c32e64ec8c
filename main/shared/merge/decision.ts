/**
 * A decision is one place where siblings differ: a field, an order, a passage or the whole value. It holds each
 * sibling's value, and a verdict that is either automatic or left to the user.
 *
 *   changed by one, or identically by several                                → auto
 *   changed by several in different parts                                    → auto, with all changes
 *   changed differently, edited and removed, or no base                      → choose
 *   a number changed identically, or a change that depends on another one    → choose
 *
 * Source: the three-way rule of diff3 (Khanna, Kunal, Pierce 2007), extended to n sides.
 */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { canonical, type Json } from './json-value.ts';

export type Cell =
  /** `text` is the JSON as somebody typed it, such as `15.00`. A literal cell is compared and shown by that text. */
  | { readonly is: 'value'; readonly value: Json; readonly text?: string; readonly isLiteral?: true }
  /** This version has no such field. */
  | { readonly is: 'absent' }
  /** This version deletes the whole key. */
  | { readonly is: 'deleted' };

export type Rule = 'one-changed' | 'changed-alike' | 'parts-changed';
export type Why =
  | 'changed-differently'
  | 'edited-removed'
  | 'edited-deleted'
  | 'no-base'
  | 'same-number'
  | 'interdependent';

export type Verdict =
  /** `by` has the indexes of the columns that changed the value. */
  | { readonly state: 'auto'; readonly rule: Rule; readonly by: readonly number[]; readonly take: Cell }
  /** `joined` is the value with every version's change, if the changes do not overlap. */
  | { readonly state: 'choose'; readonly why: Why; readonly joined?: Cell };

export type DecisionKind = 'field' | 'order' | 'existence' | 'text' | 'whole' | 'type';

/**
 * How concurrent values of a field can become one value: `join` concatenates texts, `union` unites lists, and `sum` adds
 * every change to the base.
 */
export type Combination = 'none' | 'join' | 'union' | 'sum';

export interface DeclaredField {
  readonly spec: ColumnSpec;
  readonly combination: Combination;
}

/** Why the merge law rejects some passages of a text. They are one question. */
export interface Cause {
  /** The id of the first of these decisions. */
  readonly id: string;
  /**
   * The line changed above another version's edit, is affected by several changes, or has a number changed alike. For
   * `name`, it is a name that would be defined twice. For `json`, it is empty: the changes together would not parse.
   */
  readonly kind: 'parent' | 'line' | 'number' | 'name' | 'json';
  readonly line: string;
}

/** One answer about a cause or a checklist item. It has the changes of all versions that agree with each other. */
export interface CauseSide {
  readonly columns: readonly number[];
  readonly cell: Cell;
  /** The side has only the changes that agree with every version. */
  readonly isOriginal: boolean;
}

export interface Decision {
  /** Derived from the path or line range, so it is stable across reads. */
  readonly id: string;
  readonly kind: DecisionKind;
  readonly label: string;
  /** Absent if the base is unknown. */
  readonly base?: Cell;
  /** One cell per column. */
  readonly cells: readonly Cell[];
  readonly verdict: Verdict;
  /** Present if the decision is about the whole value of a declared column. */
  readonly declared?: DeclaredField;
  /** A count's base plus every version's difference from it. It is offered, but never chosen automatically. */
  readonly sum?: number;
  /** An array with every version's inserted entries, if they share only some. It is never chosen automatically. */
  readonly wholeRuns?: Cell;
  /** The ids of the decisions about a start and an end that are one question. Both decisions have it. */
  readonly period?: { readonly start: string; readonly end: string };
  readonly cause?: Cause;
  /** In the same order for all decisions of a cause. Absent if each version stands alone. */
  readonly sides?: readonly CauseSide[];
}

/** The id of a decision about a JSON value. @param path The names that lead to the value. */
export function decisionId(kind: DecisionKind, path: readonly string[]): string {
  return `${kind}${JSON.stringify(path)}`;
}

export const ABSENT: Cell = { is: 'absent' };
export const DELETED_CELL: Cell = { is: 'deleted' };

export function cellOf(value: Json | undefined): Cell {
  return value === undefined ? ABSENT : { is: 'value', value };
}

export function sameCell(a: Cell, b: Cell): boolean {
  return cellKey(a) === cellKey(b);
}

export function cellKey(cell: Cell): string {
  if (cell.is !== 'value') return cell.is;
  return cell.isLiteral === true ? `'${cell.text}` : `=${canonical(cell.value)}`;
}

/** Ignores deleted columns: keeping or deleting the key is a separate decision. */
export function decide(base: Cell | undefined, cells: readonly Cell[]): Verdict | 'same' {
  const living = cells.flatMap((cell, index) => (cell.is === 'deleted' ? [] : [{ cell, index, key: cellKey(cell) }]));
  if (base === undefined) {
    return new Set(living.map(({ key }) => key)).size < 2 ? 'same' : { state: 'choose', why: 'no-base' };
  }
  const baseKey = cellKey(base);
  const changed = living.filter(({ key }) => key !== baseKey);
  const [first] = changed;
  if (first === undefined) return 'same';
  if (changed.every(({ key }) => key === first.key)) {
    const rule = changed.length === 1 ? 'one-changed' : 'changed-alike';
    return { state: 'auto', rule, by: changed.map(({ index }) => index), take: first.cell };
  }
  const removed = changed.some(({ cell }) => cell.is === 'absent');
  return { state: 'choose', why: removed ? 'edited-removed' : 'changed-differently' };
}

/** Returns the value that combines every version's change, even if the user still has to confirm it. */
export function joinedOf(verdict: Verdict): Cell | undefined {
  return verdict.state === 'auto' ? verdict.take : verdict.joined;
}

/**
 * Turns an automatic merge into a conflict, because the change depends on another version's change at a different
 * position.
 */
export function interdependent(verdict: Verdict): Verdict {
  const joined = joinedOf(verdict);
  return joined === undefined ? verdict : { state: 'choose', why: 'interdependent', joined };
}

/**
 * Returns base + Σ (sibling − base) if at least two siblings changed a number. A negative sum is offered only if some
 * version is negative: two people who correct 15 lamps to 5 and to 7 have not removed 18.
 */
export function sumConcurrentChanges(base: Cell | undefined, cells: readonly Cell[]): number | undefined {
  const from = numberIn(base);
  if (from === undefined) return undefined;
  const living = cells.filter((cell) => cell.is !== 'deleted').map(numberIn);
  const values = living.filter((value) => value !== undefined);
  if (values.length !== living.length || values.filter((value) => value !== from).length < 2) return undefined;
  const places = Math.min(12, Math.max(...[from, ...values].map(decimals)));
  const sum = values.reduce((total, value) => total + (value - from), from);
  const rounded = Number(sum.toFixed(places));
  const isLess = rounded < 0 && [from, ...values].every((value) => value >= 0);
  return Number.isFinite(rounded) && !isLess ? rounded : undefined;
}

function numberIn(cell: Cell | undefined): number | undefined {
  return cell?.is === 'value' && typeof cell.value === 'number' ? cell.value : undefined;
}

export function decimals(value: number): number {
  const [mantissa = '', exponent = '0'] = String(value).split('e');
  return Math.max(0, (mantissa.split('.')[1] ?? '').length - Number(exponent));
}
