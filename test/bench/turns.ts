/** Measures running systems in alternating short turns, so that the machine's drift affects all alike. */
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../cluster/harness/member-harness.ts';
import { cpuMicros as ownCpuMicros } from './load.ts';
import { type Counts, MEMBERS, type PeerClient, type PeerSystem } from './peer-system.ts';
import { cpuMicros } from './processes.ts';
import type { Line, Request, Traffic } from './workloads.ts';

export interface Contender {
  readonly name: string;
  readonly system: PeerSystem;
  readonly client: PeerClient;
}

export interface Turn {
  readonly keys: number;
  readonly seconds: number;
  readonly latenciesMs: readonly number[];
  /** CPU time of all members until they have indexed the writes and are idle. */
  readonly settledMicros: number;
  /** The same for each member. */
  readonly memberMicros: readonly number[];
  readonly clientMicros: number;
  /** `undefined` if the system does not count. */
  readonly counts: Counts | undefined;
}

/** One turn of each contender with the same requests, by the contender's name. */
export type Round = ReadonlyMap<string, Turn>;

/** Where the requests of a turn go. */
interface Route {
  /** The contender's position among all, which separates its keys. */
  readonly position: number;
  readonly firstMember: number;
  /** The number of members that receive requests. By default all. */
  readonly spread?: number | undefined;
}

interface LineOptions extends Pick<Route, 'spread'> {
  readonly roundsMin?: number;
  /** A member that idles during the turns of others collects garbage, and discards optimized code. */
  readonly warmsEachTurn?: boolean;
}

const ROUNDS_MIN = 2;
/** Enough to open the connections of a system that is compiled ahead of time. */
const WARM_UP_MS = 500;
/** V8 optimizes code after a number of calls, which lone requests take longer to reach. */
const LONE_WARM_UP_FACTOR = 4;
/** The share of the first warm-up that is repeated before each turn. */
const TURN_WARM_UP_FACTOR = 0.5;
/** The window covers etcd's commit interval. Three members may use two ticks of `/proc`, for heartbeats and rounding. */
const IDLE = { windowMs: 100, microsPerMember: 25_000 / MEMBERS };

/** Writes and reads the existing keys, which also warms up members and clients. All systems load at once. */
export async function runPreload(contenders: readonly Contender[], preload: readonly Line[]): Promise<void> {
  const systems = new Set(contenders.map(({ system }) => system));
  const turns = preload.map((line) => ({ line, requests: line.nextTurn() }));
  const load = async (system: PeerSystem): Promise<void> => {
    for (const { line, requests } of turns)
      for (const [position, contender] of contenders.entries())
        if (contender.system === system && supports(contender.client, line))
          await runTurn(contender, line, requests.values(), { position, firstMember: 0 });
  };
  await Promise.all([...systems].map(load));
}

/** Warms the contenders up, and then measures at least `roundsMin`, until about `seconds` have passed. */
export async function runLine(
  contenders: readonly Contender[],
  line: Line,
  seconds: number,
  { spread, roundsMin = ROUNDS_MIN, warmsEachTurn = false }: LineOptions = {},
): Promise<Round[]> {
  const taking = contenders.filter(({ client }) => supports(client, line));
  if (taking.length === 0) return [];
  const warmUp = async (contender: Contender, factor: number, memberRequestsMin = 0): Promise<void> => {
    const { warmUpMs, pids } = contender.system;
    const clients = taking.filter(({ system }) => system === contender.system).length;
    const ms = ((warmUpMs ?? WARM_UP_MS) * factor) / clients;
    const requestsMin = warmUpMs === undefined ? 0 : (line.warmUpRequests ?? memberRequestsMin) * pids.length;
    const route = { position: contenders.indexOf(contender), firstMember: 0 };
    await runTurn(contender, line, requestsFor(line, ms, requestsMin), route);
  };
  // However long a request takes, each member that optimizes its code coordinates one.
  for (const contender of taking) await warmUp(contender, line.inFlight === 1 ? LONE_WARM_UP_FACTOR : 1, 1);
  const startMs = performance.now();
  const rounds: Round[] = [];
  const nextRoundFits = (): boolean => (performance.now() - startMs) * (1 + 1 / rounds.length) < seconds * 1_000;
  while (rounds.length < roundsMin || nextRoundFits()) {
    const requests = line.nextTurn();
    const round = new Map<string, Turn>();
    // The order reverses in each round. The first member rotates, because only one member of etcd is the leader.
    for (const contender of rounds.length % 2 === 0 ? taking : taking.toReversed()) {
      if (warmsEachTurn) await warmUp(contender, TURN_WARM_UP_FACTOR);
      const route = { position: contenders.indexOf(contender), firstMember: rounds.length, spread };
      const own = line.nextTurnAmong?.(contender.system.pids.length) ?? requests;
      round.set(contender.name, await runTurn(contender, line, own.values(), route));
    }
    rounds.push(round);
  }
  return rounds;
}

