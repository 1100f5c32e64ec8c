// @tier full: runs an earlier release, which needs the git history
// @needs history
/** Renamed choices, and reminders that read other columns, in one team with the real code of release b48c349a. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { provideRelease } from '../../provide/release.ts';
import { LAUNCHER, removeDir, type RunningMember, soon, startMember, temporaryDir } from '../harness/member-harness.ts';
import { allSeeAll, answered } from '../harness/team-steps.ts';

const TASKS = '/v1/buckets/tasks';
const dir = await temporaryDir();
const released = join(await provideRelease('b48c349a'), 'main/ringleaf.js');
const running: RunningMember[] = [];

after(async () => {
  await Promise.all(running.map((member) => member.kill()));
  await removeDir(dir);
});

async function send(member: RunningMember, method: string, path: string, body?: object) {
  const request = body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  return (await answered(() => member.ask(method, path, request))).json();
}

test('0.3 follows a renamed choice, and holds back the reminders that it would misread', async () => {
  const ada = await startMember(join(dir, 'ada'), 'ada', ['--create-team', 'Test', '--partitions', '8']);
  running.push(ada);
  const { invite } = await send(ada, 'POST', '/v1/invites', {});
  const old = await startMember(join(dir, 'old'), 'old', ['--join', invite], released);
  running.push(old);
  await allSeeAll(running);
  const state = { field: 'state', kind: 'choice', choices: ['Open', 'Dnoe'] };
  const word = { field: 'word', kind: 'formula', formula: 'state = "Dnoe"' };
  await send(old, 'PUT', `${TASKS}/columns`, { columns: [state, word, { field: 'months', kind: 'number' }] });
  await send(old, 'PUT', `${TASKS}/keys/a`, { state: 'Dnoe', months: 3, due: '2020-01-01' });

  const command = ['rename-choice', 'tasks', 'state', 'Dnoe', 'Done', '--data-dir', join(dir, 'ada')];
  const { stdout } = await promisify(execFile)(process.execPath, [LAUNCHER, ...command]);
  assert.match(stdout, /^done 1 of 1; job /);
  const { columns } = await send(old, 'GET', `${TASKS}/columns`);
  assert.deepEqual([columns[0].choices, columns[1].formula], [['Open', 'Done'], 'state = "Done"']);
  assert.equal((await send(old, 'GET', `${TASKS}/keys/a`)).state, 'Done');

  const repeat = { every: 12, unit: 'month', field: 'months' };
  const when = { field: 'state', values: ['Done'], not: true };
  const declare = (member: RunningMember, reminder: object) =>
    send(member, 'PUT', `${TASKS}/columns`, { columns: [...columns, { field: 'due', kind: 'date', reminder }] });
  for (const reminder of [{ repeat }, { when }]) assert.equal((await declare(ada, reminder)).code, 'NEEDS_UPDATE');

  // 0.3 keeps what it does not know, but ignores the condition and the row's interval.
  await declare(old, { repeat, when });
  const kept = (await send(ada, 'GET', `${TASKS}/columns`)).columns;
  assert.deepEqual([kept[0].formerChoices, kept[3].reminder], [[{ name: 'Dnoe', choice: 'Done' }], { repeat, when }]);
  await soon(async () => assert.equal((await send(old, 'GET', '/v1/due')).total, 1));
  const done = await send(old, 'POST', `${TASKS}/keys/a/done`, { field: 'due', date: '2020-01-01' });
  assert.equal(done.date, '2021-01-01');
});
