/**
 * Archives damaged stores as `<dir>.damaged-<n>` and tracks whether the user has been notified.
 *
 * The replacement store reports the archive when it opens, which may fail at first on the same bad disk. A marker file
 * therefore records that the notice was given, not that it is pending, so a full disk cannot lose the notice.
 */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { renameStoreFileSync } from '../base/rename.ts';

/** Exists in an archived store once the user has been notified. */
const REPORTED_FILE = 'ringleaf-told';
/** Contains the number of records that were salvaged from an archived store. */
const SALVAGED_FILE = 'ringleaf-mended';

/**
 * A file that the member keeps in the store: which team the records belong to, and whether to ask the user about them.
 */
export const NOTE_FILE = 'ringleaf.json';

/** Copies the member's note to the replacement store. An unreadable note is copied as an empty file. */
export function copyNote(from: string, to: string): void {
  if (existsSync(join(from, NOTE_FILE)))
    writeFileSync(join(to, NOTE_FILE), readNote(from), { mode: 0o600, flush: true });
}

function readNote(dir: string): Buffer {
  try {
    return readFileSync(join(dir, NOTE_FILE));
  } catch {
    return Buffer.alloc(0);
  }
}

/** The working folders of `repair.ts`. */
export interface RepairFolders {
  readonly work: string;
  readonly lock: string;
  readonly files: string;
  readonly fresh: string;
  readonly ready: string;
}

export function repairFolders(dir: string): RepairFolders {
  const work = `${dir}.mending`;
  return {
    work,
    lock: join(work, 'lock'),
    files: join(work, 'files'),
    fresh: join(work, 'new'),
    ready: join(work, 'ready'),
  };
}

/** Renames the directory to the next free archive name, and returns that path. */
export function archiveStore(dir: string): string {
  const archiveDir = archiveNames(dir).free;
  renameStoreFileSync(dir, archiveDir);
  return archiveDir;
}

/** The archived stores that have not been reported to the user yet. */
export function unreportedArchives(dir: string): readonly string[] {
  return archiveNames(dir).taken.filter((archiveDir) => !existsSync(join(archiveDir, REPORTED_FILE)));
}

export function saveSalvageCount(damaged: string, records: number): void {
  writeFileSync(join(damaged, SALVAGED_FILE), String(records), { mode: 0o600 });
}

/** Removes a salvage count left behind by an interrupted repair. */
export function clearSalvageCount(damaged: string): void {
  rmSync(join(damaged, SALVAGED_FILE), { force: true });
}

/** The number of records salvaged from an archived store, or `undefined` if it was not repaired. */
export function salvageCount(archiveDir: string): number | undefined {
  const file = join(archiveDir, SALVAGED_FILE);
  return existsSync(file) ? Number(readFileSync(file, 'utf8')) : undefined;
}

/** Marks the archives as reported. Called on close, after their warnings were shown for a whole run. */
export function markReported(archiveDirs: readonly string[]): void {
  for (const archiveDir of archiveDirs) {
    try {
      writeFileSync(join(archiveDir, REPORTED_FILE), '', { mode: 0o600 });
    } catch {
      // The warning is then shown once more.
    }
  }
}

/** Lists the existing archive names, numbered from 1, and the next free one. */
function archiveNames(dir: string): { readonly taken: readonly string[]; readonly free: string } {
  const taken: string[] = [];
  for (;;) {
    const name = `${dir}.damaged-${taken.length + 1}`;
    if (!existsSync(name)) return { taken, free: name };
    taken.push(name);
  }
}
