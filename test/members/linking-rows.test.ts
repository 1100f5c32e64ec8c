/** Backlinks from link columns and from the bodies of rows, among whole members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openKeys } from '../../main/base/engine/keys.ts';
import { hashOfKey } from '../../main/base/formats/versions.ts';
import { Registry } from '../../main/data/ids/registry.ts';
import { BODY_FIELD } from '../../main/shared/merge/body-field.ts';
import { IDS_BUCKET } from '../../p2p/index.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const nameOf = (place: string) => ({ bucket: place.split('/')[0]!, key: place.replace(/^.*?\//, '') });

async function write(device: Device, place: string, value: object, contentType = 'application/json') {
  await device.call('beginBucket', { bucket: nameOf(place).bucket });
  await device.call('put', { ...nameOf(place), value: JSON.stringify(value), encoding: 'utf8', contentType, w: 'any' });
}

const move = (device: Device, from: string, to: string) => device.call('move', { from: nameOf(from), to: nameOf(to) });
const backlinks = async (device: Device, place: string) =>
  (await device.call('links', nameOf(place))).backlinks.map(({ key }) => key);
const idOf = async (device: Device) =>
  (await device.call('recordIds', { bucket: 'Suppliers', keys: ['Velo'] })).ids[0]!;

test('rows link by any id, after a move and a restore', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  const expect = (place: string, keys: string[]) =>
    team.until(async () => {
      for (const device of [ada, ben]) assert.deepEqual(await backlinks(device, place), keys);
    });
  await write(ada, 'Suppliers/Velo', { phone: 1 });
  await write(ada, 'Stock/Tape', {});
  await team.pass(5_000);
  await team.separate([ada], [ben]);
  await write(ada, 'Stock/Pads', { s: await idOf(ada) });
  await write(ada, 'Stock/Text', { remark: await idOf(ada) });
  await write(ben, 'Stock/Bell', { s: (await idOf(ben)).toLowerCase() });
  await move(ada, 'Suppliers/Velo', 'Suppliers/Velo Trade');
  await team.heal();
  await ada.call('setColumns', {
    bucket: 'Stock',
    columns: [{ field: 's', label: 'S', kind: 'link', folder: 'Suppliers' }],
  });
  await expect('Suppliers/Velo Trade', ['Bell', 'Pads']);

  await write(ada, 'Old/Other', {});
  await move(ada, 'Suppliers/Velo Trade', 'Old/Velo');
  await move(ada, 'Stock/Bell', 'Stock/Horn');
  await write(ada, 'Suppliers/Velo Trade', { phone: 2 });
  assert.deepEqual(await backlinks(ada, 'Old/Velo'), ['Horn', 'Pads']);
  await expect('Suppliers/Velo Trade', []);

  const folder = (bucket: string) => ({ bucket, key: '', folder: true });
  assert.equal((await ada.call('linkingRows', { items: [folder('Old')] })).rows.length, 2);
  assert.deepEqual((await ada.call('linkingRows', { items: [folder('Old'), folder('Stock')] })).rows, []);

  await team.pass(5_000);
  const at = new Date(team.clock.wallMs()).toISOString();
  await team.pass(5_000);
  for (const key of ['Velo', 'Renamed']) {
    if (key !== 'Velo') await move(ada, 'Old/Velo', `Old/${key}`);
    await ada.call('deleteRecord', { bucket: 'Old', key });
    await team.pass(30_000);
    if (key === 'Velo') {
      await write(ada, 'Old/Velo', { phone: 3 });
      await expect('Old/Velo', []);
    }
    const { id } = await ada.call('previewRestore', { bucket: 'Old', at });
    await ada.call('awaitJob', { id });
    await ada.call('runRestore', { id });
    await ada.call('awaitJob', { id });
    await team.pass(15_000);
    for (const device of [ada, ben]) assert.deepEqual(await backlinks(device, `Old/${key}`), ['Horn', 'Pads']);
  }
});

test('a row that arrives before its id makes the backlinks partial', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await write(ada, 'Suppliers/Velo', {});
  await write(ada, 'Stock/Tape', {});
  await ada.call('setColumns', {
    bucket: 'Stock',
    columns: [{ field: 's', label: 'S', kind: 'link', folder: 'Suppliers' }],
  });
  await team.pass(5_000);
  await team.separate([ada], [ben]);
  const id = await idOf(ben);
  await write(ada, 'Stock/Pads', { s: id });
  const state = async () => [
    await backlinks(ada, 'Suppliers/Velo'),
    (await ada.call('links', nameOf('Suppliers/Velo'))).partial,
    (await ada.call('resolveIds', { ids: [id, 'no id'] })).pending,
  ];
  assert.deepEqual(await state(), [[], true, [id]]);
  await team.heal();
  await team.until(async () => assert.deepEqual(await state(), [['Pads'], undefined, undefined]));
});

test('the first backlinks after a start read no id of another record', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const keys = Array.from({ length: 20 }, (_, at) => `S${at}`);
  for (const key of keys) await write(ada, `Suppliers/${key}`, {});
  const { ids } = await ada.call('recordIds', { bucket: 'Suppliers', keys });
  for (const [at, id] of ids.entries()) await write(ada, `Stock/P${at}`, { s: id });
  await ada.call('setColumns', {
    bucket: 'Stock',
    columns: [{ field: 's', label: 'S', kind: 'link', folder: 'Suppliers' }],
  });
  await ada.stop();
  await ada.start();
  await team.pass(30_000);
  const { mock } = t.mock.method(Registry.prototype, 'read');
  const { backlinks: rows, partial, complete } = await ada.call('links', nameOf('Suppliers/S3'));
  assert.deepEqual([rows, partial, complete], [[nameOf('Stock/P3')], undefined, true]);
  assert.deepEqual([...new Set(mock.calls.map(({ arguments: [id] }) => id))], [ids[3]]);
});

for (const lost of ['entry', 'list'])
  test(`backlinks are partial while the ${lost} of a linked id is missing`, TIMEOUT, async (t) => {
    const { team, ada } = await formTeam(t, ['ada']);
    await write(ada, 'Suppliers/Velo', {});
    await write(ada, 'Suppliers/Other', {});
    const id = await idOf(ada);
    await write(ada, 'Stock/Pads', { s: id });
    await ada.call('setColumns', {
      bucket: 'Stock',
      columns: [{ field: 's', label: 'S', kind: 'link', folder: 'Suppliers' }],
    });
    const isPartial = async () => (await ada.call('links', nameOf('Suppliers/Other'))).partial === true;
    await team.pass(30_000);
    assert.equal(await isPartial(), false);
    const key = lost === 'entry' ? `id/${id}` : `at/${hashOfKey(nameOf('Suppliers/Velo'))}`;
    const keys = openKeys(ada.member.backend.activeSession.engine);
    await team.run(keys.write({ bucket: IDS_BUCKET, key, value: Buffer.from(''), contentType: 'text/plain' }));
    assert.equal(await isPartial(), true);
    await ada.call('deleteRecord', nameOf('Stock/Pads'));
    assert.equal(await isPartial(), false);
  });

test('an id that has not arrived leaves the backlinks of its own row complete', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await write(ada, 'Suppliers/Velo', {});
  await ada.call('setColumns', {
    bucket: 'Suppliers',
    columns: [{ field: 's', label: 'S', kind: 'link', folder: 'Suppliers' }],
  });
  await team.pass(5_000);
  await team.separate([ada], [ben]);
  await write(ada, 'Suppliers/Branch', { s: await idOf(ben) });
  const partials = async (place: string) => [
    (await ada.call('links', nameOf(place))).partial,
    (await ada.call('linkingRows', { items: [nameOf(place)] })).partial,
  ];
  assert.deepEqual(await partials('Suppliers/Velo'), [true, true]);
  assert.deepEqual(await partials('Suppliers/Branch'), [undefined, undefined]);
});

for (const time of ['before', 'after'])
  // @tier ci
  test(`a restore to ${time} its move brings back a replaced record`, TIMEOUT, async (t) => {
    const { team, ada } = await formTeam(t, ['ada', 'ben']);
    await write(ada, 'Suppliers/Velo', { phone: 1 });
    const id = await idOf(ada);
    await ada.call('beginBucket', { bucket: 'Old' });
    await team.pass(2_000);
    const at = new Date(team.clock.wallMs() + (time === 'before' ? -1_000 : 1_000)).toISOString();
    await move(ada, 'Suppliers/Velo', 'Old/Velo');
    await team.pass(2_000);
    await ada.call('deleteRecord', nameOf('Old/Velo'));
    await write(ada, 'Old/Velo', { phone: 2 });
    assert.partialDeepStrictEqual(await ada.call('restoreBucket', { bucket: 'Old', at }), { restored: 1, unknowns: 0 });
    await team.pass(15_000);
    const { siblings } = await ada.call('get', nameOf('Old/Velo'));
    assert.deepEqual(
      siblings.map(({ value }) => value),
      ['{"phone":1}'],
    );
    assert.deepEqual(await ada.call('findRecord', { id }), { state: 'found', ...nameOf('Old/Velo') });
  });

for (const field of [BODY_FIELD, 'text'])
  // @tier ci
  test(`links and pictures in the body "${field}" count and follow`, TIMEOUT, async (t) => {
    const { ada } = await formTeam(t, ['ada']);
    const row = (name: string) => ({ [field]: `[[${name}|how]]\n\n![[a.png]] \`[x](Manual)\``, code: '[[Manual]]' });
    await write(ada, 'Shop/Manual', {});
    await write(ada, 'Shop/a.png', {}, 'image/png');
    await write(ada, 'Shop/Lathe', row('Manual'));
    assert.deepEqual(await backlinks(ada, 'Shop/a.png'), field === BODY_FIELD ? ['Lathe'] : []);
    await ada.call('setColumns', { bucket: 'Shop', columns: [{ field, label: 'Text', kind: 'text', role: 'body' }] });
    assert.deepEqual(await backlinks(ada, 'Shop/Manual'), ['Lathe']);
    await move(ada, 'Shop/Manual', 'Shop/Guide');
    await move(ada, 'Shop/Lathe', 'Sold/Lathe');
    assert.equal((await ada.call('rows', { bucket: 'Sold' })).rows[0]?.text, JSON.stringify(row('/Shop/Guide')));
    assert.deepEqual(await backlinks(ada, 'Sold/a.png'), ['Lathe']);
  });
