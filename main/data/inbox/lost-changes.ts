/** Decides whether a merge has dropped a change that one of its versions made. */
import { isUtf8 } from 'node:buffer';
import { isDeepStrictEqual } from 'node:util';
import type { ColumnSpec } from '../../contract/index.ts';
import { parseJson } from '../../base/formats/parse.ts';
import { withCurrentNames } from '../../shared/columns/renamed-record.ts';
import { languageOf } from '../../shared/content-type.ts';
import { bodyFieldOf } from '../../shared/merge/body-field.ts';
import { hunks } from '../../shared/merge/text-diff.ts';
import type { Content } from './addressees.ts';

interface Merge<T> {
  readonly base: T | undefined;
  readonly mine: T;
  readonly others: readonly T[];
  readonly result: T;
}

/** Spaces and punctuation do not count, because joining two passages adjusts them. */
const WORDS = /[\p{L}\p{M}\p{N}]+|\p{S}/gu;
const SUM_TOLERANCE = 1e-6;

export function losesChange(merge: Merge<Content>, columns: readonly ColumnSpec[]): boolean {
  const { base, mine, result } = merge;
  if (hasSameBytes(mine, result) || (base !== undefined && hasSameBytes(mine, base))) return false;
  if (mine.value === undefined || result.value === undefined || !isUtf8(mine.value)) return true;
  const texts = mapMerge(merge, ({ value }) => new TextDecoder().decode(value));
  if (languageOf(mine.contentType) !== 'json') return losesWords(texts);
  const rows = mapMerge(texts, (value): unknown => parseJson(withCurrentNames({ value }, columns).value));
  if (rows.mine === undefined) return losesWords(texts);
  if (!isObject(rows.mine) || !isObject(rows.result)) return losesValue(rows);
  return fieldsOf(rows).some(([field, cells]) => {
    if (field === bodyFieldOf(columns)) return losesWords(mapMerge(cells, textOf));
    // A merged count also includes movements that no sibling shows.
    const isCount = columns.some((column) => column.field === field && column.kind === 'count');
    return losesValue(cells) && (!isCount || cells.others.includes(cells.result));
  });
}

export function hasSameBytes({ value: a }: Content, { value: b }: Content): boolean {
  return a === undefined || b === undefined ? a === b : Buffer.compare(a, b) === 0;
}

function losesValue(merge: Merge<unknown>): boolean {
  const { base, mine, others, result } = merge;
  if (includes([base, result], mine)) return false;
  if (isObject(mine) && isObject(result)) return fieldsOf(merge).some(([, cells]) => losesValue(cells));
  if (Array.isArray(mine) && Array.isArray(result)) {
    const before: readonly unknown[] = Array.isArray(base) ? base : [];
    if (mine.some(isObject)) return losesWords(mapMerge(merge, (one) => JSON.stringify(one ?? [])));
    const [old, own, kept] = [new Set(before), new Set<unknown>(mine), new Set<unknown>(result)];
    if (mine.some(Array.isArray)) return includes(others, result);
    return [...old, ...own].some((item) => own.has(item) !== old.has(item) && own.has(item) !== kept.has(item));
  }
  if (includes(others, result)) return true;
  if (typeof mine === 'number' && typeof result === 'number') {
    const start = typeof base === 'number' ? base : 0;
    const sum = others.reduce<number>((total, one) => total + (typeof one === 'number' ? one - start : 0), mine);
    return Math.abs(sum - result) > SUM_TOLERANCE;
  }
  return typeof mine !== 'string' || typeof result !== 'string' || losesWords(mapMerge(merge, textOf));
}

/** Whether the result lacks a word that the version added, or has a passage that the version deleted. */
function losesWords(merge: Merge<string>): boolean {
  const { base = [], mine, result } = mapMerge(merge, (text): readonly string[] => text.match(WORDS) ?? []);
  const [dropped, deleted] = [removedFrom(mine, result), removedFrom(base, result)];
  // The counts tell a word that is missing from one that has moved.
  const surplus = new Map<string, number>();
  for (const word of result) surplus.set(word, (surplus.get(word) ?? 0) + 1);
  for (const word of mine) surplus.set(word, (surplus.get(word) ?? 0) - 1);
  return hunks(base, mine).some(({ at, removed, to, added }) =>
    added > 0
      ? mine.slice(to, to + added).some((word, index) => dropped[to + index] === 1 && (surplus.get(word) ?? 0) < 0)
      : base.slice(at, at + removed).some((word, index) => deleted[at + index] === 0 && (surplus.get(word) ?? 0) > 0),
  );
}

/** Has a 1 for each word of `before` that `after` lacks. */
function removedFrom(before: readonly string[], after: readonly string[]): Uint8Array {
  const flags = new Uint8Array(before.length);
  for (const { at, removed } of hunks(before, after)) flags.fill(1, at, at + removed);
  return flags;
}

function fieldsOf(merge: Merge<unknown>): readonly (readonly [string, Merge<unknown>])[] {
  const fields = new Set([merge.base, merge.mine].filter(isObject).flatMap((row) => Object.keys(row)));
  return [...fields].map((field) => [
    field,
    mapMerge(merge, (row) => (isObject(row) ? cellOf(row[field]) : undefined)),
  ]);
}

/** All forms of an empty cell are equal. */
function cellOf(value: unknown): unknown {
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

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}
