import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { registerHooks } from 'node:module';
import { test } from 'node:test';
import type { Params } from '../../../../../main/contract/index.ts';
import type { App } from '../../../../../renderer/context/app.svelte.ts';
import type { DeletedRecords } from '../../../../../renderer/workspace/history/deleted-records.ts';
import { FakeApi } from '../conflicts/fake-api.ts';
import { sibling } from '../conflicts/support.ts';
import { withMemberCalls } from '../../member-calls.ts';

/** The toast library needs a browser, so it is replaced by a stub. */
registerHooks({
  resolve: (name, context, next) =>
    name === 'svelte-sonner'
      ? {
          url: 'data:text/javascript,export const toast = new Proxy(() => 1, { get: () => () => 1 });',
          shortCircuit: true,
        }
      : next(name, context),
});
const { CallError } = await import('../../../../../renderer/client/client.ts');
const { Deletion } = await import('../../../../../renderer/workspace/history/deletion.svelte.ts');
const { putWithFallback } = await import('../../../../../renderer/client/writing.ts');
const { NAME, open } = await import('../editor/open-entry.ts');

/** There are no unsaved edits. */
const moves = { settle: () => Promise.resolve(), abandon: () => undefined };

test('QP-105 a deletion that would replace nothing fails', async () => {
  const read = { context: '', siblings: [], replies: [], needed: 2, acks: 2, maybeStale: true, away: ['m2'] };
  const client = { get: () => Promise.resolve(read), delete: () => assert.fail('it is deleted') };
  const deletion = new Deletion({ moves, client: withMemberCalls(client) } as unknown as App);
  deletion.ask({ bucket: 'b', key: 'k' });
  await deletion.confirm(() => assert.fail('it is gone'));
  assert.match(deletion.error ?? '', /off or out of reach/);
});

test('deleting a record on offline devices explains the failure', async () => {
  const client = { get: () => Promise.reject(new CallError('QUORUM_UNREACHABLE', '1 answers were needed, 0 came.')) };
  const deletion = new Deletion({ moves, client: withMemberCalls(client) } as unknown as App);
  deletion.ask({ bucket: 'b', key: 'k' });
  await deletion.confirm(() => assert.fail('it is gone'));
  assert.match(deletion.error ?? '', /off or out of reach. Try again when one of them is back/);
});

test('an isolated device deletes its local copy', async () => {
  const read = { context: 'c', siblings: [], replies: [], needed: 1, acks: 1, maybeStale: true, away: ['m2'] };
  const orAlone = <T>(isHereEnough: boolean, answer: T): Promise<T> =>
    isHereEnough ? Promise.resolve(answer) : Promise.reject(new CallError('QUORUM_UNREACHABLE', 'alone'));
  const client = {
    get: ({ r }: { readonly r?: string }) => orAlone(r === 'one', read),
    delete: ({ w, context }: { readonly w?: string; readonly context: string }) =>
      orAlone(w === 'any', { context: `${context}, deleted` }),
  };
  const deletion = new Deletion({ moves, client: withMemberCalls(client) } as unknown as App);
  deletion.ask({ bucket: 'b', key: 'k' });
  const gone: string[] = [];
  await deletion.confirm(({ key }) => gone.push(key));
  assert.deepEqual([gone, deletion.error], [['k'], null]);
});

test('a write made after the confirmation opened survives', async () => {
  const at = (context: string, ...dots: readonly string[]) => ({
    context,
    siblings: dots.map((dot) => ({ dot, writtenBy: dot.split(':')[0], deleted: false })),
    replies: [],
    needed: 1,
    acks: 1,
  });
  const contexts: string[] = [];
  let read = at('shown', 'ada:1');
  const client = withMemberCalls({
    get: () => Promise.resolve(read),
    put: () => Promise.resolve({ context: 'with me:1' }),
    delete: ({ context }: { readonly context: string }) => (contexts.push(context), Promise.resolve({ context })),
  }) as unknown as App['client'];
  const typed = { bucket: 'b', key: 'k', value: 'last letters', encoding: 'utf8', contentType: 'text/plain' } as const;
  // The second write comes from a phone connected to this device.
  for (const since of ['ben:1', 'me:2', 'me:1']) {
    read = at('shown', 'ada:1');
    const deletion = new Deletion({ moves, client, status: { memberId: 'me' } } as unknown as App);
    deletion.ask({ bucket: 'b', key: 'k' });
    if (since === 'me:1') await putWithFallback(client, typed);
    read = at(`with ${since}`, since);
    await deletion.confirm(() => undefined);
  }
  assert.deepEqual(contexts, ['shown', 'shown', 'with me:1'], 'the own last letters go along');
});

