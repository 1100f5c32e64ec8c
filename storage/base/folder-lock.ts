/** An exclusive lock that the system releases when the process dies. Node has none, so an empty LevelDB holds it. */
import { ClassicLevel } from 'classic-level';
import { StoreLockedError } from './errors.ts';
import { translateLockError } from './store-lock.ts';

/**
 * Returns the function that releases the lock and removes `dir`. A full disk cannot hold the lock; the caller then
 * continues without it, as a store does.
 * @throws StoreLockedError
 */
export async function takeLock(dir: string): Promise<() => Promise<void>> {
  // LevelDB destroys a database only if nobody holds its lock. Files left by a crash could prevent the opening.
  const remove = (): Promise<void> => ClassicLevel.destroy(dir).catch(() => undefined);
  await remove();
  const level = new ClassicLevel(dir);
  await level.open().catch((error: unknown) => {
    const cause = translateLockError(error, dir);
    if (cause instanceof StoreLockedError) throw cause;
  });
  return () => level.close().then(remove);
}
