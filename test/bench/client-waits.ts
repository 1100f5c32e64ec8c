/** Measures a client's get while its member is frozen, and `ringleaf get` in a checkout against the built command. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { connect } from '../../main/client/index.ts';
import { build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { removeDir, startTeam, temporaryDir, type RunningMember } from '../cluster/harness/member-harness.ts';
import { allSeeAll } from '../cluster/harness/team-steps.ts';
import { median } from './ratios.ts';
import { figure, LIMIT_HEAD, limitCells, printTable, type Cells } from './results.ts';

const RUNS = 3;
const GETS = 20;
const COMMANDS = 7;
const BUILT = join(PROJECT_ROOT, 'dist/main/cli.js');
const CHECKOUT = join(PROJECT_ROOT, 'main/ringleaf.js');

async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const beganMs = performance.now();
  await work();
  return (performance.now() - beganMs) / 1_000;
}

async function repeat<R>(count: number, work: () => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  for (let at = 0; at < count; at += 1) results.push(await work());
  return results;
}

async function measureFreeze(members: RunningMember[]): Promise<{ first: number; later: number }> {
  await allSeeAll(members);
  await using client = await connect({ members });
  const bucket = client.bucket<string>('b');
  await bucket.update('k', () => 'value', { w: 'all' });
  const get = () => secondsOf(async () => assert.equal(await bucket.get('k'), 'value'));
  await repeat(GETS, get);
  members[0]?.child.kill('SIGSTOP');
  try {
    return { first: await get(), later: Math.max(...(await repeat(GETS, get))) };
  } finally {
    members[0]?.child.kill('SIGCONT');
  }
}

/** Alternates the two commands, after one call that fills the cache. */
async function measureCommandRatio(dataDir: string): Promise<number> {
  const env = { ...process.env, NODE_COMPILE_CACHE: undefined };
  const get = (launcher: string) =>
    secondsOf(() => promisify(execFile)(process.execPath, [launcher, 'get', 'b', 'k', '--data-dir', dataDir], { env }));
  await get(CHECKOUT);
  return median(await repeat(COMMANDS, async () => (await get(CHECKOUT)) / (await get(BUILT))));
}

function rowOf(name: string, values: readonly number[], limit?: number): Cells {
  const cells = [median(values), Math.min(...values), Math.max(...values)].map((value) => figure(value, 2));
  return [name, ...cells, ...limitCells(median(values), limit)];
}

await build({ only: ['main'] });
const dir = await temporaryDir();
const team = await startTeam(dir, 3, 'Test', () => [], BUILT);
try {
  const freezes = await repeat(RUNS, () => measureFreeze(team));
  const ratios = await repeat(RUNS, () => measureCommandRatio(join(dir, 'm1')));
  printTable('client-waits', [
    ['', 'median', 'lowest', 'highest', ...LIMIT_HEAD],
    rowOf(
      "first get after the client's member freezes (s)",
      freezes.map(({ first }) => first),
      3,
    ),
    rowOf(
      `slowest of the next ${GETS} gets (s)`,
      freezes.map(({ later }) => later),
    ),
    rowOf('`ringleaf get` in a checkout, warm, as a multiple of the built one', ratios, 1.1),
  ]);
} finally {
  await Promise.all(team.map((member) => member.kill()));
  await removeDir(dir);
}
