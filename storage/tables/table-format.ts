/**
 * The parts of LevelDB's table format (leveldb, doc/table_format.md) that the checks need.
 *
 *     table   data block … filter block, metaindex block, index block, footer
 *     block   content, type:1 (0 plain, 1 Snappy), masked crc32c of both:4
 *     content entries, restart:4 …, restart count:4
 *     entry   shared key length, unshared key length, value length, key suffix, value
 *     footer  metaindex handle, index handle, zero padding to 40 bytes, magic:8
 *
 * A table is written sequentially, so each part starts where the previous one ends. This validates the footer, which
 * has no checksum, and the index.
 */
import { crc32c, unmasked } from './crc32c.ts';
import { snappyDecode } from './snappy.ts';
import { readVarint } from './varint.ts';

export const FOOTER_BYTES = 48;
export const TRAILER_BYTES = 5;
export const UNCOMPRESSED = 0;
const SNAPPY = 1;
const HANDLES_BYTES = 40;
export const MAGIC = Buffer.from('57fb808b247547db', 'hex');
/** A Snappy copy takes at least two bytes and yields at most 64, so a higher ratio is invalid. */
const SNAPPY_RATIO_MAX = 32;

/** The position of a block's content. The trailer follows it. */
export interface Handle {
  readonly offset: number;
  readonly size: number;
}

export interface Footer {
  readonly metaindex: Handle;
  readonly index: Handle;
}

export interface Entry {
  readonly key: Buffer;
  readonly value: Buffer;
}

export const blockEndOffset = ({ offset, size }: Handle): number => offset + size + TRAILER_BYTES;

/** Returns `undefined` if this is not a valid footer for a table of `size` bytes. */
export function readFooter(footer: Buffer, size: number): Footer | undefined {
  if (footer.length !== FOOTER_BYTES || !footer.subarray(HANDLES_BYTES).equals(MAGIC)) return undefined;
  const metaindex = readHandle(footer, 0);
  const index = metaindex && readHandle(footer, metaindex.end);
  if (metaindex === undefined || index === undefined || index.end > HANDLES_BYTES) return undefined;
  const isInPlace =
    blockEndOffset(metaindex.handle) === index.handle.offset && blockEndOffset(index.handle) === size - FOOTER_BYTES;
  return isInPlace ? { metaindex: metaindex.handle, index: index.handle } : undefined;
}

export function readHandle(
  bytes: Uint8Array,
  from: number,
): { readonly handle: Handle; readonly end: number } | undefined {
  const offset = readVarint(bytes, from);
  const size = offset && readVarint(bytes, offset.end);
  return offset && size && { handle: { offset: offset.value, size: size.value }, end: size.end };
}

/** Returns the block including its trailer. */
export function sliceTableBlock(table: Buffer, handle: Handle): Buffer {
  return table.subarray(handle.offset, blockEndOffset(handle));
}

export function isIntact(block: Buffer): boolean {
  const checked = block.length - 4;
  return crc32c(block, 0, checked) === unmasked(block.readUInt32LE(checked));
}

/** Returns the uncompressed content of a block. */
export function decompressBlock(block: Buffer): Buffer | undefined {
  const content = block.subarray(0, block.length - TRAILER_BYTES);
  const type = block[content.length];
  if (type === UNCOMPRESSED) return content;
  return type === SNAPPY ? snappyDecode(content, content.length * SNAPPY_RATIO_MAX) : undefined;
}

/** Returns `undefined` if any entry is malformed. */
export function readEntries(content: Buffer): readonly Entry[] | undefined {
  const restarts = content.length < 4 ? Infinity : content.readUInt32LE(content.length - 4);
  const limit = content.length - 4 - 4 * restarts;
  if (limit < 0) return undefined;
  const entries: Entry[] = [];
  let [key, offset] = [Buffer.alloc(0), 0];
  while (offset < limit) {
    const shared = readVarint(content, offset);
    const own = shared && readVarint(content, shared.end);
    const length = own && readVarint(content, own.end);
    if (shared === undefined || own === undefined || length === undefined) return undefined;
    const middle = length.end + own.value;
    const end = middle + length.value;
    if (shared.value > key.length || end > limit) return undefined;
    key = Buffer.concat([key.subarray(0, shared.value), content.subarray(length.end, middle)]);
    entries.push({ key, value: content.subarray(middle, end) });
    offset = end;
  }
  return entries;
}

/** An inclusive range of keys. */
export interface RowSpan {
  readonly from: Buffer;
  readonly to: Buffer;
}

/** Covers every key, since each begins with a family letter. */
export const ALL_ROWS: RowSpan = { from: Buffer.of(0), to: Buffer.of(0xff) };

export type DataBlock = Handle & RowSpan;

/** Each key in a table is followed by a sequence number and a type. */
export const KEY_TRAILER_BYTES = 8;

/** Returns the data blocks listed in an index block, or `undefined` unless they are contiguous from offset 0. */
export function readIndex(content: Buffer): readonly DataBlock[] | undefined {
  const entries = readEntries(content);
  if (entries === undefined) return undefined;
  const blocks: DataBlock[] = [];
  let next = 0;
  for (const { key, value } of entries) {
    const read = readHandle(value, 0);
    if (read === undefined || read.end !== value.length || read.handle.offset !== next) return undefined;
    blocks.push({
      ...read.handle,
      from: blocks.at(-1)?.to ?? Buffer.alloc(0),
      to: key.subarray(0, -KEY_TRAILER_BYTES),
    });
    next = blockEndOffset(read.handle);
  }
  return blocks;
}
