/**
 * The gets of a group (`get-group.ts`) that have the same owners and quorum, and so share a plan and a tally.
 *
 *     replies ─┬─ agree on a value ─► decideRead ─► respond
 *              └─ anything else, or late ─► GetCoordinator.adopt, or a refusal if the get has `bytesMax`
 *
 * Keys whose replies agree on a value look the same to `decideRead`, so one call decides for all. An adopted get keeps its start time and targets, and receives the group's past and future replies. It
 * therefore merges, times out, hedges and repairs as if it had started alone.
 */
import { bytesEqual } from '../bytes/bytes.ts';
import { EMPTY_OBJECT, superseded } from '../causality/key-object.ts';
import type { Target } from '../quorum/targets.ts';
import { showsValue, visibleSiblings } from '../replica/object-summary.ts';
import type { MemberId } from '../types.ts';
import type { GetCoordinator } from './get-coordinator.ts';
import { type GetPlan, type GetRequest, NEEDS_SINGLE_GET, type Reading, type ReplicaReply } from './get-request.ts';
import { Get, type MemberView } from './get.ts';
import type { GroupServer, ServedCopy } from './group-server.ts';
import { decideRead } from './read-decision.ts';
import { Replies } from './replies.ts';

export interface GroupParts extends MemberView {
  readonly gets: GetCoordinator;
  readonly server: GroupServer;
}

export interface GroupedGet {
  readonly request: GetRequest;
  /** Runs `work` under the request's reservation. */
  readonly within: (work: () => void) => void;
}

export type SimilarGets = [GroupedGet, ...GroupedGet[]];

export interface Read extends GroupedGet {
  local: ServedCopy | 'unread';
  /** The source's reply comes first. Emptied when the group no longer needs them. */
  replies: ReplicaReply[];
  isAnswered: boolean;
  /** Set once the read has ended or has been adopted. Receives further replies. */
  forward: ((reply: ReplicaReply) => void) | undefined;
}

/** A `Reading` has the quorum with which the agreeing keys are found. */
type SharedDecision = Reading | 'wait' | 'hand-over';

/** The replies for any key that remains in the group. A key without a value has left it. */
class AgreeingReplies extends Replies {
  override get hasValue(): boolean {
    return true;
  }
}

const ignore = (): void => undefined;

export class SharedGets {
  readonly reads: readonly Read[];
  /** The targets other than this device. */
  readonly peers: readonly Target[];
  readonly isOwner: boolean;
  readonly #parts: GroupParts;
  readonly #plan: GetPlan;
  /** The state that all remaining keys share. */
  readonly #shared: Get;
  readonly #targets: readonly Target[];
  /** The member whose reply has the objects: this device, if it is an owner. */
  readonly #source: MemberId | undefined;
  readonly #onClose: () => void;

  /** @param gets At most as many as one request holds. */
  constructor(parts: GroupParts, gets: Readonly<SimilarGets>, plan: GetPlan, onClose: () => void) {
    const { self } = parts.team;
    const first = gets[0].request;
    this.#parts = parts;
    this.#plan = plan;
    this.#onClose = onClose;
    this.reads = gets.map(({ request, within }) => ({
      request,
      within,
      local: 'unread',
      replies: [],
      isAnswered: false,
      forward: undefined,
    }));
    this.#shared = new Get(parts, first, plan, 'first', new AgreeingReplies(parts.team, first.ref, plan));
    this.#targets = plan.tally.outstanding();
    this.peers = this.#targets.filter(({ member }) => member !== self);
    this.#source = parts.gets.planner.objectSource(this.#targets)?.member;
    this.isOwner = this.#source === self;
    // The shared tally applies to a key only once the source has replied for it.
    if (this.isOwner) this.#shared.replies.count(self);
  }

