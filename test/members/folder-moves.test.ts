/** Moves of prefixes among whole members. */
import assert from 'node:assert/strict';
import { readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { test, type TestContext } from 'node:test';
import type { ColumnSpec, KeyName } from '../../main/contract/index.ts';
import { FolderMoves } from '../../main/data/folder-moves/folder-moves.ts';
import type { ExportLine } from '../../main/exchange/backup/backup-line.ts';
import { exportLines } from '../../main/exchange/backup/transfer-export.ts';
import { TeamLevel } from '../../main/team/level.ts';
import { difference, withoutMarks } from '../../p2p/index.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';
import { replaceVersions } from '../../main/data/moves/proofs/replace.ts';

const PRICE: ColumnSpec = { field: 'price', label: 'Price', kind: 'money', currency: 'EUR' };
const DUE: ColumnSpec = { field: 'due', label: 'Due', kind: 'date', reminder: { daysBefore: 1 } };
const MAKER: ColumnSpec = { field: 'maker', label: 'Maker', kind: 'link', folder: 'makers' };

/** A path is a bucket, a slash and a key. */
function at(path: string): KeyName {
  return { bucket: path.slice(0, path.indexOf('/')), key: path.slice(path.indexOf('/') + 1) };
}

const read = (device: Device, path: string) => device.call('get', { ...at(path), r: 'one' });
const remove = (device: Device, path: string) => device.call('deleteRecord', at(path));
const move = (device: Device, from: string, to: string) =>
  device.call('move', { from: at(from), to: at(to), folder: from.endsWith('/') });
const columnsOf = async (device: Device, path: string) =>
  (await device.call('schema', { bucket: at(path).bucket })).columns;
const undo = async (device: Device, id: string) =>
  device.call('awaitJob', { id: (await device.call('undoJob', { id })).id });

async function deleteInJob(device: Device, path: string) {
  const { id } = await device.call('startDeletion', { items: [{ ...at(path), folder: path.endsWith('/') }] });
  return device.call('awaitJob', { id });
}

function declare(device: Device, path: string, ...columns: ColumnSpec[]) {
  const changes = columns.map(({ field, ...set }) => ({ column: field, set }));
  return device.call('changeSchema', { bucket: at(path).bucket, changes });
}

async function save(device: Device, values: Record<string, string>): Promise<void> {
  for (const [path, value] of Object.entries(values)) {
    const { context } = await read(device, path);
    const contentType = path.endsWith('.png')
      ? 'image/png'
      : value.startsWith('{')
        ? 'application/json'
        : 'text/markdown';
    await device.call('put', {
      ...at(path),
      value,
      encoding: 'utf8',
      contentType,
      fallback: true,
      ...(context !== '' && { context }),
    });
  }
}

async function contentsOf(device: Device): Promise<Record<string, string>> {
  const contents: Record<string, string> = {};
  for (const bucket of ['a', 'b', 'c', 'home'])
    for (const { key } of (await device.call('keys', { bucket })).keys) {
      const { siblings, otherTitle } = await read(device, `${bucket}/${key}`);
      assert.equal(otherTitle, undefined);
      contents[`${bucket}/${key}`] = siblings
        .map(({ value, encoding }) => Buffer.from(value ?? '', encoding).toString())
        .join(' | ');
    }
  return contents;
}

async function setUp(t: TestContext, values: Record<string, string>) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben'], { partitions: 4 });
  for (const bucket of new Set(Object.keys(values).map((path) => at(path).bucket)))
    await ada.call('beginBucket', { bucket });
  await save(ada, values);
  await team.pass(2_000);
  /** Heals the team, and waits until every device has one of these contents, also after the turn of each to forward. */
  async function expect(...allowed: Record<string, string>[]): Promise<void> {
    await team.heal();
    const check = async (): Promise<void> => {
      await team.pass(10_000);
      for (const device of team.devices) {
        const contents = await contentsOf(device);
        assert.deepEqual(
          contents,
          allowed.find((one) => Object.keys(one).every((path) => path in contents)) ?? allowed[0],
        );
        assert.deepEqual(device.errors, []);
      }
    };
    await team.until(check, 180_000);
    await check();
  }
  return { team, ada, ben, expect, separate: () => team.separate([ada], [ben]) };
}

