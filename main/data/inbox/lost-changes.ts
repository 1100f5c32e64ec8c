/** Finds the changes of a version that a merge has dropped. */
import { isUtf8 } from 'node:buffer';
import { isDeepStrictEqual } from 'node:util';
import type { ColumnSpec } from '../../contract/index.ts';
import { readText } from '../../base/formats/charset.ts';
import { parseJson } from '../../base/formats/parse.ts';
import { withCurrentNames } from '../../shared/columns/renamed-record.ts';
import { languageOf } from '../../shared/content-type.ts';
import { bodyFieldOf } from '../../shared/merge/body-field.ts';
import { childrenOf, entriesOf, placesInText, placesInValue, tokensOf } from '../../shared/merge/change-places.ts';
import type { ChangePlace, ValuePath } from '../../shared/merge/change-places.ts';
import { isArray, isObject, type Json } from '../../shared/merge/json-value.ts';
import { hunks } from '../../shared/merge/text-diff.ts';
import type { Content } from './addressees.ts';

interface Merge<T> {
  readonly base: T | undefined;
  readonly mine: T;
  readonly others: readonly T[];
  readonly result: T;
}

type Value = Json | undefined;

/** Spaces and punctuation do not count, because joining two passages adjusts them. */
const WORD = /^[\p{L}\p{M}\p{N}\p{S}]/u;
const SUM_TOLERANCE = 1e-6;

export function lostChanges(merge: Merge<Content>, columns: readonly ColumnSpec[]): readonly ChangePlace[] {
  const { base, mine, result } = merge;
  if (hasSameBytes(mine, result) || (base !== undefined && hasSameBytes(mine, base))) return [];
  if (mine.value === undefined || decode(mine.value, mine.contentType) === undefined)
    return [{ path: [], is: 'value' }];
  const values = mapMerge(merge, (one) => parseContent({ ...one, contentType: mine.contentType }, columns));
  const body = bodyFieldOf(columns);
  if (result.value === undefined) return [{ path: [], is: 'somewhere' }, ...allChanges(values, body)];
  if (typeof values.mine === 'string')
    return lostWords(
      [],
      mapMerge(values, (one) => (typeof one === 'string' ? one : JSON.stringify(one ?? ''))),
    );
  if (!isObject(values.mine) || !isObject(values.result)) return lostValues([], values);
  return fieldsOf(values).flatMap(([field, cells]) => {
    if (field === body) return lostWords([field], mapMerge(cells, textOf));
    // A merged count also includes movements that no sibling shows.
    const isCount = columns.some((column) => column.field === field && column.kind === 'count');
    return !isCount || cells.others.includes(cells.result) ? lostValues([field], cells) : [];
  });
}

/** The JSON or text that the places of `lostChanges` refer to. Other bytes are read as Latin-1. */
export function parseContent({ value: bytes, contentType }: Content, columns: readonly ColumnSpec[]): Value {
  if (bytes === undefined) return undefined;
  const value = decode(bytes, contentType);
  if (value === undefined) return Buffer.from(bytes).toString('latin1');
  if (languageOf(contentType) !== 'json') return value;
  return (parseJson(withCurrentNames({ value }, columns).value) as Value) ?? value;
}

export function hasSameBytes({ value: a }: Content, { value: b }: Content): boolean {
  return a === undefined || b === undefined ? a === b : Buffer.compare(a, b) === 0;
}

function decode(bytes: Uint8Array, contentType: string): string | undefined {
  return readText(bytes, contentType)?.value ?? (isUtf8(bytes) ? new TextDecoder().decode(bytes) : undefined);
}

function allChanges({ base, mine }: Merge<Value>, body: string): readonly ChangePlace[] {
  if (typeof mine === 'string') return placesInText([], textOf(base), mine);
  const bodyOf = (row: Value): string => textOf(childrenOf(row)?.get(body));
  return [...placesInValue([], base, mine), ...placesInText([body], bodyOf(base), bodyOf(mine))];
}

