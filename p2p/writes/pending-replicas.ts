/**
 * Replicates a write to a key's pending owners during a ring change. A quorum of the current owners may not include any
 * pending owner, so enough pending owners must also have the write before it is acknowledged.
 *
 *     sent ──durable there────────────────────────────────────────► counts
 *      └──silent until the hedge──► probed, behind the write on the same lane
 *                  ├──replies: it has received the write──► local hint ──► counts, if the write is strict
 *                  └──no reply──► suspected ──────────────► not awaited
 *
 * The goal is that no quorum of pending owners misses the write. During a ring change, a member that has received a
 * write answers no read of that key until it is committed (`Replica.afterWrites`). The hint covers the case that it
 * crashes or its disk refuses.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import { laneOfBucket } from '../ports.ts';
import { quorumSize } from '../quorum/quorum-size.ts';
import { Tally } from '../quorum/tally.ts';
import type { Target } from '../quorum/targets.ts';
import type { Replica } from '../replica/replica.ts';
import type { KeyRef, MemberId } from '../types.ts';
import type { PutRequest } from './put-request.ts';
import { isStrict } from './put-request.ts';
import type { Put } from './put.ts';

export class PendingReplicas {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #replica: Replica;

  constructor(kernel: Kernel, team: TeamState, replica: Replica) {
    this.#kernel = kernel;
    this.#team = team;
    this.#replica = replica;
  }

  /**
   * Returns `undefined` if the key gains no new owners.
   * @param primaries The key's current primaries.
   */
  tally({ ref, w }: PutRequest, primaries: readonly MemberId[]): Tally | undefined {
    const next = this.#of(ref);
    if (next === primaries || next.every((member) => primaries.includes(member))) return undefined;
    const targets = next.map((member): Target => ({ member, role: 'primary', standsFor: undefined }));
    return new Tally(targets, quorumSize(w, next.length), (member) => this.#team.machineOf(member));
  }

  /** Sends the write to owners that are pending or were added since it began. They do not count as copies yet. */
  send(put: Put, onReply: () => void): void {
    const { ref } = put.request;
    const object = put.changed?.bytes;
    for (const member of this.#of(ref)) {
      if (object === undefined || member === this.#team.self || put.primaries.includes(member)) continue;
      put.pending.add(member);
      if (this.#team.liveness(member) === 'down') continue;
      const message = {
        kind: 'replicate',
        bucket: ref.bucket,
        key: ref.key,
        object,
        standsFor: undefined,
        asPrimary: true,
        readEpoch: put.readEpoch,
      } as const;
      const id = this.#kernel.request(member, laneOfBucket(ref.bucket), message, (reply) => {
        const isDurable = reply?.kind === 'replicate-reply' && reply.durable;
        if (isDurable) put.pending.delete(member);
        if (isDurable && !reply.notOwner) put.next?.answer(member);
        else put.next?.fail(member);
        onReply();
      });
      put.requestIds.push(id);
      put.isSent = true;
    }
    // Give up on members that have stopped being pending owners since the write began.
    for (const { member } of put.next?.outstanding() ?? []) {
      if (member !== this.#team.self && !put.primaries.includes(member) && !put.pending.has(member))
        put.next?.fail(member);
    }
  }

  /** Whether to keep waiting for pending owners. Offline or suspected ones get a hint instead. */
  awaits({ next, request, isHedged }: Put): boolean {
    if (next === undefined || next.verdict() === 'met' || (isHedged && !isStrict(request))) return false;
    return next.outstanding().some(({ member }) => this.#team.liveness(member) === 'alive');
  }

  hedge(put: Put, onReply: () => void): void {
    for (const { member } of put.next?.outstanding() ?? []) {
      if (!put.tally.has(member)) this.#team.prober.probe(member);
      if (put.pending.has(member) && isStrict(put.request)) this.#confirmReceipt(put, member, onReply);
    }
  }

  /**
   * Sends a probe after the write. Lanes are ordered and a probe needs no disk access, so the reply proves that the
   * write arrived.
   */
  #confirmReceipt(put: Put, member: MemberId, onReply: () => void): void {
    const id = this.#kernel.request(member, 'quorum', { kind: 'probe' }, (reply) => {
      // A hint can be stored only once the local commit has succeeded.
      if (reply === undefined || put.isSettled || !put.tally.hasAnswered(this.#team.self)) return;
      this.#keepHint(put, member, () => {
        put.next?.answer(member);
        onReply();
      });
    });
    put.requestIds.push(id);
  }

  #keepHint(put: Put, member: MemberId, done: () => void): void {
    const object = put.changed?.bytes;
    if (object === undefined) return;
    this.#replica.readdress(put.request.ref, object, { readEpoch: put.readEpoch, targets: [member] }, ({ ok }) => {
      if (!ok) return;
      put.hinted.add(member);
      done();
    });
  }

  #of(ref: KeyRef): readonly MemberId[] {
    const { n } = this.#team.buckets.settings(ref.bucket);
    return this.#team.pendingPlacement.preferenceList(ref.partition, n).primaries;
  }
}
