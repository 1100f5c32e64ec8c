/** Both restores as jobs of whole members. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import fs from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { test, type TestContext } from 'node:test';
import type { Job } from '../../main/contract/index.ts';
import { stateField } from '../../main/data/reminders/state-field.ts';
import type { ExportLine } from '../../main/exchange/backup/backup-line.ts';
import { exportLines } from '../../main/exchange/backup/transfer-export.ts';
import { RESERVE_BYTES } from '../../p2p/bounds.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const BUCKET = 'stock';
const KEYS = Array.from({ length: 200 }, (_, at) => `k${String(at).padStart(3, '0')}`);
const LAST = 'k199';
const PASSPHRASE = 'longer than eight';

async function write(device: Device, value: string, keys: readonly string[] = KEYS): Promise<void> {
  const put = async (key: string): Promise<unknown> => {
    const { context } = await device.call('get', { bucket: BUCKET, key });
    const version = { value, encoding: 'utf8', contentType: 'text/plain' } as const;
    return device.call('put', { bucket: BUCKET, key, ...version, ...(context !== '' && { context }) });
  };
  for (let from = 0; from < keys.length; from += 50) await Promise.all(keys.slice(from, from + 50).map(put));
}

/** The number of keys with each value. */
async function values(device: Device, keys: readonly string[] = KEYS): Promise<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const key of keys) {
    const { siblings } = await device.call('get', { bucket: BUCKET, key });
    const value = siblings.map((one) => one.value ?? 'none').join() || 'none';
    counts[value] = (counts[value] ?? 0) + 1;
  }
  return counts;
}

async function backupOf(team: VirtualTeam, device: Device): Promise<string> {
  const lines = Readable.from(exportLines(device.member.dispatch.engine(), undefined, { isReachable: true }));
  return (await team.run(lines.map(({ text }: ExportLine) => text).toArray())).join('');
}

async function upload(device: Device, text: string, bringBack = false): Promise<string> {
  const { id } = await device.call('openBackupRestore', { name: 'backup.jsonl' });
  await device.call('uploadBackup', { id, bytes: Buffer.from(text).toString('base64') });
  await device.call('previewBackupRestore', { id, bringBack });
  assert.equal((await device.call('awaitJob', { id })).state, 'preview');
  return id;
}

async function restore(device: Device, text: string, bringBack = false): Promise<Job> {
  const { id } = await device.call('runBackupRestore', { id: await upload(device, text, bringBack) });
  return device.call('awaitJob', { id });
}

async function undo(device: Device, { id }: Pick<Job, 'id'>): Promise<Job> {
  await device.call('undoJob', { id });
  return device.call('awaitJob', { id });
}

/** Kills the member in the middle of the work. Each write takes time, so that the job has saved some progress. */
async function crashDuring(team: VirtualTeam, device: Device, work: () => Promise<unknown>): Promise<void> {
  const crashed = Promise.withResolvers<void>();
  let writes = 0;
  device.member.dispatch.onEvent((event) => {
    if (event.type !== 'put' || event.bucket !== BUCKET) return;
    team.clock.jump(20);
    if ((writes += 1) === 100) setImmediate(() => crashed.resolve(device.crash()));
  });
  const ended = work().catch(() => undefined);
  await team.run(crashed.promise);
  await ended;
}

/** A team whose keys have the value `then` at the time `at`. */
async function changedTeam(t: TestContext) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await write(ada, 'then');
  await team.pass(1_000);
  return { team, ada, ben, at: new Date(team.clock.wallMs() - 1).toISOString() };
}

const STARTS = {
  'a restore to a time': async (_team: VirtualTeam, ada: Device, at: string) => () =>
    ada.call('restoreBucket', { bucket: BUCKET, at }),
  async 'the restore of an uploaded backup'(team: VirtualTeam, ada: Device) {
    const text = await backupOf(team, ada);
    return () => restore(ada, text, true);
  },
  async 'the restore of an encrypted daily backup'(team: VirtualTeam, ada: Device) {
    // The key derivation runs in real time, so these calls must not move the clock.
    const { dispatch } = ada.member;
    await dispatch.call('setBackups', { dir: join(team.dir, 'backups'), passphrase: PASSPHRASE });
    const file = (await ada.call('runBackup', {})).last?.file ?? assert.fail();
    await ada.call('stopBackups', {});
    const { id } = await dispatch.call('openBackupRestore', {
      name: 'daily',
      backup: { file, passphrase: PASSPHRASE },
    });
    return async () => {
      await ada.call('previewBackupRestore', { id, bringBack: true });
      await ada.call('awaitJob', { id });
      await ada.call('runBackupRestore', { id });
    };
  },
};