  /** Takes the local copies that have been read for these keys. */
  receiveLocal(reads: readonly Read[]): void {
    if (!this.isOwner) return;
    const decision = this.#decide();
    for (const read of reads) {
      const { local } = read;
      if (local !== 'unread') read.within(() => this.#receive(read, this.#toReply(local), decision));
    }
  }

  /**
   * @param replies One for each key, or `undefined` if the request has failed. A key for which the member has failed
   * leaves the group, and with it this tally.
   */
  receivePeer(member: MemberId, replies: readonly ReplicaReply[] | undefined): void {
    const { readEpoch } = this.#plan;
    const failed = { member, state: 'failed', hash: undefined, object: undefined, readEpoch } as const;
    this.#shared.replies.count(member);
    const decision = this.#decide();
    this.reads.forEach((read, at) => read.within(() => this.#receive(read, replies?.[at] ?? failed, decision)));
  }

  handOverLate(): void {
    const late = this.reads.filter(({ forward }) => forward === undefined);
    // No adopted get may be left to notice the silent peers.
    if (late.some(({ request }) => request.bytesMax !== undefined))
      for (const { member } of this.#plan.tally.outstanding()) this.#parts.team.slowPeers.add(member);
    for (const read of late) read.within(() => this.#handOver(read));
  }

  #toReply(local: ServedCopy): ReplicaReply {
    const member = this.#parts.team.self;
    const { readEpoch } = this.#plan;
    return typeof local === 'object'
      ? { member, state: 'read', hash: local.hash, object: local.object, readEpoch }
      : { member, state: local ?? 'read', hash: undefined, object: undefined, readEpoch };
  }

  #decide(): SharedDecision {
    const shared = this.#shared;
    // In another ring, the keys may have different owners.
    if (!bytesEqual(shared.placementHash, this.#parts.team.placementHash())) return 'hand-over';
    const decision = decideRead(shared.replies, shared, shared.request);
    if (decision === 'found') return shared.toReading(EMPTY_OBJECT);
    return decision === 'wait' ? decision : 'hand-over';
  }

  #receive(read: Read, reply: ReplicaReply, decision: SharedDecision): void {
    if (read.forward !== undefined) return read.forward(reply);
    const { request, replies, local } = read;
    const agrees = this.#agrees(read, reply);
    if (reply.member === this.#source) replies.unshift(reply);
    else replies.push(reply);
    if (decision === 'hand-over' || !agrees) return this.#handOver(read);
    const stored = replies[0]?.member === this.#source ? replies[0]?.object : undefined;
    if (decision === 'wait' || stored === undefined) return;
    if (replies.length === this.#targets.length) this.#close(read);
    if (read.isAnswered) return;
    read.isAnswered = true;
    const object = visibleSiblings(this.#parts.team, request.ref, stored);
    request.respond({
      kind: 'reading',
      object,
      hidden: object === stored ? [] : superseded(stored, object),
      replies: decision.replies,
      needed: decision.needed,
      evidence: decision.evidence,
      offlineOwners: decision.offlineOwners,
      sloppyHolders: decision.sloppyHolders,
      memo: typeof local === 'object' && object === local.object ? local : undefined,
    });
  }

  /** Whether the reply confirms a value, and has the same hash as the earlier replies. */
  #agrees({ request, replies }: Read, { member, state, hash, object }: ReplicaReply): boolean {
    if (state !== 'read' || hash === undefined || !bytesEqual(hash, replies[0]?.hash ?? hash)) return false;
    return object === undefined ? member !== this.#source : showsValue(this.#parts.team, request.ref, object);
  }

  #handOver(read: Read): void {
    const { request, isAnswered } = read;
    if (request.bytesMax !== undefined && !isAnswered) {
      this.#close(read);
      return request.respond(NEEDS_SINGLE_GET);
    }
    read.forward = this.#parts.gets.adopt(request, this.#plan, {
      targets: this.#targets,
      source: this.#source,
      isAnswered,
      onClose: () => this.#close(read),
    });
    for (const reply of read.replies.splice(0)) read.forward(reply);
  }

  #close(read: Read): void {
    read.forward = ignore;
    read.local = undefined;
    read.replies = [];
    this.#onClose();
  }
}
