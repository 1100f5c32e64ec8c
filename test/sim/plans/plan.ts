/**
 * Generates a run's operations and faults from its seed, before the run starts. A plan is plain data, so a failing one
 * can be shrunk (`shrink.ts`) and printed.
 */
import type { BucketSettings } from '../../../p2p/types.ts';
import { asInvites, drawAccess } from '../access/draws.ts';
import { drawGroups, type DrawOperation, drawPutGroups, drawReadGroups, drawRounds } from './batch-draws.ts';
import { drawDefaults, UNSET_BUCKET } from './defaults.ts';
import { drawFaults } from './fault-draws.ts';
import { drawLostWriter } from './folders.ts';
import { drawLargeBatches } from './large-draws.ts';
import type { Mix, Swarm } from './options.ts';
import { ALL_NAMES } from './options.ts';
import { bucketOf, drawEdits } from '../clients/papers.ts';
import { SeededRandom } from '../world/random.ts';
import { drawRingChanges } from './ring-changes.ts';
import type { ChurnStep, FaultStep, Operation, Plan, Step, Verb } from './step.ts';

const OPERATIONS_MAX = 60;
/** Time for a joiner to fetch everything when nothing is slow. */
const JOINING_MS = 3_000;
/** Long enough that, on a key with many siblings, a retry may arrive after its write was replaced twice. */
const RETRIED_WITHIN_MS = 10_000;

export function drawPlan(swarm: Swarm): Plan {
  const names = ALL_NAMES.slice(0, swarm.members + swarm.joiners);
  const ids = { next: 0 };
  const joins = drawJoins(swarm);
  const faults = drawFaults(swarm);
  const drawGrouped: DrawOperation = (random, client, value) =>
    drawOperation(swarm, random, { atMs: 0, names, client, value, hasId: random.chance(swarm.idShare) });
  const steps: Step[] = [
    ...faults,
    ...asInvites(swarm, joins),
    ...drawAccess(swarm, names),
    ...drawJoinerCrashes(swarm, joins),
    ...drawExports(swarm, names),
    ...drawHistories(swarm, names),
    ...drawEdits(swarm, names),
    ...drawRingChanges(swarm, names),
    ...drawLostWriter(swarm, names),
    ...drawGroups(swarm, names, drawGrouped),
    ...drawPutGroups(swarm, names, faults, drawGrouped),
    ...drawRounds(swarm, names, faults, drawGrouped),
    ...drawReadGroups(swarm, names, faults, drawGrouped),
    ...drawLargeBatches(swarm, names, faults),
    ...drawDefaults(swarm, names, joins),
  ];
  for (let client = 1; client <= swarm.clients; client += 1) {
    const random = new SeededRandom(swarm.seed, `client ${client}`);
    const namings = new SeededRandom(swarm.seed, `ids of client ${client}`);
    const count = Math.min(OPERATIONS_MAX, Math.floor(swarm.safetyMs / swarm.thinkMs) + 1);
    let atMs = 0;
    for (let turn = 0; turn < count; turn += 1) {
      atMs += random.exponential(swarm.thinkMs);
      if (atMs >= swarm.safetyMs) break;
      ids.next += 1;
      const operation = drawOperation(swarm, random, {
        atMs: Math.floor(atMs),
        names,
        client: `c${client}`,
        value: `w${ids.next}`,
        hasId: namings.chance(swarm.idShare),
      });
      steps.push(...(swarm.isCrowded ? crowded(operation, names, namings) : [operation]));
    }
  }
  return { options: optionsOf(swarm), steps: steps.sort((a, b) => a.atMs - b.atMs) };
}

interface Turn {
  readonly atMs: number;
  readonly names: readonly string[];
  readonly client: string;
  readonly value: string;
  readonly hasId: boolean;
}

function drawOperation(swarm: Swarm, random: SeededRandom, { atMs, names, client, value, hasId }: Turn): Operation {
  const bucket = random.pick(swarm.buckets);
  const key = random.chance(swarm.heat) ? 'k1' : `k${random.between(1, swarm.keys)}`;
  const kind = pickWeighted(random, swarm.mix);
  const verb = verbOf(random, kind);
  const isWrite = verb === 'put' || verb === 'delete' || verb === 'merge';
  const quorum = random.pick(['one', 'quorum', 'quorum', 'all'] as const);
  const w = random.chance(0.6) ? bucket.settings.w : random.chance(0.3) ? 'any' : quorum;
  const keepsKey = isWrite || verb === 'get';
  return {
    type: 'operation',
    atMs,
    verb,
    key,
    member: random.pick(names),
    bucket: bucket.name,
    value: isWrite ? value : '',
    as: keepsKey ? client : undefined,
    seen: kind === 'informed' || kind === 'delete' ? client : undefined,
    w: isWrite ? w : undefined,
    r: verb === 'get' && random.chance(0.3) ? quorum : undefined,
    timeoutMs: keepsKey && random.chance(0.3) ? random.pick([200, 1_000, 3_000]) : undefined,
    sloppy: keepsKey && random.chance(0.2) ? random.chance(0.5) : undefined,
    retries: isWrite ? random.pick([0, 1, 2]) : 0,
    hasId: hasId || !isWrite,
    settings: verb === 'set-bucket' ? drawChange(random) : undefined,
  };
}

