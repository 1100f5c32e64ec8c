/** The cost of delivering hints whose keys missed several writes. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { intercept } from '../world/intercept.ts';
import { Lab } from '../world/lab.ts';

/** Returns the most keys whose earlier versions waited for the returning member's disk at once. */
function largestGroup(keys: number, bytes: number): number {
  const lab = new Lab({ up: ['ada', 'ben'], buckets: { notes: 'all' }, config: { exchangeIntervalMs: 3_600_000 } });
  const ben = lab.member('ben');
  ben.crash();
  for (let key = 0; key < keys; key += 1) {
    const first = lab.put('notes', `k${key}`, 'first', 'ada', { w: 'one' });
    assert.ok(first?.kind === 'written');
    lab.put('notes', `k${key}`, 'x'.repeat(bytes), 'ada', { context: first.context, w: 'one' });
  }
  ben.start();
  const stored = (): number => [...lab.keys.keys()].filter((id) => ben.disk.versionsOf(id).length === 1).length;
  const waiting = new Set<number>();
  let largest = 0;
  intercept(ben.node, (event, step) => {
    if (event.kind === 'committed') waiting.delete(event.token);
    const effects = step(event);
    for (const effect of effects)
      if (effect.kind === 'commit' && effect.batch.every(({ kind }) => kind === 'history')) waiting.add(effect.token);
    largest = Math.max(largest, waiting.size);
    return effects;
  });
  lab.until('ben has all earlier versions', () => stored() === keys);
  return largest;
}

test('CV-21 the earlier versions of a page of hints are committed together', () => {
  const largest = largestGroup(64, 10);
  assert.ok(largest >= 16, `at most ${largest} keys were committed together`);
});

test('CV-21 large objects get their earlier versions a few at a time', () => {
  assert.equal(largestGroup(12, 70_000), 4);
});
