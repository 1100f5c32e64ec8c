/**
 * Times the gossip rounds. An unattended member of a stable team slows them down to the quiet pace:
 *
 *     usual ──unattended, stable, and no activity for `quietAfterMs`──► quiet
 *     quiet ──attended, any activity, or a reply outstanding for one usual interval──► usual
 *
 * Peers need not know the pace. Each member contacts its peers often enough for its own timeouts, and a quiet member
 * replies at once.
 */
import type { Fencing } from '../fencing/fencing.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Timer } from '../kernel/timer-queue.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId } from '../types.ts';

/** The interval of the quiet pace, in usual intervals. */
const QUIET_BEATS = 10;

export class BeatTimer {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #beat: () => void;
  #isAttended = true;
  /** The activity count at the last round, and when it was seen to change. */
  #activity = 0;
  #activeMs = 0;
  /** Set while a round is postponed. */
  #postponed: Timer | undefined;

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing, beat: () => void) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#beat = beat;
  }

  setAttended(isAttended: boolean): void {
    this.#isAttended = isAttended;
    this.endQuiet();
  }

  /** Call at the end of each round. */
  schedule(): void {
    this.#kernel.after(this.#kernel.config.gossipIntervalMs, () => this.#beatOrPostpone());
  }

  /** Returns to the usual pace for at least `quietAfterMs`. A postponed round runs in the next step. */
  readonly endQuiet = (): void => {
    const { timers, now } = this.#kernel;
    this.#activeMs = now.nowMs;
    this.#team.detector.setQuiet(false, now.nowMs);
    if (this.#postponed === undefined) return;
    timers.cancel(this.#postponed);
    this.#postponed = undefined;
    timers.set(now.nowMs, this.#beat);
  };

  /** The peers to contact out of turn, because the quiet pace has left them unchecked for a whole round. */
  silentPeers(): readonly MemberId[] {
    const { detector } = this.#team;
    const sinceMs = this.#kernel.now.nowMs - QUIET_BEATS * this.#kernel.config.gossipIntervalMs;
    return [...detector.connectedMembers()].filter(
      (member) => this.#team.isPeer(member) && detector.isUncheckedSince(member, sinceMs),
    );
  }

  #beatOrPostpone(): void {
    const { activity, config, now } = this.#kernel;
    if (this.#isAttended || this.#activity !== activity.count || !this.#isStable()) this.endQuiet();
    this.#activity = activity.count;
    if (now.nowMs - this.#activeMs <= config.quietAfterMs) return this.#beat();
    this.#team.detector.setQuiet(true, now.nowMs);
    activity.once(this.endQuiet);
    this.#postponed = this.#kernel.after((QUIET_BEATS - 1) * config.gossipIntervalMs, () => {
      this.#postponed = undefined;
      this.#beat();
    });
  }

  /** Whether each other member either replies or is down. Without a full mesh, peers depend on relayed heartbeats. */
  #isStable(): boolean {
    const team = this.#team;
    const { detector, roster } = team;
    if (roster.size > this.#kernel.config.connectedMembersMax || this.#fencing.isQuarantined) return false;
    return team
      .others()
      .every((member) =>
        detector.isConnected(member)
          ? team.liveness(member) === 'alive' && !detector.hasOutstandingReply(member)
          : team.liveness(member) === 'down',
      );
  }
}
