/** Two devices create a record over the same deletion, apart. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { sendParts } from '../send-parts.ts';
import { unpackTeam } from './released-devices.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const bucket = 'shop';
const NAME = { bucket, key: 'New' };
const JSON_VALUE = { encoding: 'utf8', contentType: 'application/json', fallback: true } as const;
const COMPACT = '{"max":20,"n":10}';
const SPACED = '{"n": 10, "max": 20.0}';
const FILE_BYTES = 2 ** 20 + 1;

const read = (device: Device, key = NAME.key) => device.call('get', { bucket, key, r: 'one' });
const keysAt = async (device: Device) => (await device.call('keys', { bucket })).keys.map(({ key }) => key);
const rename = (device: Device, key: string) => device.call('move', { from: NAME, to: { bucket, key } });

async function createAndTake(device: Device, row: object | string, amount: number, key = NAME.key): Promise<void> {
  const { context } = await read(device, key);
  const value = typeof row === 'string' ? row : JSON.stringify(row);
  await device.call('put', { bucket, key, ...JSON_VALUE, value, context });
  await device.call('patch', { bucket, key, fields: [], add: [{ field: 'n', amount: `-${amount}` }], fallback: true });
}

async function upload(device: Device, filling: string): Promise<void> {
  const file = { ...NAME, uploadId: `upload-of-device-${device.name}` };
  const sent = await sendParts(device, file, Buffer.alloc(FILE_BYTES, filling));
  const { context } = await read(device);
  await device.call('putFile', { ...sent, contentType: 'image/png', context });
}

async function setUp(t: TestContext) {
  const { team, ada } = await formTeam(t, ['ada']);
  const ben = await team.add('ben');
  await ben.call('join', { invite: (await ada.call('invite', {})).invite });
  await team.pass(30_000);
  await ada.call('beginBucket', { bucket });
  await ada.call('put', { ...NAME, ...JSON_VALUE, value: '{}' });
  await ada.call('deleteRecord', NAME);
  await team.pass(5_000);
  await team.separate([ada], [ben]);
  return { ada, ben, meet: () => meetIn(team) };
}

/** Returns the values of each key, which all devices must have, and must have stopped writing. */
async function meetIn(team: VirtualTeam) {
  await team.heal();
  await team.pass(60_000);
  const settled = await versionsAt(team.devices[0]!);
  await team.pass(60_000);
  for (const device of team.devices) assert.deepEqual([await versionsAt(device), device.errors], [settled, []]);
  return Object.fromEntries(settled.map(({ key, values }) => [key, values]));
}

async function versionsAt(device: Device) {
  const versions = (await keysAt(device)).map(async (key) => {
    const { siblings, context } = await read(device, key);
    return { key, context, values: siblings.map(({ value }) => String(value)).toSorted() };
  });
  return Promise.all(versions);
}

test('different rows keep their own titles and counts', TIMEOUT, async (t) => {
  const { ada, ben, meet } = await setUp(t);
  await createAndTake(ada, { tool: 'drill', n: 10 }, 1);
  await createAndTake(ben, { tool: 'saw', n: 10 }, 3);
  await rename(ada, 'Drill');
  await rename(ben, 'Saw');
  assert.deepEqual(await meet(), { Drill: ['{"tool":"drill","n":9}'], Saw: ['{"tool":"saw","n":7}'] });
});

// @tier ci, portable
test('equal counters are one record with the additions of both', TIMEOUT, async (t) => {
  const { ada, ben, meet } = await setUp(t);
  await createAndTake(ada, { n: 10 }, 1);
  await createAndTake(ben, { n: 10 }, 3);
  assert.deepEqual(await meet(), { New: ['{"n":6}'] });
});

// @tier ci, portable
test('counters that differ only in their JSON formatting are one record', TIMEOUT, async (t) => {
  const { ada, ben, meet } = await setUp(t);
  await createAndTake(ada, COMPACT, 1);
  await createAndTake(ben, SPACED, 3);
  // Records with one origin are joined even if they never meet at their first key.
  await rename(ada, 'Stock');
  const values = Object.values(await meet()).flat();
  assert.deepEqual(
    values.map((value): unknown => JSON.parse(value)),
    [{ max: 20, n: 6 }],
  );
});

// @tier ci, portable
test('equal rows that are edited apart and both kept have their own counts', TIMEOUT, async (t) => {
  const { ada, ben, meet } = await setUp(t);
  for (const [device, amount] of [
    [ada, 1],
    [ben, 3],
  ] as const) {
    await createAndTake(device, { n: 10 }, amount);
    await device.call('patch', { ...NAME, fields: [{ field: 'by', to: `"${device.name}"` }], fallback: true });
  }
  await meet();
  await ada.call('keepBoth', { ...NAME, dot: (await read(ada)).siblings[0]!.dot });
  assert.deepEqual(
    Object.values(await meet())
      .flat()
      .toSorted(),
    ['{"n":7,"by":"ben"}', '{"n":9,"by":"ada"}'],
  );
});

for (const [filling, records] of [
  ['a', 1],
  ['b', 2],
] as const)
  // @tier ci, portable
  test(
    `large files are ${records === 1 ? 'one record if their bytes are equal' : 'two records if they differ'}`,
    TIMEOUT,
    async (t) => {
      const { ada, ben, meet } = await setUp(t);
      await upload(ada, 'a');
      await upload(ben, filling);
      await rename(ada, 'A');
      await rename(ben, 'B');
      assert.equal(Object.keys(await meet()).length, records);
    },
  );

// @tier ci
test(
  'of the records that 0.7 has created, a different row stays separate, and an equal counter is joined',
  TIMEOUT,
  async (t) => {
    // Over deletions, Ben has created Row as a saw and Counter, both with 10. He took 3 of each, and renamed Row to Saw.
    const team = await unpackTeam(t, 'recreated-b900e349', ['ada', 'ben']);
    const ada = await team.open('ada');
    await createAndTake(ada, { tool: 'drill', n: 10 }, 1, 'Row');
    await createAndTake(ada, { n: 10 }, 1, 'Counter');
    await ada.call('move', { from: { bucket, key: 'Row' }, to: { bucket, key: 'Drill' } });
    await team.open('ben');
    const rows = { Drill: ['{"tool":"drill","n":9}'], Saw: ['{"tool":"saw","n":7}'] };
    assert.deepEqual(await meetIn(team), { ...rows, Counter: ['{"n":6}'] });
    for (const device of team.devices)
      await device.call('patch', { bucket, key: 'Counter', fields: [], add: [{ field: 'n', amount: '-1' }] });
    assert.deepEqual(await meetIn(team), { ...rows, Counter: ['{"n":4}'] });
  },
);

// @tier ci
test('a counter is one record with an equal one that 0.8 has created, in any formatting', TIMEOUT, async (t) => {
  // Over deletions, Ben has created each counter in the formatting that its key names, and took 3.
  const team = await unpackTeam(t, 'recreated-3da84f3d', ['ada', 'ben']);
  const ada = await team.open('ada');
  const counters = Object.entries({ compact1: COMPACT, compact2: SPACED, spaced1: COMPACT, spaced2: SPACED });
  for (const [key, value] of counters) await createAndTake(ada, value, 1, key);
  await team.open('ben');
  const values = Object.values(await meetIn(team)).flat();
  assert.deepEqual(
    values.map((value): unknown => JSON.parse(value)),
    counters.map(() => ({ max: 20, n: 6 })),
  );
});