const KINDS: readonly { kind: string; old: string; now: string; rival: string; others: Record<string, string> }[] = [
  { kind: 'a renamed subfolder', old: 'a/Old/', now: 'a/New/', rival: 'a/Other/', others: {} },
  { kind: 'a renamed bucket', old: 'a/', now: 'b/', rival: 'c/', others: {} },
  { kind: 'a joined bucket', old: 'a/', now: 'b/', rival: 'c/', others: { 'b/own': 'b', 'c/own': 'c' } },
];

for (const { kind, old, now, rival, others } of KINDS) {
  // @tier ci, portable
  test(`additions and deletions made apart follow ${kind}`, TIMEOUT, async (t) => {
    const { ada, ben, expect, separate } = await setUp(t, {
      ...others,
      [`${old}kept`]: 'k',
      [`${old}gone`]: 'g',
      'home/index': '',
    });
    await declare(ada, old, PRICE);
    await separate();
    const late = (folder: string) => ({
      [`${folder}row`]: '{"due":"2020-01-01"}',
      [`${folder}saw.png`]: 'picture',
      [`${folder}note`]: `![](saw.png) [[/${folder}kept]]`,
      'home/index': `[[/${folder}kept]] [[/${folder}note]]`,
    });
    await move(ada, old, now);
    await save(ben, late(old));
    await declare(ben, old, DUE, MAKER);
    await remove(ben, `${old}gone`);
    await expect({ ...others, [`${now}kept`]: 'k', ...late(now) });
    assert.deepEqual(new Set(await columnsOf(ada, now)), new Set([PRICE, DUE, MAKER]));
    assert.deepEqual((await read(ada, `${old}row`)).movedTo, at(`${now}row`));
    assert.deepEqual(
      (await ada.call('due', { for: 'all' })).items.map(({ bucket, key }) => ({ bucket, key })),
      [at(`${now}row`)],
    );
  });

  // @tier full
  test(`rival moves of ${kind} have one winner`, TIMEOUT, async (t) => {
    const notes = (folder: string) => ({
      ...others,
      ...Object.fromEntries([0, 1, 2, 3, 4, 5].map((n) => [`${folder}n${n}`, `[[/${folder}n${(n + 1) % 6}]]`])),
      'home/index': `[[/${folder}n0]] [[/${folder}n1]] [[/${folder}n2]]`,
    });
    const { ada, ben, expect, separate } = await setUp(t, notes(old));
    await separate();
    await move(ada, old, now);
    await save(ben, { [`${old}late`]: 'l' });
    await move(ben, old, rival);
    await expect(...[now, rival].map((folder) => ({ ...notes(folder), [`${folder}late`]: 'l' })));
  });

  // @tier full
  test(`deleted notes return into ${kind}, with working links`, TIMEOUT, async (t) => {
    const notes = (folder: string) => ({
      ...others,
      [`${folder}target`]: 't',
      ...Object.fromEntries(
        ['undeleted', 'undone', 'restored', 'edited'].map((key) => [folder + key, `[[/${folder}target]]`]),
      ),
    });
    const { team, ada, expect } = await setUp(t, notes(old));
    await remove(ada, `${old}undeleted`);
    const deletion = await deleteInJob(ada, `${old}undone`);
    await team.pass(1_000);
    const time = new Date(team.clock.wallMs()).toISOString();
    await team.pass(1_000);
    await remove(ada, `${old}restored`);
    await save(ada, { [`${old}edited`]: 'spoiled' });
    await move(ada, old, now);
    await team.pass(10_000);
    const { bucket, key: prefix } = at(now);
    assert.equal((await ada.call('trashContents', { bucket })).items, 3);
    assert.equal((await ada.call('restoreBucket', { bucket, prefix, at: time })).restored, 2);
    await ada.call('undelete', at(`${old}undeleted`));
    await undo(ada, deletion.id);
    await expect(notes(now));
  });

  // @tier full
  test(`a teammate's kept place follows ${kind}`, TIMEOUT, async (t) => {
    const { team, ada, ben } = await setUp(t, { ...others, [`${old}Plans/x`]: 'x' });
    const placeIn = (folder: string) => ({ bucket: at(folder).bucket, prefix: `${at(folder).key}Plans/` });
    const isKept = (folder: string) => async () =>
      assert.deepEqual((await ben.call('localCopies', {})).kept, [placeIn(folder)]);
    await ben.call('keepLocal', { ...placeIn(old), isKept: true });
    const { job } = await move(ada, old, now);
    await team.until(isKept(now));
    await undo(ada, job);
    await team.until(isKept(old));
  });
}

