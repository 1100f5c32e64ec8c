// @tier ci, portable
/** What single kinds of job do after a crash, beyond the rules in `contract.test.ts`. */
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readdirSync, renameSync } from 'node:fs';
import disk from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { test, type TestContext } from 'node:test';
import type { Job } from '../../../../../main/contract/index.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';
import { Device } from '../../exchange/other-teams/device.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { HeldDevice } from './held-device.ts';
import { KEYS, KINDS } from './kinds.ts';

await useInlineWorkers();

const bucket = 'b';

async function setUp(t: TestContext) {
  const held = await HeldDevice.start(t);
  const call = held.device.window();
  return {
    held,
    call,
    texts: async (name = bucket) => (await call('rows', { bucket: name, limit: 1_000 })).rows.map(({ text }) => text),
    async ended(kind: Job['kind']) {
      const { jobs } = await call('jobs', { all: true });
      return call('awaitJob', { id: jobs.find((job) => job.kind === kind)?.id });
    },
    undo: async (id: string) => call('awaitJob', { id: (await call('undoJob', { id })).id }),
  };
}

const records = (name = bucket) => ({ bucket: name, puts: KEYS.map((key) => ({ key, value: '{"n":1}' })) });

test('a resumed import keeps what was edited or deleted since it began', async (t) => {
  const { held, call, texts, ended } = await setUp(t);
  const imports = KINDS.filter(({ kind }) => kind.endsWith('import'));
  const [deleted, edited] = KEYS.slice(-2);
  for (const { kind, start } of imports) {
    const dir = join(held.device.root, kind);
    mkdirSync(dir);
    await call('batch', records(kind));
    const reached = held.hold(kind, 'put', 3);
    await start({ call, bucket: kind, dir, otherTeam: '' });
    await reached;
    held.abandon(kind);
    await call('patch', { bucket: kind, key: edited, fields: [{ field: 'n', to: '3' }] });
    const { context } = await call('get', { bucket: kind, key: deleted });
    await call('delete', { bucket: kind, key: deleted, context });
  }
  await held.crash();
  for (const { kind } of imports) {
    const { state, failures } = await ended(kind);
    assert.deepEqual(await texts(kind), [...KEYS.slice(2).map(() => '{"n":2}'), '{"n":3}'], kind);
    assert.deepEqual([state, ...failures.map(({ code }) => code)], ['done', 'CHANGED_MEANWHILE', 'CHANGED_MEANWHILE']);
  }
});

// @tier ci
test('the restore of an archived store continues after a crash, and can be undone', async (t) => {
  const { held, call, texts, ended, undo } = await setUp(t);
  const { device } = held;
  const former = await Device.start(t);
  await former.window()('batch', records());
  await former.stop();
  const from = 'store.foreign-1';
  cpSync(join(former.dataDir, 'store'), join(device.dataDir, from), { recursive: true });
  const { id } = await call('openBackupRestore', { name: from, from });
  const reached = held.hold(bucket, 'put', 3);
  await call('runBackupRestore', { id });
  await reached;
  await soon(async () => assert.notDeepEqual(await texts(), []));
  held.abandon(bucket);
  await device.stop();
  // The held job still locks the archive's path in this process.
  const moved = join(device.root, 'moved');
  renameSync(device.dataDir, moved);
  await device.restart(['--data-dir', moved]);

  const { state, done } = await ended('backup-restore');
  assert.deepEqual([state, done, (await texts()).length], ['done', KEYS.length, KEYS.length]);
  assert.deepEqual([(await undo(id)).state, await texts()], ['undone', []]);
  assert.deepEqual((await call('status', {})).setAside, [{ folder: from, team: null }]);
});

// @tier ci
test('a restarted export equals an uninterrupted one', async (t) => {
  const { held, call, ended } = await setUp(t);
  const [dir, whole] = [join(held.device.root, 'restarted'), join(held.device.root, 'whole')];
  const filesIn = (path: string) => readdirSync(path, { recursive: true }).sort();
  const gone = { bucket: 'a', key: 'gone.json' };
  await call('batch', { bucket: gone.bucket, puts: [{ key: gone.key, value: '{}' }] });
  await call('batch', records());
  const { context } = await call('get', gone);
  const reached = held.hold(bucket, 'get', 0);
  await call('startFolderExport', { dir });
  await reached;
  await soon(async () => assert.ok((await disk.readdir(join(dir, gone.bucket))).includes('gone.json')));
  await call('delete', { ...gone, context });
  await held.crash();
  assert.equal((await ended('export')).state, 'done');
  await call('awaitJob', { id: (await call('startFolderExport', { dir: whole })).id });
  assert.deepEqual(filesIn(dir), filesIn(whole));
});

// @tier ci
test('a backup that did not fit on the disk fails after a crash, says why, and can be undone', async (t) => {
  const { held, texts, ended, undo } = await setUp(t);
  const former = (await Device.start(t)).window();
  await former('batch', records());
  const { transferId } = await former('startExport', { bucket });
  const chunks: Buffer[] = [];
  for (let isDone = false; !isDone;) {
    const part = await former('nextExport', { transferId });
    chunks.push(Buffer.from(part.text));
    ({ isDone } = part);
  }
  const statfs = t.mock.method(disk, 'statfs');
  statfs.mock.mockImplementationOnce((() => Promise.resolve({ bavail: 0, bsize: 1 })) as unknown as typeof disk.statfs);
  syncBuiltinESMExports();
  t.after(() => {
    statfs.mock.restore();
    syncBuiltinESMExports();
  });
  const reached = held.hold(bucket, 'put', 3);
  const choice = { name: 'backup.jsonl', bringBack: false, fallback: false };
  await Promise.race([reached, held.device.session.backupRestores.restore(choice, false, Readable.from(chunks))]);
  await soon(async () => assert.notDeepEqual(await texts(), []));
  await held.crash();
  const { id, state, error } = await ended('backup-restore');
  assert.equal(state, 'failed');
  assert.match(error?.message ?? '', /wasn’t enough disk space/);
  assert.deepEqual([(await undo(id)).state, await texts()], ['undone', []]);
});
