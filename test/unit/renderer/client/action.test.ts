import '../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';

const { action } = await import('../../../../renderer/client/action.svelte.ts');

test('an action is busy while it runs, and ignores a second press', async () => {
  const { promise, resolve } = Promise.withResolvers<undefined>();
  const started: string[] = [];
  const remove = action((id: string) => {
    started.push(id);
    return promise;
  });
  const first = remove.run('a');
  assert.equal(await remove.run('b'), false);
  assert.deepEqual([remove.isBusy, remove.running, started], [true, ['a'], ['a']]);
  resolve(undefined);
  assert.deepEqual([await first, remove.isBusy, remove.error], [true, false, null]);
});

test('an action shows its failure until it runs again', async () => {
  const failure = new Error('The disk is full.');
  const save = action((fails: boolean) => (fails ? Promise.reject(failure) : Promise.resolve()));
  assert.equal(await save.run(true), false);
  assert.deepEqual([save.isBusy, save.error, save.failure], [false, 'The disk is full.', failure]);
  const second = save.run(false);
  assert.equal(save.error, null);
  assert.equal(await second, true);
});
