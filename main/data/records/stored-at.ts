/** Finds `storedAt` for listed keys. An index row has only the time of the last real change, so the keys are read. */
import type { IndexEntry } from '../../../p2p/index.ts';
import { executeWithRetry } from '../../base/engine/backoff.ts';
import { inBatches } from '../../base/engine/batches.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { groupsOf } from '../../base/engine/groups.ts';
import type { OwnStore } from '../../base/engine/own-store.ts';

type Row = IndexEntry & { readonly storedAt: number | undefined };

/** `storedAt` costs a read of each key, so only a list within both limits has it by default. */
const CHEAP_KEYS_MAX = 100;
const CHEAP_BYTES_MAX = 256 * 1_024;

/** Adds `storedAt` to all entries if that takes only a few small reads of this device's store, and otherwise to none. */
export async function withCheapStoredAt(
  own: Pick<OwnStore, 'storedAt'>,
  bucket: string,
  entries: readonly IndexEntry[],
): Promise<readonly (IndexEntry | Row)[]> {
  const bytes = entries.reduce((sum, { live, size }) => sum + live * size, 0);
  if (entries.length > CHEAP_KEYS_MAX || bytes > CHEAP_BYTES_MAX) return entries;
  const times = await Promise.all(entries.map((entry) => localTime(own, bucket, entry)));
  return times.includes(undefined) ? entries : entries.map((entry, at) => ({ ...entry, storedAt: times[at] }));
}

function localTime(own: Pick<OwnStore, 'storedAt'>, bucket: string, entry: IndexEntry): Promise<number | undefined> {
  return entry.live === 0 ? Promise.resolve(entry.writtenAt) : own.storedAt(bucket, entry);
}

/** `storedAt` is `undefined` for a key that cannot be read. */
export async function withStoredAt(
  engine: Engine,
  own: Pick<OwnStore, 'storedAt'>,
  source: { readonly bucket: string; readonly isHere: boolean },
  entries: readonly IndexEntry[],
): Promise<readonly Row[]> {
  const batched = inBatches(engine);
  // After one failed quorum, the remaining groups do not wait for another timeout.
  let hasQuorum = true;
  const policy = source.isHere ? 'client-local' : 'client';
  const fromOwners = async (key: string): Promise<number | undefined> => {
    const get = { kind: 'get', bucket: source.bucket, key, policy, base: false } as const;
    let read = hasQuorum ? await executeWithRetry(batched, get) : undefined;
    if (read?.kind !== 'read') {
      hasQuorum = false;
      read = await executeWithRetry(batched, { ...get, r: 'one' });
    }
    const live = read.kind === 'read' ? read.siblings.filter(({ value }) => value !== undefined) : [];
    return live.length === 0 ? undefined : Math.max(...live.map(({ writtenAt }) => writtenAt));
  };
  const toRow = async (entry: IndexEntry): Promise<Row> => ({
    ...entry,
    storedAt: (await localTime(own, source.bucket, entry)) ?? (await fromOwners(entry.key)),
  });
  const rows: Row[] = [];
  for (const group of groupsOf(entries, ({ live, size }) => live * size))
    rows.push(...(await Promise.all(group.map(toRow))));
  return rows;
}
