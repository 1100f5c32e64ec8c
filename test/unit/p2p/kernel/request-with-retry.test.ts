/** WR-8: how long repair waits for a reply, in virtual time. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { requestWithRetry } from '../../../../p2p/kernel/request-with-retry.ts';
import type { Node } from '../../../../p2p/node/node.ts';
import { testNode } from '../node/test-node.ts';

const STEP_MS = 100;
const TOP = {
  kind: 'tree-top',
  scope: { n: 3, bucket: undefined },
  view: new Uint8Array(8),
  top: new Uint8Array(8),
} as const;

/** Time until a request times out. It replicates `bytes`, or is a tree request if that is `undefined`. */
function givenUpAfterMs(bytes: number | undefined, isMoving: (nowMs: number) => boolean): number {
  const node: Node = testNode({ others: ['ben'] });
  const at = (nowMs: number) => ({ nowMs, wallMs: nowMs });
  node.start(at(0));
  node.step({ kind: 'peer', event: { kind: 'connected', member: 'ben', address: '' } }, at(0));
  let isOver = false;
  const gift = (object: Uint8Array) =>
    ({
      kind: 'replicate',
      bucket: 'b',
      key: 'k',
      object,
      standsFor: undefined,
      asPrimary: false,
      readEpoch: 0,
    }) as const;
  requestWithRetry(node.core.kernel, 'ben', bytes === undefined ? TOP : gift(new Uint8Array(bytes)), () => {
    isOver = true;
  });
  for (let nowMs = STEP_MS; nowMs < 3_600_000; nowMs += STEP_MS) {
    if (isMoving(nowMs)) node.step({ kind: 'peer', event: { kind: 'moving', member: 'ben' } }, at(nowMs));
    node.step({ kind: 'wake' }, at(nowMs));
    if (isOver) return nowMs;
  }
  return Infinity;
}

test('WR-8 an answer is awaited ten seconds beyond the last progress', () => {
  assert.equal(
    givenUpAfterMs(undefined, () => false),
    10_000,
  );
  assert.equal(
    givenUpAfterMs(undefined, (nowMs) => nowMs <= 60_000 && nowMs % 5_000 === 0),
    70_000,
  );
  assert.equal(
    givenUpAfterMs(undefined, (nowMs) => nowMs > 12_000),
    10_000,
    'progress after the timeout must not extend the wait',
  );
});

test('WR-8 the wait is bounded despite continuous progress', () => {
  assert.equal(
    givenUpAfterMs(undefined, () => true),
    610_000,
  );
});

test('WR-8 the extra wait for a large frame is bounded', () => {
  const [small, large, huge] = [100, 8, 32].map((mib, index) =>
    givenUpAfterMs(index === 0 ? mib : mib * 1024 * 1024, () => false),
  );
  assert.equal(small, 10_000 + STEP_MS);
  assert.ok(large !== undefined && large > 20_000 && large < 40_000, `${large}`);
  assert.equal(huge, large);
});
