/**
 * Finds the damage in one table and computes patches for it.
 *
 * classic-level opens LevelDB with checksum verification off and assertions on. A wrong byte can decode to a key
 * shorter than eight bytes, which aborts the process on every start. Blocks are therefore verified here, and damaged
 * ones are overwritten:
 *
 *   one wrong byte    located by the checksum (`wrongBytes`) and corrected. About one damaged block in
 *                     several thousand yields a false match; the rows' own checksums catch those.
 *   data block        hollowed out: a lookup in it reports corruption, and an iteration finds it empty.
 *                     An invalid block type is not enough, because a compaction that hits an error makes
 *                     the database refuse writes, again after every open.
 *   filter, metaindex fenced; LevelDB then works without the filter
 *   index, footer     replaced by a hollow index
 *
 * While LevelDB may be reading, only single bytes are written, so that no read sees a partial change. A block is first
 * fenced by giving it an invalid type, and is hollowed out once the database is closed. That must happen before a
 * compaction reaches it. Older entries of its rows then become visible again (`stale-rows.ts`).
 */
import { crc32c, masked, unmasked, wrongBytes } from './crc32c.ts';
import { unseal } from '../base/envelope.ts';
import * as format from './table-format.ts';
import type { Footer, Handle, RowSpan } from './table-format.ts';
import { varint } from './varint.ts';

/** Bytes to write at an offset in the file. */
export interface Patch {
  readonly offset: number;
  readonly bytes: Uint8Array;
}

export interface Finding {
  readonly part: 'data' | 'filter' | 'table';
  /** Restores the single wrong byte, if it could be located. */
  readonly correction: Patch | undefined;
  /** Makes LevelDB report the block as corrupt, or ignore it if it is a filter. */
  readonly fence: Patch;
  /** True if an earlier check has already fenced the block. */
  readonly isFenced: boolean;
  /** Replaces the damaged part with an empty one. Apply it only while the database is closed. */
  readonly hollow: Patch | undefined;
  /** The key range of a data block. */
  readonly rows?: RowSpan;
}

const UNKNOWN_TYPE = 0xff;
const DELETION = 0;
const VALUE = 1;
const PAUSE_BYTES = 1024 * 1024;

/**
 * Yields the findings, and `undefined` at intervals so that the caller can yield to other work.
 * @param size The size according to the manifest. The file may be shorter.
 */
export function* inspectTable(file: Buffer, size: number): Generator<Finding | undefined> {
  const table = Buffer.alloc(size);
  file.copy(table);
  const footer = yield* findFooter(table);
  if (footer === undefined) return;
  const stored = yield* inspectBlock(table, footer.index, {
    part: 'table',
    isValid: isIndex,
    hollow: hollowTail(size),
  });
  const index = stored && format.decompressBlock(stored);
  if (index === undefined) return;
  yield* inspectFilter(table, footer.metaindex);
  let bytesSincePause = 0;
  for (const block of format.readIndex(index) ?? []) {
    yield* inspectBlock(table, block, { part: 'data', isValid: hasGoodRows, hollow: undefined, rows: block });
    bytesSincePause += block.size;
    if (bytesSincePause < PAUSE_BYTES) continue;
    bytesSincePause = 0;
    yield undefined;
  }
}

function* inspectFilter(table: Buffer, metaindex: Handle): Generator<Finding> {
  const stored = yield* inspectBlock(table, metaindex, { part: 'filter', isValid: isMetaindex, hollow: undefined });
  const names = stored && format.decompressBlock(stored);
  for (const { value } of (names && format.readEntries(names)) ?? []) {
    const handle = format.readHandle(value, 0)?.handle;
    if (handle === undefined || format.blockEndOffset(handle) !== metaindex.offset) continue;
    yield* inspectBlock(table, handle, { part: 'filter', isValid: () => true, hollow: undefined });
  }
}

interface Expected {
  readonly part: Finding['part'];
  readonly isValid: (content: Buffer) => boolean;
  readonly hollow: Patch | undefined;
  readonly rows?: RowSpan;
}

/** Returns the block, still compressed, if it is intact or could be corrected. */
function* inspectBlock(
  table: Buffer,
  handle: Handle,
  { part, isValid, hollow, rows }: Expected,
): Generator<Finding, Buffer | undefined> {
  const block = format.sliceTableBlock(table, handle);
  if (format.isIntact(block)) return block;
  const corrected = correctBlock(block, handle, isValid);
  const isFenced = block[handle.size] === UNKNOWN_TYPE;
  const replacement = part === 'data' ? hollowBlock(handle) : hollow;
  yield { part, correction: corrected, fence: typeFence(handle), isFenced, hollow: replacement, ...(rows && { rows }) };
  if (corrected === undefined) return undefined;
  table.set(corrected.bytes, corrected.offset);
  return block;
}

const isIndex = (content: Buffer): boolean => format.readIndex(content) !== undefined;
const isMetaindex = (content: Buffer): boolean => format.readEntries(content) !== undefined;

