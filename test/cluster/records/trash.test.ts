// @tier full: waits in real time; the simulator covers the logic
/** Empties the Trash of three real members. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readdir, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { after, before, test } from 'node:test';
import type { Emptying, HistoryResult, KeyPage, SpaceReport } from '../../../main/contract/index.ts';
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
import { allSeeAll, answered, writeToAll } from '../harness/team-steps.ts';

const MIB = 1024 * 1024;
let dir = '';
let members: RunningMember[] = [];

before(async () => {
  dir = await temporaryDir();
  members = await startTeam(dir, 3);
  for (const member of members)
    await soon(async () => assert.equal((await member.ask('DELETE', '/v1/trash')).status, 200));
}, TIMEOUT);

after(async () => {
  await Promise.all(members.map((member) => member.kill()));
  await removeDir(dir);
});

const ada = (): RunningMember => members[0] ?? assert.fail();
const cleo = (): RunningMember => members[2] ?? assert.fail();
const path = (name: string): string => `/v1/buckets/${name.replace('/', '/keys/')}`;
const read = (name: string, by = ada()) => answered(() => by.ask('GET', path(name)));
const json = async (to: string, by = ada()) => (await answered(() => by.ask('GET', to))).json();
const cli = (...words: readonly string[]) =>
  spawnSync(process.execPath, [LAUNCHER, '--data-dir', ada().dataDir, ...words], { encoding: 'utf8' });
const emptyingAt = async (member: RunningMember): Promise<Emptying | null> =>
  (await json('/v1/trash/emptying', member)).emptying;

async function contextOf(name: string, by = ada()): Promise<Record<string, string | undefined>> {
  const { headers } = await answered(() => by.ask('GET', `${path(name)}?r=${by === ada() ? 'quorum' : 'one'}`));
  return { 'x-causal-context': headers['x-causal-context']?.toString() };
}

async function write(name: string, body: string | Uint8Array, type = 'text/plain'): Promise<void> {
  await writeToAll(ada(), path(name), { headers: { 'content-type': type, ...(await contextOf(name)) }, body });
}

async function remove(name: string): Promise<void> {
  const headers = await contextOf(name);
  assert.equal((await answered(() => ada().ask('DELETE', path(name), { headers }))).status, 200);
}

async function move(from: string, to: string): Promise<void> {
  const body = JSON.stringify({ from: { bucket: 'moved', key: from }, to: { bucket: 'moved', key: to } });
  assert.equal((await ada().ask('POST', '/v1/move', { body })).json().moved, 1);
}

async function versionsOf(name: string, by = ada()): Promise<readonly (string | null)[]> {
  return ((await json(`${path(name)}/history`, by)) as HistoryResult).versions?.map(({ value }) => value) ?? [];
}

async function trashOf(bucket: string, by = ada()): Promise<readonly string[]> {
  const { keys } = (await json(`/v1/buckets/${bucket}/keys?deleted=true`, by)) as KeyPage;
  return keys.filter(({ deleted, moved }) => deleted && !moved).map(({ key }) => key);
}

async function restart(...indexes: readonly number[]): Promise<void> {
  for (const index of indexes) {
    const old = members[index] ?? assert.fail();
    await old.stop();
    members[index] = await startMember(old.dataDir, basename(old.dataDir), samePlace(old));
  }
}

async function untilEmptied(): Promise<void> {
  for (const member of members) await soon(async () => assert.equal(await emptyingAt(member), null));
}

/** Whole mebibytes in the subfolders of the store, where the parts are. */
async function partsOnDisk({ dataDir }: RunningMember): Promise<number> {
  const store = join(dataDir, 'store');
  const entries = await readdir(store, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile() && entry.parentPath !== store);
  const sizes = await Promise.all(files.map(async ({ parentPath, name }) => (await stat(join(parentPath, name))).size));
  return Math.round(sizes.reduce((sum, size) => sum + size, 0) / MIB);
}

test('one item is emptied only after confirmation, and only if the Trash is unchanged', async () => {
  for (const name of ['few/a', 'few/ab', 'other/a']) {
    await write(name, 'four');
    await remove(name);
  }
  const { token, ...amount } = await json('/v1/trash?bucket=few');
  assert.deepEqual(amount, { items: 2, bytes: 8 });
  const unconfirmed = cli('empty-trash', 'few', 'a');
  assert.equal(unconfirmed.status, 1);
  assert.match(unconfirmed.stderr, /1 item \(4 B\).*cannot be undone.*--yes/);
  assert.match(cli('empty-trash', 'few', 'a', '--yes').stdout, /^emptied 1 item \(4 B\)/);
  assert.deepEqual([await trashOf('few'), await trashOf('other')], [['ab'], ['a']]);
  assert.equal((await ada().ask('POST', `${path('few/a')}/undelete`)).status, 404);
  assert.equal((await ada().ask('DELETE', `/v1/trash?bucket=few&ifUnchanged=${token}`)).status, 409);
  assert.equal((await ada().ask('DELETE', '/v1/trash?bucket=few&key=a')).status, 404);
  assert.equal((await ada().ask('DELETE', '/v1/trash?key=a')).status, 400);
  await untilEmptied();

  await write('few/a', 'again');
  await remove('few/a');
  assert.deepEqual([await trashOf('few'), await versionsOf('few/a')], [['a', 'ab'], ['again']]);
});

