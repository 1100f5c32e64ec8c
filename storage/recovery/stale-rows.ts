/**
 * Where a part of a table was taken out, older tables show earlier states of its rows. One that was served would undo
 * what was written since. A record and its index row are always written together, so their clock hashes differ
 * where one of them has fallen back:
 *
 *     index row   intact            the record is the earlier state: refused, until a copy replaces it
 *                 may have fallen   the leaf is the sum of the records as they were: it tells which of the two is earlier
 *                 back as well
 *
 * A refused row keeps its bytes under a checksum that does not hold, so each release takes it for damaged, also after the
 * emptied part is gone. No read has to compare anything for it.
 */
import type { Database, Operation } from '../level/database.ts';
import { refusedRow } from '../base/envelope.ts';
import * as keyspace from '../base/keyspace.ts';
import { MerkleLeaves } from '../rows/merkle-leaves.ts';
import { decodeSummary, hashOf } from '../rows/records.ts';
import type { KeyRef } from '../../p2p/types.ts';
import type { RowSpan } from '../tables/table-format.ts';

const CHUNK_ROWS = 64;

/** Call while nothing else writes. @param lost Where rows were taken out. */
export async function refuseOlderStates(database: Database, lost: readonly RowSpan[]): Promise<void> {
  const refused = new Map<string, Operation>();
  const records = keyspace.familyRange('o');
  for (const { from, to } of lost) {
    const range = { gte: higher(from, records.gte), lt: lower(keyspace.justAfter(to), records.lt) };
    for (const { ref, key, payload } of range.gte.compare(range.lt) < 0 ? await differing(database, range) : []) {
      const row = keyspace.indexKey(ref.id);
      // A compaction may have passed meanwhile, and the index row can be read again.
      if (isSameWrite(database.find(row), payload) || (isWithin(lost, row) && (await isCounted(database, ref))))
        continue;
      refused.set(key.toString('latin1'), { key, value: refusedRow(key, payload) });
    }
  }
  if (refused.size > 0) await database.write([...refused.values()]);
}

interface Differing {
  readonly ref: KeyRef;
  readonly key: Buffer;
  readonly payload: Buffer;
}

/** Records that are of another write than their index row, as far as that can be read. */
async function differing(database: Database, range: keyspace.KeyRange): Promise<readonly Differing[]> {
  const found: Differing[] = [];
  await database.walk(range, CHUNK_ROWS, (key, payload) => {
    const ref = keyspace.parseObjectKey(key);
    if (ref !== undefined && payload !== undefined && !isSameWrite(database.find(keyspace.indexKey(ref.id)), payload))
      found.push({ ref, key, payload });
    return true;
  });
  return found;
}

/** Nothing tells of a record without an index row: a scan lists it anew. */
function isSameWrite(row: Buffer | 'damaged' | undefined, payload: Buffer): boolean {
  return row === undefined || (row !== 'damaged' && Buffer.compare(decodeSummary(row).hash, hashOf(payload)) === 0);
}

/** Is the leaf, in the key's bucket, the sum of the records as they are? One that is lost as well says nothing against them. */
async function isCounted(database: Database, { partition, leaf, bucket }: KeyRef): Promise<boolean> {
  if (database.find(keyspace.leafRowKey(partition, bucket, leaf)) === 'damaged') return true;
  const leaves = new MerkleLeaves();
  await leaves.load(database, partition);
  const hashes = await database.collect(
    keyspace.leavesRange(partition, { first: leaf, last: leaf }),
    Infinity,
    (key, payload) => {
      const ref = keyspace.parseObjectKey(key);
      return ref && { bucket: ref.bucket, hash: hashOf(payload) };
    },
  );
  return !leaves.deltas(partition, leaf, hashes).some((delta) => delta.bucket === bucket);
}

const isWithin = (spans: readonly RowSpan[], key: Buffer): boolean =>
  spans.some(({ from, to }) => from.compare(key) <= 0 && to.compare(key) >= 0);
const higher = (a: Buffer, b: Buffer): Buffer => (a.compare(b) > 0 ? a : b);
const lower = (a: Buffer, b: Buffer): Buffer => (a.compare(b) < 0 ? a : b);
