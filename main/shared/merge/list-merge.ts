/** Merges JSON arrays entry by entry, as the items of a list in a note are merged. */
import { canonical, isArray, isObject, member, type Json } from './json-value.ts';
import { mergeLines, withWholeRuns } from './line-merge.ts';
import { unlawfulLines } from './merge-law.ts';
import { hunks, type Hunk } from './text-diff.ts';

/** `undefined` if the values are not lists of texts or objects, or if a person has to decide. */
export function joinedList(base: Json, values: readonly Json[]): Json | undefined {
  if (!isList(base) || !values.every(isList)) return undefined;
  const [before, ...lists] = [base, ...values].map((value) => value.map(canonical)) as [string[], ...string[][]];
  // Texts may be positional, such as a first and a last name, so a replaced text has no certain identity.
  if (!base.some(isObject) && lists.some((list) => isReplaced(before, list))) return undefined;
  const entries = new Map([...values, base].flat().map((entry) => [canonical(entry), entry]));
  return joinedOrder(before, lists)?.flatMap((entry) => entries.get(entry) ?? []);
}

/** The array with each inserted run whole; `undefined` unless the versions insert runs that share only some entries. */
export function listWithWholeRuns(base: Json, values: readonly Json[]): Json | undefined {
  if (!isArray(base) || !values.every(isArray)) return undefined;
  const all = [...values, base].flat();
  if (all.every((entry) => typeof entry === 'number')) return undefined;
  const lineOf = (entry: Json): string => itemOf(canonical(entry));
  const entries = new Map(all.map((entry) => [lineOf(entry), entry]));
  const sides = values.map((value) => value.map(lineOf));
  return withWholeRuns(base.map(lineOf), sides, (line) => line)?.map((line) => entries.get(line) ?? null);
}

/** The entries of all arrays, each once. */
export function unionOf(lists: readonly (readonly Json[])[]): readonly Json[] {
  return [...new Map(lists.flat().map((entry) => [canonical(entry), entry])).values()];
}

/** Whether `unionOf` keeps every run that a version inserted whole, and drops no entry that a version repeats. */
export function unionKeepsRuns(base: Json, lists: readonly (readonly Json[])[]): boolean {
  const before = isArray(base) ? base.map(canonical) : [];
  const union = unionOf(lists).map(canonical);
  const places = new Map(union.map((entry, at) => [entry, at]));
  return lists.every((list) => {
    const entries = list.map(canonical);
    const isWhole = ({ to, added }: Hunk): boolean => {
      const start = places.get(entries[to] ?? '') ?? 0;
      return entries.slice(to, to + added).every((entry, offset) => union[start + offset] === entry);
    };
    return new Set(entries).size === entries.length && hunks(before, entries).every(isWhole);
  });
}

/** Merges lists of texts, such as canonical JSON. */
export function joinedOrder(
  base: readonly string[],
  lists: readonly (readonly string[])[],
): readonly string[] | undefined {
  const entries = new Map([base, ...lists].flat().map((entry) => [itemOf(entry), entry]));
  const before = base.map(itemOf);
  const sides = lists.map((list) => list.map(itemOf));
  const merged = mergeLines(before, sides);
  if (merged === undefined || unlawfulLines(before, sides, merged).size > 0) return undefined;
  return merged.flatMap((line) => entries.get(line) ?? []);
}

/** The entries of all arrays in a value. A row with an id is represented by its id. */
export function collectArrayEntries(value: Json): readonly string[] {
  if (isArray(value)) {
    const isOwnName = (entry: Json): boolean =>
      typeof entry === 'string' || (isObject(entry) && member(entry, 'id') === undefined);
    return value.flatMap((entry) =>
      isOwnName(entry) ? [canonical(entry), ...collectArrayEntries(entry)] : collectArrayEntries(entry),
    );
  }
  if (!isObject(value)) return [];
  const id = member(value, 'id');
  return [...(id === undefined ? [] : [`#${canonical(id)}`]), ...Object.values(value).flatMap(collectArrayEntries)];
}

/**
 * Formats an entry as a list item. The word "entry" makes merge-law.ts count it even if it has no letters, and the
 * escape keeps it from being read as a table row.
 */
function itemOf(entry: string): string {
  return `- entry ${entry.replaceAll('|', '\\bar')}`;
}

function isReplaced(base: readonly string[], list: readonly string[]): boolean {
  const edits = hunks(base, list);
  return edits.some(({ removed }) => removed > 0) && edits.some(({ added }) => added > 0);
}

/** Arrays of numbers are excluded: their entries often have a meaning only together, as coordinates do. */
function isList(value: Json): value is readonly Json[] {
  return isArray(value) && value.every((entry) => typeof entry === 'string' || isObject(entry));
}
