/**
 * On Windows, LevelDB fails to open with an I/O error while another program, such as a virus scanner, holds `CURRENT`
 * or another of its files. The error's message is localized, so the files themselves are tested.
 */
import { closeSync, existsSync, openSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { StoreLockedError, describeError } from '../base/errors.ts';
import type { Level, LevelFactory } from './level.ts';

interface FileSharing {
  readonly isHeld: (dir: string) => boolean;
  readonly pause: () => Promise<unknown>;
}

/** About two seconds, as for a rename. */
const ATTEMPTS_MAX = 20;
const PAUSE_MS = 100;
/** libuv's `UV_FS_O_EXLOCK`, for which Node has no constant. Such an open fails while the file has any other handle. */
const EXCLUSIVE = 0x1000_0000;

/** Other systems let a program replace and delete open files. */
const SHARING: FileSharing | undefined =
  process.platform === 'win32' ? { isHeld: hasHeldFile, pause: () => setTimeout(PAUSE_MS) } : undefined;

/** @throws StoreLockedError if a file stays held, or LevelDB's error. */
export async function openWhenReleased(dir: string, create: LevelFactory, sharing = SHARING): Promise<Level> {
  // The program may release the file between the failure and the test, so one failure without a held file is retried.
  let mayRetry = true;
  for (let attempt = 1; ; attempt += 1) {
    const level = create(dir);
    try {
      await level.open();
      return level;
    } catch (error) {
      if (sharing === undefined || describeError(error).code !== 'LEVEL_IO_ERROR') throw error;
      const isHeld = sharing.isHeld(dir);
      if (!isHeld && !mayRetry) throw error;
      if (isHeld && attempt >= ATTEMPTS_MAX) throw new StoreLockedError(`another process holds a file in ${dir}`);
      mayRetry &&= isHeld;
      await sharing.pause();
    }
  }
}

function hasHeldFile(dir: string): boolean {
  return existsSync(dir) && readdirSync(dir).some((name) => isHeldFile(join(dir, name)));
}

function isHeldFile(path: string): boolean {
  try {
    closeSync(openSync(path, EXCLUSIVE));
    return false;
  } catch (error) {
    return describeError(error).code === 'EBUSY';
  }
}
