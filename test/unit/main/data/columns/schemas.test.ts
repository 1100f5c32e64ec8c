/** Columns and views at one real member. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import { exportLines } from '../../../../../main/exchange/backup/transfer-export.ts';
import { importLines } from '../../../../../main/exchange/backup/transfer-import.ts';
import { requireBackupBucket } from '../../../../../main/cli/exchange/backup-of.ts';
import type { ApiEvent, SchemaChange } from '../../../../../main/contract/index.ts';
import { loneMember, putRecord } from './lone-member.ts';

const member = await loneMember();
const other = await loneMember();

const change = (bucket: string, ...changes: readonly SchemaChange[]) =>
  member.call('changeSchema', { bucket, changes });
const schemaOf = (bucket: string, at = member) => at.call('schema', { bucket });
const fieldsOf = async (bucket: string) => (await schemaOf(bucket)).columns.map(({ field }) => field);
const move = (from: string, to: string) =>
  member.call('move', { from: { bucket: from, key: '' }, to: { bucket: to, key: '' }, folder: true });
const undo = async (id: string) => member.call('awaitJob', { id: (await member.call('undoJob', { id })).id });

test('concurrent changes at one member all survive, and each is announced', async () => {
  const events: ApiEvent[] = [];
  const stop = member.onEvent((event) => void events.push(event));
  await change('busy', { column: 'place', set: { kind: 'choice', choices: ['old', 'gone'] } });
  const names = Array.from({ length: 20 }, (_, at) => `n${at}`);
  const seenChoices = ['old', 'gone'];
  const [, first] = await Promise.all([
    change('busy', { column: 'place', set: { choices: ['old'] }, seenChoices }),
    ...names.map((name) =>
      change(
        'busy',
        { column: name, set: {} },
        { column: 'place', set: { choices: [...seenChoices, name] }, seenChoices },
      ),
    ),
  ]);
  stop();
  assert.deepEqual(await fieldsOf('busy'), ['place', ...names]);
  const { columns } = await change('busy', ...(first?.undo ?? []));
  assert.deepEqual(columns[0]?.choices?.toSorted(), [...names.slice(1), 'old'].sort());
  assert.ok(events.some((event) => event.type === 'schema' && event.bucket === 'busy'));
  assert.ok(events.every((event) => event.type !== 'put'));
});

test('invalid columns and views are refused with the cause', async () => {
  const one = (properties: object) => ({ columns: [{ field: 'a', ...properties }] });
  const refused: readonly (readonly [object, RegExp])[] = [
    [{}, /^columns is missing/],
    [{ columns: {} }, /^columns: a list/],
    [{ columns: ['a'] }, /^columns\.0: an object/],
    [{ columns: [[]] }, /^columns\.0: an object/],
    [{ columns: [{ label: 'A' }] }, /^columns\.0\.field is missing/],
    [one({ field: '' }), /^columns\.0\.field: empty/],
    [one({ field: '__proto__' }), /not allowed/],
    [one({ kind: 'colour' }), /^columns\.0\.kind: one of text, number/],
    [one({ currency: '€' }), /currency: an ISO 4217 code/],
    [one({ choices: ['x', 'x'] }), /choices: "x" occurs twice/],
    [one({ label: 'x'.repeat(1_025) }), /label: too long: at most 1,024/],
    [one({ reminder: { repeat: { every: 0, unit: 'day' } } }), /reminder\.repeat\.every: at least 1/],
    [one({ extra: JSON.parse('{"__proto__":{"x":1}}') }), /"__proto__" is not allowed/],
    [one({ extra: JSON.parse(`${'['.repeat(20)}${']'.repeat(20)}`) }), /nested more than 8/],
    [one({ extra: 'x'.repeat(600_000) }), /up to 512 KiB/],
    [{ columns: [{ field: 'a' }, { field: 'a' }] }, /^columns: "a" occurs twice/],
    [{ columns: Array.from({ length: 1_001 }, (_, at) => ({ field: `f${at}` })) }, /at most 1,000/],
    [{ views: [{ id: 'v' }] }, /^views\.0\.name is missing/],
    [{ views: [{ name: 'v', filters: [{ field: 'a', kind: 'regex' }] }] }, /values, days or numbers/],
    [{ changes: [{ column: 'a', set: { field: 'b' } }] }, /"field" cannot be changed/],
    [{ changes: [{ column: 'a', set: { decimals: -1 } }] }, /^changes\.0\.set\.decimals: at least 0/],
    [{ bucket: '.ringleaf-moves', columns: [] }, /reserved/],
  ];
  for (const [params, message] of refused) {
    const call = 'views' in params ? 'setViews' : 'changes' in params ? 'changeSchema' : 'setColumns';
    await assert.rejects(member.call(call, { bucket: 'bad', ...params }), { code: 'BAD_REQUEST', message });
  }
  assert.deepEqual(await schemaOf('bad'), { columns: [], views: [] });
});

// @tier ci
test('the largest list of columns can be replaced again and again', async () => {
  for (const prefix of ['a', 'b', 'c', 'd']) {
    const columns = Array.from({ length: 1_000 }, (_, at) => ({ field: `${prefix}${at}`, label: 'L', kind: 'text' }));
    assert.deepEqual(await member.call('setColumns', { bucket: 'wide', columns }), { columns });
  }
  await assert.rejects(change('wide', { column: 'more', set: {} }), /up to 1000 columns/);
});

test('the backup of one bucket has its schema and no other, and merges with that of another team', async () => {
  await putRecord(member, 'saved', 'saw', { price: 12.5 });
  await change('saved', { column: 'price', set: { kind: 'money' } }, { view: 'v', set: { name: 'All' } });
  await change('unsaved', { column: 'secret', set: {} });
  const lines: Buffer[] = [];
  for await (const { text } of exportLines(member.engine(), 'saved')) lines.push(Buffer.from(text));
  assert.doesNotMatch(String(Buffer.concat(lines)), /unsaved/);
  await other.call('changeSchema', { bucket: 'saved', changes: [{ column: 'price', set: { label: 'Cost' } }] });
  const body = Readable.from(requireBackupBucket('saved', Readable.from(lines), undefined, ''));
  assert.equal((await importLines(other.engine(), body, { dryRun: false })).failures, 0);
  assert.deepEqual(await schemaOf('saved', other), {
    columns: [{ field: 'price', label: 'Cost', kind: 'money' }],
    views: [{ id: 'v', name: 'All', layout: 'table' }],
  });
});

test('every line of the backup of one bucket names that bucket, as earlier releases require', async () => {
  await putRecord(member, 'keyed', 'saw', {});
  await member.call('beginBucket', { bucket: 'begun' });
  for (const bucket of ['keyed', 'begun', 'vacant']) {
    await change(bucket, { column: 'price', set: { kind: 'money' } });
    const lines: Buffer[] = [];
    for await (const { text } of exportLines(member.engine(), bucket)) lines.push(Buffer.from(text));
    assert.deepEqual(new Set(lines.map((line) => JSON.parse(String(line)).bucket)), new Set([bucket]));
    for (const dryRun of [true, false]) {
      const report = await importLines(other.engine(), Readable.from(lines), { dryRun });
      assert.deepEqual([report.lines, report.failures], [lines.length, 0]);
      assert.equal((await schemaOf(bucket, other)).columns.length, dryRun ? 0 : 1);
    }
  }
  assert.equal((await other.call('get', { bucket: 'keyed', key: 'saw' })).siblings.length, 1);
});

// @tier ci
test('a renamed bucket keeps its schema and its links, and the undo keeps later edits', async () => {
  await putRecord(member, 'parts', 'saw', {});
  const { undo: _, ...schema } = await change('parts', { column: 'a', set: { kind: 'count' } }, { view: 'v', set: {} });
  await change('jobs', { column: 'part', set: { kind: 'link', folder: 'parts' } });
  const { job } = await move('parts', 'stock');
  assert.deepEqual([await schemaOf('stock'), await fieldsOf('parts')], [schema, []]);
  assert.equal((await schemaOf('jobs')).columns[0]?.folder, 'stock');
  await change('stock', { column: 'b', set: {} });
  assert.equal('schemas' in (await undo(job)), false);
  assert.deepEqual([await fieldsOf('parts'), await fieldsOf('stock')], [['a', 'b'], []]);
  assert.equal((await schemaOf('jobs')).columns[0]?.folder, 'parts');
});

// @tier ci
test('a move into a bucket with columns adds to them, and the undo separates them again', async () => {
  const buckets = ['left', 'right', 'both'];
  for (const bucket of ['left', 'right']) {
    await putRecord(member, bucket, bucket, {});
    await change(bucket, { column: 'shared', set: { label: bucket, choices: [bucket] } }, { column: bucket, set: {} });
    await change('both', { column: bucket, set: { kind: 'link', folder: bucket } });
  }
  const before = await Promise.all(buckets.map((bucket) => schemaOf(bucket)));
  const { job } = await move('left', 'right');
  assert.deepEqual(await fieldsOf('right'), ['shared', 'right', 'left']);
  assert.deepEqual((await schemaOf('right')).columns[0], { ...before[1]?.columns[0], choices: ['right', 'left'] });
  await undo(job);
  assert.deepEqual(await Promise.all(buckets.map((bucket) => schemaOf(bucket))), before);
});

// @tier ci
test('a bucket in which a key stays behind keeps its schema', async () => {
  await Promise.all([
    putRecord(member, 'half', 'a', {}),
    putRecord(member, 'half', 'b', {}),
    putRecord(member, 'full', 'b', {}),
  ]);
  await change('half', { column: 'x', set: {} });
  assert.equal((await move('half', 'full')).failures.length, 1);
  assert.deepEqual([await fieldsOf('half'), await fieldsOf('full')], [['x'], ['x']]);
});

// @tier ci
test('a bucket without keys takes the columns of the bucket that moves into it, and the undo restores both', async () => {
  await change(
    'machines',
    ...['old', 'qty', 'service'].map((column) => ({ column, set: { hidden: true } })),
    { column: 'notes', set: { deleted: true } },
    { view: 'v', set: { name: 'Old', search: 'x' } },
  );
  await putRecord(member, 'machines', 'lathe', {});
  const name = { bucket: 'machines', key: 'lathe' };
  await member.call('delete', { ...name, context: (await member.call('get', name)).context });
  await putRecord(member, 'm2', 'lathe', { service: '2020-01-01', qty: 3, notes: 'keep' });
  await change(
    'm2',
    { column: 'service', set: { kind: 'date', reminder: {} } },
    { column: 'qty', set: { kind: 'count' } },
    { view: 'v', set: { name: 'New' } },
  );
  const [source, target] = [await schemaOf('m2'), await schemaOf('machines')];
  const { job } = await move('m2', 'machines');
  assert.deepEqual(await schemaOf('machines'), { ...source, columns: [...source.columns, target.columns[0]] });
  assert.equal('emptyTargets' in (await member.call('awaitJob', { id: job })), false);
  await undo(job);
  assert.deepEqual([await schemaOf('m2'), await schemaOf('machines')], [source, target]);
});

// @tier ci
test('a deleted or formula column does not follow a move if it would cover a field of the target', async () => {
  await putRecord(member, 'own', 'x', { notes: 'keep', total: 99, a: 2 });
  await putRecord(member, 'coming', 'y', { a: 1, gone: 1 });
  await change(
    'coming',
    { column: 'a', set: { kind: 'number' } },
    ...['notes', 'gone'].map((column) => ({ column, set: { deleted: true } })),
    ...['total', 'twice'].map((column) => ({ column, set: { kind: 'formula', formula: 'a * 2' } }) as const),
  );
  const source = await schemaOf('coming');
  const { job } = await move('coming', 'own');
  assert.deepEqual(await fieldsOf('own'), ['a', 'gone', 'twice']);
  await undo(job);
  assert.deepEqual([await schemaOf('coming'), await fieldsOf('own')], [source, []]);
});

test('changes of columns and views apply in order of arrival', async () => {
  const bucket = 'ordered';
  await Promise.all([
    change(bucket, { column: 'sold', set: { kind: 'boolean' } }),
    change(
      bucket,
      { column: 'due', set: { kind: 'date', reminder: { when: { field: 'sold', values: ['false'] } } } },
      { view: 'all', set: { name: 'First' } },
    ),
    member.call('setViews', { bucket, views: [{ id: 'all', name: 'Second', layout: 'table' }] }),
  ]);
  assert.equal((await schemaOf(bucket)).views[0]?.name, 'Second');
});
