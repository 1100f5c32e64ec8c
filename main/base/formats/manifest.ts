/**
 * A file's manifest lists its parts with their hashes. It is the value of the file's key, so a file has versions,
 * siblings and a history like any value, and exists once its manifest does.
 *
 *     format 1   mark 7 │ 1 │ id 16 │ size 6 │ part size 4 │ type length 2 │ type │ each part: SHA-256
 *     format 2   mark 7 │ 2 │ id 16 │ size 6 │ type length 2 │ type │ each part: generation 16, place 4, size 3, SHA-256
 *
 * Format 1 has parts of equal size. Format 2 has parts that are cut by content and shared among a file's versions.
 *
 * The manifest's content type encodes the file's size and type, so listings need not read it. The mark is invalid
 * UTF-8, so no release treats a manifest as text, edits it or merges it.
 */
import { CONTENT_TYPE_BYTES_MAX, VALUE_BYTES_MAX } from '../../../p2p/bounds.ts';
import type { Sibling } from '../../contract/index.ts';

export const FILE_BYTES_MAX = 2 * 1024 * 1024 * 1024;
/** The size of a part in format 1, and the unit in which HTTP uploads resume and windows read. */
export const PART_BYTES = 512 * 1024;
export const MANIFEST_HASH_BYTES = 32;

export interface FileFacts {
  /** 16 bytes in base64url. It is part of the keys of the file's parts. In format 2, a file's versions share it. */
  readonly id: string;
  readonly size: number;
  /** Content type of the file itself. */
  readonly contentType: string;
}

/** A part as it is stored in the parts bucket. */
export interface StoredPart {
  readonly key: string;
  readonly size: number;
  readonly hash: Buffer;
}

export interface Part extends StoredPart {
  /** The position of the part's first byte in this version. */
  readonly offset: number;
}

export interface Manifest extends FileFacts {
  readonly format: 1 | 2;
  readonly parts: readonly Part[];
}

/** The components of a part's key. */
export interface PartName {
  readonly id: string;
  /** Identifies the upload that wrote the part. Format 1 has no generations. */
  readonly generation?: string | undefined;
  /** The part's index in format 1. In format 2, its offset in the upload that wrote it. */
  readonly place: number;
  readonly hash: Buffer;
}

const MARK = Buffer.from([0x89, 0x52, 0x4c, 0x46, 0x0d, 0x0a, 0x1a]);
const ID_BYTES = 16;
const SIZE_BYTES = 6;
const PART_SIZE_BYTES = 4;
const TYPE_LENGTH_BYTES = 2;
const PLACE_BYTES = 4;
const CHUNK_SIZE_BYTES = 3;
const CHUNK_BYTES = ID_BYTES + PLACE_BYTES + CHUNK_SIZE_BYTES + MANIFEST_HASH_BYTES;
const PART_KEY = /^(?:part\/([\w-]{22})\/(\d{5})|chunk\/([\w-]{22})\/([\w-]{22})\/(\d{10}))\/([\w-]{43})$/;