/** Record `b` has two siblings. */
function threeRecords() {
  const apis = new Map(
    ['a', 'b', 'c'].map((key) => [
      key,
      new FakeApi([sibling(`${key}:1`, key), ...(key === 'b' ? [sibling('b:2', 'b too')] : [])]),
    ]),
  );
  const of = ({ key }: { readonly key: string }): FakeApi => apis.get(key) ?? assert.fail(key);
  const values = (): (string | null)[][] => [...apis.values()].map((api) => [...api.values()].toSorted());
  const client = {
    get: (name: Params<'get'>) => of(name).get({ ...name, key: 'k' }),
    put: (put: Params<'put'>) => of(put).put({ ...put, key: 'k' }),
    delete: (deletion: Params<'delete'>) => of(deletion).delete({ ...deletion, key: 'k' }),
  };
  return {
    of,
    values,
    names: [...apis.keys()].map((key) => ({ bucket: 'b', key })),
    deletion: new Deletion({ moves, client: withMemberCalls(client) } as unknown as App),
  };
}

test('chosen records are deleted together, and one undo brings all back', async () => {
  const { of, values, names, deletion } = threeRecords();
  const before = values();
  of({ key: 'c' }).failures.push({ code: 'STORE_READ_ONLY', message: 'The disk is full.' });
  const steps: DeletedRecords[] = [];
  const gone: string[] = [];
  deletion.askAll(names, { onDeleted: (step) => (steps.push(step), () => undefined) });
  await deletion.confirm(({ key }) => gone.push(key));
  assert.deepEqual(
    [gone, deletion.asked, deletion.error],
    [['a', 'b'], [{ bucket: 'b', key: 'c' }], '1 of 3 is still there. The disk is full.'],
  );
  await deletion.confirm(({ key }) => gone.push(key));
  assert.deepEqual([gone, deletion.asked, values()], [['a', 'b', 'c'], null, [[null], [null], [null]]]);
  for (const step of steps) await Promise.all([step.undo(), step.undo()]);
  assert.deepEqual(values(), before);
});

test('redo deletes again, but skips changed records', async () => {
  const { of, values, names, deletion } = threeRecords();
  const steps: DeletedRecords[] = [];
  const gone: string[][] = [];
  deletion.askAll(names, {
    onDeleted: (one) => (steps.push(one), () => undefined),
    onGone: (some) => gone.push(some.map(({ key }) => key)),
  });
  await deletion.confirm(() => undefined);
  const [step = assert.fail()] = steps;
  const before = [['a'], ['b', 'b too'], ['c']];
  await step.undo();
  assert.deepEqual(
    [values(), await step.redo(), values()],
    [before, { tone: 'success', text: 'Deleted 3 records', step }, [[null], [null], [null]]],
  );
  await step.undo();
  const put = (value: string) =>
    of({ key: 'c' }).put({
      bucket: 'b',
      key: 'k',
      value,
      encoding: 'utf8',
      contentType: 'text/plain',
      context: of({ key: 'c' }).read.context,
    });
  await put('c, by Ben');
  assert.deepEqual(await step.redo(), {
    tone: 'info',
    text: 'Deleted 2 records. c stays: it has been changed since.',
    step,
  });
  assert.deepEqual(
    [values(), gone],
    [
      [[null], [null], ['c, by Ben']],
      [
        ['a', 'b', 'c'],
        ['a', 'b', 'c'],
        ['a', 'b'],
      ],
    ],
  );
  await step.undo();
  assert.deepEqual(values(), [['a'], ['b', 'b too'], ['c, by Ben']], 'and only what is gone comes back');
});

