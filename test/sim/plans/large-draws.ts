/**
 * Draws the runs of `--large`: a team in which a batch spreads over many sets of owners, and batches that take several
 * waves and groups. The batches share one bucket and its keys, so later ones read and replace what earlier ones wrote.
 */
import { SeededRandom } from '../world/random.ts';
import { QUIET, type Swarm } from './options.ts';
import type { FaultStep, Operation } from './step.ts';

export const LARGE_TEAM = 12;
const VERBS = ['put', 'put', 'get', 'put', 'get', 'put', 'get'] as const;
/** The first batch makes the members ask their peers for support. The second usually precedes the faults. */
const EARLY_MS = [200, 900];
const FIRST_DRAWN_MS = 1_300;
/** A stored object has about 100 bytes, so the smallest bound refuses some gets. */
const BYTES_MAX = [60, 1_000, 1_000];

/** Background work takes most of a large run's time, so the run is short and its exchanges are rare. */
export function withLarge(swarm: Swarm): Swarm {
  const random = new SeededRandom(swarm.seed, 'large options');
  return {
    ...swarm,
    largeKeys: random.between(200, 300),
    partitions: 32,
    // A put that waits for a lease joins no group.
    dotLease: QUIET.dotLease,
    safetyMs: random.pick([5_000, 10_000]),
    exchangeIntervalMs: 8_000,
    steadyWriteMs: 0,
    // With a few slots, a batch would wait for hundreds of timeouts.
    batchKeysAtOnce: random.pick([64, QUIET.batchKeysAtOnce]),
    batchKeysMax: QUIET.batchKeysMax,
  };
}

export function drawLargeBatches(
  swarm: Swarm,
  names: readonly string[],
  faults: readonly FaultStep[],
): readonly Operation[] {
  const { seed, largeKeys, safetyMs, buckets } = swarm;
  if (largeKeys === 0) return [];
  const random = new SeededRandom(seed, 'large batches');
  // One member sends most batches, so that it has measured a wave before its later ones.
  const sender = random.pick(names.slice(0, swarm.members));
  // Groups need a stable team, so a batch begins just before a fault.
  const edges = faults.map(({ atMs }) => atMs).filter((atMs) => atMs > FIRST_DRAWN_MS);
  const drawTime = (): number =>
    edges.length > 0 && random.chance(0.6)
      ? random.pick(edges) - random.between(0, 4 * swarm.latencyMs)
      : random.between(FIRST_DRAWN_MS, safetyMs - 1);
  const times = [
    ...EARLY_MS,
    ...VERBS.slice(EARLY_MS.length)
      .map(drawTime)
      .toSorted((a, b) => a - b),
  ];
  return VERBS.flatMap((verb, batch) => {
    const isPut = verb === 'put';
    const bytesMax = !isPut && random.chance(0.7) ? random.pick(BYTES_MAX) : undefined;
    const shared = {
      type: 'operation',
      atMs: times[batch]!,
      verb,
      member: batch < EARLY_MS.length || random.chance(0.7) ? sender : random.pick(names),
      bucket: largeBucketOf(buckets),
      as: 'large',
      seen: isPut && random.chance(0.7) ? 'large' : undefined,
      w: isPut && random.chance(0.3) ? random.pick(['one', 'quorum', 'all'] as const) : undefined,
      r: !isPut && random.chance(0.3) ? random.pick(['one', 'quorum', 'all'] as const) : undefined,
      timeoutMs: random.chance(0.15) ? random.pick([200, 1_000, 3_000]) : undefined,
      sloppy: random.chance(0.2) ? random.chance(0.5) : undefined,
      retries: isPut ? random.pick([0, 1, 2]) : 0,
      hasId: !isPut || random.chance(swarm.idShare),
      settings: undefined,
      group: { kind: 'batch', name: `l${batch}` },
      ...(bytesMax !== undefined && { bytesMax }),
    } as const;
    const first = random.between(0, largeKeys - 1);
    return Array.from({ length: random.between(Math.ceil(0.7 * largeKeys), largeKeys) }, (_, index) => ({
      ...shared,
      key: `l${(first + index) % largeKeys}`,
      value: isPut ? `wl${batch}.${index}` : '',
    }));
  });
}

/** Only a bucket that is spread over the team has several sets of owners. */
export function largeBucketOf(buckets: Swarm['buckets']): string {
  const bucket =
    buckets.find(({ settings }) => settings.n === 3) ?? buckets.find(({ settings }) => settings.n !== 'all');
  return (bucket ?? buckets[0]!).name;
}
