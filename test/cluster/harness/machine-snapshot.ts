/** Simulates restoring a whole-machine snapshot, which the store cannot detect from its files. */
import { cp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { seal, unseal } from '../../../storage/base/envelope.ts';
import { systemKey } from '../../../storage/base/keyspace.ts';
import { readMarker } from '../../../storage/marker-file.ts';

const BUFFERS = { keyEncoding: 'buffer', valueEncoding: 'buffer' } as const;
const IDENTITY = systemKey('identity');

/** Copies the data folder of a stopped member. */
export async function takeSnapshot(dataDir: string, snapshot: string): Promise<void> {
  await cp(dataDir, snapshot, { recursive: true, filter: (path) => !path.endsWith('.sock') });
}

/**
 * Restores the data folder. A real snapshot preserves inodes but a copy does not, so this also updates the inodes
 * recorded in the store's identity row.
 */
export async function putBack(snapshot: string, dataDir: string): Promise<void> {
  await rm(dataDir, { recursive: true });
  await cp(snapshot, dataDir, { recursive: true });
  const store = join(dataDir, 'store');
  const level = new ClassicLevel<Buffer, Buffer>(store, BUFFERS);
  await level.open();
  const row = unseal(IDENTITY, (await level.get(IDENTITY)) ?? Buffer.alloc(0));
  if (row === undefined) throw new Error(`${store} has no identity`);
  const identity = { ...(JSON.parse(row.toString()) as object), marker: readMarker(store) };
  await level.put(IDENTITY, seal(IDENTITY, Buffer.from(JSON.stringify(identity))), { ...BUFFERS, sync: true });
  await level.close();
}
