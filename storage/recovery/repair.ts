/**
 * Rebuilds a store that LevelDB cannot open, for example after a power cut destroyed `CURRENT` or the manifest. It may
 * hold the only copy of its records.
 *
 *     store ── readable copies ──► store.mending/files ──── LevelDB's repair, all rows ──► store.mending/new
 *       └──────► store.damaged-N                                          store ◄──────────────────┘
 *
 * The output of LevelDB's repair cannot be used directly. It puts all tables on one level, where a point read returns
 * the entry from the newest file, which may be stale. Iterating returns the newest entry of each row, so the rows are
 * copied to a new store.
 *
 * The damaged store stays in place until the new one is complete, so an interrupted repair starts over. The new store
 * has no marker file and therefore counts as restored, because a table may be missing undetected.
 */
import { existsSync, mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import { statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { StoreUnavailableError } from '../base/errors.ts';
import { defaultFlush } from '../level/flush-drive.ts';
import { isHintKey, parseRowKey } from '../base/keyspace.ts';
import { type Level, type LevelFactory, USUAL_BUFFER_BYTES } from '../level/level.ts';
import type { RowCodec } from '../level/row-codec.ts';
import { linkParts } from '../parts/link-parts.ts';
import { decodeSummary } from '../rows/records.ts';
import {
  copyNote,
  clearSalvageCount,
  saveSalvageCount,
  archiveStore,
  type RepairFolders,
  repairFolders,
} from './archive.ts';
import { translateLockError } from '../base/store-lock.ts';
import { type ReadAt, readIntoBuffer } from '../tables/read-table.ts';
import { copyIntactBlocks, linkOrCopy } from '../tables/intact-blocks.ts';
import { renameStoreFileSync } from '../base/rename.ts';
import { isInternalBucket } from '../../p2p/buckets.ts';

const BATCH_BYTES = 4 * 1024 * 1024;
const MIB = 1024 * 1024;

/**
 * Completes or cleans up an interrupted repair. Normally this costs one `stat`.
 * @throws StoreLockedError
 */
export async function finishRepair(dir: string, create: LevelFactory): Promise<void> {
  const { work, ready } = repairFolders(dir);
  if (!existsSync(work)) return;
  await withRepairLock(dir, create, () => {
    if (!existsSync(dir) && existsSync(ready)) renameStoreFileSync(ready, dir);
    return Promise.resolve();
  });
}

interface RepairOptions {
  readonly codec: RowCodec;
  /** Adds the caller's files to the new store. */
  readonly addFiles: (to: string) => void;
  /** Called before the new store replaces the old one, and also if unreadable blocks left nothing to salvage. */
  readonly beforeSwap: (hasGaps: boolean) => void;
}

/**
 * @returns The path of the archived store, or `undefined` if it held no records and was left unchanged.
 * @throws On an environment error such as no space or no permission. The store is then unchanged.
 */
export async function repairStore(
  dir: string,
  create: LevelFactory,
  { codec, addFiles, beforeSwap }: RepairOptions,
  read: ReadAt = readIntoBuffer,
): Promise<string | undefined> {
  return withRepairLock(dir, create, async ({ files, fresh, ready }) => {
    clearSalvageCount(dir);
    const hasGaps = await gather(dir, files, read);
    const { kept, records } =
      readdirSync(files).length === 0 ? NO_ROWS : await copyRepaired(create, files, fresh, codec);
    if (kept === 0) {
      if (hasGaps) beforeSwap(hasGaps);
      return undefined;
    }
    copyNote(dir, fresh);
    addFiles(fresh);
    await linkParts(dir, fresh);
    renameStoreFileSync(fresh, ready);
    beforeSwap(hasGaps);
    // Write the count before the rename, so that the next start can report it even if this process dies.
    saveSalvageCount(dir, records);
    const archiveDir = archiveStore(dir);
    renameStoreFileSync(ready, dir);
    return archiveDir;
  });
}

/** Runs `work` exclusively. The damaged store cannot be locked, so an empty database next to it serves as the lock. */
async function withRepairLock<Result>(
  dir: string,
  create: LevelFactory,
  work: (folders: RepairFolders) => Promise<Result>,
): Promise<Result> {
  const folders = repairFolders(dir);
  mkdirSync(folders.work, { recursive: true, mode: 0o700 });
  const lock = create(folders.lock);
  await lock.open().catch((error: unknown) => {
    throw translateLockError(error, dir);
  });
  try {
    return await work(folders);
  } finally {
    await lock.close();
    // If the final rename failed, keep the new store. The next start moves it into place.
    if (existsSync(dir) || !existsSync(folders.ready)) rmSync(folders.work, { recursive: true, force: true });
  }
}

/** Copies the logs and the readable parts of the tables. Returns true if objects were lost to unreadable blocks. */
async function gather(dir: string, files: string, read: ReadAt): Promise<boolean> {
  rmSync(files, { recursive: true, force: true });
  mkdirSync(files, { mode: 0o700 });
  const names = readdirSync(dir).filter((name) => /^\d+\.(ldb|log)$/.test(name));
  await mustFit(
    dir,
    names.reduce((sum, name) => sum + statSync(join(dir, name)).size, 2 * USUAL_BUFFER_BYTES),
  );
  let hasGaps = false;
  for (const name of names) {
    if (name.endsWith('.log')) linkOrCopy(join(dir, name), join(files, name));
    else if (await copyIntactBlocks(join(dir, name), join(files, name), read)) hasGaps = true;
  }
  return hasGaps;
}

/** Checks the free space first, because LevelDB's repair silently skips a log that does not fit. */
async function mustFit(dir: string, bytes: number): Promise<void> {
  const { bavail, bsize } = await statfs(dir);
  const free = bavail * bsize;
  if (free >= bytes) return;
  throw new StoreUnavailableError(
    `it is damaged, and mending it takes ${Math.ceil(bytes / MIB)} MiB of free disk; there are ${Math.floor(free / MIB)}`,
  );
}

interface Copied {
  /** The number of objects copied. Includes hints, since a store may hold nothing else. */
  readonly kept: number;
  readonly records: number;
}

const NO_ROWS: Copied = { kept: 0, records: 0 };

async function copyRepaired(create: LevelFactory, files: string, fresh: string, codec: RowCodec): Promise<Copied> {
  await ClassicLevel.repair(files);
  return copyRows(create(files), create(fresh), fresh, codec);
}

/** Copies rows verbatim with their checksums, so that a damaged row stays damaged instead of becoming absent. */
async function copyRows(from: Level, to: Level, dir: string, codec: RowCodec): Promise<Copied> {
  let [kept, records, bytes] = [0, 0, 0];
  rmSync(dir, { recursive: true, force: true });
  try {
    // `gather` has checked the free space for this buffer size.
    await Promise.all([from.open(), to.open({ writeBufferSize: USUAL_BUFFER_BYTES })]);
    let batch = to.batch();
    const write = async (): Promise<void> => {
      await batch.write({ sync: true });
      [batch, bytes] = [to.batch(), 0];
    };
    for await (const [key, sealed] of from.iterator({ highWaterMarkBytes: BATCH_BYTES })) {
      batch.put(key, sealed);
      bytes += key.length + sealed.length;
      if (key[0] === 0x6f || isHintKey(key)) kept += 1;
      if (isRecord(codec, key, sealed)) records += 1;
      if (bytes >= BATCH_BYTES) await write();
    }
    await write();
    await defaultFlush?.(dir);
    return { kept, records };
  } finally {
    await Promise.all([from.close(), to.close()]);
  }
}

/** Whether this is the index row of a live record that the count of keys includes. */
function isRecord(codec: RowCodec, stored: Buffer, sealed: Buffer): boolean {
  const key = stored[0] === 0x69 ? codec.plainKey(stored) : undefined;
  if (key === undefined || isInternalBucket(parseRowKey(key)?.bucket ?? '')) return false;
  const payload = codec.payload(stored, sealed);
  return payload !== undefined && decodeSummary(payload).live > 0;
}
