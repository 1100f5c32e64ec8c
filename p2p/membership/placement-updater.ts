/**
 * When news of members change who keeps what. To work that out takes a while, in one step, and a
 * member may sign new weights as often as it likes: so the first few changes count at once, and those
 * that follow on their heels together, some time later. Until then this member is as one that has
 * heard of them later, which gossip makes of anybody.
 *
 *     change  change  change  change │ change change change …        change
 *       at once, as long as there is credit │ together, once there is some
 *
 * What this member says of itself counts at once: to leave, it has to know who is to have what it keeps.
 */
import type { Kernel } from '../kernel/kernel.ts';
import { Placement } from '../ring/placement.ts';
import type { MemberRecord } from '../types.ts';
import type { TeamState } from './team-state.ts';

/** Rings that come about at once, and how long one of them takes to be allowed for again. */
export const CREDIT_MAX = 4;
export const CREDIT_EVERY_MS = 2_000;

export class PlacementUpdater {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  #credit = CREDIT_MAX;
  #creditedMs = Number.NEGATIVE_INFINITY;
  #isWaiting = false;

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
  }

  /** @param isOwn News of this member are among what has changed. */
  update(isOwn: boolean): void {
    const { now } = this.#kernel;
    const team = this.#team;
    const { placement, pendingPlacement } = team;
    const records = this.#records();
    const up = records.filter(({ status }) => status === 'up' || status === 'leaving');
    const ring = changed(placement, new Placement(keepers(up), team.partitions));
    const soon = new Placement(
      keepers(records.filter(({ status }) => status === 'up' || status === 'joining')),
      team.partitions,
    );
    const pending = soon.version === ring.version ? ring : changed(pendingPlacement, soon);
    const isSame = ring === placement && pending === pendingPlacement;
    if (!isSame && !isOwn && !this.#mayChange()) return;
    if (team.departed === undefined) team.lostStores.look(team.roster, placement, ring);
    if (isSame) return;
    this.#team.placement = ring;
    this.#team.pendingPlacement = pending;
    this.#team.ringChangedMs = now.nowMs;
    if (ring !== placement)
      this.#kernel.emit({ kind: 'trace', event: { kind: 'ring', version: ring.version, members: up.length } });
  }

  /** If not, it is tried again as soon as it may. */
  #mayChange(): boolean {
    const { nowMs } = this.#kernel.now;
    const earned = Math.floor((nowMs - this.#creditedMs) / CREDIT_EVERY_MS);
    if (this.#credit + earned >= CREDIT_MAX) this.#creditedMs = nowMs;
    else this.#creditedMs += earned * CREDIT_EVERY_MS;
    this.#credit = Math.min(CREDIT_MAX, this.#credit + earned);
    if (this.#credit > 0) {
      this.#credit -= 1;
      return true;
    }
    if (!this.#isWaiting) {
      this.#isWaiting = true;
      this.#kernel.after(this.#creditedMs + CREDIT_EVERY_MS - nowMs, () => {
        this.#isWaiting = false;
        this.update(false);
      });
    }
    return false;
  }

  /** Whoever is out is a ring of one, for reading what it has. */
  #records(): readonly MemberRecord[] {
    const { roster, self, departed } = this.#team;
    const own = roster.get(self);
    return departed === undefined || own === undefined ? roster.all() : [{ ...own, status: 'up' }];
  }
}

/** Where only those stay who are to keep nothing, they keep it all: a ring of nobody would lose what a leaver hands over. */
function keepers(records: readonly MemberRecord[]): readonly MemberRecord[] {
  return records.some(({ weight }) => weight > 0) ? records : records.map((record) => ({ ...record, weight: 1 }));
}

/** The one that is known goes on, with what was worked out of it, if nothing is new. */
function changed(known: Placement, next: Placement): Placement {
  return known.version === next.version ? known : next;
}
