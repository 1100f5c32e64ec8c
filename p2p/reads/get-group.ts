/**
 * Coordinates gets with the same bucket, owners and quorum in one round trip. They share a tally, a timer and one
 * `read-group` request to each queried peer. The request has the local hashes, and one peer returns the objects that
 * differ.
 *
 *     local copies ─► read-group ─► replies ─┬─ agree on a value ─► decideRead ─► respond
 *                                            └─ anything else, or late ─► GetCoordinator.adopt
 *
 * Keys whose replies agree on a value look the same to `decideRead`, so one call decides for all. An adopted get keeps
 * its start time and targets, and receives the group's past and future replies. It therefore merges, times out, hedges
 * and repairs as if it had started alone.
 */
import { bytesEqual } from '../bytes/bytes.ts';
import { EMPTY_OBJECT, superseded } from '../causality/key-object.ts';
import { decodeObject } from '../causality/object-codec.ts';
import type { Kernel, ReplyMessage } from '../kernel/kernel.ts';
import { SLOW_AFTER_MS } from '../membership/slow-peers.ts';
import type { Target } from '../quorum/targets.ts';
import { showsValue, visibleSiblings } from '../replica/object-summary.ts';
import type { MemberId } from '../types.ts';
import { GROUP_REPLY_BYTES } from '../wire/limits.ts';
import type { GetCoordinator } from './get-coordinator.ts';
import type { GetPlan, GetRequest, Reading, ReplicaReply } from './get-request.ts';
import { Get, type MemberView } from './get.ts';
import type { GroupServer, ServedCopy } from './group-server.ts';
import { decideRead } from './read-decision.ts';
import { Replies } from './replies.ts';

/** A slower disk does not delay the requests, which then ask only for hashes. */
const DISK_WAIT_MS = 5;
/** An owner fetches larger differences singly, so that they neither delay the group nor cross a slow link twice. */
const DIFFERING_BYTES_MAX = 64 * 1024;

export interface GroupParts extends MemberView {
  readonly gets: GetCoordinator;
  readonly server: GroupServer;
}

export interface GroupedGet {
  readonly request: GetRequest;
  /** Runs `work` under the request's reservation. */
  readonly within: (work: () => void) => void;
}

interface Read extends GroupedGet {
  local: ServedCopy | 'unread';
  /** The source's reply comes first. Emptied when the group no longer needs them. */
  replies: ReplicaReply[];
  isAnswered: boolean;
  /** Set once the read has ended or has been adopted. Receives further replies. */
  forward: ((reply: ReplicaReply) => void) | undefined;
}

/** A `Reading` has the quorum with which the agreeing keys are found. */
type GroupDecision = Reading | 'wait' | 'hand-over';

/** The replies for any key that remains in the group. A key without a value has left it. */
class AgreeingReplies extends Replies {
  override get hasValue(): boolean {
    return true;
  }
}

const ignore = (): void => undefined;

export class GetGroup {
  readonly #parts: GroupParts;
  readonly #reads: readonly Read[];
  readonly #plan: GetPlan;
  /** The state that all remaining keys share. */
  readonly #shared: Get;
  readonly #targets: readonly Target[];
  /** The member whose reply has the objects: this device, if it is an owner. */
  readonly #source: MemberId | undefined;
  #timer: ReturnType<Kernel['after']> | undefined;
  #phase: 'created' | 'awaiting-disk' | 'queried' = 'created';
  #unreadKeys = 0;
  #openReads: number;

