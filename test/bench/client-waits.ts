/**
 * `npm run bench -- client-waits [--runs 3]` measures a client's get while its member is frozen, and `ringleaf get` in a
 * checkout against the built command.
 */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { parseArgs, promisify } from 'node:util';
import { connect } from '../../main/client/index.ts';
import { build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { removeDir, startTeam, temporaryDir, type RunningMember } from '../cluster/harness/member-harness.ts';
import { allSeeAll } from '../cluster/harness/team-steps.ts';
import { median } from './ratios.ts';
import { combineRuns, repeat, RUNS_OPTION } from './repeats.ts';
import { figure, printTable, type Cells } from './results.ts';

const GETS = 20;
const COMMANDS = 7;
const BUILT = join(PROJECT_ROOT, 'dist/main/cli.js');
const CHECKOUT = join(PROJECT_ROOT, 'main/ringleaf.js');

async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const beganMs = performance.now();
  await work();
  return (performance.now() - beganMs) / 1_000;
}

async function sample<R>(count: number, work: () => Promise<R>): Promise<R[]> {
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
  await sample(GETS, get);
  members[0]?.child.kill('SIGSTOP');
  try {
    return { first: await get(), later: Math.max(...(await sample(GETS, get))) };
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
  return median(await sample(COMMANDS, async () => (await get(CHECKOUT)) / (await get(BUILT))));
}

async function measure(): Promise<Cells[]> {
  const dir = await temporaryDir();
  const team = await startTeam(dir, 3, 'Test', () => [], BUILT);
  try {
    const { first, later } = await measureFreeze(team);
    const ratio = await measureCommandRatio(join(dir, 'm1'));
    return [
      ['wait', 'figure', 'at most'],
      ["first get after the client's member freezes (s)", figure(first, 2), '3'],
      [`slowest of the next ${GETS} gets (s)`, figure(later, 2), ''],
      ['`ringleaf get` in a checkout, warm, as a multiple of the built one', figure(ratio, 2), '1.1'],
    ];
  } finally {
    await Promise.all(team.map((member) => member.kill()));
    await removeDir(dir);
  }
}

const { values: options } = parseArgs({ options: RUNS_OPTION });
await build({ only: ['main'] });
printTable('client-waits', combineRuns(await repeat(options.runs, measure)));
