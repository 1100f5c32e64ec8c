/** Reads what a bucket holds, as far as a change of its columns depends on it. */
import type { ListOutcome } from '../../../p2p/index.ts';
import { expect } from '../../base/engine/outcomes.ts';
import { listPages, readKeysInGroups } from '../../base/engine/every-key.ts';
import { withWriteTimes } from '../../base/engine/write-times.ts';
import { openKeys } from '../../base/engine/keys.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { parseSource } from '../../shared/merge/json-source.ts';

/** Whether the bucket has neither keys nor settings. Keys that offline devices have reported count too. */
export async function isNewBucket(engine: KeyEngine, bucket: string): Promise<boolean> {
  return (await findNewBuckets(engine, [bucket])).has(bucket);
}

/** `isNewBucket` for several buckets, with at most one listing. */
export async function findNewBuckets(engine: KeyEngine, names: readonly string[]): Promise<ReadonlySet<string>> {
  const found = new Set<string>();
  if (names.length === 0) return found;
  const { buckets, configured, partial } = expect(await engine.execute({ kind: 'buckets' }), 'buckets');
  for (const bucket of names) {
    if (buckets.includes(bucket) || configured.some((one) => one.bucket === bucket)) continue;
    if (partial.length === 0 || (await engine.hasReportedKeys?.(bucket)) !== true) found.add(bucket);
  }
  return found;
}

/** False also if only offline devices can tell. */
export async function isKnownEmpty(engine: KeyEngine, bucket: string, prefix = ''): Promise<boolean> {
  for await (const page of listPages(engine, { bucket, prefix }))
    if (page.entries.length > 0 || (await mayLackKeys(engine, bucket, page))) return false;
  return true;
}

/** A bucket that is new, or has just been created, lacks nothing: folders are made offline too. */
async function mayLackKeys(engine: KeyEngine, bucket: string, page: ListOutcome): Promise<boolean> {
  return page.partial.length > 0 && page.isGainingCopy !== true && !(await isNewBucket(engine, bucket));
}

/** Considers only the reachable devices. Code that removes or replaces something needs `isKnownEmpty`. */
export async function hasNoLiveKeys(engine: KeyEngine, bucket: string): Promise<boolean> {
  // A page of deleted keys has no entries.
  for await (const { entries } of listPages(engine, { bucket, prefix: '' })) if (entries.length > 0) return false;
  return true;
}

interface FieldSearch {
  /** Selects the keys to read. */
  readonly only?: ((key: string) => boolean) | undefined;
  /** Skips the keys that were written before this time. */
  readonly sinceMs?: number;
}

/** Returns those of `fields` that a reachable record of the bucket has in one of its siblings. */
export function storedFields(
  engine: KeyEngine,
  bucket: string,
  fields: readonly string[],
  only?: FieldSearch['only'],
): Promise<ReadonlySet<string>> {
  return findFields(engine, bucket, fields, { only, countsUnseen: false });
}

/** Like `storedFields`, before columns are removed: a record that cannot be listed may have any field. */
export function fieldsMaybeStored(
  engine: KeyEngine,
  bucket: string,
  fields: readonly string[],
  search: FieldSearch = {},
): Promise<ReadonlySet<string>> {
  return findFields(engine, bucket, fields, { ...search, countsUnseen: true });
}

async function findFields(
  engine: KeyEngine,
  bucket: string,
  fields: readonly string[],
  { only = () => true, sinceMs, countsUnseen }: FieldSearch & { readonly countsUnseen: boolean },
): Promise<ReadonlySet<string>> {
  const wanted = new Set(fields);
  const stored = new Set<string>();
  if (wanted.size === 0) return stored;
  const access = openKeys(engine, { batched: true });
  for await (const page of listPages(engine, { bucket, prefix: '' })) {
    if (countsUnseen && (await mayLackKeys(engine, bucket, page))) return wanted;
    let rows = page.entries.filter(({ key }) => only(key));
    if (sinceMs !== undefined)
      rows = (await withWriteTimes(access, bucket, rows)).filter(({ writtenAt }) => writtenAt >= sinceMs);
    for await (const { found } of readKeysInGroups(
      rows.map(({ key }) => key),
      (key) => access.read({ bucket, key }),
    )) {
      for (const field of found.siblings.flatMap(({ value }) => fieldsIn(value)))
        if (wanted.has(field)) stored.add(field);
      if (stored.size === wanted.size) return stored;
    }
  }
  return stored;
}

/** The fields that the records at these keys have. */
export async function fieldsAt(
  engine: KeyEngine,
  bucket: string,
  keys: readonly string[],
): Promise<ReadonlySet<string>> {
  const fields = new Set<string>();
  const access = openKeys(engine, { batched: true });
  for await (const { found } of readKeysInGroups(keys, (key) => access.read({ bucket, key })))
    for (const field of found.siblings.flatMap(({ value }) => fieldsIn(value))) fields.add(field);
  return fields;
}

function fieldsIn(value: Uint8Array | undefined): readonly string[] {
  const parsed = parseSource(new TextDecoder().decode(value));
  return 'root' in parsed && parsed.root.kind === 'object' ? parsed.root.parts.map(({ name }) => name) : [];
}
