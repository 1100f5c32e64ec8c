// @tier ci, portable
/** HH-7: pages of hints grow on a fast link, and only there. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Lab } from '../world/lab.ts';

const SLOW = 2_000_000 / 8;
const FAST = 1_000_000_000 / 8;
const FIRST_PAGE = 32;
/** Generous for a hint's key, context and framing. */
const OVERHEAD_BYTES = 150;
const IDLE_SAVE_MS = 40;

const times = (count: number, bytes: number): number[] => Array.from({ length: count }, () => bytes);

/** Ben returns after missing values of these sizes, while Ada keeps saving. Each hint must cross once. */
function catchUp(sizes: readonly number[], bytesPerSecond: number) {
  const lab = new Lab({ up: ['ada', 'ben'], buckets: { notes: 2 } });
  const { disk } = lab.member('ada');
  const isOnline = (): boolean => lab.core('ada').team.liveness('ben') === 'alive';
  lab.member('ben').crash();
  lab.until('ben is offline', () => !isOnline());
  for (const [index, bytes] of sizes.entries())
    lab.put('notes', `missed ${1_000 + index}`, 'x'.repeat(bytes), 'ada', { w: 'one' });
  lab.until('ada has the hints', () => disk.hints.get('ben')?.size === sizes.length);

  const unanswered = new Set<number>();
  const seen = { sent: 0, inFlight: 0, saveMs: 0 };
  lab.onMessage = (from, _to, message) => {
    assert.notEqual(message.kind, 'overloaded-reply');
    if (seen.sent > 0) assert.ok(isOnline() && lab.core('ben').team.liveness('ada') === 'alive', 'false suspicion');
    if (message.kind === 'replicate-reply' && from === 'ben') unanswered.delete(message.id);
    if (message.kind === 'fetch-keys-reply') seen.sent += message.objects.length;
    if (message.kind !== 'replicate' || !message.key.startsWith('missed')) return;
    seen.sent += 1;
    seen.inFlight = Math.max(seen.inFlight, unanswered.add(message.id).size);
  };
  lab.network.shape('ben', { bytesPerSecond, delayMs: 1, queueMs: 200 });
  lab.member('ben').start();
  lab.until('ben is online', isOnline);
  lab.until('the hints are delivered', () => {
    const startMs = lab.queue.nowMs;
    assert.equal(lab.put('notes', `save ${startMs}`, 'v', 'ada', { w: 2 })?.kind, 'written');
    seen.saveMs = Math.max(seen.saveMs, lab.queue.nowMs - startMs);
    return disk.hints.get('ben')?.size === 0;
  });
  assert.equal(lab.difference(), undefined);
  assert.equal(seen.sent, sizes.length);
  return seen;
}

test('HH-7 a fast link carries 256 hints at a time', () => {
  assert.equal(catchUp([...times(800, 1_024), 900_000, ...times(40, 1_024)], FAST).inFlight, 256);
});

for (const [name, sizes] of Object.entries({
  tiny: times(300, 10),
  small: times(300, 1_024),
  large: times(100, 8_192),
  'tiny, then large': [...times(128, 10), ...times(100, 8_192)],
})) {
  test(`HH-7 at 2 Mbit/s a save waits for at most 32 hints: ${name}`, () => {
    const { inFlight, saveMs } = catchUp(sizes, SLOW);
    const pageMs = (1_000 * FIRST_PAGE * (Math.max(...sizes) + OVERHEAD_BYTES)) / SLOW;
    assert.ok(inFlight <= FIRST_PAGE, `${inFlight} hints were in flight`);
    assert.ok(saveMs <= pageMs + IDLE_SAVE_MS, `a save took ${saveMs} ms, and a page takes ${pageMs} ms`);
  });
}
