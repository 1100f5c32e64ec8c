/**
 * The payload formats inside the checksum envelope.
 *
 *   object    hash length:1, clock hash, object (the hash comes first, so that leaves need no decoder)
 *             or 128 + hash length:1, clock hash, chunk manifest (`chunked-objects.ts`)
 *             or 64 + hash length:1, clock hash, pointer to a part file (`pointer.ts`)
 *   hint      partition:2 leaf:1 position:16, object; with 128 + leaf a chunk manifest instead, with 64 + leaf a pointer
 *   marks     count, then for each earlier version, oldest first: actor, counter, keptAt, slot
 *   deletion  the wall-clock time in milliseconds since which the key has only tombstones, and one more byte if the
 *             deletion was emptied from the Trash.
 *   summary   the fields of KeySummary in order; see `encodeSummary`
 */
import type { KeySummary } from '../../p2p/ports.ts';
import type { VersionMark } from '../../p2p/causality/retention.ts';
import type { KeyRef } from '../../p2p/types.ts';
import { ByteReader } from '../../p2p/bytes/byte-reader.ts';
import { ByteWriter } from '../../p2p/bytes/byte-writer.ts';
import { CRC_BYTES } from '../base/envelope.ts';
import { isHintKey, parseRowKey } from '../base/keyspace.ts';
import { decodePointer, encodePointer, type Pointer } from './pointer.ts';

const TEXT_MAX_BYTES = 65_536;
const HASH_MAX_BYTES = 63;
const IS_CHUNKED = 0x80;
const IS_IN_FILE = 0x40;
const FLAGS = IS_CHUNKED | IS_IN_FILE;
const SLOTS_MAX = 65_535;
const HINT_HEADER_BYTES = 19;

export function objectPrefix(hash: Uint8Array, isChunked = false): Buffer {
  if (hash.length > HASH_MAX_BYTES) throw new RangeError(`invalid hash length: ${hash.length}`);
  const prefix = Buffer.allocUnsafe(1 + hash.length);
  prefix[0] = hash.length | (isChunked ? IS_CHUNKED : 0);
  prefix.set(hash, 1);
  return prefix;
}

/** Returns the object's bytes, or its manifest if it is chunked. */
export function payloadObjectBytes(payload: Buffer): Uint8Array {
  return asUint8Array(payload.subarray(1 + hashLength(payload)));
}

export function payloadHash(payload: Buffer): Uint8Array {
  return asUint8Array(payload.subarray(1, 1 + hashLength(payload)));
}

/** Returns the chunk manifest, or `undefined` if the object is stored whole. */
export function payloadManifest(payload: Buffer): Uint8Array | undefined {
  return ((payload[0] ?? 0) & IS_CHUNKED) === 0 ? undefined : payloadObjectBytes(payload);
}

function hashLength(payload: Buffer): number {
  return (payload[0] ?? 0) & ~FLAGS;
}

export function hintPrefix(ref: KeyRef, isChunked = false): Buffer {
  const prefix = Buffer.allocUnsafe(HINT_HEADER_BYTES);
  prefix.writeUInt16BE(ref.partition, 0);
  prefix[2] = ref.leaf | (isChunked ? IS_CHUNKED : 0);
  prefix.set(ref.position, 3);
  return prefix;
}

/** Returns the hinted object's bytes, or its manifest if it is chunked. */
export function hintObject(payload: Buffer): Uint8Array {
  return asUint8Array(payload.subarray(HINT_HEADER_BYTES));
}

export function hintManifestOf(payload: Buffer): Uint8Array | undefined {
  return ((payload[2] ?? 0) & IS_CHUNKED) === 0 ? undefined : hintObject(payload);
}

/** The position of the byte with the flags in an object's or a hint's row. */
const flagsAt = (key: Buffer): number => (isHintKey(key) ? 2 : 0);

/** Returns the pointer of an object's or a hint's row, or `undefined` if LevelDB holds the object. */
export function pointerIn(key: Buffer, payload: Buffer): Pointer | undefined {
  return ((payload[flagsAt(key)] ?? 0) & IS_IN_FILE) === 0 ? undefined : decodePointer(payload);
}

