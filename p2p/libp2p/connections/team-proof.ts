/**
 * The first exchange on a lane: a mutual proof that both ends belong to the same team. It is based on the team's
 * founding nonce, which only admitted devices receive. Invites, mDNS and the team id do not reveal it.
 *
 *     dialler ── nonce ───────────▶ listener
 *     dialler ◀── nonce ‖ proof ─── listener    if wrong: the dialler sends only an empty frame
 *     dialler ── proof ───────────▶ listener    if wrong or empty: the stream is reset
 *
 * A proof is bound to both peer ids (authenticated by Noise), the direction and both nonces. It cannot be replayed, and
 * reveals nothing to outsiders. A removed member can still produce one but learns nothing new; the hellos decide
 * whether it is admitted.
 */
import { createHash, createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import { ByteWriter } from '../../bytes/byte-writer.ts';
import type { MemberId, Team } from '../../types.ts';

const NONCE_BYTES = 32;
const PROOF_BYTES = 32;
/** Largest frame of the proof. */
export const PROOF_MAX_BYTES = NONCE_BYTES + PROOF_BYTES;
const REJECTION = new Uint8Array(0);

export interface Ends {
  readonly dialler: MemberId;
  readonly listener: MemberId;
}

type Side = keyof Ends;

export interface Step {
  readonly state: 'going-on' | 'proven' | 'wrong';
  /** The frame to send now, if any. */
  readonly send: Uint8Array | undefined;
}

/** A secret that only members of the team know. */
export function teamSecret({ id, nonce }: Pick<Team, 'id' | 'nonce'>): Uint8Array {
  return createHash('sha256')
    .update(new ByteWriter().text('ringleaf team secret 1').text(id).bytes(nonce).finish())
    .digest();
}

/** One side of the proof on one lane. */
export class TeamProof {
  readonly #secret: Uint8Array;
  readonly #ends: Ends;
  readonly #side: Side;
  readonly #nonce: Uint8Array = randomBytes(NONCE_BYTES);
  /** The peer's nonce. */
  #peerNonce: Uint8Array | undefined;

  constructor(secret: Uint8Array, ends: Ends, side: Side) {
    this.#secret = secret;
    this.#ends = ends;
    this.#side = side;
  }

  /** The first frame to send, if this side is the dialler. */
  get opening(): Uint8Array | undefined {
    return this.#side === 'dialler' ? this.#nonce : undefined;
  }

  /** Handles a frame from the peer. */
  take(frame: Uint8Array): Step {
    if (this.#side === 'dialler') return this.#asDialler(frame);
    return this.#peerNonce === undefined ? this.#answer(frame) : this.#asListener(frame);
  }

  #answer(nonce: Uint8Array): Step {
    if (nonce.byteLength !== NONCE_BYTES) return { state: 'wrong', send: undefined };
    this.#peerNonce = nonce.slice();
    return { state: 'going-on', send: Buffer.concat([this.#nonce, this.#proof('listener')]) };
  }

  #asDialler(frame: Uint8Array): Step {
    this.#peerNonce = frame.slice(0, NONCE_BYTES);
    if (!this.#isProof(frame.subarray(NONCE_BYTES), 'listener')) return { state: 'wrong', send: REJECTION };
    return { state: 'proven', send: this.#proof('dialler') };
  }

  #asListener(frame: Uint8Array): Step {
    return { state: this.#isProof(frame, 'dialler') ? 'proven' : 'wrong', send: undefined };
  }

  #isProof(bytes: Uint8Array, by: Side): boolean {
    return bytes.byteLength === PROOF_BYTES && timingSafeEqual(bytes, this.#proof(by));
  }

  #proof(by: Side): Uint8Array {
    const { dialler, listener } = this.#ends;
    const peerNonce = this.#peerNonce ?? new Uint8Array(0);
    const [first, second] = this.#side === 'dialler' ? [this.#nonce, peerNonce] : [peerNonce, this.#nonce];
    const message = new ByteWriter()
      .text('ringleaf team proof 1')
      .text(by)
      .text(dialler)
      .text(listener)
      .bytes(first)
      .bytes(second);
    return createHmac('sha256', this.#secret).update(message.finish()).digest();
  }
}
