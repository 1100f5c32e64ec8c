/**
 * Rate-limits pairing requests, which bounds how often the user is interrupted. A member accepts them only after its
 * user enables pairing: for a limited time, from one device at a time, and up to a number of failed attempts.
 *
 * An attempt counts as failed only once its words were shown. Otherwise any stranger could disable pairing by aborting
 * repeatedly. A man in the middle (`pairing.ts`) is therefore limited only by time, to millions of guesses out of 2⁶⁶.
 */
import { PAIRING_OPEN_MAX_MS } from '../bounds.ts';
import type { MemberId } from '../types.ts';
import type { Refusal } from './messages.ts';

/** How long a declined device stays blocked, even if pairing is enabled again. */
export const REFUSED_FOR_MS = 2 * 60_000;
/** Pairing is disabled after this many attempts that reached the verification step but did not succeed. */
export const FAILED_ATTEMPTS_MAX = 10;
const REFUSED_MAX = 256;

interface Turn {
  readonly joiner: MemberId;
  readonly isShown: boolean;
  readonly isRejected: boolean;
}

export class PairingGate {
  #opensUntilMs = Number.NEGATIVE_INFINITY;
  #turn: Turn | undefined;
  #failedAttempts = 0;
  /** When each device's block expires, oldest first. */
  readonly #refused = new Map<MemberId, number>();

  open(nowMs: number, forMs: number): void {
    this.#opensUntilMs = nowMs + Math.min(forMs, PAIRING_OPEN_MAX_MS);
    this.#failedAttempts = 0;
  }

  /** Rejects new requests. A session in progress may continue. */
  close(): void {
    this.#opensUntilMs = Number.NEGATIVE_INFINITY;
  }

  /** Closes, and also keeps the session in progress from being shown, even after reopening. */
  reject(): void {
    this.close();
    if (this.#turn !== undefined) this.#turn = { ...this.#turn, isRejected: true };
  }

  isOpen(nowMs: number): boolean {
    return nowMs < this.#opensUntilMs && this.#failedAttempts < FAILED_ATTEMPTS_MAX;
  }

  /** Returns a refusal, or `undefined` to start a session that lasts until `end`. */
  begin(joiner: MemberId, nowMs: number): Refusal | undefined {
    if (!this.isOpen(nowMs) || (this.#refused.get(joiner) ?? nowMs) > nowMs) return 'no';
    if (this.#turn !== undefined) return 'busy';
    this.#turn = { joiner, isShown: false, isRejected: false };
    return undefined;
  }

  /**
   * Call before showing a joining device's verification words. Returns false if the device has no session or was
   * refused.
   */
  show(joiner: MemberId): boolean {
    if (this.#turn?.joiner !== joiner || this.#turn.isRejected) return false;
    this.#turn = { ...this.#turn, isShown: true };
    return true;
  }

  /** @param outcome `gone` means that the device disconnected or timed out. */
  end(joiner: MemberId, outcome: 'let-in' | 'refused' | 'gone', nowMs: number): void {
    if (this.#turn?.joiner !== joiner) return;
    const { isShown } = this.#turn;
    this.#turn = undefined;
    if (outcome === 'let-in') this.#failedAttempts = 0;
    else if (isShown) this.#failedAttempts += 1;
    if (outcome === 'refused') this.#refuse(joiner, nowMs);
  }

  #refuse(joiner: MemberId, nowMs: number): void {
    this.#refused.delete(joiner);
    this.#refused.set(joiner, nowMs + REFUSED_FOR_MS);
    const [oldest] = this.#refused.keys();
    if (this.#refused.size > REFUSED_MAX && oldest !== undefined) this.#refused.delete(oldest);
  }
}
