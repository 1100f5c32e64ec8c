/**
 * Draws the batches of a run. A batch is a group of ordinary operations with one time and one member, so the checkers
 * judge each key as a single request, and the shrinker removes keys one by one. Batches use their own random
 * generators, so the rest of the plan is unaffected.
 */
import type { Swarm } from './options.ts';
import { QUIET } from './options.ts';
import { SeededRandom } from '../world/random.ts';
import type { FaultStep, Operation, Verb } from './step.ts';
import { GROUP_KINDS } from './step.ts';

/** Limits the operations of all groups together, because the checkers' time grows with the writes of a key. */
const OPERATIONS_MAX = 90;
const SIZES = [1, 2, 2, 3, 3, 5, 8, 12, 30];
const READ_SERIES = 6;
const WRITE_SERIES = 2;

/** Draws one operation of a client. */
export type DrawOperation = (random: SeededRandom, client: string, value: string) => Operation;

type BatchOptions = Pick<Swarm, 'batches' | 'batchKeysAtOnce' | 'batchKeysMax'>;

export function drawBatches(seed: number, isOn: boolean | undefined): BatchOptions {
  const random = new SeededRandom(seed, 'batches');
  const isDrawn = random.chance(0.75);
  const { batchKeysAtOnce, batchKeysMax } = QUIET;
  if (isOn === false || !(isDrawn || isOn === true)) return { batches: undefined, batchKeysAtOnce, batchKeysMax };
  return {
    batches: { count: random.between(2, 12), moreKeys: random.pick([0, 3, 10]), turnShare: random.pick([0, 0.3, 0.6]) },
    batchKeysAtOnce: random.chance(0.4) ? random.pick([1, 2, 5]) : batchKeysAtOnce,
    batchKeysMax: random.chance(0.2) ? random.pick([1, 10]) : batchKeysMax,
  };
}

export function drawGroups(swarm: Swarm, names: readonly string[], draw: DrawOperation): readonly Operation[] {
  const { batches, seed, safetyMs } = swarm;
  if (batches === undefined) return [];
  const random = new SeededRandom(seed, 'groups');
  const operations: Operation[] = [];
  for (let group = 1; group <= batches.count && operations.length < OPERATIONS_MAX; group += 1) {
    const shared = {
      atMs: random.between(100, safetyMs - 1),
      member: random.pick(names),
      group: { kind: random.chance(batches.turnShare) ? 'turn' : 'batch', name: `g${group}` } as const,
    };
    const client = `c${random.between(1, swarm.clients)}`;
    for (let index = random.pick(SIZES); index > 0; index -= 1) {
      const drawn = forOneKey(swarm, random, draw(random, client, `w${group}.${index}`));
      const key = random.chance(0.5) ? drawn.key : `k${random.between(1, swarm.keys + batches.moreKeys)}`;
      const operation = { ...drawn, ...shared, key };
      // A client may repeat a write in the same batch. Only a blind write is sure to have the same context both times.
      const isRepeated = drawn.verb === 'put' && drawn.seen === undefined && drawn.hasId && random.chance(0.1);
      operations.push(...(isRepeated ? [operation, operation] : [operation]));
    }
  }
  return operations;
}

/**
 * Draws series of groups that only read, with one bucket and quorum, so that their keys share a coordinator. The groups
 * of a series surround the start or the end of a fault.
 */
export function drawReadGroups(
  swarm: Swarm,
  names: readonly string[],
  faults: readonly FaultStep[],
  draw: DrawOperation,
): readonly Operation[] {
  if (swarm.batches === undefined) return [];
  const random = new SeededRandom(swarm.seed, 'read groups');
  const edges = faultEdges(swarm, faults);
  const operations: Operation[] = [];
  for (let series = 1; series <= READ_SERIES; series += 1) {
    const edgeMs = random.pick([...edges, random.between(100, swarm.safetyMs - 1)]);
    const drawn = Array.from({ length: 8 }, () => draw(random, 'c1', '')).find(({ verb }) => verb === 'get');
    if (drawn === undefined) continue;
    const member = random.pick(names);
    for (const [index, offsetMs] of [-300, random.between(0, 10) - 5, random.between(10, 1_000)].entries()) {
      const atMs = Math.min(Math.max(100, edgeMs + offsetMs), swarm.safetyMs - 1);
      const group = { kind: random.pick(GROUP_KINDS), name: `r${series}.${index}` };
      for (let left = random.between(2, 5); left > 0; left -= 1)
        operations.push({ ...drawn, atMs, member, group, as: undefined, key: `k${random.between(1, swarm.keys)}` });
    }
  }
  return operations;
}

