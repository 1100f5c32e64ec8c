/** Renamed choices, and reminders that read other columns, among whole members. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { Job, SchemaChange } from '../../main/contract/index.ts';
import { choiceColour, withCurrentChoices } from '../../main/shared/columns/choices.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'tasks';
const DUE = '2020-01-31';

function put(device: Device, key: string, record: object) {
  const value = JSON.stringify(record);
  return device.call('put', { bucket, key, value, encoding: 'utf8', contentType: 'application/json', fallback: true });
}

const set = (device: Device, key: string, field: string, value: unknown) =>
  device.call('patch', { bucket, key, fields: [{ field, to: JSON.stringify(value) }], fallback: true });
const change = (device: Device, ...changes: SchemaChange[]) => device.call('changeSchema', { bucket, changes });
const undo = async (device: Device, { id }: Job) =>
  device.call('awaitJob', { id: (await device.call('undoJob', { id })).id });

async function rename(device: Device, names: Record<string, string>): Promise<Job> {
  const renames = Object.entries(names).map(([from, to]) => ({ from, to }));
  return device.call('awaitJob', { id: (await device.call('renameChoices', { bucket, field: 'state', renames })).id });
}

async function stored(device: Device, folder = bucket): Promise<unknown[]> {
  const { rows } = await device.call('rows', { bucket: folder });
  return rows.map(({ text = '', siblings }) => (siblings > 1 ? 'conflict' : JSON.parse(text).state));
}

async function shown(device: Device, folder = bucket) {
  const { columns, views } = await device.call('schema', { bucket: folder });
  const state = columns[0]!;
  return {
    choices: state.choices?.map((name) => `${name} ${choiceColour(state, name)}`),
    rows: (await stored(device, folder)).map((value) => withCurrentChoices(state, value)),
    references: [views[0]?.filters, columns[1]?.reminder?.when?.values, columns[2]?.formula],
    due: (await device.call('due', {})).items.map(({ key }) => key),
  };
}

/** The table with these names for its two choices. */
function expected(open: string, done: string, rows = [open, done, done]) {
  return {
    choices: [`${open} 1`, `${done} 2`],
    rows,
    references: [[{ field: 'state', kind: 'values', values: [done] }], [done], `IF(state = "${done}", "Done", "")`],
    due: ['a', 'b', 'c', 'd'].filter((_, at) => rows[at] === open),
  };
}

async function setUp(t: TestContext) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('beginBucket', { bucket });
  await team.until(() =>
    change(
      ada,
      { column: 'state', set: { kind: 'choice', choices: ['Open', 'Done'] } },
      { column: 'due', set: { kind: 'date', reminder: { when: { field: 'state', values: ['Done'], not: true } } } },
      { column: 'word', set: { kind: 'formula', formula: 'IF(state = "Done", "Done", "")' } },
      { view: 'done', set: { filters: [{ field: 'state', kind: 'values', values: ['Done'] }] } },
    ),
  );
  for (const [key, state] of Object.entries({ a: 'Open', b: 'Done', c: 'Done' }))
    await put(ada, key, { state, due: DUE });
  const agree = (state: object, folder = bucket) =>
    team.until(async () => assert.deepEqual([await shown(ada, folder), await shown(ben, folder)], [state, state]));
  await agree(expected('Open', 'Done'));
  return { team, ada, ben, agree };
}

test('renames reach rows and references, and are undone', TIMEOUT, async (t) => {
  const { ada, agree } = await setUp(t);
  const columns = [
    { field: 'task', label: 'Task', kind: 'link', folder: bucket },
    { field: 'paid', label: 'Paid', kind: 'formula', formula: 'task.state = "Done"' },
  ] as const;
  await ada.call('setColumns', { bucket: 'bills', columns });
  const linked = async () => (await ada.call('columns', { bucket: 'bills' })).columns[1]?.formula;
  for (const names of [{ Done: 'Closed' }, { Open: 'New', Done: 'Closed' }] as Record<string, string>[]) {
    const job = await rename(ada, names);
    const after = expected(names['Open'] ?? 'Open', names['Done']!);
    await agree(after);
    assert.deepEqual([await stored(ada), await linked()], [after.rows, `task.state = "${names['Done']}"`]);
    assert.equal((await undo(ada, job)).id, (await undo(ada, job)).id);
    await agree(expected('Open', 'Done'));
    assert.deepEqual([await stored(ada), await linked()], [['Open', 'Done', 'Done'], 'task.state = "Done"']);
  }
  await assert.rejects(rename(ada, { Lost: 'Found' }), { code: 'NOT_FOUND' });
  for (const names of [{ Open: 'Done' }, { Open: ' ' }, { Open: 'Open' }, { Open: 'X', Done: 'X' }, {}] as Record<
    string,
    string
  >[])
    await assert.rejects(rename(ada, names), { code: 'BAD_REQUEST' });
});

