/**
 * Coordinates puts of different keys with the same owners: one read, commit, tally and timer, and one message and
 * acknowledgement for each peer. A group handles only success. After a failure, or at the hedge delay, each put
 * continues in `PutCoordinator` with the same dot.
 *
 *     read all ─► applyPut for each ─┬─► commit ───────────► ack ┬─► decideWrite ─► respond to all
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
import type { Change, Changed, GroupWrite, Replica } from '../replica/replica.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { BATCH_BYTES, KEYS_IN_GROUP } from '../wire/limits.ts';
import { type AppliedPut, applyPut } from './apply-put.ts';
import type { Confirmation, Confirmations } from './confirmations.ts';
import type { DotAllocator } from './dot-allocator.ts';
import type { PutCoordinator } from './put-coordinator.ts';
import type { PutRequest } from './put-request.ts';
import { awaitedPeers, createPut, forkPut, type Put, type PutProgress } from './put.ts';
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
  readonly acceptsGroups: (peer: MemberId) => boolean;
}

export interface GroupedPut {
  readonly ref: KeyRef;
  readonly request: PutRequest;
  readonly primaries: readonly MemberId[];
  readonly counter: number;
  /** Held until the local commit has ended. */
  readonly reservation: Reservation | undefined;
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

export class PutGroup implements GroupWrite<GroupedPut> {
  readonly keys: GroupedPut[];
  readonly #parts: GroupParts;
  /** The state that all puts share. */
  readonly #shared: Put;
  readonly #written: Written[] = [];
  #timer: ReturnType<Kernel['after']> | undefined;
  #writtenBytes = 0;
  #isSplit = false;

  constructor(parts: GroupParts, first: GroupedPut) {
    this.#parts = parts;
    this.keys = [first];
    this.#shared = createPut(parts.team, first.request, parts.kernel.now.nowMs, undefined);
  }

  accepts({ request: { ref, w, timeoutMs }, primaries }: GroupedPut): boolean {
    const { request, primaries: owners } = this.#shared;
    const isSimilar = ref.bucket === request.ref.bucket && w === request.w && timeoutMs === request.timeoutMs;
    if (!isSimilar || this.keys.length === KEYS_IN_GROUP) return false;
    return primaries.length === owners.length && primaries.every((member) => owners.includes(member));
  }

