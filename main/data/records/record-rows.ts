/**
 * Pages of a bucket that include the values, so that a table of 20,000 records does not need 20,000 calls. A page is
 * limited by bytes as well as by rows.
 */
import { expectWithRetry } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { IndexEntry, ReadSibling } from '../../../p2p/index.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { isJsonType } from '../../base/formats/charset.ts';
import type { KeyName, KeyPage, RecordPage, RecordRow } from '../../contract/index.ts';
import { encodeValue } from '../../base/formats/values.ts';
import { isLateEdit } from '../moves/late-edits.ts';
import { movePortsOf, withCounts } from '../moves/reads.ts';
import { inBatches } from '../../base/engine/batches.ts';
import { listPages } from '../../base/engine/every-key.ts';
import { groupsOf, UNSIZED_BYTES } from '../../base/engine/groups.ts';

/** A page ends with the first record that crosses this limit. One record has at most 1 MiB. */
const PAGE_BYTES = 512 * 1024;

export interface Listed {
  readonly entries: readonly Pick<IndexEntry, 'key' | 'contentType' | 'size'>[];
  readonly next: string | undefined;
  readonly partial: NonNullable<KeyPage['partial']>;
}

export interface ScannedRecord extends RecordRow {
  /** Computes the token, and `context` is then empty. A scan needs the tokens of only a few of its rows. */
  readonly deferredContext?: () => string;
}

export async function recordPage(
  engine: Engine,
  bucket: string,
  { entries, next, partial }: Listed,
): Promise<RecordPage> {
  const shown = entries.slice(0, fitting(entries));
  const records = shown.filter(({ contentType }) => isJsonType(contentType));
  const rows = await readSized(engine, bucket, records);
  const end = shown.length < entries.length ? shown.at(-1)?.key : next;
  return {
    rows,
    others: shown.length - rows.length,
    ...(end !== undefined && { next: end }),
    ...(partial.length > 0 && { partial }),
  };
}

/** Reads the given records. Omits keys that are deleted or do not hold JSON. */
export function readRows(engine: Engine, bucket: string, keys: readonly string[]): Promise<readonly RecordRow[]> {
  const entries = keys.map((key) => ({ key, size: UNSIZED_BYTES }));
  return readSized(engine, bucket, entries);
}

/** Reads a bucket's records in key order, a group at a time. Each group has the gaps of its page of the listing. */
export async function* scanRows(
  engine: Engine,
  bucket: string,
  after: string | undefined,
): AsyncGenerator<
  Pick<Listed, 'partial'> & { readonly rows: readonly ScannedRecord[]; readonly isMaybeStale: boolean }
> {
  for await (const page of listPages(engine, {
    bucket,
    prefix: '',
    isHere: true,
    ...(after !== undefined && { after }),
  })) {
    const gaps = { partial: page.partial, isMaybeStale: page.isMaybeStale === true || page.away !== undefined };
    const records = page.entries.filter(({ contentType }) => isJsonType(contentType));
    if (records.length === 0) yield { ...gaps, rows: [] };
    for (const group of groupsOf(records, ({ size }) => size))
      yield { ...gaps, rows: await scanGroup(engine, bucket, group) };
  }
}

async function scanGroup(engine: Engine, bucket: string, group: Listed['entries']): Promise<readonly ScannedRecord[]> {
  const keys = group.map(({ key }) => key);
  const { values } = await expectWithRetry(engine, { kind: 'scan', bucket, keys }, 'scanned');
  const others = group.filter((_, at) => values[at] === undefined);
  const read = new Map((await readSized(engine, bucket, others)).map((row) => [row.key, row]));
  return keys.flatMap((key, at): ScannedRecord | [] => {
    const scanned = values[at];
    if (scanned === undefined) return read.get(key) ?? [];
    const text = jsonOf(scanned);
    return text === undefined ? [] : { key, text, context: '', siblings: 1, deferredContext: scanned.token };
  });
}

async function readSized(
  engine: Engine,
  bucket: string,
  entries: readonly Pick<IndexEntry, 'key' | 'size'>[],
): Promise<readonly RecordRow[]> {
  const batched = inBatches(engine);
  const rows: RecordRow[] = [];
  for (const group of groupsOf(entries, ({ size }) => size)) {
    const read = await Promise.all(group.map(({ key }) => readRow(batched, { bucket, key })));
    rows.push(...read.filter((row) => row !== undefined));
  }
  return rows;
}

/** The number of leading entries that fit in a page; at least one. */
function fitting(entries: Listed['entries']): number {
  let bytes = 0;
  const last = entries.findIndex(
    ({ contentType, size }) => (bytes += isJsonType(contentType) ? size : 0) >= PAGE_BYTES,
  );
  return last === -1 ? entries.length : last + 1;
}

/** Returns `undefined` if the key is deleted or does not hold JSON. */
export async function readRow(engine: Engine, name: KeyName): Promise<RecordRow | undefined> {
  const { bucket, key } = name;
  // Read locally if the bucket is on every device. Otherwise each row would query up to fifty members.
  const get = { kind: 'get', bucket, key, isHere: engine.bucketSettings(bucket).n === 'all' } as const;
  const stored =
    (await unlessUnreachable(expectWithRetry(engine, get, 'read'))) ??
    (await unlessUnreachable(expectWithRetry(engine, { ...get, r: 'one' }, 'read')));
  if (stored === undefined) return { key, context: '', siblings: 1 };
  const read = stored.siblings.length > 1 ? await withCounts(engine, name, stored) : stored;
  // The context covers the move's deletion, so an edit of this row would create a second record.
  if (read.siblings.length > 1 && (await isLateEdit(movePortsOf(engine), name, read))) return undefined;
  const living = read.siblings.filter(({ value }) => value !== undefined);
  const newest = living.toSorted((a, b) => a.writtenAt - b.writtenAt).at(-1);
  const text = newest && jsonOf(newest);
  return text === undefined ? undefined : { key, text, context: read.context, siblings: read.siblings.length };
}

function jsonOf({ value: bytes, contentType }: Pick<ReadSibling, 'value' | 'contentType'>): string | undefined {
  if (bytes === undefined || !isJsonType(contentType)) return undefined;
  const { value, encoding } = encodeValue(bytes);
  return encoding === 'utf8' ? value : undefined;
}