// @tier full
test('equal copies of a moved note become one without a common ancestor', TIMEOUT, async (t) => {
  const { team, ada, expect } = await setUp(t, { 'a/equal': 'x', 'a/other': 'x', 'a/back': 'x' });
  await move(ada, 'a/', 'b/');
  await move(ada, 'b/back', 'c/back');
  await move(ada, 'c/back', 'b/back');
  const ports = ada.member.backend.session.moves;
  for (const [path, text] of Object.entries({ 'b/equal': 'x', 'b/other': 'y', 'b/back': 'x' })) {
    const { past, contentType } = (await team.run(ports.read(at(path)))).siblings[0]!;
    const step = { id: ['copy'], past: difference(past, withoutMarks(past)) };
    await team.run(
      replaceVersions(ports, { name: at(path), siblings: [] }, { value: Buffer.from(text), contentType }, step),
    );
    assert.equal((await read(ada, path)).siblings.length, 2);
  }
  await expect({ 'b/equal': 'x', 'b/other': 'x | y', 'b/back': 'x' });
});

// @tier full
test('keys and columns made on purpose under the old name stay', TIMEOUT, async (t) => {
  const { team, ada, ben, expect } = await setUp(t, { 'a/x': 'x', 'a/deleted': 'd', 'a/back': 'b' });
  await remove(ada, 'a/deleted');
  await move(ada, 'a/', 'b/');
  await ben.crash();
  await ben.start();
  await save(ben, { 'a/x': 'second', 'a/deleted': 'second' });
  await declare(ben, 'a/', PRICE);
  await move(ada, 'b/back', 'a/back');
  await save(await team.join('cleo', ada), { 'a/new': 'n' });
  await expect({ 'b/x': 'x', 'a/x': 'second', 'a/deleted': 'second', 'a/back': 'b', 'a/new': 'n' });
  assert.deepEqual([await columnsOf(ada, 'a/'), await columnsOf(ada, 'b/')], [[PRICE], []]);
});

// @tier full
test('a late key follows a chain of moves, and a collision keeps both', TIMEOUT, async (t) => {
  const { ada, ben, expect, separate } = await setUp(t, { 'a/1/x': 'x' });
  await separate();
  await move(ada, 'a/1/', 'a/2/');
  await move(ada, 'a/2/', 'a/1/');
  await move(ada, 'a/1/', 'a/3/');
  await save(ada, { 'a/3/p.png': 'ada', 'a/3/y': 'ada' });
  await remove(ada, 'a/3/y');
  await save(ben, { 'a/1/y': 'ben', 'a/1/p.png': 'ben', 'a/1/note': '![](p.png)' });
  await expect({
    'a/3/x': 'x',
    'a/3/p.png': 'ada',
    'a/3/y 2': 'ben',
    'a/3/p 2.png': 'ben',
    'a/3/note': '![](p%202.png)',
  });
});

// @tier full
test('undoing a move, or deleting its destination, ends forwarding', TIMEOUT, async (t) => {
  const { ada, ben, expect, separate } = await setUp(t, { 'a/1/x': 'x', 'a/3/y': 'y' });
  await separate();
  await undo(ada, (await move(ada, 'a/1/', 'a/2/')).job);
  await move(ada, 'a/3/', 'a/4/');
  await deleteInJob(ada, 'a/4/');
  await save(ben, { 'a/1/late': 'l', 'a/3/late': 'l' });
  await expect({ 'a/1/x': 'x', 'a/1/late': 'l', 'a/3/late': 'l' });
});

