/** Spreadsheet imports and table changes as jobs of whole members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as v from 'valibot';
import { PLAIN_FILES } from '../../main/base/runtime/data-files.ts';
import type { Job, KeyName, Params, RecordChange } from '../../main/contract/index.ts';
import { Steps } from '../../main/data/undo/steps.ts';
import { TIMEOUT } from '../patience.ts';
import { unpackTeam } from './released-devices.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';
import { openKeys } from '../../main/base/engine/keys.ts';

const bucket = 'stock';
const ROWS = 300;
const KEYS = Array.from({ length: ROWS }, (_, at) => `k${String(at).padStart(3, '0')}`);

async function startImport(device: Device, lines: readonly string[], options: Partial<Params<'openSheetImport'>> = {}) {
  const { id } = await device.call('openSheetImport', {
    name: 'a.csv',
    bucket,
    dryRun: false,
    onConflict: 'overwrite',
    ...options,
  });
  return device.call('uploadSheet', { id, bytes: Buffer.from(lines.join('\n')).toString('base64'), isLast: true });
}

async function ended(device: Device, started: Promise<Pick<Job, 'id'>>): Promise<Job> {
  return device.call('awaitJob', { id: (await started).id });
}

const undo = (device: Device, { id }: Pick<Job, 'id'>) => ended(device, device.call('undoJob', { id }));
const change = (device: Device, records: readonly RecordChange[]) =>
  ended(device, device.call('startTableChange', { bucket, records }));
const set = (device: Device, key: string, field: string, to: string) =>
  device.call('patch', { bucket, key, fields: [{ field, to }] });

async function records(device: Device): Promise<Record<string, unknown>> {
  const { rows } = await device.call('rows', { bucket, limit: 1_000 });
  assert.ok(rows.every(({ siblings }) => siblings === 1));
  return Object.fromEntries(rows.map(({ key, text = '' }) => [key, JSON.parse(text)]));
}

async function columns(device: Device) {
  return (await device.call('columns', { bucket })).columns.map(({ field, kind, choices = [] }) => [
    field,
    kind,
    ...choices,
  ]);
}

/** Kills the member in the middle of a group of writes. Returns the job's id and the last key that was written. */
async function crashDuring(team: VirtualTeam, device: Device, start: () => Promise<Job>) {
  const crashed = Promise.withResolvers<string>();
  let writes = 0;
  device.member.dispatch.onEvent((event) => {
    const isWrite = event.type === 'put' || event.type === 'conflict' || event.type === 'resolved';
    if (isWrite && event.bucket === bucket && (writes += 1) === 150)
      setImmediate(() => crashed.resolve(device.crash().then(() => event.key)));
  });
  const started = start();
  const key = await team.run(crashed.promise);
  return { id: (await started).id, key };
}

/** Changes a record while the member is off. */
async function restartAndEdit(team: VirtualTeam, ada: Device, edit: () => Promise<unknown>): Promise<void> {
  await team.until(edit);
  await ada.start();
}

// @tier ci
test('a killed import without a key column writes and counts each row once', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo']);
  const lines = ['Item,Stock,Place', ...KEYS.map((_, at) => `screw,${at},shelf ${at % 7}`)];
  const kinds = [
    { name: 'Stock', kind: 'count' },
    { name: 'Place', kind: 'choice' },
  ] as const;
  const { id, key } = await crashDuring(team, ada, () => startImport(ada, lines, { columns: kinds }));
  await restartAndEdit(team, ada, () => set(ben, key, 'Stock', '-1'));
  const job = await ada.call('awaitJob', { id });
  assert.ok(job.kind === 'sheet-import');
  const { written, unchanged, failed, declared = [] } = job.details.report ?? assert.fail();
  assert.deepEqual([job.state, job.done, written, unchanged, failed, declared.length], ['done', ROWS, ROWS, 0, 0, 3]);
  const all = await records(ada);
  assert.equal(Object.keys(all).length, ROWS);
  assert.partialDeepStrictEqual(all[key], { Stock: -1 });

  await ada.stop();
  await ada.start();
  assert.partialDeepStrictEqual(await undo(ada, job), { state: 'undone', kept: 1, failed: 0 });
  assert.deepEqual(Object.keys(await records(ada)), [key]);
  assert.equal((await columns(ada)).length, 3, 'the record that stays needs its columns');
});

// @tier ci
test('a killed table change does not write its records again', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await change(
    ada,
    KEYS.map((key) => ({ key, create: '{"place":"old"}' })),
  );
  const changes = KEYS.map((key) => ({ key, fields: [{ field: 'place', to: '"new"' }] }));
  const { id, key } = await crashDuring(team, ada, () => ada.call('startTableChange', { bucket, records: changes }));
  await restartAndEdit(team, ada, () => set(ben, key, 'place', '"later"'));
  const job = await ada.call('awaitJob', { id });
  assert.partialDeepStrictEqual(job, { state: 'done', done: ROWS, failed: 0, details: { changed: ROWS } });
  const placed = (place: string) =>
    Object.fromEntries(KEYS.map((one) => [one, { place: one === key ? 'later' : place }]));
  assert.deepEqual(await records(ada), placed('new'));
  await ada.stop();
  await ada.start();
  assert.equal((await undo(ada, job)).kept, 1);
  assert.deepEqual(await records(ada), placed('old'));
});

