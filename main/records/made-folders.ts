/**
 * Folders that people make before anything is in them, and that stay when the last note is gone. A bucket is there as long as it
 * has keys, so settings of a name that never has one say that somebody made it: they reach every member, of each release, without
 * a quorum. Nothing of settings is ever deleted: a folder that is taken away has them changed.
 */
import { BUCKET_BYTES_MAX } from '../../p2p/bounds.ts';
import type { Engine } from '../engine/engine.ts';
import { expect } from '../engine/answers.ts';
import { ApiError } from '../contract/api-error.ts';
import { beginBucket } from './everywhere.ts';

const MARK = 'Ringleaf: folder ';
const NAME_BYTES_MAX = BUCKET_BYTES_MAX - MARK.length;

export function madeFolders(engine: Pick<Engine, 'bucketsWithSettings'>): readonly string[] {
  return engine
    .bucketsWithSettings()
    .flatMap(({ bucket, settings }) => (bucket.startsWith(MARK) && settings.sloppy ? [bucket.slice(MARK.length)] : []));
}

/** @throws ApiError `BAD_REQUEST` for a name that leaves no room for the mark, `STORE_READ_ONLY`. */
export async function keepFolder(
  engine: Pick<Engine, 'execute' | 'bucketSettings'>,
  bucket: string,
  isKept: boolean,
): Promise<void> {
  if (Buffer.byteLength(bucket) > NAME_BYTES_MAX)
    throw new ApiError(
      'BAD_REQUEST',
      `The name of a folder without notes has at most ${NAME_BYTES_MAX} bytes of UTF-8.`,
    );
  if (isKept) await beginBucket(engine, bucket);
  expect(await engine.execute({ kind: 'set-bucket', bucket: MARK + bucket, settings: { sloppy: isKept } }), 'settings');
}
