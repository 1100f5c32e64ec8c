// @tier ci, portable
/** A returning member fetches what it missed in batches, before its peers push single keys. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFAULT_CONFIG } from '../../../../p2p/config.ts';
import { Lab } from '../../../sim/world/lab.ts';
import type { LinkShape } from '../../../sim/world/link.ts';

interface Absence {
  readonly members: number;
  readonly keys: number;
  readonly seed: number;
  readonly link?: LinkShape;
}

/** Counts the messages to and from ben until he has every key, and the keys among them that were pushed singly. */
function catchUp({ members, keys, seed, link }: Absence): { messages: number; pushed: number } {
  const up = ['ada', 'ben', ...Array.from({ length: members - 2 }, (_, index) => `pc${index}`)];
  const lab = new Lab({ up, seed, buckets: { notes: 'all' }, config: DEFAULT_CONFIG });
  const ben = lab.member('ben');
  ben.crash();
  lab.run(35_000);
  lab.fill('notes', keys);
  lab.run(2_000);
  // Only three absent owners get a hint, so an office's other members depend on anti-entropy.
  for (const { disk } of lab.members.values()) disk.hints.clear();
  const counts = { messages: 0, pushed: 0 };
  lab.onMessage = (from, to, { kind }) => {
    if (from === 'ben' || to === 'ben') counts.messages += 1;
    if (to === 'ben' && kind === 'replicate') counts.pushed += 1;
  };
  if (link !== undefined) lab.network.shape('ben', link);
  ben.start();
  lab.until('ben has every key', () => ben.disk.objects.size === keys, 300_000);
  return counts;
}

test('AE-46 a returning member starts the exchange', () => {
  for (const seed of [1, 2, 3]) assert.equal(catchUp({ members: 5, keys: 20, seed }).pushed, 0, `seed ${seed}`);
});

// @tier full: twenty members
test('AE-46 one of twenty catches up in at most 2,000 messages', (t) => {
  const { messages, pushed } = catchUp({ members: 20, keys: 1_000, seed: 2 });
  t.diagnostic(`${messages} messages, ${pushed} keys pushed`);
  assert.ok(messages <= 2_000 && pushed === 0);
});

// @tier full: several seeds
test('AE-46 a returning member goes first on a slow link too', (t) => {
  const link = { bytesPerSecond: 32_000, delayMs: 300, queueMs: 1_000 };
  const runs = [1, 2, 3].map((seed) => catchUp({ members: 8, keys: 200, seed, link }));
  t.diagnostic(JSON.stringify(runs));
  for (const { pushed } of runs) assert.equal(pushed, 0);
});
