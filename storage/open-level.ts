/**
 * Opens LevelDB and classifies a failure: locked, damaged, or an environment error such as a full disk or missing
 * permissions. Only damage may cause the directory to be archived.
 */
import { existsSync, mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describeError } from './base/errors.ts';
import { openWhenReleased } from './level/held-files.ts';
import type { Level, LevelFactory } from './level/level.ts';
import { keyCheckOf, saveKeyCheck } from './key-check.ts';
import type { RowCodec } from './level/row-codec.ts';
import { finishRepair, repairStore } from './recovery/repair.ts';
import { copyNote, salvageCount, archiveStore, unreportedArchives } from './recovery/archive.ts';
import { translateLockError, assertUnlocked } from './base/store-lock.ts';
import { joinSplitRows } from './recovery/split-rows.ts';
import type { TableChecks } from './tables/table-checks.ts';

export interface Opened {
  readonly level: Level;
  /** Archived stores that have not been reported to the user yet. */
  readonly archives: readonly string[];
  /** One warning for each archived store. */
  readonly warnings: readonly string[];
}

/**
 * Opens `dir`. A damaged directory is renamed to `<dir>.damaged-<n>` and replaced by a store with all of its readable
 * rows, or by an empty store.
 * @throws StoreLockedError, or LevelDB's error if the directory is not damaged.
 */
export async function openOrArchive(
  dir: string,
  create: LevelFactory,
  checks: TableChecks,
  codec: RowCodec,
): Promise<Opened> {
  await assertUnlocked(dir);
  await finishRepair(dir, create);
  await checks.beforeOpening();
  // If only CURRENT is missing, LevelDB would silently create an empty database.
  if (hasDataWithoutCurrent(dir)) return rebuild(dir, create, { checks, codec }, 'its CURRENT file is missing');
  let level: Level;
  try {
    level = await openWhenReleased(dir, create);
  } catch (error) {
    const { code, message } = describeError(error);
    if (!isDamage(dir, code)) throw translateLockError(error, dir);
    return rebuild(dir, create, { checks, codec }, message);
  }
  if (!checks.hasOneState) await joinSplitRows(dir, level);
  return opened(dir, level);
}

async function rebuild(
  dir: string,
  create: LevelFactory,
  { checks, codec }: { readonly checks: TableChecks; readonly codec: RowCodec },
  why: string,
): Promise<Opened> {
  const archiveDir =
    (await repairStore(dir, create, {
      codec,
      addFiles: (to) => saveKeyCheck(to, keyCheckOf(dir)),
      beforeSwap: (hasGaps) => checks.rebuilt(hasGaps),
    })) ?? archiveAndRecreate(dir);
  return opened(dir, await openWhenReleased(dir, create), { archiveDir, why });
}

/** Archives the directory and creates an empty one in its place. */
function archiveAndRecreate(dir: string): string {
  const archiveDir = archiveStore(dir);
  mkdirSync(dir, { mode: 0o700 });
  saveKeyCheck(dir, keyCheckOf(archiveDir));
  copyNote(archiveDir, dir);
  return archiveDir;
}

function opened(dir: string, level: Level, now?: { readonly archiveDir: string; readonly why: string }): Opened {
  const archiveDirs = unreportedArchives(dir);
  return {
    level,
    archives: archiveDirs,
    warnings: archiveDirs.map((archiveDir) =>
      warningFor(archiveDir, archiveDir === now?.archiveDir ? ` (${now.why})` : ''),
    ),
  };
}

function warningFor(archiveDir: string, why: string): string {
  const records = salvageCount(archiveDir);
  if (records === undefined) return `set aside a damaged store: ${archiveDir}${why}`;
  return `made a damaged store anew from its own files, with ${records} record${records === 1 ? '' : 's'}; the files as they were: ${archiveDir}${why}`;
}

/**
 * LevelDB's error messages are localized, so an I/O error is classified by reading the manifest and checking Node's
 * error code.
 */
function isDamage(dir: string, code: string): boolean {
  if (code === 'LEVEL_CORRUPTION') return true;
  return code === 'LEVEL_IO_ERROR' && !hasManifest(dir);
}

/** Returns false only if the manifest is missing or physically unreadable. Other errors are not damage. */
function hasManifest(dir: string): boolean {
  try {
    readFileSync(join(dir, readFileSync(join(dir, 'CURRENT'), 'utf8').trimEnd()));
    return true;
  } catch (error) {
    return !['ENOENT', 'EIO'].includes(describeError(error).code);
  }
}

function hasDataWithoutCurrent(dir: string): boolean {
  if (!existsSync(dir) || existsSync(join(dir, 'CURRENT'))) return false;
  return readdirSync(dir).some((name) => /^\d+\.(ldb|sst|log)$/.test(name));
}