function lostValues(path: ValuePath, merge: Merge<Value>): readonly ChangePlace[] {
  const { base, mine, others, result } = merge;
  if (includes([base, result], mine)) return [];
  if (isArray(mine) === isArray(result) && childrenOf(mine) !== undefined && childrenOf(result) !== undefined)
    return fieldsOf(merge).flatMap(([name, cells]) => lostValues([...path, name], cells));
  const all = placesInValue(path, base, mine);
  if (isArray(mine) && isArray(result)) {
    const [own, kept] = [entriesOf(mine), entriesOf(result)];
    const lost = all.filter((place) => place.is === 'entry' && own.has(place.entry) !== kept.has(place.entry));
    const nested = [...lost, { path, is: 'somewhere' } as const];
    if (mine.some(isObject))
      return lostWords(
        path,
        mapMerge(merge, (one) => JSON.stringify(one ?? [])),
      ).length > 0
        ? nested
        : [];
    if (mine.some(isArray)) return includes(others, result) ? nested : [];
    return lost;
  }
  if (includes(others, result)) return all;
  if (typeof mine === 'number' && typeof result === 'number') {
    const start = typeof base === 'number' ? base : 0;
    const sum = others.reduce<number>((total, one) => total + (typeof one === 'number' ? one - start : 0), mine);
    return Math.abs(sum - result) > SUM_TOLERANCE ? all : [];
  }
  return typeof mine === 'string' && typeof result === 'string' ? lostWords(path, mapMerge(merge, textOf)) : all;
}

/** The words that the version added and the result lacks, and the passages that it deleted and the result has. */
function lostWords(path: ValuePath, merge: Merge<string>): readonly ChangePlace[] {
  const tokens = mapMerge(merge, tokensOf);
  const { base = [], mine, result } = mapMerge(tokens, (all) => all.filter((token) => WORD.test(token)));
  const positions = tokens.mine.flatMap((token, at) => (WORD.test(token) ? [at] : []));
  const [dropped, deleted] = [removedFrom(mine, result), removedFrom(base, result)];
  // The counts tell a word that is missing from one that has moved.
  const surplus = new Map<string, number>();
  for (const word of result) surplus.set(word, (surplus.get(word) ?? 0) + 1);
  for (const word of mine) surplus.set(word, (surplus.get(word) ?? 0) - 1);
  return hunks(base, mine).flatMap(({ at, removed, to, added }): ChangePlace[] => {
    if (added > 0)
      return positions
        .slice(to, to + added)
        .filter((_, index) => dropped[to + index] === 1 && (surplus.get(mine[to + index] ?? '') ?? 0) < 0)
        .map((position) => ({ path, is: 'token', at: position }));
    const isBack = base
      .slice(at, at + removed)
      .some((word, index) => deleted[at + index] === 0 && (surplus.get(word) ?? 0) > 0);
    return isBack
      ? [{ path, is: 'removal', from: (positions[to - 1] ?? -1) + 1, to: positions[to] ?? tokens.mine.length }]
      : [];
  });
}

/** Has a 1 for each word of `before` that `after` lacks. */
function removedFrom(before: readonly string[], after: readonly string[]): Uint8Array {
  const flags = new Uint8Array(before.length);
  for (const { at, removed } of hunks(before, after)) flags.fill(1, at, at + removed);
  return flags;
}

function fieldsOf(merge: Merge<Value>): readonly (readonly [string, Merge<Value>])[] {
  const rows = mapMerge(merge, childrenOf);
  const fields = new Set([...(rows.base?.keys() ?? []), ...(rows.mine?.keys() ?? [])]);
  return [...fields].map((field) => [field, mapMerge(rows, (row) => cellOf(row?.get(field)))]);
}

/** All forms of an empty cell are equal. */
function cellOf(value: Value): Value {
  return value === null || value === '' ? undefined : value;
}

function mapMerge<T, U>({ base, mine, others, result }: Merge<T>, map: (one: T) => U): Merge<U> {
  return {
    base: base === undefined ? undefined : map(base),
    mine: map(mine),
    others: others.map(map),
    result: map(result),
  };
}

function includes(values: readonly unknown[], value: unknown): boolean {
  return values.some((one) => isDeepStrictEqual(one, value));
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}
