import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { CausalContext } from '../../../../p2p/causality/causal-context.ts';
import { EMPTY_CONTEXT } from '../../../../p2p/causality/causal-context.ts';
import type { Retention, VersionMark } from '../../../../p2p/causality/retention.ts';
import {
  LANDMARKS_MAX,
  retained,
  STAY_BYTES_MAX,
  STAY_VERSIONS_MAX,
  withAdded,
} from '../../../../p2p/causality/retention.ts';

const mark = (counter: number, keptAt = counter): VersionMark => ({ dot: { actor: 'x', counter }, keptAt });
const upTo = (counter: number): CausalContext => ({ upper: new Map([['x', counter]]), except: [] });
const MARKS = [1, 2, 3, 4, 5].map((counter) => mark(counter));

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;

function kept(marks: readonly VersionMark[], retention: Partial<Retention>, nowMs = 50): number[] {
  return retained(marks, { versions: 10, keptSince: 0, siblings: [], parted: [], ...retention }, nowMs).map(
    ({ dot }) => dot.counter,
  );
}

test('CV-13 versions are dropped by count or age, whichever comes first', () => {
  assert.deepEqual(kept(MARKS, { versions: 2 }), [1, 4, 5], 'expected the two newest versions and one landmark');
  assert.deepEqual(kept(MARKS, { keptSince: 3 }), [3, 4, 5]);
  assert.deepEqual(kept(MARKS, { versions: 2, keptSince: 5 }), [5]);
  assert.deepEqual(kept(MARKS, { versions: 0 }), []);
  assert.deepEqual(kept(MARKS, { versions: 5 }), [1, 2, 3, 4, 5]);
});

test('CV-13 a clock that jumps does not change the newest versions', () => {
  const marks = [mark(1, 9_000), mark(2, 9_001), mark(3, 10), mark(4, 11)];
  assert.deepEqual(kept(marks, { versions: 2 }), [1, 3, 4]);
});

test('CV-6 a late version is inserted before its successors', () => {
  const added = (counter: number, seen?: CausalContext): number[] =>
    withAdded([mark(1), mark(3), mark(4)], [{ dot: { actor: 'x', counter }, ...(seen && { seen }) }], 50).map(
      ({ dot }) => dot.counter,
    );
  assert.deepEqual(added(5), [1, 3, 4, 5]);
  assert.deepEqual(added(2, upTo(1)), [1, 2, 3, 4]);
  assert.deepEqual(added(0, EMPTY_CONTEXT), [0, 1, 3, 4]);
  assert.deepEqual(added(3, upTo(2)), [1, 3, 4], 'a duplicate version must not be added');
});

test('CV-21 a fetched version is inserted after its ancestors, regardless of time', () => {
  const theirs = [3, 2].map((counter) => ({ ...mark(counter), seen: upTo(counter - 1) }));
  assert.deepEqual(
    withAdded([mark(1, 40)], theirs, 50).map(({ dot }) => dot.counter),
    [1, 2, 3],
  );
});

test('CV-21 under last-writer-wins, fetched versions are inserted by time', () => {
  const theirs = [2, 5].map((counter) => mark(counter));
  assert.deepEqual(
    withAdded(
      [1, 3, 4].map((counter) => mark(counter)),
      theirs,
      50,
    ).map(({ dot }) => dot.counter),
    [1, 2, 3, 4, 5],
  );
});

test('CV-13 the version that was current before a burst of saves is kept', () => {
  const ages = [600, 599.9, 599.8, 40, 39.9, 39.8, 0.25].map((minutes) => minutes * MINUTE_MS);
  const marks = ages.map((age, index) => mark(index + 1, DAY_MS - age));
  assert.deepEqual(kept(marks, { versions: 1 }, DAY_MS), [1, 4, 7]);
  assert.deepEqual(kept(marks, { versions: 1, keptSince: DAY_MS - 60 * MINUTE_MS }, DAY_MS), [4, 7]);
  assert.deepEqual(kept(marks, { versions: 0 }, DAY_MS), []);
});

test('CV-13 a late version does not displace a long-lived one', () => {
  const marks = [mark(1, 0), mark(2, DAY_MS), mark(3, DAY_MS / 2), mark(4, DAY_MS)];
  assert.ok(kept(marks, { versions: 1 }, DAY_MS).includes(3));
});

test('CV-13 a replaced version is kept for three quarters of its lifetime', async () => {
  // From a second to twelve days, each order of magnitude equally often.
  const pause = fc.integer({ min: 0, max: 60 }).map((tenths) => Math.round(1_000 * 10 ** (tenths / 10)));
  const sessions = fc.array(fc.tuple(pause, pause, fc.integer({ min: 1, max: 20 })), {
    minLength: 5,
    maxLength: 30,
    size: 'max',
  });
  await fc.assert(
    fc.property(sessions, fc.integer({ min: 1, max: 10 }), (all, versions) => {
      const stood = all.flatMap(([beforeMs, betweenMs, saves]) => [
        beforeMs,
        ...Array<number>(saves - 1).fill(Math.min(betweenMs, 60 * MINUTE_MS)),
      ]);
      let marks: readonly VersionMark[] = [];
      let nowMs = 0;
      for (const [counter, stoodMs] of stood.entries()) {
        nowMs += stoodMs;
        const before = [...marks, mark(counter, nowMs)];
        marks = retained(before, { versions, keptSince: nowMs - 30 * DAY_MS, siblings: [], parted: [] }, nowMs);
        assert.ok(marks.length <= versions + LANDMARKS_MAX);
        for (const { dot, keptAt } of before.filter((one) => !marks.includes(one))) {
          assert.ok(
            nowMs - keptAt >= 0.75 * stood[dot.counter]! - MINUTE_MS,
            `a version that was current for ${stood[dot.counter]} ms was dropped after ${nowMs - keptAt} ms`,
          );
        }
      }
    }),
  );
});