// @tier full
test('the unmarked keys of a device of 0.3 stay, also after its update', TIMEOUT, async (t) => {
  const { ada, ben, expect, separate } = await setUp(t, { 'a/1/x': 'x' });
  await separate();
  await move(ada, 'a/1/', 'a/2/');
  await save(ben, { 'a/1/old': 'o' });
  const writers = (await read(ben, 'a/1/old')).siblings.map(({ writtenBy }) => writtenBy);
  t.mock.method(TeamLevel.prototype, 'earlyWriters', () => writers);
  await expect({ 'a/2/x': 'x', 'a/1/old': 'o' });
  t.mock.restoreAll();
  await save(ada, { 'a/1/old': 'edited' });
  await expect({ 'a/2/x': 'x', 'a/1/old': 'edited' });
});

// @tier full
test('a stopped move forwards nothing', TIMEOUT, async (t) => {
  const { ada, expect } = await setUp(t, Object.fromEntries(Array.from({ length: 80 }, (_, n) => [`a/${n}`, 'x'])));
  const { dispatch } = ada.member;
  const stop = dispatch.onEvent((event) => {
    if (event.type !== 'put' || event.bucket !== 'b') return;
    stop();
    void dispatch.call('stopJob', { id });
  });
  const { id } = await ada.call('startMove', { items: [{ from: at('a/'), to: at('b/'), folder: true }] });
  assert.equal((await ada.call('awaitJob', { id })).state, 'stopped');
  await expect(await contentsOf(ada));
});

// @tier full
test('failed keys of a join, and late keys of a plain bucket, stay', TIMEOUT, async (t) => {
  const { ada, ben, expect, separate } = await setUp(t, { 'a/x': 'a', 'a/y': 'y', 'b/x': 'b' });
  await save(ada, { 'c/1/x': 'x' });
  await separate();
  assert.equal((await move(ada, 'a/', 'b/')).failures.length, 1);
  await move(ada, 'c/1/', 'c/2/');
  await save(ben, { 'a/late': 'l', 'c/1/late': 'l' });
  await expect({ 'a/x': 'a', 'b/x': 'b', 'b/y': 'y', 'b/late': 'l', 'c/2/x': 'x', 'c/1/late': 'l' });
});

// @tier full
test('a renamed bucket keeps its settings, its limit and late changes of columns', TIMEOUT, async (t) => {
  const { ada, ben, expect, separate } = await setUp(t, { 'a/x': 'x' });
  await declare(ada, 'a/', PRICE);
  await ada.call('limitFiles', { bucket: 'a', bytesMax: 5_000 });
  await expect({ 'a/x': 'x' });
  await separate();
  await declare(ben, 'a/', { ...PRICE, label: 'Cost' });
  await move(ada, 'a/', 'b/');
  await expect({ 'b/x': 'x' });
  assert.deepEqual(await columnsOf(ben, 'b/'), [{ ...PRICE, label: 'Cost' }]);
  assert.equal((await ada.call('folderFiles', { bucket: 'b' })).bytesMax, 5_000);
  await ada.call('setBucket', { bucket: 'b', historyVersions: 33 });
  await ada.call('limitFiles', { bucket: 'b', bytesMax: 7_000 });
  await move(ada, 'b/', 'a/');
  assert.equal((await ada.call('getBucket', { bucket: 'a' })).historyVersions, 33);
  assert.equal((await ada.call('folderFiles', { bucket: 'a' })).bytesMax, 7_000);
});

// @tier ci
test("a moved row's columns come along", TIMEOUT, async (t) => {
  const row = '{"price":45,"due":"2020-01-01","maker":"BCDFGHJKLNPRSTVX"}';
  const { ada } = await setUp(t, { 'a/row': row, 'b/own': '{}', 'c/own': '{"price":1}' });
  await declare(ada, 'a/', PRICE, DUE, MAKER, { field: 'unused', label: 'Unused', kind: 'count' });
  const { job } = await move(ada, 'a/row', 'b/row');
  assert.deepEqual(await columnsOf(ada, 'b/'), [PRICE, DUE, MAKER]);
  assert.equal((await columnsOf(ada, 'a/')).length, 4);
  await undo(ada, job);
  assert.deepEqual(await columnsOf(ada, 'b/'), []);
  await declare(
    ada,
    'c/',
    { field: 'price', label: 'Price', kind: 'number', inferredKind: 'number' },
    { field: 'due', label: 'Due', kind: 'date' },
  );
  await move(ada, 'a/', 'c/');
  assert.deepEqual(
    (await columnsOf(ada, 'c/')).slice(0, 3).map(({ inferredKind: _, ...column }) => column),
    [PRICE, DUE, MAKER],
  );
});

