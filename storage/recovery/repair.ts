/**
 * Makes a store anew from the files of one that LevelDB cannot open, as after a power cut that took its `CURRENT`
 * or its manifest. Nobody else may have these records.
 *
 *     store ──── sound copies ──► store.mending/files ──── LevelDB's repair, all rows ──► store.mending/new
 *       └──────► store.damaged-N                                          store ◄──────────────────┘
 *
 * The repaired copy itself is no store to go on with: repair puts all tables on one level, where a read of one row
 * takes the state in the latest file, which may be an older one. A walk over all rows finds the latest state of each.
 *
 * The damaged store keeps its place until the new one is whole, so a process that ends in between begins again. The
 * new one has no marker file: it counts as restored, because a table may be missing that nobody knows of.
 */
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { PARTS_BUCKET } from '../../p2p/ports.ts';
import { unseal } from '../base/envelope.ts';
import { StoreUnavailableError } from '../base/errors.ts';
import { defaultFlush } from '../level/flush-drive.ts';
import { isHintKey, parseRowKey } from '../base/keyspace.ts';
import { type Level, type LevelFactory, WRITE_BUFFER_BYTES } from '../level/level.ts';
import { decodeSummary } from '../rows/records.ts';
import { carryNote, forgetMended, noteMended, setAside } from './archive.ts';
import { lockedOr } from '../base/store-lock.ts';
import { type ReadAt, readAt } from '../tables/read-table.ts';
import { copySound, linkOrCopy } from '../tables/sound-table.ts';

const BATCH_BYTES = 4 * 1024 * 1024;
const MIB = 1024 * 1024;

/** Takes up what a process that ended has left. Costs one look where there is nothing. @throws StoreLockedError */
export async function finishMending(dir: string, create: LevelFactory): Promise<void> {
  const { work, ready } = foldersOf(dir);
  if (!existsSync(work)) return;
  await alone(dir, create, () => {
    if (!existsSync(dir) && existsSync(ready)) renameSync(ready, dir);
    return Promise.resolve();
  });
}

/**
 * @param beforeSwap Called when the new store is whole, and not in its place yet; also where there is none because nothing could be read.
 * @returns where the damaged files are now; `undefined`, with nothing changed, if they hold no record.
 * @throws when the machine is to blame: no room, no permission. Then nothing has changed either.
 */
export async function mend(
  dir: string,
  create: LevelFactory,
  beforeSwap: (hasGaps: boolean) => void,
  read: ReadAt = readAt,
): Promise<string | undefined> {
  return alone(dir, create, async ({ files, fresh, ready }) => {
    forgetMended(dir);
    const hasGaps = await gather(dir, files, read);
    const { kept, records } = readdirSync(files).length === 0 ? NO_ROWS : await copyRepaired(create, files, fresh);
    if (kept === 0) {
      if (hasGaps) beforeSwap(hasGaps);
      return undefined;
    }
    carryNote(dir, fresh);
    renameSync(fresh, ready);
    beforeSwap(hasGaps);
    // Before the rename: the next start tells what became of the folder, also where this one ends here.
    noteMended(dir, records);
    const aside = setAside(dir);
    renameSync(ready, dir);
    return aside;
  });
}

interface Folders {
  readonly work: string;
  readonly lock: string;
  readonly files: string;
  readonly fresh: string;
  readonly ready: string;
}

function foldersOf(dir: string): Folders {
  const work = `${dir}.mending`;
  return {
    work,
    lock: join(work, 'lock'),
    files: join(work, 'files'),
    fresh: join(work, 'new'),
    ready: join(work, 'ready'),
  };
}

/** The damaged store has no lock that holds while it is read, so an empty database beside it stands for it. */
async function alone<Result>(
  dir: string,
  create: LevelFactory,
  work: (folders: Folders) => Promise<Result>,
): Promise<Result> {
  const folders = foldersOf(dir);
  mkdirSync(folders.work, { recursive: true, mode: 0o700 });
  const lock = create(folders.lock);
  await lock.open().catch((error: unknown) => {
    throw lockedOr(error, dir);
  });
  try {
    return await work(folders);
  } finally {
    await lock.close();
    // A new store that could not take its place has all records: the next start puts it there.
    if (existsSync(dir) || !existsSync(folders.ready)) rmSync(folders.work, { recursive: true, force: true });
  }
}

/** The files that hold rows. @returns whether any of these could not be read. */
async function gather(dir: string, files: string, read: ReadAt): Promise<boolean> {
  rmSync(files, { recursive: true, force: true });
  mkdirSync(files, { mode: 0o700 });
  const names = readdirSync(dir).filter((name) => /^\d+\.(ldb|log)$/.test(name));
  await mustFit(
    dir,
    names.reduce((sum, name) => sum + statSync(join(dir, name)).size, 2 * WRITE_BUFFER_BYTES),
  );
  let hasGaps = false;
  for (const name of names) {
    if (name.endsWith('.log')) linkOrCopy(join(dir, name), join(files, name));
    else if (await copySound(join(dir, name), join(files, name), read)) hasGaps = true;
  }
  return hasGaps;
}

/** Repair passes over a log for which the disk has no room. */
async function mustFit(dir: string, bytes: number): Promise<void> {
  const { bavail, bsize } = await statfs(dir);
  const free = bavail * bsize;
  if (free >= bytes) return;
  throw new StoreUnavailableError(
    `it is damaged, and mending it takes ${Math.ceil(bytes / MIB)} MiB of free disk; there are ${Math.floor(free / MIB)}`,
  );
}

interface Copied {
  /** Objects, also those for other devices, which may be all that there is. */
  readonly kept: number;
  readonly records: number;
}

const NO_ROWS: Copied = { kept: 0, records: 0 };

async function copyRepaired(create: LevelFactory, files: string, fresh: string): Promise<Copied> {
  await ClassicLevel.repair(files);
  return copyRows(create(files), create(fresh), fresh);
}

/** Rows go as they are, checksums included: one that is damaged stays a damaged one, and no absent one. */
async function copyRows(from: Level, to: Level, dir: string): Promise<Copied> {
  let [kept, records, bytes] = [0, 0, 0];
  rmSync(dir, { recursive: true, force: true });
  try {
    await Promise.all([from.open(), to.open()]);
    let batch = to.batch();
    const write = async (): Promise<void> => {
      await batch.write({ sync: true });
      [batch, bytes] = [to.batch(), 0];
    };
    for await (const [key, sealed] of from.iterator({ highWaterMarkBytes: BATCH_BYTES })) {
      batch.put(key, sealed);
      bytes += key.length + sealed.length;
      if (key[0] === 0x6f || isHintKey(key)) kept += 1;
      if (isRecord(key, sealed)) records += 1;
      if (bytes >= BATCH_BYTES) await write();
    }
    await write();
    await defaultFlush?.(dir);
    return { kept, records };
  } finally {
    await Promise.all([from.close(), to.close()]);
  }
}

/** A row of the index that people see as a record. */
function isRecord(key: Buffer, sealed: Buffer): boolean {
  if (key[0] !== 0x69 || parseRowKey(key)?.bucket === PARTS_BUCKET) return false;
  const payload = unseal(key, sealed);
  return payload !== undefined && decodeSummary(payload).live > 0;
}
