/**
 * Records which peers have confirmed each change of the ring. A peer that has not may still use the former ring.
 *
 * A new weight or zone has no pending stage, and neither has a removal. While M displaces C among the owners A, B and C:
 *
 *     written to   read from   prevented by
 *     A, M         B, C        the write waits until a majority of A, B and C has confirmed the change
 *     A, M         B, C        B has confirmed it and the coordinator has not, so B replies as provisional
 *     A, C         B, M        C has not confirmed it, so A does not count for the writes that C coordinates
 *
 * A peer confirms by gossiping the same member records. `partition-fetcher.ts` reports the changes, and saves this state.
 */
import { MEMBER_BYTES_MAX } from '../bounds.ts';
import { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Placement } from '../ring/placement.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { bytes, struct, wireList, wireText } from '../wire/schema.ts';
import { decodeTransferState, encodeTransferState } from './pending-transfers-codec.ts';
import type { PlacementSnapshot } from './pending-transfers.ts';

export const RING_CONFIRMATIONS_ROW = 'ownership/ring-confirmations/1';
/** A dead device confirms nothing, so only the latest changes are kept. A join or a leave makes two. */
const CHANGES_MAX = 8;
/** A waiting write repeats its gossip: one exchange delivers the records, and the next confirms them. */
const POLL_EVERY_MS = 50;

const SAVED = wireList(
  struct({
    /** In the format of the ledger. */
    rings: bytes(Number.MAX_SAFE_INTEGER),
    confirmed: wireList(wireText(MEMBER_BYTES_MAX), Number.MAX_SAFE_INTEGER),
  }),
  CHANGES_MAX,
);

/** The rings that this member had before a change. */
interface FormerRings extends Pick<PlacementSnapshot, 'current' | 'pending'> {
  /** The peers that have reported the same records as this member since. */
  readonly confirmed: Set<MemberId>;
}

export class RingConfirmations {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #contact: (peer: MemberId) => void;
  #changes: readonly FormerRings[] = [];

  /** @param contact Starts gossip with the peer. Must tolerate bursts. */
  constructor(kernel: Kernel, team: TeamState, contact: (peer: MemberId) => void) {
    this.#kernel = kernel;
    this.#team = team;
    this.#contact = contact;
  }

  /** Whether some peer has yet to confirm a change. */
  get isWaiting(): boolean {
    return this.#changes.some(({ confirmed }) => this.#team.peers().some((peer) => !confirmed.has(peer)));
  }

