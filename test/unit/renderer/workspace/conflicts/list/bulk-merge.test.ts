/** The conflict list and the bulk merge, against a fake member. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ApiEvent, ConflictPage, ConflictRow, Job, Params } from '../../../../../../main/contract/index.ts';
import { FakeApi } from '../fake-api.ts';
import { json } from '../support.ts';

const { ConflictInbox } = await import('../../../../../../renderer/workspace/conflicts/list/inbox.svelte.ts');
const { Bulk } = await import('../../../../../../renderer/workspace/conflicts/list/bulk-merge.svelte.ts');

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

/** Lists two keys per page. */
function setUp(fakes: Readonly<Record<string, FakeApi>>) {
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
  const inbox = new ConflictInbox({
    api,
    first: () => page(0),
    onEvent(handler) {
      handlers.add(handler);
      return () => handlers.delete(handler);
    },
  });
  const calls: unknown[] = [];
  const answer = (params: unknown): Promise<Job> => {
    calls.push(params);
    return Promise.resolve({ id: 'job', canUndo: true } as Job);
  };
  const jobs = { startTableChange: answer, stopJob: answer, undoJob: answer };
  const bulk = new Bulk(inbox, jobs, (job, onChange) => {
    onChange(job);
    return Promise.resolve(job);
  });
  return { inbox, bulk, jobs, calls, handlers };
}

test('a bulk merge saves only safe, selected keys from all pages', async () => {
  const fakes = { a: safe(), b: clash(), c: safe(), d: clash(), e: safe() };
  const { inbox, bulk, calls } = setUp(fakes);
  await bulk.scan();
  assert.deepEqual([bulk.phase, bulk.scanned, inbox.rows.length], ['review', 5, 5]);
  assert.deepEqual(
    bulk.mergeable.map(({ row }) => row.key),
    ['a', 'c', 'e'],
  );
  assert.deepEqual(calls, [], 'a preview writes nothing');
  bulk.toggle(bulk.mergeable[1] ?? assert.fail());
  fakes.a.intrude('{"a":9}');
  await bulk.save();
  const merge = { value: '{"a":2,"b":5}', encoding: 'utf8', contentType: 'application/json' };
  const records = ['a', 'e'].map((key) => ({ bucket: 'b', key, context: 'c0', merge }));
  assert.deepEqual([bulk.phase, calls], ['done', [{ bucket: 'b', records }]], 'the contexts are those of the preview');
  await bulk.undo();
  assert.deepEqual([bulk.phase, calls.at(-1)], ['undone', { id: 'job' }]);
});

test('a bulk merge whose job is refused returns to its preview', async () => {
  const { bulk, jobs } = setUp({ a: safe() });
  await bulk.scan();
  jobs.startTableChange = () => Promise.reject(new Error('busy'));
  await assert.rejects(bulk.save(), /busy/);
  assert.equal(bulk.phase, 'review');
});

test('a key resolved elsewhere is removed from the later pages', async () => {
  const { inbox, handlers } = setUp({ a: safe(), b: safe(), c: safe(), d: safe(), e: safe() });
  await inbox.loadMore();
  for (const handler of handlers) handler({ type: 'resolved', bucket: 'b', key: 'c', context: 'x' });
  assert.deepEqual(
    inbox.rows.map(({ key }) => key),
    ['a', 'b', 'd'],
  );
  await inbox.loadMore();
  assert.deepEqual(
    inbox.rows.map(({ key }) => key),
    ['a', 'b', 'd', 'e'],
  );
  inbox.close();
  assert.equal(handlers.size, 0);
});
