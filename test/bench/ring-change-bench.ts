/**
 * `npm run bench -- ringchange [KEYS]`: request latency during ring changes, on loopback. Four members hold 20,000 keys
 * by default and serve a quarter of one member's capacity. Then two members join, one of which is killed halfway, and
 * two leave. Fails if the median run's p99 exceeds `RATIO_MAX` times that of its quiet phase, or if an acknowledged
 * write is lost. No process starts during a measured stretch.
 *
 *     --runs 3        the number of runs, each on a fresh team
 *     --quiet-s 60    the length of the quiet phase, which by default spans several anti-entropy rounds
 *     --any-latency   high latency is no failure; the report publishes it
 */
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { removeDir, startTeam, temporaryDir, type RunningMember } from '../cluster/harness/member-harness.ts';
import type { ChangingTeam } from '../cluster/team/ring-change-steps.ts';
import { ringChanges, settled } from '../cluster/team/ring-change-steps.ts';
import type { Stretch } from '../cluster/harness/steady-load.ts';
import { percentile, SteadyLoad } from '../cluster/harness/steady-load.ts';
import { median } from './ratios.ts';
import { repeat, RUNS_OPTION } from './repeats.ts';
import { type Cells, figure, LIMIT_HEAD, limitCells, printTable, spreadCell } from './results.ts';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    ...RUNS_OPTION,
    'quiet-s': { type: 'string', default: '60' },
    'any-latency': { type: 'boolean', default: false },
  },
});
const MEMBERS = 4;
const KEYS = Number(positionals[0] ?? 20_000);
const VALUE_BYTES = 200;
const PARTITIONS = 1_024;
/**
 * The load, as a share of one member's capacity. Up to six members and the load generator share two cores. A quarter
 * keeps those half busy, which is more than on a real LAN, and still leaves CPU for the ring change.
 */
const SHARE = 0.25;
const LANES = 64;
const CAPACITY_MS = 4_000;
const WARM_UP_MS = 2_000;
const QUIET_MS = 1_000 * Number(options['quiet-s']);
const KEYS_AT_KILL = KEYS / 20;
const POLL_MS = 250;
/** How long the measurement continues after the kill, so that it includes the requests that the kill delays. */
const AFTER_KILL_MS = 1_000;
const RATIO_MAX = 3;
const KINDS = ['get', 'put'] as const;

type Kind = (typeof KINDS)[number];

interface Run {
  readonly quiet: readonly Stretch[];
  readonly changing: readonly Stretch[];
  readonly lost: number;
}

const runs = await repeat(options.runs, runOnFreshTeam);
printTable('ringchange', [
  [`${figure(KEYS)} keys`, 'no change', 'joins and leaves', 'ratio', ...LIMIT_HEAD],
  ...KINDS.flatMap((kind) => [
    rowOf(`${kind} p50 (ms)`, (phase) => latencyMs(phase, kind, 0.5), 1),
    rowOf(`${kind} p99 (ms)`, (phase) => latencyMs(phase, kind, 0.99), 1, ratiosOf(kind)),
  ]),
  rowOf(
    'answered a second',
    (phase) => sum(phase, ({ tookMs }) => tookMs.get.length + tookMs.put.length) / seconds(phase),
  ),
  rowOf('refused or failed', (phase) => sum(phase, ({ refused, failed }) => refused + failed)),
  rowOf('seconds', seconds),
]);
const isSlow = !options['any-latency'] && KINDS.some((kind) => median(ratiosOf(kind)) > RATIO_MAX);
process.exitCode = isSlow || runs.some(({ lost }) => lost > 0) ? 1 : 0;

async function runOnFreshTeam(): Promise<Run> {
  const dir = await temporaryDir();
  const running: RunningMember[] = [];
  let load: SteadyLoad | undefined;
  try {
    running.push(
      ...(await startTeam(dir, MEMBERS, 'Ring change', (index) =>
        index === 0 ? ['--partitions', String(PARTITIONS)] : [],
      )),
    );
    const first = running[0]!;
    load = new SteadyLoad(first, { keys: KEYS, valueBytes: VALUE_BYTES });
    return await measure({ dir, running, first }, load);
  } finally {
    load?.close();
    await Promise.all(running.map((member) => member.kill()));
    await removeDir(dir);
  }
}

async function measure(team: ChangingTeam, load: SteadyLoad): Promise<Run> {
  const changing: Stretch[] = [];
  const aroundRestart = async (restart: () => Promise<unknown>): Promise<void> => {
    await delay(AFTER_KILL_MS);
    load.next();
    await restart();
    changing.push(load.next());
  };
  logProgress('writing the keys');
  const changes = await ringChanges(team, { keys: KEYS_AT_KILL, pollMs: POLL_MS, aroundRestart });
  await load.fill(LANES);
  await settled(team.running);
  const perSecond = Math.round(SHARE * (await load.capacity(LANES, CAPACITY_MS)));
  logProgress(`offering ${perSecond} puts and gets a second`);
  load.start(perSecond);
  await delay(WARM_UP_MS);
  const quiet = [load.next()];
  await delay(QUIET_MS);
  for (const [index, change] of changes.entries()) {
    logProgress(`change ${index + 1} of ${changes.length}`);
    changing.push(load.next());
    await change();
  }
  load.next();
  await load.stop();
  logProgress('waiting for transfers and hints');
  await settled(team.running);
  logProgress('checking the keys');
  const lost = await load.lost(LANES);
  for (const { failures } of [...quiet, ...changing])
    for (const [words, times] of failures) console.log(`${times} × ${words}`);
  console.log(`Acknowledged keys ${load.acknowledged}, lost ${lost.length}.`);
  for (const key of lost.slice(0, 10)) console.log(key);
  return { quiet, changing, lost: lost.length };
}

function logProgress(text: string): void {
  console.error(`${figure(process.uptime())} s: ${text} …`);
}

function rowOf(
  name: string,
  of: (phase: readonly Stretch[]) => number,
  decimals = 0,
  ratios?: readonly number[],
): Cells {
  const phases = [runs.map(({ quiet }) => of(quiet)), runs.map(({ changing }) => of(changing))];
  const verdict = ratios ? [spreadCell(ratios, 1), ...limitCells(median(ratios), RATIO_MAX)] : ['', '', ''];
  return [name, ...phases.map((values) => spreadCell(values, decimals)), ...verdict];
}

/** Each run's p99 during the changes, as a multiple of its own quiet p99. */
function ratiosOf(kind: Kind): readonly number[] {
  return runs.map(({ quiet, changing }) => latencyMs(changing, kind, 0.99) / latencyMs(quiet, kind, 0.99));
}

function latencyMs(phase: readonly Stretch[], kind: Kind, share: number): number {
  const sorted = phase.flatMap(({ tookMs }) => tookMs[kind]).toSorted((a, b) => a - b);
  return percentile(sorted, share);
}

function seconds(phase: readonly Stretch[]): number {
  return sum(phase, ({ startMs, endMs }) => endMs - startMs) / 1_000;
}

function sum(phase: readonly Stretch[], of: (stretch: Stretch) => number): number {
  return phase.reduce((total, stretch) => total + of(stretch), 0);
}
