/** Converts values losslessly between bytes and JSON strings. */
import { isUtf8 } from 'node:buffer';
import { VALUE_BYTES_MAX } from '../../../p2p/bounds.ts';
import type { ReadSibling } from '../../../p2p/index.ts';
import { writeTraits } from '../../../p2p/write-id.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { Encoding } from '../../contract/index.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import { hashOfBytes } from './content-hash.ts';
import { decodeManifest } from './manifest.ts';
import { isWellFormed } from './names.ts';
import { canonical, parseLossless } from '../../shared/merge/json-value.ts';
import type { Version } from '../../shared/merge/versions.ts';
import { t } from '../../shared/messages/errors.ts';

export { MOVED_TYPE } from '../../../p2p/buckets.ts';

const PADDED_GROUP = /^[A-Za-z0-9+/]{2}[A-Za-z0-9+/=]=$/;
const CONTENT_TYPE = /^[\x20-\x7e]{1,255}$/;

export const DEFAULT_CONTENT_TYPE = 'application/octet-stream';

/** Encodes valid UTF-8 as text, and anything else as base64. */
export function encodeValue(bytes: Uint8Array): { readonly value: string; readonly encoding: Encoding } {
  const buffer = Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const encoding = isUtf8(bytes) ? 'utf8' : 'base64';
  return { value: buffer.toString(encoding), encoding };
}

/** The text of a value whose content type is JSON. */
export function jsonOf({ value: bytes, contentType }: Pick<ReadSibling, 'value' | 'contentType'>): string | undefined {
  if (bytes === undefined || !isJsonType(contentType)) return undefined;
  const { value, encoding } = encodeValue(bytes);
  return encoding === 'utf8' ? value : undefined;
}

/** A stored version in the form that the merge code takes. Only text can be merged, so other bytes are omitted. */
export function mergeVersionOf({
  dot,
  value,
  contentType,
  writeId,
}: Pick<ReadSibling, 'dot' | 'value' | 'contentType' | 'writeId'>): Version {
  const { isImported } = writeTraits({ writeId });
  const known = { dot, contentType, deleted: value === undefined, ...(isImported && { isImported }) };
  if (value === undefined) return { ...known, value: null, encoding: 'utf8' };
  return isUtf8(value) ? { ...known, ...encodeValue(value) } : { ...known, value: '', encoding: 'base64' };
}

/** @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`. */
export function decodeValue(value: string, encoding: Encoding, bytesMax = VALUE_BYTES_MAX): Uint8Array {
  const charsMax = encoding === 'utf8' ? bytesMax : Math.ceil(bytesMax / 3) * 4;
  if (value.length > charsMax) throw tooLarge('value', bytesMax);
  const bytes = encoding === 'utf8' ? fromText(value) : fromBase64(value);
  if (bytes.length > bytesMax) throw tooLarge('value', bytesMax);
  return bytes;
}

/** @throws ApiError `BAD_REQUEST`. */
export function toContentType(text: string): string {
  if (CONTENT_TYPE.test(text)) return text;
  throw new ApiError('BAD_REQUEST', t.phrase('invalidContentType'));
}

export function tooLarge(kind = 'value', bytesMax = VALUE_BYTES_MAX): ApiError {
  return new ApiError('VALUE_TOO_LARGE', t.phrase('tooLarge', { kind, max: String(bytesMax) }));
}

function fromText(value: string): Uint8Array {
  if (!isWellFormed(value)) throw new ApiError('BAD_REQUEST', t.phrase('malformedValue'));
  return Buffer.from(value, 'utf8');
}

/** Node skips invalid characters. Encoding the result again detects them faster than a regular expression does. */
function fromBase64(value: string): Uint8Array {
  const bytes = Buffer.from(value, 'base64');
  const again = bytes.toString('base64');
  // The unused bits of the last group may have any value.
  const isValid =
    again === value ||
    (again.length === value.length && again.slice(0, -4) === value.slice(0, -4) && PADDED_GROUP.test(value.slice(-4)));
  if (!isValid) throw new ApiError('BAD_REQUEST', 'The value is not base64.');
  return bytes;
}

/** Whether both versions have a value, with the same bytes. */
export function hasSameValue(a: Pick<ReadSibling, 'value'>, b: Pick<ReadSibling, 'value'>): boolean {
  return a.value !== undefined && b.value !== undefined && Buffer.compare(a.value, b.value) === 0;
}

/** Hashes a version's bytes. A large file counts by its parts, because its manifest also names its upload. */
export function hashOfValue({
  value = new Uint8Array(),
  contentType,
}: Pick<ReadSibling, 'value' | 'contentType'>): string {
  const parts = decodeManifest(value, contentType)?.parts;
  return hashOfBytes(parts === undefined ? value : Buffer.concat(parts.map(({ hash }) => hash)));
}

/** Like `hashOfValue`, but equal JSON values have one hash, whatever their white space, key order and notation. */
export function hashOfCanonical(content: Pick<ReadSibling, 'value' | 'contentType'>): string {
  const text = jsonOf(content);
  const json = text === undefined ? undefined : parseLossless(text);
  return json === undefined ? hashOfValue(content) : hashOfBytes(Buffer.from(canonical(json)));
}

/** Returns `undefined` for a deletion, and for bytes that are not UTF-8. */
export function utf8TextOf({ value }: Pick<ReadSibling, 'value'>): string | undefined {
  const encoded = value && encodeValue(value);
  return encoded?.encoding === 'utf8' ? encoded.value : undefined;
}
