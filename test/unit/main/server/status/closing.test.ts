import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClosingFacts } from '../../../../../main/server/status/closing.ts';
import { closingOf } from '../../../../../main/server/status/closing.ts';

const QUIET: ClosingFacts = {
  readOnly: null,
  isMember: true,
  members: 3,
  joining: [],
  hints: [],
  unstored: [],
  writes: { underWay: 0, unconfirmed: 0, hereOnly: 0, isWhole: true, inherited: 0 },
};
const about = (change: Partial<Omit<ClosingFacts, 'writes'>>, writes: Partial<ClosingFacts['writes']> = {}) =>
  closingOf({ ...QUIET, ...change, writes: { ...QUIET.writes, ...writes } });
const verdictOf = (...facts: Parameters<typeof about>): string =>
  `${about(...facts).verdict} ${about(...facts).isSafe}`;
const HINTS = [{ name: 'Cleo', count: 2 }];

test('the worst applicable verdict wins', () => {
  assert.equal(verdictOf({}), 'safe true');
  assert.equal(verdictOf({ hints: HINTS }), 'covered true');
  assert.equal(verdictOf({ hints: HINTS }, { unconfirmed: 1 }), 'waiting false');
  assert.equal(verdictOf({ hints: HINTS }, { inherited: 2 }), 'waiting false');
  assert.equal(verdictOf({}, { isWhole: false }), 'waiting false');
  assert.equal(verdictOf({}, { underWay: 1, unconfirmed: 1 }), 'saving false');
  assert.equal(verdictOf({}, { underWay: 1, unconfirmed: 1, hereOnly: 1 }), 'here-only false');
  assert.equal(verdictOf({ members: 1 }, { unconfirmed: 1 }), 'alone true');
  assert.equal(verdictOf({ readOnly: 'The disk is full.', members: 1 }), 'read-only false');
});

test('a removed device is safe to close at once', () => {
  const removed = about({ isMember: false, hints: HINTS }, { hereOnly: 1, unconfirmed: 1 });
  assert.deepEqual(
    [removed.verdict, removed.isSafe, removed.detail],
    ['alone', true, 'This device is in no team, so it hands nothing over.'],
  );
});

test('a joining member does not count as a copy', () => {
  assert.equal(verdictOf({ members: 2, joining: ['Workshop'] }), 'waiting false');
  assert.equal(
    about({ members: 2, joining: ['Workshop'] }).detail,
    'Workshop is still fetching what is here. Keep this device on until then.',
  );
  assert.equal(verdictOf({ members: 3, joining: ['Workshop'] }), 'safe true');
});

test('the texts match the counts', () => {
  const { detail } = about({ hints: HINTS }, { hereOnly: 1, unconfirmed: 1 });
  assert.equal(
    detail,
    'One record changed here is on no other device yet. 2 copies wait here for Cleo, and go there as soon as it is reachable. Keep this device on until then.',
  );
  assert.equal(about({}, { hereOnly: 3, unconfirmed: 5 }).words, '3 only here');
  assert.match(
    about({}, { unconfirmed: 10_000, isWhole: false }).detail,
    /^10000 or more records changed here still have to reach more devices/,
  );
  assert.match(
    about({ hints: HINTS }, { inherited: 1 }).detail,
    /^A copy from before the last start waits here; how many others have it is not known\./,
  );
  const many = [1, 2, 3, 4, 5].map((number) => ({ name: `m${number}`, count: number }));
  assert.match(about({ hints: many }).detail, /15 copies wait here for m1, m2, m3 and 2 more/);
  assert.match(
    about({
      hints: [
        { name: 'Cleo', count: 1 },
        { name: 'Ben', count: 0 },
      ],
    }).detail,
    /A copy waits here for Cleo, and goes there/,
  );
  assert.equal(about({ readOnly: 'The disk is full.' }).detail, 'The disk is full.');
});

test('a reader is safe to close once it has handed over, and its copies count for nothing', () => {
  const access = { own: 'reader', handingOver: false, kept: 0 } as const;
  const stale = { ...QUIET.writes, hereOnly: 2, unconfirmed: 2 };
  const reader = { ...QUIET, members: 2, readers: 1, writes: stale };
  assert.equal(closingOf({ ...reader, access }).verdict, 'safe');
  assert.match(closingOf({ ...reader, access: { ...access, kept: 2 } }).detail, /only reads.*2 earlier changes/);
  const handing = closingOf({ ...reader, access: { ...access, handingOver: true } });
  assert.deepEqual([handing.isSafe, handing.words], [false, 'Handing over…']);
  const only = closingOf({ ...QUIET, members: 2, readers: 1, access: { ...access, own: 'admin' } });
  assert.deepEqual(
    [only.verdict, only.detail],
    ['alone', 'The other devices may only read, so their copies do not count.'],
  );
});
