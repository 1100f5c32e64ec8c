/** Reads what a bucket holds, as far as a change of its columns depends on it. */
import { listPages, readKeysInGroups } from '../../base/engine/every-key.ts';
import { withWriteTimes } from '../../base/engine/write-times.ts';
import { openKeys } from '../../base/engine/keys.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { parseSource } from '../../shared/merge/json-source.ts';

export async function hasNoLiveKeys(engine: KeyEngine, bucket: string, prefix = ''): Promise<boolean> {
  // A page of deleted keys has no entries.
  for await (const { entries } of listPages(engine, { bucket, prefix })) if (entries.length > 0) return false;
  return true;
}

/**
 * Returns those of `fields` that a record of the bucket has in one of its siblings.
 * @param only Selects the keys to read.
 * @param sinceMs Skips the keys that were written before this time.
 */
export async function storedFields(
  engine: KeyEngine,
  bucket: string,
  fields: readonly string[],
  only: (key: string) => boolean = () => true,
  sinceMs?: number,
): Promise<ReadonlySet<string>> {
  const wanted = new Set(fields);
  const stored = new Set<string>();
  if (wanted.size === 0) return stored;
  const access = openKeys(engine, { batched: true });
  for await (const { entries } of listPages(engine, { bucket, prefix: '' })) {
    let rows = entries.filter(({ key }) => only(key));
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
