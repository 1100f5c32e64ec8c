/**
 * Distinguishes a restart from a clone. Each run of a process has its own boot nonce. A restarted member moves to a new
 * nonce and never reuses an old one, whereas two running copies of a data directory alternate. A nonce that reappears
 * therefore means that two instances share one key.
 *
 *     connections   p  q  p  → cloned: p and q are refused while both keep connecting
 *                   p  p  p  → q was silent for `RESOLVED_AFTER_MS`: it has stopped, and p is admitted
 */
import type { MemberId } from '../../types.ts';
import { BOOT_NONCES_KEPT, PEER_BOOK_MAX, RESOLVED_AFTER_MS } from '../limits.ts';
import { setNewest } from '../../maps.ts';

export type BootVerdict = 'same-run' | 'new-run' | 'copied';

export class BootNonces {
  /** Nonces of a member, oldest first; the last one is the current run. */
  readonly #seen = new Map<MemberId, readonly string[]>();
  /** For each cloned member, when each of its instances last tried to connect. */
  readonly #copied = new Map<MemberId, Map<string, number>>();

  /** Records a connection whose credentials were valid. */
  observe(member: MemberId, nonce: string, nowMs: number): BootVerdict {
    const seen = this.#seen.get(member) ?? [];
    const current = seen.at(-1);
    if (current === nonce) return 'same-run';
    if (current !== undefined && seen.includes(nonce)) {
      this.#seen.delete(member);
      this.#copied.set(
        member,
        new Map([
          [current, nowMs],
          [nonce, nowMs],
        ]),
      );
      return 'copied';
    }
    this.#remember(member, [...seen, nonce].slice(-BOOT_NONCES_KEPT));
    return 'new-run';
  }

  /** Records a connection attempt, and returns whether another instance of this cloned member is still active. */
  isRefused(member: MemberId, nonce: string, nowMs: number): boolean {
    const runs = this.#copied.get(member);
    if (runs === undefined) return false;
    for (const [run, attemptedMs] of runs) if (nowMs - attemptedMs > RESOLVED_AFTER_MS) runs.delete(run);
    if (runs.size < BOOT_NONCES_KEPT) runs.set(nonce, nowMs);
    if (runs.size > 1) return true;
    this.#copied.delete(member);
    this.#remember(member, [nonce]);
    return false;
  }

  #remember(member: MemberId, nonces: readonly string[]): void {
    setNewest(this.#seen, member, nonces, PEER_BOOK_MAX);
  }
}
