/**
 * The records of a move that erases. Erasing also clears the undo journal, so the move lists each record in a log of
 * its own. The log has no content, but a hash by which the content is found in the target.
 */
import { join } from 'node:path';
import * as v from 'valibot';
import { syncFolder } from '../../base/disk/durable.ts';
import { unless } from '../../base/disk/local-file.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { decodeManifest } from '../../base/formats/manifest.ts';
import { parseJsonOrNull } from '../../base/formats/parse.ts';
import { isLive } from '../../base/formats/versions.ts';
import type { JobFolder } from '../../base/runtime/job.ts';
import { withCounts } from '../../data/reads/get.ts';
import { hashOfVersion, type Version } from '../../data/undo/journal.ts';
import { keyId, keyNameOf } from '../../shared/same-key.ts';
import type { CopyTeam } from './ports.ts';

const name = { bucket: v.string(), key: v.string() };
const MOVED_RECORD = v.object({
  ...name,
  /** The version that the move deletes. */
  dot: v.string(),
  /** The id of that deletion. */
  writeId: v.string(),
  origin: v.string(),
  /** The target's key, and the `hashOfVersion` of its content at the time of the move. */
  copy: v.object({ ...name, hash: v.string() }),
});
export type MovedRecord = v.InferOutput<typeof MOVED_RECORD>;

const LOG_FILE = 'moved.jsonl';

/** Call this before the records are deleted. */
export async function logMoved({ files, folder }: JobFolder, records: readonly MovedRecord[]): Promise<void> {
  if (records.length === 0) return;
  const lines = records.map((record) => JSON.stringify(record));
  await files.appendLines(join(folder, LOG_FILE), lines, { sync: true });
  await syncFolder(folder);
}

/** Empty for a move that does not erase. A line that a crash has torn is skipped, because its deletion was not made. */
export async function readMoved({ files, folder }: JobFolder): Promise<readonly MovedRecord[]> {
  const records = new Map<string, MovedRecord>();
  for await (const { bytes } of files.lines(join(folder, LOG_FILE))) {
    const record = parseJsonOrNull(MOVED_RECORD, bytes.toString());
    if (record !== null) records.set(keyId(record), record);
  }
  return [...records.values()];
}

/**
 * Finds the moved content among the copy's current and earlier versions, so that a later edit is never taken for it.
 * @returns `undefined` if the target's online devices lack that version, or a part of its file.
 */
export async function readAsMoved({ engine, files }: CopyTeam, { copy }: MovedRecord): Promise<Version | undefined> {
  const there = openKeys(engine, { batched: true });
  const at = keyNameOf(copy);
  const isAsMoved = (version: Version): boolean => isLive(version) && hashOfVersion(version) === copy.hash;
  const read = await there.read(at);
  const current = [...read.siblings, ...(await withCounts(engine, at, read)).siblings];
  const found = current.find(isAsMoved) ?? (await there.history(at)).versions.find(isAsMoved);
  if (found?.value === undefined) return undefined;
  const version = { value: found.value, contentType: found.contentType };
  const file = decodeManifest(version.value, version.contentType);
  if (file === undefined) return version;
  return files.parts.mustBeReachable(file).then(() => version, unless('QUORUM_UNREACHABLE', 'NOT_FOUND'));
}