  constructor(parts: GroupParts, gets: readonly [GroupedGet, ...GroupedGet[]]) {
    const { planner } = parts.gets;
    const first = gets[0].request;
    this.#parts = parts;
    this.#reads = gets.map(({ request, within }) => ({
      request,
      within,
      local: 'unread',
      replies: [],
      isAnswered: false,
      forward: undefined,
    }));
    this.#openReads = gets.length;
    this.#plan = planner.plan(first);
    this.#shared = new Get(parts, first, this.#plan, 'first', new AgreeingReplies(parts.team, first.ref, this.#plan));
    this.#targets = this.#plan.tally.outstanding();
    this.#source = planner.objectSource(this.#targets)?.member;
  }

  /** Begins to read the local copies. No get is answered before `start`. */
  readLocal(): void {
    if (!this.#isOwner) return;
    this.#unreadKeys = this.#reads.length;
    // The shared tally applies to a key only once the source has replied for it.
    this.#shared.replies.count(this.#parts.team.self);
    for (const read of this.#reads)
      read.within(() => this.#parts.server.read(read.request.ref, (copy) => this.#onLocalCopy(read, copy)));
  }

  start(queries: 'after-disk' | 'at-once'): void {
    this.#phase = 'awaiting-disk';
    if (this.#unreadKeys === 0 || queries === 'at-once') this.#queryPeers();
    else this.#setTimer(DISK_WAIT_MS, () => this.#queryPeers());
    const decision = this.#decide();
    for (const read of this.#reads) {
      const { local } = read;
      if (local !== 'unread') read.within(() => this.#receive(read, this.#toReply(local), decision));
    }
  }

  get #isOwner(): boolean {
    return this.#source === this.#parts.team.self;
  }

  #onLocalCopy(read: Read, copy: ServedCopy): void {
    read.local = copy;
    this.#unreadKeys -= 1;
    if (this.#phase === 'created') return;
    if (this.#phase === 'awaiting-disk' && this.#unreadKeys === 0) this.#queryPeers();
    this.#receive(read, this.#toReply(copy), this.#decide());
  }

  #toReply(local: ServedCopy): ReplicaReply {
    const member = this.#parts.team.self;
    const { readEpoch } = this.#plan;
    return typeof local === 'object'
      ? { member, state: 'read', hash: local.hash, object: local.object, readEpoch }
      : { member, state: local ?? 'read', hash: undefined, object: undefined, readEpoch };
  }

  #queryPeers(): void {
    const { kernel, team, gets } = this.#parts;
    this.#phase = 'queried';
    this.#setTimer(Math.min(SLOW_AFTER_MS, kernel.config.hedgeAfterMs), () => {
      for (const read of this.#reads) if (read.forward === undefined) read.within(() => this.#handOver(read));
    });
    const { bucket } = this.#shared.request.ref;
    const keys = this.#reads.map(({ request, local }) => ({
      key: request.ref.key,
      hash: typeof local === 'object' ? local.hash : undefined,
    }));
    const peers = this.#targets.filter(({ member }) => member !== team.self);
    const sender = this.#unreadKeys > 0 ? undefined : gets.planner.objectSource(peers)?.member;
    const objectBytes = this.#isOwner ? DIFFERING_BYTES_MAX : GROUP_REPLY_BYTES;
    for (const { member } of peers) {
      const message = { kind: 'read-group', bucket, keys, bytesMax: member === sender ? objectBytes : 0 } as const;
      const id = kernel.request(member, 'quorum', message, (reply) =>
        this.#onReplies(member, this.#decode(member, reply)),
      );
      this.#shared.requestIds.push(id);
    }
  }

  /** Replaces the group's timer. The delay counts from the group's start, and ends at the first timeout. */
  #setTimer(delayMs: number, run: () => void): void {
    const { timers } = this.#parts.kernel;
    const shortestMs = this.#reads.reduce((least, { request }) => Math.min(least, request.timeoutMs), delayMs);
    timers.cancel(this.#timer);
    this.#timer = timers.set(this.#plan.startedMs + shortestMs, run);
  }

  /** @throws MalformedError, after which the kernel fails the request. */
  #decode(member: MemberId, reply: ReplyMessage | undefined): readonly ReplicaReply[] {
    if (reply?.kind !== 'read-group-reply' || reply.copies.length !== this.#reads.length) {
      const { readEpoch } = this.#plan;
      return this.#reads.map(() => ({ member, state: 'failed', hash: undefined, object: undefined, readEpoch }));
    }
    const { copies, readEpoch } = reply;
    return copies.map(({ state, hash, object }) => ({
      member,
      state,
      hash,
      object: object && decodeObject(object),
      readEpoch,
    }));
  }

  /** @param replies One for each key. A key for which the member has failed leaves the group, and with it this tally. */
  #onReplies(member: MemberId, replies: readonly ReplicaReply[]): void {
    this.#shared.replies.count(member);
    const decision = this.#decide();
    replies.forEach((reply, index) => {
      const read = this.#reads[index];
      read?.within(() => this.#receive(read, reply, decision));
    });
  }

  #decide(): GroupDecision {
    const shared = this.#shared;
    // In another ring, the keys may have different owners.
    if (!bytesEqual(shared.placementHash, this.#parts.team.placementHash())) return 'hand-over';
    const decision = decideRead(shared.replies, shared, shared.request);
    if (decision === 'found') return shared.toReading(EMPTY_OBJECT);
    return decision === 'wait' ? decision : 'hand-over';
  }

  #receive(read: Read, reply: ReplicaReply, decision: GroupDecision): void {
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
    this.#openReads -= 1;
    if (this.#openReads > 0) return;
    const { kernel } = this.#parts;
    kernel.timers.cancel(this.#timer);
    for (const id of this.#shared.requestIds) kernel.forget(id);
  }
}
