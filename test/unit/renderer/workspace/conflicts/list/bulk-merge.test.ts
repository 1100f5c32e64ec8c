/** The conflict list and the bulk merge, against a fake member. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import type { ApiEvent, ConflictPage, ConflictRow, Job, Params } from '../../../../../../main/contract/index.ts';
import { FakeApi } from '../fake-api.ts';
import { counts, json, reading } from '../support.ts';

const { BulkMerge, BULK_MAX } =
  await import('../../../../../../renderer/workspace/conflicts/list/bulk-merge.svelte.ts');
const { ConflictLines } = await import('../../../../../../renderer/workspace/conflicts/list/lines.svelte.ts');
const { ConflictQueue } = await import('../../../../../../renderer/workspace/conflicts/list/queue.svelte.ts');
const { ConflictSummaries } = await import('../../../../../../renderer/workspace/conflicts/list/summaries.svelte.ts');

const BO = json('bo:1', {}).writtenByName;
const BASE = json('r:1', { a: 1, b: 1 });
const safe = (): FakeApi => new FakeApi([json('ada:1', { a: 2, b: 1 }), json('bo:1', { a: 1, b: 5 })], BASE);
const clash = (): FakeApi => new FakeApi([json('ada:1', { a: 2, b: 1 }), json('bo:1', { a: 3, b: 1 })], BASE);

function rowOf(key: string): ConflictRow {
  return {
    bucket: 'b',
    key,
    siblings: 2,
    contentType: 'application/json',
    size: 9,
    writtenBy: 'id-bo',
    writtenAt: '2026-11-20T14:02:00.000Z',
  };
}

function discardedBy({ planned }: InstanceType<typeof BulkMerge>): readonly unknown[] {
  return planned
    .flatMap(({ changes }) => changes)
    .flatMap(({ decision, discarded }) =>
      discarded.map(({ cell, authors }) => [decision.label, cell, authors[0]?.memberId]),
    );
}

/** Lists two keys per page. */
function setUp(fakes: Readonly<Record<string, FakeApi>>, person: string | null = null) {
  const keys = Object.keys(fakes);
  const handlers = new Set<(event: ApiEvent) => void>();
  const page = (from: number): ConflictPage => {
    const conflicts = keys.slice(from, from + 2).map(rowOf);
    return from + 2 < keys.length ? { conflicts, next: String(from + 2) } : { conflicts };
  };
  const at = (key: string): FakeApi => fakes[key] ?? assert.fail(key);
  const api = {
    get: (params: Params<'get'>) => at(params.key).get({ ...params, key: 'k' }),
    schema: () => Promise.resolve({ columns: [], views: [] }),
    conflicts: ({ after = '0' }: Params<'conflicts'>) => Promise.resolve(page(Number(after))),
  };
  const source = {
    client: api,
    conflicts: page(0),
    onReconnect: () => () => undefined,
    onEvent(handler: (event: ApiEvent) => void) {
      handlers.add(handler);
      return () => handlers.delete(handler);
    },
  };
  const queue = new ConflictQueue(source, () => undefined);
  const calls: unknown[] = [];
  const answer = (params: unknown): Promise<Job> => {
    calls.push(params);
    return Promise.resolve({ id: 'job', canUndo: true } as Job);
  };
  const jobs = { ...api, startTableChange: answer, stopJob: answer, undoJob: answer };
  const bulk = new BulkMerge(
    jobs,
    (job, onChange) => {
      onChange(job);
      return Promise.resolve(job);
    },
    person,
  );
  return { source, queue, bulk, jobs, calls, handlers };
}

test('a bulk merge saves only safe, selected keys from all pages', async () => {
  const fakes = { a: safe(), b: clash(), c: safe(), d: clash(), e: safe() };
  const { queue, bulk, calls } = setUp(fakes);
  await bulk.previewAll(queue);
  assert.deepEqual([bulk.phase, bulk.total, queue.rows.length], ['review', 5, 5]);
  assert.deepEqual(
    bulk.planned.map(({ row }) => row.key),
    ['a', 'c', 'e'],
  );
  assert.deepEqual(calls, [], 'a preview writes nothing');
  bulk.toggle(bulk.planned[1] ?? assert.fail());
  fakes.a.intrude('{"a":9}');
  await bulk.save();
  const merge = { value: '{"a":2,"b":5}', encoding: 'utf8', contentType: 'application/json' };
  const records = ['a', 'e'].map((key) => ({ bucket: 'b', key, context: 'c0', merge }));
  assert.deepEqual([bulk.phase, calls], ['done', [{ bucket: 'b', records }]], 'the contexts are those of the preview');
  await bulk.undo();
  assert.deepEqual([bulk.phase, calls.at(-1)], ['undone', { id: 'job' }]);
});

test('a bulk merge whose job is refused returns to its preview', async () => {
  const { queue, bulk, jobs } = setUp({ a: safe() });
  await bulk.previewAll(queue);
  jobs.startTableChange = () => Promise.reject(new Error('busy'));
  await assert.rejects(bulk.save(), /busy/);
  assert.equal(bulk.phase, 'review');
});

test('a person’s version answers the questions, and other changes stay', async () => {
  const fake = new FakeApi([json('ada:1', { a: 2, b: 7 }), json('bo:1', { a: 3, b: 1 })], BASE);
  const { bulk, queue } = setUp({ fake }, BO);
  await bulk.preview(queue.rows);
  assert.equal(bulk.planned[0]?.write.merge?.value, '{"a":3,"b":7}');
  assert.deepEqual(discardedBy(bulk), [['a', { is: 'value', value: 2 }, 'id-ada']]);
});

