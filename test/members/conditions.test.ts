import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ApiError } from '../../main/contract/api-error.ts';
import type { Params } from '../../main/contract/index.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

type Options = Partial<Params<'put'>>;

const name = { bucket: 'shop', key: 'drill' };
const FAILED = { code: 'PRECONDITION_FAILED' };

const put = (device: Device, n: number, options: Options = {}) =>
  device.call('put', { ...name, value: `{"n":${n}}`, encoding: 'utf8', contentType: 'application/json', ...options });
const read = (device: Device, options: Partial<Params<'get'>> = {}) => device.call('get', { ...name, ...options });
const tagAt = async (device: Device) => (await read(device)).etag ?? assert.fail('no tag');
const valuesAt = async (device: Device) => (await read(device)).siblings.map(({ value }) => value).sort();
const set = (device: Device, n: number, options: Partial<Params<'patch'>>) =>
  device.call('patch', { ...name, fields: [{ field: 'n', to: `${n}` }], ...options });
const take = (device: Device, options: Partial<Params<'patch'>>) =>
  device.call('patch', { ...name, fields: [], add: [{ field: 'n', amount: '-1' }], ...options });

async function winnersOf(write: (racer: number) => Promise<unknown>): Promise<number> {
  const results = await Promise.allSettled(Array.from({ length: 64 }, (_, racer) => write(racer)));
  const errors = results.flatMap((result) => (result.status === 'rejected' ? [result.reason as ApiError] : []));
  assert.deepEqual(new Set(errors.map(({ code }) => code)), new Set([FAILED.code]));
  return results.length - errors.length;
}

test('of 64 racers at one member one wins, whatever the settings of the bucket', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan']);
  for (const [bucket, settings] of Object.entries({
    plain: {},
    lww: { resolution: 'lww', r: 'one', w: 'one' },
    folder: { n: 'all', w: 2, merging: 'auto' },
  } as const)) {
    await ada.call('setBucket', { bucket, ...settings });
    await team.pass(5_000);
    const at = { bucket, key: name.key };
    const { primaries } = await ada.call('placement', at);
    const members = await ada.call('members', {});
    const outsider = members.find(({ memberId }) => !primaries.includes(memberId))?.name;
    const device = team.devices.find((one) => one.name === outsider) ?? ada;

    assert.equal(await winnersOf((racer) => put(device, racer, { ...at, ifAbsent: true })), 1);
    const { etag: ifMatch = '' } = await read(device, { ...at, r: 'all' });
    const writes = [
      (racer: number) => put(device, racer, { ...at, ifMatch, w: 1 }),
      (racer: number) => set(device, racer, { ...at, ifMatch }),
      () => device.call('delete', { ...at, ifMatch }),
      async () => {
        const [result] = (await device.call('batch', { bucket, puts: [{ key: at.key, value: '{}', ifMatch }] })).puts;
        if (result !== undefined && 'code' in result) throw Object.assign(new Error(), result);
      },
    ];
    assert.equal(await winnersOf((racer) => writes[racer % writes.length]!(racer)), 1);
    assert.equal((await read(device, { ...at, r: 'all' })).siblings.length, 1);
  }
});

for (const settings of [{}, { resolution: 'lww' }, { merging: 'auto' }] as const)
  // @tier ci
  test(`a retried winner succeeds and replaces nothing, with ${JSON.stringify(settings)}`, TIMEOUT, async (t) => {
    const { ada, ben } = await formTeam(t, ['ada', 'ben']);
    await ada.call('setBucket', { bucket: name.bucket, ...settings });
    const create = (device: Device, n = 1) => put(device, n, { ifAbsent: true, writeId: 'create' });
    const { etag: first = '' } = await create(ada);
    assert.equal(first, await tagAt(ben));
    assert.equal((await create(ben)).etag, first);
    await assert.rejects(create(ada, 7), { code: 'BAD_REQUEST' });

    const change = () => set(ada, 2, { ifMatch: first, writeId: 'change' });
    const second = (await change()).write?.etag ?? '';
    assert.equal(second, await tagAt(ben));
    assert.equal((await change()).write?.etag, second);

    const taking = () => take(ada, { ifMatch: second, writeId: 'take' });
    await taking();
    await taking();
    await assert.rejects(take(ada, { ifMatch: second, writeId: 'another' }), FAILED);
    assert.deepEqual(await valuesAt(ada), ['{"n":1}']);

    const last = await tagAt(ada);
    const remove = () => ada.call('delete', { ...name, ifMatch: last, writeId: 'remove' });
    await remove();
    await remove();
    await create(ada);
    assert.deepEqual(await valuesAt(ada), [null]);

    await put(ben, 9, { ifAbsent: true });
    await remove();
    const late = await create(ada);
    assert.equal(late.etag, first);
    assert.deepEqual(await valuesAt(ada), ['{"n":9}']);
    if ('resolution' in settings) return;
    await put(ada, 50, { context: late.context });
    assert.deepEqual((await valuesAt(ada)).slice(1), ['{"n":9}'], 'the answer of a retry covers no later write');
  });

