import type { Redundancy, Phrase } from '../contract/index.ts';
import { t } from './messages/redundancy.ts';

/** Says how much data lacks copies. @param total The number of the team's partitions. */
export function describeCopies({ partitions, fewest, paused }: Redundancy, total: number): readonly Phrase[] {
  if (fewest === undefined) return [t.phrase('complete')];
  return [
    t.phrase('short', { percent: Math.ceil((100 * partitions) / total) }),
    t.phrase('fewest', { count: fewest }),
    ...(paused === 'low-disk' ? [t.phrase('lowDisk')] : []),
  ];
}
