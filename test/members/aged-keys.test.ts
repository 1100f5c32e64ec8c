// @tier full
/** Tests records that were edited in many boots. */
import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { hashOfParts } from '../../main/base/formats/versions.ts';
import { arrivalMark, birthOf, closingMarks, deletionMark, endedMark } from '../../main/data/moves/record/marks.ts';
import { birthMarks, stayOf } from '../../main/data/moves/record/origin.ts';
import { contextOfToken, EMPTY_CONTEXT, union, unionOf } from '../../p2p/index.ts';
import { decodeMessage } from '../../p2p/wire/codec.ts';
import { agedContext, agedLine } from '../aged.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'shop';
const JSON_VALUE = { encoding: 'utf8', contentType: 'application/json', fallback: true } as const;

const read = (device: Device, key = 'Drill') => device.call('get', { bucket, key, r: 'one' });
const recordsAt = async (device: Device, key?: string) =>
  (await read(device, key)).siblings.map(({ value }) => JSON.parse(value ?? 'null') as object | null);
const save = (device: Device, record: object, context: string) =>
  device.call('put', { bucket, key: 'Drill', value: JSON.stringify(record), context, ...JSON_VALUE });
const rename = (device: Device) =>
  device.call('move', { from: { bucket, key: 'Drill' }, to: { bucket, key: 'Auger' } });

async function setUp(t: TestContext, boots: number) {
  const formed = await formTeam(t, ['ada', 'ben', 'cleo']);
  const { team, ada } = formed;
  await ada.call('beginBucket', { bucket });
  const file = join(team.dir, 'aged.jsonl');
  writeFileSync(file, agedLine(bucket, 'Drill', '{"n":100}', 'application/json', boots));
  assert.deepEqual((await ada.call('restoreBackup', { file })).failed, []);
  await team.pass(5_000);
  /** Writes the record again, as if it had been saved in further boots. */
  async function age(device: Device, more: number, seed: string): Promise<void> {
    const keys = device.member.backend.session.moves;
    const { context, siblings } = await team.run(keys.read({ bucket, key: 'Drill' }));
    const past = union(contextOfToken(bucket, 'Drill', context), agedContext(more, seed));
    await team.run(
      keys.write({ bucket, key: 'Drill', value: siblings[0]!.value, contentType: 'application/json', past }),
    );
  }
  return { ...formed, age };
}

async function checkEverydayWork(t: TestContext, boots: number): Promise<void> {
  const { team, ada, ben, cleo, age } = await setUp(t, boots);
  await save(ben, { n: 100, a: 0, b: 0 }, (await read(ada)).context);
  await age(ada, 95, 'just below a fold');
  const { context } = await read(cleo);
  assert.ok(context.length < 4_000, `the token has ${context.length} characters`);
  assert.equal((await read(ben)).context, context);

  let bytes = 0;
  team.network.onSend = (frame) => void (bytes += decodeMessage(frame).kind.startsWith('gossip') ? 0 : frame.length);
  const saved = await save(ada, { n: 100, a: 1, b: 0 }, context);
  assert.ok(bytes / 2 < 8_000, `each replica cost ${bytes / 2} bytes`);
  assert.equal((await read(ben)).context, saved.context);

  await save(ben, { n: 100, a: 0, b: 1 }, context);
  await team.until(async () => assert.deepEqual(await recordsAt(cleo), [{ n: 100, a: 1, b: 1 }]));
  await cleo.call('patch', { bucket, key: 'Drill', fields: [], add: [{ field: 'n', amount: '-3' }] });
  const [id] = (await ada.call('recordIds', { bucket, keys: ['Drill'] })).ids;
  await ada.call('deleteRecord', { bucket, key: 'Drill' });
  await ben.call('undelete', { bucket, key: 'Drill' });

  const before = await read(cleo);
  await rename(ada);
  await save(cleo, { n: 97, a: 2, b: 1 }, before.context);
  await team.until(async () => assert.deepEqual(await recordsAt(ben, 'Auger'), [{ n: 97, a: 2, b: 1 }]));
  assert.partialDeepStrictEqual(await ben.call('findRecord', { id: id! }), { state: 'found', key: 'Auger' });
  assert.deepEqual(
    team.devices.flatMap(({ errors }) => errors),
    [],
  );
}

// @tier ci
test('a record of 3,000 boots is saved, merged, counted, deleted, undeleted and renamed', TIMEOUT, (t) =>
  checkEverydayWork(t, 3_000),
);

test('a record of 60,000 boots is saved, merged, counted, deleted, undeleted and renamed', TIMEOUT, (t) =>
  checkEverydayWork(t, 60_000),
);

