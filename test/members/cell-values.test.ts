/** Cells with several people or files, among whole members. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { ColumnSpec } from '../../main/contract/index.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'jobs';
const ROOF = { bucket, key: 'Roof' };
const COLUMNS: readonly ColumnSpec[] = [
  { field: 'who', label: 'Who', kind: 'person', multiple: true },
  { field: 'photos', label: 'Photos', kind: 'file', multiple: true },
  { field: 'due', label: 'Due', kind: 'date', reminder: { person: 'who' } },
  { field: 'his', label: 'His', kind: 'formula', formula: 'IF(IFERROR(SEARCH("Ben", who), 0) > 0, who, "")' },
];

const put = (device: Device, key: string, value: string, contentType = 'application/json') =>
  device.call('put', { bucket, key, value, contentType, encoding: 'utf8', fallback: true });

const set = (device: Device, values: object, more: { key?: string; labels?: boolean; inConflict?: boolean } = {}) => {
  const fields = Object.entries(values).map(([field, value]) => ({ field, to: JSON.stringify(value) }));
  return device.call('patch', { ...ROOF, fields, fallback: true, ...more });
};

async function rowsAt(device: Device, key = ROOF.key): Promise<Record<string, unknown>[]> {
  const { siblings } = await device.call('get', { bucket, key });
  return siblings.map(({ value }) => JSON.parse(value!) as Record<string, unknown>);
}

async function setUp(t: TestContext, row: object) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('rename', { person: 'Ada' });
  await ben.call('rename', { person: 'Ben' });
  await ada.call('beginBucket', { bucket });
  await ada.call('setColumns', { bucket, columns: COLUMNS });
  await team.pass(10_000);
  await put(ada, 'a.png', 'a', 'image/png');
  await put(ada, ROOF.key, JSON.stringify(row));
  await team.pass(5_000);
  async function apart(edit: () => Promise<unknown>): Promise<void> {
    await team.separate([ada], [ben]);
    await edit();
    await team.heal();
    await team.pass(60_000);
  }
  return { team, ada, ben, apart };
}

test('additions made apart stay while the row and its first file are renamed', TIMEOUT, async (t) => {
  const { ada, ben, apart } = await setUp(t, { who: 'Cleo', photos: '![a](a.png)' });
  await apart(async () => {
    for (const [device, who, file] of [
      [ada, 'Ada', 'b'],
      [ben, 'Ben', 'c'],
    ] as const) {
      await put(device, `${file}.png`, file, 'image/png');
      await set(device, { who: ['Cleo', who], photos: `![a](a.png) ![${file}](${file}.png)` });
    }
    await ada.call('move', { from: { bucket, key: 'a.png' }, to: { bucket, key: 'z.png' } });
    await ada.call('move', { from: ROOF, to: { bucket, key: 'Attic' } });
  });
  for (const device of [ada, ben]) {
    const rows = await rowsAt(device, 'Attic');
    assert.deepEqual(
      rows.map(({ who }) => [who].flat().map(String).toSorted()),
      [['Ada', 'Ben', 'Cleo']],
    );
    const { links } = await device.call('links', { bucket, key: 'Attic' });
    assert.deepEqual(links.map(({ to }) => String(to?.key)).toSorted(), ['b.png', 'c.png', 'z.png']);
  }
});

test('windows that have not refreshed add to a cell, and remove nothing that they never saw', TIMEOUT, async (t) => {
  const { team, ada, ben } = await setUp(t, {});
  const { context: first } = await ada.call('get', ROOF);
  /** Each call adds a name to the cell as the window last saved it. */
  function windowOf(device: Device): (name: string) => Promise<void> {
    let seen = { text: '{}', context: first };
    return async (name) => {
      const { who } = JSON.parse(seen.text) as { who?: string[] };
      const to = JSON.stringify([...(who ?? []), name]);
      const fields = [{ field: 'who', to, ifOneOf: [who ? JSON.stringify(who) : null] }];
      const { text, context } = await device.call('patch', { ...ROOF, fields, seen, fallback: true, inConflict: true });
      seen = { text: text!, context };
    };
  }
  const [addAtAda, addAtBen] = [windowOf(ada), windowOf(ben)];
  await addAtAda('Anna');
  await addAtBen('Bert');
  await team.pass(10_000);
  await addAtBen('Cleo');
  await addAtAda('Dora');
  await team.pass(15_000);
  assert.deepEqual(
    (await rowsAt(ada)).map(({ who }) => [who].flat().map(String).toSorted()),
    [['Anna', 'Bert', 'Cleo', 'Dora']],
  );
});