test('the undo of a table change keeps later edits of other fields and of the same field', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await change(
    ada,
    ['a', 'b', 'c', 'd'].map((key) => ({ key, create: '{"n":1,"m":1}' })),
  );
  const fields = [
    { field: 'n', to: '2', ifOneOf: ['1'] },
    { field: 'm', to: null },
  ];
  await set(ada, 'c', 'n', '7');
  const job = await change(ada, [
    ...['a', 'b', 'c', 'a', 'missing'].map((key) => ({ key, fields })),
    { key: 'd', delete: true },
    { key: 'e', create: '{}' },
  ]);
  assert.deepEqual(
    job.failures.map(({ key, code }) => `${key} ${code}`),
    ['c CHANGED_MEANWHILE', 'a BAD_REQUEST', 'missing NOT_FOUND'],
  );
  assert.deepEqual(await records(ada), { a: { n: 2 }, b: { n: 2 }, c: { n: 7 }, e: {} });
  await set(ada, 'a', 'other', 'true');
  await set(ada, 'b', 'n', '3');
  assert.equal((await undo(ada, job)).kept, 1);
  const after = { a: { n: 1, m: 1, other: true }, b: { n: 3, m: 1 }, c: { n: 7, m: 1 }, d: { n: 1, m: 1 } };
  assert.deepEqual(await records(ada), after);
});

test('a table change neither replaces a record nor deletes an unseen version', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await change(ada, [{ key: 'a', create: '{"n":1}' }]);
  const { context } = await ada.call('get', { bucket, key: 'a' });
  await set(ada, 'a', 'n', '2');
  const refused = await change(ada, [{ key: 'a', create: '{}' }]);
  assert.deepEqual([refused.failures[0]?.code, refused.canUndo], ['KEY_EXISTS', false]);
  await change(ada, [{ key: 'a', delete: true, context }]);
  assert.ok((await ada.call('get', { bucket, key: 'a' })).siblings.some(({ value }) => value === '{"n":2}'));
  await assert.rejects(change(ada, [{ key: 'b', create: '[]' }]), { code: 'BAD_REQUEST' });
  await assert.rejects(ada.call('startTableChange', { bucket, records: [], id: refused.id }), { code: 'BAD_REQUEST' });
});

test('the undo of an import takes back the choices that it added, unless later work has them', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await ended(ada, startImport(ada, ['key,Place', 'a,attic'], { columns: [{ name: 'Place', kind: 'choice' }] }));
  await team.pass(1_000);
  const add = () => ended(ada, startImport(ada, ['key,Place,Size', 'b,cellar,4'], { overwrites: true }));
  const first = await add();
  assert.deepEqual(await columns(ada), [
    ['Place', 'choice', 'attic', 'cellar'],
    ['Size', 'number'],
  ]);
  await undo(ada, first);
  assert.deepEqual(await columns(ada), [['Place', 'choice', 'attic']]);
  const second = await add();
  await set(ada, 'a', 'Place', '"cellar"');
  await undo(ada, second);
  assert.deepEqual(await columns(ada), [['Place', 'choice', 'attic', 'cellar']]);
});

// @tier ci
test('a resumed table change does not delete a record that was edited while it was interrupted', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await change(
    ada,
    [...KEYS, 'last'].map((key) => ({ key, create: '{"place":"old"}' })),
  );
  const changes = [
    ...KEYS.map((key) => ({ key, fields: [{ field: 'place', to: '"new"' }] })),
    { key: 'last', delete: true } as const,
  ];
  const { id } = await crashDuring(team, ada, () => ada.call('startTableChange', { bucket, records: changes }));
  await team.pass(1_000);
  await restartAndEdit(team, ada, () => set(ben, 'last', 'place', '"later"'));
  const { failures } = await ada.call('awaitJob', { id });
  assert.deepEqual((await records(ada))['last'], { place: 'later' });
  assert.deepEqual(
    failures.map((one) => `${one.key} ${one.code}`),
    ['last CHANGED_MEANWHILE'],
  );
});

test('a resumed step is not written over a later edit in a bucket without history', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('setBucket', { bucket, historyVersions: 0 });
  const keys = openKeys(ada.member.dispatch.engine(), { fallback: false });
  const job = {
    folder: team.dir,
    files: PLAIN_FILES,
    startedAt: team.clock.wallMs(),
    isResumed: true,
    checkpoint: () => Promise.resolve(),
  };
  const open = () => Steps.open(job, v.object({ done: v.number() }));
  const record = { bucket, key: 'a', value: Buffer.from('{"n":1}'), contentType: 'application/json' };
  await team.run((await open()).write(keys, 0, { ...record, read: { context: '', siblings: [] } }));
  assert.equal(await team.run((await open()).wasWritten(keys, 0)), true);
  await team.pass(1_000);
  await set(ada, 'a', 'n', '2');
  await assert.rejects(team.run((await open()).wasWritten(keys, 0)), { code: 'CHANGED_MEANWHILE' });
});

