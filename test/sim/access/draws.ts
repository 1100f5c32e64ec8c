/**
 * Draws the access steps of a run: switching on, grants, invites and a forging reader. They use their own random
 * generators, so the rest of the plan is unaffected.
 */
import type { Access } from '../../../p2p/types.ts';
import type { Swarm } from '../plans/options.ts';
import { NAMES } from '../plans/options.ts';
import { SeededRandom } from '../world/random.ts';
import type { AccessStep, ChurnStep, FaultStep, Operation, Step } from '../plans/step.ts';

const GRANTED: readonly Access[] = ['reader', 'reader', 'reader', 'editor', 'admin', 'admin'];
/** Time for a statement to reach every member of a healthy team. */
const SPREAD_MS = 1_500;

/** Adds a joiner to some runs. */
export function withAccess(swarm: Swarm): Swarm {
  const mayJoin = !swarm.losesWriter && swarm.members + swarm.joiners < NAMES.length;
  const joiners = swarm.joiners + Number(mayJoin && new SeededRandom(swarm.seed, 'guests').chance(0.35));
  return { ...swarm, hasAccess: true, joiners };
}

/** Replaces each join with an invite. */
export function asInvites({ seed, hasAccess }: Swarm, joins: readonly ChurnStep[]): readonly Step[] {
  if (!hasAccess) return joins;
  const random = new SeededRandom(seed, 'invites');
  return joins.map(({ atMs, member }) => ({ ...step('invite', atMs, member), access: random.pick(GRANTED) }));
}

export function drawAccess(swarm: Swarm, names: readonly string[]): readonly Step[] {
  if (!swarm.hasAccess) return [];
  const random = new SeededRandom(swarm.seed, 'access');
  const onMs = random.chance(0.7) ? random.between(50, 500) : random.between(500, Math.floor(swarm.safetyMs / 3));
  const draw: Draw = { swarm, random, names, founders: names.slice(0, swarm.members), onMs };
  const hasPeers = swarm.members > 1;
  return [
    ...(hasPeers && random.chance(0.25) ? switchedOnApart(draw) : [step('enable', onMs, random.pick(draw.founders))]),
    ...Array.from({ length: random.between(0, 4) }, () => granted(draw)).flat(),
    ...(hasPeers && random.chance(0.4) ? contested(draw) : []),
    ...(hasPeers && random.chance(0.4) ? demotedApart(draw) : []),
    ...(names.length > 1 && random.chance(0.6) ? forging(draw) : []),
  ];
}

interface Draw {
  readonly swarm: Swarm;
  readonly random: SeededRandom;
  readonly names: readonly string[];
  readonly founders: readonly string[];
  /** When access is switched on. */
  readonly onMs: number;
}

function switchedOnApart({ random, founders, onMs }: Draw): readonly Step[] {
  const [left, right] = split(random, founders);
  return [
    partition(onMs - 1, left, right, random.between(1_000, 5_000)),
    step('enable', onMs, random.pick(left)),
    step('enable', onMs + random.between(0, 900), random.pick(right)),
  ];
}

/** One grant. A demotion to reader may be forced later, and is often undone. */
function granted(draw: Draw): readonly Step[] {
  const { random, names } = draw;
  const [atMs, member, access] = [timeOf(draw), random.pick(names), random.pick(GRANTED)];
  const first = grant(atMs, random.pick(names), member, access, access === 'reader' && random.chance(0.15));
  if (access !== 'reader') return [first];
  const later = (): number => atMs + random.pick([100, 2_000, 12_000]) * random.unit();
  return [
    first,
    ...(random.chance(0.15) ? [{ ...first, atMs: Math.ceil(later()), force: true }] : []),
    ...(random.chance(0.5) ? [grant(Math.ceil(later()), random.pick(names), member, 'editor')] : []),
  ];
}

/** Two administrators grant and revoke on both sides of a partition, often against each other. */
function contested(draw: Draw): readonly Step[] {
  const { random, names, founders } = draw;
  const sides = split(random, founders);
  const admins = sides.map((side) => random.pick(side));
  const atMs = timeOf(draw);
  const [apartMs, forMs] = [atMs + SPREAD_MS, random.between(1_000, 6_000)];
  const targets = [...admins, random.pick(names)];
  return [
    ...admins.map((admin) => grant(atMs, admin, admin, 'admin')),
    partition(apartMs, sides[0], sides[1], forMs),
    ...admins.flatMap((by) =>
      Array.from({ length: random.between(1, 3) }, () =>
        grant(apartMs + random.between(1, forMs), by, random.pick(targets), random.pick(GRANTED), random.chance(0.1)),
      ),
    ),
  ];
}

/** A device writes, alone or with others, on one side of a partition, and is demoted on the other. */
function demotedApart(draw: Draw): readonly Step[] {
  const { swarm, random, founders } = draw;
  const [left, right] = split(random, founders);
  const [atMs, forMs, member] = [timeOf(draw), random.between(2_000, 6_000), random.pick(left)];
  const write = (index: number): Operation => ({
    type: 'operation',
    atMs: atMs + random.between(1, forMs),
    verb: random.pick(['put', 'merge', 'merge'] as const),
    member: random.chance(0.6) ? member : random.pick(left),
    bucket: random.pick(swarm.buckets).name,
    key: `k${random.between(1, swarm.keys)}`,
    value: `apart${index}`,
    as: 'apart',
    seen: undefined,
    w: 'any',
    r: 'one',
    timeoutMs: undefined,
    sloppy: true,
    retries: 0,
    hasId: true,
    settings: undefined,
  });
  return [
    partition(atMs, left, right, forMs),
    grant(atMs + random.between(1, forMs), random.pick(right), member, 'reader', random.chance(0.2)),
    ...Array.from({ length: random.between(1, 4) }, (_, index) => write(index + 1)),
  ];
}

/** A device is demoted and forges from then on. Its replies are often held up, so that requests to it stay open. */
function forging(draw: Draw): readonly Step[] {
  const { random, names } = draw;
  const [atMs, member] = [timeOf(draw), random.pick(names)];
  const others = names.filter((name) => name !== member);
  const held = (to: string): FaultStep => ({
    type: 'fault',
    atMs: Math.max(0, atMs - 500),
    kind: 'clog',
    who: [member, to],
    forMs: 500 + SPREAD_MS,
    amount: undefined,
  });
  return [
    ...(random.chance(0.5) ? others.map(held) : []),
    step('forge', atMs, member),
    grant(atMs, random.pick(others), member, 'reader', random.chance(0.2)),
  ];
}

function timeOf({ swarm, random, onMs }: Draw): number {
  return random.between(onMs + 100, swarm.safetyMs - SPREAD_MS);
}

/** Splits two or more members into two groups that are not empty. */
function split(random: SeededRandom, names: readonly string[]): readonly [readonly string[], readonly string[]] {
  const right = [...names];
  const left = Array.from({ length: random.between(1, names.length - 1) }).flatMap(() =>
    right.splice(random.between(0, right.length - 1), 1),
  );
  return [left, right];
}

function partition(atMs: number, left: readonly string[], right: readonly string[], forMs: number): FaultStep {
  return { type: 'fault', atMs, kind: 'partition', who: [...left, '/', ...right], forMs, amount: undefined };
}

function grant(atMs: number, by: string, member: string, access: Access, force = false): AccessStep {
  return { ...step('grant', atMs, member), by, access, force };
}

function step(kind: AccessStep['kind'], atMs: number, member: string): AccessStep {
  return { type: 'access', atMs, kind, member, by: undefined, access: undefined, force: false };
}
