/** Removes files from a set. It removes only files that have the set's own names, and thins only backups with a receipt. */
import { createReadStream } from 'node:fs';
import { readdir, rm, rmdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { syncFolder, TEMPORARY_NAME } from '../../../base/disk/durable.ts';
import { hashOfFile, unlessMissing } from '../../../base/disk/local-file.ts';
import { splitLines } from '../../../base/formats/json-lines.ts';
import { listStoredBackups, markerFile, type StoredBackup } from './backup-set.ts';
import type { Cipher } from './cipher.ts';
import { backupNameOf, CONTENTS_DIR, BACKUP_INDEX_DIR, PART_NAME, partListPath } from './layout.ts';
import { readBackupLines } from './stored-parts.ts';
import { surplusOf } from './thinning.ts';

/** One pass holds the names of this much of the longest list in memory, which is about 60,000 names. */
const LIST_BYTES_PER_PASS = 4 * 1024 * 1024;
const NAME_BYTES_MAX = 80;
const SHARD = /^[0-9a-f]{2}$/;

export async function thin(set: string, keep: number): Promise<void> {
  const own = (await listStoredBackups(set)).flatMap(({ file, day, receipt }) =>
    receipt === undefined ? [] : [{ file, day, isComplete: receipt.complete }],
  );
  for (const { file } of surplusOf(own, keep)) await rm(file, { force: true });
  // A backup must not reappear after a power failure without its parts.
  await syncFolder(set);
}

/**
 * Removes temporary files, and the receipts and parts that no backup needs.
 * @throws before it removes a part if the parts of some backup cannot be determined.
 */
export async function removeUnused(set: string, cipher: Cipher, signal: AbortSignal): Promise<void> {
  const backups = await listStoredBackups(set);
  const stems = new Set(backups.map(({ stem }) => stem));
  await removeFrom(set, () => false);
  await removeFrom(join(set, BACKUP_INDEX_DIR), (name) => {
    const stem = backupNameOf(name.replace(/\.(?:json|contents|lines)$/, '.jsonl'))?.stem;
    return stem !== undefined && !stems.has(stem);
  });
  const shards = (await listNamesOrEmpty(join(set, CONTENTS_DIR))).filter((name) => SHARD.test(name));
  if (shards.length === 0) return;
  const lists: PartList[] = [];
  for (const backup of backups) lists.push(await openPartList(set, backup, cipher, signal));
  const passes = Math.ceil(Math.max(1, ...lists.map(({ bytes }) => bytes)) / LIST_BYTES_PER_PASS);
  for (let pass = 0; pass < passes; pass += 1) {
    const isInPass = (name: string): boolean => Number.parseInt(name.slice(0, 2), 16) % passes === pass;
    const used = new Set<string>();
    for (const { names } of lists) {
      signal.throwIfAborted();
      for await (const name of names()) if (isInPass(name)) used.add(name);
    }
    for (const shard of shards.filter(isInPass))
      await removeFrom(join(set, CONTENTS_DIR, shard), (name) => PART_NAME.test(name) && !used.has(name));
  }
}

/** Removes a whole set. Other people's files stay, with the folders that hold them. It can be repeated after a failure. */
export async function removeSet(set: string, cipher: Cipher, signal: AbortSignal): Promise<void> {
  for (const { file } of await listStoredBackups(set)) await rm(file, { force: true });
  await syncFolder(set);
  await removeUnused(set, cipher, signal);
  const [contents, index] = [join(set, CONTENTS_DIR), join(set, BACKUP_INDEX_DIR)];
  const shards = (await listNamesOrEmpty(contents)).filter((name) => SHARD.test(name));
  await markerFile(set).remove();
  for (const folder of [...shards.map((name) => join(contents, name)), contents, index, set])
    if ((await unlessMissing(readdir(folder)))?.length === 0) await rmdir(folder);
}

interface PartList {
  readonly bytes: number;
  readonly names: () => AsyncIterable<string>;
}

/** Reads the backup itself if its list is missing or damaged. */
async function openPartList(
  set: string,
  { stem, file, receipt }: StoredBackup,
  cipher: Cipher,
  signal: AbortSignal,
): Promise<PartList> {
  const path = partListPath(set, stem);
  const hash = await hashOfFile(path, signal).catch(() => undefined);
  const isIntact = hash !== undefined && hash === receipt?.contentsSha256;
  return {
    bytes: isIntact ? (await stat(path)).size : 0,
    async *names() {
      if (isIntact)
        for await (const { bytes } of splitLines(createReadStream(path), NAME_BYTES_MAX)) yield String(bytes);
      else
        for await (const { hashes } of readBackupLines(file, cipher)) yield* hashes.map((one) => cipher.partName(one));
    },
  };
}

async function removeFrom(folder: string, isUnused: (name: string) => boolean): Promise<void> {
  for (const name of await listNamesOrEmpty(folder))
    if (TEMPORARY_NAME.test(name) || isUnused(name)) await rm(join(folder, name), { force: true });
}

async function listNamesOrEmpty(folder: string): Promise<readonly string[]> {
  return (await unlessMissing(readdir(folder))) ?? [];
}