// @tier ci, portable
test('a minority cannot write conditionally, and two members can both win', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await put(ada, 0, { w: 'all' });
  const ifMatch = await tagAt(ada);
  await team.separate([ada]);
  await assert.rejects(put(ada, 1, { ifMatch, w: 1, sloppy: true }), { code: 'QUORUM_UNREACHABLE' });
  await put(ben, 2, { ifMatch });
  await team.heal();
  await team.until(() => assert.rejects(put(ada, 1, { ifMatch }), FAILED));
  await team.until(async () => assert.equal((await read(ada, { r: 'all' })).siblings.length, 1));

  const shared = await tagAt(ada);
  await Promise.all([put(ben, 3, { ifMatch: shared }), put(cleo, 4, { ifMatch: shared })]);
  const { siblings, etag } = await read(ada, { r: 'all' });
  assert.deepEqual([siblings.length, etag], [2, undefined]);
  const tags = siblings.map(({ dot }) => `"${dot}"`).join();
  await assert.rejects(put(ada, 5, { ifMatch: tags }), { ...FAILED, message: /siblings/ });
  await assert.rejects(set(ada, 5, { ifMatch: tags }), FAILED);
  await assert.rejects(put(ada, 5, { ifAbsent: true }), FAILED);
  await put(ada, 5, { ifMatch: '*' });
  assert.deepEqual(await valuesAt(ada), ['{"n":5}']);
});

// @tier ci
test('a tag changes with the sum of concurrent counts, and fails after a move', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('beginBucket', { bucket: name.bucket });
  await put(ada, 10);
  await take(ada, {});
  await team.pass(5_000);
  await team.separate([ada]);
  await take(ada, { fallback: true });
  await take(ben, { fallback: true });
  const apart = [(await read(ada, { r: 'one' })).etag, (await read(ben, { r: 'one' })).etag];
  await team.heal();
  const sum = await team.until(() => read(ada, { r: 'all' }));
  assert.equal(sum.siblings[0]?.value, '{"n":7}');
  assert.ok(!apart.includes(sum.etag));
  await assert.rejects(put(ada, 0, { ifMatch: apart.join() }), FAILED);
  const { etag: ifMatch = '' } = await team.until(async () => put(ada, 20, { ifMatch: await tagAt(ada) }));
  assert.deepEqual(await valuesAt(ben), ['{"n":20}']);

  const movedTo = { ...name, key: 'hammer' };
  await ada.call('move', { from: name, to: movedTo });
  for (const tags of [ifMatch, '*']) await assert.rejects(put(ada, 1, { ifMatch: tags }), { facts: { movedTo } });
  await put(ada, 1, { ifAbsent: true });
  assert.deepEqual(await valuesAt(ben), ['{"n":1}']);
  assert.equal((await read(ben, movedTo)).siblings[0]?.value, '{"n":20}');
});

for (const offline of [{ fallback: true }, { w: 'any' }] as const)
  // @tier ci
  test(`with ${JSON.stringify(offline)}, a minority compares with the reachable copies`, TIMEOUT, async (t) => {
    const { team, ada } = await formTeam(t, ['ada', 'ben', 'cleo']);
    await put(ada, 0, { w: 'all' });
    const { etag: ifMatch = '', maybeStale } = await put(ada, 1, { ...offline, ifMatch: await tagAt(ada) });
    assert.equal(maybeStale, undefined);
    await team.separate([ada]);
    assert.equal(await winnersOf((racer) => put(ada, racer, { ...offline, ifMatch })), 1);
    await assert.rejects(put(ada, 2, { ...offline, ifMatch }), { ...FAILED, facts: { maybeStale: true } });
    const current = async () => ({ ...offline, ifMatch: (await read(ada, { r: 'one' })).etag ?? '' });
    const writes = [
      (await set(ada, 3, await current())).write,
      (await take(ada, await current())).write,
      await ada.call('delete', { ...name, ...(await current()) }),
      await put(ada, 4, { ...offline, ifAbsent: true }),
      await put(ada, 5, { ...offline, key: 'new', ifAbsent: true }),
    ];
    for (const write of writes)
      assert.deepEqual([write?.maybeStale, write?.hereOnly, write?.siblings], [true, true, 1]);
  });
