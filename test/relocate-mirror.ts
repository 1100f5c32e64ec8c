import assert from 'node:assert/strict';
import { join } from 'node:path';
import { openStore } from '../storage/index.ts';

/** Replaces the absolute path in the settings of a released folder's mirror, and keeps the row in the release's format. */
export async function relocateMirror(dataDir: string, dir: string): Promise<void> {
  const store = await openStore({ dir: join(dataDir, 'store') });
  try {
    const [{ name, bytes } = assert.fail()] = await store.meta('mirror/1/');
    const settings = JSON.parse(Buffer.from(bytes).toString()) as object;
    await store.commit([{ kind: 'meta', name, bytes: Buffer.from(JSON.stringify({ ...settings, dir })) }]);
  } finally {
    await store.close();
  }
}
