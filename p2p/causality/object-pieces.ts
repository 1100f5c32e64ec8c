/**
 * Splits an encoded object at its sibling boundaries without decoding it, so that a store that keeps siblings in
 * separate rows can write only the new ones.
 *
 *     head (version, context) · number of siblings · their dots · the siblings      see `object-codec.ts`
 *
 * The encoding is canonical, so joining the pieces reproduces the original bytes.
 */
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { PACKED_BYTES } from './actor-codec.ts';
import { CONTEXT_OFFSET } from './context-token.ts';
import { HAS_REPLACED, HAS_STAMP, HAS_UNKNOWN, VERSION } from './object-codec.ts';
import { WRITE_TAG_BYTES } from './replaced-writes.ts';

export interface ObjectPieces {
  readonly head: Uint8Array;
  readonly siblings: readonly SiblingPiece[];
}

/** Both fields are views into the encoded object. */
export interface SiblingPiece {
  readonly dot: Uint8Array;
  readonly body: Uint8Array;
}

/** @returns `undefined` if the bytes are not an encoded object. */
export function cutObject(bytes: Uint8Array): ObjectPieces | undefined {
  try {
    return cut(bytes);
  } catch (error) {
    if (error instanceof MalformedError) return undefined;
    throw error;
  }
}

export function joinObject({ head, siblings }: ObjectPieces): Uint8Array {
  const writer = new ByteWriter().raw(head).varint(siblings.length);
  for (const { dot } of siblings) writer.raw(dot);
  for (const { body } of siblings) writer.raw(body);
  return writer.finish();
}

export type ContextHolder = 'object' | 'sibling' | 'token' | 'context';

/** Views of the contexts in an encoded value, in order. Empty if the bytes are malformed. */
export function contextsIn(bytes: Uint8Array, holder: ContextHolder): readonly Uint8Array[] {
  const found: Uint8Array[] = [];
  const reader = new ByteReader(bytes);
  const take = (): void => {
    const { rest } = reader;
    skipContext(reader);
    found.push(rest.subarray(0, rest.length - reader.left));
  };
  try {
    reader.raw({ object: 1, sibling: 1, token: CONTEXT_OFFSET, context: 0 }[holder]);
    if (holder !== 'sibling') take();
    const siblings = holder === 'object' ? reader.varint() : Number(holder === 'sibling');
    for (let left = siblings; left > 0; left -= 1) skipDot(reader);
    for (let left = siblings; left > 0; left -= 1) skipSibling(reader, take);
    return found;
  } catch (error) {
    if (error instanceof MalformedError) return [];
    throw error;
  }
}

function cut(bytes: Uint8Array): ObjectPieces {
  const reader = new ByteReader(bytes);
  const take = (skip: (from: ByteReader) => void): Uint8Array => {
    const start = bytes.length - reader.left;
    skip(reader);
    return bytes.subarray(start, bytes.length - reader.left);
  };
  const head = take(skipHead);
  const dots: Uint8Array[] = [];
  for (let left = reader.varint(); left > 0; left -= 1) dots.push(take(skipDot));
  const siblings = dots.map((dot) => ({ dot, body: take(skipSibling) }));
  reader.end();
  return { head, siblings };
}

function skipHead(reader: ByteReader): void {
  if (reader.u8() !== VERSION) throw new MalformedError('unsupported object version');
  skipContext(reader);
}

function skipSibling(reader: ByteReader, skipSeen = skipContext): void {
  skipBytes(reader);
  skipBytes(reader);
  reader.f64();
  skipBytes(reader);
  skipSeen(reader);
  const extras = reader.u8();
  if ((extras & HAS_STAMP) !== 0) reader.varint();
  if ((extras & HAS_REPLACED) !== 0) {
    for (let left = reader.varint(); left > 0; left -= 1) {
      reader.raw(WRITE_TAG_BYTES);
      skipDot(reader);
    }
  }
  if ((extras & HAS_UNKNOWN) !== 0) skipBytes(reader);
  if (reader.flag()) skipBytes(reader);
}

function skipContext(reader: ByteReader): void {
  for (let left = reader.varint(); left > 0; left -= 1) skipDot(reader);
  for (let left = reader.varint(); left > 0; left -= 1) {
    skipActor(reader);
    // A range of several writes begins with 0.
    if (reader.varint() === 0) {
      reader.varint();
      reader.varint();
    }
  }
}

function skipDot(reader: ByteReader): void {
  skipActor(reader);
  reader.varint();
}

function skipActor(reader: ByteReader): void {
  const length = reader.varint();
  reader.skip(length === 0 ? PACKED_BYTES : length);
}

function skipBytes(reader: ByteReader): void {
  reader.raw(reader.varint());
}
