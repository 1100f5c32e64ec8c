/** Defaults, the fields that Done sets, and the changes that Home shows, among whole members. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { ColumnSpec } from '../../main/contract/index.ts';
import { addDays } from '../../main/shared/days.ts';
import { defaultsOf } from '../../main/shared/columns/auto-values.ts';
import { readRowChanges } from '../../renderer/app/home/row-changes.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'lab';
const name = { bucket, key: 'scope' };
const date = '2020-01-31';
const [TASK, SERVICE] = [
  { ...name, field: 'due', date },
  { ...name, field: 'next', date },
];
const ROW = { state: 'Doing', due: date, next: date, last: '2019-01-01' };
const COLUMNS: readonly ColumnSpec[] = [
  { field: 'state', label: 'State', kind: 'choice', choices: ['Open', 'Doing', 'Done'], default: { value: 'Open' } },
  { field: 'last', label: 'Last', kind: 'date', default: { dynamic: 'today' } },
  {
    field: 'due',
    label: 'Due',
    kind: 'date',
    reminder: { when: { field: 'state', values: ['Done'], not: true } },
    onDone: [{ field: 'state', value: 'Done' }],
  },
  {
    field: 'next',
    label: 'Next',
    kind: 'date',
    reminder: { repeat: { every: 10, unit: 'day' }, fromDone: true },
    onDone: [{ field: 'last', dynamic: 'today' }],
  },
];

const set = (device: Device, field: string, value: unknown) =>
  device.call('patch', { ...name, fields: [{ field, to: JSON.stringify(value) }], fallback: true });
const stored = async (device: Device) =>
  (await device.call('get', name)).siblings.map(({ value }) => JSON.parse(value ?? ''));
const todayOn = async (device: Device) => (await device.call('due', {})).today;

async function lab(t: TestContext) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('beginBucket', { bucket });
  await ada.call('setColumns', { bucket, columns: COLUMNS });
  await ada.call('put', { ...name, value: JSON.stringify(ROW), encoding: 'utf8', contentType: 'application/json' });
  await team.pass(5_000);
  return { team, ada, ben, today: await todayOn(ada) };
}

test('a default that does not fit its column has no effect', () => {
  for (const given of [null, 7, [], {}, { value: 'Gone' }, { value: {} }, { dynamic: 'today' }, { dynamic: 'me' }])
    assert.deepEqual(defaultsOf([{ ...COLUMNS[0], default: given } as ColumnSpec], { today: date, me: 'Ada' }), []);
});

test('defaults fill only missing fields, and only of new rows', TIMEOUT, async (t) => {
  const { ada, today } = await lab(t);
  const { text } = await ada.call('fillDefaults', { bucket, text: '{"state":null,"price":1.50}' });
  assert.deepEqual(JSON.parse(text), { state: null, price: 1.5, last: today });
  await assert.rejects(ada.call('fillDefaults', { bucket, text: '[]' }), { code: 'BAD_REQUEST' });
  const { id } = await ada.call('openSheetImport', { bucket, name: 'lab.csv', dryRun: false });
  await ada.call('uploadSheet', { id, bytes: btoa('key,State\nscope,Doing\ntank,Done\n'), isLast: true });
  await ada.call('awaitJob', { id });
  const { rows } = await ada.call('rows', { bucket });
  assert.deepEqual(
    rows.map((row) => JSON.parse(row.text ?? '')),
    [ROW, { state: 'Done', last: today }],
  );
});

test('Done sets other fields, and undo restores those that nobody has changed', TIMEOUT, async (t) => {
  const { ada, ben, today } = await lab(t);
  for (const occurrence of [TASK, SERVICE])
    for (const changed of [true, false]) assert.equal((await ada.call('markDone', occurrence)).changed, changed);
  assert.deepEqual(await stored(ben), [{ ...ROW, state: 'Done', last: today, next: addDays(today, 10) }]);
  for (const occurrence of [TASK, SERVICE])
    for (const changed of [true, false]) assert.equal((await ben.call('undoDone', occurrence)).changed, changed);
  assert.deepEqual(await stored(ada), [ROW]);

  const { changes = [] } = await ada.call('markDone', SERVICE);
  await set(ben, 'last', '2021-01-01');
  await ada.call('undoDone', { ...SERVICE, changes });
  assert.deepEqual(await stored(ada), [{ ...ROW, last: '2021-01-01' }]);
  await ada.call('markDone', SERVICE);
  await set(ben, 'next', '2040-01-01');
  assert.equal((await ada.call('undoDone', SERVICE)).changed, false);
});

// @tier ci, portable
test('Done apart counts once on one day, and keeps both of two days', TIMEOUT, async (t) => {
  const { team, ada, ben, today } = await lab(t);
  await team.separate([ada], [ben]);
  await set(ben, 'room', 'B2');
  for (const device of [ada, ben]) for (const occurrence of [TASK, SERVICE]) await device.call('markDone', occurrence);
  await team.heal();
  const next = addDays(today, 10);
  await team.until(async () =>
    assert.deepEqual(await stored(ada), [{ ...ROW, room: 'B2', state: 'Done', last: today, next }]),
  );

  await team.pass(5_000);
  await team.separate([ada], [ben]);
  const days: string[] = [];
  for (const device of [ada, ben]) {
    await team.skip(25 * 60 * 60_000);
    days.push(await todayOn(device));
    await device.call('markDone', { ...SERVICE, date: next });
  }
  await team.heal();
  await team.until(async () => assert.deepEqual(new Set((await stored(ada)).map(({ last }) => last)), new Set(days)));
});

// @tier ci, portable
test('Home shows each person’s changes, also after a rename, and none of a deleted row', TIMEOUT, async (t) => {
  const { team, ada, ben } = await lab(t);
  for (const [device, field, value] of [
    [ada, 'price', 89],
    [ben, 'price', 9],
    [ada, 'room', 'B2'],
    [ben, 'price', 95],
  ] as const) {
    await set(device, field, value);
    await team.pass(1_000);
  }
  const { entries } = await ada.call('activity', {});
  const entry = entries.find((one) => 'by' in one) ?? assert.fail();
  assert.doesNotMatch(JSON.stringify(entries), /"B2"|price/);
  const api: Parameters<typeof readRowChanges>[0] = {
    get: (params) => ada.call('get', params),
    history: (params) => ada.call('history', params),
  };
  const shown = async () => (await readRowChanges(api, name, { ...entry, until: entry.writtenAt })).fields;
  const expected = [{ path: 'price', before: 89, after: 95 }];
  assert.deepEqual(await shown(), expected);
  const to = { bucket, key: 'confocal' };
  await ada.call('move', { from: name, to });
  assert.deepEqual(await shown(), expected);
  await ada.call('deleteRecord', to);
  assert.deepEqual(await shown(), []);
});

test('Done keeps its place among the updates of its record', async (t) => {
  const { team, ada } = await lab(t);
  const { dispatch } = ada.member;
  const reopen = { ...name, fields: [{ field: 'state', to: '"Open"' }] };
  await team.run(Promise.all([dispatch.call('markDone', TASK), dispatch.call('patch', reopen)]));
  assert.deepEqual(await stored(ada), [{ ...ROW, state: 'Open' }]);
});
