/**
 * Checks table files one by one and patches damage so that LevelDB can still use them (`inspect-table.ts`). A file is
 * backed up before it is changed, and is never changed while another process has the store open. A file with unreadable
 * sectors is replaced by a copy of its readable bytes, because the disk would refuse a partial write to such a sector.
 */
import {
  closeSync,
  constants,
  copyFileSync,
  existsSync,
  fsyncSync,
  ftruncateSync,
  linkSync,
  mkdirSync,
  openSync,
  readdirSync,
  statSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { setImmediate as turn, setTimeout as rest } from 'node:timers/promises';
import { StoreUnavailableError, describeError } from '../base/errors.ts';
import { assertUnlocked } from '../base/store-lock.ts';
import { type Finding, type Patch, inspectTable } from './inspect-table.ts';
import type { LiveTable } from './manifest.ts';
import { type ReadAt, readIntoBuffer, readTableFile } from './read-table.ts';
import type { RowSpan } from './table-format.ts';
import { renameStoreFileSync } from '../base/rename.ts';

export interface Fenced {
  /** Tables with fenced blocks that still have to be hollowed out. */
  readonly lost: readonly LiveTable[];
  /** The key ranges of those blocks. */
  readonly lostRows: readonly RowSpan[];
  readonly warnings: readonly string[];
}

/** The size limit for all backups together. Beyond it, damaged files are patched without a backup. */
const COPIES_BYTES_MAX = 64 * 1024 * 1024;

/** The pause after each MiB while the store is open. Checking one MiB takes about 2 ms. */
const PAUSE_MS = 10;

/** Hooks that differ between checking an open and a closed database. */
export interface Access {
  /** Yields to other work, without keeping the process alive. */
  readonly pause: () => Promise<unknown>;
  /** Called before a file is changed. Throws if the store belongs to another process or is closing. */
  readonly claim: (dir: string) => Promise<void>;
}
/**
 * @param isFinished Returns true once the database is closing. After that no file is read or changed.
 * @param isAwaited Returns true while a read or a write waits for a check, which then runs at full speed.
 */
export function whileOpen(isFinished = (): boolean => false, isAwaited = (): boolean => false): Access {
  const throwIfClosing = (): void => {
    if (isFinished()) throw new StoreUnavailableError('the store is being closed');
  };
  return {
    pause: () => (isAwaited() ? turn() : rest(PAUSE_MS, undefined, { ref: false })).then(throwIfClosing),
    claim: () => Promise.resolve().then(throwIfClosing),
  };
}
export const WHILE_CLOSED: Access = { pause: () => turn(), claim: assertUnlocked };

/**
 * Repairs or fences each damaged block by writing a single byte, so LevelDB may read the files concurrently.
 * @throws StoreLockedError
 */
export async function fenceTables(
  dir: string,
  tables: readonly LiveTable[],
  access: Access,
  read = readIntoBuffer,
): Promise<Fenced> {
  const lost: LiveTable[] = [];
  const lostRows: RowSpan[] = [];
  const warnings: string[] = [];
  for (const table of tables) {
    const { path, file, hasGaps, findings } = await inspect(dir, table, access, read);
    if (isLoss(findings)) lost.push(table);
    lostRows.push(...findings.filter(isLost).map(({ rows }) => rows ?? { from: table.firstKey, to: table.lastKey }));
    const fresh = findings.filter(({ correction, isFenced }) => correction !== undefined || !isFenced);
    if (fresh.length === 0 && !hasGaps) continue;
    await access.claim(dir);
    const copy = keepCopy(dir, path, { bytes: file.length, hasGaps });
    try {
      if (hasGaps) replaceTable(path, file);
      writePatches(
        path,
        fresh.map(({ correction, fence }) => correction ?? fence),
      );
      warnings.push(warningFor(basename(path), fresh, copy));
    } catch (error) {
      // The disk refuses the patch. The undamaged blocks remain readable.
      warnings.push(
        `a damaged file of the store cannot be changed: ${basename(path)} (${describeError(error).message})`,
      );
    }
  }
  return { lost, lostRows, warnings };
}

/**
 * Permanently replaces fenced blocks with empty ones. The database must be closed.
 * @throws StoreLockedError, or an I/O error if the disk refuses the change.
 */
export async function hollowTables(dir: string, tables: readonly LiveTable[], read = readIntoBuffer): Promise<void> {
  for (const table of tables) {
    const { path, findings } = await inspect(dir, table, WHILE_CLOSED, read);
    if (findings.length === 0) continue;
    await WHILE_CLOSED.claim(dir);
    // Also restores the file's length, because LevelDB looks for the footer at the size in the manifest.
    writePatches(
      path,
      findings.map(({ correction, hollow, fence }) => correction ?? hollow ?? fence),
      table.size,
    );
  }
}

async function inspect(dir: string, { number, size }: LiveTable, { pause }: Access, read: ReadAt) {
  const path = pathOf(dir, number);
  const file = await readTableFile(path, read);
  const findings: Finding[] = [];
  for (const finding of file === undefined ? [] : inspectTable(file.bytes, size)) {
    if (finding === undefined) await pause();
    else findings.push(finding);
  }
  return { path, file: file?.bytes ?? Buffer.alloc(0), hasGaps: file?.hasGaps ?? false, findings };
}

const pathOf = (dir: string, number: number): string => join(dir, `${String(number).padStart(6, '0')}.ldb`);

const isLost = ({ part, correction }: Finding): boolean => correction === undefined && part !== 'filter';
const isLoss = (findings: readonly Finding[]): boolean => findings.some(isLost);

function warningFor(name: string, findings: readonly Finding[], copy: string | undefined): string {
  const kept = copy === undefined ? '' : ` (as it was: ${copy})`;
  const uncorrected = findings.filter(({ correction }) => correction === undefined);
  if (uncorrected.length === 0) return `put a wrong byte right in a file of the store: ${name}${kept}`;
  if (!isLoss(uncorrected)) return `does without the damaged filter of a file of the store: ${name}${kept}`;
  const blocks = uncorrected.filter(({ part }) => part === 'data').length;
  const what = uncorrected.some(({ part }) => part === 'table')
    ? 'a file'
    : blocks === 1
      ? 'a part of a file'
      : `${blocks} parts of a file`;
  return `${what} of the store cannot be read; what was in it is damaged: ${name}${kept}`;
}

/** Backs up a table and returns the backup's path, or `undefined` if there is no room or the write fails. */
function keepCopy(
  dir: string,
  path: string,
  { bytes, hasGaps }: { readonly bytes: number; readonly hasGaps: boolean },
): string | undefined {
  const folder = `${dir}.damaged-tables`;
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const kept = readdirSync(folder).map((name) => statSync(join(folder, name)).size);
    if (kept.reduce((sum, size) => sum + size, bytes) > COPIES_BYTES_MAX) return undefined;
    const copy = join(folder, `${kept.length + 1}-${basename(path)}`);
    // A hard link keeps the bad sectors allocated: they may become readable again, and no other file reuses them.
    if (hasGaps) linkSync(path, copy);
    else copyFileSync(path, copy, constants.COPYFILE_EXCL);
    return copy;
  } catch {
    return undefined;
  }
}

/**
 * Replaces the file atomically. LevelDB deletes a leftover `.dbtmp` file, and an open database keeps using the old
 * file.
 */
function replaceTable(path: string, bytes: Buffer): void {
  if (!existsSync(path)) return;
  const next = path.replace(/ldb$/, 'dbtmp');
  writeFileSync(next, bytes, { flush: true, mode: 0o600 });
  renameStoreFileSync(next, path);
}

/** Writes the patches durably. Does nothing if a compaction has deleted the file. */
function writePatches(path: string, patches: readonly Patch[], size?: number): void {
  if (!existsSync(path)) return;
  const file = openSync(path, 'r+');
  try {
    if (size !== undefined) ftruncateSync(file, size);
    for (const { offset, bytes } of patches) writeSync(file, bytes, 0, bytes.length, offset);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}
