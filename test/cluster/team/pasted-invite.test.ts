// @tier full: starts a member for each way to join
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { LAUNCHER, removeDir, type RunningMember, soon, startMember, temporaryDir } from '../harness/member-harness.ts';

test('SC-8 start --join, join and teams join accept an invite inside a message', async (t) => {
  const dir = await temporaryDir();
  const members: RunningMember[] = [];
  t.after(async () => {
    await Promise.all(members.map((member) => member.kill()));
    await removeDir(dir);
  });
  const start = async (name: string, ...args: string[]): Promise<RunningMember> => {
    const member = await startMember(join(dir, name), name, args);
    members.push(member);
    return member;
  };
  const run = ({ dataDir }: RunningMember, ...args: string[]) =>
    promisify(execFile)(process.execPath, [LAUNCHER, ...args, '--data-dir', dataDir]);
  const ada = await start('ada', '--create-team', 'Shop', '--partitions', '8');
  const message = async (): Promise<string> =>
    `Hello,\nuse “R${(await ada.ask('POST', '/v1/invites')).json().invite.slice(1)}”. Ada`;

  await start('ben', '--join', await message());
  await run(await start('cem'), 'join', await message());
  await run(await start('dan', '--create-team', 'Home', '--partitions', '8'), 'teams', 'join', await message());
  await soon(async () => assert.equal((await ada.ask('GET', '/v1/members')).json().length, 4));
});
