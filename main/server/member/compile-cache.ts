/** Keeps V8's compile cache in the data folder, because the installation may be read-only or shared by several users. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import * as nodeModule from 'node:module';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { memberDataDir, RECOVERY_FILE } from '../../base/device/data-dir-name.ts';

/** Available from Node 22.8. Without the cache, startup is only slower. */
const { enableCompileCache } = nodeModule as Partial<Pick<typeof nodeModule, 'enableCompileCache'>>;
const WRITABLE_BY_OTHERS = 0o022;

/** Node writes the cache even after a failed start, so an encrypted folder gets it only once it is unlocked. */
let lockedDir: string | undefined;

/** Call this with the options of `start`, before importing the member. It never creates the data folder. */
export function useCompileCache(argv: readonly string[], env: NodeJS.ProcessEnv): void {
  const { values } = parseArgs({ args: [...argv], options: { 'data-dir': { type: 'string' } }, strict: false });
  const given = values['data-dir'];
  if (typeof given === 'boolean') return;
  try {
    const dataDir = memberDataDir(given, env);
    if (!isPrivate(dataDir)) return;
    lockedDir = dataDir;
    if (!isEncrypted(dataDir)) onUnlocked(dataDir);
  } catch {
    // The member creates a missing folder, and reports an unusable one.
  }
}

export function onUnlocked(dataDir: string): void {
  if (dataDir === lockedDir) enableCompileCache?.(join(dataDir, 'compiled'));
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
