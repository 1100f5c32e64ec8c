/** Each internal bucket is guarded, backed up and restored as its row in the table says. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { test, type TestContext } from 'node:test';
import { isSetUp, setUp } from '../../main/base/engine/internal-buckets.ts';
import {
  COMMENTS_BUCKET,
  EXPIRY_BUCKET,
  INTERNAL_BUCKETS,
  type InternalBucketName,
  TITLES_BUCKET,
} from '../../main/base/formats/internal-buckets.ts';
import type { ExportLine } from '../../main/exchange/backup/backup-line.ts';
import { exportLines } from '../../main/exchange/backup/transfer-export.ts';
import { CALLS, isCallName } from '../../main/server/api/calls.ts';
import { allRoutes } from '../../main/server/api/http/routes/index.ts';
import { COLUMNS_BUCKET, TRASH_BUCKET } from '../../p2p/index.ts';
import { writeKey } from '../../main/data/files/calls.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const NAMES = Object.keys(INTERNAL_BUCKETS) as InternalBucketName[];
const SAW = { bucket: 'stock', key: 'Saw' };
const RECORD = { value: '{"count":5}', encoding: 'utf8', contentType: 'application/json' } as const;
const COUNT = { field: 'count', label: 'Count', kind: 'count' } as const;

const sessionOf = (device: Device) => device.member.backend.activeSession;

function backUp(team: VirtualTeam, device: Device, bucket?: string): Promise<string[]> {
  const lines = Readable.from(exportLines(sessionOf(device).engine, bucket));
  return team.run(lines.map(({ text }: ExportLine) => text).toArray());
}

function restore(team: VirtualTeam, device: Device, lines: readonly string[]) {
  const choice = { name: 'backup', bringBack: false, fallback: true };
  return team.run(
    sessionOf(device).backupRestores.restore(choice, false, Readable.from([Buffer.from(lines.join(''))])),
  );
}

async function withEditor(t: TestContext) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben'], { partitions: 8 });
  await ada.call('enableAccess', { enabled: true });
  await team.until(() => assert.equal(sessionOf(ben).engine.standing().access, 'editor'));
  return { team, ada, ben };
}

// @tier ci, portable
test('comments, titles and tables stay when their buckets get other settings', async (t) => {
  const { team, ada } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan'], { partitions: 8 });
  await ada.call('put', { ...SAW, ...RECORD });
  await ada.call('addComment', { ...SAW, text: 'Blunt' });
  await ada.call('setFolderTitle', { bucket: 'stock', title: 'Tools' });
  await ada.call('setColumns', { bucket: 'stock', columns: [COUNT] });
  for (const bucket of [COMMENTS_BUCKET, TITLES_BUCKET, COLUMNS_BUCKET]) await ada.call('setBucket', { bucket, n: 3 });
  await team.pass(60_000);
  await ada.call('addComment', { ...SAW, text: 'Sharpened' });
  await team.pass(5_000);
  for (const device of team.devices) {
    assert.deepEqual(
      (await device.call('comments', SAW)).comments.map(({ text }) => text),
      ['Blunt', 'Sharpened'],
    );
    assert.equal((await device.call('folderTitles', {})).folders[0]?.title, 'Tools');
    assert.deepEqual((await device.call('declaredTables', {})).tables, ['stock']);
    assert.equal((await team.run(sessionOf(device).localSchema('stock'))).columns.length, 1);
  }
});

test('every route that writes needs the access of the bucket', async (t) => {
  const { team, ada, ben } = await withEditor(t);
  const { dispatch } = ben.member;
  const routes = allRoutes(dispatch, {} as never, {} as never).filter(({ path }) => path.includes(':bucket'));
  const calls = routes
    .map(({ operation }) => operation.id)
    .filter(isCallName)
    .filter((id) => CALLS[id].needs === 'editor');
  const streams = routes.filter(({ needs }) => needs === 'editor');
  assert.ok(calls.length > 10 && streams.length > 0);
  await assert.rejects(dispatch.call('put', { bucket: { toString: 1 } }), { code: 'BAD_REQUEST' });
  for (const bucket of NAMES) {
    const { needs } = INTERNAL_BUCKETS[bucket];
    const code = needs === 'admin' ? 'FORBIDDEN' : 'BAD_REQUEST';
    // A call that has passed the access check fails on the unknown parameter.
    for (const id of calls)
      await assert.rejects(dispatch.call(id, { bucket, context: 'a', unknown: 1 }), { code }, `${id} ${bucket}`);
    for (const route of needs === 'admin' ? streams : [])
      await assert.rejects(async () => route.handle({} as never, { bucket }), { code }, route.path);
    const writes = [
      () => ben.call('setBucket', { bucket, n: 2 }),
      () => ben.call('put', { bucket, key: 'a', ...RECORD }),
      () => ben.call('batch', { bucket, puts: [{ key: 'b', value: '{}' }] }),
      () => team.run(dispatch.write({ bucket, key: 'c', contentType: 'text/plain' }, Buffer.from('c'))),
    ];
    for (const write of writes) await (needs === 'editor' ? write() : assert.rejects(write(), { code }));
    if (needs === null) continue;
    await ada.call('put', { bucket, key: 'd', ...RECORD });
    assert.equal((await ben.call('get', { bucket, key: 'd' })).siblings.length, 1);
  }
});

test('an editor’s restore sets no rule of expiry, and passes over the present ones', async (t) => {
  const { team, ada, ben } = await withEditor(t);
  await ada.call('setExpiry', { bucket: 'sessions', afterS: 60 });
  const lines = await backUp(team, ada);
  assert.deepEqual((await restore(team, ben, lines)).failed, []);

  const line = lines.find((one) => one.includes('"key":"sessions"'))!;
  const value: unknown = JSON.parse(line).siblings[0].value;
  const forged = [JSON.stringify({ bucket: EXPIRY_BUCKET, key: 'stock', value }), line.replace('60', '61')];
  for (const one of forged) assert.equal((await restore(team, ben, [one])).failed[0]?.error.code, 'FORBIDDEN');
  assert.deepEqual(await ada.call('expiry', { bucket: 'stock' }), { bucket: 'stock' });
  assert.equal((await ada.call('expiry', { bucket: 'sessions' })).afterS, 60);
  await restore(team, ada, forged.slice(0, 1));
  assert.equal((await ada.call('expiry', { bucket: 'stock' })).afterS, 60);
});

// @tier ci, portable
test('backups hold and restore the buckets that the table lists', async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], { partitions: 8 });
  const old = { bucket: 'stock', key: 'old/Saw' };
  await ada.call('beginBucket', { bucket: 'stock' });
  await ada.call('setColumns', { bucket: 'stock', columns: [COUNT] });
  await ada.call('setFolderTitle', { bucket: 'stock', title: 'Tools' });
  await ada.call('setExpiry', { bucket: 'stock', afterS: 86_400 });
  const sheet = await ada.call('openSheetImport', { name: 'a.csv', bucket: 'stock', dryRun: false });
  await ada.call('uploadSheet', { id: sheet.id, bytes: btoa('key,count\nold/Saw,5'), isLast: true });
  await ada.call('awaitJob', { id: sheet.id });
  await ada.call('patch', { ...old, fields: [], add: [{ field: 'count', amount: '1' }] });
  await ada.call('addComment', { ...old, text: 'Blunt' });
  await ada.call('mergePeople', { from: 'Adah', to: 'ada' });
  await ada.call('move', { from: { ...old, key: 'old/' }, to: { ...old, key: 'new/' }, folder: true });
  await ada.call('setBucket', { bucket: 'stock', search: false });
  await ada.call('setTeamTitle', { title: 'Joinery' });
  const file = { bucket: 'stock', key: 'Manual.zip', contentType: 'application/zip' };
  const { value, contentType } = await team.run(
    sessionOf(ada).files.uploads.store(file, Readable.from([Buffer.alloc(1_100_000)])),
  );
  await team.run(writeKey(ada.member.backend, { ...file, contentType }, value));
  await team.run(setUp(sessionOf(ada).engine, TRASH_BUCKET));
  const used = (device: Device) => NAMES.filter((name) => isSetUp(sessionOf(device).engine, name));
  assert.deepEqual(used(ada), NAMES);

  const whole = await backUp(team, ada);
  const order = whole
    .map((line) => JSON.parse(line))
    .flatMap(({ bucket, key }): unknown => (key === undefined ? [] : bucket));
  const positioned = (at: string) => NAMES.filter((name) => INTERNAL_BUCKETS[name].teamBackup === at);
  assert.deepEqual([order.slice(0, 1), order.slice(-1)], [positioned('first'), positioned('last')]);
  for (const [name, lines, expected] of [
    ['team', whole, NAMES.filter((one) => INTERNAL_BUCKETS[one].teamBackup !== 'never')],
    ['bucket', await backUp(team, ada, 'stock'), NAMES.filter((one) => INTERNAL_BUCKETS[one].inBucketBackup)],
  ] as const) {
    const device = await team.add(name);
    await device.call('createTeam', { name, partitions: 8 });
    assert.deepEqual((await restore(team, device, lines)).failed, []);
    assert.deepEqual(used(device), expected, name);
    const stored = await team.run(sessionOf(device).engine.execute({ kind: 'buckets' }));
    assert.ok(stored.kind === 'buckets');
    assert.deepEqual(
      NAMES.filter((one) => stored.buckets.includes(one)),
      expected,
      name,
    );
  }
});
