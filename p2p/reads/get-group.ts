/**
 * Sends the gets of one step and bucket in one round trip. They share a timer, and their `read-group` requests to each
 * queried peer. A request has the local hashes, and one of a key's owners returns the object if it differs.
 *
 *     local copies ─► read-group to each peer ─► replies ─► the tally of each set of owners (`shared-gets.ts`)
 *                                                   └─ late ─► GetCoordinator.adopt
 *
 * If the gets have `bytesMax`, the group's local copies and each of its replies hold no more than their sum.
 */
import { decodeObject } from '../causality/object-codec.ts';
import type { Kernel, ReplyMessage } from '../kernel/kernel.ts';
import { SLOW_AFTER_MS } from '../membership/slow-peers.ts';
import type { BucketName, MemberId } from '../types.ts';
import { GROUP_REPLY_BYTES, KEYS_IN_GROUP } from '../wire/limits.ts';
import type { ReplicaReply } from './get-request.ts';
import type { ServedCopy } from './group-server.ts';
import { type GroupParts, type Read, SharedGets, type SimilarGets } from './shared-gets.ts';

/** A slower disk does not delay the requests, which then ask only for hashes. */
const DISK_WAIT_MS = 5;
/** An owner fetches larger differences singly, so that they neither delay the group nor cross a slow link twice. */
const DIFFERING_BYTES_MAX = 64 * 1024;

/** One request. It never splits a set of gets, whose tally counts a peer for all of its keys. */
interface Query {
  readonly peer: MemberId;
  /** The limit for the objects in the reply. */
  readonly objectBytes: number;
  readonly sets: SharedGets[];
  keys: number;
}

export class GetGroup {
  readonly #parts: GroupParts;
  readonly #bucket: BucketName;
  readonly #sets: readonly SharedGets[];
  readonly #reads: readonly Read[];
  readonly #startedMs: number;
  readonly #requestIds: number[] = [];
  #timer: ReturnType<Kernel['after']> | undefined;
  #phase: 'created' | 'awaiting-disk' | 'queried' = 'created';
  #unreadKeys = 0;
  #openReads: number;
  #localBytesLeft: number;

  constructor(parts: GroupParts, bucket: BucketName, sets: readonly SimilarGets[]) {
    const { planner } = parts.gets;
    const turn = planner.nextTurn();
    const onClose = (): void => this.#onClose();
    this.#parts = parts;
    this.#bucket = bucket;
    this.#startedMs = parts.kernel.now.nowMs;
    this.#sets = sets.map((gets) => new SharedGets(parts, gets, planner.plan(gets[0].request, turn), onClose));
    this.#reads = this.#sets.flatMap(({ reads }) => reads);
    this.#openReads = this.#reads.length;
    this.#localBytesLeft = bytesMaxOf(this.#reads);
  }

  /** Begins to read the local copies. No get is answered before `start`. */
  readLocal(): void {
    const owned = this.#sets.filter(({ isOwner }) => isOwner);
    this.#unreadKeys = owned.reduce((sum, { reads }) => sum + reads.length, 0);
    for (const set of owned)
      for (const read of set.reads)
        read.within(() => this.#parts.server.read(read.request.ref, (copy) => this.#onLocalCopy(set, read, copy)));
  }

  start(queries: 'after-disk' | 'at-once'): void {
    this.#phase = 'awaiting-disk';
    if (this.#unreadKeys === 0 || queries === 'at-once') this.#queryPeers();
    else this.#setTimer(DISK_WAIT_MS, () => this.#queryPeers());
    for (const set of this.#sets) set.receiveLocal(set.reads);
  }

  #onLocalCopy(set: SharedGets, read: Read, copy: ServedCopy): void {
    const bytes = typeof copy === 'object' ? copy.bytes.length : 0;
    const fits = bytes <= this.#localBytesLeft;
    if (fits) this.#localBytesLeft -= bytes;
    read.local = fits ? copy : 'deferred';
    this.#unreadKeys -= 1;
    if (this.#phase === 'created') return;
    if (this.#phase === 'awaiting-disk' && this.#unreadKeys === 0) this.#queryPeers();
    set.receiveLocal([read]);
  }

  #queryPeers(): void {
    const { kernel } = this.#parts;
    this.#phase = 'queried';
    // A wave of bounded gets takes longer under load. It loses no time for a spare, because its keys start anew.
    const lateMs = this.#reads[0]?.request.bytesMax === undefined ? SLOW_AFTER_MS : Infinity;
    this.#setTimer(Math.min(lateMs, kernel.config.hedgeAfterMs), () => this.#sets.forEach((set) => set.handOverLate()));
    for (const query of this.#queries()) {
      const reads = query.sets.flatMap((set) => set.reads);
      const keys = reads.map(({ request, local }) => ({
        key: request.ref.key,
        hash: typeof local === 'object' ? local.hash : undefined,
      }));
      const bytesMax = Math.min(query.objectBytes, bytesMaxOf(reads));
      const message = { kind: 'read-group', bucket: this.#bucket, keys, bytesMax } as const;
      this.#requestIds.push(kernel.request(query.peer, 'quorum', message, (reply) => this.#onReply(query, reply)));
    }
  }

  #queries(): readonly Query[] {
    const queries: Query[] = [];
    for (const set of this.#sets) {
      const { peers, isOwner, reads } = set;
      const isDiskRead = !isOwner || this.#unreadKeys === 0;
      const sender = isDiskRead ? this.#parts.gets.planner.objectSource(peers)?.member : undefined;
      for (const { member: peer } of peers) {
        const objectBytes = peer !== sender ? 0 : isOwner ? DIFFERING_BYTES_MAX : GROUP_REPLY_BYTES;
        let query = queries.findLast((open) => open.peer === peer && open.objectBytes === objectBytes);
        if (query === undefined || query.keys + reads.length > KEYS_IN_GROUP)
          queries.push((query = { peer, objectBytes, sets: [], keys: 0 }));
        query.sets.push(set);
        query.keys += reads.length;
      }
    }
    return queries;
  }

  /** Replaces the group's timer. The delay counts from the group's start, and ends at the first timeout. */
  #setTimer(delayMs: number, run: () => void): void {
    const { timers } = this.#parts.kernel;
    const shortestMs = this.#reads.reduce((least, { request }) => Math.min(least, request.timeoutMs), delayMs);
    timers.cancel(this.#timer);
    this.#timer = timers.set(this.#startedMs + shortestMs, run);
  }

  /** @throws MalformedError, after which the kernel fails the request. */
  #onReply({ peer: member, sets, keys }: Query, reply: ReplyMessage | undefined): void {
    const isWhole = reply?.kind === 'read-group-reply' && reply.copies.length === keys;
    const replies = !isWhole
      ? undefined
      : reply.copies.map(({ state, hash, object }): ReplicaReply => ({
          member,
          state,
          hash,
          object: object && decodeObject(object),
          readEpoch: reply.readEpoch,
        }));
    for (const set of sets) set.receivePeer(member, replies?.splice(0, set.reads.length));
  }

  #onClose(): void {
    this.#openReads -= 1;
    if (this.#openReads > 0) return;
    const { kernel } = this.#parts;
    kernel.timers.cancel(this.#timer);
    for (const id of this.#requestIds) kernel.forget(id);
  }
}

function bytesMaxOf(reads: readonly Read[]): number {
  return reads.reduce((sum, { request }) => sum + (request.bytesMax ?? Infinity), 0);
}