// @tier ci
test('an old name set apart follows, and passes to no other choice', TIMEOUT, async (t) => {
  const { team, ada, ben, agree } = await setUp(t);
  await team.separate([ada], [ben]);
  await assert.rejects(rename(ada, { Open: 'Done', Done: 'Open' }), { code: 'BAD_REQUEST' });
  await rename(ada, { Done: 'Closed' });
  await assert.rejects(rename(ada, { Open: 'Done' }), /is a former name of “Closed”/);
  await change(ada, { column: 'state', set: { choices: ['Open', 'Closed', 'Done'] } });
  await set(ben, 'a', 'state', 'Done');
  await set(ben, 'b', 'state', 'Open');
  await team.heal();
  await agree(expected('Open', 'Closed', ['Closed', 'Open', 'Closed']));
});

// @tier ci
test('of two renames apart the later wins, without a conflict', TIMEOUT, async (t) => {
  const { team, ada, ben, agree } = await setUp(t);
  await team.separate([ada], [ben]);
  const lost = await rename(ada, { Done: 'Finished' });
  await put(ada, 'd', { state: 'Finished', due: DUE });
  await team.pass(1_000);
  await rename(ben, { Done: 'Closed' });
  await team.heal();
  await agree(expected('Open', 'Closed', ['Open', 'Closed', 'Closed', 'Closed']));
  await assert.rejects(undo(ada, lost), { code: 'NOT_FOUND' });
});

// @tier ci
test('a choice does not take a name that a row holds already', TIMEOUT, async (t) => {
  const { ada, agree } = await setUp(t);
  await put(ada, 'd', { state: 'Lost' });
  const { error, canUndo } = await rename(ada, { Done: 'Lost' });
  assert.deepEqual([error?.code, canUndo], ['BAD_REQUEST', false]);
  await agree(expected('Open', 'Done', ['Open', 'Done', 'Done', 'Lost']));
});

// @tier ci
test('a late rename follows its moved table', TIMEOUT, async (t) => {
  const { team, ada, ben, agree } = await setUp(t);
  await team.separate([ada], [ben]);
  await ada.call('move', { from: { bucket, key: '' }, to: { bucket: 'work', key: '' }, folder: true });
  await team.pass(1_000);
  await rename(ben, { Done: 'Closed' });
  await team.heal();
  await agree(expected('Open', 'Closed'), 'work');
});

test('a reminder takes interval, condition and title from its row', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const repeat = { every: 12, unit: 'month', field: 'months' } as const;
  await change(
    ada,
    { column: 'machine', set: { role: 'title' } },
    { column: 'months', set: { kind: 'number' } },
    { column: 'sold', set: { kind: 'boolean' } },
    { column: 'due', set: { kind: 'date', reminder: { repeat, when: { field: 'sold', values: ['false'] } } } },
  );
  await put(ada, 'a', { due: DUE, months: 3, machine: 'Lathe' });
  await put(ada, 'b', { due: DUE, months: 1.5 });
  await put(ada, 'c', { due: DUE, months: 6, sold: true });
  const due = async () =>
    (await ada.call('due', {})).items.map((item) => `${item.title ?? item.key} ${item.repeat?.every}`);
  assert.deepEqual(await due(), ['Lathe 3', 'b 12']);
  for (const [key, next] of Object.entries({ a: '2020-04-30', b: '2021-01-31' })) {
    const occurrence = { bucket, key, field: 'due', date: DUE };
    assert.equal((await ada.call('markDone', occurrence)).date, next);
    assert.equal((await ada.call('undoDone', occurrence)).date, DUE);
  }
  await team.pass(5_000);
  ada.events.length = 0;
  await set(ada, 'b', 'sold', true);
  await team.until(() => assert.ok(ada.events.some(({ type }) => type === 'due')), 5_000);
  assert.deepEqual(await due(), ['Lathe 3']);
  await change(ada, ...['machine', 'months', 'sold'].map((column) => ({ column, set: { deleted: true } })));
  await team.until(async () => assert.deepEqual(await due(), ['a 12', 'b 12', 'c 12']));
});
