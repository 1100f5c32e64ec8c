/**
 * Generates the options for one seed (swarm testing, Groce et al., 2012). Each run omits some kinds of faults and
 * operations, because a feature that is always on can mask the bugs that others would expose.
 */
import type { BucketSettings } from '../../../p2p/types.ts';
import { withAccess } from '../access/draws.ts';
import { drawBatches } from './batch-draws.ts';
import { withDefaults } from './defaults.ts';
import { asFolder, drawFolder, drawLoss } from './folders.ts';
import { LARGE_TEAM, withLarge } from './large-draws.ts';
import type { Mix, Swarm } from './options.ts';
import { ALL_NAMES, QUIET } from './options.ts';
import { drawPapers, withoutLostHistory } from '../clients/papers.ts';
import { SeededRandom } from '../world/random.ts';
import { drawDevices } from './ring-changes.ts';
import type { FaultKind } from './fault-kinds.ts';

/** For each kind of fault: the probability that it is enabled, and the range of its mean interval. */
const LIKELY: Readonly<Record<FaultKind, { readonly chance: number; readonly everyMs: readonly [number, number] }>> = {
  crash: { chance: 0.3, everyMs: [2_000, 15_000] },
  'power-loss': { chance: 0.35, everyMs: [2_000, 15_000] },
  stop: { chance: 0.2, everyMs: [3_000, 15_000] },
  partition: { chance: 0.3, everyMs: [2_000, 15_000] },
  cut: { chance: 0.2, everyMs: [2_000, 10_000] },
  flap: { chance: 0.12, everyMs: [4_000, 15_000] },
  bridge: { chance: 0.12, everyMs: [4_000, 15_000] },
  majorities: { chance: 0.12, everyMs: [4_000, 15_000] },
  clog: { chance: 0.15, everyMs: [3_000, 12_000] },
  'slow-peer': { chance: 0.1, everyMs: [5_000, 20_000] },
  'slow-link': { chance: 0.2, everyMs: [4_000, 15_000] },
  'slow-disk': { chance: 0.15, everyMs: [4_000, 15_000] },
  'disk-full': { chance: 0.2, everyMs: [5_000, 20_000] },
  pause: { chance: 0.15, everyMs: [4_000, 15_000] },
  suspend: { chance: 0.12, everyMs: [5_000, 20_000] },
  'clock-jump': { chance: 0.15, everyMs: [4_000, 15_000] },
  backup: { chance: 0.12, everyMs: [4_000, 15_000] },
  wipe: { chance: 0.15, everyMs: [4_000, 15_000] },
  clone: { chance: 0.12, everyMs: [4_000, 15_000] },
  flip: { chance: 0.2, everyMs: [3_000, 15_000] },
  'lost-block': { chance: 0.15, everyMs: [3_000, 15_000] },
  'read-errors': { chance: 0.15, everyMs: [4_000, 15_000] },
  absence: { chance: 0.3, everyMs: [1_000, 6_000] },
};

export interface DrawMore {
  /** Contexts are folded and packed from about two actors. */
  readonly packing?: boolean;
  /** Fault kinds that are always enabled, with their mean interval. */
  readonly faults?: Partial<Readonly<Record<FaultKind, number>>>;
  /** Fault kinds that are disabled, for replaying seeds that predate them. */
  readonly without?: readonly FaultKind[];
  readonly settings?: boolean;
  readonly joins?: boolean;
  /** Enables exports and history requests. */
  readonly exports?: boolean;
  /** Joiners crash within a second of their join. */
  readonly joinerCrashes?: boolean;
  /**
   * All clients write one key, mostly blindly. `true` enables this in all runs, `false` in none; by default, in a few.
   */
  readonly crowds?: boolean;
  /** Adds texts for members to auto-merge. `true`: all runs; `false`: none; default: a few. */
  readonly papers?: boolean;
  /** Tombstones are collected within seconds. */
  readonly reaping?: boolean;
  /** Adds weights, zones and departures. `true`: all runs; `false`: none; default: some. */
  readonly devices?: boolean;
  /** Adds a bucket with the settings of the window's folders. `true`: all runs; `false`: none; default: some. */
  readonly folders?: boolean;
  /** Adds batches. `true`: all runs; `false`: none; default: most. */
  readonly batches?: boolean;
  /** `false` draws no `slow-link` faults, for replaying seeds that predate them. */
  readonly slowLinks?: boolean;
  /** `false` keeps all members at the usual pace of gossip, for replaying seeds that predate the quiet one. */
  readonly quietPace?: boolean;
  /** Checks background work under steady writes. `true`: all runs; `false`: none; default: some. */
  readonly steadyWrites?: boolean;
  /** Adds long absences and deaths to teams of four or more. `true`: all runs; `false`: none; default: some. */
  readonly deaths?: boolean;
  /** Adds clients without options. `true`: all runs; `false`: none; default: some, but no large or fixed run. */
  readonly defaults?: boolean;
  /** Switches access on, and adds grants and a forging reader. Off by default. */
  readonly access?: boolean;
  /** Runs twelve members, and adds batches of hundreds of keys. Off by default. */
  readonly large?: boolean;
  /** Replaces drawn options. */
  readonly fixed?: Partial<Swarm>;
}

