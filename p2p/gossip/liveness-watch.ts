/** Reports changes in liveness. Liveness also changes as time passes, so it must be polled. */
import type { Kernel } from '../kernel/kernel.ts';
import { Column } from '../membership/member-slots.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Liveness, MemberId } from '../types.ts';

const LIVENESSES: readonly Liveness[] = ['suspect', 'alive', 'down'];
/** Most unconnected members polled per round. Large teams are polled in turns. */
const POLLS_PER_BEAT = 256;
/**
 * Time allowed for hinted handoff after a member comes back online. Hints arrive in batches, and again at each hint
 * interval; until then the member may be missing writes without knowing it.
 */
const HANDED_OVER_MS = 30_000;

export class LivenessWatch {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #onLost: (member: MemberId) => void;
  readonly #reported = new Column(0, 'byte');
  readonly #returnedMs = new Column(Number.NaN);
  /** When any peer last came back online. That peer may have hints for this member. */
  #lastReturnMs = Number.NEGATIVE_INFINITY;
  #next = 0;

  /** @param onLost Called when a member stops being alive. */
  constructor(kernel: Kernel, team: TeamState, onLost: (member: MemberId) => void) {
    this.#kernel = kernel;
    this.#team = team;
    this.#onLost = onLost;
  }

  /** Whether the member has been online long enough to have received all its hints. */
  hasCaughtUp(member: MemberId): boolean {
    const { now } = this.#kernel;
    const { self, slots } = this.#team;
    if (member === self) return now.nowMs - this.#lastReturnMs >= HANDED_OVER_MS;
    const slot = slots.find(member);
    return LIVENESSES[this.#reported.get(slot)] === 'alive' && now.nowMs - this.#returnedMs.get(slot) >= HANDED_OVER_MS;
  }

  /** Called every gossip round. */
  poll(): void {
    let isChanged = false;
    const { slots, detector } = this.#team;
    for (const member of detector.connectedMembers()) if (this.#update(member)) isChanged = true;
    for (let polls = Math.min(POLLS_PER_BEAT, slots.size); polls > 0; polls -= 1) {
      this.#next = (this.#next + 1) % slots.size;
      const member = slots.member(this.#next);
      if (member !== undefined && !detector.isConnected(member) && this.#update(member, this.#next)) isChanged = true;
    }
    if (isChanged) this.#kernel.notify(() => ({ kind: 'members' }));
  }

  /** Checks one member immediately, after an event that concerns it. */
  check(member: MemberId): void {
    if (this.#update(member)) this.#kernel.notify(() => ({ kind: 'members' }));
  }

  /** Records and reports a change in liveness. The common case, no change, is checked first. */
  #update(member: MemberId, slot = this.#team.slots.of(member)): boolean {
    const { now } = this.#kernel;
    const { self, roster, detector, disconnections } = this.#team;
    const from = LIVENESSES[this.#reported.get(slot)] ?? 'suspect';
    const to = detector.livenessAt(slot, member, now.nowMs);
    if (from === to || member === self || !roster.isMember(member)) return false;
    this.#reported.set(slot, LIVENESSES.indexOf(to));
    this.#kernel.activity.record();
    if (to === 'alive') {
      this.#returnedMs.set(slot, now.nowMs);
      this.#lastReturnMs = now.nowMs;
      disconnections.returned(member);
    }
    const reason = detector.isConnected(member) ? 'connected' : 'not connected';
    this.#kernel.emit({ kind: 'trace', event: { kind: 'liveness', member, from, to, reason } });
    if (from === 'alive') {
      disconnections.lost(member, detector.lastContactMs(member) ?? now.nowMs);
      this.#onLost(member);
    }
    return true;
  }
}