test('the records of an emptying stay out of lists, key counts and backups', async () => {
  assert.deepEqual((await json('/v1/buckets')).buckets, ['few', 'other']);
  assert.equal((await json('/v1/status')).counts.keys, 0);
  assert.doesNotMatch((await ada().ask('GET', '/v1/export')).text, /ringleaf-trash/);
  assert.equal((await ada().ask('PUT', path('.ringleaf-trash/x'), { body: '' })).status, 400);
});

test('a renamed item loses its versions at earlier keys, and other notes keep theirs', async () => {
  for (const text of ['stays 1', 'stays 2']) await write('moved/a', text);
  await move('a', 'kept');
  for (const text of ['goes 1', 'goes 2']) await write('moved/a', text);
  await move('a', 'b');
  await write('moved/b', 'goes 3');
  await move('b', 'c');
  for (const text of ['new 1', 'new 2']) await write('moved/b', text);
  await remove('moved/c');
  assert.ok((await versionsOf('moved/c')).includes('goes 1'));
  assert.equal((await ada().ask('DELETE', '/v1/trash?bucket=moved')).json().emptied.items, 1);
  await untilEmptied();
  assert.deepEqual(await versionsOf('moved/c'), []);
  assert.deepEqual(await versionsOf('moved/a'), ['stays 2', 'stays 1']);
  assert.deepEqual(await versionsOf('moved/b'), ['new 1']);
  assert.deepEqual(await versionsOf('moved/kept'), ['stays 2', 'stays 1']);
});

test('a file whose name was reused is freed without its successor', TIMEOUT, async () => {
  await ada().ask('PUT', '/v1/buckets/reused', { body: JSON.stringify({ merging: 'auto' }) });
  await write('reused/film', randomBytes(2 * MIB), 'video/mp4');
  await remove('reused/film');
  await write('reused/film', 'successor');
  for (const member of members) await soon(async () => assert.equal(await partsOnDisk(member), 2));
  const [{ version }] = JSON.parse(cli('trash', 'reused', '--list', '--json').stdout).items;
  assert.equal(cli('empty-trash', 'reused', 'film', `--version=${version}`, '--yes').status, 0);
  for (const member of members) await soon(async () => assert.equal(await partsOnDisk(member), 0));
  await untilEmptied();
  assert.equal((await read('reused/film')).text, 'successor');
});

test('the space is freed once an offline device has heard', TIMEOUT, async () => {
  const [film, manual] = [randomBytes(5 * MIB), randomBytes(2 * MIB)];
  await write('files/film', film, 'video/mp4');
  await write('files/manual', manual, 'application/pdf');
  const copy = (await ada().ask('POST', `${path('files/manual')}/duplicate`)).json();
  for (const key of ['edited', 'restored', 'gone']) await write(`notes/${key}`, 'base');
  await remove('notes/restored');
  for (const member of members) await soon(async () => assert.equal(await partsOnDisk(member), 7));
  await soon(async () => assert.deepEqual(await versionsOf('notes/restored', cleo()), ['base']));

  await Promise.all(members.slice(0, 2).map((member) => member.stop()));
  const edit = { headers: await contextOf('notes/edited', cleo()), body: 'edit' };
  assert.equal((await cleo().ask('PUT', `${path('notes/edited')}?w=any`, edit)).status, 202);
  assert.equal((await cleo().ask('POST', `${path('notes/restored')}/undelete`)).status, 202);
  await cleo().stop();
  await restart(0, 1);
  await allSeeAll(members.slice(0, 2));
  for (const name of ['files/film', 'files/manual', 'notes/edited', 'notes/gone']) await remove(name);
  const { folders, largest, device } = (await json('/v1/space')) as SpaceReport;
  assert.deepEqual(folders[0], { bucket: 'files', current: 2 * MIB, earlier: 0, trash: 5 * MIB, trashItems: 2 });
  assert.deepEqual(largest, [{ ...copy, bytes: 2 * MIB }]);
  assert.equal(Math.round(device.fileParts / MIB), 7);
  assert.match(cli('space').stdout, /files +2\.1 MB +0 B +5\.2 MB/);

  assert.equal((await ada().ask('DELETE', '/v1/trash')).status, 200);
  await restart(0);
  for (const member of members.slice(0, 2)) {
    await soon(async () =>
      assert.deepEqual((await emptyingAt(member))?.waitingFor, [{ member: cleo().memberId, name: 'm3' }]),
    );
    assert.deepEqual([await trashOf('files', member), await trashOf('notes', member)], [[], []]);
  }
  assert.match(cli('trash').stdout, /^0 items.*\nbeing freed: .*waiting for m3/);
  for (const member of members) assert.equal(await partsOnDisk(member), 7);

  await restart(2);
  for (const member of members) await soon(async () => assert.equal(await partsOnDisk(member), 2));
  await untilEmptied();
  await restart(1);
  await allSeeAll(members);
  for (const member of members) {
    assert.ok((await read(`files/${encodeURIComponent(copy.key)}`, member)).bytes.equals(manual));
    assert.deepEqual([await trashOf('files', member), await trashOf('notes', member)], [[], []]);
    assert.deepEqual(await versionsOf('notes/gone', member), []);
    assert.equal((await read('notes/restored', member)).text, 'base');
    const { siblings, base } = (await read('notes/edited', member)).json();
    assert.deepEqual([siblings.some(({ value }: { value: string }) => value === 'edit'), base.value], [true, 'base']);
  }
});