// @tier ci
test('a token outlives restarts and concurrent folds, and replaces only what it has seen', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo, age } = await setUp(t, 600);
  await ada.call('setBucket', { bucket, merging: 'people' });
  const old = (await read(ada)).context;
  await team.separate([ada], [ben]);
  for (const round of [1, 2, 3]) for (const device of [ada, ben]) await age(device, 150, device.name + round);
  await team.heal();
  await team.until(async () => assert.equal((await read(cleo)).siblings.length, 2));
  const { context } = await read(cleo);
  assert.ok(context.length < 4_000);
  for (const device of team.devices) await device.stop();
  for (const device of team.devices) await device.start();
  await team.pass(10_000);
  assert.equal((await save(ben, { n: 1 }, context)).siblings, 1);
  assert.equal((await save(cleo, { n: 2 }, old)).siblings, 2);
});

// @tier ci
test('a write is refused until the segment of its token is reachable', TIMEOUT, async (t) => {
  const { team, ada, cleo, age } = await setUp(t, 600);
  await team.separate([cleo]);
  await age(ada, 150, 'apart');
  const { context } = await read(ada);
  await assert.rejects(save(cleo, { n: 1 }, context), { code: 'QUORUM_UNREACHABLE' });
  await assert.rejects(save(ada, { n: 1 }, context.slice(0, -4)), { code: 'BAD_REQUEST' });
  await team.heal();
  await team.until(() => save(cleo, { n: 1 }, context));
  assert.deepEqual(await recordsAt(ada), [{ n: 1 }]);
});

test('a moved aged record returns from a backup in a new team, and leaves the Trash for good', TIMEOUT, async (t) => {
  const { team, ada, ben } = await setUp(t, 60_000);
  const [id] = (await ada.call('recordIds', { bucket, keys: ['Drill'] })).ids;
  await rename(ada);
  await ada.call('setBackups', { dir: join(team.dir, 'backups') });
  const { last } = await ada.call('runBackup', {});
  const dan = await team.add('dan');
  await dan.call('createTeam', { name: 'Restored' });
  assert.deepEqual((await dan.call('restoreBackup', { file: last!.file })).failed, []);
  assert.deepEqual(await recordsAt(dan, 'Auger'), [{ n: 100 }]);
  assert.partialDeepStrictEqual(await dan.call('findRecord', { id: id! }), { state: 'found', key: 'Auger' });

  const versions = async () =>
    (await team.run(ben.member.backend.session.moves.history({ bucket, key: 'Drill' }))).versions;
  await ada.call('deleteRecord', { bucket, key: 'Auger' });
  assert.equal((await versions()).length, 1);
  await ada.call('emptyTrash', {});
  await team.until(async () => assert.equal((await versions()).length, 0));
});

// @tier ci
test('a device that was away follows the move of an aged record by itself', TIMEOUT, async (t) => {
  const { team, ada, cleo } = await setUp(t, 700);
  await team.separate([cleo]);
  await rename(ada);
  await team.heal();
  await team.pass(60_000);
  await team.separate([cleo]);
  assert.deepEqual((await read(cleo)).movedTo, { bucket, key: 'Auger' });
});

test('a title that was reused daily for five years still begins a new record', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const name = { bucket, key: 'Drill' };
  await ada.call('beginBucket', { bucket });
  const ended = Array.from({ length: 1_250 }, (_, day) => birthOf(hashOfParts(`${day}`))).flatMap((birth) => [
    arrivalMark(birth),
    endedMark(EMPTY_CONTEXT, birth),
    closingMarks(deletionMark(EMPTY_CONTEXT, stayOf(birth))),
  ]);
  const past = unionOf([...ended, birthMarks(name, 'today')]);
  const value = Buffer.from('{"n":1}');
  await team.run(ada.member.backend.session.moves.write({ ...name, value, contentType: 'application/json', past }));
  const [id] = (await ada.call('recordIds', { bucket, keys: ['Drill'] })).ids;
  await ada.call('deleteRecord', name);
  const { context } = await save(ada, { n: 2 }, (await read(ada)).context);
  assert.ok(context.length < 4_000);
  assert.equal((await ada.call('findRecord', { id: id! })).state, 'deleted');
  await rename(ada);
  assert.deepEqual(await recordsAt(ada, 'Auger'), [{ n: 2 }]);
});

test('an aged record with more versions than fit into one reply merges an edit from a mirror', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo } = await setUp(t, 60_000);
  await ada.call('setBucket', { bucket, historyVersions: 40 });
  await team.pass(5_000);
  for (let n = 1; n <= 28; n += 1) await save(ada, { n, a: 0, b: 0 }, (await read(ada)).context);
  const dir = join(team.dir, 'mirror');
  await ben.call('startMirror', { bucket, dir });
  const file = join(dir, 'Drill.json');
  await team.until(() => assert.ok(existsSync(file)), 20_000);
  await ben.stop();
  writeFileSync(file, JSON.stringify({ n: 28, a: 0, b: 1 }));
  await save(ada, { n: 28, a: 1, b: 0 }, (await read(ada)).context);
  await ben.start();
  await team.until(async () => assert.deepEqual(await recordsAt(cleo), [{ n: 28, a: 1, b: 1 }]), 60_000);
  assert.equal((await ada.call('history', { bucket, key: 'Drill' })).partial?.cut, true);
});