for (const [name, prepare] of Object.entries(STARTS))
  // @tier ci
  test(`${name} goes on after a crash, spares later work, and is undone after a restart`, TIMEOUT, async (t) => {
    const { team, ada, ben, at } = await changedTeam(t);
    const work = await prepare(team, ada, at);
    await write(ada, 'now');
    await crashDuring(team, ada, work);
    const half = await values(ben);
    assert.ok(half['then'] !== undefined && half['now'] !== undefined, JSON.stringify(half));
    const saved = readdirSync(join(ada.dataDir, 'jobs'), { recursive: true, withFileTypes: true });
    for (const file of saved.filter((entry) => entry.isFile()))
      assert.ok(!readFileSync(join(file.parentPath, file.name), 'utf8').includes(PASSPHRASE), file.name);
    await team.pass(1_000);
    await write(ben, 'meanwhile', [LAST]);

    await ada.start();
    const { id } = (await ada.call('jobs', { all: true })).jobs[0] ?? assert.fail();
    const job = await ada.call('awaitJob', { id });
    assert.deepEqual([job.state, job.done], ['done', job.total]);
    if (job.kind === 'restore') assert.deepEqual([job.details.restored, job.details.skipped], [199, [LAST]]);
    assert.deepEqual(await values(ben), { then: 199, meanwhile: 1 });

    await write(ben, 'later', ['k000']);
    await ada.stop();
    await ada.start();
    await team.pass(10_000);
    const { state, done, kept, failed } = await undo(ada, job);
    assert.deepEqual([state, done, kept, failed], ['undone', 199, 1, 0]);
    assert.deepEqual([await values(ben), ada.errors], [{ later: 1, now: 198, meanwhile: 1 }, []]);
  });

test('a restore skips the keys that were written since its preview', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await write(ada, 'then', ['a', 'b', 'c']);
  await team.pass(1_000);
  const at = new Date(team.clock.wallMs() - 1).toISOString();
  await write(ada, 'now', ['a', 'b', 'c']);
  const { id } = await ada.call('previewRestore', { bucket: BUCKET, at, keys: ['a', 'b'] });
  await ada.call('awaitJob', { id });
  await write(ada, 'later', ['b']);
  await ada.call('runRestore', { id });
  const job = await ada.call('awaitJob', { id });
  assert.deepEqual(job.kind === 'restore' && [job.details.restored, job.details.skipped], [1, ['b']]);
  assert.deepEqual(await values(ada, ['a', 'b', 'c']), { then: 1, later: 1, now: 1 });
  await assert.rejects(ada.call('runRestore', { id }), { code: 'NOT_FOUND' });
});

test('an undo leaves alone the keys that the restore did not write', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await write(ada, 'then', ['a']);
  const text = await backupOf(team, ada);
  await write(ada, 'now', ['a']);
  const merged = await restore(ada, `${text}${JSON.stringify({ bucket: BUCKET, key: 'b', value: 'new' })}`);
  await restore(ada, text, true);
  assert.equal((await undo(ada, merged)).total, 1);
  assert.deepEqual(await values(ada, ['a', 'b']), { then: 1, none: 1 });
});

// @tier ci, portable
test('undoing the restore of a move leaves the note under its earlier key', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await write(ada, 'note', ['a']);
  await team.separate([ben]);
  await ben.call('move', { from: { bucket: BUCKET, key: 'a' }, to: { bucket: BUCKET, key: 'b' } });
  const job = await restore(ada, await backupOf(team, ben));
  const read = (key: string) => ada.call('get', { bucket: BUCKET, key, r: 'one' });
  const notes = async () => [(await read('a')).siblings[0]?.value, (await read('b')).siblings[0]?.value];
  assert.deepEqual(await notes(), [null, 'note']);
  await undo(ada, job);
  await team.pass(10_000);
  assert.deepEqual(await notes(), ['note', null]);
});

