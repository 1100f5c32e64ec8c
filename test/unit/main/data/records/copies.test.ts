import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readCopies } from '../../../../../main/data/records/copies.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';

type Execute = Engine['execute'];

test('durable copies and offline devices are counted separately', async () => {
  let running = 0;
  let most = 0;
  const execute = async (command: Parameters<Execute>[0]): ReturnType<Execute> => {
    assert.ok(command.kind === 'placement');
    most = Math.max(most, (running += 1));
    await new Promise((resolve) => setImmediate(resolve));
    running -= 1;
    if (command.key === 'full') return { kind: 'failed', reason: 'stopped' } as unknown as Awaited<ReturnType<Execute>>;
    const holders = [
      { member: 'ada', dots: ['x:2', 'x:1'], durable: true },
      { member: 'ben', dots: ['x:1'], durable: true },
      { member: 'dan', dots: ['x:2'], durable: false },
    ];
    return {
      kind: 'placed',
      partition: 0,
      position: '',
      primaries: ['ada', 'ben', 'cleo'],
      fallbacks: [],
      holders,
      dots: ['x:2'],
      silent: ['cleo'],
    } as unknown as Awaited<ReturnType<Execute>>;
  };
  const copies = await readCopies(
    { clock: systemClock, execute },
    'b',
    Array.from({ length: 30 }, (_, at) => `k${at}`),
  );
  assert.deepEqual([copies.length, copies[0], most], [30, { key: 'k0', held: 1, wanted: 3, unknown: 1 }, 8]);
});
