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
    ['alone', true, 'This device isn’t in a team, so there’s nothing to sync.'],
  );
});

test('a joining member does not count as a copy', () => {
  assert.equal(verdictOf({ members: 2, joining: ['Workshop'] }), 'waiting false');
  assert.equal(
    about({ members: 2, joining: ['Workshop'] }).detail,
    'Workshop is still downloading data from this device. Keep this device on until syncing finishes.',
  );
  assert.equal(verdictOf({ members: 3, joining: ['Workshop'] }), 'safe true');
});

test('the texts match the counts', () => {
  const { detail } = about({ hints: HINTS }, { hereOnly: 1, unconfirmed: 1 });
  assert.equal(
    detail,
    'Changes to 1 item are only on this device. 2 changes will sync to Cleo when that device is online. Keep this device on until syncing finishes.',
  );
  assert.equal(about({}, { hereOnly: 3, unconfirmed: 5 }).words, '3 not synced');
  assert.match(
    about({}, { unconfirmed: 10_000, isWhole: false }).detail,
    /^At least 10000 changed items need to sync to more devices/,
  );
  assert.match(
    about({ hints: HINTS }, { inherited: 1 }).detail,
    /^1 change from before the last restart still needs to sync, and may not be on other devices\./,
  );
  const many = [1, 2, 3, 4, 5].map((number) => ({ name: `m${number}`, count: number }));
  assert.match(about({ hints: many }).detail, /15 changes will sync to m1, m2, m3 and 2 more/);
  assert.match(
    about({
      hints: [
        { name: 'Cleo', count: 1 },
        { name: 'Ben', count: 0 },
      ],
    }).detail,
    /1 change will sync to Cleo when that device is online/,
  );
  assert.equal(about({ readOnly: 'The disk is full.' }).detail, 'The disk is full.');
});

test('a reader is safe to close once it has handed over, and its copies count for nothing', () => {
  const access = { own: 'reader', handingOver: false, kept: 0 } as const;
  const stale = { ...QUIET.writes, hereOnly: 2, unconfirmed: 2 };
  const reader = { ...QUIET, members: 2, readers: 1, writes: stale };
  assert.equal(closingOf({ ...reader, access }).verdict, 'safe');
  assert.match(closingOf({ ...reader, access: { ...access, kept: 2 } }).detail, /is read-only.*2 earlier changes/);
  const handing = closingOf({ ...reader, access: { ...access, handingOver: true } });
  assert.deepEqual([handing.isSafe, handing.words], [false, 'Transferring data…']);
  const only = closingOf({ ...QUIET, members: 2, readers: 1, access: { ...access, own: 'admin' } });
  assert.deepEqual(
    [only.verdict, only.detail],
    ['alone', 'All other devices are read-only, so their copies don’t count.'],
  );
});
