import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { registerHooks } from 'node:module';
import { test } from 'node:test';
import type { Params } from '../../../../../main/contract/index.ts';
import type { App } from '../../../../../renderer/context/app.svelte.ts';
import type { DeletedRecord } from '../../../../../renderer/workspace/history/deletion/deleted-records.ts';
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
const { Deletion } = await import('../../../../../renderer/workspace/history/deletion/deletion.svelte.ts');
const { putWithFallback } = await import('../../../../../renderer/client/writing.ts');
const { NAME, open } = await import('../editor/open-entry.ts');

/** There are no unsaved edits. */
const moves = { settle: () => Promise.resolve(), abandon: () => undefined };

const undo = { push: () => () => Promise.resolve() };

test('QP-105 a deletion that would replace nothing fails', async () => {
  const read = { context: '', siblings: [], replies: [], needed: 2, acks: 2, maybeStale: true, away: ['m2'] };
  const client = { get: () => Promise.resolve(read), delete: () => assert.fail('the deletion must not succeed') };
  const deletion = new Deletion({ undo, moves, client: withMemberCalls(client) } as unknown as App);
  deletion.ask({ bucket: 'b', key: 'k' });
  await deletion.confirm(() => assert.fail('the deletion must not succeed'));
  assert.match(deletion.error ?? '', /devices that store it are offline/);
});

test('deleting a record on offline devices explains the failure', async () => {
  const client = { get: () => Promise.reject(new CallError('QUORUM_UNREACHABLE', '1 answers were needed, 0 came.')) };
  const deletion = new Deletion({ undo, moves, client: withMemberCalls(client) } as unknown as App);
  deletion.ask({ bucket: 'b', key: 'k' });
  await deletion.confirm(() => assert.fail('the deletion must not succeed'));
  assert.match(deletion.error ?? '', /devices that store it are offline\. Try again later/);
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
  const deletion = new Deletion({ undo, moves, client: withMemberCalls(client) } as unknown as App);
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
    const deletion = new Deletion({ undo, moves, client, status: { memberId: 'me' } } as unknown as App);
    deletion.ask({ bucket: 'b', key: 'k' });
    if (since === 'me:1') await putWithFallback(client, typed);
    read = at(`with ${since}`, since);
    await deletion.confirm(() => undefined);
  }
  assert.deepEqual(contexts, ['shown', 'shown', 'with me:1'], "the deletion must cover the user's own last save");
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
    restoreConflict: (request: Params<'restoreConflict'>) => of(request).restoreConflict({ ...request, key: 'k' }),
  };
  return { of, values, deletion: new Deletion({ undo, moves, client: withMemberCalls(client) } as unknown as App) };
}

async function deleted(key: string) {
  const records = threeRecords();
  const steps: DeletedRecord[] = [];
  records.deletion.ask({ bucket: 'b', key }, { onDeleted: (step) => (steps.push(step), () => undefined) });
  await records.deletion.confirm(() => undefined);
  return { ...records, step: steps[0] ?? assert.fail() };
}

test('a deletion that fails stays open, and can be confirmed again', async () => {
  const { of, values, deletion } = threeRecords();
  of({ key: 'c' }).failures.push({ code: 'STORE_READ_ONLY', message: 'The disk is full.' });
  const gone: string[] = [];
  deletion.ask({ bucket: 'b', key: 'c' });
  await deletion.confirm(({ key }) => gone.push(key));
  assert.deepEqual([gone, deletion.asked, deletion.error], [[], [{ bucket: 'b', key: 'c' }], 'The disk is full.']);
  await deletion.confirm(({ key }) => gone.push(key));
  assert.deepEqual([gone, deletion.asked, values()[2]], [['c'], null, [null]]);
});

test('concurrent undos bring a record back once, and a failed undo can be repeated', async () => {
  const { of, values, step } = await deleted('b');
  of({ key: 'b' }).failures.push({ code: 'STORE_READ_ONLY', message: 'The disk is full.' });
  await step.undo();
  assert.deepEqual(values()[1], [null]);
  await Promise.all([step.undo(), step.undo()]);
  assert.deepEqual(values()[1], ['b', 'b too']);
});

test('redo deletes again, but skips a changed record', async () => {
  const { of, values, step } = await deleted('c');
  await step.undo();
  assert.deepEqual([await step.redo(), values()[2]], [{ tone: 'success', text: 'Deleted c', step }, [null]]);
  await step.undo();
  const { context } = of({ key: 'c' }).read;
  const put = { bucket: 'b', key: 'k', encoding: 'utf8', contentType: 'text/plain', context } as const;
  await of({ key: 'c' }).put({ ...put, value: 'c, by Ben' });
  assert.deepEqual(await step.redo(), { tone: 'info', text: 'Couldn’t delete c. The item has since been edited.' });
  await step.undo();
  assert.deepEqual(values()[2], ['c, by Ben']);
});

test('undo does not revert a deletion by another user', async () => {
  const { of, values, step } = await deleted('a');
  await step.undo();
  const { read } = of({ key: 'a' });
  await of({ key: 'a' }).delete({ bucket: 'b', key: 'k', context: read.context });
  assert.equal(await step.redo(), null);
  await step.undo();
  assert.deepEqual(values()[0], [null]);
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
  entry.invalidReason = 'Enter a number.';
  const deletion = new Deletion({ ...app, undo, client: withMemberCalls(app.client) } as unknown as App);
  deletion.ask(NAME);
  await deletion.confirm(() => entry.close());
  await after(10_000);
  assert.deepEqual([deletion.error, api.values()], [null, [null]]);
});
