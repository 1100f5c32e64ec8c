/**
 * Reads JSON Lines from untrusted input. Each line's size is limited while reading, and its structure before parsing,
 * because a megabyte of brackets parses into a gigabyte of arrays.
 */
import { isUtf8 } from 'node:buffer';
import { ApiError } from '../../contract/api-error.ts';
import { messageOf } from '../../shared/message-of.ts';

export interface FileLine {
  /** Starts at 1, and counts empty lines. */
  readonly number: number;
  /** `undefined` if the line exceeds the size limit. */
  readonly bytes: Buffer | undefined;
}

export interface Structure {
  readonly depthMax: number;
  /** The limit on opening brackets and commas outside strings. */
  readonly tokensMax: number;
}

const LINE_FEED = 0x0a;
const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const COMMA = 0x2c;
const COLON = 0x3a;
const OPENING_OBJECT = 0x7b;
const OPENING: readonly number[] = [0x5b, 0x7b];
const CLOSING: readonly number[] = [0x5d, 0x7d];
const SPACE: readonly number[] = [0x20, 0x09, 0x0d];

/** Yields non-empty lines without their line feeds. @throws ApiError if the body is aborted. */
export async function* splitLines(body: AsyncIterable<Buffer>, bytesMax: number): AsyncGenerator<FileLine, void> {
  let pieces: Buffer[] = [];
  let size = 0;
  let number = 1;
  const take = (): FileLine => {
    const line = { number, bytes: size > bytesMax ? undefined : Buffer.concat(pieces) };
    pieces = [];
    size = 0;
    return line;
  };
  const keep = (piece: Buffer): void => {
    size += piece.length;
    if (size > bytesMax) pieces = [];
    else pieces.push(piece);
  };
  for await (const chunk of unbroken(body)) {
    let start = 0;
    for (let end = chunk.indexOf(LINE_FEED); end >= 0; end = chunk.indexOf(LINE_FEED, start)) {
      keep(chunk.subarray(start, end));
      const line = take();
      if (!isEmpty(line)) yield line;
      number += 1;
      start = end + 1;
    }
    keep(chunk.subarray(start));
  }
  const last = take();
  if (!isEmpty(last)) yield last;
}

/** @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`. */
export function parseLine({ bytes }: FileLine, structure: Structure): unknown {
  if (bytes === undefined) throw new ApiError('VALUE_TOO_LARGE', 'The line is too long.');
  checkStructure(bytes, structure);
  try {
    return JSON.parse(textOf(bytes));
  } catch (error) {
    if (error instanceof ApiError) throw error;
    const reason = messageOf(error);
    throw new ApiError('BAD_REQUEST', `The line is not JSON: ${reason}. Each line holds one whole object.`);
  }
}

/** Refuses a code page, which could only be guessed, and UTF-16 without a byte order mark. */
function textOf(bytes: Buffer): string {
  if (isUtf8(bytes) && !bytes.includes(0)) return new TextDecoder().decode(bytes);
  throw new ApiError(
    'BAD_REQUEST',
    'The line is not in UTF-8. Save the file as UTF-8, or name its encoding: "text/plain; charset=windows-1252".',
  );
}

/**
 * Returns the source text of an object's member, preserving spacing, order and number precision. For a duplicate name,
 * returns the last.
 */
export function memberSource(line: Uint8Array, wanted: string): string {
  const bytes = Buffer.from(line.buffer, line.byteOffset, line.byteLength);
  let found = '';
  let at = bytes.indexOf(OPENING_OBJECT) + 1;
  while (at < bytes.length) {
    const nameAt = bytes.indexOf(QUOTE, at);
    if (nameAt < 0) break;
    const nameTo = endOfString(bytes, nameAt) + 1;
    const valueAt = bytes.indexOf(COLON, nameTo) + 1;
    at = endOfValue(bytes, valueAt);
    if (JSON.parse(bytes.toString('utf8', nameAt, nameTo)) === wanted)
      found = bytes.toString('utf8', valueAt, at).trim();
  }
  return found;
}

/** Finds the comma or bracket that ends the value. */
function endOfValue(bytes: Buffer, start: number): number {
  let depth = 0;
  for (let at = start; at < bytes.length; at += 1) {
    const byte = bytes[at] ?? 0;
    if (byte === QUOTE) at = endOfString(bytes, at);
    else if (depth === 0 && (byte === COMMA || CLOSING.includes(byte))) return at;
    else if (OPENING.includes(byte)) depth += 1;
    else if (CLOSING.includes(byte)) depth -= 1;
  }
  return bytes.length;
}

function checkStructure(bytes: Buffer, { depthMax, tokensMax }: Structure): void {
  let depth = 0;
  let tokens = 0;
  for (let index = 0; index < bytes.length; index += 1) {
    const byte = bytes[index] ?? 0;
    if (byte === QUOTE) index = endOfString(bytes, index);
    else if (byte === COMMA) tokens += 1;
    else if (CLOSING.includes(byte)) depth -= 1;
    else if (OPENING.includes(byte)) {
      depth += 1;
      tokens += 1;
    }
    if (depth > depthMax || tokens > tokensMax)
      throw new ApiError('BAD_REQUEST', 'The line is nested too deeply or contains too many values.');
  }
}

/** Finds the closing quote of the string at `start`, or the end of the bytes. */
function endOfString(bytes: Buffer, start: number): number {
  for (let end = bytes.indexOf(QUOTE, start + 1); end >= 0; end = bytes.indexOf(QUOTE, end + 1)) {
    let before = end - 1;
    while (bytes[before] === BACKSLASH) before -= 1;
    if ((end - 1 - before) % 2 === 0) return end;
  }
  return bytes.length;
}

function isEmpty({ bytes }: FileLine): boolean {
  return bytes?.every((byte) => SPACE.includes(byte)) ?? false;
}

export async function* unbroken(body: AsyncIterable<Buffer>): AsyncGenerator<Buffer, void> {
  try {
    yield* body;
  } catch (error) {
    throw error instanceof ApiError ? error : new ApiError('BAD_REQUEST', 'The request body ended unexpectedly.');
  }
}
