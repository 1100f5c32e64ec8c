/** Normalizes names to NFC and validates them, so that a composed and a decomposed "é" are the same key. */
import { BUCKET_BYTES_MAX, KEY_BYTES_MAX, PERSON_BYTES_MAX } from '../../../p2p/bounds.ts';
import { LEVEL_BUCKETS, PARTS_BUCKET } from '../../../p2p/buckets.ts';
import { ApiError } from '../../contract/api-error.ts';
import { internalBucket } from './internal-buckets.ts';
import { t } from '../../shared/messages/errors.ts';

/** A fast path: printable ASCII needs no normalization or further checks. */
const PLAIN = /^[\x20-\x7e]+$/;
const CONTROL = /\p{Cc}/u;
const LONE_SURROGATE = /\p{Cs}/u;

/** @throws ApiError `BAD_REQUEST`, also for the internal buckets of file parts, the Trash and levels. */
export function toBucket(text: string): string {
  const bucket = toStoredBucket(text);
  if (bucket === PARTS_BUCKET)
    throw new ApiError(
      'BAD_REQUEST',
      `The bucket "${PARTS_BUCKET}" holds the parts of files: read or write the files.`,
    );
  if (internalBucket(bucket)?.needs === null)
    throw new ApiError('BAD_REQUEST', `The bucket "${bucket}" is reserved for Ringleaf.`);
  if (bucket.startsWith(LEVEL_BUCKETS))
    throw new ApiError('BAD_REQUEST', `Buckets that start with "${LEVEL_BUCKETS}" are reserved for Ringleaf.`);
  return bucket;
}

/** Like `toBucket`, but allows all internal buckets, as backups need. @throws ApiError `BAD_REQUEST`. */
export function toStoredBucket(text: string): string {
  return toName(text, 'bucket', 1, BUCKET_BYTES_MAX);
}

/** @throws ApiError `BAD_REQUEST`. */
export function toKey(text: string): string {
  return toName(text, 'key', 1, KEY_BYTES_MAX);
}

/** The start of a key; may be empty. @throws ApiError `BAD_REQUEST`. */
export function toPrefix(text: string): string {
  return toName(text, 'prefix', 0, KEY_BYTES_MAX);
}

/** Trims a display name and normalizes it to NFC. */
export function normalizeName(text: string): string {
  return text.trim().normalize('NFC');
}

/** Validates the display name of a team or a device. */
export function isTitle(text: string, bytesMax: number): boolean {
  const bytes = Buffer.byteLength(text);
  return bytes >= 1 && bytes <= bytesMax && isWellFormed(text) && !CONTROL.test(text);
}

/** The error message for a name that fails `isTitle`. */
export function titleError(bytesMax: number): string {
  return `1 to ${bytesMax} bytes of UTF-8 without control characters`;
}

/** The error message for an invalid user name. */
export const PERSON_ERROR = `1 to ${PERSON_BYTES_MAX} bytes of UTF-8 on one line, without control or text direction characters`;

function toName(text: string, kind: string, bytesMin: number, bytesMax: number): string {
  if (text.length > bytesMax) throw lengthError(kind, bytesMin, bytesMax);
  if (PLAIN.test(text)) return text;
  if (!isWellFormed(text)) throw new ApiError('BAD_REQUEST', t.phrase('malformedName', { kind }));
  const name = text.normalize('NFC');
  const bytes = Buffer.byteLength(name);
  if (bytes < bytesMin || bytes > bytesMax) throw lengthError(kind, bytesMin, bytesMax);
  if (CONTROL.test(name)) throw new ApiError('BAD_REQUEST', t.phrase('controlCharacterInName', { kind }));
  return name;
}

function lengthError(kind: string, bytesMin: number, bytesMax: number): ApiError {
  return new ApiError('BAD_REQUEST', t.phrase('nameLength', { kind, min: String(bytesMin), max: String(bytesMax) }));
}

/** True if the text has no lone surrogate, and so survives a round trip through UTF-8. */
export function isWellFormed(text: string): boolean {
  return !LONE_SURROGATE.test(text);
}
