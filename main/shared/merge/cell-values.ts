/**
 * Merges a cell of several values as a set: every addition and every removal applies. Unlike the entries of other JSON
 * arrays, its values are independent of each other and of their positions.
 */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { holdsSeveral, splitCell, joinCell, type ListColumn } from '../fields/column-types.ts';
import { stringEntries } from '../fields/kinds/choice.ts';
import { mergeOrder } from './array-rows.ts';
import type { Json } from './json-value.ts';
import { joinedList, joinedOrder } from './list-merge.ts';

type Entries = readonly string[];

/** The columns of several values, without the properties that a merge does not need. */
export function multiValueColumns(columns: readonly (ListColumn & { readonly field: string })[]): ColumnSpec[] {
  return columns
    .filter(holdsSeveral)
    .map(({ field, kind }) => ({ field, label: field, kind: kind as ColumnSpec['kind'], multiple: true }));
}

/** `undefined` if a value is no list of the column's kind, or if a person has to decide. */
export function joinedValues(spec: ColumnSpec, base: Json, values: readonly Json[]): Json | undefined {
  // Every release merges these arrays this way, and all must write the same bytes.
  const joined = joinedList(base, values);
  if (joined !== undefined) return joined;
  // The base may be a single choice, from before the column's kind was changed.
  const before = splitCell(spec, base) ?? stringEntries(base);
  const split = values.filter((value) => value !== base).map((value) => splitCell(spec, value));
  const lists = split.filter((list) => list !== undefined);
  if (before === undefined || lists.length < split.length || haveRivalReplacements(before, lists)) return undefined;
  const isKept = (entry: string): boolean => !before.includes(entry) || lists.every((list) => list.includes(entry));
  // The seed keeps an order that somebody has changed.
  return joinCell(spec, mergeOrder(joinedOrder(before, lists) ?? before, lists).filter(isKept));
}

/**
 * Applies to `base` the additions and removals of an edit that began at another value. Returns `undefined` if the
 * result would hide one of them, because `base` already has an added value or lacks a removed one.
 * @param replaced The values that the edit was meant to replace.
 */
export function rebaseCell(spec: ColumnSpec, base: Json, replaced: readonly Json[], edited: Json): Json | undefined {
  const lists = [base, edited, ...replaced].map((value) => splitCell(spec, value));
  if (!lists.every((list) => list !== undefined)) return undefined;
  const [before = [], after = [], ...seen] = lists;
  const added = after.filter((entry) => !seen.every((list) => list.includes(entry)));
  const removed = without(seen.flat(), after);
  if (countShared(added, before) > 0 || without(removed, before).length > 0) return undefined;
  return joinCell(spec, [...without(before, removed), ...added]);
}

/**
 * Whether two versions remove the same value, and disagree about what takes its place. They may have given a task to
 * different people, or one may have renamed the file that the other has removed.
 */
function haveRivalReplacements(base: Entries, lists: readonly Entries[]): boolean {
  const changes = lists.map((list) => ({ removed: without(base, list), added: without(list, base) }));
  return changes.some((one) =>
    changes.some((other) => {
      const addedByBoth = countShared(one.added, other.added);
      return countShared(one.removed, other.removed) > addedByBoth && one.added.length > addedByBoth;
    }),
  );
}

function without(entries: Entries, others: Entries): Entries {
  const excluded = new Set(others);
  return entries.filter((entry) => !excluded.has(entry));
}

function countShared(entries: Entries, others: Entries): number {
  return entries.length - without(entries, others).length;
}
