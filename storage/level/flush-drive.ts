/**
 * On macOS `fsync`, which LevelDB calls, hands data to the drive, and a power cut takes what its cache
 * holds. Node's `fsync` asks with `F_FULLFSYNC`, and the drive then writes its whole cache, whichever file
 * is named. So the newest log is enough, also where LevelDB has begun another one since the write.
 */
import { open, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { describeError } from '../base/errors.ts';

export type FlushDrive = (dir: string) => Promise<void>;

/** LevelDB may take a log away between the look into the folder and the opening, but hardly ever twice. */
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
