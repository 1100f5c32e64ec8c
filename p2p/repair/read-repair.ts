/**
 * Read repair (Dynamo, 2007, section 5): sends the merged object to primaries that returned less. An overloaded replica
 * is retried for a few seconds (`kernel/request-with-retry.ts`). Pending repairs are bounded, with at most one per
 * member and key; skipped ones are left to the next read or to anti-entropy.
 */
import type { Kernel } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Replica } from '../replica/replica.ts';
import type { KeyRef, MemberId } from '../types.ts';

/** Each pending repair keeps an object in memory. */
const REPAIRS_AT_ONCE = 32;

/** The merged object to send to stale replicas. */
export interface Repaired {
  readonly ref: KeyRef;
  readonly bytes: Uint8Array;
  readonly readEpoch: number;
}

export class ReadRepair {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #replica: Replica;
  readonly #underWay = new Set<string>();

  constructor(kernel: Kernel, team: TeamState, replica: Replica) {
    this.#kernel = kernel;
    this.#team = team;
    this.#replica = replica;
  }

  repair(behind: readonly MemberId[], repaired: Repaired): void {
    const { ref, bytes, readEpoch } = repaired;
    this.#kernel.emit({ kind: 'trace', event: { kind: 'read-repair', key: ref.key, members: behind } });
    for (const member of behind) {
      if (member === this.#team.self) this.#replica.merge(ref, bytes, { readEpoch }, () => undefined);
      else if (this.#replica.reserve.fitsAt(member, ref, bytes) && !this.#replica.outbound.has(member, ref, bytes))
        this.#send(member, repaired);
    }
  }

  #send(member: MemberId, { ref: { id, bucket, key }, bytes, readEpoch }: Repaired): void {
    const name = `${member} ${id}`;
    if (this.#underWay.has(name) || this.#underWay.size >= REPAIRS_AT_ONCE) return;
    this.#underWay.add(name);
    requestWithRetry(
      this.#kernel,
      member,
      { kind: 'replicate', bucket, key, object: bytes, standsFor: undefined, asPrimary: false, readEpoch },
      () => {
        this.#underWay.delete(name);
      },
    );
  }
}
