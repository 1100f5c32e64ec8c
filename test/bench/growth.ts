/**
 * `npm run bench -- growth`: what a key costs as one member grows to ten million keys, beside one etcd node. With
 * `--dir DIR`, it keeps its snapshots and results, and measures only what is missing. README.md has the options. Linux
 * only.
 */
import { basename, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { build as buildProject, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { removeDir, temporaryDir } from '../cluster/harness/member-harness.ts';
import { ETCD, installed } from './contenders.ts';
import { ETCD_NODE } from './growth/etcd-node.ts';
import { load, readLoaded } from './growth/load.ts';
import { ringleafOf } from './growth/member.ts';
import { type Phase, PHASES, type Place, readResults, runPhase } from './growth/phases.ts';
import { printTables, type Series } from './growth/tables.ts';
import { chosen, positive } from './peer-cli.ts';

const { values: options } = parseArgs({
  options: {
    dir: { type: 'string' },
    sizes: { type: 'string', default: '100000,1000000,10000000' },
    only: { type: 'string' },
    phases: { type: 'string' },
    checkout: { type: 'string' },
    env: { type: 'string', multiple: true, default: [] },
    label: { type: 'string' },
    requests: { type: 'string', default: '100000' },
    seconds: { type: 'string', default: '60' },
    'join-max': { type: 'string', default: '1000000' },
    'etcd-minutes': { type: 'string', default: '60' },
  },
});
const sizes = options.sizes
  .split(',')
  .map((size) => Math.ceil(positive('sizes', size)))
  .toSorted((one, other) => one - other);
const joinMax = positive('join-max', options['join-max']);
const requests = Math.ceil(positive('requests', options.requests));
const restMs = positive('seconds', options.seconds) * 1_000;
const etcdBudgetMs = positive('etcd-minutes', options['etcd-minutes']) * 60_000;
if (!options.env.every((setting) => /^\w+=/.test(setting))) throw new Error('--env takes NAME=VALUE');
const build = { checkout: resolve(options.checkout ?? PROJECT_ROOT), env: options.env };
const variant = [...(options.checkout === undefined ? [] : [basename(build.checkout)]), ...options.env];
const label = options.label ?? (variant.join(',') || 'default');
const named = chosen(
  ['load', ...PHASES].map((name) => ({ name })),
  options.phases,
).map(({ name }) => name);
const entries = installed(
  chosen(
    [
      { ...ringleafOf(build), title: 'Ringleaf', label, budgetMs: Infinity, phases: PHASES },
      {
        ...ETCD_NODE,
        title: ETCD.title,
        needs: ETCD.needs,
        label: 'default',
        budgetMs: etcdBudgetMs,
        phases: PHASES.filter((phase) => phase !== 'collect' && phase !== 'join'),
      },
    ],
    options.only,
  ),
);

function isDue(phase: Phase, place: Place): boolean {
  if (phase === 'join' && place.size !== sizes.findLast((size) => size <= joinMax)) return false;
  if (options.phases !== undefined) return named.includes(phase);
  return phase !== 'batches' && readResults(place)[phase] === undefined;
}

async function measure(entry: (typeof entries)[number], home: string): Promise<Series> {
  const measured: Series['sizes'][number][] = [];
  for (const size of sizes) {
    await load(entry, home, size, { restMs, budgetMs: entry.budgetMs });
    if (readLoaded(home, size) === undefined) {
      console.error(`${entry.title} has used up its time. To load more keys, raise --etcd-minutes.`);
      break;
    }
    const place = { home, label: entry.label, size };
    for (const phase of entry.phases)
      if (isDue(phase, place)) await runPhase(phase, place, { database: entry, build, requests, restMs });
    measured.push({ size, results: readResults(place) });
  }
  return { title: entry.title, sizes: measured };
}

if (options.checkout === undefined) await buildProject({ only: ['main'] });
const dir = resolve(options.dir ?? (await temporaryDir()));
try {
  const series: Series[] = [];
  for (const entry of entries) series.push(await measure(entry, join(dir, entry.name)));
  printTables(series);
} finally {
  if (options.dir === undefined) await removeDir(dir);
}
