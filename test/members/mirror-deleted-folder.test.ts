/** The mirrors of a folder that is deleted as a whole, and restored. */
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'office';
const KEYS = ['a.md', 'b.md', 'sub/c.md'];
const PATHS = ['a.md', 'b.md', 'sub', 'sub/c.md'];

/** Ada works in the window, and Ben has the mirror. */
async function setUp(t: TestContext, { others = [] as string[], settings = {} } = {}) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', ...(others as [])], { partitions: 4 });
  const dir = join(team.dir, 'ben-disk');
  const at = (path: string): string => join(dir, path);
  const paths = (): string[] =>
    readdirSync(dir, { recursive: true, encoding: 'utf8' })
      .map((path) => path.replaceAll(sep, '/'))
      .filter((path) => !path.startsWith('.ringleaf'))
      .sort();
  const finish = ({ id }: { readonly id: string }) => ada.call('awaitJob', { id });
  const keysOf = async (device: Device) => (await device.call('keys', { bucket })).keys.map(({ key }) => key);
  const mirror = async () => (await ben.call('mirrors', {})).mirrors[0]!;
  const office = {
    team,
    ada,
    ben,
    at,
    mirror,
    sync: () => ben.call('startMirror', { bucket, dir }),
    remove: async (key = '') => finish(await ada.call('startDeletion', { items: [{ bucket, key, folder: true }] })),
    undo: async ({ id }: { readonly id: string }) => finish(await ada.call('undoJob', { id })),
    /** Waits for the mirror's state and question, Ben's files and the team's keys, and checks that they last. */
    async expect(state: string, onDisk: readonly string[], inTeam: readonly string[]): Promise<void> {
      const check = async (): Promise<void> => {
        const now = await mirror();
        const found = [`${now.state} ${now.question?.reason ?? ''}`.trim(), paths(), await keysOf(ada)];
        assert.deepEqual(found, [state, onDisk.toSorted(), inTeam.toSorted()]);
      };
      await team.until(check, 120_000);
      await team.pass(10_000);
      await check();
      assert.deepEqual([...ada.errors, ...ben.errors], []);
    },
  };
  await ada.call('beginBucket', { bucket });
  if (Object.keys(settings).length > 0) await ada.call('setBucket', { bucket, ...settings });
  for (const key of KEYS)
    await ada.call('put', { bucket, key, value: `${key}\n`, encoding: 'utf8', contentType: 'text/markdown' });
  mkdirSync(dir);
  await office.sync();
  await office.expect('synced', PATHS, KEYS);
  return office;
}

test('a deleted folder pauses its mirror, which asks about new files after a restore', TIMEOUT, async (t) => {
  const { ben, at, mirror, sync, remove, undo, expect } = await setUp(t);
  const deletion = await remove();
  await expect('paused folder-deleted', [], []);
  writeFileSync(at('private.md'), 'private');
  await ben.crash();
  await ben.start();
  await sync();
  await expect('paused folder-deleted', ['private.md'], []);
  for (const answer of ['share', 'delete'] as const)
    await assert.rejects(ben.call('answerMirror', { bucket, answer }), { code: 'CHANGED_MEANWHILE' });

  await undo(deletion);
  await expect('synced new-files', [...PATHS, 'private.md'], KEYS);
  renameSync(at('private.md'), at('sub/secret.md'));
  writeFileSync(at('later.md'), 'later');
  await sync();
  await ben.crash();
  await ben.start();
  await expect('synced new-files', [...PATHS, 'later.md', 'sub/secret.md'], [...KEYS, 'later.md']);
  assert.deepEqual((await mirror()).question, { reason: 'new-files', files: 1, examples: ['sub/secret.md'] });
  await ben.call('answerMirror', { bucket, answer: 'share' });
  await expect('synced', [...PATHS, 'later.md', 'sub/secret.md'], [...KEYS, 'later.md', 'sub/secret.md']);
});

test('an emptied folder and a deleted subfolder pause nothing, even after an undone deletion', TIMEOUT, async (t) => {
  const { ada, ben, at, sync, remove, undo, expect } = await setUp(t);
  await ben.stop();
  await undo(await remove());
  await ben.start();
  await remove('sub/');
  await expect('synced', ['a.md', 'b.md'], ['a.md', 'b.md']);
  for (const key of ['a.md', 'b.md']) await ada.call('deleteRecord', { bucket, key });
  await expect('synced', [], []);
  writeFileSync(at('new.md'), 'new');
  await sync();
  await expect('synced', ['new.md'], ['new.md']);
});

