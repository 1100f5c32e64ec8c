/** Encodes a position in a listing of several buckets as an opaque cursor. */
import { ApiError } from '../../contract/api-error.ts';
import { BUCKET_BYTES_MAX, KEY_BYTES_MAX } from '../../../p2p/bounds.ts';
import { toKey, toStoredBucket } from './names.ts';
import type { RowName } from '../../../p2p/index.ts';

/** Names cannot contain control characters. */
const BETWEEN = '\0';
const CHARS_MAX = Math.ceil((BUCKET_BYTES_MAX + KEY_BYTES_MAX + 1) / 3) * 4;

export function toCursor({ bucket, key }: RowName): string {
  return Buffer.from(bucket + BETWEEN + key).toString('base64url');
}

/** @throws ApiError `BAD_REQUEST` unless `toCursor` could have produced the text. */
export function fromCursor(text: string): RowName {
  if (text.length > CHARS_MAX) throw notOurs();
  const [bucket, key, ...more] = Buffer.from(text, 'base64url').toString('utf8').split(BETWEEN);
  if (bucket === undefined || key === undefined || more.length > 0) throw notOurs();
  const name = { bucket: toStoredBucket(bucket), key: toKey(key) };
  if (toCursor(name) !== text) throw notOurs();
  return name;
}

function notOurs(): ApiError {
  return new ApiError('BAD_REQUEST', 'after: not a valid page cursor.');
}
