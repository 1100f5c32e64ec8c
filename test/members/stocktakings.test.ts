import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { KeyName, Params } from '../../main/contract/index.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const name = { bucket: 'shop', key: 'drill' };

const set = (device: Device, to: number, options: Partial<Params<'patch'>> = { fallback: true }) =>
  device.call('patch', { ...name, fields: [{ field: 'n', to: `${to}` }], ...options });
const take = (device: Device) =>
  device.call('patch', { ...name, fields: [], add: [{ field: 'n', amount: '-1' }], fallback: true });
const numbersAt = async (device: Device, at: KeyName = name) =>
  (await device.call('get', { ...at, r: 'all' })).siblings.map(({ value }) => JSON.parse(value ?? '{}').n);

async function shop(t: TestContext, kind?: 'count' | 'money') {
  const formed = await formTeam(t, ['ada', 'ben']);
  const { bucket } = name;
  await formed.ada.call('beginBucket', { bucket });
  if (kind)
    await formed.ada.call('setColumns', {
      bucket,
      columns: [{ field: 'n', label: 'N', kind, ...(kind === 'money' && { currency: 'EUR' }) }],
    });
  await formed.ada.call('put', { ...name, value: '{"n":10}', encoding: 'utf8', contentType: 'application/json' });
  await formed.team.pass(5_000);
  return formed;
}

for (const [kind, hasMovements] of [
  [undefined, false],
  ['count', true],
] as const)
  // @tier ci, portable
  test(
    `equal stocktakings stay siblings, ${hasMovements ? 'with' : 'without'} earlier movements`,
    TIMEOUT,
    async (t) => {
      const { team, ada, ben } = await shop(t, kind);
      if (hasMovements) await take(ada);
      const { etag: ifMatch = '' } = await ada.call('get', name);
      await Promise.all([ada, ben].map((device) => set(device, 8, { ifMatch })));
      await team.pass(30_000);
      assert.deepEqual(await numbersAt(ada), [8, 8]);
      const declined = await ada.call('get', { ...name, base: false });
      assert.deepEqual([declined.siblings.length, declined.base], [2, undefined], 'expected two siblings and no base');
      await take(ben);
      await team.pass(30_000);
      assert.deepEqual(await numbersAt(ada), [7, 7]);
    },
  );

test('equal prices, and takings after one stocktaking, are no conflict', TIMEOUT, async (t) => {
  const { team, ada, ben } = await shop(t, 'money');
  await Promise.all([set(ada, 8), set(ben, 8)]);
  await team.until(async () => assert.deepEqual(await numbersAt(ada), [8]));
  await Promise.all([take(ada), take(ben)]);
  assert.deepEqual(await numbersAt(ada), [6]);
});