// @tier ci
test('additions to a row in conflict are not disputed', TIMEOUT, async (t) => {
  const { ada, ben, apart } = await setUp(t, { note: 'old' });
  await apart(() => Promise.all([ada, ben].map((device) => set(device, { note: device.name }))));
  await apart(() => Promise.all([ada, ben].map((device) => set(device, { who: device.name }, { inConflict: true }))));
  const { disputed, merged = '{}' } = await ada.call('get', { ...ROOF, inConflict: true });
  assert.deepEqual([disputed, (JSON.parse(merged) as { who: string[] }).who.toSorted()], [['note'], ['ada', 'ben']]);
});

test('each of several people is notified, reminded and found under the current name', TIMEOUT, async (t) => {
  const { team, ada, ben } = await setUp(t, { who: 'Ada' });
  const { today } = await ada.call('due', {});
  await set(ada, { Who: 'Ada, Guest, Ben', Due: today }, { labels: true });
  await ben.call('rename', { person: 'Ulf', samePerson: true });
  const filters = [{ field: 'who', kind: 'values', values: ['@me'] }] as const;
  await ada.call('setViews', { bucket, views: [{ id: 'mine', name: 'Mine', layout: 'table', filters }] });
  await team.pass(30_000);
  for (const [device, me] of [
    [ada, 'Ada'],
    [ben, 'Ulf'],
  ] as const) {
    const { items } = await device.call('due', {});
    assert.deepEqual(
      items.map(({ person, people }) => [person, people]),
      [[me, ['Ada', 'Ulf']]],
    );
    const { records } = await device.call('queryRecords', { bucket, view: 'Mine' });
    assert.deepEqual(
      records.map(({ values }) => [values['who'], values['his']]),
      [[['Ada', 'Guest', 'Ulf'], 'Ada, Guest, Ulf']],
    );
  }
  assert.deepEqual(
    (await ben.call('inbox', { notices: true })).notices?.map(({ reason }) => reason),
    ['assigned'],
  );
});

// @tier ci
test('a spreadsheet keeps lists of people and names with commas, also without the switch', TIMEOUT, async (t) => {
  const { ada } = await setUp(t, { who: ['Ada', 'Ben'] });
  await put(ada, 'Wall', '{"who":"Berg, Anna"}');
  await put(ada, 'Yard', '{"who":["Berg, Anna","Ben"]}');
  async function roundTrip(edit: (csv: string) => string): Promise<unknown[]> {
    const { transferId } = await ada.call('startExport', { bucket, format: 'csv' });
    const csv = Buffer.from((await ada.call('nextExport', { transferId })).text, 'base64').toString();
    const { id } = await ada.call('openSheetImport', { name: 'a.csv', bucket, dryRun: false });
    await ada.call('uploadSheet', { id, bytes: Buffer.from(edit(csv)).toString('base64'), isLast: true });
    assert.deepEqual((await ada.call('awaitJob', { id })).failures, []);
    return (await ada.call('rows', { bucket })).rows.map(({ text }) => (JSON.parse(text!) as { who: unknown }).who);
  }
  const before = [['Ada', 'Ben'], 'Berg, Anna', ['Berg, Anna', 'Ben']];
  assert.deepEqual(await roundTrip(String), before);
  const edited = await roundTrip((csv) => csv.replace('"Ada, Ben"', 'Ada').replace('"Berg, Anna;"', '"Ben, Cleo"'));
  assert.deepEqual(edited, ['Ada', ['Ben', 'Cleo'], before[2]]);
  await ada.call('changeSchema', { bucket, changes: [{ column: 'who', set: { multiple: null } }] });
  assert.deepEqual(await roundTrip((csv) => csv.replace('Cleo', 'Dora')), ['Ada', ['Ben', 'Dora'], before[2]]);
});
