/** Atomic writes for small, essential files: the device key and the team credentials. */
import { randomBytes } from 'node:crypto';
import { open, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { retryingRename } from '../../rename.ts';

const MODE = 0o600;

/**
 * Writes a temporary file, syncs it, renames it and syncs the folder. A crash or power loss leaves either the old or
 * the new file, and the new one is durable once this resolves.
 */
export async function writeKeyFileDurably(path: string, bytes: Uint8Array): Promise<void> {
  const temporary = `${path}.${randomBytes(6).toString('hex')}`;
  try {
    const file = await open(temporary, 'wx', MODE);
    try {
      await file.writeFile(bytes);
      await file.sync();
    } finally {
      await file.close();
    }
    await retryingRename(rename, sleep)(temporary, path);
  } catch (error) {
    await rm(temporary, { force: true });
    throw error;
  }
  await syncFolder(dirname(path));
}

/** Makes a folder's entries durable. Windows has no such call; NTFS journals them. */
async function syncFolder(path: string): Promise<void> {
  if (process.platform === 'win32') return;
  await using folder = await open(path, 'r');
  await folder.sync();
}
