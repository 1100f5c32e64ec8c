/**
 * `npm run bench -- faults`: freezes and then kills one of three members under a fixed load, and times its catching up.
 * It compares Ringleaf with CouchDB, a follower of etcd, and its leader. test/bench/README.md has the method.
 *
 *     --only ringleaf,couchdb,follower,leader
 *     --runs 3
 *     --seconds 15    the length of each load, of which the member is frozen for two thirds
 */
import assert from 'node:assert/strict';
import { parseArgs } from 'node:util';
import { build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { removeDir, temporaryDir } from '../cluster/harness/member-harness.ts';
import { COUCHDB, ETCD, installed } from './contenders.ts';
import {
  type FaultResult,
  frozenSpan,
  KEYS,
  measureFaults,
  PER_SECOND,
  REST_S,
  type Stretch,
} from './faults/scenario.ts';
import { chosen, positive } from './peer-cli.ts';
import { type Cluster, MEMBERS } from './peer-system.ts';
import { middleOf, quantile } from './ratios.ts';
import { repeat, RUNS_OPTION } from './repeats.ts';
import { figure, printChartedTable, spreadCell } from './results.ts';
import { startRingleaf } from './ringleaf.ts';

const SUBJECTS = [
  { name: 'ringleaf', title: 'Ringleaf', start: (dir: string): Promise<Cluster> => startRingleaf(dir, PROJECT_ROOT) },
  COUCHDB,
  { ...ETCD, name: 'follower', title: 'etcd: follower' },
  { ...ETCD, name: 'leader', title: 'etcd: leader' },
];
const POINTS_PER_SECOND = 2;

type Subject = (typeof SUBJECTS)[number];

const { values: options } = parseArgs({
  options: { ...RUNS_OPTION, only: { type: 'string' }, seconds: { type: 'string', default: '15' } },
});
const seconds = Math.ceil(positive('seconds', options.seconds));
const subjects = installed(chosen(SUBJECTS, options.only));

async function measure({ name, title, start }: Subject): Promise<FaultResult> {
  console.error(`${title}, after ${process.uptime().toFixed(0)} s…`);
  const dir = await temporaryDir();
  let cluster: Cluster | undefined;
  try {
    cluster = await start(dir);
    const { leader } = cluster;
    const victim = async (): Promise<number> => (((await leader?.()) ?? 0) + (name === 'leader' ? 0 : 1)) % MEMBERS;
    return await measureFaults(cluster, victim, seconds);
  } finally {
    await cluster?.stop();
    await removeDir(dir);
  }
}

/** The slowest request that began in each interval, as the median of the runs. */
function pointsOf(stretches: readonly Stretch[]): number[] {
  const size = PER_SECOND / POINTS_PER_SECOND;
  return Array.from({ length: seconds * POINTS_PER_SECOND }, (_, at) => {
    const slowest = stretches.map(({ latenciesMs }) => Math.max(...latenciesMs.slice(at * size, (at + 1) * size)));
    return Number(middleOf(slowest).toPrecision(2));
  });
}

await build({ only: ['main'] });
const runs = await repeat(options.runs, async (run) => {
  const results = new Map<Subject, FaultResult>();
  for (const subject of run % 2 === 0 ? subjects : subjects.toReversed()) results.set(subject, await measure(subject));
  return results;
});
const resultsOf = (subject: Subject): FaultResult[] => runs.map((run) => run.get(subject) ?? assert.fail());
const row = (title: string, valueOf: (result: FaultResult) => number, decimals = 0): string[] => [
  title,
  ...subjects.map((subject) => spreadCell(resultsOf(subject).map(valueOf), decimals)),
];
const rows = [
  ['one of three members', ...subjects.map(({ title }) => title)],
  ...(['frozen', 'killed'] as const).flatMap((fault) => [
    row(`${fault}: failed of ${figure(seconds * PER_SECOND)} requests`, (result) => result[fault].failed),
    row(`${fault}: p99.9 (ms)`, (result) => quantile(result[fault].latenciesMs, 0.999)),
  ]),
  row(`restarting and catching up on ${figure(KEYS.missed)} keys (s)`, ({ catchUpS }) => catchUpS, 1),
  row('of which restarting (s)', ({ restartS }) => restartS, 1),
  row(`memory at ${figure(KEYS.all)} keys (MiB)`, ({ peakBytes }) => peakBytes / 2 ** 20),
  row(`memory ${REST_S} s later (MiB)`, ({ restingBytes }) => restingBytes / 2 ** 20),
];
const lines = subjects.map((subject) => ({
  title: subject.title,
  pointsMs: pointsOf(resultsOf(subject).map(({ frozen }) => frozen)),
}));
printChartedTable('faults', rows, { seconds, frozen: frozenSpan(seconds), lines });
