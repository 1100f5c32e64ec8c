/**
 * Adds a bucket without settings, and clients that pass no options (`checkers/defaults.ts`). In most of these runs, the
 * team also splits in two, again and again:
 *
 *     split ──► the ring changes on one side ──► puts ──► gets on the other side ──► another split ──► gets
 */
import { DEFAULT_SETTINGS } from '../../../p2p/buckets.ts';
import { SeededRandom } from '../world/random.ts';
import { shuffled } from './fault-draws.ts';
import type { SimBucket, Swarm } from './options.ts';
import type { ChurnStep, Operation, Step } from './step.ts';

export const UNSET_BUCKET: SimBucket = { name: 'unset', settings: DEFAULT_SETTINGS, isUnset: true };

const MEMBERS_MIN = 4;
const SPLITS = 3;
const SPLIT_MS = 6_000;
/** Mild changes seldom move one of the few partitions. */
const WEIGHTS = [0, 0.1, 4, 8];
const KEYS = 12;
const REQUESTS = 40;

interface How {
  /** `true` for all runs, `false` for none, `undefined` to decide at random. */
  readonly isOn: boolean | undefined;
  /** False if another part of the plan needs the members to stay. */
  readonly mayChange: boolean;
  readonly mayJoin: boolean;
}

export function withDefaults(swarm: Swarm, { isOn, mayChange, mayJoin }: How): Swarm {
  const random = new SeededRandom(swarm.seed, 'defaults');
  const isDrawn = random.chance(0.4);
  if (!(isOn ?? isDrawn)) return swarm;
  if (!mayChange || swarm.members < MEMBERS_MIN || random.chance(0.2)) return { ...swarm, defaults: { splits: 0 } };
  return {
    ...swarm,
    defaults: { splits: SPLITS },
    joiners: Math.max(swarm.joiners, random.chance(0.5) && mayJoin ? 1 : 0),
    safetyMs: Math.max(swarm.safetyMs, (SPLITS + 1) * SPLIT_MS),
    ...(random.chance(0.5) && { faults: {} }),
  };
}

export function drawDefaults(swarm: Swarm, names: readonly string[], joins: readonly ChurnStep[]): readonly Step[] {
  if (swarm.defaults === undefined) return [];
  const random = new SeededRandom(swarm.seed, 'requests without options');
  const scattered = Array.from({ length: REQUESTS }, (_, index) => {
    const at = { atMs: random.between(0, swarm.safetyMs), member: random.pick(names), key: `k${random.between(1, 3)}` };
    return request(at, random.chance(0.4) ? `d${index}` : undefined);
  });
  return [...scattered, ...drawSplits(swarm.seed, swarm.defaults.splits, names, joins)];
}

function drawSplits(seed: number, count: number, names: readonly string[], joins: readonly ChurnStep[]): Step[] {
  const random = new SeededRandom(seed, 'splits');
  const steps: Step[] = [];
  const gone = new Set<string>();
  for (let split = 0; count > 0 && split <= count; split += 1) {
    const startMs = split * SPLIT_MS + 1;
    const isPresent = (name: string): boolean =>
      !gone.has(name) && !joins.some(({ member, atMs }) => member === name && atMs >= startMs);
    const present = shuffled(random, names.filter(isPresent));
    const cut = random.between(2, Math.max(2, present.length - 2));
    const [near, far] = [present.slice(0, cut), present.slice(cut)];
    const who = [...near, '/', ...far];
    steps.push({ type: 'fault', atMs: startMs, kind: 'partition', who, forMs: SPLIT_MS + 1, amount: undefined });
    const forEachKey = (afterMs: number, members: readonly string[], value?: (key: string) => string): void => {
      for (let index = 1; index <= KEYS; index += 1) {
        const at = { atMs: startMs + afterMs, member: random.pick(members), key: `s${index}` };
        steps.push(request(at, value?.(at.key)));
      }
    };
    if (split > 0) for (const afterMs of [random.pick([5, 30, 100, 300]), 1_000]) forEachKey(afterMs, present);
    if (split === count) break;
    const kind = random.pick(['weigh', 'weigh', 'weigh', 'zone', 'lose', 'leave'] as const);
    const changed = kind === 'zone' ? near.slice(0, 2) : [random.pick(near)];
    const amount = kind === 'weigh' ? random.pick(WEIGHTS) : kind === 'zone' ? split : undefined;
    const atMs = startMs + random.pick([500, 3_000]);
    for (const member of changed) steps.push({ type: 'churn', atMs, kind, member, amount });
    if (kind === 'lose' || kind === 'leave') for (const member of changed) gone.add(member);
    forEachKey(random.pick([10, 100, 600, 3_050]), present, (key) => `${key}.${split}.early`);
    forEachKey(4_500, near, (key) => `${key}.${split}.late`);
    forEachKey(5_500, far.length > 0 ? far : near);
  }
  return steps;
}

/** A get, or a put of `value`. Each member's client keeps its contexts. */
function request(at: Pick<Operation, 'atMs' | 'member' | 'key'>, value: string | undefined): Operation {
  const client = `at-${at.member}`;
  return {
    type: 'operation',
    ...at,
    verb: value === undefined ? 'get' : 'put',
    bucket: UNSET_BUCKET.name,
    value: value ?? '',
    as: client,
    seen: value === undefined ? undefined : client,
    w: undefined,
    r: undefined,
    timeoutMs: undefined,
    sloppy: undefined,
    retries: 0,
    hasId: true,
    settings: undefined,
  };
}
