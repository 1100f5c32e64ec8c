/**
 * Encodes messages as frames: `u8 version · u8 kind · fields`. Kind numbers are permanent. An older release counts and
 * drops kinds that it does not know.
 */
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { invariant } from '../bytes/invariant.ts';
import { PieceWriter } from '../bytes/piece-writer.ts';
import type { Message, MessageKind } from './message.ts';
import { messages } from './message.ts';
import type { Schema } from './schema.ts';

export const WIRE_VERSION = 1;

const KINDS = new Map(Object.entries(messages).map(([kind, { number }]) => [number, kind as MessageKind]));
invariant(KINDS.size === Object.keys(messages).length, 'two kinds of message have one number');

export function encodeMessage(message: Message): Uint8Array {
  return write(new ByteWriter(), message).finish();
}

/** Returns the bytes of `encodeMessage`, without copying the message's large values. */
export function encodeInPieces(message: Message): Uint8Array | readonly Uint8Array[] {
  return write(new PieceWriter(), message).finishPieces();
}

function write<Writer extends ByteWriter>(writer: Writer, message: Message): Writer {
  schemaOf(message.kind).write(writer.u8(WIRE_VERSION).u8(messages[message.kind].number), message);
  return writer;
}

/** @throws MalformedError for anything but a whole message of a known version and kind. */
export function decodeMessage(frame: Uint8Array): Message {
  const reader = new ByteReader(frame);
  const version = reader.u8();
  if (version !== WIRE_VERSION) throw new MalformedError(`wire version ${version} is unknown`);
  const number = reader.u8();
  const kind = KINDS.get(number);
  if (kind === undefined) throw new MalformedError(`message kind ${number} is unknown`);
  const fields = schemaOf(kind).read(reader) as Omit<Message, 'kind'>;
  reader.end();
  return { ...fields, kind } as Message;
}

function schemaOf(kind: MessageKind): Schema<unknown> {
  return messages[kind].schema as Schema<unknown>;
}