// @tier full
test('columns follow a late edit, and an undo keeps those in use', TIMEOUT, async (t) => {
  const { team, ada, ben, expect, separate } = await setUp(t, { 'a/row': '{"price":1}' });
  await declare(ada, 'a/', PRICE);
  await separate();
  const { job } = await move(ada, 'a/row', 'b/row');
  await declare(ben, 'a/', DUE);
  await save(ben, { 'a/row': '{"price":1,"due":"2020-01-01"}' });
  await expect({ 'b/row': '{"price":1,"due":"2020-01-01"}' });
  await team.until(async () => assert.deepEqual(await columnsOf(ada, 'b/'), [PRICE, DUE]), 60_000);
  await declare(ada, 'b/', MAKER);
  await save(ada, { 'b/row': '{"maker":"BCDFGHJKLNPRSTVX"}', 'b/other': '{"price":2}' });
  await undo(ada, job);
  for (const path of ['a/', 'b/']) assert.deepEqual(new Set(await columnsOf(ada, path)), new Set([PRICE, DUE, MAKER]));
});

// @tier full
test('buckets that are moved into each other keep the columns in use', TIMEOUT, async (t) => {
  const row = '{"price":1}';
  const { team, ada, ben, expect, separate } = await setUp(t, { 'a/x': row, 'b/y': 'y' });
  for (const path of ['a/', 'b/']) await declare(ada, path, PRICE);
  await separate();
  await move(ada, 'a/', 'b/');
  await move(ben, 'b/', 'a/');
  await expect({ 'a/x': row, 'b/y': 'y' });
  await team.until(async () => assert.deepEqual(await columnsOf(ada, 'a/'), [PRICE]), 60_000);
  await ada.call('changeSchema', { bucket: 'a', changes: [{ column: 'price', remove: true }] });
  await expect({ 'a/x': row, 'b/y': 'y' });
  assert.deepEqual([await columnsOf(ada, 'a/'), await columnsOf(ada, 'b/')], [[], []]);
});

// @tier full
test('a late edit beside a deletion follows no earlier move', TIMEOUT, async (t) => {
  const { ada, ben, expect, separate } = await setUp(t, { 'a/x': 'x', 'c/note': 'text' });
  await move(ada, 'a/', 'b/');
  await separate();
  await move(ada, 'c/note', 'a/note');
  await remove(ada, 'a/note');
  await save(ben, { 'c/note': 'late' });
  await expect({ 'b/x': 'x', 'a/note': ' | late' });
});

// @tier full
test('a link in a late edit keeps its target', TIMEOUT, async (t) => {
  const { ada, ben, expect, separate } = await setUp(t, { 'a/note': 'text', 'a/reused': 'text', 'a/x': 'x' });
  await separate();
  await move(ada, 'a/note', 'b/note');
  await move(ada, 'a/reused', 'b/reused');
  await save(ada, { 'a/reused': '[[x]] new' });
  await save(ben, { 'a/note': '[[x]] [[missing]]', 'a/reused': '[[x]]' });
  await expect({ 'a/x': 'x', 'b/note': '[[/a/x]] [[missing]]', 'a/reused': '[[x]] new', 'b/reused': '[[/a/x]]' });
});

// @tier ci
test('a mirror follows its bucket, or else keeps its files and fails', TIMEOUT, async (t) => {
  const { team, ada, ben, expect } = await setUp(t, { 'a/x.md': 'x', 'a/y.md': 'y', 'c/own.md': 'c' });
  const dir = join(team.dir, 'mirror');
  const shows = (bucket: string, state: string, files: string[]) =>
    team.until(async () => {
      assert.deepEqual(
        (await ben.call('mirrors', {})).mirrors.map((one) => [one.bucket, one.state]),
        [[bucket, state]],
      );
      assert.deepEqual(
        readdirSync(dir).filter((name) => !name.startsWith('.')),
        files,
      );
    }, 60_000);
  await ben.call('startMirror', { bucket: 'a', dir });
  const { ctimeMs } = statSync(join(dir, 'x.md'));
  writeFileSync(join(dir, 'y.md'), 'saved');
  await move(ada, 'a/', 'b/');
  await expect({ 'b/x.md': 'x', 'b/y.md': 'saved', 'c/own.md': 'c' });
  await shows('b', 'synced', ['x.md', 'y.md']);
  await move(ada, 'b/', 'c/');
  await shows('c', 'synced', ['own.md', 'x.md', 'y.md']);
  await move(ada, 'c/', 'a/Inside/');
  await ben.stop();
  await ben.start();
  await team.pass(5_000);
  await shows('c', 'failed', ['own.md', 'x.md', 'y.md']);
  assert.equal(statSync(join(dir, 'x.md')).ctimeMs, ctimeMs);
  await ben.call('startMirror', { bucket: 'c', dir });
  await shows('c', 'synced', []);
});

