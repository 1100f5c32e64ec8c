// @tier full: a long simulation; the random seeds check the same invariants
/** WR-8: while a large object makes progress on a slow link, it neither times out nor is resent. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Message } from '../../../p2p/wire/message.ts';
import { Lab } from '../world/lab.ts';

const MIB = 1024 * 1024;
const BYTES = 3 * MIB;
/** At this rate the object takes 48 seconds. */
const BYTES_A_SECOND = MIB / 16;

function isLarge(message: Message): boolean {
  if (message.kind === 'replicate') return message.object.length > BYTES;
  return message.kind === 'fetch-keys-reply' && message.objects.some(({ object }) => object.length > BYTES);
}

test('WR-8 a slow link delivers each missed object once', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'], config: { valueBytesMax: 2 * BYTES, objectBytesMax: 2 * BYTES } });
  lab.member('ben').crash();
  lab.until('ada sees ben as offline', () => lab.core('ada').team.liveness('ben') !== 'alive');
  assert.equal(lab.put('notes', 'large', 'x'.repeat(BYTES))?.kind, 'written');
  const came: string[] = [];
  lab.onMessage = (from, to, message) => {
    if (to === 'ben' && isLarge(message)) came.push(`${from} ${message.kind}`);
  };
  lab.network.slow('ben', BYTES_A_SECOND);
  lab.member('ben').start();
  lab.until('ben has the key', () => lab.difference() === undefined, 150_000);
  lab.run(300_000);
  const most = Math.max(...came.map((one) => came.filter((other) => other === one).length));
  assert.ok(
    most <= 2 && came.length <= 6,
    `expected at most a hint and one exchange from each side, got ${came.join(', ')}`,
  );
});

test('TR-11 a slow large transfer does not count as stalled', () => {
  const lab = new Lab({
    up: ['ada', 'ben', 'cleo'],
    buckets: { everywhere: 'all' },
    config: { valueBytesMax: 2 * BYTES, objectBytesMax: 2 * BYTES },
  });
  assert.equal(lab.put('everywhere', 'large', 'x'.repeat(BYTES))?.kind, 'written');
  const came: string[] = [];
  lab.onMessage = (from, to, message) => {
    if (to === 'dan' && isLarge(message)) came.push(`${from} ${message.kind}`);
  };
  lab.network.slow('dan', BYTES_A_SECOND);
  lab.join('dan');
  lab.until('dan is up', () => lab.status('dan') === 'up', 300_000);
  lab.run(120_000);
  assert.equal(came.length, 1, came.join(', '));
});
