/** Reports the copies that are missing while members are long absent. */
import type { Engine } from '../../base/engine/engine.ts';
import type { Redundancy } from '../../contract/index.ts';

/** `undefined` while no member is long absent, and until the engine knows which classes hold data. */
export function copiesOf(engine: Pick<Engine, 'redundancy' | 'collection'> | undefined): Redundancy | undefined {
  if (engine === undefined) return undefined;
  const { absent, reported, paused } = engine.redundancy();
  if (absent.length === 0 || reported === undefined) return undefined;
  const short = reported.filter((one) => one.short > 0);
  const isNearlyLost = short.some(({ fewest, wanted }) => fewest === 0 || (fewest === 1 && wanted > 2));
  return {
    absent,
    partitions: Math.max(0, ...short.map((one) => one.short)),
    ...(short.length > 0 && { fewest: Math.min(...short.map(({ fewest }) => fewest)) }),
    isUrgent: isNearlyLost || engine.collection().absent !== undefined,
    ...(paused && { paused }),
  };
}
