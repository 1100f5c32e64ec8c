/**
 * `npm run bench -- idle`: measures idle, empty teams of built members with default settings, beside Syncthing teams.
 * Each team has its own LAN of network namespaces, and all teams idle at the same time. Needs root, iproute2, nftables,
 * and about 200 MiB for each member of each run.
 *
 *     --sizes 3,10    members in a team
 *     --runs 3        teams of each size and system
 *     --seconds 60    the measured time; the teams first settle for as long
 */
import { execFileSync } from 'node:child_process';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { build } from '../../main/scripts/build.ts';
import { removeDir, temporaryDir } from '../cluster/harness/member-harness.ts';
import { NamespaceLab } from '../cluster/harness/namespace-lab.ts';
import { installAdvice, isRoot, requireProgram } from '../provide/programs.ts';
import { installed } from './contenders.ts';
import { cpuSeconds, memoryOf } from './files/usage.ts';
import { startRingleaf, startSyncthing, type Site, type Team } from './idle/teams.ts';
import { RUNS_OPTION } from './repeats.ts';
import { printTable, spreadCell, type Cells } from './results.ts';

interface System {
  readonly name: string;
  readonly discoveryPort: number;
  readonly start: (site: Site) => Promise<Team>;
}

interface Run extends Team {
  readonly sentPackets: () => number;
}

const HEAD = ['idle team', 'CPU s an hour per member', 'resident MiB per member', 'discovery packets a second'];
const { values: options } = parseArgs({
  options: { sizes: { type: 'string', default: '3,10' }, ...RUNS_OPTION, seconds: { type: 'string', default: '60' } },
});
const sizes = options.sizes.split(',').map((size) => parseCount('sizes', size));
const runCount = parseCount('runs', options.runs);
const idleMs = 1_000 * parseCount('seconds', options.seconds);
if (!isRoot()) throw new Error('This benchmark creates network namespaces. Run it as root.');
requireProgram('ip', ['iproute2']);
requireProgram('nft', ['nftables']);
const systems = [{ name: 'Ringleaf', discoveryPort: 5_353, start: startRingleaf }, ...findSyncthing()];
await build({ only: ['main'] });

const cleanups: (() => Promise<void> | void)[] = [];
const interrupt = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => interrupt.abort());
try {
  await compare();
} finally {
  for (const cleanup of cleanups.toReversed()) await cleanup();
}

function parseCount(option: string, text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new Error(`--${option} takes positive whole numbers, not "${text}".`);
  return Number(text);
}

function findSyncthing(): readonly System[] {
  const needs = { program: 'syncthing', install: installAdvice(['syncthing']) };
  if (installed([{ title: 'Syncthing', needs }]).length === 0) return [];
  const program = requireProgram(needs.program);
  const version = /v([\d.]+)/.exec(execFileSync(program, ['--version']).toString())?.[1] ?? '';
  return [{ name: `Syncthing ${version}`, discoveryPort: 21_027, start: (site) => startSyncthing(site, program) }];
}

async function compare(): Promise<void> {
  const rows: { readonly label: string; readonly runs: readonly Run[] }[] = [];
  for (const size of sizes)
    for (const system of systems) {
      interrupt.signal.throwIfAborted();
      const label = `${system.name}, ${size} members`;
      console.error(`Starting ${label}…`);
      const starts = Array.from({ length: runCount }, () => startRun(system, size));
      // If one start fails, the others must finish before the cleanup.
      await Promise.allSettled(starts);
      rows.push({ label, runs: await Promise.all(starts) });
    }
  await idle();
  const cells = await Promise.all(rows.map(({ label, runs }) => measureRow(label, runs)));
  for (const run of rows.flatMap(({ runs }) => runs)) await run.untilConnected();
  printTable('idle', [HEAD, ...cells]);
}

async function startRun(system: System, size: number): Promise<Run> {
  const dir = await temporaryDir();
  cleanups.push(() => removeDir(dir));
  const names = Array.from({ length: size }, (_, index) => `m${index + 1}`);
  const lab = new NamespaceLab(names.map((name) => ({ name, subnet: 0 })));
  cleanups.push(() => lab.destroy());
  const counters = names.map((name) => lab.countDatagrams(name, system.discoveryPort));
  const team = await system.start({ dir, lab, names, cleanup: (stop) => void cleanups.push(stop) });
  await team.untilConnected();
  return { ...team, sentPackets: () => counters.reduce((sum, read) => sum + read(), 0) };
}

async function measureRow(label: string, runs: readonly Run[]): Promise<Cells> {
  const [cpu, packets] = await Promise.all([
    Promise.all(runs.map(({ pids }) => idleRate(() => (3_600 * cpuSeconds(pids)) / pids.length))),
    Promise.all(runs.map(({ sentPackets }) => idleRate(sentPackets))),
  ]);
  const mib = runs.map(
    ({ pids }) => pids.reduce((sum, pid) => sum + memoryOf(pid).residentBytes, 0) / pids.length / 2 ** 20,
  );
  return [label, spreadCell(cpu, 1), spreadCell(mib), spreadCell(packets, 2)];
}

/** A counter's growth per second. */
async function idleRate(read: () => number): Promise<number> {
  const [before, beganMs] = [read(), performance.now()];
  await idle();
  return (1_000 * (read() - before)) / (performance.now() - beganMs);
}

function idle(): Promise<void> {
  return delay(idleMs, undefined, { signal: interrupt.signal });
}
