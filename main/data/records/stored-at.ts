/** Finds `storedAt` for listed keys. An index row has only the time of the last real change, so the keys are read. */
import type { IndexEntry } from '../../../p2p/index.ts';
import { executeWithRetry } from '../../base/engine/backoff.ts';
import { inBatches } from '../../base/engine/batches.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { groupsOf } from '../../base/engine/groups.ts';
import type { OwnStore } from '../../base/engine/own-store.ts';

type Row = IndexEntry & { readonly storedAt: number | undefined };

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
  const fromOwners = async (key: string): Promise<number | undefined> => {
    const get = { kind: 'get', ...source, key } as const;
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
    storedAt:
      entry.live === 0
        ? entry.writtenAt
        : ((await own.storedAt(source.bucket, entry)) ?? (await fromOwners(entry.key))),
  });
  const rows: Row[] = [];
  for (const group of groupsOf(entries, ({ live, size }) => live * size))
    rows.push(...(await Promise.all(group.map(toRow))));
  return rows;
}
