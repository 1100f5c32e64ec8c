/**
 * Goes through tables of a database, one after the other, and sees to it that LevelDB can live with
 * what is damaged (`inspect-table.ts`). A file is copied beside the store before it is changed, and
 * none is changed while another process has the store. One that the disk does not give whole is replaced
 * by what can be read of it: the disk would refuse to change a part of a sector that it cannot read.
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
  renameSync,
  statSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { setImmediate as turn, setTimeout as rest } from 'node:timers/promises';
import { StoreUnavailableError, describeError } from '../base/errors.ts';
import { refuseInUse } from '../base/store-lock.ts';
import { type Finding, type Patch, inspectTable } from './inspect-table.ts';
import type { LiveTable } from './manifest.ts';
import { type ReadAt, readAt, readTable } from './read-table.ts';
import type { RowSpan } from './table-format.ts';

export interface Fenced {
  /** Tables in which something is fenced that is to be hollowed out. */
  readonly lost: readonly LiveTable[];
  /** Where the rows of these parts are. */
  readonly lostRows: readonly RowSpan[];
  readonly warnings: readonly string[];
}

/** Limit for all copies together. Damage beyond it is dealt with without a copy. */
const COPIES_BYTES_MAX = 64 * 1024 * 1024;

/** While people work, after each MiB, which takes 2 ms of a processor. */
const REST_MS = 10;

/** How to go about a database. */
export interface Access {
  /** Lets others have their turn. It alone keeps no process alive. */
  readonly breathe: () => Promise<unknown>;
  /** Right before a file is changed: whoever does not have the database open must know that nobody has. */
  readonly claim: (dir: string) => Promise<void>;
}
/** @param isOver The database is about to be closed: no file is looked at or changed from then on. */
export function whileOpen(isOver: () => boolean = () => false): Access {
  const goOn = (): void => {
    if (isOver()) throw new StoreUnavailableError('the store is being closed');
  };
  return {
    breathe: () => rest(REST_MS, undefined, { ref: false }).then(goOn),
    claim: () => Promise.resolve().then(goOn),
  };
}
export const WHILE_CLOSED: Access = { breathe: () => turn(), claim: refuseInUse };

/** Mends or fences what is damaged, a byte each: LevelDB may read the files meanwhile. @throws StoreLockedError */
export async function fenceTables(
  dir: string,
  tables: readonly LiveTable[],
  access: Access,
  read = readAt,
): Promise<Fenced> {
  const lost: LiveTable[] = [];
  const lostRows: RowSpan[] = [];
  const warnings: string[] = [];
  for (const table of tables) {
    const { path, file, hasGaps, findings } = await inspect(dir, table, access, read);
    if (isLoss(findings)) lost.push(table);
    lostRows.push(...findings.filter(isGone).map(({ rows }) => rows ?? { from: table.firstKey, to: table.lastKey }));
    const fresh = findings.filter(({ mended, isFenced }) => mended !== undefined || !isFenced);
    if (fresh.length === 0 && !hasGaps) continue;
    await access.claim(dir);
    const copy = keepCopy(dir, path, { bytes: file.length, hasGaps });
    try {
      if (hasGaps) replaceTable(path, file);
      writePatches(
        path,
        fresh.map(({ mended, fence }) => mended ?? fence),
      );
      warnings.push(inWords(basename(path), fresh, copy));
    } catch (error) {
      // A disk that takes no byte: what can be read still is, as long as that lasts.
      warnings.push(
        `a damaged file of the store cannot be changed: ${basename(path)} (${describeError(error).message})`,
      );
    }
  }
  return { lost, lostRows, warnings };
}

/** Takes out what is fenced, for good. The database has to be closed. @throws StoreLockedError, or when the disk takes no change */
export async function hollowTables(dir: string, tables: readonly LiveTable[], read = readAt): Promise<void> {
  for (const table of tables) {
    const { path, findings } = await inspect(dir, table, WHILE_CLOSED, read);
    if (findings.length === 0) continue;
    await WHILE_CLOSED.claim(dir);
    // A file that is too short, or too long, gets the length that LevelDB looks for its end at.
    writePatches(
      path,
      findings.map(({ mended, hollow, fence }) => mended ?? hollow ?? fence),
      table.size,
    );
  }
}

async function inspect(dir: string, { number, size }: LiveTable, { breathe }: Access, read: ReadAt) {
  const path = pathOf(dir, number);
  const file = await readTable(path, read);
  const findings: Finding[] = [];
  for (const finding of file === undefined ? [] : inspectTable(file.bytes, size)) {
    if (finding === undefined) await breathe();
    else findings.push(finding);
  }
  return { path, file: file?.bytes ?? Buffer.alloc(0), hasGaps: file?.hasGaps ?? false, findings };
}

/** Tables that the disk does not give whole. Nothing of them is checked. */
export async function unreadable(
  dir: string,
  tables: readonly LiveTable[],
  read = readAt,
): Promise<readonly LiveTable[]> {
  const found: LiveTable[] = [];
  for (const table of tables) if ((await readTable(pathOf(dir, table.number), read))?.hasGaps) found.push(table);
  return found;
}

const pathOf = (dir: string, number: number): string => join(dir, `${String(number).padStart(6, '0')}.ldb`);

const isGone = ({ part, mended }: Finding): boolean => mended === undefined && part !== 'filter';
const isLoss = (findings: readonly Finding[]): boolean => findings.some(isGone);

function inWords(name: string, findings: readonly Finding[], copy: string | undefined): string {
  const kept = copy === undefined ? '' : ` (as it was: ${copy})`;
  const gone = findings.filter(({ mended }) => mended === undefined);
  if (gone.length === 0) return `put a wrong byte right in a file of the store: ${name}${kept}`;
  if (!isLoss(gone)) return `does without the damaged filter of a file of the store: ${name}${kept}`;
  const blocks = gone.filter(({ part }) => part === 'data').length;
  const what = gone.some(({ part }) => part === 'table')
    ? 'a file'
    : blocks === 1
      ? 'a part of a file'
      : `${blocks} parts of a file`;
  return `${what} of the store cannot be read; what was in it is damaged: ${name}${kept}`;
}

/** @returns where it is; `undefined` when there is no room, or the disk takes none. */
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
    // Sectors that the disk may give another time stay where they are, and no other file gets them.
    if (hasGaps) linkSync(path, copy);
    else copyFileSync(path, copy, constants.COPYFILE_EXCL);
    return copy;
  } catch {
    return undefined;
  }
}

/** Whole or not at all; LevelDB takes a half of it away by its name. An open database goes on with the old file. */
function replaceTable(path: string, bytes: Buffer): void {
  if (!existsSync(path)) return;
  const next = path.replace(/ldb$/, 'dbtmp');
  writeFileSync(next, bytes, { flush: true, mode: 0o600 });
  renameSync(next, path);
}

/** Durable when it returns. A file that went away meanwhile needs nothing. */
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
