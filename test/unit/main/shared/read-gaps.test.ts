import assert from 'node:assert/strict';
import { test } from 'node:test';
import { describeGap, refusedGap, type GapOptions } from '../../../../main/shared/read-gaps.ts';

const STALE = { maybeStale: true, away: ['b', 'c'], owners: 5 };

const member = (memberId: string, name: string, rest: object = {}) =>
  ({ memberId, name, status: 'up', liveness: 'down', self: false, ...rest }) as const;
const TEAM = [
  member('a', 'ada', { liveness: 'alive', self: true }),
  member('b', 'ben'),
  member('c', 'cleo'),
  member('d', 'dan'),
  member('e', 'eve', { status: 'removed' }),
];

test('an unmarked answer has no gap', () => {
  assert.equal(refusedGap({}, {}), undefined);
  assert.equal(refusedGap({ partial: [] }, { allowStale: false }), undefined);
  assert.equal(refusedGap({ warnings: [{ code: 'FORMULA_ERROR', message: 'A cell is null.' }] }, {}), undefined);
});

test('only options that ask for less accept a stale answer', () => {
  const accepting: readonly GapOptions[] = [
    { allowStale: true },
    { allowPartial: true },
    { fallback: true },
    { sloppy: true },
    { here: true },
    { r: 'one' },
    { r: '2' },
    { w: 'any' },
    { w: 2 },
  ];
  for (const options of accepting) assert.equal(refusedGap(STALE, options), undefined, JSON.stringify(options));
  const refusing: readonly GapOptions[] = [
    {},
    { sloppy: false },
    { r: 3 },
    { r: 'quorum' },
    { r: 1, allowStale: false },
  ];
  for (const options of refusing) assert.deepEqual(refusedGap(STALE, options), { kind: 'stale', devices: ['b', 'c'] });
  assert.equal(refusedGap({ ...STALE, owners: 3 }, { r: 2 })?.kind, 'stale');
});

test('only allowPartial accepts an answer that omits something', () => {
  for (const marks of [
    { partial: [7] },
    { partial: true },
    { partial: { silent: [], cut: true } },
    { warnings: [{ code: 'UNREADABLE', message: '' }] },
    { warnings: [{ code: 'FORMULA_ERROR', message: '', omits: true }] },
  ] as const) {
    assert.equal(refusedGap(marks, { allowStale: true })?.kind, 'partial');
    assert.equal(refusedGap(marks, { allowPartial: true }), undefined);
  }
});

test('the message names the missing devices and the option', () => {
  assert.equal(
    describeGap({ kind: 'stale', devices: ['b', 'c'] }, TEAM, '--reachable'),
    "The result may be out of date: couldn't reach ben, cleo. Try again later, or use --reachable to accept it.",
  );
  assert.match(describeGap({ kind: 'partial', devices: [] }, TEAM, 'x'), /incomplete: couldn't reach ben, cleo, dan\./);
  assert.match(describeGap({ kind: 'stale', devices: ['b'] }, [], 'x'), /couldn't reach b\./);
  const removed = [member('a', 'ada', { self: true, status: 'removed' })];
  assert.match(describeGap({ kind: 'stale', devices: [] }, removed, 'x'), /no longer in the team/);
});
