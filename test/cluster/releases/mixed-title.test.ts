// @tier full: runs an earlier release, which needs the git history
// @needs history
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { provideRelease } from '../../provide/release.ts';
import { LAUNCHER, removeDir, type RunningMember, soon, startMember, temporaryDir } from '../harness/member-harness.ts';
import { allSeeAll } from '../harness/team-steps.ts';

const get = async (member: RunningMember, path: string) => (await member.ask('GET', `/v1/${path}`)).json();
const ringleaf = async ({ dataDir }: RunningMember, ...args: string[]) =>
  (await promisify(execFile)(process.execPath, [LAUNCHER, ...args, '--data-dir', dataDir])).stdout;

test('a member of 0.7 passes the team’s title on, and shows it once it is updated', async (t) => {
  const dir = await temporaryDir();
  const running: RunningMember[] = [];
  t.after(async () => {
    await Promise.all(running.map((member) => member.kill()));
    await removeDir(dir);
  });
  const start = async (name: string, args: string[], launcher?: string) => {
    running.push(await startMember(join(dir, name), name, args, launcher));
    return running.at(-1)!;
  };
  const released = join(await provideRelease('b900e349'), 'main/ringleaf.js');
  const old = await start('old', ['--create-team', 'Orchad', '--partitions', '8'], released);
  const admit = async (name: string) => start(name, ['--join', (await old.ask('POST', '/v1/invites')).json().invite]);
  const ada = await admit('ada');
  await allSeeAll(running);

  assert.equal(await ringleaf(ada, 'teams', 'rename', 'Orchard'), 'renamed the team to Orchard\n');
  for (const command of ['teams', 'status']) assert.match(await ringleaf(ada, command, '--team', 'Orchard'), /Orchad/);
  const { team } = await get(old, 'status');
  assert.equal(team.name, 'Orchad');
  await soon(async () => assert.equal((await get(old, 'buckets/.ringleaf-team')).n, 'all'));
  await old.ask('POST', '/v1/repair');
  await ada.kill();
  assert.deepEqual((await get(old, 'buckets')).buckets, []);

  const ben = await admit('ben');
  await soon(async () => assert.equal((await get(ben, 'status')).team.title, 'Orchard'));
  await Promise.all([ben.kill(), old.kill()]);
  assert.deepEqual((await get(await start('old', []), 'status')).team, { ...team, title: 'Orchard' });
});
