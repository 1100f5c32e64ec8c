/**
 * `npm run bench -- peers`: compares Ringleaf, through its typed client and plain HTTP, with etcd over gRPC, and prints
 * a Markdown table. test/bench/README.md has the method and the options.
 */
import { parseArgs } from 'node:util';
import { build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { removeDir, temporaryDir } from '../cluster/harness/member-harness.ts';
import { startEtcd } from './etcd.ts';
import { startFloor } from './floor-over-http.ts';
import { chosen, percentiles, positive } from './peer-cli.ts';
import type { PeerSystem } from './peer-system.ts';
import { enableProfiles, profiled } from './profiles.ts';
import { bestAndWorst, formatRatio, type Ratio } from './ratios.ts';
import { type Cells, figure, printTable } from './results.ts';
import { RINGLEAF_CLIENTS, startRingleaf, type Ringleaf } from './ringleaf.ts';
import { runLine, runPreload, timeRatio, total, turnsOf, type Contender, type Round } from './turns.ts';
import { workloads } from './workloads.ts';

const OTHER_SYSTEMS = [
  { name: 'etcd', title: 'etcd', start: startEtcd },
  { name: 'floor', title: 'floor', start: startFloor },
];
const HEAD = [
  'requests',
  'through',
  'keys a second',
  'ratio to etcd (range)',
  'p50, p99 (ms)',
  'CPU ms a key: answered, indexed, client',
  'rounds',
];
const CPU_FIELDS = ['answeredMicros', 'settledMicros', 'clientMicros'] as const;

const { values: options } = parseArgs({
  options: {
    only: { type: 'string', default: 'client,http,etcd' },
    lines: { type: 'string' },
    seconds: { type: 'string', default: '30' },
    scale: { type: 'string', default: '1' },
    text: { type: 'boolean', default: false },
    'one-member': { type: 'boolean', default: false },
    profile: { type: 'string' },
  },
});
const { profile } = options;
const seconds = positive('seconds', options.seconds);
const workload = workloads(positive('scale', options.scale), options.text);
const lines = chosen(workload.lines, options.lines);
const selected = chosen([...RINGLEAF_CLIENTS, ...OTHER_SYSTEMS], options.only);

const rows: Cells[] = [];
const ratios = new Map<string, Ratio>();

function addLine(line: string, rounds: readonly Round[]): void {
  const hasEtcd = turnsOf(rounds, 'etcd').length > 0;
  for (const { name, title } of selected) {
    const turns = turnsOf(rounds, name);
    if (turns.length === 0) continue;
    const keys = total(turns, 'keys');
    const ratio = hasEtcd && name !== 'etcd' ? timeRatio(rounds, 'etcd', name) : undefined;
    if (ratio !== undefined) ratios.set(`${line} (${title})`, ratio);
    rows.push([
      line,
      title,
      figure(keys / total(turns, 'seconds')),
      ratio === undefined ? '' : formatRatio(ratio),
      percentiles(turns),
      CPU_FIELDS.map((field) => (total(turns, field) / keys / 1_000).toFixed(2)).join(', '),
      String(turns.length),
    ]);
  }
}

async function main(): Promise<void> {
  if (profile !== undefined) await enableProfiles(profile);
  const dir = await temporaryDir();
  const contenders: Contender[] = [];
  const others: PeerSystem[] = [];
  let team: Ringleaf | undefined;
  try {
    for (const entry of selected)
      if ('open' in entry) {
        team ??= await startRingleaf(dir, PROJECT_ROOT, options.text ? 'text/plain' : undefined);
        contenders.push({ name: entry.name, system: team, client: await entry.open(team) });
      } else {
        const system = await entry.start(dir);
        others.push(system);
        contenders.push({ name: entry.name, system, client: system.client });
      }
    await runPreload(contenders, workload.preload);
    for (const line of lines) {
      console.error(`${line.title}…`);
      const run = (): Promise<Round[]> => runLine(contenders, line, seconds, options['one-member'] ? 1 : undefined);
      addLine(line.title, await (profile !== undefined && team ? profiled(profile, line.name, team, run) : run()));
    }
    printTable('peers', [HEAD, ...rows], bestAndWorst(ratios));
  } finally {
    await Promise.all([team?.stop(), ...others.map((system) => system.stop())]);
    await removeDir(dir);
  }
}

await build({ only: ['main', 'client'] });
await main();
