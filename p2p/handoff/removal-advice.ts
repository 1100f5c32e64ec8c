/**
 * Explains a missed quorum during a join. A new device does not replace a dead one until somebody removes that, and only
 * a person knows whether an offline device is dead.
 */
import { LEVEL_BUCKETS } from '../buckets.ts';
import type { Command, Refusal } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { LEVEL } from '../membership/level.ts';
import type { ReleaseGate } from '../membership/release-gate.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId } from '../types.ts';

type Unreachable = Extract<Refusal, { readonly kind: 'unreachable' }>;

/** `lastOwned` visits every partition, and an import may miss its quorum once per key. */
const CACHE_MS = 5_000;

export class RemovalAdvice {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #releases: ReleaseGate;
  readonly #lastOwned: (members: readonly MemberId[]) => number;
  #cached = { state: '', untilMs: 0, isSafe: false };

  constructor(
    kernel: Kernel,
    team: TeamState,
    releases: ReleaseGate,
    lastOwned: (members: readonly MemberId[]) => number,
  ) {
    this.#kernel = kernel;
    this.#team = team;
    this.#releases = releases;
    this.#lastOwned = lastOwned;
  }

  /**
   * Names the key's offline owners, unless one of them only needs an update, or offline members may have the only
   * copies of some data. Has no effects.
   */
  addTo(refusal: Unreachable, command: Command): Unreachable {
    const team = this.#team;
    if (command.kind !== 'put' && command.kind !== 'get') return refusal;
    if (team.placement === team.pendingPlacement || !team.roster.all().some(({ status }) => status === 'joining'))
      return refusal;
    const { primaries } = team.preferenceList(team.keyRef(command.bucket, command.key));
    const offline = primaries.filter((member) => team.liveness(member) !== 'alive');
    const isCause = offline.length > 0 && primaries.length - offline.length < refusal.needed;
    if (!isCause || offline.some((member) => this.#needsUpdate(member)) || !this.#isSafe()) return refusal;
    return { ...refusal, removable: offline.map((member) => team.roster.get(member)?.name ?? member).sort() };
  }

  /** An old device that has stayed off since this one's update was never refused, but lacks the level's marker. */
  #needsUpdate(member: MemberId): boolean {
    if (this.#releases.needsUpdate(member)) return true;
    const markers = this.#team.buckets.all().filter(({ bucket }) => bucket.startsWith(`${LEVEL_BUCKETS}${LEVEL}-`));
    return markers.length > 0 && !markers.some(({ bucket }) => bucket.endsWith(`-${member}`));
  }

  #isSafe(): boolean {
    const team = this.#team;
    const { nowMs } = this.#kernel.now;
    const offline = team.peers().filter((member) => team.liveness(member) !== 'alive');
    const state = `${team.placement.version} ${team.buckets.revision} ${offline.join()}`;
    if (state !== this.#cached.state || nowMs >= this.#cached.untilMs)
      this.#cached = { state, untilMs: nowMs + CACHE_MS, isSafe: this.#lastOwned(offline) === 0 };
    return this.#cached.isSafe;
  }
}
