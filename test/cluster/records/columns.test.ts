// @tier full
/** Tests columns and views on real members, over HTTP and from the command line. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import {
  LAUNCHER,
  removeDir,
  samePlace,
  soon,
  startMember,
  startTeam,
  temporaryDir,
  type RunningMember,
} from '../harness/member-harness.ts';
import { allSeeAll, answered } from '../harness/team-steps.ts';

const COLUMNS = '/v1/buckets/stock/columns';
const STORED = '/v1/buckets/.ringleaf-columns/keys/stock';
const NAME = { field: 'name', label: 'name', kind: 'text' };
const PLACE = { field: 'place', label: 'Place', kind: 'choice', choices: ['Shed'], colour: { of: 'a program' } };

let dir = '';
let members: RunningMember[] = [];

before(async () => {
  dir = await temporaryDir();
  members = await startTeam(dir, 2);
}, TIMEOUT);

after(async () => {
  await Promise.all(members.map((member) => member.kill()));
  await removeDir(dir);
});

const at = (index: number): RunningMember => members[index] ?? assert.fail();
const columnsAt = async (index: number) => (await answered(() => at(index).ask('GET', COLUMNS))).json().columns;

async function put(index: number, columns: readonly object[]): Promise<unknown> {
  const answer = await answered(() => at(index).ask('PUT', COLUMNS, { body: JSON.stringify({ columns }) }));
  assert.equal(answer.status, 200);
  return answer.json().columns;
}

async function restart(index: number): Promise<void> {
  members[index] = await startMember(at(index).dataDir, `m${index + 1}`, samePlace(at(index)));
}

function ringleaf(input: string | Buffer, ...words: readonly string[]) {
  return spawnSync(process.execPath, [LAUNCHER, ...words, '--data-dir', at(0).dataDir], { input, encoding: 'utf8' });
}

test('HTTP and the command line replace and list columns and views', TIMEOUT, async () => {
  assert.deepEqual(await columnsAt(0), []);
  assert.deepEqual(await put(0, [{ field: 'name', kind: 'text' }, PLACE]), [NAME, PLACE]);
  assert.deepEqual(await columnsAt(1), [NAME, PLACE]);
  assert.match(ringleaf('', 'columns', 'stock').stdout, /^place +Place +choice +choices=\["Shed"\]/m);
  const fromPowerShell = Buffer.from('\uFEFF[{"name": "Größe", "groupBy": "place"}]', 'utf16le');
  const views = [{ id: 'Größe', name: 'Größe', layout: 'table', groupBy: 'place' }];
  assert.deepEqual(JSON.parse(ringleaf(fromPowerShell, 'views', 'stock', '-', '--json').stdout), { views });
  assert.deepEqual((await at(1).ask('GET', '/v1/buckets/stock/views')).json(), { views });
  const ansi = ringleaf(Buffer.from('[{"name": "Größe"}]', 'latin1'), 'views', 'stock', '-');
  assert.deepEqual([ansi.status, /not UTF-8, but may be windows-1252/.test(ansi.stderr)], [1, true]);
  const refused = ringleaf('[{"field": "a", "kind": "colour"}]', 'columns', 'stock', '-');
  assert.deepEqual([refused.status, /columns\.0\.kind/.test(refused.stderr)], [1, true]);
});

test('lists omit the bucket of the schemas', TIMEOUT, async () => {
  for (const path of ['/v1/buckets', '/v1/search?q=place', '/v1/activity'])
    assert.doesNotMatch(JSON.stringify((await at(0).ask('GET', path)).json()), /ringleaf-columns|NOT_FOUND/, path);
});

test('changes made apart meet at a third member, and then merge everywhere', TIMEOUT, async () => {
  const { invite } = (await at(0).ask('POST', '/v1/invites')).json();
  members.push(await startMember(join(dir, 'm3'), 'm3', ['--join', invite]));
  await allSeeAll(members);
  await at(1).stop();
  await put(0, [{ ...PLACE, choices: ['Shed', 'Van'] }, NAME]);
  await at(0).stop();
  await at(2).stop();
  await restart(1);
  const price = { field: 'price', label: 'Price', kind: 'money', currency: 'EUR' };
  await put(1, [{ ...NAME, label: 'Name' }, { ...PLACE, choices: ['Attic', 'Shed'] }, price]);
  await restart(2);
  // Each choice keeps the colour that its author saw.
  const choiceColours = Object.entries({ Attic: 2, Shed: 1, Van: 2 }).map(([choice, colour]) => ({ choice, colour }));
  const merged = [{ ...PLACE, choices: ['Attic', 'Shed', 'Van'], choiceColours }, { ...NAME, label: 'Name' }, price];
  await soon(async () => assert.deepEqual(await columnsAt(1), merged));
  await restart(0);
  await soon(async () => {
    assert.deepEqual(await columnsAt(0), merged);
    assert.equal((await at(2).ask('GET', `${STORED}?r=all`)).status, 200, 'no sibling is left');
  });
  assert.notEqual((await at(2).ask('GET', '/v1/buckets/.ringleaf-columns')).json().merging, 'auto');
});

test('the command line takes a bucket name first, and then an unambiguous title', TIMEOUT, async (t) => {
  const [ada = assert.fail()] = await startTeam(join(dir, 'titles'), 1);
  t.after(() => ada.kill());
  const cli = (...words: readonly string[]) =>
    spawnSync(process.execPath, [LAUNCHER, '--data-dir', ada.dataDir, ...words], { encoding: 'utf8' });
  for (const bucket of ['one', 'two'])
    await answered(() => ada.ask('PUT', `/v1/buckets/${bucket}/keys/k`, { body: `in ${bucket}` }));
  assert.equal(cli('title', 'one', 'First').stdout, 'First\n');
  assert.deepEqual((await ada.ask('GET', '/v1/buckets/one/title')).json(), { bucket: 'one', title: 'First' });
  assert.match(cli('ls').stdout, /\none +First\n/);
  await soon(async () => assert.match(cli('titles', '--bucket', 'First').stdout, /\none +k /));
  assert.equal(cli('title', 'First', 'two').status, 0);
  const named = cli('get', 'two', 'k');
  assert.deepEqual([named.stdout.trim(), /also the title of "one"/.test(named.stderr)], ['in two', true]);
  for (const bucket of ['one', 'two'])
    await ada.ask('PUT', `/v1/buckets/${bucket}/title`, { body: '{"title":"Both"}' });
  const ambiguous = cli('put', 'Both', 'k', 'text');
  assert.deepEqual([ambiguous.status, /title of "one", "two"/.test(ambiguous.stderr)], [1, true]);
});
