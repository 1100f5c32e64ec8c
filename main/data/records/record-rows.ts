/**
 * Pages of a bucket that include the values, so that a table of 20,000 records does not need 20,000 calls. A page is
 * limited by bytes as well as by rows.
 */
import { expectWithRetry } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { asLastChanged, type GetPolicyName, type ListOutcome, type ReadOutcome } from '../../../p2p/index.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import type { KeyName, RecordPage, RecordRow } from '../../contract/index.ts';
import { isLateEdit, withoutLateEdits } from './late-edits.ts';
import { withCounts } from '../reads/get.ts';
import { mayLackWrites } from '../../base/engine/away.ts';
import { inBatches } from '../../base/engine/batches.ts';
import { groupsOf, UNSIZED_BYTES } from '../../base/engine/groups.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { type ListedKey, toListedKey } from './key-index.ts';
import { jsonOf } from '../../base/formats/values.ts';
import { readDisputedFields } from './disputes/disputed.ts';
import type { RowCache } from './row-cache.ts';

/** A page ends with the first record that crosses this limit. One record has at most 1 MiB. */
const PAGE_BYTES = 512 * 1024;

interface RowRange {
  readonly bucket: string;
  readonly prefix?: string;
  readonly after: string | undefined;
  readonly limit: number;
}

/** @param list Lists the page's keys, without late edits, if the cache cannot. */
export async function recordPage(
  engine: Engine,
  cache: Pick<RowCache, 'listing' | 'read'>,
  { bucket, prefix = '', after, limit }: RowRange,
  list: (
    isHere: boolean,
  ) => Promise<Pick<ListOutcome, 'entries' | 'next' | 'partial' | 'isMaybeStale' | 'away' | 'unheard'>>,
): Promise<RecordPage> {
  const batched = inBatches(engine);
  const isHere = isReadLocally(engine, bucket);
  const cached = prefix === '' ? (await cache.listing({ bucket, isHere }, after))?.(after, limit) : undefined;
  const listed = cached?.entries ?? [];
  const kept = listed.some(({ siblings }) => siblings > 1)
    ? await withoutLateEdits(openKeys(batched), listed, (entry) => [bucket, entry])
    : listed;
  const { entries, next, partial, ...marks } =
    cached !== undefined && kept.length > 0
      ? { ...cached, entries: kept }
      : await list(isHere).then((page) => ({ ...page, entries: page.entries.map(toListedKey) }));
  const shown = entries.slice(0, fitting(entries));
  const records = shown.filter(({ contentType }) => isJsonType(contentType));
  const rows: RecordRow[] = [];
  for (const group of groupsOf(records, ({ size }) => size)) {
    const read = await cache.read(bucket, group, (key) => readRow(batched, { bucket, key }));
    for (const row of read) {
      const { key, text, context, siblings } = row;
      // Only rows without siblings come from the cache, and have its fields.
      if (siblings > 1) rows.push(row);
      else rows.push(text === undefined ? { key, context, siblings } : { key, text, context, siblings });
    }
  }
  const files = shown.filter(({ contentType }) => !isJsonType(contentType)).map(({ key }) => key);
  const end = shown.length < entries.length ? shown.at(-1)?.key : next;
  return {
    rows,
    others: shown.length - rows.length,
    ...(files.length > 0 && { files }),
    ...(end !== undefined && { next: end }),
    ...(partial.length > 0 && { partial }),
    ...(mayLackWrites(marks) && { maybeStale: true }),
  };
}

/** Reads the given records. Omits keys that are deleted or do not hold JSON. */
export async function readRows(engine: Engine, bucket: string, keys: readonly string[]): Promise<readonly RecordRow[]> {
  const batched = inBatches(engine);
  const rows: RecordRow[] = [];
  for (const group of groupsOf(keys, () => UNSIZED_BYTES)) {
    const read = await Promise.all(group.map((key) => readRow(batched, { bucket, key })));
    rows.push(...read.filter((row) => row !== undefined));
  }
  return rows;
}

/** The number of leading entries that fit in a page; at least one. */
function fitting(entries: readonly ListedKey[]): number {
  let bytes = 0;
  const last = entries.findIndex(
    ({ contentType, size }) => (bytes += isJsonType(contentType) ? size : 0) >= PAGE_BYTES,
  );
  return last === -1 ? entries.length : last + 1;
}

/** A bucket that is on every device is read locally. Otherwise each row would query up to fifty members. */
function isReadLocally(engine: Engine, bucket: string): boolean {
  return engine.bucketSettings(bucket).n === 'all';
}

async function readRow(engine: Engine, name: KeyName): Promise<RecordRow | undefined> {
  const policy = isReadLocally(engine, name.bucket) ? 'client-local' : 'client';
  const stored = await readReachable(engine, { ...name, policy });
  if (stored === undefined) return { key: name.key, context: '', siblings: 1 };
  const row = await toRow(engine, name, stored);
  if (row === undefined || row.siblings < 2) return row;
  return { ...row, ...(await readDisputedFields(openKeys(engine, { reads: 'local' }), name, stored)) };
}

/** Reads with the bucket's quorum, or else from one owner. Returns `undefined` if no owner replies. */
export async function readReachable(
  engine: Engine,
  request: KeyName & { readonly policy?: GetPolicyName },
): Promise<ReadOutcome | undefined> {
  const get = { kind: 'get', ...request } as const;
  const read = await unlessUnreachable(expectWithRetry(engine, get, 'read'));
  if (read !== undefined) return read;
  const single = await unlessUnreachable(expectWithRetry(engine, { ...get, r: 'one' }, 'read'));
  return single && { ...single, isMaybeStale: true };
}

/** Returns `undefined` if the key is deleted or does not hold JSON. */
export async function toRow(engine: Engine, name: KeyName, stored: ReadOutcome): Promise<RecordRow | undefined> {
  const { key } = name;
  const read = stored.siblings.length > 1 ? await withCounts(engine, name, stored) : stored;
  // The context covers the move's deletion, so an edit of this row would create a second record.
  if (read.siblings.length > 1 && (await isLateEdit(openKeys(engine), name, read))) return undefined;
  const sorted = read.siblings.map(asLastChanged).toSorted((a, b) => a.writtenAt - b.writtenAt);
  const newest = sorted.findLast(({ value }) => value !== undefined);
  const text = newest && jsonOf(newest);
  if (text === undefined) return undefined;
  const row = { key, text, context: read.context, siblings: sorted.length };
  return sorted.length > 1 ? { ...row, versions: sorted.map((sibling) => jsonOf(sibling) ?? null) } : row;
}
