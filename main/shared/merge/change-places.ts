/** Locates the changes of a version, so that `Authorship` can follow each of them through the history. */
import { rowsById } from './array-rows.ts';
import { canonical, isArray, isObject, type Json } from './json-value.ts';
import { hunks, lineHunks, splitLinesWithEndings, type Hunk } from './text-diff.ts';
import { splitUnspacedCharacters } from './unspaced-words.ts';

/** Field names, and `#id` for the rows of an array. Empty for the whole value. */
export type ValuePath = readonly string[];

export type ChangePlace = { readonly path: ValuePath } & (
  | { readonly is: 'value' }
  /** A list has gained or lost this entry, given as canonical JSON. */
  | { readonly is: 'entry'; readonly entry: string }
  /** The token at this index is new. */
  | { readonly is: 'token'; readonly at: number }
  /** Text was removed between these two positions among the tokens. */
  | { readonly is: 'removal'; readonly from: number; readonly to: number }
  /** A change without an exact place, such as a new order. */
  | { readonly is: 'somewhere' }
);

const TOKEN_CELLS_MAX = 250_000;

/** Words and single signs. Spaces are omitted, so positions do not depend on line endings. */
export function tokensOf(text: string): readonly string[] {
  return text.match(/[\p{L}\p{M}\p{N}]+|\S/gu)?.flatMap(splitUnspacedCharacters) ?? [];
}

/** Diffs the tokens of two texts. Lines are aligned first, because words and list markers repeat. */
export function tokenHunks(before: string, after: string): readonly Hunk[] {
  const [old, next] = [splitLinesWithEndings(before), splitLinesWithEndings(after)];
  let [line, start, shift] = [0, 0, 0];
  return lineHunks(old, next).flatMap(({ at, removed, to, added }) => {
    start += old.slice(line, at).flatMap(tokensOf).length;
    line = at;
    const [gone, come] = [old.slice(at, at + removed).flatMap(tokensOf), next.slice(to, to + added).flatMap(tokensOf)];
    const target = start + shift;
    shift += come.length - gone.length;
    return hunks(gone, come, TOKEN_CELLS_MAX).map((hunk) => ({ ...hunk, at: hunk.at + start, to: hunk.to + target }));
  });
}

/** @param start The number of tokens that precede `after` in its version. */
export function placesInText(path: ValuePath, before: string, after: string, start = 0): readonly ChangePlace[] {
  return tokenHunks(before, after).flatMap(({ to, added }): ChangePlace[] =>
    added === 0
      ? [{ path, is: 'removal', from: start + to, to: start + to }]
      : Array.from({ length: added }, (_, index) => ({ path, is: 'token', at: start + to + index })),
  );
}

/** The innermost values that differ. */
export function placesInValue(
  path: ValuePath,
  before: Json | undefined,
  after: Json | undefined,
): readonly ChangePlace[] {
  if (isSameValue(before, after)) return [];
  const [old, next] = [before === undefined ? new Map<string, Json>() : childrenOf(before), childrenOf(after)];
  let places: readonly ChangePlace[] = [{ path, is: 'value' }];
  if (old !== undefined && next !== undefined) {
    const names = new Set([...old.keys(), ...next.keys()]);
    places = [...names].flatMap((name) => placesInValue([...path, name], old.get(name), next.get(name)));
  } else if (isArray(after)) {
    const [had, has] = [entriesOf(before), entriesOf(after)];
    places = [...had, ...has]
      .filter((entry) => had.has(entry) !== has.has(entry))
      .map((entry) => ({ path, is: 'entry', entry }));
  }
  return places.length > 0 ? places : [{ path, is: 'somewhere' }];
}

/** The fields of an object or the rows of an array, by their names in a path. */
export function childrenOf(value: Json | undefined): ReadonlyMap<string, Json> | undefined {
  if (isObject(value)) return new Map(Object.entries(value));
  const rows = rowsById(value ?? null);
  return rows && new Map([...rows].map(([id, row]) => [`#${id}`, row]));
}

export function entriesOf(value: Json | undefined): ReadonlySet<string> {
  return new Set(isArray(value) ? value.map(canonical) : []);
}

export function isSameValue(a: Json | undefined, b: Json | undefined): boolean {
  return typeof a === 'object' && typeof b === 'object' ? canonical(a) === canonical(b) : a === b;
}