test('equal CSV files stay siblings only if they may be two takings', TIMEOUT, async (t) => {
  const { team, ada, ben } = await shop(t);
  const files = [
    { key: 'taken.csv', row: 'drill;9;5 EUR', charset: 'utf8', siblings: 2 },
    { key: 'excel.csv', row: 'drill;9;5 EUR', charset: 'latin1', siblings: 2 },
    {
      key: 'repriced.csv',
      old: 'tool;10;5 €\ntool;2;7 €',
      row: 'tool;10;6 €\ntool;2;8 €',
      charset: 'utf8',
      siblings: 1,
    },
    { key: 'longer.csv', row: 'drill;10;5 EUR\nsaw;1;7 EUR', charset: 'latin1', siblings: 1 },
    { key: 'shorter.csv', old: 'saw;0;7\ndrill;10;5', row: 'drill;10;5', charset: 'latin1', siblings: 1 },
    { key: 'renamed.csv', row: 'borer;10;5 EUR', charset: 'latin1', siblings: 1 },
    { key: 'logged.csv', old: '2026-03-04;10;5', row: '2026-03-05;9;5', charset: 'utf8', siblings: 2 },
    { key: 'added.csv', row: 'saw;1;7 EUR\ndrill;9;5 EUR', charset: 'latin1', siblings: 2 },
    { key: 'removed.csv', old: 'saw;9;5\ndrill;10;5', row: 'drill;9;5', charset: 'utf8', siblings: 2 },
    { key: 'twins.csv', old: 'drill;9;5\ndrill;10;5', row: 'drill;9;5\ndrill;9;5', charset: 'utf8', siblings: 2 },
    { key: 'sorted.csv', old: 'tool;9;5\ntool;1;7', row: 'tool;1;7\ntool;9;5', charset: 'utf8', siblings: 1 },
    { key: 'weighed.csv', old: 'sand;10 kg;5', row: 'sand;9 kg;5', charset: 'utf8', siblings: 2 },
    { key: 'pieces.csv', old: 'drill;10 PCS;5', row: 'drill;9 PCS;5', charset: 'utf8', siblings: 2 },
    { key: 'dated.csv', old: 'drill;10;2026-03-04', row: 'drill;10;2026-03-05', charset: 'utf8', siblings: 1 },
    { key: 'respelled.csv', row: 'drill;10,0;5 EUR', charset: 'utf8', siblings: 1 },
    { key: 'blank.csv', row: 'drill;9;5 EUR\n;;', charset: 'utf8', siblings: 2 },
    { key: 'parts.csv', old: '10;drill;5 EUR', row: '9;drill;5 EUR', charset: 'utf8', siblings: 2 },
  ] as const;
  for (const { key, row, charset, ...rest } of files) {
    const file = (rows: string) => {
      const value = Buffer.from(`Gerät;n;price\n${rows}\n`, charset).toString('base64');
      return { ...name, key, value, encoding: 'base64', contentType: 'text/csv' } as const;
    };
    const { context } = await ada.call('put', file('old' in rest ? rest.old : 'drill;10;5 EUR'));
    for (const device of [ada, ben]) await device.call('put', { ...file(row), context });
  }
  await team.pass(30_000);
  for (const { key, siblings } of files)
    assert.equal((await ben.call('get', { ...name, key, r: 'all' })).siblings.length, siblings, key);
});

// @tier ci
test('equal stocktakings stay siblings when one follows a move', TIMEOUT, async (t) => {
  const { team, ada, ben } = await shop(t);
  const to = { ...name, key: 'hammer' };
  await team.separate([ada]);
  await set(ada, 9);
  await set(ben, 9);
  await ada.call('move', { from: name, to });
  await team.heal();
  await team.pass(60_000);
  assert.deepEqual(await numbersAt(ada, to), [9, 9]);
});

// @tier ci
test('equal CSV files in a code page stay siblings when one follows a move', TIMEOUT, async (t) => {
  const { team, ada, ben } = await shop(t);
  const from = { ...name, key: 'stock.csv' };
  const to = { ...name, key: 'tools.csv' };
  const file = (n: number) =>
    ({ ...from, value: btoa(`Gerät;n\ndrill;${n}\n`), encoding: 'base64', contentType: 'text/csv' }) as const;
  const { context } = await ada.call('put', file(10));
  await team.pass(5_000);
  await team.separate([ada]);
  for (const device of [ada, ben]) await device.call('put', { ...file(9), context, fallback: true });
  await ada.call('move', { from, to });
  await team.heal();
  await team.pass(60_000);
  assert.equal((await ada.call('get', { ...to, r: 'all' })).siblings.length, 2);
});

for (const hasMovements of [false, true])
  // @tier ci
  test(`equal imports join, ${hasMovements ? 'with' : 'without'} earlier movements`, TIMEOUT, async (t) => {
    const { team, ada, ben } = await shop(t);
    if (hasMovements) await take(ada);
    const importSheet = async (device: Device) => {
      const { id } = await device.call('openSheetImport', {
        name: 'a.csv',
        bucket: name.bucket,
        dryRun: false,
        onConflict: 'overwrite',
      });
      await device.call('uploadSheet', { id, bytes: btoa('key,n\ndrill,25\n'), isLast: true });
      await device.call('awaitJob', { id });
    };
    await team.separate([ada]);
    for (const device of [ada, ben]) await importSheet(device);
    await team.heal();
    await team.pass(60_000);
    assert.deepEqual(await numbersAt(ada), [25]);
  });
