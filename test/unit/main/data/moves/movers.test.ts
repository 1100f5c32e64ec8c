import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { moverOf } from '../../../../../main/data/moves/lookup/movers.ts';
import type { Move } from '../../../../../main/data/moves/record/move-log.ts';

test('a forwarder is not credited while this device lacks the folder’s move', async () => {
  const moverWith = (...entries: readonly object[]) => {
    const engine = {
      teamId: 'team',
      bucketSettings: () => ({ n: 'all' }),
      execute: async ({ isHere = false }) => ({ kind: 'listed', entries: isHere ? [] : entries }),
    };
    return moverOf(engine as unknown as Engine, { by: 'cleo', folder: 'job' } as Move);
  };
  assert.deepEqual([await moverWith({ writtenBy: 'ben' }), await moverWith()], ['ben', undefined]);
});
