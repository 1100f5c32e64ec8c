/** Reads of a folder while devices are off. Only those that have signed off hide no write. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const RECORD = { value: '{"n":9}', encoding: 'utf8', contentType: 'application/json' } as const;

const engineOf = (device: Device) => device.member.backend.activeSession.engine;

async function office(t: TestContext) {
  const devices = await formTeam(t, ['ada', 'ben', 'cleo', 'dan', 'eve']);
  const { team, ada, eve } = devices;
  await ada.call('beginBucket', { bucket: 'stock' });
  await ada.call('setBucket', { bucket: 'program', n: 'all', w: 2 });
  await team.until(() => {
    for (const engine of team.devices.map(engineOf))
      assert.deepEqual([engine.bucketSettings('program').n, engine.transfers().owed], ['all', 0]);
  });
  for (const bucket of ['stock', 'program']) await eve.call('put', { bucket, key: 'saw', ...RECORD });
  await team.pass(60_000);
  const online = (count: number) => team.until(() => assert.equal(engineOf(ada).overview().alive, count));
  return { ...devices, online };
}

/** The devices that each kind of read names, or `undefined` if it is not marked. */
async function marksAt(device: Device, bucket: string) {
  const name = { bucket, key: 'saw' };
  const history = await device.call('history', name);
  const query = await device.call('queryRecords', { bucket });
  const [item] = (await device.call('batch', { bucket, gets: ['saw'] })).gets;
  return [
    await device.call('get', name),
    await device.call('get', { ...name, contexts: true }),
    await device.call('keys', { bucket }),
    item ?? assert.fail(),
    { maybeStale: history.maybeStale ?? history.partial, away: history.partial?.silent },
    { maybeStale: query.warnings[0], away: query.away },
  ].map(({ maybeStale, away }) => maybeStale && away?.map((id) => engineOf(device).nameOf(id)).toSorted());
}

const all = <T>(mark: T) => Array.from({ length: 6 }, () => mark);

test('a folder is not marked for devices that have signed off', TIMEOUT, async (t) => {
  const { ada, dan, eve, online } = await office(t);
  for (const device of [dan, eve]) await device.stop();
  await online(3);
  assert.deepEqual(await marksAt(ada, 'stock'), all(undefined));
  const missing = await ada.call('get', { bucket: 'stock', key: 'drill' });
  assert.deepEqual([missing.siblings, missing.maybeStale], [[], undefined]);
  assert.deepEqual(await marksAt(ada, 'program'), all(['dan', 'eve']));
  assert.equal((await ada.call('get', { bucket: 'program', key: 'saw' })).owners, 5);
});

test('a device that has signed off counts towards no quorum and no condition', TIMEOUT, async (t) => {
  const { ada, cleo, dan, eve, online } = await office(t);
  for (const device of [dan, eve]) await device.stop();
  await online(3);
  const refused = { code: 'QUORUM_UNREACHABLE' };
  await assert.rejects(ada.call('get', { bucket: 'stock', key: 'saw', r: 4 }), refused);
  const create = (bucket: string) =>
    ada.call('put', { bucket, key: 'drill', ...RECORD, ifAbsent: true }).then(
      ({ maybeStale }) => maybeStale,
      (error: { code: string }) => error.code,
    );
  assert.equal(await create('stock'), await create('program'));
  await cleo.stop();
  await online(2);
  assert.equal((await ada.call('keys', { bucket: 'stock' })).maybeStale, true);
  await assert.rejects(ada.call('get', { bucket: 'stock', key: 'saw', r: 'quorum' }), refused);
  await assert.rejects(ada.call('get', { bucket: 'stock', key: 'plane' }), refused);
});

test('a device that was off learns of the sign-offs from their witnesses', TIMEOUT, async (t) => {
  const { team, ada, dan, eve, online } = await office(t);
  for (const device of [ada, dan, eve]) await device.stop();
  await ada.start();
  await online(3);
  await team.until(async () => assert.deepEqual(await marksAt(ada, 'stock'), all(undefined)));
});

test('devices that stop while apart from the others still mark a folder', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo, dan, eve, online } = await office(t);
  for (const device of [dan, eve, ada, ben, cleo]) await device.stop();
  for (const device of [dan, eve]) await device.start();
  await ada.start();
  await online(3);
  await ada.stop();
  await team.until(() => dan.call('put', { bucket: 'stock', key: 'drill', ...RECORD }));
  for (const device of [dan, eve]) await device.stop();
  for (const device of [ada, ben, cleo]) await device.start();
  await online(3);
  await team.pass(20_000);
  assert.deepEqual(await marksAt(ben, 'stock'), all(['dan', 'eve']));
  await assert.rejects(ben.call('get', { bucket: 'stock', key: 'drill' }), { code: 'QUORUM_UNREACHABLE' });
});

test('each marked get of a sloppy bucket says that it is sloppy', TIMEOUT, async (t) => {
  const { team, ada, dan, eve, online } = await office(t);
  const keys = Array.from({ length: 30 }, (_, index) => `cart-${index}`);
  await ada.call('setBucket', { bucket: 'carts', sloppy: true });
  for (const key of keys) await team.until(() => ada.call('put', { bucket: 'carts', key, ...RECORD, w: 'all' }));
  for (const device of [dan, eve]) await device.stop();
  await online(3);
  for (const key of keys) {
    const { maybeStale, sloppy } = await ada.call('get', { bucket: 'carts', key });
    assert.deepEqual([maybeStale, sloppy], [true, true], key);
  }
});

test('every read of a removed device is marked', TIMEOUT, async (t) => {
  const { team, ada, eve } = await office(t);
  await ada.call('removeMember', { member: (await eve.call('status', {})).memberId });
  await team.until(async () => assert.equal((await eve.call('status', {})).membership?.status, 'removed'));
  const name = { bucket: 'stock', key: 'saw' };
  assert.equal((await eve.call('get', name)).maybeStale, true);
  assert.equal((await eve.call('history', name)).maybeStale, true);
  assert.equal((await eve.call('keys', { bucket: 'stock' })).maybeStale, true);
});
