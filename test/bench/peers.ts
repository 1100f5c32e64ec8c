/**
 * `npm run bench:peers`: compares Ringleaf over HTTP with etcd over gRPC. Each runs three members on loopback with
 * encrypted peer traffic. Values are 1 KiB, fsynced on two of three members, and requests are spread over all members.
 * The batch lines send 64 keys in a request, which is a transaction in etcd.
 *
 * The systems take turns, and each figure is the median of the rounds. Each system is warmed up first, since real
 * members run for days. The client shares the CPU, so its time is reported too. The "floor" is the baseline: Node's
 * HTTP server, raw TCP and LevelDB, without ring, causality or encryption.
 *
 *     --rounds 5
 *     --only ringleaf,etcd,floor   the systems
 *     --lines 1,16,64,batch        single requests with so many in flight, and batches
 *     --scale 0.25                 runs this share of the operations, also in the warm-up
 *     --profile DIR                saves a CPU profile of each Ringleaf member for each line
 */
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { until } from '../cluster/harness/member-harness.ts';
import { startEtcd } from './etcd.ts';
import { startFloor } from './floor-over-http.ts';
import { cpuMicros as ownCpuMicros, drive, type LoadResult } from './load.ts';
import type { PeerSystem } from './peer-system.ts';
import { cpuMicros, untilQuiet } from './processes.ts';
import { median } from './ratios.ts';
import { startRingleaf } from './ringleaf.ts';

interface Load {
  readonly inFlight: number;
  readonly requests: number;
  readonly keysPerRequest: number;
}

interface Figure extends LoadResult {
  /** CPU time per key, summed over the three members. */
  readonly cpuMicros: number;
  /** The client's CPU time per key. */
  readonly clientMicros: number;
}

/** Figures by system and line, such as `etcd put 64`. */
type Round = Map<string, Figure>;

const VALUE = Buffer.alloc(1024, 'x');
const LOADS: Readonly<Record<string, Load>> = {
  1: { inFlight: 1, requests: 1_000, keysPerRequest: 1 },
  16: { inFlight: 16, requests: 8_000, keysPerRequest: 1 },
  64: { inFlight: 64, requests: 12_000, keysPerRequest: 1 },
  batch: { inFlight: 6, requests: 600, keysPerRequest: 64 },
};
/** Applies to both puts and gets. Enough to warm up each system and for a member to open its search index. */
const WARM_UP: Load = { inFlight: 64, requests: 12_000, keysPerRequest: 1 };
const BATCH_WARM_UP: Load = { inFlight: 6, requests: 200, keysPerRequest: 64 };
const VERBS = ['put', 'get'] as const;

const { values: options } = parseArgs({
  options: {
    rounds: { type: 'string', default: '5' },
    only: { type: 'string', default: 'ringleaf,etcd,floor' },
    lines: { type: 'string', default: Object.keys(LOADS).join() },
    scale: { type: 'string', default: '1' },
    profile: { type: 'string' },
  },
});
const loads = chosen(LOADS, options.lines);
const systems = chosen<(dir: string) => Promise<PeerSystem>>(
  { ringleaf: startRingleaf, etcd: startEtcd, floor: startFloor },
  options.only,
);
const { profile } = options;

function chosen<T>(all: Readonly<Record<string, T>>, names: string): [string, T][] {
  return names.split(',').map((name) => {
    const one = all[name];
    if (one === undefined) throw new Error(`"${name}" is not one of ${Object.keys(all).join(', ')}`);
    return [name, one];
  });
}

/** @returns `undefined` if the load needs batches and the system has none. */
function requestsOf(system: PeerSystem, prefix: string, { keysPerRequest }: Load) {
  const checkSize = (bytes: number): void => {
    if (bytes < keysPerRequest * VALUE.length) throw new Error('a value is missing');
  };
  // A get goes to a different member than the one that took the write.
  if (keysPerRequest === 1)
    return {
      put: (index: number) => system.put(index, `${prefix}-${index}`, VALUE),
      get: async (index: number) => checkSize(await system.get(index + 1, `${prefix}-${index}`)),
    };
  const { batches } = system;
  const keysOf = (index: number): string[] =>
    Array.from({ length: keysPerRequest }, (_, offset) => `${prefix}-${index * keysPerRequest + offset}`);
  return (
    batches && {
      put: (index: number) => batches.put(index, keysOf(index), VALUE),
      get: async (index: number) => checkSize(await batches.get(index + 1, keysOf(index))),
    }
  );
}

async function run({ pids }: PeerSystem, load: Load, request: (index: number) => Promise<void>): Promise<Figure> {
  const requests = Math.ceil(load.requests * Number(options.scale));
  const keys = requests * load.keysPerRequest;
  const [before, ownBefore] = [cpuMicros(pids), ownCpuMicros()];
  const result = await drive(load.inFlight, requests, request);
  return {
    ...result,
    opsPerSecond: result.opsPerSecond * load.keysPerRequest,
    cpuMicros: (cpuMicros(pids) - before) / keys,
    clientMicros: (ownCpuMicros() - ownBefore) / keys,
  };
}