  start(): void {
    const { kernel, replica } = this.#parts;
    if (this.keys.length === 1 || !this.mayWrite()) {
      for (const put of this.keys) replica.passLock(put.ref, () => this.writeAlone(put));
      return;
    }
    const splitAfterMs = Math.min(kernel.config.hedgeAfterMs, this.#shared.request.timeoutMs);
    this.#timer = kernel.after(splitAfterMs, () => this.#split());
    replica.writeGroup(this);
  }

  mayWrite(): boolean {
    const { team, isStable, acceptsGroups } = this.#parts;
    const { primaries, placementHash } = this.#shared;
    if (this.#isSplit || !isStable(primaries)) return false;
    if (!bytesEqual(placementHash, team.placementHash())) return false;
    // `filter` visits every peer, so that all unknown ones are queried at once.
    return primaries.filter((member) => member !== team.self && !acceptsGroups(member)).length === 0;
  }

  change(put: GroupedPut, before: KeyObject): Change | undefined {
    const { team, puts, confirmations, fencing } = this.#parts;
    const { ref, request, primaries, counter } = put;
    if (this.#writtenBytes >= BATCH_BYTES) return undefined;
    // A change of the bucket's settings may have given the key other owners.
    if (team.preferenceList(ref).primaries.length !== primaries.length) return undefined;
    const applied = applyPut(puts.writer, request, before, counter);
    if (applied.kind !== 'applied') return undefined;
    const changed = { object: applied.object, bytes: encodeObject(applied.object), hintTargets: [] };
    this.#writtenBytes += changed.bytes.length;
    put.reservation?.grow(changed.bytes.length);
    const confirmation = applied.dot && confirmations.begin(ref, applied.dot, applied.context);
    const { tally, pendingTally, isHedged } = this.#shared;
    const { readEpoch } = fencing.epoch;
    this.#written.push({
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
    if (this.#written.length === 0) return kernel.timers.cancel(this.#timer);
    const copies = this.#written.map(({ put, changed }) => ({ key: put.ref.key, object: changed.bytes }));
    const { bucket } = this.#shared.request.ref;
    const message = { kind: 'replicate-group', bucket, copies, readEpoch: fencing.epoch.readEpoch } as const;
    for (const peer of awaitedPeers(this.#shared, team.self)) {
      this.#shared.isSent = true;
      this.#shared.requestIds.push(kernel.request(peer, 'quorum', message, (reply) => this.#onReply(peer, reply)));
    }
  }

  done(result: CommitResult): void {
    const { puts, team } = this.#parts;
    if (this.#written.length === 0) return;
    if (!result.ok || this.#isOverdue) this.#split();
    if (this.#isSplit)
      for (const { put } of this.#written) this.#asSingle(put, (single) => puts.onCommit(single, result));
    else {
      for (const written of this.#written) puts.sendToReaders(written);
      this.#onAck(team.self);
    }
    for (const { put } of this.#written) put.reservation?.release();
  }

  #onReply(peer: MemberId, reply: ReplyMessage | undefined): void {
    const isStored = reply?.kind === 'replicate-reply' && reply.durable && !reply.notOwner;
    if (!isStored || this.#isOverdue) this.#split();
    if (!this.#isSplit) return this.#onAck(peer);
    for (const { put } of this.#written)
      this.#asSingle(put, (single) => this.#parts.puts.onGroupReply(single, peer, reply));
  }

  #onAck(member: MemberId): void {
    const { kernel, team, puts, confirmations } = this.#parts;
    const shared = this.#shared;
    shared.tally.answer(member);
    for (const { confirmation } of this.#written) if (confirmation) confirmations.confirm(confirmation, member);
    const decision = decideWrite(shared, team);
    if (decision === 'no-quorum') return this.#split();
    if (shared.response === 'sent') for (const written of this.#written) puts.notifyCopies(written);
    else if (decision === 'acknowledge') this.#acknowledge();
    if (shared.tally.isAwaiting) return;
    kernel.timers.cancel(this.#timer);
    for (const { confirmation, put } of this.#written)
      if (confirmation) confirmations.finish(confirmation, true, put.request);
  }

  #acknowledge(): void {
    const { kernel, team } = this.#parts;
    this.#shared.response = 'sent';
    const evidence = evidenceOf(this.#shared, team);
    for (const written of this.#written) {
      const { ref, respond } = written.request;
      kernel.emit({ kind: 'trace', event: { kind: 'write-acknowledged', evidence: { ...evidence, key: ref.key } } });
      respond(writtenOutcome(written, written.applied, team));
    }
  }

  /** After a pause of this machine, a buffered ack may be processed before the timer. */
  get #isOverdue(): boolean {
    return this.#parts.kernel.now.nowMs > this.#shared.deadlineMs;
  }

  /** Hands every put to `PutCoordinator`. The group still passes on its commit's result and its peers' replies. */
  #split(): void {
    if (this.#isSplit) return;
    this.#isSplit = true;
    const { kernel, puts } = this.#parts;
    const { deadlineMs, requestIds } = this.#shared;
    kernel.timers.cancel(this.#timer);
    kernel.after(Math.max(0, deadlineMs - kernel.now.nowMs), () => requestIds.forEach((id) => kernel.forget(id)));
    for (const put of this.keys) this.#asSingle(put);
    for (const { put, applied, changed, confirmation, readEpoch } of this.#written)
      this.#asSingle(put, (single) =>
        puts.resume(Object.assign(single, { applied, changed, confirmation, readEpoch })),
      );
  }

  /** Gives the put its own state and timeout, unless it has them, and runs `work` as part of its request. */
  #asSingle(put: GroupedPut, work?: (single: Put) => void): void {
    const { kernel, team, puts } = this.#parts;
    kernel.reservations.within(put.reservation, () => {
      put.single ??= puts.adopt(this.keys.length === 1 ? this.#shared : forkPut(team, this.#shared, put));
      work?.(put.single);
    });
  }
}