test('a redo during a slow undo can itself be undone', async () => {
  const { of, values, names, deletion } = threeRecords();
  const steps: DeletedRecords[] = [];
  deletion.askAll(names, { onDeleted: (one) => (steps.push(one), () => undefined) });
  await deletion.confirm(() => undefined);
  const [step = assert.fail()] = steps;
  of({ key: 'c' }).failures.push({ code: 'STORE_READ_ONLY', message: 'The disk is full.' });
  await step.undo();
  assert.deepEqual(values(), [['a'], ['b', 'b too'], [null]]);
  const slow = Promise.withResolvers<undefined>();
  const c = of({ key: 'c' });
  const put = c.put.bind(c);
  c.put = (params) => slow.promise.then(() => put(params));
  const again = step.undo();
  await step.redo();
  assert.deepEqual(values(), [[null], [null], [null]]);
  slow.resolve(undefined);
  await again;
  await step.undo();
  assert.deepEqual(values(), [['a'], ['b', 'b too'], ['c']]);
});

test('undo does not revert a deletion by another user', async () => {
  const { of, values, names, deletion } = threeRecords();
  const steps: DeletedRecords[] = [];
  deletion.askAll(names.slice(0, 1), { onDeleted: (one) => (steps.push(one), () => undefined) });
  await deletion.confirm(() => undefined);
  const [step = assert.fail()] = steps;
  await step.undo();
  const { read } = of({ key: 'a' });
  await of({ key: 'a' }).delete({ bucket: 'b', key: 'k', context: read.context });
  assert.equal(await step.redo(), null);
  await step.undo();
  assert.deepEqual(values()[0], [null]);
});

test('stopping before the first deletion keeps all records', async () => {
  const read = { context: 'c', siblings: [], replies: [], needed: 1, acks: 1 };
  const looked = Promise.withResolvers<undefined>();
  let asked = 0;
  const client = {
    get: () => ((asked += 1), looked.promise.then(() => read)),
    delete: () => assert.fail('it is deleted'),
  };
  const deletion = new Deletion({ moves, client: withMemberCalls(client) } as unknown as App);
  deletion.askAll(Array.from({ length: 40 }, (_, at) => ({ bucket: 'b', key: `${at}` })));
  const done = deletion.confirm(() => assert.fail('it is gone'));
  deletion.cancel();
  looked.resolve(undefined);
  await done;
  assert.deepEqual([deletion.asked, deletion.busy, asked < 40], [null, false, true]);
});

test('unsaved edits are saved before their note is deleted', async () => {
  const api = withMemberCalls(new FakeApi([sibling('me:0', 'one')]));
  const old = api.read.context;
  const settle = () =>
    putWithFallback(api, {
      bucket: 'b',
      key: 'k',
      value: 'one a',
      encoding: 'utf8',
      contentType: 'text/plain',
      context: old,
    });
  const deletion = new Deletion({
    client: api,
    status: { memberId: 'id-me' },
    moves: { ...moves, settle },
  } as unknown as App);
  deletion.ask({ bucket: 'b', key: 'k' });
  await deletion.confirm(() => undefined);
  assert.deepEqual([api.writes.length, api.values()], [2, [null]]);
});

test('invalid unsaved input does not recreate a deleted record', async (context) => {
  const { app, api, entry, after } = await open(context, {
    there: [sibling('ada:1', '{"price":1}', { contentType: 'application/json' })],
  });
  entry.edit('{"price":12}', 'price', true);
  entry.invalidReason = 'This is no number.';
  const deletion = new Deletion({ ...app, client: withMemberCalls(app.client) } as unknown as App);
  deletion.ask(NAME);
  await deletion.confirm(() => entry.close());
  await after(10_000);
  assert.deepEqual([deletion.error, api.values()], [null, [null]]);
});
