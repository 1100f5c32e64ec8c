/**
 * A pointer stands in an object's or a hint's row in place of a large file part:
 *
 *     name of the part file:12 · length of the object:4 · crc32 of the object:4
 */
import { crc32 } from 'node:zlib';
import type { KeyRef } from '../../p2p/types.ts';
import { PARTS_BUCKET } from '../../p2p/buckets.ts';

/** A smaller object costs LevelDB less than a file of its own, with its two syncs, would. */
export const FILE_BYTES_MIN = 64 * 1024;
export const NAME_BYTES = 12;
const POINTER_BYTES = NAME_BYTES + 8;

export interface Pointer {
  /** `NAME_BYTES` in hex. Names are never reused. */
  readonly name: string;
  readonly length: number;
  readonly crc: number;
}

export function belongsInFile(ref: KeyRef, object: Uint8Array): boolean {
  return ref.bucket === PARTS_BUCKET && object.length >= FILE_BYTES_MIN;
}

/** Compares by length and checksum, without reading the file. */
export function pointsTo({ length, crc }: Pointer, object: Uint8Array): boolean {
  return object.length === length && crc32(object) === crc;
}

export function encodePointer({ name, length, crc }: Pointer): Buffer {
  const bytes = Buffer.alloc(POINTER_BYTES);
  bytes.write(name, 'hex');
  bytes.writeUInt32BE(length, NAME_BYTES);
  bytes.writeUInt32BE(crc, NAME_BYTES + 4);
  return bytes;
}

/** Decodes the pointer with which `row` ends. */
export function decodePointer(row: Buffer): Pointer {
  const bytes = row.subarray(-POINTER_BYTES);
  return {
    name: bytes.toString('hex', 0, NAME_BYTES),
    length: bytes.readUInt32BE(NAME_BYTES),
    crc: bytes.readUInt32BE(NAME_BYTES + 4),
  };
}
