/**
 * `npm run bench -- ringchange [KEYS]`: request latency during ring changes, on loopback. Four members hold 20,000 keys
 * by default and serve a quarter of one member's capacity. Then two members join, one of which is killed halfway, and
 * two leave. Fails if latency exceeds `RATIO_MAX` times that of the quiet phase, or if an acknowledged write is lost.
 *
 *     --quiet-s 60    the length of the quiet phase, which by default spans several anti-entropy rounds
 *     --any-latency   high latency is no failure; the report publishes it
 */
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { startMember, removeDir, temporaryDir, until, type RunningMember } from '../cluster/harness/member-harness.ts';
import type { ChangingTeam } from '../cluster/team/ring-change-steps.ts';
import { CHANGES, ringChanges, settled } from '../cluster/team/ring-change-steps.ts';
import type { Stretch } from '../cluster/harness/steady-load.ts';
import { percentile, SteadyLoad } from '../cluster/harness/steady-load.ts';
import { type Cells, figure, printTable } from './results.ts';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { 'quiet-s': { type: 'string', default: '60' }, 'any-latency': { type: 'boolean', default: false } },
});
const MEMBERS = 4;
const KEYS = Number(positionals[0] ?? 20_000);
const VALUE_BYTES = 200;
const PARTITIONS = 256;
/**
 * The load, as a share of one member's capacity. Up to six members and the load generator share two cores. A quarter
 * keeps those half busy, which is more than on a real LAN, and still leaves CPU for the ring change.
 */
const SHARE = 0.25;
const LANES = 64;
const CAPACITY_MS = 6_000;
const WARM_UP_MS = 3_000;
const QUIET_MS = 1_000 * Number(options['quiet-s']);
const KEYS_AT_KILL = KEYS / 20;
const RATIO_MAX = 3;

const dir = await temporaryDir();
const running: RunningMember[] = [];
try {
  await startTeam();
  process.exitCode = await measured({ dir, running, first: firstOf(running) });
} finally {
  await Promise.all(running.map((member) => member.kill()));
  await removeDir(dir);
}

async function measured(team: ChangingTeam): Promise<number> {
  const load = new SteadyLoad(team.first, { keys: KEYS, valueBytes: VALUE_BYTES });
  await load.fill(LANES);
  await settled(team.running);
  const changes = await ringChanges(team, KEYS_AT_KILL);
  const carries = await load.capacity(LANES, CAPACITY_MS);
  const perSecond = Math.round(carries * SHARE);
  console.log(
    `${MEMBERS} members, ${KEYS} keys, ${PARTITIONS} partitions. One carries ${carries.toFixed(0)} puts and gets a second; offered: ${perSecond}.\n`,
  );
  load.start(perSecond);
  await delay(WARM_UP_MS);
  const quiet = load.next();
  await delay(QUIET_MS);
  const changing: Stretch[] = [];
  for (const [index, change] of changes.entries()) {
    console.error(`${CHANGES[index]} …`);
    changing.push(load.next());
    await change();
  }
  load.next();
  await load.stop();
  await settled(team.running);
  const lost = await load.lost(LANES);
  load.close();
  const all = joined(changing);
  printTable('ringchange', [
    [
      `${figure(KEYS)} keys`,
      'seconds',
      'answered a second',
      'refused',
      'failed',
      'get p50 (ms)',
      'get p99 (ms)',
      'put p50 (ms)',
      'put p99 (ms)',
    ],
    rowOf('no change', quiet),
    ...changing.map((stretch, index) => rowOf(CHANGES[index] ?? '', stretch)),
    rowOf('all changes', all),
  ]);
  for (const { failures } of changing) for (const [words, times] of failures) console.log(`${times} × ${words}`);
  const ratios = (['get', 'put'] as const).map((kind) => p99(all, kind) / p99(quiet, kind));
  console.log(
    `\np99 to quiet: get ${ratios[0]?.toFixed(1)}, put ${ratios[1]?.toFixed(1)} (at most ${RATIO_MAX}). Acknowledged keys ${load.acknowledged}, lost ${lost.length}.`,
  );
  for (const key of lost.slice(0, 10)) console.log(key);
  const isSlow = !options['any-latency'] && ratios.some((ratio) => ratio > RATIO_MAX);
  return lost.length > 0 || isSlow ? 1 : 0;
}

async function startTeam(): Promise<void> {
  running.push(
    await startMember(join(dir, 'm1'), 'm1', ['--create-team', 'Ring change', '--partitions', String(PARTITIONS)]),
  );
  for (let number = 2; number <= MEMBERS; number += 1) {
    const { invite } = (await firstOf(running).ask('POST', '/v1/invites')).json();
    running.push(await startMember(join(dir, `m${number}`), `m${number}`, ['--join', invite]));
  }
  await until('all members are up', async () => {
    const all: { status: string }[] = (await firstOf(running).ask('GET', '/v1/members')).json();
    return all.filter(({ status }) => status === 'up').length === MEMBERS;
  });
}

function firstOf(members: readonly RunningMember[]): RunningMember {
  const [first] = members;
  if (first === undefined) throw new Error('no member is running');
  return first;
}

function joined(stretches: readonly Stretch[]): Stretch {
  const sum = (of: (stretch: Stretch) => number): number =>
    stretches.reduce((total, stretch) => total + of(stretch), 0);
  return {
    startMs: stretches[0]?.startMs ?? 0,
    endMs: stretches.at(-1)?.endMs ?? 0,
    tookMs: { get: stretches.flatMap(({ tookMs }) => tookMs.get), put: stretches.flatMap(({ tookMs }) => tookMs.put) },
    refused: sum(({ refused }) => refused),
    failed: sum(({ failed }) => failed),
    failures: new Map(stretches.flatMap(({ failures }) => [...failures])),
  };
}

function p99({ tookMs }: Stretch, kind: 'get' | 'put'): number {
  return percentile(
    tookMs[kind].toSorted((a, b) => a - b),
    0.99,
  );
}

function rowOf(name: string, { startMs, endMs, tookMs, refused, failed }: Stretch): Cells {
  const seconds = (endMs - startMs) / 1_000;
  const times = (['get', 'put'] as const).flatMap((kind) => {
    const sorted = tookMs[kind].toSorted((a, b) => a - b);
    return [0.5, 0.99].map((share) => figure(percentile(sorted, share), 1));
  });
  const answered = (tookMs.get.length + tookMs.put.length) / seconds;
  return [name, ...[seconds, answered, refused, failed].map((value) => figure(value)), ...times];
}
