/** Titles of top-level folders among whole members. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { TITLES_MAX } from '../../main/data/folders/titles.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';
import { TITLES_BUCKET } from '../../main/base/formats/internal-buckets.ts';

const bucket = 'Stock';

async function write(device: Device, folder: string, key: string, value = key, contentType = 'text/markdown') {
  await device.call('beginBucket', { bucket: folder });
  await device.call('put', { bucket: folder, key, value, encoding: 'utf8', contentType, w: 'any' });
}

const rename = (device: Device, folder: string, title: string) =>
  device.call('setFolderTitle', { bucket: folder, title });
const claim = async (device: Device, title: string) => (await device.call('claimFolder', { title })).bucket;
const keysIn = async (device: Device, folder: string) =>
  (await device.call('keys', { bucket: folder })).keys.map(({ key }) => key);
const targetsOf = async (device: Device, key: string) =>
  (await device.call('links', { bucket: 'Desk', key })).links.map(({ to }) => to && `${to.bucket}/${to.key}`);

async function deleteFolder(device: Device, folder: string): Promise<void> {
  const { id } = await device.call('startDeletion', { items: [{ bucket: folder, key: '', folder: true }] });
  await device.call('awaitJob', { id });
}

test('a rename is one write, and keeps mirror, limit and settings', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const dir = join(team.dir, 'mirror');
  await write(ada, bucket, 'Drill.md');
  await ada.call('limitFiles', { bucket, bytesMax: 5_000_000 });
  await ada.call('startMirror', { bucket, dir });
  ada.events.length = 0;
  await rename(ada, bucket, 'Tools');
  assert.deepEqual(
    ada.events.filter(({ type }) => ['put', 'delete', 'title'].includes(type)),
    [{ type: 'title', bucket }],
  );
  assert.deepEqual(await ada.call('buckets', {}), { buckets: [bucket], titles: { Stock: 'Tools' } });
  await ada.call('setBucket', { bucket, historyVersions: 77 });
  await ada.call('startMirror', { bucket, dir });
  assert.ok(readdirSync(dir).includes('Drill.md'));
  assert.equal((await ada.call('folderFiles', { bucket })).bytesMax, 5_000_000);
  await rename(ada, bucket, bucket);
  assert.deepEqual(await ada.call('folderTitle', { bucket }), { bucket, title: bucket });
  assert.equal((await ada.call('getBucket', { bucket })).historyVersions, 77);
});

test('a team’s first title is readable at its last event, also after a time offline', TIMEOUT, async (t) => {
  for (const isApart of [false, true]) {
    const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
    let shown: unknown;
    const { dispatch } = ben.member;
    dispatch.onEvent(({ type }) => {
      if (type === 'title') void dispatch.call('folderTitles', {}).then(({ folders }) => (shown = folders[0]?.title));
    });
    if (isApart) await team.separate([ada], [ben]);
    await rename(ada, bucket, 'Tools');
    if (isApart) await team.heal();
    await team.until(() => assert.equal(shown, 'Tools'), isApart ? 60_000 : 500);
  }
});

test('what a teammate adds and deletes apart belongs to the renamed folder', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  for (const key of ['kept', 'junk']) await write(ada, bucket, key);
  await team.pass(5_000);
  await team.separate([ada], [ben]);
  const startMs = team.clock.nowMs();
  await rename(ada, bucket, 'Tools');
  assert.ok(team.clock.nowMs() - startMs < 1_000, `an offline rename took ${team.clock.nowMs() - startMs} ms`);
  await ben.call('setColumns', { bucket, columns: [{ field: 'check', label: 'Check', kind: 'date', reminder: {} }] });
  await write(ben, bucket, 'ladder', JSON.stringify({ check: (await ben.call('due', {})).today }), 'application/json');
  await write(ben, bucket, 'ladder.png', 'pixels', 'image/png');
  await ben.call('deleteRecord', { bucket, key: 'junk' });
  await team.heal();
  await team.until(async () => {
    for (const device of [ada, ben]) {
      assert.deepEqual(await keysIn(device, await claim(device, 'Tools')), ['kept', 'ladder', 'ladder.png']);
      assert.deepEqual(
        (await device.call('due', {})).items.map(({ key }) => key),
        ['ladder'],
      );
    }
  });
});

// @tier ci
test('folders that are renamed apart neither split nor merge', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  for (const folder of [bucket, 'a', 'b']) await write(ada, folder, 'Drill');
  await write(ada, 'Desk', 'list', '[[/Stock/Drill]] [[/Tools/Drill]] [x](/Gear/Drill)');
  await team.pass(5_000);
  await team.separate([ada], [ben]);
  await rename(ada, bucket, 'Tools');
  await rename(ada, 'a', 'Same');
  await team.pass(10);
  await rename(ben, bucket, 'Gear');
  await rename(ben, 'b', 'Same');
  await team.heal();
  await team.until(async () => {
    for (const device of [ada, ben]) {
      assert.deepEqual((await device.call('buckets', {})).titles, { Stock: 'Gear', a: 'Same', b: 'Same' });
      assert.deepEqual(await targetsOf(device, 'list'), Array(3).fill('Stock/Drill'));
      assert.deepEqual((await device.call('findFolder', { title: 'Same' })).existing, ['a', 'b']);
      assert.equal((await device.call('get', { bucket: TITLES_BUCKET, key: bucket })).siblings.length, 1);
    }
  }, 120_000);
});

test('a deleted note returns to its renamed folder, with working links', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await rename(ada, 'Desk', 'Office');
  await write(ada, 'Desk', 'plan');
  for (const key of ['one', 'two']) await write(ada, 'Desk', key, '[[/Office/plan]]');
  await team.pass(2_000);
  const at = new Date(team.clock.wallMs()).toISOString();
  await team.pass(2_000);
  for (const key of ['one', 'two']) await ada.call('deleteRecord', { bucket: 'Desk', key });
  await rename(ada, 'Desk', 'Study');
  await ada.call('undelete', { bucket: 'Desk', key: 'one' });
  await ada.call('restoreBucket', { bucket: 'Desk', at });
  assert.deepEqual(await ada.call('buckets', {}), { buckets: ['Desk'], titles: { Desk: 'Study' } });
  for (const key of ['one', 'two']) assert.deepEqual(await targetsOf(ada, key), ['Desk/plan']);
});

test('a link by title follows a move, and stays when the title is reused', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await write(ada, bucket, 'Drill');
  await rename(ada, bucket, 'Tools');
  await write(ada, 'Desk', 'list', '[[/Tools/Drill]] [[/Tools/Saw]]');
  await rename(ada, bucket, 'Old tools');
  for (const key of ['Drill', 'Saw']) await write(ada, await claim(ada, 'Tools'), key);
  assert.deepEqual(await targetsOf(ada, 'list'), ['Stock/Drill', 'Tools~2/Saw']);
  assert.deepEqual((await ada.call('links', { bucket, key: 'Drill' })).backlinks, [{ bucket: 'Desk', key: 'list' }]);
  await ada.call('move', { from: { bucket, key: 'Drill' }, to: { bucket, key: 'Auger' } });
  const { siblings } = await ada.call('get', { bucket: 'Desk', key: 'list' });
  assert.equal(siblings[0]?.value, '[[/Old tools/Auger]] [[/Tools/Saw]]');
});

test('two people who reuse a deleted name apart get one folder without the old columns', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await write(ada, bucket, 'old', '{}', 'application/json');
  await ada.call('setColumns', {
    bucket,
    columns: [{ field: 'total', label: 'total', kind: 'formula', formula: '1' }],
  });
  await deleteFolder(ada, bucket);
  await team.separate([ada], [ben]);
  const fresh = await claim(ada, bucket);
  const { id } = await ada.call('openSheetImport', { name: 'a.csv', bucket: fresh, key: 'key', dryRun: false });
  await ada.call('uploadSheet', { id, bytes: btoa('key,total\nsaw,5'), isLast: true });
  await team.until(async () => assert.equal((await ada.call('job', { id })).state, 'done'));
  await rename(ada, fresh, 'Renamed');
  await team.pass(10);
  await write(ben, await claim(ben, bucket), 'note');
  await team.heal();
  await team.until(async () => {
    assert.deepEqual(await keysIn(ben, 'Stock~2'), ['note', 'saw']);
    assert.equal((await ben.call('folderTitle', { bucket: fresh })).title, 'Renamed');
  });
  assert.equal(JSON.parse((await ben.call('get', { bucket: fresh, key: 'saw' })).siblings[0]?.value ?? '').total, 5);
});

// @tier ci
test('only a name that was used before gets a generation', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  const long = 'ü'.repeat(64);
  for (const folder of ['live', 'retitled', 'moved', long]) await write(ada, folder, 'k');
  await rename(ada, 'retitled', 'other');
  await ada.call('move', { from: { bucket: 'moved', key: '' }, to: { bucket: 'there', key: '' }, folder: true });
  await deleteFolder(ada, long);
  for (const isKept of [true, false]) await ada.call('keepFolder', { bucket: 'removed', isKept });
  await ada.call('setBucket', { bucket: 'prepared', n: 2 });
  const claimed: string[] = [];
  for (const title of ['new', 'live', 'prepared', 'other', 'retitled', 'moved', 'moved', 'removed'])
    claimed.push(await claim(ada, title));
  assert.deepEqual(claimed, ['new', 'live', 'prepared', 'retitled', 'retitled~2', 'moved~2', 'moved~2', 'removed~2']);
  await ada.call('keepFolder', { bucket: await claim(ada, long), isKept: true });
  assert.equal((await ada.call('findFolder', { title: long })).existing.length, 1);
  await write(ada, 'moved~2', 'k');
  await deleteFolder(ada, 'moved~2');
  assert.equal(await claim(ada, 'moved'), 'moved~3');
});

// @tier ci
test('titles are validated, and only the newest are remembered', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  for (const title of ['', ' ', 'a\nb', 'x'.repeat(129), '.ringleaf-x'])
    await assert.rejects(rename(ada, bucket, title), { code: 'BAD_REQUEST' });
  for (let at = 0; at <= TITLES_MAX; at += 1) await rename(ada, bucket, String(at));
  const [folder] = (await ada.call('folderTitles', {})).folders;
  assert.deepEqual([folder?.title, folder?.formerTitles.at(-1)], [String(TITLES_MAX), '1']);
});

// @tier ci
test('an export shows titles, and comes back unchanged', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await write(ada, bucket, 'Drill.md');
  await write(ada, 'Desk', 'list.md', '[[/Gear/Drill]]');
  for (const title of ['Gear', 'Tools']) await rename(ada, bucket, title);
  const dir = join(team.dir, 'export');
  await ada.call('awaitJob', { id: (await ada.call('startFolderExport', { dir })).id });
  assert.deepEqual(readdirSync(join(dir, 'Tools')), ['Drill.md']);
  assert.equal(readFileSync(join(dir, 'Desk', 'list.md'), 'utf8'), '[[Drill]]');
  const eve = await team.add('eve');
  await eve.call('createTeam', { name: 'Other', partitions: 16 });
  for (const [device, written] of [
    [ada, 0],
    [eve, 2],
  ] as const) {
    const { id } = await device.call('startFileImport', { bucket: 'rest', paths: [dir] });
    await team.until(
      async () =>
        assert.partialDeepStrictEqual(await device.call('awaitFileImport', { id }), { state: 'done', written }),
      10_000,
    );
    assert.deepEqual((await device.call('folderTitles', {})).folders, [
      { bucket, title: 'Tools', formerTitles: ['Gear'] },
    ]);
    assert.deepEqual(await targetsOf(device, 'list.md'), ['Stock/Drill.md']);
  }
});
