/**
 * `npm run bench:peers`: compares Ringleaf over HTTP with etcd over gRPC. Each runs three members on loopback with
 * encrypted peer traffic. Values are 1 KiB, fsynced on two of three members, and requests are spread over all members.
 *
 * The systems alternate, and each line shows the round with the median ratio. Each is warmed up first, since real
 * members run for days. The client shares the CPU, so its time is reported too. The "floor" is the baseline: Node's
 * HTTP server, raw TCP and LevelDB, without ring, causality or encryption.
 *
 *     npm run bench:peers [-- --rounds 5] [--only ringleaf|etcd|floor]
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { startEtcd } from './etcd.ts';
import { startFloor } from './floor-over-http.ts';
import { cpuMicros as ownCpuMicros, drive, type LoadResult } from './load.ts';
import { cpuMicros, untilQuiet } from './processes.ts';
import { startRingleaf } from './ringleaf.ts';

const VALUE_BYTES = 1024;
const OPERATIONS: Readonly<Record<number, number>> = { 1: 1_000, 16: 8_000, 64: 12_000 };
/** Applies to both puts and gets. Enough to warm up each system and for a member to open its search index. */
const WARM_UP = { inFlight: 64, operations: 12_000 };

interface Figure extends LoadResult {
  /** CPU time per operation, summed over the three members. */
  readonly cpuMicros: number;
  /** The client's CPU time per operation. */
  readonly clientMicros: number;
}

const SYSTEMS = { ringleaf: startRingleaf, etcd: startEtcd, floor: startFloor };
type Name = keyof typeof SYSTEMS;

async function measure(name: Name): Promise<Map<string, Figure>> {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-peers-'));
  const system = await SYSTEMS[name](dir);
  const value = new Uint8Array(VALUE_BYTES).fill(120);
  const figures = new Map<string, Figure>();
  const run = async (keys: string, inFlight: number, operations: number): Promise<readonly Figure[]> => {
    const measured: Figure[] = [];
    const put = (index: number): Promise<void> => system.put(index, `${keys}-${index}`, value);
    const get = async (index: number): Promise<void> => {
      // Read from a different member than the one that took the write.
      if ((await system.get(index + 1, `${keys}-${index}`)) < VALUE_BYTES) throw new Error(`${name}: a value is wrong`);
    };
    for (const operation of [put, get]) {
      await untilQuiet(() => system.pids);
      const [before, ownBefore] = [cpuMicros(system.pids), ownCpuMicros()];
      const result = await drive(inFlight, operations, operation);
      measured.push({
        ...result,
        cpuMicros: (cpuMicros(system.pids) - before) / operations,
        clientMicros: (ownCpuMicros() - ownBefore) / operations,
      });
    }
    return measured;
  };
  try {
    await run('warm', WARM_UP.inFlight, WARM_UP.operations);
    for (const inFlight of [1, 16, 64]) {
      const [put, get] = await run(`key${inFlight}`, inFlight, OPERATIONS[inFlight] ?? 0);
      if (put !== undefined) figures.set(`put ${inFlight}`, put);
      if (get !== undefined) figures.set(`get ${inFlight}`, get);
    }
  } finally {
    await system.stop();
    await rm(dir, { recursive: true, force: true });
  }
  return figures;
}

const cells = ({ opsPerSecond, p50Ms, p99Ms, cpuMicros: cpu, clientMicros }: Figure): string =>
  `${opsPerSecond.toFixed(0).padStart(9)}${p50Ms.toFixed(2).padStart(8)}${p99Ms.toFixed(2).padStart(8)}${cpu.toFixed(0).padStart(8)}${clientMicros.toFixed(0).padStart(8)}`;

async function main(): Promise<void> {
  const {
    values: { rounds, only },
  } = parseArgs({ options: { rounds: { type: 'string', default: '5' }, only: { type: 'string' } } });
  const names = (Object.keys(SYSTEMS) as Name[]).filter((name) => only === undefined || name === only);
  const all: Partial<Record<Name, Figure>>[][] = [];
  let lines: readonly string[] = [];
  for (let round = 0; round < Number(rounds); round += 1) {
    const measured = new Map<Name, Map<string, Figure>>();
    for (const name of names) measured.set(name, await measure(name));
    lines = [...(measured.values().next().value?.keys() ?? [])];
    all.push(
      lines.map((line) => Object.fromEntries([...measured].map(([name, figures]) => [name, figures.get(line)]))),
    );
  }
  console.log(
    `1 KiB, three members on loopback, ${rounds} rounds. CPU: µs of all three members an operation, and of the client.`,
  );
  console.log(
    `${''.padEnd(8)}${names.map((name) => `${name}: ops/s, p50, p99 ms, CPU, client`.padStart(41)).join('   ')}   ratio (all)`,
  );
  for (const [place, line] of lines.entries()) {
    const ratio = ({ ringleaf, etcd }: Partial<Record<Name, Figure>>): number =>
      (ringleaf?.opsPerSecond ?? 0) / (etcd?.opsPerSecond ?? 1);
    const sorted = all.flatMap((round) => round[place] ?? []).sort((a, b) => ratio(a) - ratio(b));
    const median = sorted[sorted.length >> 1] ?? {};
    const figures = names
      .flatMap((name) => median[name] ?? [])
      .map(cells)
      .join('   ');
    console.log(
      `${line.padEnd(8)}${figures}   ${names.length < 2 ? '' : `${ratio(median).toFixed(2)} (${sorted.map((one) => ratio(one).toFixed(2)).join(' ')})`}`,
    );
  }
}

await main();
