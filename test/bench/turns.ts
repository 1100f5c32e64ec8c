/**
 * Measures running systems in alternating short turns. The machine's drift then affects all alike, and no member is idle
 * for long enough to collect garbage, which would discard its optimized code.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../cluster/harness/member-harness.ts';
import { cpuMicros as ownCpuMicros } from './load.ts';
import { MEMBERS, type PeerClient, type PeerSystem } from './peer-system.ts';
import { cpuMicros } from './processes.ts';
import { median, type Ratio } from './ratios.ts';
import type { Line, Request } from './workloads.ts';

export interface Contender {
  readonly name: string;
  readonly system: PeerSystem;
  readonly client: PeerClient;
}

export interface Turn {
  readonly keys: number;
  readonly seconds: number;
  readonly latenciesMs: readonly number[];
  /** CPU time of all members until the last response. */
  readonly answeredMicros: number;
  /** CPU time of all members until they have indexed the writes and are idle. */
  readonly settledMicros: number;
  readonly clientMicros: number;
}

/** One turn of each contender with the same requests, by the contender's name. */
export type Round = ReadonlyMap<string, Turn>;

const ROUNDS_MIN = 2;
/** The window covers etcd's commit interval. The allowance is two ticks of `/proc`, for heartbeats and rounding. */
const IDLE = { windowMs: 100, micros: 25_000 };

/** Writes and reads the existing keys, which also warms up members and clients. */
export async function runPreload(contenders: readonly Contender[], preload: readonly Line[]): Promise<void> {
  for (const line of preload) await runRound(contenders, line, 0, MEMBERS);
}

/**
 * Runs a round to warm up, and then measured rounds until about `seconds` have passed in all.
 * @param spread The number of members that receive the requests of a turn.
 */
export async function runLine(
  contenders: readonly Contender[],
  line: Line,
  seconds: number,
  spread = MEMBERS,
): Promise<Round[]> {
  if (!contenders.some(({ client }) => supports(client, line))) return [];
  await runPreload(contenders, line.preload ?? []);
  const startMs = performance.now();
  const rounds: Round[] = [];
  const nextRoundFits = (): boolean => (performance.now() - startMs) * (1 + 1 / rounds.length) < seconds * 1_000;
  while (rounds.length <= ROUNDS_MIN || nextRoundFits())
    rounds.push(await runRound(contenders, line, rounds.length, spread));
  return rounds.slice(1);
}

function supports(client: PeerClient, { needs }: Line): boolean {
  return needs === undefined || client[needs] !== undefined;
}

/** The order reverses in each round. The first member rotates, because only one member of etcd is the leader. */
async function runRound(contenders: readonly Contender[], line: Line, number: number, spread: number): Promise<Round> {
  const requests = line.nextTurn();
  const round = new Map<string, Turn>();
  for (const contender of number % 2 === 0 ? contenders : contenders.toReversed()) {
    const { name, system, client } = contender;
    if (!supports(client, line)) continue;
    const prefix = `${contenders.indexOf(contender)}-`;
    const send = (request: Request, index: number) => request(client, (number + (index % spread)) % MEMBERS, prefix);
    round.set(name, await runTurn(system, line, requests, send));
  }
  return round;
}

async function runTurn(
  system: PeerSystem,
  line: Line,
  requests: readonly Request[],
  send: (request: Request, index: number) => Promise<void>,
): Promise<Turn> {
  const latenciesMs: number[] = [];
  const pending = requests.entries();
  const lane = async (): Promise<void> => {
    for (const [index, request] of pending) {
      const sentMs = performance.now();
      await send(request, index);
      latenciesMs.push(performance.now() - sentMs);
    }
  };
  const [before, ownBefore, startMs] = [cpuMicros(system.pids), ownCpuMicros(), performance.now()];
  await Promise.all(Array.from({ length: line.inFlight }, lane));
  const seconds = (performance.now() - startMs) / 1_000;
  const clientMicros = ownCpuMicros() - ownBefore;
  const answeredMicros = cpuMicros(system.pids) - before;
  await settle(system, line);
  const settledMicros = cpuMicros(system.pids) - before;
  const keys = requests.length * line.keysPerRequest;
  return { keys, seconds, latenciesMs, answeredMicros, settledMicros, clientMicros };
}

/** Waits for indexing and compaction, which would otherwise slow the next contender's turn. */
async function settle({ pids, isIndexed }: PeerSystem, { writes }: Line): Promise<void> {
  await until('the members have indexed all writes and are idle', async () => {
    if (writes && (await isIndexed?.()) === false) return false;
    const before = cpuMicros(pids);
    await sleep(IDLE.windowMs);
    return cpuMicros(pids) - before < IDLE.micros;
  });
}

export function turnsOf(rounds: readonly Round[], name: string): Turn[] {
  return rounds.flatMap((round) => round.get(name) ?? []);
}

export function total(turns: readonly Turn[], field: Exclude<keyof Turn, 'latenciesMs'>): number {
  return turns.reduce((sum, turn) => sum + turn[field], 0);
}

/** The median and range of one contender's time divided by another's in the same round. */
export function timeRatio(rounds: readonly Round[], dividend: string, divisor: string): Ratio {
  const ratios = rounds.map((round) => (round.get(dividend)?.seconds ?? NaN) / (round.get(divisor)?.seconds ?? NaN));
  // `median` takes the upper of two middle values, which would favour one side.
  const middle = (median(ratios) - median(ratios.map((ratio) => -ratio))) / 2;
  return { middle, least: Math.min(...ratios), most: Math.max(...ratios) };
}
