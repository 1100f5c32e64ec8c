/** Reads the markers and receipts of backup sets. `layout.ts` shows the files. */
import { mkdir, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { ApiError } from '../../../contract/api-error.ts';
import type { ListedBackup } from '../../../contract/index.ts';
import { codeOf, unless } from '../../../base/disk/local-file.ts';
import { type Read, savedFile, type SavedFile, savedValueOrUndefined } from '../../../base/runtime/saved.ts';
import { t } from '../../../shared/messages/backups.ts';
import {
  AGE_EXTENSION,
  type BackupName,
  backupNameOf,
  MARKER_FILE,
  receiptPath,
  SET_FORMAT,
  SET_PREFIX,
} from './layout.ts';
import { unlessFolder } from '../../../base/disk/durable.ts';
import { PLAIN_FILES } from '../../../base/runtime/data-files.ts';

const MARKER = v.object({
  format: v.number(),
  /** A hash of the team's id and the device's id. */
  owner: v.optional(v.string(), ''),
  /** An encrypted set has no names. */
  team: v.exactOptional(v.string()),
  device: v.exactOptional(v.string()),
});

const RECEIPT = v.object({
  at: v.pipe(v.string(), v.isoTimestamp()),
  complete: v.boolean(),
  /** The hash of the file as it is stored. */
  sha256: v.string(),
  /** The hash of the list of parts. */
  contentsSha256: v.string(),
  /** The hash of the index of lines, which release 0.3 does not write. */
  linesSha256: v.exactOptional(v.string()),
});

export type Marker = v.InferOutput<typeof MARKER>;
export type Receipt = v.InferOutput<typeof RECEIPT>;

export interface StoredBackup extends BackupName {
  readonly file: string;
  /** `undefined` if the receipt is missing or damaged. Such a backup is never removed. */
  readonly receipt: Receipt | undefined;
}

export function markerFile(set: string): SavedFile<Marker> {
  return savedFile(PLAIN_FILES, join(set, MARKER_FILE), { schema: MARKER, version: ['format', SET_FORMAT] });
}

export function receiptFile(set: string, stem: string): SavedFile<Receipt> {
  return savedFile(PLAIN_FILES, receiptPath(set, stem), { schema: RECEIPT });
}

/** Returns `undefined` if the marker is missing or damaged. @throws ApiError for a later format. */
export async function readSetMarker(set: string): Promise<Marker | undefined> {
  const read = await markerFile(set).read();
  if ('problem' in read && read.problem === 'newer')
    throw new ApiError('BAD_REQUEST', t.phrase('laterFormat', { dir: set }));
  return unlessDriveFailed(read);
}

export async function readBackupReceipt(set: string, stem: string): Promise<Receipt | undefined> {
  return unlessDriveFailed(await receiptFile(set, stem).read());
}

/** Newest first. */
export async function listStoredBackups(set: string): Promise<readonly StoredBackup[]> {
  const found: StoredBackup[] = [];
  for (const entry of await readdir(set, { withFileTypes: true })) {
    const name = entry.isFile() ? backupNameOf(entry.name) : undefined;
    if (name !== undefined)
      found.push({ ...name, file: join(set, entry.name), receipt: await readBackupReceipt(set, name.stem) });
  }
  return found.sort((a, b) => b.sequence - a.sequence);
}

/** The paths of the sets directly inside a folder. */
export async function listBackupSets(dir: string): Promise<readonly string[]> {
  const entries = await readdir(dir, { withFileTypes: true });
  return entries
    .filter((one) => one.isDirectory() && one.name.startsWith(SET_PREFIX))
    .map(({ name }) => join(dir, name));
}

/**
 * Lists the backups of all devices and teams, newest first. Those of one set keep their sequence, whatever the clock said.
 * @param dir A set, or the folder that contains sets.
 */
export async function listBackups(dir: string): Promise<readonly ListedBackup[]> {
  await requireFolder(dir);
  const listed: { readonly backup: ListedBackup; readonly orderMs: number }[] = [];
  for (const set of [dir, ...(await listBackupSets(dir))]) {
    // Another user's set may be unreadable, and another release's may have a later format.
    const marker = await readSetMarker(set).catch(() => undefined);
    let orderMs = Infinity;
    for (const { file, receipt } of await listStoredBackups(set).catch(() => [])) {
      const found = await stat(file).catch(() => undefined);
      if (found === undefined) continue;
      const backup = {
        at: receipt?.at ?? found.mtime.toISOString(),
        file,
        bytes: found.size,
        verified: receipt !== undefined,
        complete: receipt?.complete ?? true,
        encrypted: file.endsWith(AGE_EXTENSION),
        team: marker?.team ?? null,
        device: marker?.device ?? null,
      };
      orderMs = Math.min(orderMs, Date.parse(backup.at));
      listed.push({ backup, orderMs });
    }
  }
  return listed.sort((a, b) => b.orderMs - a.orderMs).map(({ backup }) => backup);
}

/** @throws ApiError `BAD_REQUEST`. */
export async function requireFolder(dir: string): Promise<void> {
  const found = await stat(dir).catch(() => undefined);
  if (found?.isDirectory() !== true) throw new ApiError('BAD_REQUEST', t.phrase('noSuchFolder', { dir }));
}

/** Never creates the parents, because they may be the mount point of a missing drive. */
export async function makeFolderWithoutParents(path: string): Promise<void> {
  await mkdir(path, { mode: 0o700 }).catch(unless('EEXIST')).catch(unlessFolder(path));
}

/** @throws the error of the file system, because a failing drive does not show that the file is missing. */
function unlessDriveFailed<T>(read: Read<T>): T | undefined {
  if ('cause' in read && codeOf(read.cause) !== 'ENOTDIR') throw read.cause;
  return savedValueOrUndefined(read);
}
