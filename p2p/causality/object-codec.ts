/**
 * Encoding of objects. Disk and wire use the same format, so a replica can serve a read without decoding.
 *
 *     version · clocks (context, dots) · siblings (meta, value) in the order of their dots
 *
 * The clocks come first. Because a dot identifies one value forever, their hash shows whether two replicas have the
 * same siblings.
 */
import { CONTENT_TYPE_BYTES_MAX, CONTEXT_ENTRIES_MAX, MEMBER_BYTES_MAX, WRITE_ID_BYTES_MAX } from '../bounds.ts';
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { joinPieces } from '../bytes/headroom.ts';
import { PieceWriter } from '../bytes/piece-writer.ts';
import { shortHash } from '../bytes/short-hash.ts';
import type { Dot, KeyRef } from '../types.ts';
import { readActor, writeActor } from './actor-codec.ts';
import type { CausalContext, DotRange } from './causal-context.ts';
import { compareRanges, covers } from './causal-context.ts';
import { compareDots } from './dot.ts';
import { REPLACED_MAX, WRITE_TAG_BYTES } from './replaced-writes.ts';
import type { ReplacedWrite } from './sibling.ts';
import type { KeyObject, StoredSibling } from './sibling.ts';
import { STAMP_MAX } from './stamp.ts';
import { readDot, readVector, writeDot, writeVector } from './vector-codec.ts';

export const VERSION = 1;
export const CLOCK_HASH_BYTES = 8;
/** Most siblings that a decoder accepts. */
const SIBLINGS_MAX = 65_536;
/** Largest value that repair and transfer accept, independent of the limit for user writes. */
const STORED_VALUE_BYTES_MAX = 64 * 1024 * 1024;
export const HAS_STAMP = 1;
export const HAS_REPLACED = 2;
/** A later release puts all its fields into one run of bytes, before the value. */
export const HAS_UNKNOWN = 4;
const UNKNOWN_BYTES_MAX = 64 * 1024;

export function encodeObject(object: KeyObject): Uint8Array {
  const writer = new PieceWriter().u8(VERSION);
  writeClocks(writer, object);
  for (const sibling of object.siblings) writeSibling(writer, sibling);
  const written = writer.finishPieces();
  return written instanceof Uint8Array ? written : joinPieces(written);
}

/** @throws MalformedError */
export function decodeObject(bytes: Uint8Array): KeyObject {
  const reader = new ByteReader(bytes);
  readVersion(reader);
  const context = readContext(reader);
  const dots = readDots(reader);
  const siblings = dots.map((dot) => readSibling(reader, dot));
  reader.end();
  mustBeInOrder(dots);
  if (!dots.every((dot) => covers(context, dot))) throw new MalformedError('a sibling is outside the context');
  return { context, siblings };
}

/** Decodes an object without its siblings. @throws MalformedError */
export function decodeClocks(bytes: Uint8Array): { readonly context: CausalContext; readonly dots: readonly Dot[] } {
  const reader = new ByteReader(bytes);
  readVersion(reader);
  return { context: readContext(reader), dots: readDots(reader) };
}

/** An 8-byte hash of the key and its clocks. Equal hashes imply equal siblings. */
export function clockHash(ref: KeyRef, object: KeyObject): Uint8Array {
  const writer = new ByteWriter().text(ref.id);
  writeClocks(writer, object);
  return writer.use((written) => shortHash(written, CLOCK_HASH_BYTES));
}

export function encodeSibling(sibling: StoredSibling): Uint8Array {
  const writer = new ByteWriter().u8(VERSION);
  writeDot(writer, sibling.dot);
  writeSibling(writer, sibling);
  return writer.finish();
}

/** @throws MalformedError */
export function decodeSibling(bytes: Uint8Array): StoredSibling {
  const reader = new ByteReader(bytes);
  readVersion(reader);
  const sibling = readSibling(reader, readDot(reader));
  reader.end();
  return sibling;
}

export function writeContext(writer: ByteWriter, context: CausalContext): void {
  writeVector(writer, context.upper);
  writeRanges(writer, context.except);
}

/** @throws MalformedError */
export function readContext(reader: ByteReader): CausalContext {
  const upper = readVector(reader);
  return { upper, except: readRanges(reader, upper) };
}

export function encodeContext(context: CausalContext): Uint8Array {
  const writer = new ByteWriter();
  writeContext(writer, context);
  return writer.finish();
}

/** @throws MalformedError */
export function decodeContext(bytes: Uint8Array): CausalContext {
  const reader = new ByteReader(bytes);
  const context = readContext(reader);
  reader.end();
  return context;
}

/**
 * A range of one write is encoded as its dot. A longer range is encoded as counter 0, which no dot uses, followed by
 * `from` and `to - from`.
 */
function writeRanges(writer: ByteWriter, ranges: readonly DotRange[]): void {
  writer.varint(ranges.length);
  for (const { actor, from, to } of ranges) {
    writeActor(writer, actor);
    if (from === to) writer.varint(from);
    else
      writer
        .varint(0)
        .varint(from)
        .varint(to - from);
  }
}