export function drawSwarm(seed: number, more: DrawMore = {}): Swarm {
  const random = new SeededRandom(seed, 'options');
  const drawnMembers = random.pick([1, 2, 3, 3, 3, 4, 4, 5, 5, 6]);
  const members = more.large === true ? LARGE_TEAM : drawnMembers;
  const network = new SeededRandom(seed, 'network options');
  const reaping = drawCollection(new SeededRandom(seed, 'reaping'), more.reaping === true);
  const isCollecting = reaping.collectionDayMs < QUIET.collectionDayMs;
  const lastingCut = drawCut(new SeededRandom(seed, 'lasting cut'), members);
  const papers = drawPapers(seed, more.papers);
  const without = [...(more.without ?? []), ...(more.slowLinks === false ? (['slow-link'] as const) : [])];
  const faults = { ...drawRates(seed, without), ...more.faults };
  const hasFolder = drawFolder(seed, more.folders);
  const hasSteadyWrites =
    more.steadyWrites ?? (more.access !== true && new SeededRandom(seed, 'steady writes').chance(0.3));
  const mayChange = lastingCut === undefined && faults.clone === undefined;
  const maybe = (chance: number, most: number): number => (network.chance(chance) ? network.unit() * most : 0);
  const drawn: Swarm = {
    seed,
    members,
    joiners: drawJoiners(new SeededRandom(seed, 'joiners'), members, more.joins !== false),
    sharedMachine: members > 1 && random.chance(0.15),
    partitions: random.pick([8, 8, 16, 32]),
    buckets: ['notes', 'other']
      .map((name) => ({ name, settings: drawSettings(random) }))
      .map((bucket, index) => (hasFolder && index === 0 ? asFolder(bucket) : bucket)),
    keys: random.between(1, 5) * (isCollecting ? 3 : 1),
    heat: random.pick([0, 0, 0.5, 0.9]),
    clients: random.between(2, 5),
    thinkMs: random.pick([50, 300, 1_000]),
    // Settings stay fixed with a folder, because w = 2 is not valid for every n.
    mix: drawMix(new SeededRandom(seed, 'mix'), more.settings !== false && !hasFolder, isCollecting),
    safetyMs: random.pick([5_000, 10_000, 20_000]) * (isCollecting ? 2 : 1),
    dotLease: random.pick([2, 8, 1_000]),
    exchangeIntervalMs: random.pick([2_000, 4_000]),
    latencyMs: network.pick([1, 5, 20, 80]),
    loss: maybe(0.3, 0.2),
    duplication: maybe(0.25, 0.2),
    reordering: maybe(0.3, 0.3),
    readMs: random.pick([0, 1, 5]),
    rowMs: new SeededRandom(seed, 'rows').pick([0.02, 0.2, 1]),
    standbyAfterMs: 0,
    steadyWriteMs: hasSteadyWrites ? 500 : 0,
    syncMs: random.pick([1, 5, 40]),
    clockSkewMs: random.chance(0.4) ? random.between(1, 86_400_000) : 0,
    ...reaping,
    hintBytesMax: lastingCut === undefined ? drawHintRoom(new SeededRandom(seed, 'hint room')) : QUIET.hintBytesMax,
    lastingCut,
    faults: papers === undefined ? faults : withoutLostHistory(faults),
    papers,
    ...drawBatches(seed, more.batches),
    roundWritesMax: QUIET.roundWritesMax,
    largeKeys: 0,
    quietAfterMs: more.quietPace === false ? 0 : new SeededRandom(seed, 'quiet pace').pick([0, 0, 1, 2_000]),
    foldBytes: more.packing === true ? new SeededRandom(seed, 'packing').pick([8, 48]) : QUIET.foldBytes,
    exports: more.exports === false ? 0 : drawExports(new SeededRandom(seed, 'exports')),
    histories: more.exports === false ? 0 : drawHistories(new SeededRandom(seed, 'histories')),
    idShare: 0.7,
    isCrowded: false,
    crashesJoiners: more.joinerCrashes !== false,
    losesWriter: false,
    hasAccess: false,
    ...drawDevices(seed, { mayChange, isOn: papers === undefined ? more.devices : false }),
    ...drawCrowd(new SeededRandom(seed, 'crowd'), more.crowds),
    ...(hasFolder && lastingCut === undefined && papers === undefined && drawLoss(seed, members)),
  };
  const swarm = { ...(more.large === true ? withLarge(drawn) : drawn), ...more.fixed };
  if (more.access === true) return withAccess(swarm);
  const how = {
    isOn: more.defaults ?? (more.large === true || more.fixed !== undefined ? false : undefined),
    mayChange: mayChange && papers === undefined && !swarm.losesWriter && more.devices !== false,
    mayJoin: more.joins !== false,
  };
  return withDeaths(withDefaults(swarm, how), more.deaths);
}