test('undoing a restore keeps a record recreated since', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const at = new Date(team.clock.wallMs()).toISOString();
  await team.pass(1_000);
  await write(ada, 'first', ['a']);
  const { job = '' } = await ada.call('restoreBucket', { bucket: BUCKET, at });
  assert.deepEqual(await values(ada, ['a']), { none: 1 });
  await write(ada, 'later', ['a']);
  assert.deepEqual([(await undo(ada, { id: job })).kept, await values(ada, ['a'])], [1, { later: 1 }]);
});

test(
  'a streamed backup is restored, and can be undone, if the disk has no room to save it first',
  TIMEOUT,
  async (t) => {
    const { team, ada } = await formTeam(t, ['ada']);
    const keys = KEYS.slice(0, 10);
    const lines = keys.map((key) => Buffer.from(`${JSON.stringify({ bucket: BUCKET, key, value: 'new' })}\n`));
    let roomBytes = 0;
    t.mock.method(fs, 'statfs', () => Promise.resolve({ bavail: RESERVE_BYTES + roomBytes, bsize: 1 }));
    syncBuiltinESMExports();
    t.after(() => {
      t.mock.restoreAll();
      syncBuiltinESMExports();
    });
    for (roomBytes of [-1, 400]) {
      const choice = { name: '', bringBack: false, fallback: false };
      const { written, job = '' } = await team.run(
        ada.member.dispatch.session().backupRestores.restore(choice, false, Readable.from(lines)),
      );
      assert.deepEqual([written, await values(ada, keys)], [10, { new: 10 }]);
      await undo(ada, { id: job });
      assert.deepEqual(await values(ada, keys), { none: 10 });
    }
  },
);

test('a clock that runs ahead for a while does not end the time for an undo', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const job = await restore(ada, JSON.stringify({ bucket: BUCKET, key: LAST, value: 'new' }));
  const wallMs = team.clock.wallMs.bind(team.clock);
  const ahead = t.mock.method(team.clock, 'wallMs', () => wallMs() + 30 * 24 * 3_600_000);
  await ada.call('openBackupRestore', { name: 'next.jsonl' });
  ahead.mock.restore();
  await undo(ada, job);
  assert.deepEqual(await values(ada, [LAST]), { none: 1 });
});

// @tier ci, portable
test('a whole folder that goes back gets the columns that were deleted since', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], { partitions: 4 });
  const bucket = BUCKET;
  const remove = (...fields: string[]) =>
    ada.call('changeSchema', { bucket, changes: fields.map((column) => ({ column, set: { deleted: true } })) });
  const shown = async () =>
    (await ada.call('schema', { bucket })).columns.filter(({ deleted }) => deleted !== true).map(({ field }) => field);
  await ada.call('beginBucket', { bucket });
  await write(ada, '{"price":1,"old":2}', ['row']);
  await remove('old');
  await team.pass(1_000);
  const at = new Date(team.clock.wallMs()).toISOString();
  await team.pass(1_000);
  await remove('price', stateField('price'));
  const goBack = async (range: { keys?: string[] }) => {
    const { id } = await ada.call('previewRestore', { bucket, at, ...range });
    await ada.call('awaitJob', { id });
    assert.deepEqual(await shown(), []);
    await ada.call('runRestore', { id });
    return ada.call('awaitJob', { id });
  };
  await goBack({ keys: ['row'] });
  await ada.call('restoreBucket', { bucket, at, prefix: 'r' });
  const job = await goBack({});
  assert.deepEqual(await shown(), ['price']);
  await undo(ada, job);
  assert.deepEqual((await ada.call('restoreBucket', { bucket, at, dryRun: true })).columns, ['price']);
  assert.deepEqual(await shown(), []);
  await write(ada, '{"old":2}', ['row']);
  const report = await ada.call('restoreBucket', { bucket, at });
  assert.deepEqual([await shown(), await values(ada, ['row'])], [['price'], { '{"price":1,"old":2}': 1 }]);
  await undo(ada, { id: report.job! });
  await ada.call('setBucket', { bucket, merging: 'people' });
  await ada.call('restoreBucket', { bucket, at });
  assert.deepEqual(await shown(), []);
});
