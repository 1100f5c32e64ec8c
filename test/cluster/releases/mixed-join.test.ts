// @tier full: runs an earlier release, which needs the git history
// @needs history
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { provideRelease } from '../../provide/release.ts';
import {
  otherPlace,
  removeDir,
  samePlace,
  soon,
  startMember,
  startTeam,
  temporaryDir,
} from '../harness/member-harness.ts';
import type { RunningMember } from '../harness/member-harness.ts';
import { writeToAll } from '../harness/team-steps.ts';

const PATHS = Array.from({ length: 30 }, (_, index) => `/v1/buckets/notes/keys/k${index}`);

async function statusOf({ memberId }: RunningMember, at: RunningMember) {
  const members: { memberId: string; status: string; joinProgress?: { received: number; total: number } }[] = (
    await at.ask('GET', '/v1/members')
  ).json();
  return members.find((one) => one.memberId === memberId);
}

/** How many strict reads return their value unmarked, and how many marked. Keys with two offline owners do neither. */
async function readAll(member: RunningMember): Promise<{ plain: number; marked: number }> {
  const counts = { plain: 0, marked: 0 };
  for (const path of PATHS) {
    const { status, text, headers } = await member.ask('GET', `${path}?r=2&sloppy=false`);
    if (status === 503) continue;
    assert.deepEqual([status, text], [200, path]);
    counts[headers['x-maybe-stale'] === undefined ? 'plain' : 'marked'] += 1;
  }
  return counts;
}

test(
  'TR-42 a member resumes its join after a restart, among members of 0.7 that are on in turns',
  TIMEOUT,
  async (t) => {
    const released = join(await provideRelease('b900e349'), 'main/ringleaf.js');
    const dir = await temporaryDir();
    const places = [await otherPlace(), await otherPlace(), await otherPlace()];
    const started = await startTeam(dir, 3, 'Rota', (index) => places[index]!, released);
    t.after(() => Promise.all(started.map((member) => member.kill())).then(() => removeDir(dir)));
    const start = async (name: string, args: readonly string[], launcher?: string): Promise<RunningMember> => {
      started.push(await startMember(join(dir, name), name, args, launcher));
      return started.at(-1)!;
    };
    const [ada, ...others] = started;
    for (const path of PATHS) await writeToAll(ada!, path, { body: path });
    for (const member of others) await member.stop();

    const { invite } = (await ada!.ask('POST', '/v1/invites')).json();
    const firstDay = await start('m4', ['--join', invite, ...(await otherPlace())]);
    await soon(async () => {
      const { status, joinProgress: progress } = (await statusOf(firstDay, firstDay)) ?? {};
      assert.ok(status === 'joining' && progress !== undefined && progress.received === progress.total);
    });
    for (const member of [ada!, firstDay]) await member.stop();

    const ben = await start('m2', places[1]!, released);
    const eve = await start('m4', samePlace(firstDay));
    await soon(async () => assert.equal((await statusOf(eve, ben))?.status, 'up'));
    const { plain: readable } = await readAll(ben);
    assert.ok(readable > 0);
    assert.deepEqual(await readAll(eve), { plain: 0, marked: readable });

    await start('m3', places[2]!, released);
    await soon(async () => assert.deepEqual(await readAll(eve), { plain: PATHS.length, marked: 0 }));
  },
);
