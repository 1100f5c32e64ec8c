// @tier ci
/** A version is compared with the versions that its author saw. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { Params } from '../../main/contract/index.ts';
import { readRowChanges } from '../../renderer/app/home/row-changes.ts';
import { buildActivityLines } from '../../renderer/status/diagnostics/activity-lines.ts';
import type { SavedField } from '../../renderer/workspace/history/record-saves.ts';
import { currentSaves, recordSaves } from '../../renderer/workspace/history/record-saves.ts';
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

/** Ada and Ben dispute the price, and Ben has also changed the status. */
async function setUpConflict(t: TestContext) {
  const { team, ada, ben, save, apart } = await setUp(t);
  const patch = async (device: Device, changes: Pick<Params<'patch'>, 'fields' | 'add'>) => {
    await device.call('patch', { ...ROW, ...changes, inConflict: true });
    await team.pass(2_000);
  };
  await apart(async () => {
    await save(ada, 435, 'Quoted');
    await save(ben, 460, 'Confirmed');
  });
  return {
    ada,
    ben,
    set: (device: Device, status: string) => patch(device, { fields: [{ field: 'status', to: `"${status}"` }] }),
    add: (device: Device) => patch(device, { fields: [], add: [{ field: 'hours', amount: '1' }] }),
  };
}

/** The edits that History lists, oldest first, with their authors. */
async function edits(device: Device) {
  const { current = [], versions } = await device.call('history', { ...ROW, withOlder: true, parents: true });
  const all = [...current, ...versions];
  const saves = recordSaves(all);
  return all
    .toSorted((a, b) => a.writtenAt.localeCompare(b.writtenAt))
    .flatMap(({ dot, writtenByName }) => {
      const save = saves.get(dot);
      return save === undefined || save.isRepeat ? [] : `${writtenByName}: ${save.fields.map(textOf).join(', ')}`;
    });
}

async function history(device: Device, name = ROW) {
  const { current = [], versions } = await device.call('history', { ...name, withOlder: true, parents: true });
  return [...recordSaves([...current, ...versions]).values()].map(
    ({ fields, spansSeveralSaves }) => `${spansSeveralSaves ? 'several: ' : ''}${fields.map(textOf).join(', ')}`,
  );
}

async function home(device: Device) {
  const { entries } = await device.call('activity', {});
  const names = {
    nameOf: String,
    writerOf: String,
    personOf: () => 'Somebody',
    self: (await device.call('status', {})).memberId,
  };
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

test('each edit of a row in conflict is listed once, also if it is made again', TIMEOUT, async (t) => {
  const { ada, set } = await setUpConflict(t);
  for (const status of ['Done', 'Paid', 'Done', 'Paid']) await set(ada, status);
  assert.deepEqual((await edits(ada)).slice(2), [
    'ada: status "Confirmed" → "Done"',
    'ada: status "Done" → "Paid"',
    'ada: status "Paid" → "Done"',
    'ada: status "Done" → "Paid"',
  ]);
});

test("an addition in a conflict does not include somebody else's", TIMEOUT, async (t) => {
  const { ada, ben, set, add } = await setUpConflict(t);
  await add(ada);
  // The two edits rewrite the siblings in different orders.
  for (const [at, status] of ['Quoted', 'Done'].entries()) {
    await set(ada, status);
    await add(ben);
    assert.equal((await edits(ada)).at(-1), `ben: hours ${at + 1} → ${at + 2}`);
  }
});

test('an edit of the current versions is shown under its own author', TIMEOUT, async (t) => {
  const { ada, set } = await setUpConflict(t);
  const shown = async () => {
    const { siblings } = await ada.call('get', ROW);
    const { current = [], versions } = await ada.call('history', { ...ROW, parents: true });
    const { own, later } = currentSaves(siblings, current, recordSaves([...current, ...versions]));
    return [own.size, later.map(({ version, save }) => `${version.writtenByName}: ${save.fields.map(textOf).join()}`)];
  };
  assert.deepEqual(await shown(), [2, []]);
  await set(ada, 'Done');
  assert.deepEqual(await shown(), [0, ['ada: status "Confirmed" → "Done"']]);
});
