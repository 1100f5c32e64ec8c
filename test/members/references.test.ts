/** Links, exports and labels keep leading to their records. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { test, type TestContext } from 'node:test';
import { exportTable, withoutKeys, writeTable } from '../../main/exchange/sheets/index.ts';
import { TIMEOUT } from '../patience.ts';
import { folderWith } from '../unit/main/exchange/imports/folders.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const bucket = 'shop';
const WAIT_MS = 90_000;

async function save(device: Device, key: string, value = key): Promise<void> {
  const { context } = await device.call('get', { bucket, key, r: 'one' });
  const seen = context !== '' && { context };
  const contentType = key.endsWith('.md') ? 'text/markdown' : 'application/json';
  await device.call('put', { bucket, key, value, encoding: 'utf8', contentType, ...seen, fallback: true });
}

const move = (device: Device, from: string, to: string) =>
  device.call('move', { from: { bucket, key: from }, to: { bucket, key: to } });
const keysOf = async (device: Device) => (await device.call('keys', { bucket })).keys.map(({ key }) => key);
const textOf = async (device: Device, key: string) =>
  (await device.call('get', { bucket, key })).siblings.map(({ value }) => value).join('|');

async function finish(device: Device, { id }: { readonly id: string }): Promise<{ readonly id: string }> {
  const { error, failures } = await device.call('awaitJob', { id });
  assert.deepEqual([error, failures], [undefined, []]);
  return { id };
}

async function importFiles(device: Device, dir: string, into = bucket) {
  const { id } = await device.call('openFileImport', { bucket: into, paths: [dir] });
  return finish(device, await device.call('runFileImport', { id }));
}

async function send(from: Device, to: Device, key: string) {
  return finish(
    from,
    await from.call('startTeamCopy', { team: to.name, bucket, keys: [key], move: true, erase: false }),
  );
}

async function otherTeam(team: VirtualTeam): Promise<Device> {
  const device = await team.add('home');
  await device.call('createTeam', { name: 'home', partitions: 16 });
  return device;
}

async function withNotes(t: TestContext) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('beginBucket', { bucket });
  await save(ada, 'Draft.md');
  await save(ada, 'Index.md', 'a\n\nb\n');
  await team.pass(10_000);
  const becomes = (key: string, text: string) =>
    team.until(async () => assert.equal(await textOf(ada, key), text), WAIT_MS);
  return { team, ada, ben, becomes };
}

test('a late link is rewritten, also after a restart and a move of its own note', TIMEOUT, async (t) => {
  const { team, ada, ben, becomes } = await withNotes(t);
  await team.separate([ada], [ben]);
  await move(ada, 'Draft.md', 'Roof.md');
  await move(ada, 'Index.md', 'List.md');
  await save(ben, 'Index.md', '[[Draft#Costs|costs]] [x](Draft.md)');
  await team.pass(5_000);
  await ben.stop();
  await ben.start();
  await team.heal();
  await becomes('List.md', '[[Roof#Costs|costs]] [x](Roof.md)');
});

// @tier ci, portable
test('a late link follows a note that was moved and then deleted', TIMEOUT, async (t) => {
  const { team, ada, ben, becomes } = await withNotes(t);
  await team.separate([ada], [ben]);
  await move(ada, 'Draft.md', 'Roof.md');
  await ada.call('deleteRecord', { bucket, key: 'Roof.md' });
  await save(ben, 'Index.md', '[[Draft]]');
  await team.heal();
  await becomes('Index.md', '[[Roof]]');
});

// @tier ci, portable
test('each link to a reused title means the note that its writer saw', TIMEOUT, async (t) => {
  const { team, ada, ben, becomes } = await withNotes(t);
  await team.separate([ada], [ben]);
  await move(ada, 'Draft.md', 'Roof.md');
  await save(ada, 'Draft.md', 'another');
  await save(ada, 'Index.md', 'a [[Draft]]\n\nb\n');
  await save(ben, 'Index.md', 'a\n\nb [[Draft]]\n');
  await team.heal();
  await becomes('Index.md', 'a [[Draft]]\n\nb [[Roof]]\n');
});

// @tier ci, portable
test('a link that somebody points back at its old title stays', TIMEOUT, async (t) => {
  const { team, ada, ben, becomes } = await withNotes(t);
  await save(ben, 'Index.md', '[[Draft]]');
  await team.pass(5_000);
  await team.separate([ada], [ben]);
  await move(ada, 'Draft.md', 'Roof.md');
  await save(ada, 'Draft.md', 'another');
  await save(ada, 'Index.md', '[[Draft]]');
  await save(ben, 'Late.md', '[[Draft]]');
  await team.heal();
  await becomes('Late.md', '[[Roof]]');
  await team.pass(20_000);
  assert.equal(await textOf(ada, 'Index.md'), '[[Draft]]');
});

// @tier ci
test('an export finds its renamed and deleted records', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  for (const key of ['A.json', 'B.json', 'E.json']) await save(ada, key, '{"n":1}');
  const label = await ada.call('recordIds', { bucket, keys: ['E.json'] });
  const dir = join(team.dir, 'export');
  await finish(ada, await ada.call('startFolderExport', { dir, bucket }));
  await move(ada, 'A.json', 'C.json');
  await move(ada, 'B.json', 'D.json');
  await save(ada, 'C.json', '{"n":2}');
  await save(ada, 'B.json', '{"n":3}');
  await save(ada, 'E.json', '{"n":5}');
  await ada.call('deleteRecord', { bucket, key: 'E.json' });
  writeFileSync(join(dir, 'B.json'), '{"n":4}');
  await importFiles(ada, dir);
  await importFiles(ada, dir, 'copy');
  assert.deepEqual(await keysOf(ada), ['B.json', 'C.json', 'D.json', 'E.json']);
  assert.deepEqual(await ada.call('recordIds', { bucket, keys: ['E.json'] }), label);
  for (const [key, n] of Object.entries({ B: 3, C: 2, D: 4 }))
    assert.equal(await textOf(ada, `${key}.json`), `{"n":${n}}`);
  assert.equal((await ada.call('keys', { bucket: 'copy' })).keys.length, 3);
});

test('an exported row finds its renamed record, and another row takes a free title', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  for (const key of ['A', 'B']) {
    await save(ada, key, '{"n":1}');
    await move(ada, key, `Old ${key}`);
  }
  const { id } = await ada.call('openSheetImport', { name: 'a.csv', bucket, dryRun: false, overwrites: true });
  await ada.call('uploadSheet', { id, bytes: btoa('key,n\nA,1\nB,7'), isLast: true });
  await finish(ada, { id });
  assert.deepEqual(await keysOf(ada), ['B', 'Old A', 'Old B']);
});

// @tier ci
test('an import finds a record that was undeleted after its undo', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  const dir = folderWith(t, { 'A.md': 'text' });
  const job = await importFiles(ada, dir);
  await move(ada, 'A.md', 'B.md');
  await finish(ada, await ada.call('undoJob', job));
  await save(ada, 'B.md', 'text');
  await importFiles(ada, dir);
  assert.deepEqual(await keysOf(ada), ['B.md']);
});

// @tier ci, portable
test('records that return from another team keep their labels, comments and links', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const home = await otherTeam(team);
  await ada.call('beginBucket', { bucket });
  for (const key of ['Drill', 'Saw']) await save(ada, key, '{"n":1}');
  await save(ada, 'Index.md', '[[Drill]] [[Saw]]');
  const { record } = await ada.call('addComment', { bucket, key: 'Drill', text: 'blunt' });
  for (const key of ['Drill', 'Saw']) {
    await send(ada, home, key);
    await move(home, key, `My ${key}`);
  }
  assert.equal((await home.call('job', await send(home, ada, 'My Drill'))).linksIncomplete, undefined);
  const lag = t.mock.method(ada.member.backend.activeSession.search.linkIndex(), 'catchUp', async () => false);
  assert.equal((await home.call('job', await send(home, ada, 'My Saw'))).linksIncomplete, true);
  lag.mock.restore();
  await ada.call('emptyTrash', {});
  await team.pass(60_000);
  assert.deepEqual((await ada.call('resolveIds', { ids: [record] })).records, [{ bucket, key: 'My Drill' }]);
  assert.equal((await ada.call('comments', { bucket, key: 'My Drill' })).comments.length, 1);
  assert.equal(await textOf(ada, 'Index.md'), '[[My Drill]] [[My Saw]]');
});

// @tier ci, portable
test('a move to another team keeps links that the index does not have yet', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const home = await otherTeam(team);
  await ada.call('beginBucket', { bucket });
  await save(ada, 'Saw', '{"n":1}');
  await save(ada, 'Index.md', '[[Saw]]');
  const index = ada.member.backend.activeSession.search.linkIndex();
  const rebuild = [
    t.mock.method(index, 'catchUp', async () => false),
    t.mock.method(index, 'traceLookups', async () => ({ result: [], titles: [], mentions: [] })),
  ];
  await send(ada, home, 'Saw');
  for (const { mock } of rebuild) mock.restore();
  await move(home, 'Saw', 'My Saw');
  await send(home, ada, 'My Saw');
  await team.pass(60_000);
  assert.equal(await textOf(ada, 'Index.md'), '[[My Saw]]');
});

// @tier ci, portable
test('undoing both moves between teams keeps the label', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const home = await otherTeam(team);
  await ada.call('beginBucket', { bucket });
  await save(ada, 'Drill', '{"n":1}');
  const label = await ada.call('recordIds', { bucket, keys: ['Drill'] });
  const away = await send(ada, home, 'Drill');
  await move(home, 'Drill', 'Mine');
  await finish(home, await home.call('undoJob', await send(home, ada, 'Mine')));
  await finish(ada, await ada.call('undoJob', away));
  assert.deepEqual(await ada.call('recordIds', { bucket, keys: ['Drill'] }), label);
});

// @tier ci, portable
test('a move takes along the first comment of the team', TIMEOUT, async (t) => {
  const { team, ada, ben } = await withNotes(t);
  const home = await otherTeam(team);
  await ben.call('addComment', { bucket, key: 'Draft.md', text: 'first' });
  await send(ada, home, 'Draft.md');
  assert.equal((await home.call('comments', { bucket, key: 'Draft.md' })).comments.length, 1);
});

// @tier ci, portable
test('an export revives a record where it was deleted, but not from another team', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  for (const key of ['A.md', 'B.md', 'C.md']) await save(ada, key);
  const label = await ada.call('recordIds', { bucket, keys: ['A.md'] });
  const dir = join(team.dir, 'export');
  await finish(ada, await ada.call('startFolderExport', { dir, bucket }));
  await move(ada, 'A.md', 'X.md');
  for (const key of ['X.md', 'B.md']) await ada.call('deleteRecord', { bucket, key });
  await save(ada, 'B.md', 'another');
  await move(ada, 'B.md', 'Y.md');
  await send(ada, await otherTeam(team), 'C.md');
  const job = await importFiles(ada, dir);
  assert.deepEqual(await keysOf(ada), ['B.md', 'X.md', 'Y.md']);
  assert.deepEqual(await ada.call('recordIds', { bucket, keys: ['X.md'] }), label);
  await finish(ada, await ada.call('undoJob', job));
  assert.deepEqual(await keysOf(ada), ['Y.md']);
});

// @tier ci, portable
test('a link returns to its undeleted note after it has followed the successor', TIMEOUT, async (t) => {
  const { team, ada, ben, becomes } = await withNotes(t);
  await save(ben, 'Index.md', 'a [[Draft#Costs]]\n');
  await team.pass(5_000);
  const deletion = await finish(ada, await ada.call('startDeletion', { items: [{ bucket, key: 'Draft.md' }] }));
  await save(ada, 'Draft.md', 'another');
  await save(ada, 'Index.md', 'a [[Draft#Costs]]\nb [[Draft#Costs]]');
  await team.pass(5_000);
  await move(ada, 'Draft.md', 'Roof.md');
  await team.pass(10_000);
  await finish(ada, await ada.call('undoJob', deletion));
  await becomes('Index.md', 'a [[Draft#Costs]]\nb [[Roof#Costs]]');
  const settled = await ada.call('get', { bucket, key: 'Index.md' });
  await team.pass(30_000);
  assert.deepEqual((await ada.call('get', { bucket, key: 'Index.md' })).siblings, settled.siblings);
});

// @tier ci, portable
test('the links of an undeleted note follow the moves that it has missed', TIMEOUT, async (t) => {
  const { team, ada, becomes } = await withNotes(t);
  await save(ada, 'Index.md', '[[Draft]]');
  await team.pass(5_000);
  await ada.call('deleteRecord', { bucket, key: 'Index.md' });
  await move(ada, 'Draft.md', 'Roof.md');
  await team.pass(10_000);
  await ada.call('undelete', { bucket, key: 'Index.md' });
  await becomes('Index.md', '[[Roof]]');
});

test('an exported table without a key column finds its renamed row', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  for (const name of ['Drill', 'Saw']) await save(ada, name, JSON.stringify({ name, n: 1 }));
  const { rows } = await team.run(exportTable(ada.member.backend.activeSession.engine, bucket));
  const csv = await buffer(writeTable(await withoutKeys(rows), 'csv'));
  assert.doesNotMatch(csv.toString(), /key/);
  await move(ada, 'Drill', 'Old drill');
  await save(ada, 'Old drill', '{"name":"Old drill","n":1}');
  const { id } = await ada.call('openSheetImport', { name: 'a.csv', bucket, dryRun: false, overwrites: true });
  await ada.call('uploadSheet', { id, bytes: csv.toString('base64'), isLast: true });
  await finish(ada, { id });
  assert.deepEqual(await keysOf(ada), ['Old drill', 'Saw']);
  assert.match(await textOf(ada, 'Old drill'), /Old drill/);
});

// @tier ci
test('a record returns to its exported key if another file needs the key of its deletion', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  for (const key of ['A.md', 'B.md']) await save(ada, key);
  const dir = join(team.dir, 'export');
  await finish(ada, await ada.call('startFolderExport', { dir, bucket }));
  await ada.call('deleteRecord', { bucket, key: 'B.md' });
  await move(ada, 'A.md', 'B.md');
  const label = await ada.call('recordIds', { bucket, keys: ['B.md'] });
  await ada.call('deleteRecord', { bucket, key: 'B.md' });
  const job = await importFiles(ada, dir);
  assert.deepEqual([await textOf(ada, 'A.md'), await textOf(ada, 'B.md')], ['A.md', 'B.md']);
  assert.deepEqual((await ada.call('resolveIds', { ids: [label.ids[0]!] })).records, [{ bucket, key: 'A.md' }]);
  await team.pass(10_000);
  assert.deepEqual(await ada.call('recordIds', { bucket, keys: ['A.md'] }), label);
  assert.deepEqual((await ada.call('trashItems', { bucket })).items, []);
  await finish(ada, await ada.call('undoJob', job));
  assert.deepEqual(await keysOf(ada), []);
  assert.equal((await ada.call('trashItems', { bucket })).items.length, 2);
});

// @tier ci
test('an export spares the successor of a collected record', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  await ada.call('setBucket', { bucket, historyDays: 1 });
  await save(ada, 'A.md', 'old');
  const dir = join(team.dir, 'export');
  await finish(ada, await ada.call('startFolderExport', { dir, bucket }));
  await ada.call('deleteRecord', { bucket, key: 'A.md' });
  for (let day = 0; (await ada.call('get', { bucket, key: 'A.md' })).context !== ''; day += 1) {
    assert.ok(day < 60);
    team.clock.jump(24 * 3_600_000);
    await team.pass(5_000);
  }
  await save(ada, 'A.md', 'new');
  await importFiles(ada, dir);
  assert.equal(await textOf(ada, 'A.md'), 'new');

  // Release 0.4 wrote neither field, so its unchanged file is a conflict with the successor.
  const path = join(dir, '.ringleaf-export.json');
  const released: unknown = JSON.parse(readFileSync(path, 'utf8'), (field, value: unknown) =>
    field === 'team' || field === 'exported' ? undefined : value,
  );
  writeFileSync(path, JSON.stringify(released));
  await assert.rejects(importFiles(ada, dir), /KEY_EXISTS/);
  assert.equal(await textOf(ada, 'A.md'), 'new');
});
