/**
 * `npm run bench -- files`: measures two built members, and then two Syncthing devices, with the same steps. The
 * benchmark runs itself in a new network namespace that has only a loopback. `files/` has the method.
 *
 *     --phases new,edit   some of: new, edit, memory, read, latency, crash
 *     --mib 256           the file's size
 *     --alone             without Syncthing
 *     --launcher FILE     the `dist/main/cli.js` of another build
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { networkInterfaces, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { build } from '../../main/scripts/build.ts';
import { requireProgram } from '../provide/programs.ts';
import type { Pair } from './files/pair.ts';
import { Phases, PHASES, type Row } from './files/phases.ts';
import { startRingleafPair } from './files/ringleaf-pair.ts';
import { startSyncthingPair } from './files/syncthing-pair.ts';
import { type Cells, LIMIT_HEAD, limitCells, printTable } from './results.ts';

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;
const { values: options } = parseArgs({
  options: {
    phases: { type: 'string', default: PHASES.join(',') },
    mib: { type: 'string', default: '256' },
    alone: { type: 'boolean', default: false },
    launcher: { type: 'string' },
  },
});
const phases = PHASES.filter((phase) => options.phases.split(',').includes(phase));
if (phases.length !== options.phases.split(',').length) throw new Error(`--phases takes some of: ${PHASES.join(',')}`);
const launcher = resolve(options.launcher ?? join(import.meta.dirname, '../../dist/main/cli.js'));
const syncthing = options.alone ? undefined : requireProgram('syncthing');
const ip = requireProgram('ip', ['iproute2']);

// A new namespace has no address, not even on its loopback.
if (Object.keys(networkInterfaces()).length > 0) await runInNamespace();
else await compare();

async function runInNamespace(): Promise<void> {
  if (options.launcher === undefined) await build({ only: ['main'] });
  const unshare = requireProgram('unshare', ['util-linux']);
  const asRoot = process.getuid?.() === 0 ? [] : ['--map-root-user'];
  process.exitCode = spawnSync(unshare, ['--net', ...asRoot, ...process.argv], { stdio: 'inherit' }).status ?? 1;
}

async function compare(): Promise<void> {
  execFileSync(ip, ['link', 'set', 'lo', 'up']);
  const ours = await measure((dir) => startRingleafPair(dir, launcher));
  const theirs = syncthing === undefined ? [] : await measure((dir) => startSyncthingPair(dir, syncthing));
  const version = syncthing && /v([\d.]+)/.exec(execFileSync(syncthing, ['--version']).toString())?.[1];
  const rows = ours.flatMap((row) => tableRows(row, theirs.find(({ label }) => label === row.label)?.value));
  printTable('files', [
    [`a file of ${options.mib} MiB`, 'Ringleaf', `Syncthing ${version ?? ''}`.trim(), ...LIMIT_HEAD],
    ...rows,
  ]);
}

async function measure(start: (dir: string) => Promise<Pair>): Promise<readonly Row[]> {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-bench-'));
  let pair: Pair | undefined;
  const cleanUp = async (): Promise<void> => {
    await pair?.stop();
    await rm(dir, { recursive: true, force: true });
  };
  const interrupted = (): void => void cleanUp().finally(() => process.exit(1));
  for (const signal of SIGNALS) process.once(signal, interrupted);
  try {
    pair = await start(dir);
    const steps = new Phases(pair, join(dir, 'source'), Number(options.mib));
    await steps.warmUp();
    const rows: Row[] = [];
    for (const phase of phases) {
      console.error(`${pair.name} (processes ${pair.pids().join(', ')}): ${phase}`);
      const measured = await steps[phase]();
      for (const { label, value } of measured) console.error(`  ${label}: ${shown(value)}`);
      rows.push(...measured);
    }
    return rows;
  } finally {
    for (const signal of SIGNALS) process.off(signal, interrupted);
    await cleanUp();
  }
}

/** A limit that is relative to Syncthing gets a row of its own. */
function tableRows({ label, value, mark }: Row, other: number | undefined): readonly Cells[] {
  const cells = [label, shown(value), shown(other)];
  if (mark === undefined || 'most' in mark) return [[...cells, ...limitCells(value, mark?.most)]];
  const row = [...cells, '', ''];
  if (other === undefined) return [row];
  return [row, ['ratio to Syncthing', shown(value / other), '', ...limitCells(value / other, mark.times)]];
}

function shown(value: number | undefined): string {
  return value === undefined ? '–' : value.toFixed(value === 0 || value >= 100 ? 0 : value >= 10 ? 1 : 2);
}