function readRanges(reader: ByteReader, upper: CausalContext['upper']): readonly DotRange[] {
  const size = reader.varint(CONTEXT_ENTRIES_MAX);
  const ranges: DotRange[] = [];
  for (let index = 0; index < size; index += 1) {
    const range = readRange(reader);
    const before = ranges.at(-1);
    if (before !== undefined && compareRanges(before, range) >= 0) throw new MalformedError('exceptions out of order');
    if (before?.actor === range.actor && range.from <= before.to) throw new MalformedError('exceptions overlap');
    if (range.to > (upper.get(range.actor) ?? 0)) throw new MalformedError('an exception is above its bound');
    // Older stores encode consecutive exceptions one by one; join them.
    if (before?.actor === range.actor && range.from === before.to + 1)
      ranges[ranges.length - 1] = { ...before, to: range.to };
    else ranges.push(range);
  }
  return ranges;
}

function readRange(reader: ByteReader): DotRange {
  const [actor, counter] = [readActor(reader), reader.varint()];
  if (counter > 0) return { actor, from: counter, to: counter };
  const [from, more] = [reader.varint(), reader.varint()];
  if (from === 0 || more === 0 || !Number.isSafeInteger(from + more)) throw new MalformedError('invalid dot range');
  return { actor, from, to: from + more };
}

function writeClocks(writer: ByteWriter, object: KeyObject): void {
  writeContext(writer, object.context);
  writer.varint(object.siblings.length);
  for (const { dot } of object.siblings) writeDot(writer, dot);
}

function writeSibling(writer: ByteWriter, sibling: StoredSibling): void {
  writer.text(sibling.contentType).text(sibling.writtenBy).f64(sibling.writtenAt).text(sibling.writeId);
  writeContext(writer, sibling.seen);
  writer.u8(
    (sibling.stamp === undefined ? 0 : HAS_STAMP) |
      (sibling.replaced === undefined ? 0 : HAS_REPLACED) |
      (sibling.unknownFields === undefined ? 0 : HAS_UNKNOWN),
  );
  if (sibling.stamp !== undefined) writer.varint(sibling.stamp, STAMP_MAX);
  if (sibling.replaced !== undefined) writeReplaced(writer, sibling.replaced);
  if (sibling.unknownFields !== undefined) writer.bytes(sibling.unknownFields, UNKNOWN_BYTES_MAX);
  if (sibling.value === undefined) writer.u8(0);
  else writer.u8(1).bytes(sibling.value);
}

function readSibling(reader: ByteReader, dot: Dot): StoredSibling {
  const contentType = reader.text(CONTENT_TYPE_BYTES_MAX);
  const writtenBy = reader.text(MEMBER_BYTES_MAX);
  const writtenAt = reader.f64();
  const writeId = reader.text(WRITE_ID_BYTES_MAX);
  const seen = readContext(reader);
  const extras = reader.u8();
  if (extras > (HAS_STAMP | HAS_REPLACED | HAS_UNKNOWN)) throw new MalformedError('a sibling has unknown flags');
  const stamp = (extras & HAS_STAMP) === 0 ? undefined : reader.varint(STAMP_MAX);
  const replaced = (extras & HAS_REPLACED) === 0 ? undefined : readReplaced(reader);
  const unknownFields = (extras & HAS_UNKNOWN) === 0 ? undefined : reader.bytes(UNKNOWN_BYTES_MAX);
  const value = reader.flag() ? reader.bytes(STORED_VALUE_BYTES_MAX) : undefined;
  if (!Number.isFinite(writtenAt)) throw new MalformedError('invalid timestamp');
  const sibling: { -readonly [K in keyof StoredSibling]: StoredSibling[K] } = {
    dot,
    value,
    contentType,
    writtenBy,
    writtenAt,
    writeId,
    seen,
  };
  if (stamp !== undefined) sibling.stamp = stamp;
  if (replaced !== undefined) sibling.replaced = replaced;
  if (unknownFields !== undefined) sibling.unknownFields = unknownFields;
  return sibling;
}

function writeReplaced(writer: ByteWriter, replaced: readonly ReplacedWrite[]): void {
  writer.varint(replaced.length);
  for (const { tag, dot } of replaced) {
    writer.raw(tag);
    writeDot(writer, dot);
  }
}

function readReplaced(reader: ByteReader): readonly ReplacedWrite[] {
  const size = reader.varint(REPLACED_MAX);
  if (size === 0) throw new MalformedError('the list must not be empty');
  const replaced: ReplacedWrite[] = [];
  for (let index = 0; index < size; index += 1) {
    replaced.push({ tag: reader.raw(WRITE_TAG_BYTES).slice(), dot: readDot(reader) });
  }
  return replaced;
}

function readDots(reader: ByteReader): readonly Dot[] {
  const size = reader.varint(SIBLINGS_MAX);
  const dots: Dot[] = [];
  for (let index = 0; index < size; index += 1) dots.push(readDot(reader));
  return dots;
}

/** Enforces the canonical order: equal clocks must have equal encodings. */
function mustBeInOrder(dots: readonly Dot[]): void {
  for (let index = 1; index < dots.length; index += 1) {
    const [before, dot] = [dots[index - 1], dots[index]];
    if (before !== undefined && dot !== undefined && compareDots(before, dot) >= 0)
      throw new MalformedError('dots out of order');
  }
}

function readVersion(reader: ByteReader): void {
  const version = reader.u8();
  if (version !== VERSION) throw new MalformedError(`object version ${version} is unknown`);
}
