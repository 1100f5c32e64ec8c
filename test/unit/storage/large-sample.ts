/** A store of many tables, which are as small as LevelDB allows. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { ClassicLevel } from 'classic-level';
import { batchesOf } from '../../../p2p/kernel/batches.ts';
import type { Store } from '../../../p2p/ports.ts';
import { uncachedKeyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import type { StoreOptions } from '../../../storage/index.ts';
import { objectMutation } from '../../contract/store-samples.ts';
import { openStore } from '../../contract/tested-store.ts';
import { noise } from './tables/table-samples.ts';

export const MIB = 1024 * 1024;
const VALUE_BYTES = 32 * 1024;
const LEVEL = { keyEncoding: 'buffer', valueEncoding: 'buffer', maxFileSize: MIB } as const;

export const refAt = (index: number): KeyRef => uncachedKeyRef('large', `key-${index}`, 16);

export const openLarge = (options: StoreOptions): Promise<Store> =>
  openStore({ ...options, purgeFreeBytes: 0, createLevel: (dir) => new ClassicLevel(dir, LEVEL) });

/** @returns the folder of a closed store with about this many tables, all in one level. */
export async function makeLarge(t: TestContext, tables: number): Promise<string> {
  const root = mkdtempSync(join(tmpdir(), 'ringleaf-large-'));
  t.after(() => rmSync(root, { recursive: true, force: true }));
  const dir = join(root, 'store');
  const store = await openLarge({ dir });
  const refs = Array.from({ length: (tables * MIB) / VALUE_BYTES }, (_, index) => refAt(index));
  for (const batch of batchesOf(refs, 100))
    await store.commit(batch.map((ref) => objectMutation(ref, noise(VALUE_BYTES))));
  await store.purge();
  await store.close();
  return dir;
}
