import assert from 'node:assert/strict';
import { mkdtemp, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import * as v from 'valibot';
import { savedFile, savedRows } from '../../../../../main/base/runtime/saved.ts';
import { PLAIN_FILES } from '../../../../../main/base/runtime/data-files.ts';
import { openStore } from '../../../../../storage/index.ts';
import { SKIP } from '../../../../systems.ts';

const FORMAT = { schema: v.object({ format: v.literal(1), name: v.string() }), version: ['format', 1] } as const;
const VALUE = { format: 1, name: 'Hall' } as const;

test('a saved file tells missing, damaged and newer state apart', async (t) => {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-saved-'));
  t.after(() => rm(dir, { recursive: true }));
  const path = join(dir, 'state.json');
  const file = savedFile(PLAIN_FILES, path, FORMAT, { mode: 0o600 });
  assert.deepEqual(await file.read(), { problem: 'missing' });
  await file.write(VALUE);
  assert.deepEqual(await file.read(), { value: VALUE });
  await t.test('it has the given mode', { skip: SKIP.withoutFileModes }, async () => {
    assert.equal((await stat(path)).mode & 0o777, 0o600);
  });
  for (const [text, problem] of [
    ['{"format":1,"na', 'unreadable'],
    ['{"format":1,"name":7}', 'unreadable'],
    ['{"format":2}', 'newer'],
  ] as const) {
    await writeFile(path, text);
    assert.deepEqual(await file.read(), { problem });
  }
  await file.remove();
  assert.deepEqual(await file.read(), { problem: 'missing' });
});

test('saved rows are found by their exact id', async (t) => {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-saved-'));
  const store = await openStore({ dir });
  t.after(() => store.close().then(() => rm(dir, { recursive: true })));
  const rows = savedRows(store, 'place/', FORMAT);
  await rows.put('ab', VALUE);
  await store.commit([rows.mutation('c', VALUE), { kind: 'meta', name: 'place/d', bytes: Buffer.from('?') }]);
  await rows.remove('c');
  assert.deepEqual(await rows.read('a'), { problem: 'missing' });
  assert.deepEqual(Object.fromEntries(await rows.all()), { ab: { value: VALUE }, d: { problem: 'unreadable' } });
});
