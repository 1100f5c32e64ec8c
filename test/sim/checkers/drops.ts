/** TR-8 and QP-13: checks each key that a handoff drops, at the moment of the decision. */
import { bytesEqual } from '../../../p2p/bytes/bytes.ts';
import { clockHash } from '../../../p2p/causality/object-codec.ts';
import type { KeyObject } from '../../../p2p/causality/sibling.ts';
import { append } from '../../../p2p/maps.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { identityOf } from '../world/network.ts';
import type { Simulator } from '../world/simulator.ts';
import { demand } from './violation.ts';

/** A member may report a state from its cache until it hears that the next one is on disk. */
const LAG_MS = 1;

export class Drops {
  /** Every state that a member's disk has had, oldest first, by member and key. */
  readonly #states = new Map<string, { readonly object: KeyObject; readonly atMs: number }[]>();

  durable(process: string, ref: KeyRef, object: KeyObject, atMs: number): void {
    append(this.#states, `${identityOf(process)} ${ref.id}`, { object, atMs });
  }

  /** Call after each start. */
  watch(sim: Simulator, process: string): void {
    const node = sim.process(process)?.node;
    if (node === undefined) return;
    const { replica } = node.local;
    const { team, kernel } = node.core;
    const [merge, drop] = [replica.merge.bind(replica), replica.drop.bind(replica)];
    /** When each key was last stored as a fallback. */
    const storedMs = new Map<string, number>();
    replica.merge = (ref, bytes, origin, done) =>
      merge(ref, bytes, origin, (result, changed) => {
        if (result.ok && origin.standsFor !== undefined) storedMs.set(ref.id, sim.queue.nowMs);
        done(result, changed);
      });
    const { surplus } = node.handoff.partitionHandoff;
    const dropPartitions = surplus.drop.bind(surplus);
    let beganMs = 0;
    surplus.drop = (scope, partitions) => {
      beganMs = sim.queue.nowMs;
      return dropPartitions(scope, partitions);
    };
    const check = (ref: KeyRef, hash: Uint8Array): void => {
      const ageMs = sim.queue.nowMs - (storedMs.get(ref.id) ?? -Infinity);
      demand(
        ageMs >= kernel.config.requestTimeoutMaxMs,
        'I5',
        () => `${process} drops ${ref.key} while a write may count its copy`,
      );
      // A clone or an old disk may report a state that its member had replaced.
      for (const owner of team.ownersOf(ref.partition, team.buckets.settings(ref.bucket).n))
        demand(
          this.#hasHad(
            owner,
            ref,
            hash,
            sim.hadClones || sim.process(owner)?.disk.lossesOf(ref.id) !== 0 ? 0 : beganMs - LAG_MS,
          ),
          'I5',
          () => `${process} drops a state of ${ref.key} that its owner ${owner} did not have`,
        );
    };
    replica.drop = (ref, conditions, done) => {
      // Tombstone collection, corruption repair and readers drop keys by rules of their own.
      if (conditions.alsoDamaged || team.isCopyOnly) return drop(ref, conditions, done);
      const isKept = (): boolean => {
        if (conditions.isKept()) return true;
        check(ref, conditions.hash);
        return false;
      };
      drop(ref, { ...conditions, isKept }, done);
    };
  }

  #hasHad(member: string, ref: KeyRef, hash: Uint8Array, sinceMs: number): boolean {
    const states = this.#states.get(`${member} ${ref.id}`) ?? [];
    return states.some(
      ({ object }, index) =>
        (states[index + 1]?.atMs ?? Infinity) >= sinceMs && bytesEqual(clockHash(ref, object), hash),
    );
  }
}