/** Simulates clients that keep reusing an old context, or that retry on another member before the first has replied. */
function crowded(operation: Operation, names: readonly string[], random: SeededRandom): readonly Operation[] {
  const { verb, seen, hasId, atMs } = operation;
  if (verb !== 'put') return [operation];
  if (seen !== undefined) return [random.chance(0.7) ? { ...operation, as: undefined } : operation];
  const again = {
    ...operation,
    atMs: atMs + random.between(1, RETRIED_WITHIN_MS),
    member: random.pick(names),
    as: undefined,
  };
  return hasId && random.chance(0.8) ? [operation, again] : [operation];
}

function verbOf(random: SeededRandom, kind: keyof Mix): Verb {
  switch (kind) {
    case 'informed':
    case 'blind':
      return 'put';
    case 'settings':
      return 'set-bucket';
    case 'look':
      return random.pick(['list', 'conflicts', 'buckets', 'where'] as const);
    default:
      return kind;
  }
}

function drawChange(random: SeededRandom): Partial<BucketSettings> {
  const dice = random.unit();
  if (dice < 0.2) return { resolution: dice < 0.1 ? 'lww' : 'siblings' };
  return { n: random.pick([1, 2, 3, 4, 'all'] as const) };
}

function drawJoins(swarm: Swarm): readonly ChurnStep[] {
  const random = new SeededRandom(swarm.seed, 'joins');
  return ALL_NAMES.slice(swarm.members, swarm.members + swarm.joiners).map((member) => ({
    type: 'churn',
    atMs: random.between(500, swarm.safetyMs),
    kind: 'join',
    member,
    amount: undefined,
  }));
}

/** Crashes each joiner within a second of joining, or of the time when it usually announces that it is up. */
function drawJoinerCrashes({ seed, crashesJoiners }: Swarm, joins: readonly ChurnStep[]): readonly FaultStep[] {
  if (!crashesJoiners) return [];
  const random = new SeededRandom(seed, 'crashes of joiners');
  return joins.map(({ atMs, member }) => ({
    type: 'fault',
    atMs: atMs + random.pick([0, JOINING_MS]) + random.between(1, 1_000),
    kind: 'crash',
    who: [member],
    forMs: random.between(1, 3_000),
    amount: undefined,
  }));
}

function drawExports(swarm: Swarm, names: readonly string[]): readonly Operation[] {
  const random = new SeededRandom(swarm.seed, 'times of exports');
  return Array.from({ length: swarm.exports }, (_, index) => ({
    type: 'operation',
    atMs: random.between(500, swarm.safetyMs),
    verb: 'export',
    key: '',
    member: random.pick(names),
    bucket: random.pick(swarm.buckets).name,
    value: '',
    as: undefined,
    seen: undefined,
    w: undefined,
    r: undefined,
    timeoutMs: undefined,
    sloppy: undefined,
    retries: 0,
    hasId: true,
    settings: undefined,
    ...(swarm.batches !== undefined && { group: { kind: 'batch', name: `e${index + 1}` } }),
  }));
}

/** Generates history requests and backup imports. */
function drawHistories(swarm: Swarm, names: readonly string[]): readonly Operation[] {
  const random = new SeededRandom(swarm.seed, 'times of histories');
  return Array.from({ length: swarm.histories }, () => ({
    type: 'operation',
    atMs: random.between(500, swarm.safetyMs),
    verb: random.pick(['history', 'history', 'import'] as const),
    key: `k${random.between(1, swarm.keys)}`,
    member: random.pick(names),
    bucket: random.pick(swarm.buckets).name,
    value: '',
    as: undefined,
    seen: undefined,
    w: undefined,
    r: undefined,
    timeoutMs: undefined,
    sloppy: random.chance(0.5),
    retries: 0,
    hasId: true,
    settings: undefined,
  }));
}

function pickWeighted(random: SeededRandom, mix: Mix): keyof Mix {
  const weights = Object.entries(mix) as [keyof Mix, number][];
  let dice = random.unit() * weights.reduce((sum, [, weight]) => sum + weight, 0);
  return weights.find(([, weight]) => (dice -= weight) < 0)?.[0] ?? 'get';
}

function optionsOf(swarm: Swarm): Plan['options'] {
  const {
    keys: _keys,
    clients: _clients,
    thinkMs: _think,
    heat: _heat,
    mix: _mix,
    faults: _faults,
    exports: _exports,
    histories: _histories,
    idShare: _idShare,
    isCrowded: _isCrowded,
    crashesJoiners: _crashes,
    ringChanges: _changes,
    losesWriter: _loses,
    batches: _batches,
    hasAccess: _hasAccess,
    papers,
    defaults,
    ...options
  } = swarm;
  const further = [
    ...(papers === undefined ? [] : [bucketOf(papers)]),
    ...(defaults === undefined ? [] : [UNSET_BUCKET]),
  ];
  return { ...options, buckets: [...options.buckets, ...further] };
}
