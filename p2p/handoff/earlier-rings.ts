/**
 * Members learn of joins and departures in different orders, so writes may be acknowledged in a ring that this member
 * never had. While H sleeps, J joins and writes together with C, and then C is removed:
 *
 *     the others   A C H ──► A C J ──► A H J
 *     H            A C H ────────────► A H J        A and H are a read quorum without that write
 *
 * A change is *recent* until every peer has reported the same member records. Each combination of the recent and the
 * unfinished changes may have been somebody's ring. This member is provisional in the partitions that it did not own
 * there, until a majority of that ring's owners has delivered them.
 */
import { MEMBER_BYTES_MAX } from '../bounds.ts';
import { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { TeamState } from '../membership/team-state.ts';
import { quorumSize } from '../quorum/quorum-size.ts';
import { Placement } from '../ring/placement.ts';
import type { RingMember } from '../ring/ring-member.ts';
import { type Scope, toCopiesSetting } from '../ring/scope.ts';
import type { MemberId, PartitionId } from '../types.ts';
import { bytes, flag, struct, wireList, wireText } from '../wire/schema.ts';
import { SAVED_DELIVERIES } from './deliveries.ts';
import { decodeTransferState, encodeTransferState } from './pending-transfers-codec.ts';
import type { PendingTransfer, PlacementSnapshot } from './pending-transfers.ts';
import type { ProvisionalPartitions } from './provisional-partitions.ts';
import { hasMovedMember, type RingConfirmations } from './ring-confirmations.ts';
import { allPartitions } from './store-check.ts';

export const EARLIER_RINGS_ROW = 'ownership/earlier-rings/1';
/** Each further change doubles the number of rings, so only the latest ones count. */
const CHANGES_MAX = 6;
/** Bounds on all rings together, since computing them blocks the engine. The default partitions allow four changes. */
const RING_MEMBERS_MAX = 1_024;
const RING_PARTITIONS_MAX = 16_384;

const names = wireList(wireText(MEMBER_BYTES_MAX), Number.MAX_SAFE_INTEGER);
const SAVED = struct({
  isLearning: flag,
  departed: names,
  recent: names,
  informed: names,
  covered: names,
  /** In the format of the ledger. Empty if there are none. */
  transfers: bytes(Number.MAX_SAFE_INTEGER),
  deliveries: SAVED_DELIVERIES,
});

export class EarlierRings {
  readonly provisional: ProvisionalPartitions;
  readonly #team: TeamState;
  readonly #confirmations: RingConfirmations;
  /** A new or restored store learns of old changes until it first has the same records as a peer. */
  #isLearning = false;
  /** The departures that this member knew at the last change. A device may come and go while this one is off. */
  #departed: ReadonlySet<MemberId> = new Set();
  /** The members with a recent change, the latest last. */
  #recent: readonly MemberId[] = [];
  /** The peers that have reported the same records since the last change. */
  #informed = new Set<MemberId>();
  /** The versions of the rings for which the owned partitions were already made provisional. */
  #covered: ReadonlySet<string> = new Set();
  /** Keeps the computed preference lists for the next change. */
  #rings: readonly Placement[] = [];

  constructor(team: TeamState, provisional: ProvisionalPartitions, confirmations: RingConfirmations) {
    this.#team = team;
    this.#confirmations = confirmations;
    this.provisional = provisional;
  }

  /** Without a saved state, no known departure is recent. */
  start(): void {
    this.#departed = new Set(this.#team.departures);
  }

  /** Call when the store is new or has lost data. */
  forget(): void {
    this.#isLearning = true;
  }

  ringChanged(before: PlacementSnapshot): void {
    const { placement, pendingPlacement, departures, self } = this.#team;
    const unseen = departures.filter((member) => !this.#departed.has(member));
    const learned = [...unseen, ...before.current.differingMembers(placement)];
    const changed = new Set(learned.filter((member) => !this.#isLearning || member === self));
    this.#departed = new Set(departures);
    this.#recent = [...this.#recent.filter((member) => !changed.has(member)), ...changed].slice(-CHANGES_MAX);
    if (changed.size > 0) this.#informed.clear();
    const isSame = changed.size === 0 && before.pending.version === pendingPlacement.version;
    const transfers = isSame || this.#recent.length === 0 ? [] : this.#transfersSince(before);
    this.provisional.add([...transfers, ...this.afterMove(before.current)]);
  }

  /**
   * A member record shows only the latest weight and zone, so a new owner may have missed the previous ring. Its owners
   * therefore become provisional in each partition that gains an owner, until that one has confirmed the move.
   */
  afterMove(previous: Placement): readonly PendingTransfer[] {
    const team = this.#team;
    if (previous.version === team.placement.version) return [];
    const isMove = hasMovedMember(team, previous);
    const unaware = isMove ? [team.self, ...team.peers()] : this.#confirmations.unawareOfMove();
    if (unaware.length === 0) return [];
    return team.classes().map((scope) => {
      const ownersIn = (ring: Placement, partition: PartitionId): readonly MemberId[] =>
        ring.preferenceList(partition, toCopiesSetting(scope)).primaries;
      const partitions = allPartitions(team).filter((partition) => {
        const earlier = ownersIn(previous, partition);
        const gaining = ownersIn(team.placement, partition).filter((owner) => !earlier.includes(owner));
        return earlier.includes(team.self) && gaining.some((owner) => unaware.includes(owner));
      });
      return { scope, source: previous, sourceClass: scope.n, partitions: new Set(partitions) };
    });
  }

  /** Records that the peer has the same member records. Returns whether there is a new state to save. */
  confirm(peer: MemberId): boolean {
    const wasLearning = this.#isLearning;
    this.#isLearning = false;
    if (this.#recent.length === 0) return wasLearning;
    const isNews = !this.#informed.has(peer);
    this.#informed.add(peer);
    // Nobody removes a dead device, and changes that are years apart would then combine.
    const [uninformed, ...others] = this.#team.peers().filter((one) => !this.#informed.has(one));
    if (others.length > 0 || (uninformed !== undefined && !this.#team.keepers.absent.has(uninformed))) return isNews;
    this.#recent = [];
    this.#informed.clear();
    this.#covered = new Set();
    this.#rings = [];
    return true;
  }

  encode(snapshot: PlacementSnapshot): Uint8Array {
    const { transfers, deliveries } = this.provisional;
    const writer = new ByteWriter();
    SAVED.write(writer, {
      isLearning: this.#isLearning,
      departed: [...this.#departed],
      recent: this.#recent,
      informed: [...this.#informed],
      covered: [...this.#covered],
      transfers: transfers.length === 0 ? new Uint8Array() : encodeTransferState({ snapshot, transfers, isNew: false }),
      deliveries: deliveries.save(transfers),
    });
    return writer.finish();
  }

  /** @throws MalformedError */
  restore(row: Uint8Array): void {
    const saved = SAVED.read(new ByteReader(row));
    const { provisional } = this;
    if (saved.transfers.length > 0)
      provisional.transfers = decodeTransferState(saved.transfers, this.#team.partitions).transfers;
    provisional.deliveries.restore(provisional.transfers, saved.deliveries);
    this.#departed = new Set(saved.departed);
    this.#isLearning = saved.isLearning;
    this.#recent = saved.recent;
    this.#informed = new Set(saved.informed);
    this.#covered = new Set(saved.covered);
  }

  #transfersSince(before: PlacementSnapshot): readonly PendingTransfer[] {
    const { self, placement } = this.#team;
    const known = [before.current, before.pending, ...this.#rings];
    const rings = this.combinations().map((changes) => this.#toggled(changes).reuse(known));
    const joins = this.newcomers().map((member) => ({
      member,
      previous: before.current.get(member) ? before.current : this.#toggled([member]).reuse(rings),
    }));
    const covered = this.#covered;
    this.#rings = rings;
    this.#covered = new Set(rings.map(({ version }) => version));
    const membersOf = (ring: Placement): readonly MemberId[] => ring.members.map(({ member }) => member);
    return this.#team.classes().flatMap((scope) => {
      const n = toCopiesSetting(scope);
      // With `n = all`, the members of a ring decide most cases, which spares its long preference lists.
      const sources =
        n === 'all' ? rings.filter((ring) => mayMiss(self, membersOf(ring), membersOf(placement))) : rings;
      const transfers = sources.map((source) => ({
        scope,
        source,
        sourceClass: scope.n,
        partitions: new Set<PartitionId>(),
      }));
      for (const partition of allPartitions(this.#team).filter((one) => placement.isPrimary(self, one, n))) {
        const ownersIn = (ring: Placement): readonly MemberId[] => ring.preferenceList(partition, n).primaries;
        const current = ownersIn(placement);
        const gaining = current.filter((owner) => !ownersIn(before.current).includes(owner));
        const isGained = gaining.includes(self);
        const joined = n === 'all' ? [] : joins.filter(({ member }) => gaining.includes(member));
        const standsInFor = (earlier: readonly MemberId[]): boolean =>
          earlier.includes(self) &&
          joined.some(({ member, previous }) => !earlier.includes(member) && !isSubset(earlier, ownersIn(previous)));
        // Most rings have the same owners. `displacedSince` covers a gain from the previous ones.
        const seen = new Set(isGained && n !== 'all' ? [ownersIn(before.current).join()] : []);
        for (const { source, partitions } of transfers) {
          const earlier = ownersIn(source);
          const isUnproven = (isGained || !covered.has(source.version)) && mayMiss(self, earlier, current);
          if (!(isUnproven || standsInFor(earlier)) || seen.has(earlier.join())) continue;
          seen.add(earlier.join());
          partitions.add(partition);
        }
      }
      return [...transfers, ...this.searches(scope, rings)];
    });
  }

  /**
   * If a ring has lost a whole write quorum, a write survives only where it had been fetched meanwhile. Every other
   * current owner must then deliver, each as a ring of its own, and so must a recent owner that has no weight now.
   */
  searches(scope: Scope, rings: readonly Placement[]): readonly PendingTransfer[] {
    const team = this.#team;
    const n = toCopiesSetting(scope);
    if (n === 'all' || this.#recent.filter((member) => team.isLost(member)).length < 2) return [];
    const orphaned = allPartitions(team).filter((partition) =>
      rings.some((ring) => {
        const { primaries } = ring.preferenceList(partition, n);
        return 2 * primaries.filter((owner) => team.isLost(owner)).length > primaries.length;
      }),
    );
    const search = (holder: RingMember, partitions: readonly PartitionId[]): PendingTransfer => ({
      scope,
      source: new Placement([holder], team.partitions),
      sourceClass: scope.n,
      partitions: new Set(partitions),
    });
    const ownedBy = (member: MemberId) =>
      orphaned.filter((partition) => team.placement.isPrimary(member, partition, n));
    const weightless = this.#recent
      .flatMap((member) => (team.isSource(member) ? (team.roster.get(member) ?? []) : []))
      .filter(({ weight }) => weight === 0);
    return [
      ...team.placement.members.map((owner) => search(owner, ownedBy(owner.member))),
      ...weightless.map((record) => search({ ...record, weight: 1 }, ownedBy(team.self))),
    ];
  }

  /** A newcomer knows only the ring before its join. The owners that remain from earlier rings fetch in its place. */
  newcomers(): readonly MemberId[] {
    return this.#recent.filter((member) => this.#team.placement.get(member));
  }

  /** The sets of changes by which an earlier ring may differ. `quorum/ring-overlap.ts` covers the rings still to come. */
  combinations(): readonly (readonly MemberId[])[] {
    const { placement, pendingPlacement, self, roster } = this.#team;
    // A member without weight changes no ring, so its combinations would be rings that are still to come.
    const recent = this.#recent.filter((member) => roster.get(member)?.weight !== 0);
    const unfinished = placement.differingMembers(pendingPlacement).filter((one) => !recent.includes(one));
    const affordable = Math.floor(
      Math.log2(Math.min(RING_MEMBERS_MAX / placement.members.length, RING_PARTITIONS_MAX / placement.partitions)),
    );
    const changes = [...unfinished, ...recent].slice(-Math.max(1, Math.min(CHANGES_MAX, affordable)));
    // While others only join, they cover the different orders. This member needs only the rings that it has computed.
    if (changes.every((member) => member !== self && pendingPlacement.get(member)))
      return changes.flatMap((member, index) => (recent.includes(member) ? [changes.slice(index)] : []));
    return changes
      .reduce<readonly (readonly MemberId[])[]>((all, one) => [...all, ...all.map((some) => [...some, one])], [[]])
      .filter((some) => some.some((member) => recent.includes(member)));
  }

  /** The current ring, with each of these members taken out if it is in, and put in if it is out. */
  #toggled(changes: readonly MemberId[]): Placement {
    const { placement, roster, partitions } = this.#team;
    const kept = placement.members.filter(({ member }) => !changes.includes(member));
    const added = changes.flatMap((member) => (placement.get(member) ? [] : (roster.get(member) ?? [])));
    return new Placement([...kept, ...added], partitions);
  }
}

function isSubset(members: readonly MemberId[], of: readonly MemberId[]): boolean {
  return members.every((member) => of.includes(member));
}

/** Whether a majority of the current owners that includes this member may be disjoint from one of the earlier owners. */
function mayMiss(self: MemberId, earlier: readonly MemberId[], current: readonly MemberId[]): boolean {
  const [written, read] = [quorumSize('quorum', earlier.length), quorumSize('quorum', current.length)];
  // If a newer owner is among the readers, that one is provisional.
  if (earlier.includes(self)) return written + read <= earlier.length;
  if (!isSubset(earlier, current)) return true;
  // If a write needed all earlier owners, a join has also needed them all.
  return written < earlier.length && written + read <= current.length;
}
