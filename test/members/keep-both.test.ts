import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'lab';
const NAME = { bucket, key: 'Plate reader' };
const JSON_VALUE = { encoding: 'utf8', contentType: 'application/json', fallback: true } as const;

const read = (device: Device, key = NAME.key) => device.call('get', { bucket, key, r: 'one' });
const take = (device: Device, amount: number) =>
  device.call('patch', { ...NAME, fields: [], add: [{ field: 'n', amount: `-${amount}` }], fallback: true });

async function keep(device: Device, room: string) {
  const { dot } = (await read(device)).siblings.find(({ value }) => value?.includes(`"${room}"`))!;
  return (await device.call('keepBoth', { ...NAME, dot })).keys;
}

async function rowAt(device: Device, key: string): Promise<string> {
  const { siblings } = await read(device, key);
  return siblings.map(({ value }) => Object.values(JSON.parse(value ?? '{}') as object).join(' ')).join();
}

/** Ada and Ben have each added the row and taken from its count, apart. Cleo's device is off. */
async function setUp(t: TestContext, hasOrigins: boolean) {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await ada.call('beginBucket', { bucket });
  if (hasOrigins) {
    await ada.call('put', { bucket, key: 'Scrap', value: '{}', ...JSON_VALUE });
    await ada.call('deleteRecord', { bucket, key: 'Scrap' });
  }
  await team.pass(5_000);
  await cleo.stop();
  await team.separate([ada], [ben]);
  await ada.call('put', { ...NAME, value: '{"room":"A","n":10}', ...JSON_VALUE });
  await ben.call('put', { ...NAME, value: '{"room":"B","n":50}', ...JSON_VALUE });
  await take(ada, 1);
  await take(ben, 2);
  const ids: string[] = [];
  for (const device of [ada, ben]) ids.push((await device.call('recordIds', { bucket, keys: [NAME.key] })).ids[0]!);
  await team.heal();
  await team.pass(30_000);
  async function expect(rows: readonly string[]): Promise<void> {
    await team.heal();
    await team.pass(30_000);
    await team.until(async () => {
      for (const device of [ada, ben]) {
        const found: string[] = [];
        for (const { key } of (await device.call('keys', { bucket })).keys) found.push(await rowAt(device, key));
        assert.deepEqual([found.toSorted(), device.errors], [rows, []]);
        for (const [at, id] of hasOrigins ? ids.entries() : []) {
          const record = await device.call('findRecord', { id });
          assert.equal(record.state === 'found' && (await rowAt(device, record.key)), rows[at]);
        }
      }
    }, 60_000);
  }
  return { team, ada, ben, expect };
}

test('a row that is kept beside another takes along its id, history and count', TIMEOUT, async (t) => {
  const { ada, expect } = await setUp(t, true);
  const [key = ''] = await keep(ada, 'A');
  assert.equal(await rowAt(ada, NAME.key), 'A 9');
  await expect(['A 9', 'B 48']);
  const { versions } = await ada.call('history', { bucket, key });
  assert.ok(versions.some(({ value }) => value === '{"room":"B","n":50}'));
  assert.ok(!versions.some(({ value }) => value?.includes('"A"')));
});

for (const hasOrigins of [true, false])
  test(`keeping both rows apart makes no third row ${hasOrigins ? 'at' : 'below'} level 2`, TIMEOUT, async (t) => {
    const { team, ada, ben, expect } = await setUp(t, hasOrigins);
    await team.separate([ada], [ben]);
    for (const device of [ada, ben]) {
      await keep(device, 'A');
      await take(device, 1);
    }
    await expect(['A 7', 'B 48']);
  });

test('two people who each give their own row the name, apart, get two rows', TIMEOUT, async (t) => {
  const { team, ada, ben, expect } = await setUp(t, true);
  await team.separate([ada], [ben]);
  await keep(ada, 'A');
  await keep(ben, 'B');
  await take(ben, 3);
  await expect(['A 9', 'B 45']);
});
