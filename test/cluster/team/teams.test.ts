// @tier full: unusual networks, load or rare administration
/** Several teams in one process, over the command line and with a teammate. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import type { TeamList } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideNamespaces } from '../../provide/index.ts';
import { NamespaceLab } from '../harness/namespace-lab.ts';
import { allSeeAll, type Asked } from '../harness/team-steps.ts';
import {
  ask,
  LAUNCHER,
  removeDir,
  soon,
  startMember,
  startMemberIn,
  temporaryDir,
  type RunningMember,
} from '../harness/member-harness.ts';

let dir: string;
let anna: RunningMember;
let ben: RunningMember;

before(async () => {
  dir = await temporaryDir();
  anna = await startMember(join(dir, 'anna'), 'anna', ['--create-team', 'Office', '--partitions', '8']);
  ben = await startMember(join(dir, 'ben'), 'ben', ['--create-team', 'Owners', '--partitions', '8']);
}, TIMEOUT);
after(async () => {
  await Promise.all([anna, ben].map((member) => member?.kill()));
  await removeDir(dir);
});

function ringleaf(...words: readonly string[]) {
  const env = { ...process.env, RINGLEAF_DATA_DIR: join(dir, 'anna') };
  return spawnSync(process.execPath, [LAUNCHER, ...words], { encoding: 'utf8', env });
}

test('the command line joins a further team, moves a note there and chooses it', TIMEOUT, async () => {
  assert.equal(ringleaf('--team', 'office', 'put', 'notes', 'Pay.md', 'Raises').status, 0);
  const joined = ringleaf('teams', 'join', (await ben.ask('POST', '/v1/invites')).json().invite);
  assert.match(joined.stdout, /^[\da-f]{8} +Owners /m, joined.stderr);
  // A device that has just joined can read only once it has fetched its partitions or reached the inviter.
  await soon(async () => assert.match(ringleaf('--team', 'Owners', 'status').stdout, /^membership +up$/m));
  const preview = ringleaf('move-to', 'Owners', 'notes', 'Pay.md', '--dry-run');
  assert.match(preview.stdout, /^would copy 1,/, preview.stdout + preview.stderr);
  const undecided = ringleaf('move-to', 'Owners', 'notes', 'Pay.md');
  assert.equal(undecided.status, 1);
  assert.match(undecided.stderr, /--erase true.*gone from both teams.*--erase false/);
  const body = JSON.stringify({ team: 'Owners', bucket: 'notes', keys: ['Pay.md'], move: true });
  assert.equal((await anna.ask('POST', '/v1/team-copies', { body })).status, 400);
  const moved = ringleaf('move-to', 'Owners', 'notes', 'Pay.md', '--erase', 'true');
  assert.match(moved.stdout, /^done: copied 1, there already 0, deleted here 1, erased here 1,/);
  assert.deepEqual([moved.stderr, (await anna.ask('GET', '/v1/trash')).json().items], ['', 0]);
  await soon(async () => assert.equal((await ben.ask('GET', '/v1/buckets/notes/keys/Pay.md')).text, 'Raises'));
  assert.equal((await anna.ask('GET', '/v1/buckets/notes/keys/Pay.md')).status, 404);
  const unknown = ringleaf('--team', 'Nobody', 'status');
  assert.equal(unknown.status, 1);
  assert.match(unknown.stderr, /no team "Nobody"; this device has "Office" \(first\), "Owners"/);

  await ben.kill();
  assert.equal(ringleaf('put', 'notes', 'Late.md', 'x', '--fallback', '--team=Owners').status, 0);
  const { teams, isSafe } = (await anna.ask('GET', '/v1/teams')).json() as TeamList;
  assert.deepEqual([isSafe, ...teams.map(({ closing }) => closing?.isSafe)], [false, true, false]);

  await anna.kill();
  await assert.rejects(startMember(join(dir, 'anna'), 'anna', ['--team', 'Nobody']), /exited with 1 .*no team/s);
  anna = await startMember(join(dir, 'anna'), 'anna', ['--team', 'Owners']);
  assert.equal(anna.teamId, ben.teamId);
  assert.match(ringleaf('copies').stdout, /move +notes +Owners +done/);
});

// @needs namespaces
test('a further team joins a neighbour by six words', TIMEOUT, async (t) => {
  await provideNamespaces();
  const lab = new NamespaceLab(['m1', 'm2'].map((name) => ({ name, subnet: 0 })));
  t.after(() => lab.destroy());
  const start = async (name: string, team: string) => {
    const args = ['--no-dht', '--create-team', team, '--partitions', '8'];
    const member = await startMemberIn(lab.prefix(name), join(dir, name), name, args);
    t.after(() => member.kill());
    return member;
  };
  const [host, guest] = [await start('m1', 'Owners'), await start('m2', 'Office')];
  const { dataDir } = (await guest.ask('POST', '/v1/teams', { body: '{}' })).json();
  const further: Asked = { ask: (method, path, options) => ask(join(dataDir, 'ringleaf.sock'), method, path, options) };
  await host.ask('PUT', '/v1/door', { body: '{}' });
  await soon(async () => assert.equal((await further.ask('GET', '/v1/neighbours')).json().neighbours.length, 1));
  const { words } = (
    await further.ask('POST', `/v1/neighbours/${host.memberId}/ask`, { body: '{"confirms":false}' })
  ).json().asked;
  await soon(async () => assert.deepEqual((await host.ask('GET', '/v1/door')).json().asking?.words, words));
  const { memberId: member } = (await host.ask('GET', '/v1/door')).json().asking;
  await host.ask('POST', '/v1/door/answer', { body: JSON.stringify({ member, isWelcome: true }) });
  await allSeeAll([host, further]);
  const { teams } = (await guest.ask('GET', '/v1/teams')).json() as TeamList;
  assert.deepEqual(
    teams.map(({ name }) => name),
    ['Office', 'Owners'],
  );
});