// @tier full
test('restores forward no key that belongs under an old name', TIMEOUT, async (t) => {
  const first = await setUp(t, { 'a/1/x': 'x' });
  await move(first.ada, 'a/1/', 'a/2/');
  await save(first.ada, { 'a/1/own': 'o' });
  const lines = Readable.from(exportLines(first.ada.member.dispatch.engine(), undefined, { isReachable: true }));
  const backup = (await first.team.run(lines.map(({ text }: ExportLine) => text).toArray())).join('');
  await remove(first.ada, 'a/1/own');
  const second = await setUp(t, { 'a/1/y': 'y' });
  await move(second.ada, 'a/1/', 'a/3/');
  for (const { ada } of [first, second]) {
    const { id } = await ada.call('openBackupRestore', { name: 'backup.jsonl' });
    await ada.call('uploadBackup', { id, bytes: Buffer.from(backup).toString('base64') });
    await ada.call('previewBackupRestore', { id, bringBack: ada === first.ada });
    await ada.call('awaitJob', { id });
    await ada.call('runBackupRestore', { id });
    await ada.call('awaitJob', { id });
  }
  await first.expect({ 'a/1/own': 'o', 'a/2/x': 'x' });
  await second.expect({ 'a/1/own': 'o', 'a/2/x': 'x', 'a/3/y': 'y' });
});

// @tier full
test('undoing a deletion keeps a new record with the same title', TIMEOUT, async (t) => {
  const { ada, expect } = await setUp(t, { 'a/x': 'first' });
  const { id } = await deleteInJob(ada, 'a/x');
  await save(ada, { 'a/x': 'second' });
  await undo(ada, id);
  await expect({ 'a/x': 'second', 'a/x 2': 'first' });
});

// @tier full
test('emptying the Trash erases earlier records of a title, but no live one', TIMEOUT, async (t) => {
  const { team, ada } = await setUp(t, { 'a/draft': 'secret 1', 'a/y': 'alive 1' });
  await move(ada, 'a/draft', 'a/x');
  await remove(ada, 'a/x');
  await save(ada, { 'a/x': 'secret 2', 'a/y': 'alive 2', 'a/z': 'secret 3' });
  await remove(ada, 'a/x');
  await remove(ada, 'a/z');
  const { id } = await deleteInJob(ada, 'a/y');
  await save(ada, { 'a/y': 'secret 4', 'a/z': 'secret 5' });
  await move(ada, 'a/z', 'a/last');
  await undo(ada, id);
  await remove(ada, 'a/y');
  await remove(ada, 'a/last');
  await ada.call('emptyTrash', {});
  await team.until(async () => assert.equal((await ada.call('emptying', {})).emptying, null));
  const stored: string[] = [];
  for (const key of ['draft', 'x', 'y', 'z', 'last']) {
    const { versions } = await team.run(ada.member.backend.session.moves.history({ bucket: 'a', key }));
    stored.push(...versions.map(({ value }) => new TextDecoder().decode(value)));
  }
  assert.deepEqual(stored, ['alive 2', 'alive 1']);
});

const notesIn = (folder: string, name: string) =>
  Object.fromEntries([0, 1, 2, 3].map((n) => [`${folder}${name}${n}`, `${name}${n}`]));

