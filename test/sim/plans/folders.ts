/**
 * Adds a bucket with the settings of the window's folders: n = all, w = 2. In some runs, two isolated devices write;
 * then one is lost and removed, and the other is stopped while the rest of the team reads the key. These runs have no
 * other faults, which could change which devices get the write.
 */
import type { SimBucket, Swarm } from './options.ts';
import { SeededRandom } from '../world/random.ts';
import type { Operation, Step } from './step.ts';

/** Time until two isolated devices consider the others offline and write without them. */
const ALONE_MS = 3_000;
const LOOKS = 8;
const LOOK_EVERY_MS = 700;
const MEMBERS_MIN = 4;
const LASTS_MS = 15_000;

export function drawFolder(seed: number, isOn: boolean | undefined): boolean {
  const isDrawn = new SeededRandom(seed, 'folders').chance(0.15);
  return isOn ?? isDrawn;
}

export function asFolder({ name, settings }: SimBucket): SimBucket {
  return { name, settings: { ...settings, n: 'all', r: 'quorum', w: 2, sloppy: true, resolution: 'siblings' } };
}

/** Enables the lost-writer scenario in half of the runs that have such a folder and enough members. */
export function drawLoss(seed: number, members: number): Partial<Swarm> {
  if (members < MEMBERS_MIN || !new SeededRandom(seed, 'losses').chance(0.5)) return {};
  return { losesWriter: true, faults: {}, joiners: 0, ringChanges: 0, weights: {}, safetyMs: LASTS_MS };
}

export function drawLostWriter(
  { seed, safetyMs, buckets: [folder], losesWriter }: Swarm,
  names: readonly string[],
): readonly Step[] {
  if (!losesWriter || folder === undefined) return [];
  const random = new SeededRandom(seed, 'lost writer');
  const others = [...names];
  const [lost = '', shut = ''] = [0, 1].map(() => others.splice(random.between(0, others.length - 1), 1)[0]);
  const fromMs = random.between(200, 1_000);
  const writtenMs = fromMs + ALONE_MS + random.between(0, 500);
  const lostMs = writtenMs + random.between(100, 1_500);
  const asked = (verb: Operation['verb'], atMs: number, member: string, value = ''): Operation => ({
    type: 'operation',
    atMs,
    verb,
    member,
    bucket: folder.name,
    key: 'of-two',
    value,
    as: undefined,
    seen: undefined,
    w: undefined,
    r: undefined,
    timeoutMs: undefined,
    sloppy: undefined,
    retries: 0,
    hasId: true,
    settings: undefined,
  });
  return [
    {
      type: 'fault',
      atMs: fromMs,
      kind: 'partition',
      who: [lost, shut, '/', ...others],
      forMs: lostMs + 10 - fromMs,
      amount: undefined,
    },
    asked('put', writtenMs, lost, 'of-two'),
    { type: 'churn', atMs: lostMs, kind: 'lose', member: lost, amount: undefined },
    { type: 'fault', atMs: lostMs, kind: 'stop', who: [shut], forMs: safetyMs, amount: undefined },
    ...Array.from({ length: LOOKS }, (_, index) =>
      asked(random.pick(['get', 'list', 'export'] as const), lostMs + (index + 1) * LOOK_EVERY_MS, random.pick(others)),
    ),
  ];
}