const JSON_VALUE = { encoding: 'utf8', contentType: 'application/json' } as const;
const [BASE, MERGED] = ['{"a":1,"b":1}', '{"a":2,"b":2}'];
const APART = ['{"a":1,"b":2}', '{"a":2,"b":1}'];

/** Gives a key two siblings, and returns the record that merges them. `edit` adds a further sibling. */
async function conflictAt(device: Device, name: KeyName) {
  const { context } = await device.call('put', { ...name, ...JSON_VALUE, value: BASE });
  const edit = (value: string) => device.call('put', { ...name, ...JSON_VALUE, value, context });
  for (const value of APART) await edit(value);
  const shown = await device.call('get', name);
  return { edit, record: { ...name, context: shown.context, merge: { ...JSON_VALUE, value: MERGED } } };
}

async function versions(device: Device, key: string, inBucket = bucket) {
  const { siblings } = await device.call('get', { bucket: inBucket, key });
  return siblings.map(({ value }) => value ?? '').sort();
}

test('a bulk merge replaces exactly the shown siblings, and its undo spares later work', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  const other = await conflictAt(ada, { bucket: 'other', key: 'intruded' });
  const intruded = await conflictAt(ada, { bucket, key: 'intruded' });
  const edited = await conflictAt(ada, { bucket, key: 'edited' });
  const resolved = await conflictAt(ada, { bucket, key: 'resolved' });
  await intruded.edit('{"c":1}');
  await ada.call('put', { bucket, key: 'resolved', context: resolved.record.context, ...JSON_VALUE, value: '{}' });
  const job = await change(ada, [intruded.record, other.record, edited.record, resolved.record]);
  assert.partialDeepStrictEqual(job, {
    details: { changed: 3, conflicted: 1, hereOnly: 0 },
    failures: [{ key: 'resolved', code: 'CHANGED_MEANWHILE' }],
  });
  assert.deepEqual(await versions(ada, 'intruded'), [MERGED, '{"c":1}']);
  assert.deepEqual([await versions(ada, 'intruded', 'other'), await versions(ada, 'resolved')], [[MERGED], ['{}']]);

  await set(ada, 'edited', 'a', '3');
  assert.partialDeepStrictEqual(await undo(ada, job), { state: 'undone', kept: 1, failed: 0 });
  assert.deepEqual(await versions(ada, 'intruded'), [...APART, '{"c":1}']);
  assert.deepEqual(
    [await versions(ada, 'intruded', 'other'), await versions(ada, 'edited')],
    [APART, ['{"a":3,"b":2}']],
  );
});

// @tier ci
test('a killed bulk merge and its killed undo both continue, and the base returns', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const keys = KEYS.slice(0, 180);
  const merges: RecordChange[] = [];
  for (const key of keys) merges.push((await conflictAt(ada, { bucket, key })).record);
  const { id } = await crashDuring(team, ada, () => ada.call('startTableChange', { bucket, records: merges }));
  await ada.start();
  assert.partialDeepStrictEqual(await ada.call('awaitJob', { id }), { failed: 0, details: { changed: keys.length } });
  assert.deepEqual(Object.values(await records(ada)), Array(keys.length).fill(JSON.parse(MERGED)));

  await crashDuring(team, ada, () => ada.call('undoJob', { id }));
  await ada.start();
  assert.partialDeepStrictEqual(await ada.call('awaitJob', { id }), { state: 'undone', kept: 0, failed: 0 });
  for (const key of keys) {
    const { siblings, base, baseIsOld } = await ada.call('get', { bucket, key });
    const found = [siblings.map(({ origin, value }) => `${origin} ${value}`).sort(), base?.value, baseIsOld];
    assert.deepEqual(found, [APART.map((value) => `apart ${value}`), BASE, undefined], key);
  }
});

// @tier ci
test('a bulk merge, kept rows and a restore that 0.6 has journalled can be undone', TIMEOUT, async (t) => {
  const team = await unpackTeam(t, 'undoable-fcc70895', ['ada']);
  const ada = await team.open('ada');
  assert.deepEqual([await versions(ada, 'merged'), await versions(ada, 'restored')], [[MERGED], ['text']]);
  for (const id of ['b887ec9281f58ff6', '0d4d7da115cb3033', '3aa23675a43b7a51']) {
    await ada.call('undoJob', { id });
    assert.partialDeepStrictEqual(await ada.call('awaitJob', { id }), { state: 'undone', failed: 0 });
  }
  assert.deepEqual([await versions(ada, 'merged'), await versions(ada, 'kept')], [APART, APART]);
});
