/**
 * Locates the rows that a key may have had, for a purge (`base/keyspace.ts`). An old row of the families `f`, `l` or `q`
 * cannot bring a value back: it names a removed file, sums hashes or logs a change.
 */
import type { KeyRef } from '../../p2p/types.ts';
import * as keyspace from '../base/keyspace.ts';
import { spanOfKey, spanOfPrefix } from '../level/purge.ts';
import { PLAIN_ROWS, type RowCodec } from '../level/row-codec.ts';
import type { RowSpan } from '../tables/table-format.ts';

/** The families whose rows are the key's id, followed by nothing or by `\0` and a number. */
const BY_ID = ['a', 'b', 'c', 'd', 'i', 'r', 't', 'v', 'w'];
/** Hints and their chunks are ordered by their target, which may be any former member. */
const HINTS = ['h', 'ph'];
/** In an encrypted store, a key's numbered rows do not continue one stored key, so their whole families are taken. */
const NUMBERED = ['h', 'p', 'r', 'v'];

export function spansOfKeys(refs: readonly KeyRef[], codec: RowCodec): readonly RowSpan[] {
  const rows = refs.flatMap((ref) => [
    keyspace.objectKey(ref),
    Buffer.concat([Buffer.from('p'), keyspace.objectKey(ref)]),
    ...BY_ID.map((family) => Buffer.from(family + ref.id)),
  ]);
  return [
    ...rows.map((key) => spanOfKey(codec.storedKey(key))),
    ...(codec === PLAIN_ROWS ? HINTS : NUMBERED).map((prefix) => spanOfPrefix(Buffer.from(prefix))),
  ];
}
