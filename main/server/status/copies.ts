/** Reports the copies that are missing while members are long absent. */
import type { Engine } from '../../base/engine/engine.ts';
import type { Redundancy } from '../../contract/index.ts';

/** `undefined` while no member is long absent. */
export function copiesOf(engine: Pick<Engine, 'redundancy' | 'collection'> | undefined): Redundancy | undefined {
  if (engine === undefined) return undefined;
  const { absent, classes, paused } = engine.redundancy();
  if (absent.length === 0) return undefined;
  // A bucket with `n: "all"` lacks the absent member's copy by definition, and has at least as many as any other.
  const short = classes.filter((one) => one.n !== 'all' && one.short > 0);
  const isNearlyLost = short.some(({ fewest, wanted }) => fewest === 0 || (fewest === 1 && wanted > 2));
  return {
    absent,
    partitions: Math.max(0, ...short.map((one) => one.short)),
    ...(short.length > 0 && { fewest: Math.min(...short.map(({ fewest }) => fewest)) }),
    isUrgent: isNearlyLost || engine.collection().absent !== undefined,
    ...(paused && { paused }),
  };
}
