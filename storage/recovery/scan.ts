/**
 * Verifies every record, a few leaves at a time: its checksum, its part file, its index row, and whether its Merkle leaf equals the
 * XOR of the records under it. The leaf check also detects invisible losses, such as rows in an unreadable block or
 * rows with a damaged key.
 *
 * The scan does not block writes, so a concurrently written leaf may be reported as miscounted.
 */
import { type BucketLeaves, LEAF_BYTES, type LeafPlace, type ScanPage } from '../../p2p/ports.ts';
import { LEAVES_PER_PARTITION } from '../../p2p/ports.ts';
import type { BucketName, KeyRef, PartitionId } from '../../p2p/types.ts';
import type { Database } from '../level/database.ts';
import * as keyspace from '../base/keyspace.ts';
import { xorInto } from '../rows/merkle-leaves.ts';
import { objectIn } from '../rows/object-rows.ts';
import type { RowAssembler } from '../parts/row-assembler.ts';
import { decodeSummary, payloadHash, pointerIn } from '../rows/records.ts';

const CHUNK_ROWS = 64;

interface Page {
  records: number;
  readonly damaged: KeyRef[];
  readonly unlisted: KeyRef[];
  /** The unlisted keys whose record and index row come from different writes, which means that one of them is stale. */
  readonly outdated: KeyRef[];
  readonly miscounted: LeafPlace[];
}

/** The computed Merkle leaves of a partition's intact records, by bucket. */
type Sums = Map<BucketName, Uint8Array>;

type LeavesOf = (partition: PartitionId) => Promise<readonly BucketLeaves[]>;

interface ScannedStore {
  readonly rows: RowAssembler;
  readonly leavesOf: LeavesOf;
  /** Verifies the tables. Returns true if rows may have changed. */
  readonly checkTables: () => Promise<boolean>;
}

export async function scanLeafPage(
  { rows, leavesOf, checkTables }: ScannedStore,
  from: LeafPlace,
  recordsMax: number,
): Promise<ScanPage> {
  let found = await scanPage(rows, leavesOf, from, recordsMax);
  const hasFindings = found.damaged.length + found.unlisted.length + found.miscounted.length > 0;
  // The cause may be a wrong byte that a table check can still correct. A repair of the rows would make it permanent.
  if (hasFindings && (await checkTables())) found = await scanPage(rows, leavesOf, from, recordsMax);
  const { outdated, ...page } = found;
  if (outdated.length === 0) return page;
  // If a deeper table still has the newer entry, compacting the row makes it visible again.
  for (const key of outdated.flatMap((ref) => [keyspace.objectKey(ref), keyspace.indexKey(ref.id)]))
    await rows.database.compactRange(key, key);
  const { outdated: _, ...again } = await scanPage(rows, leavesOf, from, recordsMax);
  return again;
}

async function scanPage(
  rows: RowAssembler,
  leavesOf: LeavesOf,
  from: LeafPlace,
  recordsMax: number,
): Promise<ScanPage & Pick<Page, 'outdated'>> {
  const page: Page = { records: 0, damaged: [], unlisted: [], outdated: [], miscounted: [] };
  for (let at: LeafPlace | undefined = from; at !== undefined; at = await nextPlace(rows.database, at)) {
    if (page.records >= recordsMax) return { ...page, next: at };
    const kept = await leavesOf(at.partition);
    const sums: Sums = new Map();
    const end = await sumUp(rows, page, sums, at, recordsMax);
    compare(page, at, end, kept, sums);
    if (end < LEAVES_PER_PARTITION) return { ...page, next: { partition: at.partition, leaf: end } };
  }
  return { ...page, next: undefined };
}

/**
 * Scans to the end of the partition, or of the leaf in which `recordsMax` is reached. Returns the first unscanned leaf.
 */