/** Yields the line's requests until `ms` have passed, and at least `requestsMin`. */
export function* requestsFor(line: Line, ms: number, requestsMin = 0): Generator<Request> {
  const endMs = performance.now() + ms;
  let sent = 0;
  const isDue = (): boolean => sent < requestsMin || performance.now() < endMs;
  while (isDue())
    for (const request of line.nextTurn()) {
      if (!isDue()) return;
      sent += 1;
      yield request;
    }
}

/** The prefix of the keys of the contender at that position. */
export function prefixOf(position: number): string {
  return `${position}-`;
}

function supports(client: PeerClient, { needs }: Line): boolean {
  return needs === undefined || client[needs] !== undefined;
}

/** Sends the requests, and waits until the members are idle. */
export async function runTurn(
  { system, client }: Contender,
  line: Traffic,
  requests: IterableIterator<Request>,
  { position, firstMember, spread = system.pids.length }: Route,
): Promise<Turn> {
  const latenciesMs: number[] = [];
  const prefix = prefixOf(position);
  let sent = 0;
  const lanes = line.isPerMember === true ? line.inFlight * spread : line.inFlight;
  const lane = async (index: number): Promise<void> => {
    for (const request of requests) {
      const sentMs = performance.now();
      const offset = (line.isPerMember === true ? index : sent) % spread;
      sent += 1;
      await request(client, (firstMember + offset) % system.pids.length, prefix);
      latenciesMs.push(performance.now() - sentMs);
    }
  };
  const microsOfEach = (): number[] => system.pids.map((pid) => cpuMicros([pid]));
  const countsBefore = await system.counts?.();
  const [before, ownBefore, startMs] = [microsOfEach(), ownCpuMicros(), performance.now()];
  await Promise.all(Array.from({ length: lanes }, (_, index) => lane(index)));
  const seconds = (performance.now() - startMs) / 1_000;
  const clientMicros = ownCpuMicros() - ownBefore;
  await settle(system, line);
  const memberMicros = microsOfEach().map((micros, member) => micros - (before[member] ?? 0));
  const settledMicros = memberMicros.reduce((sum, micros) => sum + micros, 0);
  const counts = countsBetween(countsBefore, await system.counts?.());
  const keys = sent * line.keysPerRequest;
  return { keys, seconds, latenciesMs, settledMicros, memberMicros, clientMicros, counts };
}

function countsBetween(before: Counts | undefined, after: Counts | undefined): Counts | undefined {
  return before && after && { messages: after.messages - before.messages, commits: after.commits - before.commits };
}

/** Waits for indexing and compaction, which would otherwise slow the next contender's turn. */
export async function settle({ pids, isIndexed }: PeerSystem, { writes }: Pick<Traffic, 'writes'>): Promise<void> {
  await until('the members have indexed all writes and are idle', async () => {
    if (writes && (await isIndexed?.()) === false) return false;
    const before = cpuMicros(pids);
    await sleep(IDLE.windowMs);
    return cpuMicros(pids) - before < IDLE.microsPerMember * pids.length;
  });
}

export function turnsOf(rounds: readonly Round[], name: string): Turn[] {
  return rounds.flatMap((round) => round.get(name) ?? []);
}

export function total(
  turns: readonly Turn[],
  field: Exclude<keyof Turn, 'latenciesMs' | 'memberMicros' | 'counts'>,
): number {
  return turns.reduce((sum, turn) => sum + turn[field], 0);
}
