import assert from 'node:assert/strict';
import { test } from 'node:test';
import { everyKey } from '../../../../../main/base/engine/every-key.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import type { Outcome } from '../../../../../p2p/index.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';

test('a key scan continues without devices that it does not require', async () => {
  const entry = {
    key: 'a',
    live: 1,
    siblings: 1,
    contentType: 't/x',
    size: 1,
    writtenBy: 'm1',
    writtenAt: 0,
    hash: new Uint8Array(8),
  };
  const page: Outcome = { kind: 'listed', entries: [entry], next: undefined, partial: [], away: ['m2', 'm3'] };
  const engine = { clock: systemClock, execute: () => Promise.resolve(page) } as unknown as Engine;
  const keys: string[] = [];
  const walk = {
    bucket: 'b',
    withDeleted: false,
    acceptsStale: false,
    requiresAllOwners: false,
    read: (key: string) => Promise.resolve(key),
  };
  for await (const { found } of everyKey(engine, walk)) keys.push(found);
  assert.deepEqual(keys, ['a']);
});
