/** Settings for mutants whose defect shows only in a situation that ordinary seeds rarely draw. */
import type { BucketSettings } from '../../../p2p/types.ts';
import { type Mix, QUIET, type Swarm } from '../plans/options.ts';
import type { DrawMore } from '../plans/swarm.ts';

/** A stable team of three with one bucket and no faults, except as `fixed` says. The seed still draws the steps. */
export function focused(fixed: Partial<Swarm>, n: BucketSettings['n'] = 3): DrawMore {
  const settings: BucketSettings = {
    n,
    r: 'quorum',
    w: 'quorum',
    sloppy: true,
    resolution: 'siblings',
    historyVersions: 10,
    historyDays: 30,
  };
  return {
    joins: false,
    devices: false,
    folders: false,
    settings: false,
    deaths: false,
    fixed: {
      members: 3,
      sharedMachine: false,
      partitions: 8,
      buckets: [{ name: 'notes', settings }],
      safetyMs: 10_000,
      thinkMs: 300,
      heat: 0,
      latencyMs: 5,
      loss: 0,
      reordering: 0,
      clockSkewMs: 0,
      collectionDayMs: QUIET.collectionDayMs,
      lastingCut: undefined,
      faults: {},
      ...fixed,
    },
  };
}

/** A mix of only these operations. */
export function mixOf(weights: Partial<Mix>): Mix {
  return { get: 0, informed: 0, blind: 0, delete: 0, merge: 0, look: 0, settings: 0, ...weights };
}
