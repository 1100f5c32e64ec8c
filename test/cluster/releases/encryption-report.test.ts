// @tier full
// @needs history
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import type { MemberInfo } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideRelease } from '../../provide/release.ts';
import { protectKey, setEncryption } from '../harness/encryption-steps.ts';
import {
  removeDir,
  samePlace,
  soon,
  startMember,
  startTeam,
  temporaryDir,
  type RunningMember,
} from '../harness/member-harness.ts';

test('0.4 reads the report of an encrypted device, and keeps it whole', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const released = join(await provideRelease('d6e6b334'), 'main/ringleaf.js');
  const members = [...(await startTeam(dir, 2, 'Test', () => [], released))];
  t.after(async () => {
    await Promise.all(members.map((member) => member.kill()));
    await removeDir(dir);
  });
  const upgrade = async (index: number): Promise<RunningMember> => {
    const old = members[index]!;
    await old.stop();
    return (members[index] = await startMember(old.dataDir, `m${index + 1}`, samePlace(old)));
  };
  const ada = await upgrade(0);
  const reportAt = async (member: RunningMember) => {
    const all: MemberInfo[] = (await member.ask('GET', '/v1/members')).json();
    return all.find(({ memberId }) => memberId === ada.memberId)?.encryption;
  };
  await protectKey(ada);
  await setEncryption(ada, true);
  await soon(async () => assert.deepEqual({ ...(await reportAt(members[1]!)), dataFolder: 'on' }, await reportAt(ada)));
  await ada.stop();
  assert.equal((await reportAt(await upgrade(1)))?.dataFolder, 'on');
});
