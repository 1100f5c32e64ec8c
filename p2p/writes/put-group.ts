/**
 * Coordinates puts of different keys: one read, commit and timer, one message and acknowledgement for each peer, and a
 * tally for each set of owners. A group handles only success. After an owner's failure, or at the hedge delay, the puts
 * that wait for that owner continue in `PutCoordinator` with the same dots.
 *
 *     read all ─► applyPut for each ─┬─► commit ───────────► ack ┬─► decideWrite for each set ─► respond
 *        │                           └─► replicate-group ──► ack ┘
 *        └─► unusual key: PutCoordinator        └─► failure or silence: PutCoordinator
 */
import { bytesEqual } from '../bytes/bytes.ts';
import { encodeObject } from '../causality/object-codec.ts';
import type { KeyObject } from '../causality/sibling.ts';
import type { Fencing } from '../fencing/fencing.ts';
import type { CommitResult, Kernel, ReplyMessage } from '../kernel/kernel.ts';
import type { Reservation } from '../kernel/reservations.ts';
import type { TeamState } from '../membership/team-state.ts';
import { ownerSetName } from '../quorum/owner-sets.ts';
import type { Change, Changed, GroupWrite, Replica } from '../replica/replica.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { BATCH_BYTES, KEYS_IN_GROUP } from '../wire/limits.ts';
import { type AppliedPut, applyPut } from './apply-put.ts';
import type { Confirmation, Confirmations } from './confirmations.ts';
import type { DotAllocator } from './dot-allocator.ts';
import type { PutCoordinator } from './put-coordinator.ts';
import type { PutRequest } from './put-request.ts';
import { awaitedPeers, createPut, forkPut, type Put, type PutProgress } from './put.ts';
import { addToBacklog } from './queued-writes.ts';
import { decideWrite, writtenOutcome } from './write-decision.ts';
import { evidenceOf } from './write-evidence.ts';

export interface GroupParts {
  readonly kernel: Kernel;
  readonly team: TeamState;
  readonly fencing: Fencing;
  readonly replica: Replica;
  readonly puts: PutCoordinator;
  readonly dotAllocator: DotAllocator;
  readonly confirmations: Confirmations;
  /** Whether these owners are all alive, the ring is stable, and this member is not leaving. */
  readonly isStable: (primaries: readonly MemberId[]) => boolean;
}

export interface LockedPut {
  readonly ref: KeyRef;
  readonly request: PutRequest;
  readonly primaries: readonly MemberId[];
  readonly counter: number;
  /** Held until the local commit has ended. */
  readonly reservation: Reservation | undefined;
}

interface GroupedPut extends LockedPut {
  readonly set: OwnerSet;
  /** Set once the put has left its group. */
  single: Put | undefined;
}

interface Written extends PutProgress {
  readonly put: GroupedPut;
  readonly request: PutRequest;
  readonly applied: AppliedPut;
  readonly changed: Changed;
  readonly readEpoch: number;
  readonly confirmation: Confirmation | undefined;
}

/** The puts of a group that have the same owners. */
interface OwnerSet {
  /** The state that they share. */
  readonly shared: Put;
  readonly puts: GroupedPut[];
  readonly written: Written[];
  /** `alone`: these owners take no group. `split`: the puts continue singly. `done`: no acknowledgement is awaited. */
  state: 'open' | 'alone' | 'split' | 'done';
}

/** The store's answer for a group then holds at most 1 MiB. */
const PUTS_MAX = 4 * KEYS_IN_GROUP;

export class PutGroup implements GroupWrite<GroupedPut> {
  keys: GroupedPut[] = [];
  readonly #parts: GroupParts;
  /** Has the bucket, quorum and timeout of all puts. */
  readonly #first: PutRequest;
  readonly #deadlineMs: number;
  readonly #sets = new Map<string, OwnerSet>();
  readonly #keysByPeer = new Map<MemberId, number>();
  readonly #requestIds: number[] = [];
  #timer: ReturnType<Kernel['after']> | undefined;
  #writtenBytes = 0;
  #hasSplit = false;

  constructor(parts: GroupParts, first: PutRequest) {
    this.#parts = parts;
    this.#first = first;
    this.#deadlineMs = parts.kernel.now.nowMs + first.timeoutMs;
  }

