/**
 * Finds the keys of which a reader's copy has a write that the team will never have. A coordinator sends its writes to
 * readers at once, and may then be demoted or lose its store before any owner has them.
 */
import { toHex } from '../bytes/bytes.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Difference } from '../repair/merkle-diff.ts';
import type { MemberId } from '../types.ts';

/** Exchange intervals after which an owner has received all that the other owners have. */
const INTERVALS = 3;
const NOTED_MAX = 4_096;

export class SurplusKeys {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #hasCaughtUp: (peer: MemberId) => boolean;
  /** The owner's hash of each differing key, and when it was first seen. The oldest entry comes first. */
  readonly #noted = new Map<string, { readonly hash: string; readonly sinceMs: number }>();

  constructor(kernel: Kernel, team: TeamState, hasCaughtUp: (peer: MemberId) => boolean) {
    this.#kernel = kernel;
    this.#team = team;
    this.#hasCaughtUp = hasCaughtUp;
  }

  /** Notes a difference. Returns true if fetching has not ended it, although the owner's copy has long been the same. */
  isSurplus(peer: MemberId, { localRef: ref, peerHash }: Difference): boolean {
    if (ref === undefined) return false;
    const { now, config } = this.#kernel;
    const [name, hash] = [`${peer} ${ref.id}`, peerHash === undefined ? '' : toHex(peerHash)];
    const noted = this.#noted.get(name);
    const owners = this.#team.ownersOf(ref.partition, this.#team.buckets.settings(ref.bucket).n);
    const mayArrive = this.#team.handingOver().length > 0 || !owners.every(this.#hasCaughtUp);
    if (noted?.hash === hash && !mayArrive) return now.nowMs - noted.sinceMs >= INTERVALS * config.exchangeIntervalMs;
    this.#noted.delete(name);
    const [oldest] = this.#noted.keys();
    if (oldest !== undefined && this.#noted.size >= NOTED_MAX) this.#noted.delete(oldest);
    this.#noted.set(name, { hash, sinceMs: now.nowMs });
    return false;
  }
}
