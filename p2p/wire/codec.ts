/**
 * Encodes messages as frames: `u8 version · u8 kind · fields`. Kind numbers are permanent. A receiver ignores the
 * kinds that it does not know.
 */
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { PieceWriter } from '../bytes/piece-writer.ts';
import type { Message } from './message.ts';
import { messages } from './message.ts';
import { variant } from './schema.ts';

export const WIRE_VERSION = 1;

const MESSAGE = variant(messages);
const KIND_NUMBERS: ReadonlySet<number> = new Set(Object.values(messages).map(({ number }) => number));

export function encodeMessage(message: Message): Uint8Array {
  return write(new ByteWriter(), message).finish();
}

/** Returns the bytes of `encodeMessage`, without copying the message's large values. */
export function encodeInPieces(message: Message): Uint8Array | readonly Uint8Array[] {
  return write(new PieceWriter(), message).finishPieces();
}

function write<Writer extends ByteWriter>(writer: Writer, message: Message): Writer {
  MESSAGE.write(writer.u8(WIRE_VERSION), message);
  return writer;
}

/** Whether the frame has a kind of message that a later release has added. */
export function hasUnknownKind(frame: Uint8Array): boolean {
  const kind = frame[1];
  return frame[0] === WIRE_VERSION && kind !== undefined && !KIND_NUMBERS.has(kind);
}

/** @throws MalformedError for anything but a whole message of a known version and kind. */
export function decodeMessage(frame: Uint8Array): Message {
  const reader = new ByteReader(frame);
  const version = reader.u8();
  if (version !== WIRE_VERSION) throw new MalformedError(`wire version ${version} is unknown`);
  const message = MESSAGE.read(reader);
  reader.end();
  return message;
}
