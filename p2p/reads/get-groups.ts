/**
 * Coordinates the reads of one step together, if this device owns their keys and the team is stable. Keys with the same
 * bucket, owners and quorum share a tally, a timer and one `read-hashes` request to each queried peer.
 *
 *     local value, same hash from a quorum ──► answer
 *     anything else, or a slow reply ────────► `GetCoordinator.adopt`
 *
 * A group decides only that first case. An adopted read keeps its start time and targets, and receives the group's past
 * and future replies, so it times out, hedges and repairs as if it had started alone.
 */
import { PARTS_BUCKET } from '../buckets.ts';
import { bytesEqual } from '../bytes/bytes.ts';
import { superseded } from '../causality/key-object.ts';
import { clockHash } from '../causality/object-codec.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { SLOW_AFTER_MS } from '../membership/slow-peers.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Target } from '../quorum/targets.ts';
import { showsValue, visibleSiblings } from '../replica/object-summary.ts';
import type { Replica } from '../replica/replica.ts';
import type { ReplicaServer } from '../replica/replica-server.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { KEYS_IN_GROUP } from '../wire/limits.ts';
import type { GetCoordinator } from './get-coordinator.ts';
import type { GetPlan, GetRequest, Reading, ReplicaReply } from './get-request.ts';
import { conclusiveOwnerCount } from './read-decision.ts';

export interface GroupParts {
  readonly kernel: Kernel;
  readonly team: TeamState;
  readonly gets: GetCoordinator;
  readonly replica: Replica;
  readonly replicaServer: ReplicaServer;
  readonly acceptsGroups: (peer: MemberId) => boolean;
  /** Whether this device has yet to fetch the key's partition. */
  readonly isTransferPending: (ref: KeyRef) => boolean;
}

interface Read {
  readonly request: GetRequest;
  /** Runs `work` under the request's reservation. */
  readonly within: (work: () => void) => void;
  /** In order of arrival. Emptied when the group no longer needs them. */
  replies: ReplicaReply[];
  isAnswered: boolean;
  /** Set once the read has ended or has been adopted. Receives further replies. */
  forward: ((reply: ReplicaReply) => void) | undefined;
}

type Quorum = Pick<Reading, 'replies' | 'needed' | 'evidence'>;

const run = (work: () => void): void => work();
const ignore = (): void => undefined;

export class GetGroups {
  readonly #parts: GroupParts;
  /** The sorted members of each list of primaries, as one string. */
  readonly #ownerNames = new WeakMap<readonly MemberId[], string>();
  #waiting: Read[] = [];

  constructor(parts: GroupParts) {
    this.#parts = parts;
  }

  /** The read starts at the next `start`, within the current step. */
  add(request: GetRequest): void {
    const { kernel, gets, replica } = this.#parts;
    const { ref, isThorough } = request;
    // Copies differ during a write, and a peer that defers the key would cost the read a second round trip.
    if (isThorough || ref.bucket === PARTS_BUCKET || replica.isWriting(ref)) return gets.coordinate(request);
    const within = kernel.reservations.bound(run);
    this.#waiting.push({ request, within, replies: [], isAnswered: false, forward: undefined });
  }

  isWaiting({ bucket, key }: Pick<KeyRef, 'bucket' | 'key'>): boolean {
    return this.#waiting.some(({ request: { ref } }) => ref.key === key && ref.bucket === bucket);
  }

  start(): void {
    // A read that is refused at once lets the next key of its batch begin.
    while (this.#waiting.length > 0) {
      const reads = this.#waiting;
      this.#waiting = [];
      for (const sameOwners of reads.length === 1 ? [reads] : this.#split(reads)) this.#startGroup(sameOwners);
    }
  }

  #split(reads: readonly Read[]): readonly Read[][] {
    const groups: Read[][] = [];
    const open = new Map<string, Read[][]>();
    for (const read of reads) {
      const { ref, r } = read.request;
      const owners = this.#ownersName(ref);
      const candidates = open.get(owners) ?? [];
      const group = candidates.findLast(([first]) => first?.request.r === r && first.request.ref.bucket === ref.bucket);
      if (group !== undefined && group.length < KEYS_IN_GROUP) group.push(read);
      else {
        const newGroup = [read];
        groups.push(newGroup);
        candidates.push(newGroup);
        open.set(owners, candidates);
      }
    }
    return groups;
  }

  #ownersName(ref: KeyRef): string {
    const { primaries } = this.#parts.team.preferenceList(ref);
    let name = this.#ownerNames.get(primaries);
    if (name === undefined) this.#ownerNames.set(primaries, (name = primaries.toSorted().join()));
    return name;
  }

  #startGroup(reads: readonly Read[]): void {
    const first = reads[0]?.request;
    if (first !== undefined && reads.length > 1 && this.#mayGroup(first.ref, reads))
      new Group(this.#parts, first, reads).start();
    else for (const { within, request } of reads) within(() => this.#parts.gets.coordinate(request));
  }

  #mayGroup(ref: KeyRef, reads: readonly Read[]): boolean {
    const { team, gets, acceptsGroups, isTransferPending } = this.#parts;
    const { primaries } = team.preferenceList(ref);
    if (team.isCopyOnly || !primaries.includes(team.self) || !gets.planner.isStable(primaries)) return false;
    // `filter` visits every peer, so that all unknown ones are queried at once.
    const older = primaries.filter((member) => member !== team.self && !acceptsGroups(member));
    return older.length === 0 && !reads.some(({ request }) => isTransferPending(request.ref));
  }
}

