/** Permanent ids through the calls of a real member. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { after, test } from 'node:test';
import { exportLines } from '../../../../../main/exchange/backup/transfer-export.ts';
import { importLines } from '../../../../../main/exchange/backup/transfer-import.ts';
import type { KeyName } from '../../../../../main/contract/index.ts';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { openKeys } from '../../../../../main/base/engine/keys.ts';
import { logOf } from '../../../../../main/data/moves/record/marks.ts';
import { startMember, type Member } from '../../../../../main/server/member/member.ts';
import { realParts } from '../../../../../main/server/member/parts.ts';
import { isRecordId } from '../../../../../main/shared/record-id.ts';
import { MOVES_BUCKET } from '../../../../../p2p/index.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';

await useInlineWorkers();

const NOBODY = { passphrase: () => Promise.reject(new Error('asked')), keychain: undefined };
const root = mkdtempSync(join(tmpdir(), 'ringleaf-ids-'));
const running: Member[] = [];
after(async () => {
  for (const member of running) await member.stop();
  rmSync(root, { recursive: true, force: true });
});

/** `stock/Drill` is the key `Drill` in the bucket `stock`. */
function nameOf(path: string): KeyName {
  return { bucket: path.slice(0, path.indexOf('/')), key: path.slice(path.indexOf('/') + 1) };
}

async function newTeam() {
  const engines: Engine[] = [];
  const openMembership: typeof realParts.openMembership = async (init) => {
    const membership = await realParts.openMembership(init);
    engines.push(membership.engine);
    return membership;
  };
  const args = [
    '--listen',
    '/ip4/127.0.0.1/tcp/0',
    '--no-mdns',
    '--no-dht',
    '--create-team',
    'Shop',
    '--partitions',
    '8',
  ];
  const options = parseStartOptions(['--data-dir', mkdtempSync(join(root, 'member-')), ...args], {});
  const member = await startMember(options, () => undefined, NOBODY, { ...realParts, openMembership });
  running.push(member);
  const { dispatch } = member;
  const engine = engines[0] ?? assert.fail();
  await dispatch.call('beginBucket', { bucket: 'stock' });
  return {
    dispatch,
    engine,
    async put(path: string, value = '{"count":1}') {
      const { context } = await openKeys(engine).read(nameOf(path));
      const content = { value, encoding: 'utf8', contentType: 'application/json' } as const;
      await dispatch.call('put', { ...nameOf(path), ...content, ...(context !== '' && { context }) });
    },
    move: (from: string, to: string, folder = false) =>
      dispatch.call('move', { from: nameOf(from), to: nameOf(to), folder }),
    async id(path: string) {
      const { bucket, key } = nameOf(path);
      return (await dispatch.call('recordIds', { bucket, keys: [key] })).ids[0] ?? assert.fail('no id');
    },
    async find(id: string) {
      const record = await dispatch.call('findRecord', { id });
      return record.state === 'found' ? `${record.bucket}/${record.key}` : record.state;
    },
    async importFrom(other: Engine) {
      const lines: Buffer[] = [];
      for await (const { text } of exportLines(other, undefined)) lines.push(Buffer.from(text));
      assert.deepEqual((await importLines(engine, Readable.from(lines), { dryRun: false })).failed, []);
    },
  };
}

test('issuing an id leaves the record as it is, and a record has one id', async () => {
  const { dispatch, put, id } = await newTeam();
  await put('stock/Drill');
  const state = async () => [
    await dispatch.call('history', nameOf('stock/Drill')),
    await dispatch.call('buckets', {}),
    (await dispatch.call('conflicts', {})).conflicts,
  ];
  const before = await state();
  const [first, second] = await Promise.all([id('stock/Drill'), id('stock/Drill')]);
  assert.ok(isRecordId(first));
  assert.equal(second, first);
  assert.deepEqual(await state(), before);
  await put('stock/Drill', '{"count":2}');
  assert.deepEqual((await dispatch.call('recordIds', { bucket: 'stock', keys: ['Saw', 'Drill'] })).ids, [null, first]);
  const { records } = await dispatch.call('resolveIds', { ids: ['Drill', 'FGHJKLNPRSTVXBTT', first.toLowerCase()] });
  assert.deepEqual(records, [null, null, nameOf('stock/Drill')]);
});

