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
import type { MemberId } from '../types.ts';
import type { PutHints } from './put-hints.ts';
import { isStrict } from './put-request.ts';
import { pendingPrimaries, type Put } from './put.ts';

export class PendingReplicas {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #hints: PutHints;
  readonly #advance: (put: Put) => void;

  /** @param advance Called after each reply of a pending owner. */
  constructor(kernel: Kernel, team: TeamState, hints: PutHints, advance: (put: Put) => void) {
    this.#kernel = kernel;
    this.#team = team;
    this.#hints = hints;
    this.#advance = advance;
  }

  /** Sends the write to owners that are pending or were added since it began. They do not count as copies yet. */
  send(put: Put): void {
    const { ref } = put.request;
    const object = put.changed?.bytes;
    for (const member of pendingPrimaries(this.#team, ref)) {
      if (object === undefined || member === this.#team.self || put.primaries.includes(member)) continue;
      put.pendingOwners.add(member);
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
        if (isDurable) put.pendingOwners.delete(member);
        if (isDurable && !reply.notOwner) put.pendingTally?.answer(member);
        else put.pendingTally?.fail(member);
        this.#advance(put);
      });
      put.requestIds.push(id);
      put.sentMs = this.#kernel.now.nowMs;
    }
    // Give up on members that have stopped being pending owners since the write began.
    for (const { member } of put.pendingTally?.outstanding() ?? []) {
      if (member !== this.#team.self && !put.primaries.includes(member) && !put.pendingOwners.has(member))
        put.pendingTally?.fail(member);
    }
  }

  hedge(put: Put): void {
    for (const { member } of put.pendingTally?.outstanding() ?? []) {
      if (!put.tally.has(member)) this.#team.prober.probe(member);
      if (put.pendingOwners.has(member) && isStrict(put.request)) this.#confirmReceipt(put, member);
    }
  }

  /**
   * Sends a probe after the write. Lanes are ordered and a probe needs no disk access, so the reply proves that the
   * write arrived.
   */
  #confirmReceipt(put: Put, member: MemberId): void {
    const id = this.#kernel.request(member, 'quorum', { kind: 'probe' }, (reply) => {
      // A hint can be stored only once the local commit has succeeded.
      if (reply === undefined || put.replication !== 'running' || !put.tally.hasAnswered(this.#team.self)) return;
      this.#hints.hintPendingOwner(put, member, () => {
        put.pendingTally?.answer(member);
        this.#advance(put);
      });
    });
    put.requestIds.push(id);
  }
}