// @tier full
test('a subfolder that was renamed apart stays whole under rival moves of its folder', TIMEOUT, async (t) => {
  const notes = (folder: string) => ({ ...notesIn(folder, 'x'), ...notesIn(folder, 'y') });
  const { team, ada, ben, expect } = await setUp(t, notes('a/Jobs/Old/'));
  const cleo = await team.join('cleo', ada);
  await expect(notes('a/Jobs/Old/'));
  await team.separate([ada], [ben], [cleo]);
  await move(ada, 'a/Jobs/', 'a/Ada/');
  await move(ben, 'a/Jobs/', 'a/Ben/');
  await move(cleo, 'a/Jobs/Old/', 'a/Jobs/New/');
  await expect(notes('a/Ada/New/'), notes('a/Ben/New/'));
});

for (const [kind, one, other] of [
  ['subfolders', 'a/A/', 'a/B/'],
  ['buckets', 'a/', 'b/'],
] as const)
  // @tier full
  test(`of two ${kind} that are moved into each other apart, one stays`, TIMEOUT, async (t) => {
    const notes = (x: string, y: string) => ({
      ...notesIn(x, 'x'),
      ...notesIn(y, 'y'),
      [`${x}row`]: '{"price":1}',
      [`${y}task`]: '{"due":"2020-01-01"}',
      'home/x': `[[/${x}x0]]`,
      'home/y': `[[/${y}y0]]`,
    });
    const { ada, ben, expect, separate } = await setUp(t, notes(one, other));
    await declare(ada, one, PRICE);
    await declare(ada, other, DUE);
    await expect(notes(one, other));
    await separate();
    await move(ada, one, `${other}A/`);
    await move(ben, other, `${one}B/`);
    await save(ada, { [`${other}A/x1`]: 'ada', [`${other}late`]: 'ada' });
    await save(ben, { [`${one}B/y1`]: 'ben', [`${one}late`]: 'ben' });
    const edited = (x: string, y: string) => ({
      ...notes(x, y),
      [`${x}x1`]: 'ada',
      [`${y}y1`]: 'ben',
      [`${x}late`]: 'ben',
      [`${y}late`]: 'ada',
    });
    await expect(edited(one, `${one}B/`), edited(`${other}A/`, other));
    const outer = `${one}row` in (await contentsOf(ada)) ? one : other;
    assert.deepEqual(new Set(await columnsOf(ada, outer)), new Set([PRICE, DUE]));
  });

test('a subfolder of rows that becomes a top-level folder takes the views along', TIMEOUT, async (t) => {
  const row = '{"price":1}';
  const { ada } = await setUp(t, { 'a/1/row': row, 'a/2/row': row, 'a/3/note': 'text', 'home/own': 'text' });
  const schemaOf = (bucket: string) => ada.call('schema', { bucket });
  await declare(ada, 'a/', PRICE, DUE);
  await ada.call('changeSchema', { bucket: 'a', changes: [{ view: 'Month', set: { layout: 'calendar', by: 'due' } }] });
  const [schema, empty] = [await schemaOf('a'), await schemaOf('b')];
  const { job } = await move(ada, 'a/1/', 'b/');
  assert.deepEqual([await schemaOf('a'), await schemaOf('b')], [schema, schema]);
  await undo(ada, job);
  await move(ada, 'a/2/', 'home/');
  await move(ada, 'a/3/', 'c/');
  assert.deepEqual(await Promise.all(['a', 'b', 'c', 'home'].map(schemaOf)), [
    schema,
    empty,
    empty,
    { ...empty, columns: [PRICE] },
  ]);
});

// @tier full
test('a folder that is moved on while its last move is undone stays whole', TIMEOUT, async (t) => {
  const notes = (folder: string) => ({ ...notesIn(folder, 'x'), ...notesIn(folder, 'y') });
  const { ada, ben, expect, separate } = await setUp(t, notes('a/1/'));
  const { job } = await move(ada, 'a/1/', 'a/2/');
  await expect(notes('a/2/'));
  await separate();
  await undo(ada, job);
  await move(ben, 'a/2/', 'a/3/');
  await expect(notes('a/3/'));
});

// @tier full
test('a note that is renamed at the losing destination follows its folder', TIMEOUT, async (t) => {
  const { ada, ben, expect, separate } = await setUp(t, { 'a/1/x': 'x', 'a/1/y': 'y' });
  await separate();
  await move(ada, 'a/1/', 'a/2/');
  await move(ada, 'a/2/x', 'a/2/ada');
  await move(ben, 'a/1/', 'a/3/');
  await move(ben, 'a/3/y', 'a/3/ben');
  await expect({ 'a/2/ada': 'x', 'a/2/ben': 'y' }, { 'a/3/ada': 'x', 'a/3/ben': 'y' });
});

