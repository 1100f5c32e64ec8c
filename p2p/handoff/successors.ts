/**
 * Decides whether enough of a leaving member's successors have its data.
 *
 *     any n       every future owner has the partition                        TR-3
 *     n = all     or a write quorum of them has it, and at least two          TR-34
 *
 * A read hears all owners but w − 1, or else is marked (QP-104). A write that w remaining owners have is therefore as
 * safe as when it was acknowledged, and anti-entropy brings it to the others.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { Task } from '../kernel/task.ts';
import type { TeamState } from '../membership/team-state.ts';
import { quorumSize } from '../quorum/quorum-size.ts';
import type { Roots } from '../repair/merkle-trees.ts';
import { sharesPlacement } from '../repair/shared-placement.ts';
import { classOf, type Scope, toCopiesSetting } from '../ring/scope.ts';
import type { MemberId, PartitionId } from '../types.ts';
import type { Receipts } from './receipts.ts';
import type { OfferResult } from './version-offers.ts';

/** The loss of one device after the departure must lose no data. */
const QUORUM_MIN = 2;

/** The partitions in which a leaving member has keys. */
export type Holdings = ReadonlyMap<Scope, Roots>;

export interface Confirmation {
  /** The owner has everything that the partition held. */
  readonly isPushed: boolean;
  /** The owner is still fetching this partition of the fully replicated buckets. */
  readonly isFetching: boolean;
}

type Confirmations = Pick<Receipts<Confirmation>, 'get'>;

export class Successors {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #confirmations: Confirmations;

  constructor(kernel: Kernel, team: TeamState, confirmations: Confirmations) {
    this.#kernel = kernel;
    this.#team = team;
    this.#confirmations = confirmations;
  }

  /** The partition's future owners, each on a machine of its own. */
  of(scope: Pick<Scope, 'n'>, partition: PartitionId): readonly MemberId[] {
    const { primaries } = this.#team.pendingPlacement.preferenceList(partition, toCopiesSetting(scope));
    return primaries.filter((owner) => owner !== this.#team.self);
  }

  /** The number of owners that suffices for the fully replicated buckets. */
  quorum(): number {
    const { buckets, placement, pendingPlacement, self } = this.#team;
    // Joining and other leaving members count, because a reader's ring may have either.
    const others = [...placement.members, ...pendingPlacement.members].filter(({ member }) => member !== self);
    const machines = new Set(others.map(({ machine }) => machine)).size;
    return buckets
      .all()
      .map(({ bucket }) => buckets.settings(bucket))
      .reduce((most, { n, w }) => (n === 'all' ? Math.max(most, quorumSize(w, machines)) : most), QUORUM_MIN);
  }

  /**
   * Returns the unconfirmed owners of each partition that has too few confirmations.
   * @param mayCount Restricts the owners that count towards a quorum.
   */
  awaited(held: Holdings, offers: OfferResult, mayCount: (owner: MemberId) => boolean = () => true): MemberId[] {
    const team = this.#team;
    const quorum = this.quorum();
    const awaited = new Set<MemberId>();
    for (const [scope, roots] of held) {
      for (const partition of roots.keys()) {
        const hasConfirmed = (owner: MemberId): boolean =>
          team.liveness(owner) === 'alive' &&
          !offers.lacking.has(owner) &&
          this.#confirmations.get(owner, scope, partition)?.isPushed === true;
        const counts = (owner: MemberId): boolean =>
          hasConfirmed(owner) &&
          mayCount(owner) &&
          !offers.unsupported.has(owner) &&
          this.#confirmations.get(owner, scope, partition)?.isFetching === false &&
          team.roster.get(owner)?.status === 'up' &&
          team.placement.isPrimary(owner, partition, 'all');
        const owners = this.of(scope, partition);
        if (toCopiesSetting(scope) === 'all' && owners.filter(counts).length >= quorum) continue;
        for (const owner of owners) if (!hasConfirmed(owner)) awaited.add(owner);
      }
    }
    return [...awaited];
  }

  /** A peer with this placement has not begun to leave unnoticed, and a later leave hands over what it has now. */
  sharesPlacement(peer: MemberId): Task<boolean> {
    return sharesPlacement(this.#kernel, this.#team, peer, classOf('all'));
  }
}
