/**
 * Decides whether enough of a leaving member's successors have its data.
 *
 *     any n       every future owner has the partition                        TR-3
 *     n = all     or a write quorum of them has it, and at least two          TR-34
 *     numeric n   likewise, but also a majority, and all that are online      TR-34
 *                 offline owners count by their saved confirmations          TR-38
 *
 * A read hears all owners but w − 1, or else is marked (QP-104). A write that w remaining owners have is therefore as
 * safe as when it was acknowledged, and anti-entropy brings it to the others.
 */
import { DEFAULT_SETTINGS } from '../buckets.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Task } from '../kernel/task.ts';
import type { TeamState } from '../membership/team-state.ts';
import { quorumSize } from '../quorum/quorum-size.ts';
import { sharesPlacement } from '../repair/shared-placement.ts';
import { classOf, type Scope, toCopiesSetting } from '../ring/scope.ts';
import type { MemberId, PartitionId } from '../types.ts';
import type { Receipts } from './receipts.ts';
import type { Holdings, SavedConfirmations } from './saved-confirmations.ts';
import type { OfferResult } from './version-offers.ts';

/** The loss of one device after the departure must lose no data. */
const QUORUM_MIN = 2;

export interface Confirmation {
  /** The owner has everything that the partition held. */
  readonly isPushed: boolean;
  /** The owner is still fetching this partition. */
  readonly isFetching: boolean;
}

type Confirmations = Pick<Receipts<Confirmation>, 'get'>;

export class Successors {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #confirmations: Confirmations;
  readonly #saved: SavedConfirmations;

  constructor(kernel: Kernel, team: TeamState, confirmations: Confirmations, saved: SavedConfirmations) {
    this.#kernel = kernel;
    this.#team = team;
    this.#confirmations = confirmations;
    this.#saved = saved;
  }

  /** The partition's future owners, each on a machine of its own. */
  of(scope: Pick<Scope, 'n'>, partition: PartitionId): readonly MemberId[] {
    const { primaries } = this.#team.pendingPlacement.preferenceList(partition, toCopiesSetting(scope));
    return primaries.filter((owner) => owner !== this.#team.self);
  }

  /** The partition's other leaving owners, if `n` is numeric. They remain owners after this member has left. */
  otherLeavers(scope: Pick<Scope, 'n'>, partition: PartitionId): readonly MemberId[] {
    const { placement, roster, self } = this.#team;
    const n = toCopiesSetting(scope);
    const owners = n === 'all' ? [] : placement.preferenceList(partition, n).primaries;
    return owners.filter((owner) => owner !== self && roster.get(owner)?.status === 'leaving');
  }

  /** The number of owners that suffices for the buckets of this class. */
  quorum(scope: Pick<Scope, 'n'>): number {
    const { buckets, placement, pendingPlacement, self } = this.#team;
    // Joining and other leaving members count, because a reader's ring may have either.
    const others = [...placement.members, ...pendingPlacement.members].filter(({ member }) => member !== self);
    const machines = new Set(others.map(({ machine }) => machine)).size;
    const n = toCopiesSetting(scope);
    const copies = n === 'all' ? machines : Math.min(n, machines);
    // A later owner fetches from any majority (TR-6).
    const least = n === 'all' ? QUORUM_MIN : Math.max(QUORUM_MIN, quorumSize('quorum', copies));
    return buckets
      .all()
      .map(({ bucket }) => buckets.settings(bucket))
      .filter((settings) => settings.n === n)
      .reduce((most, { w }) => Math.max(most, quorumSize(w, copies)), least);
  }

  /** Whether no quorum stands in for this owner. Waiting for the online owners keeps all `n` copies if possible. */
  isRequired(scope: Pick<Scope, 'n'>, owner: MemberId): boolean {
    return toCopiesSetting(scope) !== 'all' && this.#team.liveness(owner) === 'alive';
  }

  /** Whether the owner is up, has fetched the partition, and has confirmed it over its current connection. */
  isComplete(owner: MemberId, scope: Scope, partition: PartitionId): boolean {
    const confirmation = this.#confirmations.get(owner, scope, partition);
    return confirmation?.isPushed === true && !confirmation.isFetching && this.#team.roster.get(owner)?.status === 'up';
  }

  /** Whether saved confirmations count beside these online owners. All offline owners may have died. */
  mayUseSaved(online: readonly MemberId[]): boolean {
    return online.some((owner) => this.#saved.hasRecordsOf(owner));
  }

  /**
   * Returns the unconfirmed owners of each partition that has too few confirmations, and the required ones.
   * @param mayCount Restricts the owners that count towards a quorum.
   */
  awaited(held: Holdings, offers: OfferResult, mayCount: (owner: MemberId) => boolean = () => true): MemberId[] {
    const team = this.#team;
    const awaited = new Set<MemberId>();
    for (const [scope, roots] of held) {
      const quorum = this.quorum(scope);
      for (const partition of roots.keys()) {
        const hasConfirmed = (owner: MemberId): boolean =>
          team.liveness(owner) === 'alive' &&
          !offers.lacking.has(owner) &&
          this.#confirmations.get(owner, scope, partition)?.isPushed === true;
        const counts = (owner: MemberId): boolean =>
          hasConfirmed(owner) &&
          mayCount(owner) &&
          this.isComplete(owner, scope, partition) &&
          (toCopiesSetting(scope) !== 'all' || team.placement.isPrimary(owner, partition, 'all'));
        const owners = this.of(scope, partition);
        const online = owners.filter(counts);
        const saved = owners.filter((one) => team.liveness(one) !== 'alive' && this.#saved.has(one, scope, partition));
        const isEnough = (offline: readonly MemberId[]): boolean =>
          online.length + offline.length >= quorum &&
          this.#coversInterimRing(scope, partition, (owner) => hasConfirmed(owner) || offline.includes(owner));
        const unconfirmed = owners.filter((owner) => !hasConfirmed(owner));
        const unmet = unconfirmed.filter((owner) => !saved.includes(owner));
        // An owner that has confirmed earlier is named only if its return can end the wait, or nobody else is left.
        const missing = isEnough(saved) || unmet.length === 0 ? unconfirmed : unmet;
        const hasQuorum = isEnough(this.mayUseSaved(online) ? saved : []);
        for (const owner of missing) if (!hasQuorum || this.isRequired(scope, owner)) awaited.add(owner);
      }
    }
    return [...awaited];
  }

  /**
   * Between two departures, only some future owners are owners. A write keeps its quorum in that ring if whoever
   * replaces this member has it, or a quorum of the current owners.
   */
  #coversInterimRing(scope: Scope, partition: PartitionId, hasConfirmed: (owner: MemberId) => boolean): boolean {
    if (this.otherLeavers(scope, partition).length === 0) return true;
    const { primaries } = this.#team.placement.preferenceList(partition, toCopiesSetting(scope));
    const gaining = this.of(scope, partition).filter((owner) => !primaries.includes(owner));
    return gaining.every(hasConfirmed) || primaries.filter(hasConfirmed).length >= this.quorum(scope);
  }

  /** A peer with this placement has not begun to leave unnoticed, and a later leave hands over what it has now. */
  sharesPlacement(peer: MemberId): Task<boolean> {
    return sharesPlacement(this.#kernel, this.#team, peer, classOf(DEFAULT_SETTINGS.n));
  }
}
