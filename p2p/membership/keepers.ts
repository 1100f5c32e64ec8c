/**
 * Chooses who keeps a partition while some of its owners are long absent. The choice is a local opinion: it changes no
 * ownership, and members that disagree only make more copies.
 *
 *     pending list   A   B   C │ D   E          B is long absent:   A, C and D are the keepers
 *                    primaries │ fallbacks                          D, which is no owner, is a standby
 */
import type { Placement } from '../ring/placement.ts';
import { type RingMember, zoneOf } from '../ring/ring-member.ts';
import type { MemberId, PartitionId } from '../types.ts';

interface Rings {
  readonly pendingPlacement: Placement;
  ownersOf(partition: PartitionId, n: number): readonly MemberId[];
}

export class Keepers {
  /** The long-absent members. The set is replaced only when it changes. */
  absent: ReadonlySet<MemberId> = new Set();
  readonly #rings: Rings;

  constructor(rings: Rings) {
    this.#rings = rings;
  }

  /** Returns whether the set has changed. */
  setAbsent(members: readonly MemberId[]): boolean {
    if (members.length === this.absent.size && members.every((member) => this.absent.has(member))) return false;
    this.absent = new Set(members);
    return true;
  }

  /** Whether the partition has a long-absent owner, for which another member could stand by. */
  areNeeded(partition: PartitionId, n: number | 'all'): boolean {
    if (this.absent.size === 0 || n === 'all') return false;
    return this.#rings.ownersOf(partition, n).some((owner) => this.absent.has(owner));
  }

  /** Up to `n` members on distinct machines, and in distinct zones where possible. Empty unless `areNeeded`. */
  of(partition: PartitionId, n: number | 'all'): readonly MemberId[] {
    if (n === 'all' || !this.areNeeded(partition, n)) return [];
    const ring = this.#rings.pendingPlacement;
    const chosen = this.#present(ring.preferenceList(partition, n).primaries);
    const fill = (domainOf: (member: RingMember) => string): void => {
      for (const next of this.candidates(partition, n)) {
        if (chosen.length >= n) return;
        if (!chosen.some((one) => one.machine === next.machine || domainOf(one) === domainOf(next))) chosen.push(next);
      }
    };
    fill(zoneOf);
    fill(({ machine }) => machine);
    return chosen.map(({ member }) => member);
  }

  /**
   * The members that are not long absent, in order of preference. A preference list has at most 16 fallbacks and one
   * member of each machine, so the rest of the ring follows, rotated to spread the load.
   */
  *candidates(partition: PartitionId, n: number): Generator<RingMember> {
    const ring = this.#rings.pendingPlacement;
    const { primaries, fallbacks } = ring.preferenceList(partition, n);
    const listed = [...primaries, ...fallbacks];
    yield* this.#present(listed);
    const first = partition % ring.members.length;
    for (const next of [...ring.members.slice(first), ...ring.members.slice(0, first)])
      if (!this.absent.has(next.member) && !listed.includes(next.member)) yield next;
  }

  #present(members: readonly MemberId[]): RingMember[] {
    const ring = this.#rings.pendingPlacement;
    return members.filter((member) => !this.absent.has(member)).flatMap((member) => ring.get(member) ?? []);
  }
}
