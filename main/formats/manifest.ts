/**
 * A file's manifest lists its parts with their hashes. It is the value of the file's key, so a file has versions,
 * siblings and a history like any value, and exists once its manifest does.
 *
 *     mark 8 │ id 16 │ size 6 │ part size 4 │ type length 2 │ type │ SHA-256 of each part
 *
 * The manifest's content type encodes the file's size and type, so listings need not read it. The mark is invalid
 * UTF-8, so no release treats a manifest as text, edits it or merges it.
 */
import { CONTENT_TYPE_BYTES_MAX, VALUE_BYTES_MAX } from '../../p2p/bounds.ts';
import type { Sibling } from '../contract/index.ts';

export const FILE_BYTES_MAX = 2 * 1024 * 1024 * 1024;
/** Half the value limit. Encrypting, hashing and storing one part blocks a member for a few milliseconds. */
export const PART_BYTES = 512 * 1024;
export const HASH_BYTES = 32;

export interface FileFacts {
  /** 16 bytes in base64url. It is part of the keys of the file's parts. */
  readonly id: string;
  readonly size: number;
  /** Content type of the file itself. */
  readonly contentType: string;
}

export interface Manifest extends FileFacts {
  /** Size of each part but the last. */
  readonly partBytes: number;
  readonly hashes: readonly Buffer[];
}

const MARK = Buffer.from([0x89, 0x52, 0x4c, 0x46, 0x0d, 0x0a, 0x1a, 0x01]);
const ID_BYTES = 16;
const SIZE_BYTES = 6;
const PART_SIZE_BYTES = 4;
const TYPE_LENGTH_BYTES = 2;
const FIXED_BYTES = MARK.length + ID_BYTES + SIZE_BYTES + PART_SIZE_BYTES + TYPE_LENGTH_BYTES;

const FILE_TYPE = 'application/vnd.ringleaf.file';
const STORED_TYPE = /^application\/vnd\.ringleaf\.file;id=([\w-]{22});size=(\d{1,10});type=([\w.!~*'()%-]+)$/;
const PRINTABLE = /^[\x20-\x7e]{1,255}$/;
const UNKNOWN_TYPE = 'application/octet-stream';

export function encodeManifest({ id, size, partBytes, contentType, hashes }: Manifest): Buffer {
  const fixed = Buffer.alloc(FIXED_BYTES);
  let at = MARK.copy(fixed);
  at += Buffer.from(id, 'base64url').copy(fixed, at);
  at = fixed.writeUIntBE(size, at, SIZE_BYTES);
  at = fixed.writeUInt32BE(partBytes, at);
  fixed.writeUInt16BE(contentType.length, at);
  return Buffer.concat([fixed, Buffer.from(contentType, 'latin1'), ...hashes]);
}

/** Whether a value of this type may be a manifest. */
export function isFileType(storedType: string): boolean {
  return storedType.startsWith(FILE_TYPE);
}

/** Returns `undefined` unless both the type and the bytes are those of a valid manifest. */
export function decodeManifest(value: Uint8Array, storedType: string): Manifest | undefined {
  if (!isFileType(storedType)) return undefined;
  const bytes = Buffer.from(value.buffer, value.byteOffset, value.byteLength);
  if (bytes.length < FIXED_BYTES || !bytes.subarray(0, MARK.length).equals(MARK)) return undefined;
  let at = MARK.length;
  const id = bytes.toString('base64url', at, (at += ID_BYTES));
  const size = bytes.readUIntBE(at, SIZE_BYTES);
  const partBytes = bytes.readUInt32BE((at += SIZE_BYTES));
  const typeLength = bytes.readUInt16BE((at += PART_SIZE_BYTES));
  const contentType = bytes.toString('latin1', (at += TYPE_LENGTH_BYTES), (at += typeLength));
  const isSound =
    size <= FILE_BYTES_MAX && partBytes >= 1 && partBytes <= VALUE_BYTES_MAX && PRINTABLE.test(contentType);
  if (!isSound || bytes.length - at !== HASH_BYTES * Math.ceil(size / partBytes)) return undefined;
  const hashes = Array.from({ length: (bytes.length - at) / HASH_BYTES }, (_, part) =>
    bytes.subarray(at + part * HASH_BYTES, at + (part + 1) * HASH_BYTES),
  );
  return { id, size, contentType, partBytes, hashes };
}

/**
 * Builds a manifest's content type. If the file's type is too long, its parameters are dropped, or it is left to the
 * manifest.
 */
export function storedTypeOf({ id, size, contentType }: FileFacts): string {
  const types = [contentType, contentType.split(';')[0]?.trim() ?? '', UNKNOWN_TYPE];
  const stored = types.map((type) => `${FILE_TYPE};id=${id};size=${size};type=${encodeURIComponent(type)}`);
  return stored.find((type) => type.length <= CONTENT_TYPE_BYTES_MAX) ?? FILE_TYPE;
}

/** Reads a file's id, size and type from its manifest's content type; `undefined` for other values. */
export function fileFactsOf(storedType: string): FileFacts | undefined {
  const [, id, size, type] = STORED_TYPE.exec(storedType) ?? [];
  if (id === undefined || size === undefined || type === undefined) return undefined;
  return { id, size: Number(size), contentType: typeIn(type) };
}

function typeIn(encoded: string): string {
  try {
    const type = decodeURIComponent(encoded);
    return PRINTABLE.test(type) ? type : UNKNOWN_TYPE;
  } catch {
    return UNKNOWN_TYPE;
  }
}

/** Decodes a version's manifest; `undefined` if the version is not a file. */
export function manifestOf({ value, encoding, contentType }: Sibling): Manifest | undefined {
  return value === null || encoding !== 'base64' || !isFileType(contentType)
    ? undefined
    : decodeManifest(Buffer.from(value, 'base64'), contentType);
}
