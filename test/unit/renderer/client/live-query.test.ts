import '../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import type { ApiEvent } from '../../../../main/contract/index.ts';

const { LiveQuery, liveQuery } = await import('../../../../renderer/client/live-query.svelte.ts');
const { watch } = await import('../effects.svelte.ts');

/** A member whose answers the test gives. */
function member() {
  const onEvent = new Set<(event: ApiEvent) => void>();
  const onReconnect = new Set<() => void>();
  const asked: PromiseWithResolvers<string>[] = [];
  const subscribe =
    <T>(handlers: Set<T>) =>
    (handler: T) => {
      handlers.add(handler);
      return () => void handlers.delete(handler);
    };
  return {
    asked,
    onEvent: subscribe(onEvent),
    onReconnect: subscribe(onReconnect),
    listeners: () => onEvent.size + onReconnect.size,
    emit: (type: 'due' | 'phones' | 'members') => onEvent.forEach((handler) => handler({ type })),
    reconnect: () => onReconnect.forEach((handler) => handler()),
    ask: () => {
      const request = Promise.withResolvers<string>();
      asked.push(request);
      return request.promise;
    },
    answer: (value: string | Error) => {
      if (value instanceof Error) asked.at(-1)?.reject(value);
      else asked.at(-1)?.resolve(value);
      return settle();
    },
  };
}
const when = ({ type }: ApiEvent): boolean => type === 'due';

test('a live query asks at once, after its events and after a reconnect', async () => {
  const app = member();
  const query = new LiveQuery(app, app.ask, { when });
  assert.deepEqual([query.value, query.isLoading], [null, true]);
  await app.answer('first');
  app.emit('phones');
  assert.deepEqual([query.value, query.isLoading, app.asked.length], ['first', false, 1]);
  app.emit('due');
  await app.answer('second');
  assert.equal(query.value, 'second');
  app.reconnect();
  await app.answer('third');
  assert.equal(query.value, 'third');
});

test('events during a query cause one more query, after it', async () => {
  const app = member();
  const query = new LiveQuery(app, app.ask, { when });
  app.emit('due');
  app.emit('due');
  assert.equal(app.asked.length, 1);
  await app.answer('old');
  await app.answer('new');
  assert.deepEqual([query.value, app.asked.length], ['new', 2]);
});

test('a failed query keeps the value, and the next answer clears the error', async () => {
  const app = member();
  const query = new LiveQuery(app, app.ask);
  await app.answer('first');
  app.reconnect();
  await app.answer(new Error('No answer.'));
  assert.deepEqual([query.value, query.error], ['first', 'No answer.']);
  app.reconnect();
  await app.answer('second');
  assert.deepEqual([query.value, query.error], ['second', null]);
});

test('an answer that was requested before a change does not replace its result', async () => {
  const app = member();
  const query = new LiveQuery(app, app.ask);
  query.set('changed');
  await app.answer('stale');
  assert.equal(query.value, 'changed');
});

test('a throttled query asks once for a burst of events, and again while its answer is incomplete', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const app = member();
  const query = new LiveQuery(app, app.ask, { when, throttleMs: 100, isIncomplete: (value) => value === 'part' });
  await app.answer('first');
  app.emit('due');
  t.mock.timers.tick(99);
  app.emit('due');
  assert.equal(app.asked.length, 1);
  t.mock.timers.tick(1);
  await app.answer('part');
  assert.equal(query.value, 'part');
  t.mock.timers.tick(100);
  await app.answer('whole');
  t.mock.timers.tick(1_000);
  assert.deepEqual([query.value, app.asked.length], ['whole', 3]);
});

test('a query whose owner is gone unsubscribes, drops its answer and asks no more', async () => {
  const app = member();
  let query: InstanceType<typeof LiveQuery<string>> | undefined;
  const destroy = watch(() => void (query = liveQuery(app, app.ask, { when })));
  await settle();
  app.emit('due');
  destroy();
  await app.answer('late');
  await query?.refresh();
  assert.deepEqual([query?.value, app.asked.length, app.listeners()], [null, 1, 0]);
});

test('a partial answer is fetched again with backoff, and soon after a device returns', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const app = member();
  const query = new LiveQuery(app, app.ask, { isPartial: (value) => value === 'part' });
  for (let second = 0; second < 70; second += 1) {
    await app.answer(second === 3 ? new Error('busy') : 'part');
    t.mock.timers.tick(1_000);
  }
  assert.equal(app.asked.length, 7);
  app.emit('members');
  app.emit('members');
  t.mock.timers.tick(1_000);
  await app.answer('whole');
  app.emit('members');
  t.mock.timers.tick(600_000);
  assert.deepEqual([query.value, app.asked.length], ['whole', 8]);
});

test('a query that asks peers slows down under continuous events, until they pause', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout', 'Date'] });
  const app = member();
  const query = new LiveQuery(app, app.ask, { when, throttleMs: 1_000, asksPeers: true });
  const queriesIn = async (seconds: number): Promise<number> => {
    const before = app.asked.length;
    for (let second = 0; second < seconds; second += 1) {
      await app.answer('same');
      app.emit('due');
      t.mock.timers.tick(1_000);
    }
    return app.asked.length - before;
  };
  assert.deepEqual([await queriesIn(5), await queriesIn(30)], [5, 6]);
  t.mock.timers.tick(5_000);
  assert.equal(await queriesIn(1), 1);
  query.close();
});
