/**
 * Folders that exist without notes. A bucket exists only while it has keys, so an empty folder is recorded as the
 * settings of a marker bucket. Settings reach members of every release and need no quorum. They cannot be deleted, so
 * removing a folder sets the marker's `sloppy` flag to false.
 */
import { BUCKET_BYTES_MAX } from '../../../p2p/bounds.ts';
import { FOLDER_BUCKETS as MARK } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { expect, unlessRefused } from '../../base/engine/outcomes.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { TableSchema } from '../../contract/index.ts';
import { beginBucket } from './everywhere.ts';

export const MADE_NAME_BYTES_MAX = BUCKET_BYTES_MAX - MARK.length;

export function madeFolders(engine: Pick<Engine, 'bucketsWithSettings'>): readonly string[] {
  return markedFolders(engine, true);
}

/** The folders that were deleted or moved away in a window. They may have gained keys since. */
export function removedFolders(engine: Pick<Engine, 'bucketsWithSettings'>): readonly string[] {
  return markedFolders(engine, false);
}

/** The version of a removed folder's marker, which each removal raises. `undefined` for any other folder. */
export function removalVersionOf(engine: Pick<Engine, 'bucketsWithSettings'>, bucket: string): number | undefined {
  const marker = engine.bucketsWithSettings().find((one) => one.bucket === MARK + bucket);
  return marker?.settings.sloppy === false ? marker.version : undefined;
}

function markedFolders(engine: Pick<Engine, 'bucketsWithSettings'>, isKept: boolean): readonly string[] {
  return engine
    .bucketsWithSettings()
    .flatMap(({ bucket, settings }) =>
      bucket.startsWith(MARK) && settings.sloppy === isKept ? [bucket.slice(MARK.length)] : [],
    );
}

/** Call this after a change of columns. It makes a new bucket a folder, which windows list before its first row. */
export async function beginTable(engine: Engine, bucket: string, { columns }: TableSchema): Promise<void> {
  // Only a bucket without settings needs the listing that asks every member.
  if (columns.length === 0 || engine.bucketsWithSettings().some((one) => one.bucket === bucket)) return;
  if ((await beginBucket(engine, bucket)).merging !== 'auto') return;
  // The marker is refused for a very long name, and at the limit of buckets with settings.
  await unlessRefused(keepFolder(engine, bucket, true));
}

/** @throws ApiError `BAD_REQUEST` if the name is too long for the marker's prefix, or `STORE_READ_ONLY`. */
export async function keepFolder(engine: KeyEngine, bucket: string, isKept: boolean): Promise<void> {
  if (Buffer.byteLength(bucket) > MADE_NAME_BYTES_MAX)
    throw new ApiError(
      'BAD_REQUEST',
      `An empty folder’s name can be up to ${MADE_NAME_BYTES_MAX} bytes long in UTF-8.`,
    );
  if (isKept) await beginBucket(engine, bucket);
  expect(await engine.execute({ kind: 'set-bucket', bucket: MARK + bucket, settings: { sloppy: isKept } }), 'settings');
}
