import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EMPTY_CONTEXT, only, union } from '../../../../p2p/causality/causal-context.ts';
import type { StoredSibling } from '../../../../p2p/causality/sibling.ts';
import { currentUntil, keptAtOf } from '../../../../p2p/causality/current-until.ts';

const MINUTE_MS = 60_000;
const dotOf = (name: string): { actor: string; counter: number } => ({
  actor: name.slice(0, 1),
  counter: Number(name.slice(1)),
});

/** Builds a write such as `a3`, made at `minute`, whose writer had seen the given writes. */
function version(name: string, minute: number, ...seen: readonly string[]): StoredSibling {
  const context = seen.map((one) => only(dotOf(one))).reduce(union, EMPTY_CONTEXT);
  return {
    dot: dotOf(name),
    value: new Uint8Array(),
    contentType: '',
    writtenBy: 'ada',
    writtenAt: minute * MINUTE_MS,
    writeId: name,
    seen: context,
  };
}

/**
 * @param versions Newest first.
 * @returns The minute until which the version was current.
 */
function until(of: StoredSibling, versions: readonly StoredSibling[], replacedAt?: number): number | undefined {
  const ms = currentUntil(of, versions.slice(0, versions.indexOf(of)), versions, replacedAt && replacedAt * MINUTE_MS);
  return ms === undefined ? undefined : ms / MINUTE_MS;
}

test('a version was current until its direct successor was written', () => {
  const [a1, a2, b1] = [version('a1', 1), version('a2', 10, 'a1'), version('b1', 20, 'a1')];
  const merged = version('a3', 90, 'a1', 'a2', 'b1');
  assert.equal(until(a1, [a2, a1]), 10);
  assert.equal(until(a2, [merged, b1, a2, a1]), 90, 'a concurrent version must not count as a successor');
});

test("a blind write does not determine a version's end time", () => {
  const [a1, a9] = [version('a1', 1), version('a9', 50)];
  assert.equal(until(a1, [a9, a1]), undefined);
  assert.equal(until(a1, [a9, a1], 5), 5);
  const b1 = version('b1', 60, 'a1');
  assert.equal(until(a1, [b1, a1], 5), 5, 'the earlier replacement time must apply');
});

test('the end time is unknown on a device that was offline', () => {
  const [a1, b9] = [version('a1', 1), version('b9', 60, 'a1', 'b1', 'b8')];
  assert.equal(until(a1, [b9, a1], 60 + 1 / 60), 60 + 1 / 60, 'the time is known if b9 arrived promptly');
  assert.equal(until(a1, [b9, a1], 60 + 1 / 12), undefined, 'the time is unknown if b9 arrived late');
});

test('a deletion that arrives late ends a version when it was written', () => {
  const deletedAt = Date.UTC(2100, 0) / MINUTE_MS;
  for (const delay of [0.1, 60, 500_000]) {
    const [a1, deletion] = [version('a1', 1), version('b1', deletedAt, 'a1')];
    const undelete = version('b2', deletedAt + delay + 1, 'a1', 'b1');
    const arrivedAt = Math.round((deletedAt + delay) * MINUTE_MS);
    const keptAt = keptAtOf(arrivedAt, [a1], [deletion]);
    assert.equal(Math.floor(keptAt), arrivedAt, 'retention counts from the arrival');
    const earlyMs = deletion.writtenAt - currentUntil(a1, [undelete], [a1], keptAt)!;
    assert.ok(earlyMs >= 0 && earlyMs <= 0.015 * delay * MINUTE_MS, `the end time is ${earlyMs} ms early`);
  }
});

test('a late deletion after a missed write gives no end time', () => {
  const [a1, deletion] = [version('a1', 1), version('b2', 30, 'a1', 'b1')];
  const undelete = version('b3', 90, 'a1', 'b1', 'b2');
  assert.equal(currentUntil(a1, [undelete], [a1], keptAtOf(60 * MINUTE_MS, [a1], [deletion])), undefined);
});
