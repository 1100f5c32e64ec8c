/** Logs and counts the proofs that have failed, each once. */
import { setNewest } from '../../../../p2p/maps.ts';
import type { FailedProofs } from '../../../base/engine/engine.ts';
import type { Log } from '../../../base/runtime/scope.ts';

const REMEMBERED_MAX = 10_000;

export function trackFailedProofs(log: Log): FailedProofs {
  const known = new Map<string, true>();
  const counts = new Map<string, number>();
  const add = (id: string): void => setNewest(known, id, true, REMEMBERED_MAX);
  return {
    counts,
    add,
    has: (id) => known.has(id),
    report(id, { bucket, key }, proof) {
      if (known.has(id)) return;
      add(id);
      counts.set(proof, (counts.get(proof) ?? 0) + 1);
      log('warn', 'A version was kept, because its automatic repair could not be verified.', { bucket, key, proof });
    },
  };
}
