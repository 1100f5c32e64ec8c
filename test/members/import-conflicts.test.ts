/** An import of files replaces no version that the files' author has not seen, unless it is told to. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import type { Params } from '../../main/contract/index.ts';
import { TIMEOUT } from '../patience.ts';
import { folderWith } from '../unit/main/exchange/imports/folders.ts';
import { useInlineWorkers } from './use-inline-workers.ts';
import { type Device, formTeam } from './virtual-team.ts';

await useInlineWorkers();

const bucket = 'shop';

async function importFolder(device: Device, dir: string, options: Partial<Params<'startFileImport'>> = {}) {
  const { id } = await device.call('startFileImport', { bucket, paths: [dir], ...options });
  let ended = await device.call('awaitFileImport', { id });
  while (ended.state === 'reading' || ended.state === 'importing') ended = await device.call('awaitFileImport', { id });
  return [ended.written, ...ended.failures.map(({ key, code }) => `${key} ${code}`)];
}

async function edit(device: Device, key: string, value: string): Promise<void> {
  const { context } = await device.call('get', { bucket, key });
  const contentType = key.endsWith('.json') ? 'application/json' : 'text/markdown';
  await device.call('put', { bucket, key, ...(context && { context }), value, encoding: 'utf8', contentType });
}

const textsOf = (device: Device, ...keys: string[]) =>
  Promise.all(
    keys.map(async (key) => (await device.call('get', { bucket, key })).siblings.map(({ value }) => value).join()),
  );

async function imported(t: TestContext, files: Record<string, string>) {
  const { ada, ben } = await formTeam(t, ['ada', 'ben']);
  await importFolder(ada, folderWith(t, files));
  return { ada, ben };
}

test('a file replaces its own earlier import, and a teammate’s version only on request', TIMEOUT, async (t) => {
  const row = '{"n":1,"place":"hall"}';
  const { ada, ben } = await imported(t, { 'a.md': 'one', 'b.md': 'one', 'Saw.json': row, 'Axe.json': row });
  await edit(ben, 'b.md', 'Ben');
  await edit(ben, 'c.md', 'Ben');
  await importFolder(ben, folderWith(t, { 'd.md': 'Ben' }));
  await edit(ben, 'Saw.json', '{"n":1,"place":"van"}');
  await edit(ben, 'Axe.json', '{"n":5,"place":"van"}');
  const changed = '{"n":2,"place":"hall"}';
  const notes = ['a.md', 'b.md', 'c.md', 'd.md'];
  const dir = folderWith(t, {
    ...Object.fromEntries(notes.map((key) => [key, 'two'])),
    'Saw.json': changed,
    'Axe.json': changed,
  });
  const refused = ['Axe.json', 'b.md', 'c.md', 'd.md'].map((key) => `${key} KEY_EXISTS`);
  assert.deepEqual(await importFolder(ada, dir, { dryRun: true }), [2, ...refused]);
  assert.deepEqual(await importFolder(ada, dir), [2, ...refused]);
  assert.deepEqual(await importFolder(ada, dir, { onConflict: 'keep' }), [0]);
  assert.deepEqual(await textsOf(ben, ...notes), ['two', 'Ben', 'Ben', 'Ben']);
  assert.deepEqual(await textsOf(ben, 'Saw.json', 'Axe.json'), ['{"n":2,"place":"van"}', '{"n":5,"place":"van"}']);
  assert.deepEqual(await importFolder(ada, dir, { onConflict: 'overwrite' }), [4]);
  assert.deepEqual(await textsOf(ben, ...notes, 'Axe.json'), ['two', 'two', 'two', 'two', '{"n":2,"place":"van"}']);
});

// @tier ci
test('an edited file of an export replaces only the exported version', TIMEOUT, async (t) => {
  const { ada, ben } = await imported(t, { 'a.md': 'one' });
  for (const key of ['a.md', 'b.md', 'c.md']) await edit(ben, key, `Ben’s ${key}`);
  const dir = folderWith(t);
  const { id } = await ada.call('startFolderExport', { bucket, dir });
  await ada.call('awaitJob', { id });
  for (const key of ['a.md', 'b.md', 'c.md']) writeFileSync(join(dir, key), 'Ada');
  await edit(ben, 'b.md', 'later');
  await ben.call('move', { from: { bucket, key: 'c.md' }, to: { bucket, key: 'moved.md' } });
  assert.deepEqual(await importFolder(ada, dir), [2, 'b.md KEY_EXISTS']);
  assert.deepEqual(await textsOf(ben, 'a.md', 'b.md', 'moved.md'), ['Ada', 'later', 'Ada']);
});

test('a teammate’s field stays protected after an import has merged with it', TIMEOUT, async (t) => {
  const { ada, ben } = await imported(t, { 'Saw.json': '{"n":1,"place":"hall"}' });
  const importRow = (row: string) => importFolder(ada, folderWith(t, { 'Saw.json': row }));
  await edit(ben, 'Saw.json', '{"n":1,"place":"van"}');
  assert.deepEqual(await importRow('{"n":2,"place":"hall"}'), [1]);
  assert.deepEqual(await importRow('{"n":3,"place":"hall"}'), [1]);
  for (const row of ['{"n":3,"place":"shed"}', '[]'])
    assert.deepEqual(await importRow(row), [0, 'Saw.json KEY_EXISTS']);
  assert.deepEqual(await textsOf(ben, 'Saw.json'), ['{"n":3,"place":"van"}']);
});

test('bringBack restores superseded files, and decides no conflict', TIMEOUT, async (t) => {
  const { ada, ben } = await imported(t, { 'a.md': 'one', 'b.md': 'one' });
  for (const key of ['a.md', 'b.md', 'c.md']) await edit(ben, key, 'Ben');
  const dir = folderWith(t, { 'a.md': 'one', 'b.md': 'two', 'c.md': 'two' });
  assert.deepEqual(await importFolder(ada, dir, { bringBack: true }), [1, 'b.md KEY_EXISTS', 'c.md KEY_EXISTS']);
  assert.deepEqual(await textsOf(ben, 'a.md', 'b.md', 'c.md'), ['one', 'Ben', 'Ben']);
});
