// @tier ci, portable
/** Changes that were deleted or have expired with their row, while the row lived on at another device. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'stock';
const PAST = '2025-06-01T00:00:00Z';
const FUTURE = '2030-06-01T00:00:00Z';
const ROW = { stock: 10, shelf: 'A', until: PAST };
const RENEWED = { stock: 6, shelf: 'B', until: FUTURE };
const JSON_VALUE = { encoding: 'utf8', contentType: 'application/json' } as const;

const set = (device: Device, key: string, fields: Record<string, string>) =>
  device.call('patch', {
    bucket,
    key,
    fields: Object.entries(fields).map(([field, value]) => ({ field, to: JSON.stringify(value) })),
    fallback: true,
  });
const move = (device: Device, from: string, to: string) =>
  device.call('move', { from: { bucket, key: from }, to: { bucket, key: to }, folder: from.endsWith('/') });

/** Reads through the engine, which merges nothing. */
async function stored(device: Device, key: string) {
  const read = await device.member.backend.activeSession.moves.read({ bucket, key });
  const texts = read.siblings.flatMap(({ value }) => (value === undefined ? [] : [Buffer.from(value).toString()]));
  return { ...read, rows: texts.toSorted().map((text): unknown => JSON.parse(text)) };
}

/** Cleo is separated before Ada takes 4 from each row and sets its shelf. */
async function changedApart(t: TestContext, keys: readonly string[], settings: object = {}) {
  const formed = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: 8 });
  const { team, ada, cleo } = formed;
  await ada.call('setBucket', { bucket, merging: 'auto', ...settings });
  for (const key of keys) await ada.call('put', { bucket, key, value: JSON.stringify(ROW), ...JSON_VALUE, w: 'all' });
  await ada.call('setExpiry', { bucket, afterS: 86_400 });
  await team.until(async () => assert.equal((await cleo.call('expiry', { bucket })).afterS, 86_400));
  await team.separate([cleo]);
  for (const key of keys) {
    await ada.call('patch', { bucket, key, fields: [], add: [{ field: 'stock', amount: '-4' }] });
    await set(ada, key, { shelf: 'B' });
  }
  return {
    ...formed,
    expire: async () => {
      await ada.call('setExpiry', { bucket, field: 'until' });
      await team.until(async () => assert.deepEqual((await ada.call('keys', { bucket })).keys, []));
    },
    settles: (key: string, ...rows: object[]) =>
      team.until(async () => assert.deepEqual({ [key]: (await team.run(stored(ada, key))).rows }, { [key]: rows })),
  };
}

test('a renewal gets the changes of the expired row, and a mere edit expires with them', TIMEOUT, async (t) => {
  const { team, ada, cleo, expire, settles } = await changedApart(t, ['renewed', 'taken', 'clash', 'edited']);
  await expire();
  for (const key of ['renewed', 'taken', 'clash']) await set(cleo, key, { until: FUTURE });
  await cleo.call('patch', {
    bucket,
    key: 'taken',
    fields: [],
    add: [{ field: 'stock', amount: '-1' }],
    fallback: true,
  });
  await set(cleo, 'clash', { shelf: 'C' });
  await set(cleo, 'edited', { note: 'apart' });
  await team.heal();
  await settles('renewed', RENEWED);
  await settles('taken', { ...RENEWED, stock: 5 });
  await settles('clash', { ...ROW, shelf: 'C', until: FUTURE }, { ...RENEWED, until: PAST });
  await team.until(async () => {
    const [last] = (await ada.call('history', { bucket, key: 'edited' })).versions;
    assert.deepEqual(JSON.parse(last?.value ?? ''), { ...RENEWED, until: PAST, note: 'apart' });
  });
  await settles('edited');
  assert.ok(!ada.events.some((event) => event.type === 'conflict' && event.key !== 'clash'));
});

test('a write before the merge keeps the expired changes, and a read merges them', TIMEOUT, async (t) => {
  const { team, ada, cleo, expire } = await changedApart(t, ['row']);
  const put = (context: string, row: object) =>
    ada.call('put', { bucket, key: 'row', context, value: JSON.stringify(row), ...JSON_VALUE });
  await expire();
  await put((await team.run(stored(cleo, 'row'))).context, { ...ROW, until: FUTURE });
  await put((await team.run(stored(ada, 'row'))).context, { ...ROW, until: FUTURE, note: 'next' });
  const { siblings } = await ada.call('get', { bucket, key: 'row' });
  assert.deepEqual(
    siblings.map(({ value }) => JSON.parse(value ?? '')),
    [{ ...RENEWED, note: 'next' }],
  );
});

for (const [rule, settings, rows] of [
  [
    'is a sibling where people merge',
    { merging: 'people' },
    [
      { ...ROW, until: FUTURE },
      { ...RENEWED, until: PAST },
    ],
  ],
  ['still counts without a history', { historyVersions: 0 }, [{ ...RENEWED, shelf: 'A' }]],
] as const)
  test(`the expired version of a renewed row ${rule}`, TIMEOUT, async (t) => {
    const { team, cleo, expire, settles } = await changedApart(t, ['row'], settings);
    await expire();
    await set(cleo, 'row', { until: FUTURE });
    await team.heal();
    await settles('row', ...rows);
  });

// @tier ci
test('a renewal gets the expired changes after a move on either side', TIMEOUT, async (t) => {
  const { team, ada, cleo, expire, settles } = await changedApart(t, ['ada', 'cleo', 'a/before', 'a/after']);
  await move(ada, 'ada', 'by ada');
  await expire();
  for (const key of ['ada', 'cleo', 'a/before']) await set(cleo, key, { until: FUTURE });
  await move(cleo, 'cleo', 'by cleo');
  await move(cleo, 'a/', 'b/');
  await set(cleo, 'b/after', { until: FUTURE });
  await team.heal();
  for (const key of ['by ada', 'by cleo', 'b/before', 'b/after']) await settles(key, RENEWED);
});

for (const key of ['a/row', 'b/row'])
  // @tier ci
  test(`a version deleted at ${key} is no merge base for the sibling that moves on`, TIMEOUT, async (t) => {
    const { team, ada, ben, cleo, settles } = await changedApart(t, ['a/row']);
    if (key === 'b/row') await move(cleo, 'a/', 'b/');
    await set(cleo, key, { until: FUTURE });
    await team.separate([ada], [ben], [cleo]);
    await set(ada, 'a/row', { note: 'late' });
    await ben.call('deleteRecord', { bucket, key: 'a/row' });
    await team.separate([ada], [ben, cleo]);
    await team.until(async () => assert.equal((await cleo.call('get', { bucket, key })).siblings.length, 2));
    await move(cleo, key, 'last');
    await team.heal();
    await settles('last', { ...RENEWED, note: 'late' });
  });
