/** Writes a version into a new folder as a working copy. */
import { createHash, randomBytes } from 'node:crypto';
import { mkdir, rm, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ReadOutcome } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName } from '../../contract/index.ts';
import { hashed } from '../../base/formats/content-hash.ts';
import { decodeManifest } from '../../base/formats/manifest.ts';
import { covering } from '../../base/formats/versions.ts';
import { t } from '../../shared/messages/editing.ts';
import { workingCopyFileName } from './file-names.ts';
import { journalOf, writeJournal, type CopyRecord, type Journal } from './journal.ts';
import { readFileState } from '../../base/disk/local-file.ts';
import { markAsDownloaded } from '../../base/disk/quarantine.ts';
import { renameWithRetry } from '../../base/disk/rename.ts';
import type { DataFiles } from '../../base/runtime/data-files.ts';
import type { EditingTeam } from './ports.ts';
import { hashOfValue } from './target.ts';

/** The suffix of a folder whose copy is incomplete. */
export const INCOMPLETE = '.new';
/** Backdating a copy makes the first save change its time, even where times have a resolution of two seconds. */
const BACKDATE_MS = 4_000;
const MEBIBYTE = 1024 * 1024;

export interface Checkout {
  readonly files: DataFiles;
  readonly root: string;
  readonly team: EditingTeam;
  readonly name: KeyName;
  /** The versions that the first save replaces. */
  readonly read: Pick<ReadOutcome, 'context' | 'siblings'>;
  readonly version: { readonly value: Uint8Array; readonly contentType: string };
  readonly roomBytes: number;
  readonly wallMs: number;
  readonly signal: AbortSignal;
  readonly onBytes: (count: number) => void;
}

/** @throws ApiError `VALUE_TOO_LARGE`, `QUORUM_UNREACHABLE`, or the disk's error. */
export async function checkOut(checkout: Checkout): Promise<{ readonly folder: string; readonly journal: Journal }> {
  const { root, team, name, read, version, wallMs, signal } = checkout;
  const manifest = decodeManifest(version.value, version.contentType);
  const { size, contentType } = manifest ?? { size: version.value.length, contentType: version.contentType };
  if (manifest !== undefined && size > checkout.roomBytes)
    throw new ApiError('VALUE_TOO_LARGE', t.phrase('noRoom', { size: String(Math.ceil(size / MEBIBYTE)) }));
  const folder = join(root, randomBytes(6).toString('hex'));
  const file = workingCopyFileName(name.key, contentType);
  const path = join(folder + INCOMPLETE, file);
  const hash = createHash('sha256');
  const chunks = hashed(manifest === undefined ? [version.value] : team.files.read(manifest), hash, checkout.onBytes);
  try {
    await mkdir(folder + INCOMPLETE, { recursive: true, mode: 0o700 });
    // Without the sync, a power loss could leave a damaged copy that looks like a save.
    await writeFile(path, chunks, { signal, flush: true, mode: 0o600 });
    await markAsDownloaded(path);
    await utimes(path, new Date(wallMs), new Date(wallMs - BACKDATE_MS));
    const record: CopyRecord = {
      file,
      name,
      contentType,
      context: read.context,
      seen: covering(read.siblings),
      base: hashOfValue(version.value),
      stored: { hash: hash.digest('hex'), size, stamp: (await readFileState(path))?.stamp ?? '' },
      saves: 0,
      usedAt: wallMs,
      lock: 'none',
      isDone: false,
    };
    const journal = { team: team.id, copies: [record] };
    await writeJournal(checkout.files, folder, journal);
    await renameWithRetry(folder + INCOMPLETE, folder);
    return { folder, journal };
  } catch (error) {
    await Promise.all([folder + INCOMPLETE, journalOf(folder)].map((one) => rm(one, { recursive: true, force: true })));
    throw signal.aborted ? new ApiError('BAD_REQUEST', t.phrase('cancelled')) : error;
  }
}