test('CV-13 thirty days of saves leave few versions of every age', () => {
  let marks: readonly VersionMark[] = [];
  const saves = (30 * DAY_MS) / (10 * MINUTE_MS);
  for (let counter = 1; counter <= saves; counter += 1) {
    const nowMs = counter * 10 * MINUTE_MS;
    marks = retained(
      [...marks, mark(counter, nowMs)],
      { versions: 10, keptSince: nowMs - 30 * DAY_MS, siblings: [], parted: [] },
      nowMs,
    );
    assert.ok(marks.length <= 10 + LANDMARKS_MAX);
  }
  for (let apart = 20; apart < saves / 20; apart += 1) {
    const base = marks.findLast(({ dot }) => dot.counter <= saves - apart);
    assert.ok(
      base !== undefined && saves - base.dot.counter <= 20 * apart,
      `expected a recent base for versions ${apart} saves apart`,
    );
  }
});

test('CV-20 the version current at a disconnection is kept, with its successor', () => {
  assert.deepEqual(kept(MARKS, { versions: 1, parted: [3] }), [1, 3, 4, 5]);
  assert.deepEqual(
    kept(MARKS, { versions: 1, parted: [9] }),
    [1, 5],
    'a disconnection after the last write must retain nothing extra',
  );
  const many = Array.from({ length: 100 }, (_, index) => mark(index + 1));
  const parted = many.map(({ keptAt }) => keptAt).reverse();
  assert.deepEqual(kept(many, { versions: 1, parted }, 100), [1, ...parted.slice(0, 16).reverse()]);
});

test('CV-13 the base stays while siblings conflict', () => {
  assert.deepEqual(kept(MARKS, { versions: 1, siblings: [upTo(2), upTo(4)] }), [1, 2, 5]);
  assert.deepEqual(kept(MARKS, { versions: 0, keptSince: 99, siblings: [upTo(3), upTo(3)] }), [3]);
  assert.deepEqual(kept(MARKS, { versions: 0, siblings: [upTo(3), EMPTY_CONTEXT] }), [], 'a blind write has no base');
});

test('CV-13 within a minute only the oldest, the base and the newest stay', async () => {
  const marks = fc
    .array(fc.nat(50), { maxLength: 12 })
    .map((times) => times.map((keptAt, index) => mark(index + 1, keptAt)));
  await fc.assert(
    fc.property(
      marks,
      fc.nat(12),
      fc.nat(50),
      fc.array(fc.nat(12), { maxLength: 3 }),
      (all, versions, keptSince, seen) => {
        const numbers = kept(all, { versions, keptSince, siblings: seen.map(upTo) });
        const young = all
          .slice(Math.max(0, all.length - versions))
          .filter(({ keptAt }) => keptAt >= keptSince)
          .map(({ dot }) => dot.counter);
        const base = seen.length === 0 ? 0 : Math.min(...seen, all.length);
        const unexpired = all.filter(({ keptAt }) => keptAt >= keptSince);
        const earliest = unexpired.find(({ keptAt }) => unexpired.every((other) => other.keptAt >= keptAt));
        const landmark = versions === 0 ? [] : [unexpired[0], earliest].flatMap((one) => one?.dot.counter ?? []);
        assert.deepEqual(
          numbers,
          [...new Set([...(base > 0 ? [base] : []), ...landmark, ...young])].sort((a, b) => a - b),
        );
      },
    ),
  );
});

/** Saves `count` versions one by one. Each stay has 20 of them. */
function keptByStay(count: number, bytes: number, change: Partial<Retention> = {}): number[] {
  const retention = { versions: 3, keptSince: 0, siblings: [], parted: [], byStay: true, ...change };
  const factsOf = ({ dot }: VersionMark) => ({ stay: String(Math.ceil(dot.counter / 20)), bytes });
  let marks: readonly VersionMark[] = [];
  for (let at = 1; at <= count; at += 1) marks = retained([...marks, mark(at)], retention, at, factsOf);
  return marks.map(({ dot }) => dot.counter);
}

test('CV-13 each stay keeps its versions until they expire', () => {
  assert.deepEqual(keptByStay(40, 1), [1, 18, 19, 20, 21, 38, 39, 40]);
  assert.deepEqual(keptByStay(40, 1, { keptSince: 20 }), [20, 21, 38, 39, 40]);
  assert.deepEqual(keptByStay(40, 1, { forgotten: upTo(20) }), [21, 38, 39, 40]);
  assert.deepEqual(keptByStay(40, 1, { versions: 0 }), []);
  assert.deepEqual(keptByStay(40, 1, { byStay: false }), [1, 38, 39, 40]);
});

test('CV-13 stays share a budget, last versions first', () => {
  assert.deepEqual(keptByStay(80, STAY_BYTES_MAX / 4), [1, 20, 40, 59, 60, 78, 79, 80]);
  const many = keptByStay(20 * 55, 1);
  assert.equal(many.length, 4 + STAY_VERSIONS_MAX);
  assert.equal(many.filter((counter) => counter % 20 === 0).length, 55);
});
