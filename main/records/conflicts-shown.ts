/**
 * How many keys on this device are in conflict, as a reader finds them. A last-writer-wins bucket keeps
 * the siblings of writes made apart until the key is written again, and shows the latest alone.
 */
import type { StoreCounts } from '../../p2p/index.ts';
import type { Engine } from '../engine/engine.ts';

export function conflictsShown(
  { conflicts }: Pick<StoreCounts, 'conflicts'>,
  engine: Pick<Engine, 'bucketSettings'> | undefined,
): number {
  let shown = 0;
  for (const [bucket, count] of conflicts) if (engine?.bucketSettings(bucket).resolution !== 'lww') shown += count;
  return shown;
}