  /** Whether the put is similar, and fits into the message to each of its owners. */
  accepts({ request: { ref, w, timeoutMs }, primaries }: LockedPut): boolean {
    const first = this.#first;
    const isSimilar = ref.bucket === first.ref.bucket && w === first.w && timeoutMs === first.timeoutMs;
    return (
      isSimilar &&
      this.keys.length < PUTS_MAX &&
      primaries.every((member) => (this.#keysByPeer.get(member) ?? 0) < KEYS_IN_GROUP)
    );
  }

  add({ ref, request, primaries, counter, reservation }: LockedPut): void {
    const { kernel, team } = this.#parts;
    const name = ownerSetName(primaries);
    let set = this.#sets.get(name);
    if (set === undefined) {
      set = { shared: createPut(team, request, kernel.now.nowMs, undefined), puts: [], written: [], state: 'open' };
      this.#sets.set(name, set);
    }
    const put = { ref, request, primaries, counter, reservation, set, single: undefined };
    set.puts.push(put);
    this.keys.push(put);
    for (const member of primaries)
      if (member !== team.self) this.#keysByPeer.set(member, (this.#keysByPeer.get(member) ?? 0) + 1);
  }

  start(): void {
    const { kernel, replica } = this.#parts;
    const all = this.keys;
    const grouped = all.length > 1 && this.mayWrite() ? all.filter(({ set }) => set.state === 'open') : [];
    this.keys = grouped;
    for (const put of all)
      if (grouped.length === 0 || put.set.state !== 'open') replica.passLock(put.ref, () => this.writeAlone(put));
    if (grouped.length === 0) return;
    const splitAfterMs = Math.min(kernel.config.hedgeAfterMs, this.#first.timeoutMs);
    this.#timer = kernel.after(splitAfterMs, () => this.#split(this.#sets.values()));
    replica.writeGroup(this);
  }

  mayWrite(): boolean {
    const { team, isStable } = this.#parts;
    const takesGroup = ({ primaries, placementHash }: Put): boolean =>
      isStable(primaries) && bytesEqual(placementHash, team.placementHash());
    for (const set of this.#sets.values()) if (set.state === 'open' && !takesGroup(set.shared)) set.state = 'alone';
    return this.#isOpen;
  }

  change(put: GroupedPut, before: KeyObject): Change | undefined {
    const { team, puts, confirmations, fencing } = this.#parts;
    const { ref, request, primaries, counter, set } = put;
    const bytesMax = BATCH_BYTES * Math.ceil(this.keys.length / KEYS_IN_GROUP);
    if (set.state !== 'open' || this.#writtenBytes >= bytesMax) return undefined;
    // A change of the bucket's settings may have given the key other owners.
    if (team.preferenceList(ref).primaries.length !== primaries.length) return undefined;
    const applied = applyPut(puts.writer, request, before, counter);
    if (applied.kind !== 'applied') return undefined;
    const changed = { object: applied.object, bytes: encodeObject(applied.object), hintTargets: [] };
    this.#writtenBytes += changed.bytes.length;
    put.reservation?.grow(changed.bytes.length);
    const confirmation = applied.dot && confirmations.begin(ref, applied.dot, applied.context);
    const { tally, pendingTally, isHedged } = set.shared;
    const { readEpoch } = fencing.epoch;
    set.written.push({
      put,
      request,
      applied,
      changed,
      confirmation,
      readEpoch,
      tally,
      primaries,
      pendingTally,
      isHedged,
    });
    return changed;
  }

  writeAlone(put: GroupedPut): void {
    this.#asSingle(put, (single) => this.#parts.puts.write(single, put.counter));
    put.reservation?.release();
  }

  prepared(): void {
    const { kernel, team, fencing } = this.#parts;
    const setsByPeer = new Map<MemberId, OwnerSet[]>();
    for (const set of this.#sets.values()) {
      if (set.state === 'open' && set.written.length === 0) this.#finish(set);
      if (set.state !== 'open') continue;
      for (const peer of awaitedPeers(set.shared, team.self)) {
        set.shared.sentMs = kernel.now.nowMs;
        if (setsByPeer.get(peer)?.push(set) === undefined) setsByPeer.set(peer, [set]);
      }
    }
    const { bucket } = this.#first.ref;
    for (const [peer, sets] of setsByPeer) {
      const copies: { key: string; object: Uint8Array }[] = [];
      let batched: PutRequest | undefined;
      let bytes = 0;
      for (const { written } of sets)
        for (const { request, changed } of written) {
          copies.push({ key: request.ref.key, object: changed.bytes });
          bytes += request.ref.key.length + changed.bytes.length;
          if (request.batchBytes !== undefined) batched = request;
        }
      const ended = batched && addToBacklog(team, batched, peer, bytes);
      const onReply = (reply: ReplyMessage | undefined): void => {
        ended?.(reply !== undefined);
        this.#onReply(peer, sets, reply);
      };
      const message = { kind: 'replicate-group', bucket, copies, readEpoch: fencing.epoch.readEpoch } as const;
      this.#requestIds.push(kernel.request(peer, 'quorum', message, onReply));
    }
    this.#stopIfEnded();
  }

  done(result: CommitResult): void {
    const { puts, team } = this.#parts;
    if (!result.ok || this.#isOverdue) this.#split(this.#sets.values());
    for (const set of this.#sets.values()) {
      if (set.state === 'open') {
        for (const written of set.written) puts.sendToReaders(written);
        this.#onAck(set, team.self);
      } else for (const { put } of set.written) this.#asSingle(put, (single) => puts.onCommit(single, result));
      for (const { put } of set.written) put.reservation?.release();
    }
    this.#stopIfEnded();
  }

  /** @param sets The sets whose puts the peer was sent. */
  #onReply(peer: MemberId, sets: readonly OwnerSet[], reply: ReplyMessage | undefined): void {
    const isStored = reply?.kind === 'replicate-reply' && reply.durable && !reply.notOwner;
    if (!isStored || this.#isOverdue) this.#split(sets);
    for (const set of sets) {
      if (set.state === 'open') this.#onAck(set, peer);
      else
        for (const { put } of set.written)
          this.#asSingle(put, (single) => this.#parts.puts.onGroupReply(single, peer, reply));
    }
    this.#stopIfEnded();
  }

  #onAck(set: OwnerSet, member: MemberId): void {
    const { team, puts, confirmations } = this.#parts;
    const { shared, written } = set;
    shared.tally.answer(member);
    for (const { confirmation } of written) if (confirmation) confirmations.confirm(confirmation, member);
    const decision = decideWrite(shared, team);
    if (decision === 'no-quorum') return this.#split([set]);
    if (shared.response === 'sent') for (const put of written) puts.notifyCopies(put);
    else if (decision === 'acknowledge') this.#acknowledge(set);
    if (!shared.tally.isAwaiting) this.#finish(set);
  }

  #acknowledge({ shared, written }: OwnerSet): void {
    const { kernel, team } = this.#parts;
    shared.response = 'sent';
    const evidence = evidenceOf(shared, team);
    for (const put of written) {
      const { ref, respond } = put.request;
      kernel.emit({ kind: 'trace', event: { kind: 'write-acknowledged', evidence: { ...evidence, key: ref.key } } });
      respond(writtenOutcome(put, put.applied, team));
    }
  }

  #finish(set: OwnerSet): void {
    set.state = 'done';
    for (const { confirmation, request } of set.written)
      if (confirmation) this.#parts.confirmations.finish(confirmation, true, request);
  }

  get #isOpen(): boolean {
    for (const { state } of this.#sets.values()) if (state === 'open') return true;
    return false;
  }

  #stopIfEnded(): void {
    if (!this.#isOpen) this.#parts.kernel.timers.cancel(this.#timer);
  }

  /** After a pause of this machine, a buffered ack may be processed before the timer. */
  get #isOverdue(): boolean {
    return this.#parts.kernel.now.nowMs > this.#deadlineMs;
  }

  /** Hands the sets' puts to `PutCoordinator`. The group still passes on its commit's result and its peers' replies. */
  #split(sets: Iterable<OwnerSet>): void {
    const { kernel, puts } = this.#parts;
    if (!this.#hasSplit) kernel.after(Math.max(0, this.#deadlineMs - kernel.now.nowMs), () => this.#forgetRequests());
    this.#hasSplit = true;
    for (const set of sets) {
      if (set.state !== 'open') continue;
      set.state = 'split';
      for (const put of set.puts) this.#asSingle(put);
      for (const { put, applied, changed, confirmation, readEpoch } of set.written)
        this.#asSingle(put, (single) =>
          puts.resume(Object.assign(single, { applied, changed, confirmation, readEpoch })),
        );
    }
  }

  /** The replies are needed until the last put ends, which may be after the group's deadline. */
  #forgetRequests(): void {
    const { kernel } = this.#parts;
    const isAwaited = this.keys.some(({ single }) => single?.replication === 'running');
    if (isAwaited) kernel.after(kernel.config.hedgeAfterMs, () => this.#forgetRequests());
    else for (const id of this.#requestIds) kernel.forget(id);
  }

  /** Gives the put its own state and timeout, unless it has them, and runs `work` as part of its request. */
  #asSingle(put: GroupedPut, work?: (single: Put) => void): void {
    const { kernel, team, puts } = this.#parts;
    const { shared, puts: similar } = put.set;
    kernel.reservations.within(put.reservation, () => {
      put.single ??= puts.adopt(similar.length === 1 ? shared : forkPut(team, shared, put));
      work?.(put.single);
    });
  }
}
