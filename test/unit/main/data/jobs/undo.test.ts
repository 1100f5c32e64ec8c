/** What an undo must leave alone, and how long the runner keeps a job. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import * as v from 'valibot';
import { NO_PROGRESS, PROGRESS } from '../../../../../main/base/runtime/job-progress.ts';
import { Jobs, UNDO_MS } from '../../../../../main/base/runtime/jobs.ts';
import { PLAIN_FILES } from '../../../../../main/base/runtime/data-files.ts';
import { readSchema } from '../../../../../main/data/columns/schemas.ts';
import { UndoJournal } from '../../../../../main/data/undo/journal.ts';
import { changeColumns, declareColumns, journalWrites } from '../../../../../main/data/undo/journaling.ts';
import { revertJournal } from '../../../../../main/data/undo/revert.ts';
import { withLastChange } from '../../../../../p2p/product/last-change.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';
import { folderWith } from '../../exchange/imports/folders.ts';
import { Device } from '../../exchange/other-teams/device.ts';
import { openKeys } from '../../../../../main/base/engine/keys.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';

await useInlineWorkers();

const bucket = 'b';

// @tier ci, portable
test('an undo restores a conflict, and keeps the files and columns that later records use', async (t) => {
  const device = await Device.start(t);
  const call = device.window();
  const put = (key: string, value: string) => call('batch', { bucket, puts: [{ key, value }] });
  for (const value of ['x', 'y']) await put('conflict.txt', value);
  const { engine, files, links } = device.session;
  const job = {
    id: '0123456789abcdef',
    startedAt: Date.now(),
    files: PLAIN_FILES,
    folder: folderWith(t),
    signal: new AbortController().signal,
    report: () => undefined,
  };
  const journal = new UndoJournal(job);
  const keys = openKeys(engine, { journal: journalWrites(journal), fallback: false });
  const write = async (key: string, text: string, contentType: string): Promise<unknown> =>
    keys.write({
      bucket,
      key,
      value: Buffer.from(text),
      contentType,
      context: (await keys.read({ bucket, key })).context,
    });
  const columns = ['used', 'unused'].map((field) => ({ field, label: field, kind: 'text' }) as const);
  await declareColumns(engine, journal, bucket, { columns, views: [] });
  await write('conflict.txt', 'z', 'text/plain');
  await write('own.md', '![](unused.png)', 'text/markdown');
  for (const key of ['used.png', 'unused.png']) await write(key, key, 'image/png');
  await put('later.md', '![](used.png)');
  await put('later.json', '{"used":"yes"}');
  await soon(async () => assert.equal((await call('links', { bucket, key: 'used.png' })).backlinks.length, 1));

  await revertJournal({ engine, files, links, log: assert.fail }, job);
  const left = (await call('keys', { bucket })).keys.map(({ key, siblings }) => `${key} ${siblings}`);
  assert.deepEqual(left, ['conflict.txt 2', 'later.json 1', 'later.md 1', 'used.png 1']);
  assert.deepEqual(
    (await readSchema(engine, bucket)).columns.map(({ field }) => field),
    ['used'],
  );
});

test('an undo keeps a changed column that a later import of an old file uses', async (t) => {
  const device = await Device.start(t);
  const { engine, files, links } = device.session;
  const fields = ['used', 'unused'];
  await device.window()('setColumns', {
    bucket,
    columns: fields.map((field) => ({ field, label: field, kind: 'text' })),
  });
  const { signal } = new AbortController();
  const job = {
    id: '0123456789abcdef',
    startedAt: Date.now(),
    files: PLAIN_FILES,
    folder: folderWith(t),
    signal,
    report: () => undefined,
  };
  const changes = fields.map((column) => ({ column, set: { kind: 'number' } }) as const);
  await changeColumns(engine, new UndoJournal(job), { bucket, changes, used: [] });
  await openKeys(engine, { fallback: false }).put({
    bucket,
    key: 'old.json',
    value: Buffer.from('{"used":1}'),
    contentType: 'application/json',
    writeId: withLastChange('import-fedcba987', { writeId: '', writtenBy: 'ada', writtenAt: Date.UTC(2019, 0, 1) }),
  });

  await revertJournal({ engine, files, links, log: assert.fail }, job);
  assert.deepEqual(
    (await readSchema(engine, bucket)).columns.map(({ kind }) => kind),
    ['number', 'text'],
  );
});

test('emptying the Trash erases its values from undo journals', async (t) => {
  const device = await Device.start(t);
  const call = device.window();
  for (const name of ['emptied', 'kept']) await call('batch', { bucket: name, puts: [{ key: 'a.md', value: name }] });
  const items = ['emptied', 'kept'].map((name) => ({ bucket: name, key: 'a.md' }));
  const { id } = await call('awaitJob', { id: (await call('startDeletion', { items })).id });
  const journal = join(device.dataDir, 'jobs', 'deletion', id, 'journal.jsonl');
  const saved = (): string[] =>
    ['emptied', 'kept'].filter((value) => readFileSync(journal, 'utf8').includes(btoa(value)));
  assert.deepEqual(saved(), ['emptied', 'kept']);
  await call('emptyTrash', { bucket: 'emptied' });
  await soon(async () => assert.deepEqual(await Promise.resolve(saved()), ['kept']));
  const { done, failures } = await call('awaitJob', { id: (await call('undoJob', { id })).id });
  assert.deepEqual([done, failures.map((one) => one.bucket)], [1, ['emptied']]);
});

test('a member that keeps running forgets a preview after an hour, and a job after seven days', async (t) => {
  const clock = new VirtualClock();
  const scope = testScope(clock);
  t.after(() => scope.stop());
  const dataDir = folderWith(t);
  const ready = Promise.resolve();
  const jobs = new Jobs(scope, {
    dataDir,
    team: 'team',
    online: ready,
    writable: ready,
    hasLeft: () => false,
    earliestMs: () => clock.wallMs(),
  });
  const runner = await jobs.open({
    name: 'deletion',
    version: 1,
    schema: v.object(PROGRESS),
    describe: () => ({ kind: 'deletion', items: [] }),
    hasChanged: () => true,
    run: () => ready,
  });
  await (await runner.create(NO_PROGRESS).begin()).ended();
  runner.create(NO_PROGRESS).preview(() => ready);
  const states = (): string[] => runner.list().map(({ status }) => status);
  await clock.advance(3_600_000);
  assert.deepEqual(states(), ['preview', 'done']);
  await clock.advance(UNDO_MS - 3_600_000);
  assert.deepEqual(states(), ['done']);
  await clock.advance(3_600_000);
  assert.deepEqual(states(), []);
  await soon(async () => assert.deepEqual(await Promise.resolve(readdirSync(join(dataDir, 'jobs', 'deletion'))), []));
});
