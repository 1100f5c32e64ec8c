/** Tracks hints left from before startup. How many other replicas have their data is unknown. */
import type { MemberId, Store } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';

type Writes = ReturnType<Engine['writes']>;

/**
 * Returns a function that gives an upper bound on the inherited hints still queued, or `undefined` until the hints are
 * counted. The bound per target only decreases.
 */
export function inheritedHints(store: Pick<Store, 'counts'>): () => number | undefined {
  let left: Map<MemberId, number> | undefined;
  const look = (): number | undefined => {
    const { hints, knowsHints } = store.counts();
    if (!knowsHints) return undefined;
    left ??= new Map(hints);
    for (const [target, count] of left) left.set(target, Math.min(count, hints.get(target) ?? 0));
    return left.values().reduce((sum, count) => sum + count, 0);
  };
  // Take the baseline before any new write.
  look();
  return look;
}

export function withInherited(writes: Omit<Writes, 'inherited'>, inherited: number | undefined): Writes {
  return { ...writes, isWhole: writes.isWhole && inherited !== undefined, inherited: inherited ?? 0 };
}
