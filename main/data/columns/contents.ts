/** Reads what a bucket holds, as far as a change of its columns depends on it. */
import type { IndexEntry } from '../../../p2p/index.ts';
import { executeWithRetry } from '../../base/engine/backoff.ts';
import { readKeys } from '../../base/engine/every-key.ts';
import { BulkAccess } from '../../base/engine/offline-fallback.ts';
import { expect } from '../../base/engine/outcomes.ts';
import { KEYS_LIMIT_MAX } from '../../base/formats/schemas.ts';
import { parseSource } from '../../shared/merge/json-source.ts';
import type { SchemaEngine } from './schemas.ts';
import { inBatches } from '../../base/engine/batches.ts';

export async function isEmpty(engine: SchemaEngine, bucket: string): Promise<boolean> {
  // A page of deleted keys has no entries.
  for await (const keys of pagesOf(engine, bucket)) if (keys.length > 0) return false;
  return true;
}

/**
 * Returns those of `fields` that a record of the bucket has in one of its siblings.
 * @param only Selects the keys to read.
 */
export async function storedFields(
  engine: SchemaEngine,
  bucket: string,
  fields: readonly string[],
  only: (key: string, writtenAt: number) => boolean = () => true,
): Promise<ReadonlySet<string>> {
  const [wanted, stored] = [new Set(fields), new Set<string>()];
  if (wanted.size === 0) return stored;
  const access = new BulkAccess(inBatches(engine), true);
  for await (const page of pagesOf(engine, bucket))
    for await (const { found } of readKeys(
      page.flatMap(({ key, writtenAt }) => (only(key, writtenAt) ? [key] : [])),
      (key) => access.read({ bucket, key }),
    )) {
      for (const field of found.siblings.flatMap(({ value }) => fieldsIn(value)))
        if (wanted.has(field)) stored.add(field);
      if (stored.size === wanted.size) return stored;
    }
  return stored;
}

function fieldsIn(value: Uint8Array | undefined): readonly string[] {
  const parsed = parseSource(new TextDecoder().decode(value));
  return 'root' in parsed && parsed.root.kind === 'object' ? parsed.root.parts.map(({ name }) => name) : [];
}

async function* pagesOf(engine: SchemaEngine, bucket: string): AsyncGenerator<readonly IndexEntry[], void> {
  const list = { kind: 'list', bucket, prefix: '', limit: KEYS_LIMIT_MAX } as const;
  let after: string | undefined;
  do {
    const page = expect(await executeWithRetry(engine, { ...list, ...(after !== undefined && { after }) }), 'listed');
    yield page.entries;
    after = page.next;
  } while (after !== undefined);
}
