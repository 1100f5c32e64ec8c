/**
 * The layout of the database keys. The first byte names the row family.
 *
 *   o partition:2 leaf:1 position:16 bucket \0 key      an object and its clock hash
 *   p database key \0 chunk:1                           a chunk of that key's object (`chunked-objects.ts`)
 *   f name                                              a part file in use (`parts/file-rows.ts`)
 *   i bucket \0 key                                     the index row: a summary without the value
 *   c bucket \0 key                                     a copy of the index row while the key has siblings
 *   a bucket \0 key                                     marks a live key of some buckets (`rows/key-indexes.ts`)
 *   t bucket \0 key                                     marks a key that may have a record in the Trash
 *   b bucket \0 key                                     marks a key that may hold a file
 *   h target \0 bucket \0 key                           a hint for an offline member
 *   w bucket \0 key                                     the list of earlier versions, oldest first
 *   v bucket \0 key \0 slot:2                           one earlier version; slots are reused
 *   d bucket \0 key                                     marks a key that has only tombstones
 *   l partition:2 bucket \0 leaf:1                      a Merkle leaf of a bucket
 *   q sequence:6                                        a row of the change log (`rows/change-rows.ts`)
 *   r bucket \0 key \0 sequence:6                       marks a row of the change log that names the key
 *   m name                                              metadata of the engine
 *   s name                                              metadata of the store
 *
 * LevelDB sorts by bytes and UTF-8 preserves code point order, so each bucket, prefix, partition and leaf is one
 * contiguous range. Names and keys cannot contain control characters, so `\0` terminates them and the ranges of two
 * buckets never overlap. Numbers are big-endian so that they sort numerically.
 */
import type { LeafSpan } from '../../p2p/ports.ts';
import type { BucketName, KeyRef, MemberId, PartitionId } from '../../p2p/types.ts';

/** A half-open range of keys. */
export interface KeyRange {
  readonly gte: Buffer;
  readonly lt: Buffer;
}

const OBJECT_HEADER_BYTES = 20;
const POSITION_BYTES = 16;
const LEAF_ROW_HEADER_BYTES = 3;
const SLOT_BYTES = 2;
export const SEQUENCE_BYTES = 6;

export function objectKey(ref: KeyRef): Buffer {
  const key = Buffer.allocUnsafe(OBJECT_HEADER_BYTES + Buffer.byteLength(ref.id));
  key[0] = 0x6f;
  key.writeUInt16BE(ref.partition, 1);
  key[3] = ref.leaf;
  key.set(ref.position, 4);
  key.write(ref.id, OBJECT_HEADER_BYTES);
  return key;
}

export function parseObjectKey(key: Buffer): KeyRef | undefined {
  if (key.length < OBJECT_HEADER_BYTES) return undefined;
  const id = key.toString('utf8', OBJECT_HEADER_BYTES);
  const name = splitId(id);
  if (name === undefined) return undefined;
  const position = Uint8Array.prototype.slice.call(key, 4, 4 + POSITION_BYTES);
  return { ...name, position: new Uint8Array(position), partition: key.readUInt16BE(1), leaf: key[3] ?? 0, id };
}

export function partitionRange(partition: PartitionId): KeyRange {
  return prefixRange(partitionPrefix('o', partition));
}

export function leavesRange(partition: PartitionId, { first, last }: LeafSpan): KeyRange {
  return { gte: partitionPrefix('o', partition, first), lt: prefixRange(partitionPrefix('o', partition, last)).lt };
}

export function leafRowKey(partition: PartitionId, bucket: BucketName, leaf: number): Buffer {
  const key = Buffer.allocUnsafe(LEAF_ROW_HEADER_BYTES + Buffer.byteLength(bucket) + 2);
  key[0] = 0x6c;
  key.writeUInt16BE(partition, 1);
  key.write(bucket, LEAF_ROW_HEADER_BYTES);
  key.writeUInt16BE(leaf, key.length - 2);
  return key;
}

/** Parses a key from `leafRowsRange`. */
export function parseLeafRowKey(key: Buffer): { readonly bucket: BucketName; readonly leaf: number } | undefined {
  const end = key.length - 2;
  if (end < LEAF_ROW_HEADER_BYTES || key[end] !== 0) return undefined;
  return { bucket: key.toString('utf8', LEAF_ROW_HEADER_BYTES, end), leaf: key[end + 1] ?? 0 };
}

export function leafRowsRange(partition: PartitionId): KeyRange {
  return prefixRange(partitionPrefix('l', partition));
}

export const indexKey = (id: string): Buffer => Buffer.from(`i${id}`);
export const liveKey = (id: string): Buffer => Buffer.from(`a${id}`);
export const trashKey = (id: string): Buffer => Buffer.from(`t${id}`);
export const fileMarkKey = (id: string): Buffer => Buffer.from(`b${id}`);
export const deletionKey = (id: string): Buffer => Buffer.from(`d${id}`);
export const conflictKey = (id: string): Buffer => Buffer.from(`c${id}`);

/** The index rows (`i`), conflict rows (`c`) or marks (`a`, `t`, `b`) of a bucket whose keys start with `prefix`. */
export function rowsRange(family: 'i' | 'c' | 'a' | 't' | 'b', bucket: string, prefix: string): KeyRange {
  return prefixRange(Buffer.from(`${family}${bucket}\0${prefix}`));
}