/** An absence of seconds counts as long. The clocks agree, because at that scale a day of skew would hide it for ever. */
function withDeaths(swarm: Swarm, isOn: boolean | undefined): Swarm {
  const random = new SeededRandom(swarm.seed, 'deaths');
  const isDrawn = random.chance(0.2);
  if (swarm.members < 4 || !(isOn ?? isDrawn)) return swarm;
  const { 'clock-jump': _jumps, suspend: _suspends, ...faults } = swarm.faults;
  return {
    ...swarm,
    standbyAfterMs: random.pick([500, 2_000]),
    clockSkewMs: 0,
    faults: { absence: random.between(3_000, 8_000), ...faults },
  };
}

function drawRates(seed: number, without: readonly FaultKind[]): Swarm['faults'] {
  const rates: Partial<Record<FaultKind, number>> = {};
  for (const [
    kind,
    {
      chance,
      everyMs: [least, most],
    },
  ] of Object.entries(LIKELY) as [FaultKind, (typeof LIKELY)[FaultKind]][]) {
    const random = new SeededRandom(seed, `rate ${kind}`);
    if (random.chance(chance) && !without.includes(kind)) rates[kind] = random.between(least, most);
  }
  return rates;
}

/** Runs with tombstone collection delete more often, so that some tombstones are never overwritten. */
function drawMix(random: SeededRandom, hasSettings: boolean, isCollecting: boolean): Mix {
  return {
    get: random.pick([1, 3, 5]),
    informed: random.pick([1, 4, 8]),
    blind: random.pick([0, 1, 3]),
    delete: random.pick(isCollecting ? [2, 4, 8] : [0, 1, 2]),
    merge: random.pick([0, 1, 2]),
    look: random.pick([0, 0, 1]),
    settings: hasSettings && random.chance(0.15) ? 0.3 : 0,
  };
}

/** Few runs have exports, because their load changes how busy the members are for other requests. */
function drawExports(random: SeededRandom): number {
  return random.chance(0.2) ? random.between(1, 5) : 0;
}

/** The number of history requests in a run. */
function drawHistories(random: SeededRandom): number {
  return random.chance(0.3) ? random.between(1, 8) : 0;
}

/**
 * Makes all clients write one key, creating far more siblings than the `REPLACED_MAX` write ids that a merge remembers.
 * If few writes have ids, the merge must remember them all; if all have ids, it must keep the latest.
 */
function drawCrowd(random: SeededRandom, isOn: boolean | undefined): Partial<Swarm> {
  const isDrawn = random.chance(0.06);
  if (isOn === false || !(isDrawn || isOn === true)) return {};
  const mix: Mix = {
    get: random.pick([1, 2]),
    informed: random.pick([0, 2, 4]),
    blind: 5,
    delete: 0,
    merge: random.pick([0, 0.2, 0.5]),
    look: 0,
    settings: 0,
  };
  return { isCrowded: true, heat: 1, thinkMs: random.pick([100, 300]), idShare: random.pick([0.05, 0.1, 1]), mix };
}

function drawJoiners(random: SeededRandom, members: number, isOn: boolean): number {
  return isOn && random.chance(0.2) ? Math.min(random.between(1, 2), ALL_NAMES.length - members) : 0;
}

/**
 * The quiet period of tombstone collection outlasts any request in a healthy team, so no request is refused because of
 * it.
 */
function drawCollection(random: SeededRandom, isOn: boolean): Pick<Swarm, 'collectionDayMs' | 'collectionQuietMs'> {
  const [collectionDayMs, collectionQuietMs] = [random.pick([1, 10, 50]), random.pick([2_000, 2_000, 4_000])];
  return random.chance(0.4) || isOn
    ? { collectionDayMs, collectionQuietMs }
    : { collectionDayMs: QUIET.collectionDayMs, collectionQuietMs };
}

function drawCut(random: SeededRandom, members: number): string | undefined {
  if (members < 3 || !random.chance(0.15)) return undefined;
  const from = random.between(0, members - 1);
  const to = (from + random.between(1, members - 1)) % members;
  return `${ALL_NAMES[from]} ${ALL_NAMES[to]}`;
}

/**
 * Draws the hint size limit: room for none, one or two, a handful, or any number. Under a lasting cut, progress depends
 * on fallbacks accepting hints.
 */
function drawHintRoom(random: SeededRandom): number {
  return random.chance(0.2) ? random.pick([0, 300, 1_000]) : QUIET.hintBytesMax;
}

function drawSettings(random: SeededRandom): BucketSettings {
  return {
    n: random.pick([1, 2, 3, 3, 3, 'all'] as const),
    r: random.pick(['one', 'quorum', 'quorum', 'all'] as const),
    w: random.pick(['any', 'one', 'quorum', 'quorum', 'all'] as const),
    sloppy: random.chance(0.7),
    resolution: random.chance(0.15) ? 'lww' : 'siblings',
    historyVersions: 10,
    historyDays: 30,
  };
}