const FILE_TYPE = 'application/vnd.ringleaf.file';
const STORED_TYPE = /^application\/vnd\.ringleaf\.file;id=([\w-]{22});size=(\d{1,10});type=([\w.!~*'()%-]+)$/;
const PRINTABLE = /^[\x20-\x7e]{1,255}$/;
const UNKNOWN_TYPE = 'application/octet-stream';

/** Format 2 has its own prefix, because earlier releases delete `part/ID/*` if they cannot read the manifest. */
export function partKey({ id, generation, place, hash }: PartName): string {
  const name = hash.toString('base64url');
  return generation === undefined
    ? `part/${id}/${String(place).padStart(5, '0')}/${name}`
    : `chunk/${id}/${generation}/${String(place).padStart(10, '0')}/${name}`;
}

/** Returns `undefined` if `key` is not the key of a part. */
export function partNameOf(key: string): PartName | undefined {
  const [, plainId, index, id = plainId, generation, place = index, hash] = PART_KEY.exec(key) ?? [];
  if (id === undefined || hash === undefined) return undefined;
  return { id, generation, place: Number(place), hash: Buffer.from(hash, 'base64url') };
}

/** Builds the manifest of a file that consists of `stored`, in this order. */
export function manifestWith(
  { format, id, contentType }: Pick<Manifest, 'format' | 'id' | 'contentType'>,
  stored: readonly StoredPart[],
): Manifest {
  let end = 0;
  const parts = stored.map(({ key, size, hash }) => ({ key, size, hash, offset: (end += size) - size }));
  return { format, id, size: end, contentType, parts };
}

/** Returns the index of the part that contains the byte at `offset`, or the number of parts if there is none. */
export function partIndexAt({ parts }: Manifest, offset: number): number {
  const index = parts.findIndex((part) => offset < part.offset + part.size);
  return index < 0 ? parts.length : index;
}

/** The parts' keys are not stored. Decoding derives them from `id`. */
export function encodeManifest({ format, id, size, contentType, parts }: Manifest): Buffer {
  const first = parts[0]?.size ?? 0;
  const partBytes = parts.length > 1 ? first : Math.max(first, PART_BYTES);
  return Buffer.concat([
    MARK,
    uint(format, 1),
    Buffer.from(id, 'base64url'),
    uint(size, SIZE_BYTES),
    ...(format === 1 ? [uint(partBytes, PART_SIZE_BYTES)] : []),
    uint(contentType.length, TYPE_LENGTH_BYTES),
    Buffer.from(contentType, 'latin1'),
    ...parts.flatMap((part) => (format === 1 ? part.hash : encodeChunk(part))),
  ]);
}

function encodeChunk({ key, size, hash }: Part): readonly Buffer[] {
  const name = partNameOf(key);
  if (name?.generation === undefined) throw new RangeError(`${key} is not a part of format 2.`);
  return [Buffer.from(name.generation, 'base64url'), uint(name.place, PLACE_BYTES), uint(size, CHUNK_SIZE_BYTES), hash];
}

function uint(value: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  bytes.writeUIntBE(value, 0, length);
  return bytes;
}

/** Whether a value of this type may be a manifest. */
export function isFileType(storedType: string): boolean {
  return storedType.startsWith(FILE_TYPE);
}

/** Returns `undefined` unless both the type and the bytes are those of a valid manifest. */
export function decodeManifest(value: Uint8Array, storedType: string): Manifest | undefined {
  if (!isFileType(storedType)) return undefined;
  const bytes = Buffer.from(value.buffer, value.byteOffset, value.byteLength);
  const format = bytes[MARK.length];
  if ((format !== 1 && format !== 2) || !bytes.subarray(0, MARK.length).equals(MARK)) return undefined;
  let at = MARK.length + 1;
  const typeAt = at + ID_BYTES + SIZE_BYTES + (format === 1 ? PART_SIZE_BYTES : 0) + TYPE_LENGTH_BYTES;
  if (bytes.length < typeAt) return undefined;
  const id = bytes.toString('base64url', at, (at += ID_BYTES));
  const size = bytes.readUIntBE(at, SIZE_BYTES);
  const listAt = typeAt + bytes.readUInt16BE(typeAt - TYPE_LENGTH_BYTES);
  const contentType = bytes.toString('latin1', typeAt, listAt);
  if (size > FILE_BYTES_MAX || listAt > bytes.length || !PRINTABLE.test(contentType)) return undefined;
  const list = bytes.subarray(listAt);
  const stored =
    format === 1 ? decodeEqualParts(id, list, size, bytes.readUInt32BE(at + SIZE_BYTES)) : decodeChunks(id, list);
  if (stored?.every((part) => part.size >= 1 && part.size <= VALUE_BYTES_MAX) !== true) return undefined;
  const manifest = manifestWith({ format, id, contentType }, stored);
  return manifest.size === size ? manifest : undefined;
}

function decodeEqualParts(
  id: string,
  list: Buffer,
  size: number,
  partBytes: number,
): readonly StoredPart[] | undefined {
  if (partBytes > VALUE_BYTES_MAX || list.length !== MANIFEST_HASH_BYTES * Math.ceil(size / partBytes))
    return undefined;
  return Array.from({ length: list.length / MANIFEST_HASH_BYTES }, (_, place) => {
    const hash = list.subarray(place * MANIFEST_HASH_BYTES, (place + 1) * MANIFEST_HASH_BYTES);
    return { key: partKey({ id, place, hash }), size: Math.min(partBytes, size - place * partBytes), hash };
  });
}

function decodeChunks(id: string, list: Buffer): readonly StoredPart[] | undefined {
  if (list.length % CHUNK_BYTES !== 0) return undefined;
  return Array.from({ length: list.length / CHUNK_BYTES }, (_, index) => {
    let at = index * CHUNK_BYTES;
    const generation = list.toString('base64url', at, (at += ID_BYTES));
    const place = list.readUInt32BE(at);
    const size = list.readUIntBE((at += PLACE_BYTES), CHUNK_SIZE_BYTES);
    const hash = list.subarray((at += CHUNK_SIZE_BYTES), at + MANIFEST_HASH_BYTES);
    return { key: partKey({ id, generation, place, hash }), size, hash };
  });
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

/** Decodes the manifests among some versions, and skips all other values. */
export function manifestsIn(
  versions: readonly { readonly value: Uint8Array | undefined; readonly contentType: string }[],
): readonly Manifest[] {
  return versions.flatMap(({ value, contentType }) => (value && decodeManifest(value, contentType)) ?? []);
}
