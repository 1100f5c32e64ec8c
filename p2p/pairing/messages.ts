/**
 * The pairing messages, one per frame. All input is untrusted. A request starts with a version byte, and any other
 * version ends the pairing.
 */
import { MEMBER_NAME_BYTES_MAX, PERSON_BYTES_MAX } from '../bounds.ts';
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';

export const PAIRING_NONCE_BYTES = 32;
export const COMMITMENT_BYTES = 32;
/** Exceeds the length of any invite link. */
const INVITE_BYTES_MAX = 8 * 1_024;
const VERSION = 1;
export const PAIRING_FRAME_BYTES_MAX = INVITE_BYTES_MAX + 16;

/** The joining device's self-reported names. */
export interface JoinerNames {
  /** The device's name. */
  readonly name: string;
  /** The device's user name, or empty. */
  readonly person: string;
}

export interface Request extends JoinerNames {
  readonly commitment: Uint8Array;
}

/** `no`: the request was declined. `busy`: the member is pairing with another device. */
export type Refusal = 'no' | 'busy';

export type Answer =
  | { readonly kind: 'nonce'; readonly nonce: Uint8Array }
  | { readonly kind: 'invite'; readonly invite: string }
  | { readonly kind: 'refused'; readonly why: Refusal };

const ANSWER_KINDS = { nonce: 1, invite: 2, no: 3, busy: 4 } as const;

export function encodeRequest({ commitment, name, person }: Request): Uint8Array {
  return new ByteWriter()
    .u8(VERSION)
    .raw(commitment)
    .text(name, MEMBER_NAME_BYTES_MAX)
    .text(person, PERSON_BYTES_MAX)
    .finish();
}

/** @throws MalformedError. */
export function decodeRequest(bytes: Uint8Array): Request {
  const reader = new ByteReader(bytes);
  if (reader.u8() !== VERSION) throw new MalformedError('unsupported pairing version');
  const commitment = reader.raw(COMMITMENT_BYTES).slice();
  const name = reader.text(MEMBER_NAME_BYTES_MAX);
  const person = reader.text(PERSON_BYTES_MAX);
  reader.end();
  return { commitment, name, person };
}

export function encodePairingAnswer(answer: Answer): Uint8Array {
  const writer = new ByteWriter();
  if (answer.kind === 'nonce') return writer.u8(ANSWER_KINDS.nonce).raw(answer.nonce).finish();
  if (answer.kind === 'invite') return writer.u8(ANSWER_KINDS.invite).text(answer.invite, INVITE_BYTES_MAX).finish();
  return writer.u8(ANSWER_KINDS[answer.why]).finish();
}

/** @throws MalformedError. */
export function decodeAnswer(bytes: Uint8Array): Answer {
  const reader = new ByteReader(bytes);
  const answer = readAnswer(reader.u8(), reader);
  reader.end();
  return answer;
}

function readAnswer(kind: number, reader: ByteReader): Answer {
  if (kind === ANSWER_KINDS.nonce) return { kind: 'nonce', nonce: reader.raw(PAIRING_NONCE_BYTES).slice() };
  if (kind === ANSWER_KINDS.invite) return { kind: 'invite', invite: reader.text(INVITE_BYTES_MAX) };
  if (kind === ANSWER_KINDS.no) return { kind: 'refused', why: 'no' };
  if (kind === ANSWER_KINDS.busy) return { kind: 'refused', why: 'busy' };
  throw new MalformedError(`unknown answer kind ${kind}`);
}