  ringChanged({ current, pending }: PlacementSnapshot): void {
    const isBefore = (other: Omit<FormerRings, 'confirmed'>): boolean =>
      other.current.version === current.version && other.pending.version === pending.version;
    if (isBefore({ current: this.#team.placement, pending: this.#team.pendingPlacement })) return;
    const others = this.#changes.filter((change) => !isBefore(change));
    this.#changes = [...others, { current, pending, confirmed: new Set<MemberId>() }].slice(-CHANGES_MAX);
  }

  /** Records that the peer has the same member records. Returns whether there is a new state to save. */
  confirm(peer: MemberId): boolean {
    if (this.#changes.every(({ confirmed }) => confirmed.has(peer))) return false;
    for (const { confirmed } of this.#changes) confirmed.add(peer);
    const peers = this.#team.peers();
    this.#changes = this.#changes.filter(({ confirmed }) => !peers.every((one) => confirmed.has(one)));
    return true;
  }

  /** The peers that have yet to confirm a change of weight, zone or machine. */
  unawareOfMove(): readonly MemberId[] {
    const moves = this.#changes.filter(({ current }) => hasMovedMember(this.#team, current));
    return this.#team.peers().filter((peer) => moves.some(({ confirmed }) => !confirmed.has(peer)));
  }

  /** Whether a majority of the key's former owners may still answer reads without a mark. */
  hasUninformedQuorum(ref: KeyRef): boolean {
    return this.#changes.some((change) => this.#isQuorum(change, ref, this.#uninformed(change, ref)));
  }

  /** Calls `done` once the key has no uninformed quorum, or the online members cannot end it, or the time is up. */
  awaitQuorum(ref: KeyRef, withinMs: number, done: () => void): void {
    const isOnline = (member: MemberId): boolean => this.#team.liveness(member) === 'alive';
    const open = this.#changes
      .map((change) => ({ change, uninformed: this.#uninformed(change, ref) }))
      .filter(({ change, uninformed }) => this.#isQuorum(change, ref, uninformed));
    const isOutOfReach = open.some(({ change, uninformed }) =>
      this.#isQuorum(
        change,
        ref,
        uninformed.filter((member) => !isOnline(member)),
      ),
    );
    if (open.length === 0 || isOutOfReach || withinMs < POLL_EVERY_MS) return done();
    for (const member of open.flatMap(({ uninformed }) => uninformed)) if (isOnline(member)) this.#contact(member);
    this.#kernel.after(POLL_EVERY_MS, () => this.awaitQuorum(ref, withinMs - POLL_EVERY_MS, done));
  }

  /** Whether the peer may not know of a member that has gained the key, or is about to. */
  mayOverlookOwner(peer: MemberId, ref: KeyRef): boolean {
    const { placement, pendingPlacement } = this.#team;
    return this.#changes.some(({ current, pending, confirmed }) => {
      if (confirmed.has(peer) || !this.#team.isSource(peer)) return false;
      const known = [current, pending].flatMap((ring) => this.#ownersIn(ring, ref));
      return [placement, pendingPlacement].some((ring) =>
        this.#ownersIn(ring, ref).some((one) => !known.includes(one)),
      );
    });
  }

  /** Whether the peer may not know that it loses the key. One that knows a pending ring also writes to its owners. */
  mayThinkItOwns(peer: MemberId, ref: KeyRef): boolean {
    const owns = (ring: Placement): boolean => this.#ownersIn(ring, ref).includes(peer);
    return (
      this.#changes.some(({ current, pending, confirmed }) => !confirmed.has(peer) && owns(current) && owns(pending)) &&
      !owns(this.#team.placement)
    );
  }

  /** The key's former owners that may not know of the change. Empty if its pending stage has made them mark their reads. */
  #uninformed({ current, pending, confirmed }: FormerRings, ref: KeyRef): readonly MemberId[] {
    const { self, placement, roster } = this.#team;
    const former = this.#ownersIn(current, ref);
    const gaining = this.#ownersIn(placement, ref).filter((owner) => !former.includes(owner));
    if (gaining.length === 0) return [];
    const isSudden = gaining.includes(self) && !this.#ownersIn(pending, ref).includes(self);
    if (!isSudden && !hasMovedMember(this.#team, current)) return [];
    // A removed device may be running. One that has left knows it.
    return former.filter((owner) => owner !== self && !confirmed.has(owner) && roster.get(owner)?.said !== 'left');
  }

  /** Removed devices confirm nothing, so they are no quorum among themselves. */
  #isQuorum({ current }: FormerRings, ref: KeyRef, members: readonly MemberId[]): boolean {
    return 2 * members.length > this.#ownersIn(current, ref).length && members.some((one) => this.#team.isSource(one));
  }

  #ownersIn(ring: Placement, { bucket, partition }: KeyRef): readonly MemberId[] {
    return ring.preferenceList(partition, this.#team.buckets.settings(bucket).n).primaries;
  }

  /** `undefined` if every peer has confirmed every change. */
  encode(): Uint8Array | undefined {
    if (this.#changes.length === 0) return undefined;
    const writer = new ByteWriter();
    const saved = this.#changes.map(({ current, pending, confirmed }) => ({
      rings: encodeTransferState({ snapshot: { current, pending, classes: new Map() }, transfers: [], isNew: false }),
      confirmed: [...confirmed],
    }));
    SAVED.write(writer, saved);
    return writer.finish();
  }

  /** @throws MalformedError */
  restore(row: Uint8Array): void {
    const { partitions, placement, pendingPlacement } = this.#team;
    const known = [placement, pendingPlacement];
    this.#changes = SAVED.read(new ByteReader(row)).map(({ rings, confirmed }) => {
      const { current, pending } = decodeTransferState(rings, partitions, known).snapshot;
      known.push(current, pending);
      return { current, pending, confirmed: new Set(confirmed) };
    });
  }
}

/** Whether a member of this former ring has another weight, zone or machine now. */
export function hasMovedMember(team: TeamState, former: Placement): boolean {
  return former.members.some(({ member, weight, zone, machine }) => {
    const now = team.placement.get(member);
    if (now === undefined) return team.isSource(member) && team.roster.get(member)?.weight === 0;
    return now.weight !== weight || now.zone !== zone || now.machine !== machine;
  });
}
