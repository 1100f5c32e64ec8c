/** The hashes of files and fields in a base. Each field is the hash of its name and of its value, and a space ends it. */
import { createHash, type Hash } from 'node:crypto';
import { essenceOf } from '../../shared/content-type.ts';

/** Hashes of values, by the hash of their field's name. */
export type FieldHashes = ReadonlyMap<string, string>;

/** 36 bits. A value is only compared with the same field's earlier value. */
export const HASH_CHARS = 6;
/** The columns of the widest spreadsheet. Further fields have no base. */
const FIELDS_MAX = 16_384;
/** 96 bits. */
const FILE_HASH_CHARS = 16;

/** Add the file's bytes to the result, and pass it to `endFileHash`. */
export function beginFileHash(contentType: string): Hash {
  return createHash('sha256').update(`${essenceOf(contentType)}\n`);
}

export function endFileHash(hash: Hash): string {
  return hash.digest('base64url').slice(0, FILE_HASH_CHARS);
}

export function fieldHash(text: string): string {
  return createHash('sha256').update(text).digest('base64url').slice(0, HASH_CHARS);
}

export function encodeFields(fields: FieldHashes): string {
  return [...fields]
    .slice(-FIELDS_MAX)
    .map(([name, value]) => `${name}${value} `)
    .join('');
}

export function decodeFields(text = ''): FieldHashes {
  const fields = text.split(' ').slice(0, -1);
  return new Map(fields.map((field) => [field.slice(0, HASH_CHARS), field.slice(HASH_CHARS)]));
}
