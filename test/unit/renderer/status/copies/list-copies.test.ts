import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { setPaused } from '../../../../../renderer/ui/pause.ts';
import type { ApiEvent, KeyCopies } from '../../../../../main/contract/index.ts';

const { ListCopies } = await import('../../../../../renderer/status/copies/list-copies.svelte.ts');

const row = (key: string) => ({ key });

/** Sets up a scripted member and mock timers. */
function list(t: TestContext, held: () => number = () => 3) {
  t.mock.timers.enable({ apis: ['setTimeout', 'setInterval'] });
  const asked: (readonly string[])[] = [];
  const handlers = new Set<(event: ApiEvent) => void>();
  const waiting: (() => void)[] = [];
  const world = { holds: false, fails: false };
  const copies = new ListCopies(
    {
      api: {
        copies: async ({ keys }): Promise<{ readonly copies: readonly KeyCopies[] }> => {
          asked.push(keys);
          if (world.holds) await new Promise<void>((resolve) => waiting.push(resolve));
          if (world.fails) throw new Error('away');
          return { copies: keys.map((key) => ({ key, held: held(), wanted: 3, unknown: 0 })) };
        },
      },
      onEvent: (handler) => (handlers.add(handler), () => handlers.delete(handler)),
    },
    'b',
  );
  const settle = async (): Promise<void> => {
    for (let turn = 0; turn < 20; turn += 1) await Promise.resolve();
  };
  const tick = async (ms: number): Promise<void> => {
    t.mock.timers.tick(ms);
    // Wait for the batching delay.
    t.mock.timers.tick(20);
    await settle();
  };
  const tell = async (event: ApiEvent): Promise<void> => {
    for (const handler of handlers) handler(event);
    await tick(0);
  };
  return { copies, asked, handlers, waiting, world, tick, tell };
}

test('only rows that stay visible are queried', async (t) => {
  const { copies, asked, tick } = list(t);
  const stop = copies.watch(row('passed'));
  copies.watch(row('rests'));
  await tick(100);
  stop();
  await tick(300);
  assert.deepEqual(asked, [['rests']]);
  assert.deepEqual([copies.of('rests')?.held, copies.of('rests')?.wanted, copies.of('passed')], [3, 3, undefined]);
  copies.watch(row('rests'));
  await tick(300);
  assert.equal(asked.length, 1, 'cached rows must not be queried again');
});

test('under-replicated keys are polled', async (t) => {
  let held = 2;
  const { copies, asked, tick } = list(t, () => held);
  copies.watch(row('k'));
  await tick(300);
  assert.deepEqual([copies.of('k')?.held, asked.length], [2, 1]);
  held = 3;
  setPaused(true);
  await tick(30_000);
  assert.equal(asked.length, 1, 'a hidden list must not poll');
  setPaused(false);
  await tick(300);
  assert.deepEqual([copies.of('k')?.held, asked.length], [3, 2]);
  await tick(60_000);
  assert.equal(asked.length, 2, 'polling must stop once there are enough copies');
});

test('events refresh visible rows, and failures clear the count', async (t) => {
  const { copies, asked, handlers, tick, tell, world } = list(t);
  const stop = copies.watch(row('gone'));
  copies.watch(row('k'));
  await tick(300);
  stop();
  for (const key of ['gone', 'k', 'never']) await tell({ type: 'put', bucket: 'b', key, context: '' });
  await tell({ type: 'put', bucket: 'other', key: 'k', context: '' });
  assert.deepEqual([asked, copies.of('gone')], [[['gone', 'k'], ['k']], undefined]);
  world.fails = true;
  await tell({ type: 'members' });
  assert.deepEqual([asked.length, copies.of('k')], [3, undefined]);
  copies.close();
  assert.equal(handlers.size, 0);
});

test('all visible rows share one request', async (t) => {
  const { copies, asked, waiting, world, tick } = list(t);
  world.holds = true;
  const stops = Array.from({ length: 100 }, (_, index) => copies.watch(row(`k${index}`)));
  await tick(300);
  assert.deepEqual(
    asked.map(({ length }) => length),
    [64],
  );
  for (const stop of stops.slice(64, 99)) stop();
  for (const answer of waiting.splice(0)) answer();
  await tick(0);
  assert.deepEqual(asked.slice(1), [['k99']]);
});
