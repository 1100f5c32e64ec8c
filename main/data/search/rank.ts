/** The order of an answer that several members give, and its cursor. */
import * as v from 'valibot';
import { BUCKET_BYTES_MAX, KEY_BYTES_MAX } from '../../../p2p/bounds.ts';
import { compareText } from '../../../p2p/index.ts';
import { parseJson } from '../../base/formats/parse.ts';
import { integer, optional, text } from '../../base/formats/schemas.ts';
import type { Rank } from './protocol.ts';

export interface Ranked<T> {
  readonly rank: Rank;
  /** Absent if it was not asked for, or if the key has changed since indexing and no longer matches. */
  readonly item?: T;
}

export const RANK: v.GenericSchema<unknown, Rank> = v.strictTuple([
  integer(0),
  v.pipe(v.number(), v.finite()),
  text(BUCKET_BYTES_MAX),
  text(KEY_BYTES_MAX),
]);

export function rankedSchema<T>(item: v.GenericSchema<unknown, T>): v.GenericSchema<unknown, readonly Ranked<T>[]> {
  return v.array(v.object({ rank: RANK, item: optional(item) }));
}

/** Compares texts by their UTF-8 bytes, as SQLite does. */
export function compareRanks(a: Rank, b: Rank): number {
  return a[0] - b[0] || a[1] - b[1] || compareText(a[2], b[2]) || compareText(a[3], b[3]);
}

export function mergeRanked<T>(answers: readonly { readonly ranked: readonly Ranked<T>[] }[]): readonly Ranked<T>[] {
  return answers.flatMap(({ ranked }) => ranked).sort((a, b) => compareRanks(a.rank, b.rank));
}

export function encodeCursor(rank: Rank): string {
  return Buffer.from(JSON.stringify(rank)).toString('base64url');
}

/** Accepts the result of `encodeCursor`, and the cursor of a local answer, which matches `local`. */
export function cursorSchema<Local>(local: RegExp, parseLocal: (cursor: string) => Local) {
  const decode = (cursor: string): unknown => parseJson(Buffer.from(cursor, 'base64url').toString());
  return v.pipe(
    v.string(),
    v.check((cursor) => local.test(cursor) || v.is(RANK, decode(cursor)), 'not of an answer'),
    v.transform((cursor) => (local.test(cursor) ? parseLocal(cursor) : v.parse(RANK, decode(cursor)))),
  );
}