/** The index rows of all buckets whose names begin with `prefix`. */
export function bucketsRange(prefix: string): KeyRange {
  return prefixRange(Buffer.from(`i${prefix}`));
}

export function familyRange(family: 'i' | 'c' | 'd' | 'o' | 'p' | 'h' | 'w' | 'l' | 'f' | 't' | 'b'): KeyRange {
  return prefixRange(Buffer.from(family));
}

/** Whether an inclusive key range can contain objects, hints or their chunks. */
export function mayHaveObjects({ from, to }: { readonly from: Buffer; readonly to: Buffer }): boolean {
  return (['h', 'o', 'p'] as const)
    .map(familyRange)
    .some(({ gte, lt }) => from.compare(lt) < 0 && to.compare(gte) >= 0);
}

/** Parses a key of the families `i`, `c`, `d` and `w`. */
export function parseRowKey(key: Buffer): { readonly bucket: string; readonly key: string } | undefined {
  return splitId(key.toString('utf8', 1));
}

export function hintKey(target: MemberId, id: string): Buffer {
  return Buffer.from(`h${target}\0${id}`);
}

export function hintsRange(target: MemberId): KeyRange {
  return prefixRange(Buffer.from(`h${target}\0`));
}

/** Returns the target member of a hint's key. */
export function hintTargetOf(key: Buffer): MemberId {
  const end = key.indexOf(0);
  return key.toString('utf8', 1, end < 0 ? key.length : end);
}

export const marksKey = (id: string): Buffer => Buffer.from(`w${id}`);

export function versionKey(id: string, slot: number): Buffer {
  const length = 2 + Buffer.byteLength(id);
  const key = Buffer.alloc(length + SLOT_BYTES);
  key.write('v');
  key.write(id, 1);
  key.writeUInt16BE(slot, length);
  return key;
}

export function chunkKey(key: Buffer, part: number): Buffer {
  return Buffer.concat([Buffer.from('p'), key, Buffer.of(0, part)]);
}

export function parseChunkKey(key: Buffer): { readonly owner: Buffer; readonly part: number } {
  return { owner: key.subarray(1, -2), part: key.at(-1) ?? 0 };
}

/** The chunks of all objects in a leaf. */
export function chunksRange(partition: PartitionId, leaf: number): KeyRange {
  return prefixRange(Buffer.concat([Buffer.from('p'), partitionPrefix('o', partition, leaf)]));
}

export const hintChunksRange = (): KeyRange => prefixRange(Buffer.from('ph'));
export const isHintKey = (key: Buffer): boolean => key[0] === 0x68;

export const fileKey = (name: string): Buffer => Buffer.from(`f${name}`);
export const filesRange = (prefix: string): KeyRange => prefixRange(fileKey(prefix));

export const changeKey = (sequence: number): Buffer => withSequence('q', sequence);
export const keyChangeKey = (id: string, sequence: number): Buffer => withSequence(`r${id}\0`, sequence);
export const keyChangesRange = (id: string): KeyRange => prefixRange(Buffer.from(`r${id}\0`));
/** The families `q` and `r`. */
export const changeLogRange = (): KeyRange => ({ gte: Buffer.from('q'), lt: Buffer.from('s') });
export const sequenceOf = (key: Buffer): number => key.readUIntBE(key.length - SEQUENCE_BYTES, SEQUENCE_BYTES);

function withSequence(prefix: string, sequence: number): Buffer {
  const key = Buffer.allocUnsafe(Buffer.byteLength(prefix) + SEQUENCE_BYTES);
  key.writeUIntBE(sequence, key.write(prefix), SEQUENCE_BYTES);
  return key;
}

export const metaKey = (name: string): Buffer => Buffer.from(`m${name}`);
export const metaRange = (prefix: string): KeyRange => prefixRange(Buffer.from(`m${prefix}`));
export const systemKey = (name: string): Buffer => Buffer.from(`s${name}`);
export const SCHEMA_KEY = systemKey('schema');
export const KEY_CHECK_KEY = systemKey('key-check');

export function startAfter(range: KeyRange, after: Buffer | undefined): KeyRange {
  if (after === undefined || Buffer.compare(after, range.gte) < 0) return range;
  return { gte: justAfter(after), lt: range.lt };
}

/** The smallest key greater than `key`. */
export function justAfter(key: Buffer): Buffer {
  return Buffer.concat([key, Buffer.alloc(1)]);
}

/**
 * The range of all keys that start with `prefix`. The upper bound is the prefix with its last byte incremented, after
 * dropping trailing 0xff bytes. The family letter is never 0xff.
 */
export function prefixRange(prefix: Buffer): KeyRange {
  let length = prefix.length;
  while (length > 0 && prefix[length - 1] === 0xff) length -= 1;
  const end = Buffer.from(prefix.subarray(0, length));
  end[length - 1] = (end[length - 1] ?? 0) + 1;
  return { gte: prefix, lt: end };
}

/** The key prefix of a partition, or of one of its leaves. */
export function partitionPrefix(family: 'o' | 'l', partition: PartitionId, leaf?: number): Buffer {
  const key = Buffer.allocUnsafe(leaf === undefined ? 3 : 4);
  key.write(family);
  key.writeUInt16BE(partition, 1);
  if (leaf !== undefined) key[3] = leaf;
  return key;
}

function splitId(id: string): { readonly bucket: string; readonly key: string } | undefined {
  const end = id.indexOf('\0');
  return end < 0 ? undefined : { bucket: id.slice(0, end), key: id.slice(end + 1) };
}