async function sumUp(
  rows: RowAssembler,
  page: Page,
  sums: Sums,
  { partition, leaf }: LeafPlace,
  recordsMax: number,
): Promise<number> {
  const { database } = rows;
  const inFiles: KeyRef[] = [];
  let current = leaf;
  let isFinished = false;
  const range = keyspace.leavesRange(partition, { first: leaf, last: LEAVES_PER_PARTITION - 1 });
  await database.walk(range, CHUNK_ROWS, (key, payload) => {
    const ref = keyspace.parseObjectKey(key);
    if (ref === undefined) return true;
    isFinished = ref.leaf !== current && page.records >= recordsMax;
    if (isFinished) return false;
    current = ref.leaf;
    page.records += 1;
    if (payload !== undefined && pointerIn(key, payload) !== undefined) inFiles.push(ref);
    else addRecord(database, { page, sums }, ref, payload && objectIn(database, key, payload)?.hash);
    return true;
  });
  for (const ref of inFiles) {
    const found = await rows.findAgain(keyspace.objectKey(ref), ref);
    await database.ready();
    // A part that was dropped since the walk has lost its index row too.
    if (
      found === 'damaged' ||
      database.find(keyspace.indexKey(ref.id)) !== undefined ||
      database.find(keyspace.objectKey(ref)) !== undefined
    )
      addRecord(database, { page, sums }, ref, typeof found === 'object' ? payloadHash(found.row) : undefined);
  }
  return isFinished ? current + 1 : LEAVES_PER_PARTITION;
}

/** @param hash The record's clock hash, or `undefined` if the record is damaged. */
function addRecord(
  database: Database,
  { page, sums }: { readonly page: Page; readonly sums: Sums },
  ref: KeyRef,
  hash: Uint8Array | undefined,
): void {
  // A damaged Bloom filter hides an intact row from point lookups, so look it up by key as well.
  const found = hash && database.get(keyspace.objectKey(ref));
  if (found === undefined) page.damaged.push(ref);
  if (hash === undefined) return;
  const sum = sums.get(ref.bucket) ?? new Uint8Array(LEAVES_PER_PARTITION * LEAF_BYTES);
  xorInto(sum, ref.leaf * LEAF_BYTES, hash);
  sums.set(ref.bucket, sum);
  const row = found && rowOf(database, ref.id, payloadHash(found));
  if (row === 'absent' || row === 'outdated') page.unlisted.push(ref);
  if (row === 'outdated') page.outdated.push(ref);
}

/** State of a good record's index row. It counts as absent if the key's conflict row is damaged, missing or left over. */
function rowOf(database: Database, id: KeyRef['id'], hash: Uint8Array): 'good' | 'absent' | 'outdated' {
  const row = database.get(keyspace.indexKey(id));
  const conflict = database.find(keyspace.conflictKey(id));
  if (row === undefined || conflict === 'damaged') return 'absent';
  const summary = decodeSummary(row);
  if (Buffer.compare(summary.hash, hash) !== 0) return 'outdated';
  const isConflict = summary.siblings > 1;
  return isConflict === (conflict !== undefined) ? 'good' : 'absent';
}

function compare(
  page: Page,
  { partition, leaf: from }: LeafPlace,
  end: number,
  kept: readonly BucketLeaves[],
  sums: Sums,
): void {
  const known = new Map(kept.map(({ bucket, leaves }) => [bucket, leaves]));
  const buckets = [...new Set([...known.keys(), ...sums.keys()])];
  for (let leaf = from; leaf < end; leaf += 1) {
    const sumsMatch = buckets.every((bucket) => isSame(known.get(bucket), sums.get(bucket), leaf));
    if (!sumsMatch) page.miscounted.push({ partition, leaf });
  }
}

/** Finds the next partition that has a record or a leaf. */
async function nextPlace(database: Database, { partition }: LeafPlace): Promise<LeafPlace | undefined> {
  const found = await Promise.all(
    (['o', 'l'] as const).map((family) =>
      database.nextKey({
        gte: keyspace.prefixRange(keyspace.partitionPrefix(family, partition)).lt,
        lt: keyspace.familyRange(family).lt,
      }),
    ),
  );
  const partitions = found.flatMap((key) => (key === undefined ? [] : [key.readUInt16BE(1)]));
  return partitions.length === 0 ? undefined : { partition: Math.min(...partitions), leaf: 0 };
}

function isSame(a: Uint8Array | undefined, b: Uint8Array | undefined, leaf: number): boolean {
  for (let at = leaf * LEAF_BYTES; at < (leaf + 1) * LEAF_BYTES; at += 1)
    if ((a?.[at] ?? 0) !== (b?.[at] ?? 0)) return false;
  return true;
}