test('the preview of a deletion lists the edits that it discards', async () => {
  const fake = new FakeApi([json('ada:1', { a: 2, b: 1 }), json('bo:1', undefined)], BASE);
  const { bulk, queue } = setUp({ fake }, BO);
  await bulk.preview(queue.rows);
  assert.equal(bulk.planned[0]?.write.merge, null);
  assert.deepEqual(discardedBy(bulk).at(-1), ['a', { is: 'value', value: 2 }, 'id-ada']);
});

test('a conflict that the person’s version does not settle is skipped', async () => {
  const rivals = [json('ada:1', { a: 2, b: 1 }), json('cy:1', { a: 3, b: 1 })];
  const fakes = {
    'no-version': new FakeApi(rivals, BASE),
    'open-questions': new FakeApi([...rivals, json('bo:1', { a: 1, b: 2 })], BASE),
    resolved: new FakeApi([BASE]),
    'several-versions': new FakeApi([json('bo:1', { a: 2, b: 1 }), json('bo:2', { a: 3, b: 1 })], BASE),
    unavailable: Object.assign(clash(), { get: () => Promise.reject(new Error('offline')) }),
  };
  const { bulk } = setUp(fakes, BO);
  await bulk.preview(Object.keys(fakes).map(rowOf));
  assert.deepEqual(
    bulk.skipped.map(({ reason }) => reason),
    Object.keys(fakes),
  );
});

test('equal changes of a count are skipped, because one would be lost unseen', async () => {
  const fake = new FakeApi([json('ada:1', { a: 0, b: 2 }), json('bo:1', { a: 0, b: 1 })], BASE);
  const { bulk, jobs, queue } = setUp({ fake }, BO);
  Object.assign(jobs, { schema: () => Promise.resolve({ columns: counts('a'), views: [] }) });
  await bulk.preview(queue.rows);
  assert.deepEqual(
    bulk.skipped.map(({ reason }) => reason),
    ['open-questions'],
  );
});

test('two resolutions of one conflict are never merged automatically', async () => {
  const read = reading([json('ada:2', { a: 950 }), json('bo:2', { a: 990 })], json('bo:1', { a: 990 }));
  const fake = Object.assign(clash(), {
    get: () => Promise.resolve({ ...read, baseIsOld: true, hasResolutions: true }),
  });
  const automatic = setUp({ fake }).bulk;
  const { bulk } = setUp({ fake }, BO);
  for (const one of [automatic, bulk]) await one.preview([rowOf('fake')]);
  assert.deepEqual(automatic.planned, []);
  assert.deepEqual(discardedBy(bulk), [['a', { is: 'value', value: 950 }, 'id-ada']]);
});

test('a bulk merge stops reading at its limit', async (t) => {
  const { bulk, jobs } = setUp({ a: safe() });
  const get = t.mock.method(jobs, 'get');
  await bulk.preview(Array.from({ length: 5_000 }, () => rowOf('a')));
  assert.deepEqual([bulk.planned.length, bulk.hasMore], [BULK_MAX, true]);
  assert.ok(get.mock.callCount() < BULK_MAX + 10);
});

test('conflicts are in the natural order of their titles across pages', async () => {
  const { source } = setUp({ 'Tyre 1': safe(), 'Tyre 10': safe(), 'Tyre 2': safe(), x7: safe() });
  const queue = new ConflictQueue(source, ({ key }) => (key === 'x7' ? 'Tyre 3' : undefined));
  await queue.loadMore();
  assert.deepEqual(
    queue.rows.map(({ key }) => key),
    ['Tyre 1', 'Tyre 2', 'x7', 'Tyre 10'],
  );
});

test('a range grows and shrinks, and a heading selects its group', () => {
  const rows = ['a1', 'a2', 'a3', 'b1', 'b2'].map((key) => ({ ...rowOf(key), bucket: key.charAt(0) }));
  const lines = new ConflictLines({ rows });
  const selected = (): string => lines.selected.map(({ key }) => key).join(' ');
  lines.toggle(2);
  lines.extendTo(5);
  assert.equal(selected(), 'a2 a3 b1');
  lines.extendTo(1);
  assert.equal(selected(), 'a1 a2');
  lines.toggleCollapsed('b');
  lines.toggle(4);
  assert.deepEqual([selected(), lines.all.length], ['a1 a2 b1 b2', 5]);
  lines.toggle(4);
  lines.toggle(0);
  assert.equal(selected(), 'a1 a2 a3');
});

test('summaries are read only while watched, and again after a new version', async (t) => {
  const { source, handlers } = setUp(Object.fromEntries(Array.from('abcdefgh', (key) => [key, clash()])));
  const get = t.mock.method(source.client, 'get');
  const summaries = new ConflictSummaries(source);
  summaries.watch(Array.from('abcdefg', rowOf))();
  summaries.watch([rowOf('h')]);
  await setImmediate();
  for (const key of ['a', 'h'])
    for (const handler of handlers) handler({ type: 'conflict', bucket: 'b', key } as ApiEvent);
  assert.equal(get.mock.calls.map(({ arguments: [{ key }] }) => key).join(''), 'abcdhh');
});
