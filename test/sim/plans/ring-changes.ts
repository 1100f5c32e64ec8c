/**
 * Generates weights, zones and departures for some runs. They use their own random generators, so the rest of the plan
 * is unaffected.
 */
import type { SimOptions, Swarm } from './options.ts';
import { NAMES } from './options.ts';
import { SeededRandom } from '../world/random.ts';
import type { ChurnStep } from './step.ts';

const WEIGHTS = [0, 0, 0.5, 2, 4];
const ZONES = ['a', 'b', 'c'];
const CHANGES_MAX = 3;
/** Leaving takes a few seconds. A return is skipped if the member has not left by then. */
const AWAY_MAX_MS = 12_000;

type Devices = Pick<SimOptions, 'weights' | 'zones'> & Pick<Swarm, 'ringChanges'>;

interface How {
  /** False if another part of the plan, such as a lasting cut or a clone, needs the members to stay. */
  readonly mayChange: boolean;
  /** `true` for all runs, `false` for none, `undefined` to decide at random. */
  readonly isOn: boolean | undefined;
}

export function drawDevices(seed: number, { mayChange, isOn }: How): Devices {
  const random = new SeededRandom(seed, 'devices');
  const isDrawn = random.chance(0.3);
  if (isOn === false || !(isDrawn || isOn === true)) return { weights: {}, zones: {}, ringChanges: 0 };
  const [weighted, zoned] = [random.pick([0, 0.3, 0.7]), random.pick([0, 0, 0.8])];
  const some = <Value>(share: number, values: readonly Value[]): Readonly<Record<string, Value>> =>
    Object.fromEntries(NAMES.flatMap((name) => (random.chance(share) ? [[name, random.pick(values)] as const] : [])));
  return {
    weights: some(weighted, WEIGHTS),
    zones: some(zoned, ZONES),
    ringChanges: mayChange ? random.between(0, CHANGES_MAX) : 0,
  };
}

export function drawRingChanges(
  { seed, safetyMs, ringChanges }: Swarm,
  names: readonly string[],
): readonly ChurnStep[] {
  const random = new SeededRandom(seed, 'ring changes');
  return Array.from({ length: ringChanges }, (): readonly ChurnStep[] => {
    const kind = random.pick(['leave', 'leave', 'lose', 'weigh'] as const);
    const [atMs, member, weight] = [random.between(500, safetyMs), random.pick(names), random.pick([1, ...WEIGHTS])];
    const step: ChurnStep = { type: 'churn', atMs, kind, member, amount: kind === 'weigh' ? weight : undefined };
    const backMs = atMs + random.between(3_000, AWAY_MAX_MS);
    return kind === 'leave' && random.chance(0.5) ? [step, { ...step, atMs: backMs, kind: 'return' }] : [step];
  }).flat();
}
