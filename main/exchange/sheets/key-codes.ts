/**
 * An export with titles writes a code for each key that people should not read, such as one with an earlier title. The
 * code contains the key, so an import needs no lookup. A checksum distinguishes it from a key that begins alike.
 */
import { createHash } from 'node:crypto';

const PREFIX = 'id:';
const CHECKSUM_CHARS = 6;

export function codeOfKey(key: string): string {
  const checksum = createHash('sha256').update(key).digest('base64url').slice(0, CHECKSUM_CHARS);
  return PREFIX + checksum + Buffer.from(key).toString('base64url');
}

/** Returns `undefined` unless the text is a result of `codeOfKey`. */
export function keyOfCode(text: string): string | undefined {
  if (!text.startsWith(PREFIX)) return undefined;
  const key = Buffer.from(text.slice(PREFIX.length + CHECKSUM_CHARS), 'base64url').toString();
  return codeOfKey(key) === text ? key : undefined;
}