class Group {
  readonly #parts: GroupParts;
  /** Any key of the group, for its bucket and owners. */
  readonly #ref: KeyRef;
  readonly #reads: readonly Read[];
  readonly #plan: GetPlan;
  readonly #targets: readonly Target[];
  readonly #requestIds: number[] = [];
  readonly #timer: ReturnType<Kernel['after']>;
  #openReads: number;

  constructor(parts: GroupParts, first: GetRequest, reads: readonly Read[]) {
    const { kernel, gets } = parts;
    this.#parts = parts;
    this.#ref = first.ref;
    this.#reads = reads;
    this.#openReads = reads.length;
    this.#plan = gets.planner.plan(first);
    this.#targets = this.#plan.tally.outstanding();
    const timeouts = reads.map(({ request }) => request.timeoutMs);
    this.#timer = kernel.after(Math.min(SLOW_AFTER_MS, kernel.config.hedgeAfterMs, ...timeouts), () => {
      for (const read of reads) if (read.forward === undefined) read.within(() => this.#handOver(read));
    });
  }

  start(): void {
    const { self } = this.#parts.team;
    // The tally applies only to keys whose local copy has been read.
    this.#plan.tally.answer(self);
    for (const read of this.#reads) read.within(() => this.#readLocal(read));
    for (const { member } of this.#targets) if (member !== self) this.#query(member);
  }

  #readLocal(read: Read): void {
    const { ref } = read.request;
    this.#parts.replicaServer.readLocal(ref, (held) => {
      const object = typeof held === 'object' ? held.object : undefined;
      const state = typeof held === 'string' ? 'refused' : 'read';
      const hash = object && clockHash(ref, object);
      const { readEpoch } = this.#plan;
      this.#receive(read, { member: this.#parts.team.self, state, hash, object, readEpoch }, this.#quorum());
    });
  }

  #query(member: MemberId): void {
    const keys = this.#reads.map(({ request }) => request.ref.key);
    const message = { kind: 'read-hashes', bucket: this.#ref.bucket, keys } as const;
    const id = this.#parts.kernel.request(member, 'quorum', message, (reply) => {
      const valid = reply?.kind === 'read-hashes-reply' && reply.copies.length === keys.length ? reply : undefined;
      if (valid !== undefined) this.#plan.tally.answer(member);
      const quorum = this.#quorum();
      const { readEpoch } = valid ?? this.#plan;
      for (const [index, read] of this.#reads.entries()) {
        const copy = valid?.copies[index];
        const state = copy?.state ?? 'failed';
        read.within(() =>
          this.#receive(read, { member, state, hash: copy?.hash, object: undefined, readEpoch }, quorum),
        );
      }
    });
    this.#requestIds.push(id);
  }

  /** The quorum of a key on which all replies so far agree. */
  #quorum(): Quorum | 'pending' | 'unsure' {
    const { team, gets } = this.#parts;
    const { tally, overlap, placementHash } = this.#plan;
    const { acks, needed } = tally;
    if (acks < conclusiveOwnerCount(needed, overlap)) return tally.isAwaiting ? 'pending' : 'unsure';
    const isUnchanged =
      bytesEqual(placementHash, team.placementHash()) &&
      gets.planner.isStable(team.preferenceList(this.#ref).primaries);
    return isUnchanged ? { replies: tally.answered(), needed, evidence: acks } : 'unsure';
  }

  #receive(read: Read, reply: ReplicaReply, quorum: Quorum | 'pending' | 'unsure'): void {
    if (read.forward !== undefined) return read.forward(reply);
    const { team } = this.#parts;
    const { request, replies } = read;
    replies.push(reply);
    if (quorum === 'unsure' || !this.#agrees(read, reply)) return this.#handOver(read);
    const kept = replies.find(({ object }) => object !== undefined)?.object;
    if (quorum === 'pending' || kept === undefined) return;
    if (replies.length === this.#targets.length) this.#close(read);
    if (read.isAnswered) return;
    read.isAnswered = true;
    const object = visibleSiblings(team, request.ref, kept);
    const hidden = object === kept ? [] : superseded(kept, object);
    request.respond({ kind: 'reading', object, hidden, ...quorum, offlineOwners: [] });
  }

  /** Whether the reply confirms a value, and has the same hash as the earlier replies. */
  #agrees({ request, replies }: Read, { state, hash, object }: ReplicaReply): boolean {
    if (state !== 'read' || hash === undefined || !bytesEqual(hash, replies[0]?.hash ?? hash)) return false;
    return object === undefined || showsValue(this.#parts.team, request.ref, object);
  }

  #handOver(read: Read): void {
    const { request, isAnswered } = read;
    const targets = this.#targets;
    read.forward = this.#parts.gets.adopt(request, this.#plan, {
      targets,
      isAnswered,
      onClose: () => this.#close(read),
    });
    for (const reply of read.replies.splice(0)) read.forward(reply);
  }

  #close(read: Read): void {
    read.forward = ignore;
    read.replies = [];
    this.#openReads -= 1;
    if (this.#openReads > 0) return;
    const { kernel } = this.#parts;
    kernel.timers.cancel(this.#timer);
    for (const id of this.#requestIds) kernel.forget(id);
  }
}
