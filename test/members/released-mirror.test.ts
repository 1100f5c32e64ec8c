// @tier ci
/**
 * A data folder of release 0.8.0 and its mirrored folder. `Plan.md` is in conflict, the mirror has changed the count in
 * `Bolts.json` from 10 to 7, `Deleted.md` was deleted on the disk, and `Old name.md` was renamed in the team.
 * In the data folder of 0.10.0, the mirror has changed the counts in `Bolts.json` and `Nuts.json` from 10 to 7.
 */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { savedValueOrUndefined } from '../../main/base/runtime/saved.ts';
import { MirrorLedger } from '../../main/exchange/mirror/ledger.ts';
import { MIRROR_FORMAT, savedSettings } from '../../main/exchange/mirror/settings.ts';
import { TIMEOUT } from '../patience.ts';
import { relocateMirror } from '../relocate-mirror.ts';
import { unpackTeam } from './released-devices.ts';

const bucket = 'shop';
const WAIT_MS = 30_000;
const COPY = 'Plan (conflict ada 27042f).md';
const FILES = {
  'Bolts.json': '{"n":7}',
  'New name.md': 'Old name 1',
  'Outdated.md': 'Outdated 1',
  'Plan.md': 'left',
  [COPY]: 'right',
  'Removed.md': 'Removed 1',
  'Saved.md': 'Saved 1',
};

/** @param changes Files that are saved, or with `null` deleted, before the upgraded member starts. */
async function upgrade(t: TestContext, changes: Readonly<Record<string, string | null>> = {}, commit = '3da84f3d') {
  const team = await unpackTeam(t, `mirror-${commit}`, ['ada']);
  const dir = realpathSync.native(join(team.dir, 'Shop'));
  await relocateMirror(join(team.dir, 'ada'), dir);
  for (const [name, text] of Object.entries(changes))
    if (text === null) rmSync(join(dir, name));
    else writeFileSync(join(dir, name), text);
  const ada = await team.open('ada');
  const until = async (check: () => unknown): Promise<void> => {
    await team.until(check, WAIT_MS);
    assert.deepEqual(ada.errors, []);
  };
  const stores = (key: string, values: readonly string[]) =>
    until(async () => {
      const { siblings } = await ada.call('get', { bucket, key });
      assert.deepEqual(siblings.flatMap(({ value }) => value ?? []).toSorted(), values, key);
    });
  const files = () => {
    const names = readdirSync(dir).filter((name) => !name.startsWith('.'));
    return Object.fromEntries(names.map((name) => [name, readFileSync(join(dir, name), 'utf8')]));
  };
  const gone = async () => {
    const [row = assert.fail()] = (await savedSettings(ada.store).all()).values();
    const ledger = new MirrorLedger(ada.store, savedValueOrUndefined(row) ?? assert.fail());
    await ledger.load();
    return ledger.gone.map(({ path, movedTo }) => (movedTo === undefined ? path : `${path} → ${movedTo}`));
  };
  return { ada, until, stores, files, gone };
}

test('a mirror of 0.8 resumes without a change, and follows the team', TIMEOUT, async (t) => {
  const { ada, until, files, gone } = await upgrade(t);
  await until(async () => {
    const [mirror] = (await ada.call('mirrors', {})).mirrors;
    assert.deepEqual([mirror?.bucket, mirror?.state, mirror?.conflicts, mirror?.problems], [bucket, 'synced', 1, []]);
  });
  assert.deepEqual(files(), FILES);
  assert.deepEqual(await gone(), ['Deleted.md', 'Old name.md → New name.md']);
  const name = { bucket, key: 'Outdated.md' };
  const { context, versions } = await ada.call('history', name);
  assert.deepEqual(versions, []);
  await ada.call('put', { ...name, context, value: 'Outdated 2', encoding: 'utf8', contentType: 'text/markdown' });
  await until(() => assert.deepEqual(files(), { ...FILES, 'Outdated.md': 'Outdated 2' }));
});

test('a save replaces only the version that the file showed in 0.8', TIMEOUT, async (t) => {
  const { stores } = await upgrade(t, { 'Saved.md': 'Saved 2', [COPY]: 'right 2', 'Bolts.json': '{"n":10}' });
  await stores('Saved.md', ['Saved 2']);
  await stores('Plan.md', ['left', 'right 2']);
  await stores('Bolts.json', ['{"n":10}', '{"n":7}']);
});

test('deleting a file of 0.8 deletes its key, or resolves its conflict', TIMEOUT, async (t) => {
  const { stores } = await upgrade(t, { 'Removed.md': null, [COPY]: null });
  await stores('Removed.md', []);
  await stores('Plan.md', ['left']);
});

test('a file that was deleted in 0.8 returns as the same record', TIMEOUT, async (t) => {
  const { ada, stores, gone } = await upgrade(t, { 'Deleted.md': 'Deleted 1' });
  await stores('Deleted.md', ['Deleted 1']);
  assert.deepEqual(await gone(), ['Old name.md → New name.md']);
  const { comments } = await ada.call('comments', { bucket, key: 'Deleted.md' });
  assert.deepEqual(
    comments.map(({ text }) => text),
    ['Keep this'],
  );
});

test('a mirror of 0.10 resumes, and still knows the counts that it has changed', TIMEOUT, async (t) => {
  const saves = { 'Bolts.json': '{"n":10,"note":"oiled"}', 'Nuts.json': '{"n":7,"note":"dry"}', 'Plan.md': 'Plan 2' };
  const { ada, stores } = await upgrade(t, saves, 'e0e8b487');
  await stores('Bolts.json', [saves['Bolts.json'], '{"n":7,"note":""}']);
  await stores('Nuts.json', [saves['Nuts.json']]);
  await stores('Plan.md', [saves['Plan.md']]);
  const [row = assert.fail()] = (await savedSettings(ada.store).all()).values();
  assert.equal(savedValueOrUndefined(row)?.format, MIRROR_FORMAT);
});