// @tier ci
test('an id follows renames, moves of folders and a swap, and passes to no copy or successor', async () => {
  const { dispatch, put, move, id, find } = await newTeam();
  await put('stock/Drill');
  await put('stock/Saw');
  const [drill, saw] = [await id('stock/Drill'), await id('stock/Saw')];
  for (const [from, to] of [
    ['Drill', 'x'],
    ['Saw', 'Drill'],
    ['x', 'Saw'],
  ])
    await move(`stock/${from}`, `stock/${to}`);
  assert.deepEqual([await find(drill), await find(saw)], ['stock/Saw', 'stock/Drill']);
  await move('stock/Saw', 'tools/power/Drill');
  await move('tools/power/', 'tools/electric/', true);
  await move('tools/', 'machines/', true);
  await put('stock/Saw');
  const copy = await dispatch.call('duplicate', nameOf('machines/electric/Drill'));
  assert.equal(await find(drill), 'machines/electric/Drill');
  const ids = [drill, saw, await id('stock/Saw'), await id(`${copy.bucket}/${copy.key}`)];
  assert.equal(new Set(ids).size, 4);
  assert.equal(await id('machines/electric/Drill'), drill);
});

// @tier ci
test('an id returns with its deleted record, unless another record has been moved to the title', async () => {
  const { dispatch, put, move, id, find } = await newTeam();
  await put('stock/Drill');
  await put('stock/Saw');
  const drill = await id('stock/Drill');
  await dispatch.call('deleteRecord', nameOf('stock/Drill'));
  assert.deepEqual(await dispatch.call('findRecord', { id: drill }), { state: 'deleted', ...nameOf('stock/Drill') });
  await dispatch.call('undelete', nameOf('stock/Drill'));
  assert.equal(await find(drill), 'stock/Drill');
  await dispatch.call('deleteRecord', nameOf('stock/Drill'));
  await move('stock/Saw', 'stock/Drill');
  assert.equal(await find(drill), 'deleted');
  assert.notEqual(await id('stock/Drill'), drill);
});

// @tier ci
test('an id needs neither the move log nor the history', async () => {
  const { dispatch, engine, put, move, id, find } = await newTeam();
  await dispatch.call('setBucket', { bucket: 'stock', historyVersions: 0 });
  await put('stock/Drill');
  const drill = await id('stock/Drill');
  await move('stock/Drill', 'stock/Old drill');
  const keys = openKeys(engine);
  const log = { bucket: MOVES_BUCKET, key: logOf(nameOf('stock/Drill')) };
  await keys.write({ ...log, value: undefined, contentType: '', context: (await keys.read(log)).context });
  assert.equal(await find(drill), 'stock/Old drill');
});

// @tier ci
test('ids survive a backup that is imported into a new team, and into another one after that', async () => {
  const first = await newTeam();
  for (const key of ['Drill', 'Saw', 'Vice', 'File']) await first.put(`stock/${key}`);
  const ids = [await first.id('stock/Drill'), await first.id('stock/Saw'), await first.id('stock/Vice')];
  await first.move('stock/Drill', 'stock/Old drill');
  await first.put('stock/Drill');
  await first.dispatch.call('deleteRecord', nameOf('stock/Vice'));
  await first.move('stock/File', 'stock/Vice');
  const [second, third] = [await newTeam(), await newTeam()];
  await second.importFrom(first.engine);
  assert.deepEqual(await Promise.all(ids.map(second.find)), ['stock/Old drill', 'stock/Saw', 'deleted']);
  assert.equal(await second.id('stock/Saw'), ids[1]);
  await second.move('stock/Old drill', 'stock/Spare drill');
  await second.put('stock/Old drill');
  await third.importFrom(second.engine);
  await third.move('stock/Saw', 'stock/Hand saw');
  await third.put('stock/Saw');
  assert.deepEqual(await Promise.all(ids.map(third.find)), ['stock/Spare drill', 'stock/Hand saw', 'deleted']);
});

// @tier ci
test('the search finds a record by its id', async () => {
  const { dispatch, put, move, id } = await newTeam();
  await put('stock/Drill');
  const drill = await id('stock/Drill');
  await move('stock/Drill', 'stock/Old drill');
  const { hits } = await dispatch.call('search', { q: drill.toLowerCase() });
  assert.deepEqual(
    hits.map(({ key, where, snippet }) => [key, where, snippet]),
    [['Old drill', 'id', drill]],
  );
  assert.deepEqual((await dispatch.call('search', { q: drill, bucket: 'notes' })).hits, []);
});
