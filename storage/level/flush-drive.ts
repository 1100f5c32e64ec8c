/**
 * On macOS, LevelDB's `fsync` only passes data to the drive's cache, which a power cut erases. Node's `fsync` uses
 * `F_FULLFSYNC`, which flushes the drive's whole cache regardless of the file. Syncing the newest log is therefore
 * enough, even if LevelDB has started a new log since the write.
 */
import { open, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { describeError } from '../base/errors.ts';

export type FlushDrive = (dir: string) => Promise<void>;

/** LevelDB may delete a log between `readdir` and `open`, but this rarely happens twice in a row. */
const ATTEMPTS = 5;

export const flushDrive: FlushDrive = async (dir) => {
  for (let attempt = 1; ; attempt += 1) {
    try {
      await syncNewestLog(dir);
      return;
    } catch (error) {
      if (attempt === ATTEMPTS || describeError(error).code !== 'ENOENT') throw error;
    }
  }
};

async function syncNewestLog(dir: string): Promise<void> {
  const logs = (await readdir(dir))
    .filter((name) => /^\d+\.log$/.test(name))
    .sort((a, b) => parseInt(a, 10) - parseInt(b, 10));
  const log = await open(join(dir, logs.at(-1) ?? 'no log'));
  try {
    await log.sync();
  } finally {
    await log.close();
  }
}

export const defaultFlush: FlushDrive | undefined = process.platform === 'darwin' ? flushDrive : undefined;
