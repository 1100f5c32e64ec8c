/**
 * Detects whether another process has the store open, without reading or writing its data. An open with options that
 * must fail still takes LevelDB's lock first, and releases it afterwards.
 */
import { existsSync } from 'node:fs';
import { ClassicLevel } from 'classic-level';
import { StoreLockedError, describeError } from './errors.ts';

/**
 * Do not call this in the process that has the store open: on POSIX systems it would release that lock.
 * @throws StoreLockedError, or an I/O error.
 */
export async function assertUnlocked(dir: string): Promise<void> {
  if (!existsSync(dir)) return;
  try {
    await new ClassicLevel(dir).open({ createIfMissing: false, errorIfExists: true });
  } catch (error) {
    if (!isExpectedFailure(error)) throw translateLockError(error, dir);
  }
}

/** Converts LevelDB's lock error to `StoreLockedError` and returns other errors unchanged. */
export function translateLockError(error: unknown, dir: string): unknown {
  if (describeError(error).code !== 'LEVEL_LOCKED') return error;
  return new StoreLockedError(`another process uses the store in ${dir}`, { cause: error });
}

const isExpectedFailure = (error: unknown): boolean =>
  /\((error_if_exists|create_if_missing) is (true|false)\)$/.test(describeError(error).message);
