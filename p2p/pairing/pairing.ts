/**
 * Two devices that have never met, and how their people know that nobody is in between: both show a
 * short authentication string, here as words, and people compare it. It covers both devices' keys, which
 * the encrypted connection has proven, and a nonce of each that was made for this connection.
 *
 *     joiner ── commitment to its nonce, names ──▶ member
 *     joiner ◀───────── nonce ──────────────────── member
 *     joiner ── its own nonce ───────────────────▶ member     both know the words
 *     joiner ◀───────── invite, or no ──────────── member     its person has compared them
 *
 * Somebody in between holds two conversations, and so two strings that have to look alike. The joiner is
 * bound to its nonce before it hears the member's, and the member says its own before it hears the
 * joiner's. So whoever chooses a nonce knows of no string yet what it will be: each conversation is one
 * guess at 66 bits, and no amount of computing makes it two. Without the commitment some 2³³ tries would
 * find a pair.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesEqual } from '../bytes/bytes.ts';
import { MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { MemberId } from '../types.ts';
import { decodeAnswer, decodeRequest, encodeAnswer, encodeRequest, NONCE_BYTES } from './messages.ts';
import type { Asker, Refusal } from './messages.ts';

/** Both ends, as the encrypted connection has proven them. */
export interface Ends {
  readonly joiner: MemberId;
  readonly member: MemberId;
}

export interface SideInit extends Ends {
  /** 32 random bytes, never used before. */
  readonly nonce: Uint8Array;
}

export type JoinerStep =
  /** `say` is to be sent; from now on `digest` is shown, as words. */
  | { readonly kind: 'compare'; readonly digest: Uint8Array; readonly say: Uint8Array }
  | { readonly kind: 'invited'; readonly invite: string }
  | { readonly kind: 'refused'; readonly why: Refusal }
  /** The other side does not keep to the protocol. */
  | { readonly kind: 'broken' };

export class PairingJoiner {
  readonly #init: SideInit;
  /** The first message of all. */
  readonly opening: Uint8Array;
  #isComparing = false;

  constructor(init: SideInit, asker: Asker) {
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
    return { kind: 'compare', digest, say: this.#init.nonce };
  }
}

export type MemberStep =
  /** `say` is to be sent, if this device may ask at all. */
  | { readonly kind: 'asked'; readonly say: Uint8Array }
  /** `digest` is shown, as words, until the person has decided. */
  | { readonly kind: 'compare'; readonly digest: Uint8Array; readonly asker: Asker }
  | { readonly kind: 'broken' };

interface Asked {
  readonly request: Uint8Array;
  readonly commitment: Uint8Array;
  readonly asker: Asker;
}

export class PairingMember {
  readonly #init: SideInit;
  #asked: Asked | undefined;
  #isOver = false;

  constructor(init: SideInit) {
    this.#init = init;
  }

  take(frame: Uint8Array): MemberStep {
    if (this.#isOver) return { kind: 'broken' };
    const step = this.#asked === undefined ? this.#hearRequest(frame) : this.#hearNonce(frame, this.#asked);
    this.#isOver = step.kind !== 'asked';
    return step;
  }

  #hearRequest(frame: Uint8Array): MemberStep {
    const request = orBroken(() => decodeRequest(frame));
    if ('kind' in request) return request;
    const { commitment, name, person } = request;
    this.#asked = { request: frame.slice(), commitment, asker: { name, person } };
    return { kind: 'asked', say: encodeAnswer({ kind: 'nonce', nonce: this.#init.nonce }) };
  }

  #hearNonce(nonce: Uint8Array, { request, commitment, asker }: Asked): MemberStep {
    if (nonce.length !== NONCE_BYTES || !bytesEqual(commitmentTo(nonce, this.#init), commitment))
      return { kind: 'broken' };
    return {
      kind: 'compare',
      digest: digestOf(this.#init, { request, member: this.#init.nonce, joiner: nonce }),
      asker,
    };
  }
}

/** The joiner's nonce cannot be told from it, nor another one be found that fits. */
function commitmentTo(nonce: Uint8Array, { joiner, member }: Ends): Uint8Array {
  return sha256(new ByteWriter().text('ringleaf pairing commitment 1').text(joiner).text(member).bytes(nonce).finish());
}

interface Said {
  readonly request: Uint8Array;
  readonly member: Uint8Array;
  readonly joiner: Uint8Array;
}

/** Of all that was said, so that nothing of it can differ between the two screens. */
function digestOf({ joiner, member }: Ends, said: Said): Uint8Array {
  const writer = new ByteWriter().text('ringleaf pairing words 1').text(joiner).text(member);
  return sha256(writer.bytes(said.request).bytes(said.member).bytes(said.joiner).finish());
}

function orBroken<T>(decode: () => T): T | { readonly kind: 'broken' } {
  try {
    return decode();
  } catch (error) {
    if (error instanceof MalformedError) return { kind: 'broken' };
    throw error;
  }
}