/** Saves the profiles as `ringleaf-put-64-m1.cpuprofile` and so on. */
async function profiled<T>(dir: string, name: string, { pids }: PeerSystem, work: () => Promise<T>): Promise<T> {
  const fileOf = (pid: number): string => join(dir, `${pid}.cpuprofile`);
  for (const pid of pids) process.kill(pid, 'SIGUSR2');
  await until('the profilers run', () => Promise.resolve(pids.every((pid) => existsSync(`${fileOf(pid)}.part`))));
  const result = await work();
  for (const pid of pids) process.kill(pid, 'SIGUSR2');
  for (const [index, pid] of pids.entries()) {
    const file = fileOf(pid);
    await until('a profile is saved', () => Promise.resolve(existsSync(file)));
    await rename(file, join(dir, `${name.replaceAll(' ', '-')}-m${index + 1}.cpuprofile`));
  }
  return result;
}

async function measure(name: string, start: (dir: string) => Promise<PeerSystem>, round: Round): Promise<void> {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-peers-'));
  const system = await start(dir);
  const warmUp = async (load: Load): Promise<void> => {
    const requests = requestsOf(system, `warm${load.keysPerRequest}`, load);
    if (requests !== undefined) for (const verb of VERBS) await run(system, load, requests[verb]);
  };
  try {
    await warmUp(WARM_UP);
    for (const [line, load] of loads) {
      const requests = requestsOf(system, `key${line}`, load);
      if (requests === undefined) continue;
      if (load.keysPerRequest > 1) await warmUp(BATCH_WARM_UP);
      for (const verb of VERBS) {
        const title = `${name} ${verb} ${line}`;
        const work = (): Promise<Figure> => run(system, load, requests[verb]);
        const isProfiled = profile !== undefined && name === 'ringleaf';
        await untilQuiet(() => system.pids);
        round.set(title, await (isProfiled ? profiled(profile, title, system, work) : work()));
      }
    }
  } finally {
    await system.stop();
    await rm(dir, { recursive: true, force: true });
  }
}

function printFigures(rounds: readonly Round[], lines: readonly string[]): void {
  const row = (title: string, cells: readonly string[]): void =>
    console.log(`${title.padEnd(22)}${cells.map((cell) => cell.padStart(9)).join('')}`);
  row('', ['keys/s', 'p50 ms', 'p99 ms', 'CPU', 'client']);
  for (const line of lines)
    for (const [name] of systems) {
      const figures = rounds.flatMap((round) => round.get(`${name} ${line}`) ?? []);
      const cell = (field: keyof Figure, digits = 0): string =>
        median(figures.map((figure) => figure[field])).toFixed(digits);
      if (figures.length === 0) continue;
      const cells = [cell('opsPerSecond'), cell('p50Ms', 2), cell('p99Ms', 2), cell('cpuMicros'), cell('clientMicros')];
      row(`${line.padEnd(11)}${name}`, cells);
    }
}

/** Ratios are taken within a round, because the machine's speed drifts between rounds. */
function printRatio(rounds: readonly Round[], ours: string, theirs: string): void {
  const ratios = rounds.flatMap((round) => {
    const [our, their] = [round.get(`ringleaf ${ours}`), round.get(theirs)];
    return our === undefined || their === undefined ? [] : [our.opsPerSecond / their.opsPerSecond];
  });
  if (ratios.length === 0) return;
  const all = ratios.toSorted((a, b) => a - b).map((ratio) => ratio.toFixed(2));
  console.log(`${ours.padEnd(11)}${`/ ${theirs}`.padEnd(20)}${median(ratios).toFixed(2)}  (${all.join(' ')})`);
}

async function main(): Promise<void> {
  if (profile !== undefined) {
    await mkdir(profile, { recursive: true });
    process.env['BENCH_PROFILE_DIR'] = resolve(profile);
    process.env['NODE_OPTIONS'] = `--import=${new URL('profiled.ts', import.meta.url).href}`;
  }
  const rounds: Round[] = [];
  while (rounds.length < Number(options.rounds)) {
    const round: Round = new Map();
    for (const [name, start] of rounds.length % 2 === 0 ? systems : systems.toReversed())
      await measure(name, start, round);
    rounds.push(round);
    // A round takes minutes, so an interrupted run still leaves its figures.
    const rates = [...round].map(([title, { opsPerSecond }]) => `${title}: ${opsPerSecond.toFixed(0)}`);
    console.error(`round ${rounds.length}, keys a second: ${rates.join(', ')}`);
  }
  const lines = loads.flatMap(([line]) => VERBS.map((verb) => `${verb} ${line}`));
  console.log(`1 KiB, three members on loopback, medians of ${rounds.length} rounds.`);
  console.log('CPU: µs of all three members for a key, and of the client. Latencies are those of a request.\n');
  printFigures(rounds, lines);
  console.log("\nRingleaf's keys a second as a ratio: the median (all rounds)");
  for (const line of lines) {
    if (line.endsWith('batch')) printRatio(rounds, line, `etcd ${line.replace('batch', '64')}`);
    printRatio(rounds, line, `etcd ${line}`);
  }
}

await main();