// @tier full
test('an undo takes back a renamed note, but not one that was filed elsewhere', TIMEOUT, async (t) => {
  const { ada, expect } = await setUp(t, { 'a/1/x': 'x', 'a/1/y': 'y', 'a/1/z': 'z' });
  const { job } = await move(ada, 'a/1/', 'a/2/');
  await move(ada, 'a/2/x', 'a/2/new');
  await move(ada, 'a/2/y', 'a/2/done/y');
  await undo(ada, job);
  await expect({ 'a/1/new': 'x', 'a/2/done/y': 'y', 'a/1/z': 'z' });
});

// @tier full
test('a key that a move has left behind stays when it is renamed', TIMEOUT, async (t) => {
  const { ada, expect } = await setUp(t, { 'a/1/x': 'x', 'a/1/y': 'y', 'a/3/x': 'other' });
  await move(ada, 'a/1/', 'a/2/');
  await move(ada, 'a/2/', 'a/3/');
  await move(ada, 'a/2/x', 'a/2/new');
  await expect({ 'a/2/new': 'x', 'a/3/x': 'other', 'a/3/y': 'y' });
});

// @tier full
test('a folder stays whole if it is moved while the device of a running move is offline', TIMEOUT, async (t) => {
  const notes = (folder: string) => ({ ...notesIn(folder, 'x'), ...notesIn(folder, 'y') });
  const { team, ada, ben, expect, separate } = await setUp(t, notes('a/1/'));
  const held = Promise.withResolvers<void>();
  const begin = t.mock.method(
    FolderMoves.prototype,
    'begin',
    async function (this: FolderMoves, ...args: Parameters<FolderMoves['begin']>) {
      begin.mock.restore();
      await this.begin(...args);
      await held.promise;
    },
  );
  const { id } = await ada.call('startMove', { items: [{ from: at('a/1/'), to: at('a/2/'), folder: true }] });
  await team.pass(5_000);
  await separate();
  held.resolve();
  await ada.call('awaitJob', { id });
  await move(ben, 'a/1/', 'a/3/');
  await expect(notes('a/2/'), notes('a/3/'));
});

// @tier full
test('a subfolder stays whole if its folder joins another and moves on apart', TIMEOUT, async (t) => {
  const { ada, ben, expect, separate } = await setUp(t, { 'a/1/s/x': 'x', 'a/2/s/own': 'own' });
  await separate();
  await move(ada, 'a/1/', 'a/2/');
  await move(ada, 'a/2/', 'a/3/');
  await move(ben, 'a/1/s/', 'a/4/');
  await save(ben, { 'a/4/late': 'late' });
  await expect({ 'a/4/x': 'x', 'a/4/late': 'late', 'a/3/s/own': 'own' });
});

test('a folder’s move is credited to its mover, also for a note that follows later', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await ada.call('beginBucket', { bucket: 'a' });
  await save(ada, { 'a/old/one.md': 'one' });
  await team.pass(5_000);
  await team.separate([ada], [ben, cleo]);
  await move(ben, 'a/old/', 'a/new/');
  await save(ada, { 'a/old/two.md': 'two' });
  const { memberId } = await ben.call('status', {});
  await team.pass(5_000);
  await ben.stop();
  await team.heal();
  await team.until(async () => {
    const { entries } = await cleo.call('activity', {});
    const movers = entries.flatMap((entry) => ('move' in entry ? [`${entry.key} ${entry.move?.by}`] : []));
    assert.deepEqual([...new Set(movers)].toSorted(), [`old/one.md ${memberId}`, `old/two.md ${memberId}`]);
  }, 60_000);
  for (const key of ['one.md', 'two.md']) {
    const { moves } = await ada.call('history', { bucket: 'a', key: `new/${key}`, parents: true });
    assert.deepEqual(
      moves?.map(({ from, byName }) => [from.key, byName]),
      [[`old/${key}`, 'ben']],
    );
  }
});
