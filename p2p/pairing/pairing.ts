/**
 * Pairs two devices that have never met, ruling out a man in the middle. Both display a short authentication string as
 * words, and their users compare it. The string covers both devices' keys, which the encrypted connection has
 * authenticated, and a fresh nonce from each.
 *
 *     joiner ── commitment to its nonce, names ──▶ member
 *     joiner ◀───────── nonce ──────────────────── member
 *     joiner ── its own nonce ───────────────────▶ member     both can compute the words
 *     joiner ◀───────── invite, or refusal ─────── member     after the user has compared them
 *
 * A man in the middle runs two sessions, whose strings must match. The joiner commits to its nonce before it sees the
 * member's, and the member reveals its own before it sees the joiner's. Neither can thus predict the string when
 * choosing a nonce: each session is one guess at 66 bits, regardless of computing power. Without the commitment, about
 * 2³³ attempts would find a collision.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesEqual } from '../bytes/bytes.ts';
import { MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { MemberId } from '../types.ts';
import { decodeAnswer, decodeRequest, encodePairingAnswer, encodeRequest, PAIRING_NONCE_BYTES } from './messages.ts';
import type { JoinerNames, Refusal } from './messages.ts';

/** The two peer ids, as authenticated by the encrypted connection. */
export interface Ends {
  readonly joiner: MemberId;
  readonly member: MemberId;
}

export interface SideInit extends Ends {
  /** 32 random bytes, never used before. */
  readonly nonce: Uint8Array;
}

export type JoinerStep =
  /** Send the frame, and display `digest` as verification words. */
  | { readonly kind: 'compare'; readonly digest: Uint8Array; readonly reply: Uint8Array }
  | { readonly kind: 'invited'; readonly invite: string }
  | { readonly kind: 'refused'; readonly why: Refusal }
  /** The peer violated the protocol. */
  | { readonly kind: 'broken' };

export class PairingJoiner {
  readonly #init: SideInit;
  /** The protocol's first message. */
  readonly opening: Uint8Array;
  #isComparing = false;

  constructor(init: SideInit, asker: JoinerNames) {
    this.#init = init;
    this.opening = encodeRequest({ ...asker, commitment: commitmentTo(init.nonce, init) });
  }

  take(frame: Uint8Array): JoinerStep {
    const answer = orBroken(() => decodeAnswer(frame));
    if (answer.kind === 'refused' || answer.kind === 'broken') return answer;
    if (answer.kind === 'invite')
      return this.#isComparing ? { kind: 'invited', invite: answer.invite } : { kind: 'broken' };
    if (this.#isComparing) return { kind: 'broken' };
    this.#isComparing = true;
    const digest = digestOf(this.#init, { request: this.opening, member: answer.nonce, joiner: this.#init.nonce });
    return { kind: 'compare', digest, reply: this.#init.nonce };
  }
}

export type MemberStep =
  /** Send the frame, if this device is allowed to pair. */
  | { readonly kind: 'asked'; readonly reply: Uint8Array }
  /** Display `digest` as verification words until the user decides. */
  | { readonly kind: 'compare'; readonly digest: Uint8Array; readonly asker: JoinerNames }
  | { readonly kind: 'broken' };

interface Asked {
  readonly request: Uint8Array;
  readonly commitment: Uint8Array;
  readonly asker: JoinerNames;
}

export class PairingMember {
  readonly #init: SideInit;
  #asked: Asked | undefined;
  #isFinished = false;

  constructor(init: SideInit) {
    this.#init = init;
  }

  take(frame: Uint8Array): MemberStep {
    if (this.#isFinished) return { kind: 'broken' };
    const step = this.#asked === undefined ? this.#receiveRequest(frame) : this.#receiveNonce(frame, this.#asked);
    this.#isFinished = step.kind !== 'asked';
    return step;
  }

  #receiveRequest(frame: Uint8Array): MemberStep {
    const request = orBroken(() => decodeRequest(frame));
    if ('kind' in request) return request;
    const { commitment, name, person } = request;
    this.#asked = { request: frame.slice(), commitment, asker: { name, person } };
    return { kind: 'asked', reply: encodePairingAnswer({ kind: 'nonce', nonce: this.#init.nonce }) };
  }

  #receiveNonce(nonce: Uint8Array, { request, commitment, asker }: Asked): MemberStep {
    if (nonce.length !== PAIRING_NONCE_BYTES || !bytesEqual(commitmentTo(nonce, this.#init), commitment))
      return { kind: 'broken' };
    return {
      kind: 'compare',
      digest: digestOf(this.#init, { request, member: this.#init.nonce, joiner: nonce }),
      asker,
    };
  }
}

/** A hiding and binding commitment to the joiner's nonce. */
function commitmentTo(nonce: Uint8Array, { joiner, member }: Ends): Uint8Array {
  return sha256(new ByteWriter().text('ringleaf pairing commitment 1').text(joiner).text(member).bytes(nonce).finish());
}

interface Transcript {
  readonly request: Uint8Array;
  readonly member: Uint8Array;
  readonly joiner: Uint8Array;
}

/** Hashes the whole transcript, so that any tampering changes the verification words. */
function digestOf({ joiner, member }: Ends, transcript: Transcript): Uint8Array {
  const writer = new ByteWriter().text('ringleaf pairing words 1').text(joiner).text(member);
  return sha256(writer.bytes(transcript.request).bytes(transcript.member).bytes(transcript.joiner).finish());
}

function orBroken<T>(decode: () => T): T | { readonly kind: 'broken' } {
  try {
    return decode();
  } catch (error) {
    if (error instanceof MalformedError) return { kind: 'broken' };
    throw error;
  }
}
