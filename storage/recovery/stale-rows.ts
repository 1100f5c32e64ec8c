/**
 * Invalidates stale records. When a damaged block is removed, older tables expose earlier entries of its rows, and
 * serving one would undo later writes. A record and its index row are always written together, so differing clock
 * hashes show that one of them is stale:
 *
 *     index row intact          the record is stale, and is invalidated until a replica replaces it
 *     index row possibly stale  the Merkle leaf, the XOR of the true records, shows which of the two is stale
 *
 * An invalidated row keeps its bytes under a wrong checksum. Every release then treats it as damaged, even after the
 * emptied block is compacted away, and reads need no extra check.
 */
import type { Database, Operation } from '../level/database.ts';
import * as keyspace from '../base/keyspace.ts';
import { MerkleLeaves } from '../rows/merkle-leaves.ts';
import { decodeSummary, payloadHash } from '../rows/records.ts';
import type { KeyRef } from '../../p2p/types.ts';
import type { RowSpan } from '../tables/table-format.ts';

const CHUNK_ROWS = 64;

/**
 * No other write may run meanwhile.
 * @param lost The stored key ranges of the removed blocks.
 */
export async function invalidateStaleRows(database: Database, lost: readonly RowSpan[]): Promise<void> {
  const { codec } = database;
  const refused = new Map<string, Operation>();
  const records = keyspace.familyRange('o');
  for (const { from, to } of lost) {
    const range = { gte: higher(from, records.gte), lt: lower(keyspace.justAfter(to), records.lt) };
    for (const { ref, stored, payload } of range.gte.compare(range.lt) < 0 ? await differing(database, range) : []) {
      const row = keyspace.indexKey(ref.id);
      // Check again, because a compaction may have made the index row readable in the meantime.
      if (
        isSameWrite(database.find(row), payload) ||
        (isWithin(lost, codec.storedKey(row)) && (await isCounted(database, ref)))
      )
        continue;
      refused.set(stored.toString('latin1'), {
        key: stored,
        value: codec.invalidValue(stored, payload),
        isStored: true,
      });
    }
  }
  if (refused.size > 0) await database.write([...refused.values()]);
}

interface Differing {
  readonly ref: KeyRef;
  readonly stored: Buffer;
  readonly payload: Buffer;
}

/** Finds records whose index row is damaged or comes from a different write. */
async function differing(database: Database, range: keyspace.KeyRange): Promise<readonly Differing[]> {
  const found: Differing[] = [];
  await database.walkStored(range, CHUNK_ROWS, ({ stored, key, payload }) => {
    const ref = key && keyspace.parseObjectKey(key);
    if (ref !== undefined && payload !== undefined && !isSameWrite(database.find(keyspace.indexKey(ref.id)), payload))
      found.push({ ref, stored, payload });
    return true;
  });
  return found;
}

/** A record without an index row is accepted; the scan will index it again. */
function isSameWrite(row: Buffer | 'damaged' | undefined, payload: Buffer): boolean {
  return (
    row === undefined || (row !== 'damaged' && Buffer.compare(decodeSummary(row).hash, payloadHash(payload)) === 0)
  );
}

/** Whether the bucket's Merkle leaf matches the current records. A damaged leaf counts as matching. */
async function isCounted(database: Database, { partition, leaf, bucket }: KeyRef): Promise<boolean> {
  if (database.find(keyspace.leafRowKey(partition, bucket, leaf)) === 'damaged') return true;
  const leaves = new MerkleLeaves();
  await leaves.load(database, partition);
  const hashes = await database.collect(
    keyspace.leavesRange(partition, { first: leaf, last: leaf }),
    Infinity,
    (key, payload) => {
      const ref = keyspace.parseObjectKey(key);
      return ref && { bucket: ref.bucket, hash: payloadHash(payload) };
    },
  );
  return !leaves.deltas(partition, leaf, hashes).some((delta) => delta.bucket === bucket);
}

const isWithin = (spans: readonly RowSpan[], key: Buffer): boolean =>
  spans.some(({ from, to }) => from.compare(key) <= 0 && to.compare(key) >= 0);
const higher = (a: Buffer, b: Buffer): Buffer => (a.compare(b) > 0 ? a : b);
const lower = (a: Buffer, b: Buffer): Buffer => (a.compare(b) < 0 ? a : b);