/** A footer has no checksum, so it is validated by checking that its block handles are adjacent. */
function* findFooter(table: Buffer): Generator<Finding, Footer | undefined> {
  const offset = table.length - format.FOOTER_BYTES;
  const bytes = table.subarray(offset);
  const fence: Patch = { offset: table.length - 1, bytes: Uint8Array.of(UNKNOWN_TYPE) };
  const finding: Finding = {
    part: 'table',
    correction: undefined,
    fence,
    isFenced: bytes.at(-1) === UNKNOWN_TYPE,
    hollow: hollowTail(table.length),
  };
  const stored = format.readFooter(bytes, table.length);
  if (stored !== undefined) return stored;
  for (let at = 0; at < bytes.length; at += 1) {
    const original = bytes[at] ?? 0;
    for (let value = 0; value < 256; value += 1) {
      bytes[at] = value;
      const footer = format.readFooter(bytes, table.length);
      if (footer === undefined || !isValidFooter(table, footer)) continue;
      yield { ...finding, correction: { offset: offset + at, bytes: Uint8Array.of(value) } };
      return footer;
    }
    bytes[at] = original;
  }
  yield finding;
  return undefined;
}

/** An offset and a size can be wrong by the same amount and still be adjacent, so verify both blocks too. */
function isValidFooter(table: Buffer, { metaindex, index }: Footer): boolean {
  const names = format.sliceTableBlock(table, metaindex);
  return (
    format.isIntact(format.sliceTableBlock(table, index)) &&
    (format.isIntact(names) || names[metaindex.size] === UNKNOWN_TYPE)
  );
}

/** Returns the single-byte correction that matches the checksum, if it is unique and the block then parses. */
function correctBlock(
  block: Buffer,
  { offset }: Handle,
  isValidContent: (content: Buffer) => boolean,
): Patch | undefined {
  const checked = block.length - 4;
  const actual = crc32c(block, 0, checked);
  const isValidBlock = (candidate: Buffer) => {
    const content = format.decompressBlock(candidate);
    return content !== undefined && isValidContent(content);
  };
  const right = Buffer.alloc(4);
  right.writeUInt32LE(masked(actual));
  const wrong = [0, 1, 2, 3].filter((at) => right[at] !== block[checked + at]);
  if (wrong.length === 1 && isValidBlock(block))
    return { offset: offset + checked + (wrong[0] ?? 0), bytes: right.subarray(wrong[0], (wrong[0] ?? 0) + 1) };
  const patches = wrongBytes(actual, unmasked(block.readUInt32LE(checked)), checked).flatMap(({ offset: at, bits }) => {
    const candidate = Buffer.from(block);
    const byte = (block[at] ?? 0) ^ bits;
    candidate[at] = byte;
    return isValidBlock(candidate) ? [{ offset: offset + at, bytes: Uint8Array.of(byte) }] : [];
  });
  return patches.length === 1 ? patches[0] : undefined;
}

/** Verifies the checksum of each row in a data block. A deletion must have an empty value. */
function hasGoodRows(content: Buffer): boolean {
  const entries = format.readEntries(content);
  if (entries === undefined) return false;
  return entries.every(({ key, value }) => {
    if (key.length < format.KEY_TRAILER_BYTES) return false;
    const userKey = key.subarray(0, key.length - format.KEY_TRAILER_BYTES);
    const type = key[userKey.length];
    return type === VALUE ? unseal(userKey, value) !== undefined : type === DELETION && value.length === 0;
  });
}

function typeFence({ offset, size }: Handle): Patch {
  return { offset: offset + size, bytes: Uint8Array.of(UNKNOWN_TYPE) };
}

/**
 * Builds a block without entries and with two restart points at its end. An iteration finishes without an error, while
 * a lookup decodes the second restart point and reports corruption.
 */
function hollowBlock({ offset, size }: Handle): Patch {
  const block = Buffer.alloc(size + format.TRAILER_BYTES);
  const entriesEnd = size - HOLLOW_BYTES;
  if (entriesEnd >= 0)
    [entriesEnd, entriesEnd, 2].forEach((value, index) => block.writeUInt32LE(value, entriesEnd + 4 * index));
  block[size] = format.UNCOMPRESSED;
  block.writeUInt32LE(masked(crc32c(block, 0, size + 1)), size + 1);
  return { offset, bytes: block };
}

const HOLLOW_BYTES = 12;
const NO_NAMES_BYTES = 4;

/** Builds an empty metaindex, a hollow index and a footer. Every lookup in the table then reports corruption. */
function hollowTail(size: number): Patch {
  const index: Handle = {
    offset: size - format.FOOTER_BYTES - format.TRAILER_BYTES - HOLLOW_BYTES,
    size: HOLLOW_BYTES,
  };
  const metaindex: Handle = { offset: index.offset - format.TRAILER_BYTES - NO_NAMES_BYTES, size: NO_NAMES_BYTES };
  const footer = Buffer.alloc(format.FOOTER_BYTES);
  footer.set([metaindex, index].flatMap(({ offset, size: bytes }) => [...varint(offset), ...varint(bytes)]));
  footer.set(format.MAGIC, format.FOOTER_BYTES - format.MAGIC.length);
  return {
    offset: metaindex.offset,
    bytes: Buffer.concat([hollowBlock(metaindex).bytes, hollowBlock(index).bytes, footer]),
  };
}
