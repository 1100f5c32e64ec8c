import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { type KeyLock, readWrapped, WRAPPED_BYTES_MAX } from '../../../p2p/libp2p/keys/wrapped-key.ts';
import { IDENTITY_KEY_FILE } from './new-identity.ts';

/** Reads how a data folder's key is encrypted. Returns `null` if it is unencrypted or unreadable. */
export async function keyProtectedBy(dataDir: string): Promise<KeyLock['by'] | null> {
  const path = join(dataDir, IDENTITY_KEY_FILE);
  try {
    if ((await stat(path)).size > WRAPPED_BYTES_MAX) return null;
    return readWrapped(await readFile(path))?.by ?? null;
  } catch {
    return null;
  }
}
