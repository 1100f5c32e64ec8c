// @tier ci
/** Real members restore the copies of a member that has died. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { protectKey, setEncryption } from '../harness/encryption-steps.ts';
import { LAUNCHER, removeDir, type RunningMember, soon, startMember, temporaryDir } from '../harness/member-harness.ts';
import { allSeeAll, answered, writeToAll } from '../harness/team-steps.ts';

const SHORT_DAYS = join(import.meta.dirname, '../harness/short-days.ts');
const PATHS = Array.from({ length: 40 }, (_, index) => `/v1/buckets/b/keys/k${index}`);
const FILM = '/v1/buckets/b/keys/film.mp4';

test('an encrypted standby restores a dead member’s keys and file parts, and serves them alone', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const members: RunningMember[] = [];
  t.after(async () => {
    for (const member of members) await member.kill();
    await removeDir(dir);
  });
  async function start(name: string, ...args: string[]): Promise<RunningMember> {
    // The member that dies waits for nobody, and so can start from the build.
    members.push(await startMember(join(dir, name), name, args, name === 'dead' ? LAUNCHER : SHORT_DAYS));
    return members.at(-1)!;
  }
  const survivor = await start('survivor', '--create-team', 'Test', '--partitions', '16');
  await protectKey(survivor);
  await setEncryption(survivor, true);
  const add = async (name: string) => start(name, '--join', (await survivor.ask('POST', '/v1/invites')).json().invite);
  const [dead, ...others] = [await add('dead'), await add('ben'), await add('cleo')];
  await allSeeAll(members);
  const film = randomBytes(12_000_000);
  for (const path of PATHS) await writeToAll(dead, path, { body: path });
  await writeToAll(dead, FILM, { body: film });
  const statusOf = async (member: RunningMember) => (await member.ask('GET', '/v1/status')).json();
  const before = (await statusOf(survivor)).counts.keys;

  await dead.kill();
  await soon(async () => {
    for (const member of [survivor, ...others])
      assert.partialDeepStrictEqual((await statusOf(member)).copies, { absent: [{ name: 'dead' }], partitions: 0 });
  });
  assert.ok((await statusOf(survivor)).counts.keys > before);

  for (const member of others) await member.kill();
  const body = JSON.stringify({ members: [dead, ...others].map(({ memberId }) => memberId), force: true });
  assert.equal((await survivor.ask('POST', '/v1/members/remove', { body })).status, 200);
  for (const path of PATHS) assert.equal((await answered(() => survivor.ask('GET', path))).text, path);
  assert.ok(film.equals((await answered(() => survivor.ask('GET', FILM))).bytes));
});