/** Draws overlapping groups of writes to one key, which form rounds, at the start or the end of a fault. */
export function drawRounds(
  swarm: Swarm,
  names: readonly string[],
  faults: readonly FaultStep[],
  draw: DrawOperation,
): readonly Operation[] {
  if (swarm.batches === undefined) return [];
  const random = new SeededRandom(swarm.seed, 'rounds');
  const operations: Operation[] = [];
  for (let series = 1; series <= WRITE_SERIES; series += 1) {
    const edgeMs = random.pick([...faultEdges(swarm, faults), random.between(100, swarm.safetyMs - 1)]);
    const startMs = edgeMs + random.between(0, 10) - 7;
    const key = `k${random.between(1, swarm.keys)}`;
    for (const [index, offsetMs] of [0, random.between(1, 4)].entries()) {
      const member = random.pick(names);
      const atMs = Math.min(Math.max(100, startMs + offsetMs), swarm.safetyMs - 1);
      const group = { kind: random.pick(GROUP_KINDS), name: `u${series}.${index}` };
      const drawn = Array.from({ length: 16 }, (_, at) => draw(random, 'c1', `w0.${series}.${index}.${at}`));
      const writes = drawn.filter(({ verb }) => verb === 'put' || verb === 'delete').slice(0, 5);
      operations.push(...writes.map((write) => ({ ...write, key, atMs, member, group })));
    }
  }
  return operations;
}

/** Draws puts of different keys that share a coordinator. */
export function drawPutGroups(
  swarm: Swarm,
  names: readonly string[],
  faults: readonly FaultStep[],
  draw: DrawOperation,
): readonly Operation[] {
  if (swarm.batches === undefined) return [];
  const random = new SeededRandom(swarm.seed, 'put groups');
  const operations: Operation[] = [];
  for (let series = 1; series <= WRITE_SERIES; series += 1) {
    const edges = [...faultEdges(swarm, faults), random.between(100, swarm.safetyMs - 1)];
    // Groups need a stable team, which is most likely before the first fault.
    const edgeMs = series === 1 ? Math.min(...edges) : random.pick(edges);
    const drawn = Array.from({ length: 16 }, () => draw(random, 'c1', '')).find(({ verb }) => verb === 'put');
    if (drawn === undefined) continue;
    const member = random.pick(names);
    for (const [index, offsetMs] of [-300, random.between(0, 8) - 6].entries()) {
      const atMs = Math.min(Math.max(100, edgeMs + offsetMs), swarm.safetyMs - 1);
      const group = { kind: random.pick(GROUP_KINDS), name: `p${series}.${index}` };
      for (const key of [1, 2, 3, 4])
        operations.push({ ...drawn, atMs, member, group, key: `k${key}`, value: `w0.0.${series}.${index}.${key}` });
    }
  }
  return operations;
}

function faultEdges(swarm: Swarm, faults: readonly FaultStep[]): readonly number[] {
  return faults.flatMap(({ atMs, forMs = 0 }) => [atMs, atMs + forMs]).filter((atMs) => atMs < swarm.safetyMs);
}

/** Replaces an operation that cannot be part of a batch. Runs with histories also batch those, and imports. */
function forOneKey({ histories }: Swarm, random: SeededRandom, operation: Operation): Operation {
  const fits = ['put', 'delete', 'merge', 'get'].includes(operation.verb);
  if (fits && !(histories > 0 && operation.verb === 'get' && random.chance(0.4))) return operation;
  const verb: Verb = histories > 0 ? random.pick(['history', 'import'] as const) : 'get';
  return { ...operation, verb, as: undefined, r: undefined, timeoutMs: undefined, settings: undefined };
}
