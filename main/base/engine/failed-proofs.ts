/** Logs and counts the proofs that have failed, each once. */
import { setNewest } from '../../../p2p/maps.ts';
import type { KeyName } from '../../contract/index.ts';
import type { Log } from '../runtime/scope.ts';

/** The repairs of moves that this member has refused, because their proof failed. */
export interface FailedProofs {
  /** The failures by the name of their proof. */
  readonly counts: ReadonlyMap<string, number>;
  /** Logs and counts a failure, unless its id is known. */
  report(id: string, name: KeyName, proof: string): void;
  add(id: string): void;
  has(id: string): boolean;
}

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