// @tier ci
test('an unstored save stays, and a file that is removed during the pause deletes nothing', TIMEOUT, async (t) => {
  const { ada, ben, at, sync, remove, undo, expect } = await setUp(t);
  const locks = ['.~lock.a.md#', '.~lock.b.md#', 'sub/.~lock.c.md#'];
  for (const lock of locks) writeFileSync(at(lock), 'open');
  await sync();
  const deletion = await remove();
  await expect('paused folder-deleted', [...PATHS, ...locks], []);
  writeFileSync(at('a.md'), 'a.md\nmore\n');
  utimesSync(at('sub/c.md'), 1, 1);
  for (const path of ['b.md', ...locks]) rmSync(at(path));
  await sync();
  await expect('paused folder-deleted', ['a.md'], []);
  assert.equal((await ben.call('status', {})).safety?.verdict, 'unstored');
  await undo(deletion);
  await expect('synced', PATHS, KEYS);
  assert.equal((await ada.call('get', { bucket, key: 'a.md' })).siblings[0]?.value, 'a.md\nmore\n');
});

// @tier ci
test('files that the user keeps stay out of the team until the ignore file shares them', TIMEOUT, async (t) => {
  const { ada, ben, at, mirror, sync, remove, expect } = await setUp(t);
  await remove();
  await expect('paused folder-deleted', [], []);
  for (const path of ['a.md', 'private.md']) writeFileSync(at(path), 'private');
  await sync();
  await ada.call('undelete', { bucket, key: 'a.md' });
  await expect('synced new-files', ['a.md', 'private.md'], ['a.md']);
  await ben.call('answerMirror', { bucket, answer: 'keep' });
  await ben.stop();
  await ben.start();
  await expect('synced', ['a (2).md', 'a.md', 'private.md'], ['a.md']);
  assert.equal(readFileSync(at('a (2).md'), 'utf8'), 'a.md\n');
  assert.deepEqual((await mirror()).problems.map(({ name }) => name).sort(), ['a.md', 'private.md']);
  assert.notEqual((await ben.call('status', {})).safety?.verdict, 'unstored');
  writeFileSync(at('.ringleafignore'), '!private.md\n');
  await sync();
  await expect('synced', ['a (2).md', 'a.md', 'private.md'], ['a.md', 'private.md']);
});

// @tier ci
test('a mirror that was off learns of each deletion, with more members than copies', TIMEOUT, async (t) => {
  const { team, ada, ben, remove, undo, expect } = await setUp(t, { others: ['cy', 'di', 'ed'], settings: { n: 3 } });
  for (let round = 0; round < 2; round += 1) {
    await ben.crash();
    await team.pass(10_000);
    const deletion = await remove();
    await ada.crash();
    await ada.start();
    await ben.start();
    await expect('paused folder-deleted', [], []);
    await undo(deletion);
    await expect('synced', PATHS, KEYS);
  }
});

// @tier ci
test('a mirror that was off pauses if its folder was moved and then deleted', TIMEOUT, async (t) => {
  const { ada, ben, remove, expect } = await setUp(t);
  await remove('sub/');
  await expect('synced', ['a.md', 'b.md'], ['a.md', 'b.md']);
  await ben.stop();
  await ada.call('move', { from: { bucket, key: '' }, to: { bucket: 'archive', key: '' }, folder: true });
  const { id } = await ada.call('startDeletion', { items: [{ bucket: 'archive', key: '', folder: true }] });
  await ada.call('awaitJob', { id });
  await ben.start();
  await expect('paused folder-deleted', [], []);
});

// @tier ci
test('the deletion of a moved folder leaves a new mirror of its former name running', TIMEOUT, async (t) => {
  const { team, ada, ben } = await setUp(t);
  await ben.call('stopMirror', { bucket });
  await ada.call('move', { from: { bucket, key: '' }, to: { bucket: 'archive', key: '' }, folder: true });
  await team.pass(10_000);
  const dir = join(team.dir, 'new-disk');
  mkdirSync(dir);
  await ben.call('startMirror', { bucket, dir });
  const { id } = await ada.call('startDeletion', { items: [{ bucket: 'archive', key: '', folder: true }] });
  await ada.call('awaitJob', { id });
  await team.pass(30_000);
  assert.equal((await ben.call('mirrors', {})).mirrors[0]?.state, 'synced');
});

// @tier ci
test('the removal of an empty folder pauses its mirror, and its undo resumes it', TIMEOUT, async (t) => {
  const { ada, ben, at, sync, remove, expect } = await setUp(t);
  await remove('sub/');
  for (const key of ['a.md', 'b.md']) await ada.call('deleteRecord', { bucket, key });
  await ada.call('keepFolder', { bucket, isKept: false });
  await expect('paused folder-deleted', [], []);
  await ada.call('keepFolder', { bucket, isKept: true });
  await expect('synced', [], []);
  await ada.call('keepFolder', { bucket, isKept: false });
  await expect('paused folder-deleted', [], []);
  writeFileSync(at('new.md'), 'new');
  await ben.call('stopMirror', { bucket });
  await sync();
  await expect('synced', ['new.md'], ['new.md']);
});
