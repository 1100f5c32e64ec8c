/** Keeps V8's compile cache in the data folder, because the installation may be read-only or shared by several users. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import module from 'node:module';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { memberDataDir, RECOVERY_FILE } from '../../base/device/data-dir-name.ts';

const WRITABLE_BY_OTHERS = 0o022;
export const CACHE_DIR = 'compiled';

/** Node writes the cache even after a failed start, so an encrypted folder gets it only once it is unlocked. */
let lockedDir: string | undefined;

/** Call this with the options of `start`, before importing the member. It never creates the data folder. */
export function useCompileCache(argv: readonly string[], env: NodeJS.ProcessEnv): void {
  const dataDir = privateDataDir(argv, env);
  if (dataDir === undefined) return;
  lockedDir = dataDir;
  try {
    if (!isEncrypted(dataDir)) onUnlocked(dataDir);
  } catch {
    // The member reports an unreadable store.
  }
}

/** The data folder that the options of `start` name, if it exists and may hold a cache. */
export function privateDataDir(argv: readonly string[], env: NodeJS.ProcessEnv): string | undefined {
  const { values } = parseArgs({ args: [...argv], options: { 'data-dir': { type: 'string' } }, strict: false });
  const given = values['data-dir'];
  if (typeof given === 'boolean') return undefined;
  try {
    const dataDir = memberDataDir(given, env);
    return isPrivate(dataDir) ? dataDir : undefined;
  } catch {
    // The member creates a missing folder, and reports an unusable one.
    return undefined;
  }
}

export function onUnlocked(dataDir: string): void {
  if (dataDir === lockedDir) module.enableCompileCache(join(dataDir, CACHE_DIR));
}

/** Checks only file names, because importing the storage modules here would keep them out of the cache. */
function isEncrypted(dataDir: string): boolean {
  if (existsSync(join(dataDir, RECOVERY_FILE))) return true;
  const store = join(dataDir, 'store');
  return existsSync(store) && readdirSync(store).some((name) => name.startsWith('ringleaf-key-'));
}

/** The cache is executable code, so no other user may supply it. Node reports no owners on Windows. */
function isPrivate(folder: string): boolean {
  const { uid, mode } = statSync(folder);
  return process.geteuid === undefined || (uid === process.geteuid() && (mode & WRITABLE_BY_OTHERS) === 0);
}
