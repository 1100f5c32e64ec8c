import assert from 'node:assert/strict';
import { test } from 'node:test';
import { InboundTransfers } from '../../../../p2p/repair/inbound-transfers.ts';

const ROUND_TRIPS_MS: Readonly<Record<string, number>> = { sender: 200, far: 150, near: 2 };

function receiving(untilMs: number): { readonly deferredAt: (nowMs: number) => readonly string[] } {
  const kernel = { now: { nowMs: 0, wallMs: 0 } };
  const transfers = new InboundTransfers(kernel, (peer) => ROUND_TRIPS_MS[peer]);
  for (; kernel.now.nowMs <= untilMs; kernel.now.nowMs += 1_000) transfers.recordProgress('sender');
  return {
    deferredAt: (nowMs) => {
      kernel.now.nowMs = nowMs;
      return Object.keys(ROUND_TRIPS_MS).filter((peer) => transfers.defers(peer));
    },
  };
}

test('a transfer defers the peers behind the same link, until it ends', () => {
  const { deferredAt } = receiving(60_000);
  assert.deepEqual(deferredAt(62_000), ['sender', 'far']);
  assert.deepEqual(deferredAt(64_000), []);
});

test('an endless transfer does not prevent repair', () => {
  assert.deepEqual(receiving(600_000).deferredAt(600_000), []);
});
