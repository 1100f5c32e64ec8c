/** An export names each row whose conflict can change the file, even if the file does not contain that row. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { exportTable } from '../../main/exchange/sheets/export-table.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const put = (device: Device, bucket: string, key: string, row: object) =>
  device.call('put', { bucket, key, value: JSON.stringify(row), encoding: 'utf8', contentType: 'application/json' });
const setPrice = (device: Device, key: string, price: number) =>
  device.call('patch', { bucket: 'orders', key, fields: [{ field: 'price', to: String(price) }], fallback: true });

test('an export names rows in conflict that a view omits, or that a formula reads', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  for (const bucket of ['orders', 'bills']) await ada.call('beginBucket', { bucket });
  const filters = [{ field: 'price', kind: 'numbers', from: 100, to: 140 }] as const;
  await ada.call('changeSchema', {
    bucket: 'orders',
    changes: [
      { column: 'price', set: { kind: 'number' } },
      { view: 'cheap', set: { name: 'Cheap', filters } },
    ],
  });
  await ada.call('changeSchema', {
    bucket: 'bills',
    changes: [
      { column: 'order', set: { kind: 'link', folder: 'orders' } },
      { column: 'due', set: { kind: 'formula', formula: 'order.price' } },
    ],
  });
  for (const key of ['Bench', 'Desk', 'Shelf']) await put(ada, 'orders', key, { price: 120 });
  const { ids } = await ada.call('recordIds', { bucket: 'orders', keys: ['Shelf'] });
  await put(ada, 'bills', 'May', { order: ids[0] });
  await team.until(async () => assert.equal((await ben.call('rows', { bucket: 'orders' })).rows.length, 3));
  await team.separate([ada], [ben]);
  await setPrice(ada, 'Shelf', 135);
  await setPrice(ada, 'Desk', 500);
  await team.pass(1_000);
  await setPrice(ben, 'Desk', 600);
  await setPrice(ben, 'Shelf', 160);
  await team.heal();
  const { engine } = ada.member.backend.activeSession;
  await team.until(async () => {
    assert.deepEqual((await team.run(exportTable(engine, 'orders'))).inConflict, ['Desk', 'Shelf']);
  });
  const cheap = await team.run(exportTable(engine, 'orders', { view: 'cheap' }));
  assert.deepEqual([[...cheap.rows].map(([key]) => key), cheap.inConflict], [['key', 'Bench'], ['Shelf']]);
  assert.deepEqual((await team.run(exportTable(engine, 'bills'))).inConflict, ['orders/Shelf']);
});