/** @param start The prefix of an object's or a hint's row, or the whole row. */
export function withPointer(key: Buffer, start: Buffer, pointer: Pointer): Buffer {
  const prefixBytes = isHintKey(key) ? HINT_HEADER_BYTES : 1 + hashLength(start);
  const payload = Buffer.concat([start.subarray(0, prefixBytes), encodePointer(pointer)]);
  payload[flagsAt(key)] = ((payload[flagsAt(key)] ?? 0) & ~FLAGS) | IS_IN_FILE;
  return payload;
}

/** Returns the object size, given the size of its hint row. */
export function hintBytes(sealedBytes: number): number {
  return Math.max(0, sealedBytes - CRC_BYTES - HINT_HEADER_BYTES);
}

/** `id` is the part of the hint's database key after the target. */
export function hintRef(id: string, payload: Buffer): KeyRef | undefined {
  const name = parseRowKey(Buffer.from(`h${id}`));
  if (name === undefined || payload.length < HINT_HEADER_BYTES) return undefined;
  const position = new Uint8Array(payload.subarray(3, HINT_HEADER_BYTES));
  return { ...name, position, partition: payload.readUInt16BE(0), leaf: (payload[2] ?? 0) & ~FLAGS, id };
}

export function encodeNotedAt(wallMs: number): Uint8Array {
  return new ByteWriter().f64(wallMs).finish();
}

export function decodeNotedAt(payload: Uint8Array): number {
  return new ByteReader(payload).f64();
}

export const isEmptiedNote = (payload: Uint8Array): boolean => payload.length > Float64Array.BYTES_PER_ELEMENT;
export const asEmptiedNote = (payload: Uint8Array): Uint8Array => Buffer.concat([payload, Buffer.of(1)]);

export function encodeSummary(summary: KeySummary): Uint8Array {
  return new ByteWriter()
    .varint(summary.live)
    .varint(summary.siblings)
    .text(summary.contentType)
    .varint(summary.size)
    .text(summary.writtenBy)
    .f64(summary.writtenAt)
    .bytes(summary.hash)
    .finish();
}

/** @throws MalformedError for bytes that `encodeSummary` did not write. */
export function decodeSummary(payload: Uint8Array): KeySummary {
  const reader = new ByteReader(payload);
  const summary = {
    live: reader.varint(),
    siblings: reader.varint(),
    contentType: reader.text(TEXT_MAX_BYTES),
    size: reader.varint(),
    writtenBy: reader.text(TEXT_MAX_BYTES),
    writtenAt: reader.f64(),
    hash: new Uint8Array(reader.bytes(HASH_MAX_BYTES)),
  };
  reader.end();
  return summary;
}

/** An earlier version and the slot that stores it. */
export interface SlotMark extends VersionMark {
  readonly slot: number;
}

export function encodeMarks(marks: readonly SlotMark[]): Uint8Array {
  const writer = new ByteWriter().varint(marks.length);
  for (const { dot, keptAt, slot } of marks) writer.text(dot.actor).varint(dot.counter).f64(keptAt).varint(slot);
  return writer.finish();
}

/** @throws MalformedError for bytes that `encodeMarks` did not write. */
export function decodeMarks(payload: Uint8Array): readonly SlotMark[] {
  const reader = new ByteReader(payload);
  const marks: SlotMark[] = [];
  for (let left = reader.varint(SLOTS_MAX); left > 0; left -= 1) {
    const dot = { actor: reader.text(TEXT_MAX_BYTES), counter: reader.varint() };
    marks.push({ dot, keptAt: reader.f64(), slot: reader.varint(SLOTS_MAX) });
  }
  reader.end();
  return marks;
}

/** Returns a plain `Uint8Array` view of a Buffer, as the port requires. */
export function asUint8Array(buffer: Buffer): Uint8Array {
  return new Uint8Array(buffer.buffer, buffer.byteOffset, buffer.length);
}
