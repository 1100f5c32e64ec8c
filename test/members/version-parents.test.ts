// @tier ci
/** A version is compared with the versions that its author saw. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { readRowChanges } from '../../renderer/app/home/row-changes.ts';
import { buildActivityLines } from '../../renderer/status/diagnostics/activity-lines.ts';
import type { SavedField } from '../../renderer/workspace/history/record-saves.ts';
import { recordSaves } from '../../renderer/workspace/history/record-saves.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'orders';
const ROW = { bucket, key: 'Stairs' };

const textOf = ({ path, before, after, isMerged }: SavedField) =>
  `${path} ${isMerged === true ? 'merged' : JSON.stringify(before)} → ${JSON.stringify(after)}`;

async function setUp(t: TestContext) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben'], { partitions: 8 });
  await ada.call('beginBucket', { bucket });
  await ada.call('setBucket', { bucket, r: 'one', w: 'one' });
  const save = async (device: Device, price: number, status: string, context?: string) => {
    context ??= (await device.call('get', ROW)).context;
    const value = JSON.stringify({ price, status });
    const content = { value, encoding: 'utf8', contentType: 'application/json' } as const;
    await device.call('put', { ...ROW, ...content, ...(context !== '' && { context }) });
    await team.pass(2_000);
  };
  await save(ada, 420, 'Quoted', '');
  await team.pass(5_000);
  const apart = async (work: () => Promise<void>) => {
    await team.separate([ada], [ben]);
    await work();
    await team.heal();
    await team.pass(30_000);
  };
  return { team, ada, ben, save, apart };
}

async function history(device: Device, name = ROW) {
  const { current = [], versions } = await device.call('history', { ...name, withOlder: true, parents: true });
  return [...recordSaves([...current, ...versions]).values()].map(
    ({ fields, isOfMany }) => `${isOfMany ? 'several: ' : ''}${fields.map(textOf).join(', ')}`,
  );
}

async function home(device: Device) {
  const { entries } = await device.call('activity', {});
  const names = { nameOf: String, writerOf: () => 'Somebody', self: (await device.call('status', {})).memberId };
  const api: Parameters<typeof readRowChanges>[0] = {
    get: (params) => device.call('get', params),
    history: (params) => device.call('history', params),
  };
  const lines = buildActivityLines(entries, names, new Set(['writes', 'conflicts']));
  return Promise.all(
    lines.map(async ({ kind, keys: [link] }) => {
      const fields = link?.saves === undefined ? [] : (await readRowChanges(api, ROW, link.saves)).fields;
      return [kind, ...fields.map(textOf)].join(': ');
    }),
  );
}

test('edits that were made apart are compared with their base, and a merge shows its result', TIMEOUT, async (t) => {
  const { ada, ben, save, apart } = await setUp(t);
  await apart(async () => {
    await save(ada, 435, 'Confirmed');
    await save(ben, 460, 'Quoted');
  });
  assert.equal((await home(ben))[0], 'conflict');
  await save(ada, 460, 'Confirmed');
  assert.deepEqual(await home(ben), [
    'resolved: price merged → 460: status merged → "Confirmed"',
    'put: price 420 → 460',
    'put',
  ]);
  const saves = [
    'price merged → 460, status merged → "Confirmed"',
    'price 420 → 460',
    'price 420 → 435, status "Quoted" → "Confirmed"',
  ];
  assert.deepEqual(await history(ben), saves);
  const to = { bucket, key: 'Oak stairs' };
  await ada.call('move', { from: ROW, to });
  assert.deepEqual(await history(ada, to), saves);
  assert.doesNotMatch(JSON.stringify(await ada.call('history', to)), /"parents"|"current"/);
});

test('Home shows the result of an automatic merge', TIMEOUT, async (t) => {
  const { ada, ben, save, apart } = await setUp(t);
  await apart(async () => {
    await save(ada, 420, 'Confirmed');
    await save(ben, 460, 'Quoted');
  });
  for (const device of [ada, ben])
    assert.equal((await home(device))[0], 'resolved: price merged → 460: status merged → "Confirmed"');
});

test('a version whose base is gone is not compared with a concurrent one', TIMEOUT, async (t) => {
  const { team, ada, ben, save, apart } = await setUp(t);
  await apart(async () => {
    await save(ada, 435, 'Confirmed');
    await save(ben, 460, 'Quoted');
  });
  await save(ada, 460, 'Confirmed');
  await ada.call('setBucket', { bucket, merging: 'people', historyVersions: 2 });
  await team.pass(5_000);
  const { current = [], versions } = await ada.call('history', { ...ROW, parents: true });
  assert.deepEqual(
    versions.map(({ parents, skipsVersions }) => [parents, skipsVersions]),
    [
      [[], true],
      [[], true],
    ],
  );
  assert.deepEqual([...recordSaves([...current, ...versions]).keys()], [current[0]?.dot]);
});

test('Home does not add a change in between to the saves of one person', TIMEOUT, async (t) => {
  const { ada, ben, save } = await setUp(t);
  await save(ben, 430, 'Quoted');
  await save(ada, 500, 'Quoted');
  await save(ben, 510, 'Quoted');
  assert.equal((await home(ada))[0], 'put: price 500 → 510');
});

test('each addition to a count follows the one before it', TIMEOUT, async (t) => {
  const { team, ada, ben } = await setUp(t);
  for (const device of [ada, ben, ada]) {
    await device.call('patch', { ...ROW, fields: [], add: [{ field: 'price', amount: '1' }] });
    await team.pass(2_000);
  }
  assert.deepEqual(await history(ben), ['price 422 → 423', 'price 421 → 422', 'price 420 → 421']);
});
