import assert from 'node:assert/strict';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { loadSetCipher } from '../../../../../../main/exchange/backup/daily/set-cipher.ts';
import {
  coverageAfter,
  haveReturned,
  isDue,
  warningOf,
  type Circumstances,
} from '../../../../../../main/exchange/backup/daily/schedule.ts';
import { surplusOf, type Dated } from '../../../../../../main/exchange/backup/daily/thinning.ts';
import { writeVerified } from '../../../../../../main/exchange/backup/daily/verified-file.ts';
import { removeDir, temporaryDir } from '../../../../../cluster/harness/member-harness.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const NOON_MS = new Date(2026, 0, 1, 12).getTime();
const LAST = { at: new Date(NOON_MS).toISOString(), file: '', bytes: 0, verified: true, complete: true };

function dated(days: number, isComplete = true): Dated {
  return { day: new Date(Date.UTC(2026, 0, 1 + days)).toISOString().slice(0, 10), isComplete };
}

/** Adds backups one by one, and thins after each. */
function after(backups: readonly Dated[], keep: number): readonly Dated[] {
  return backups.reduce((kept: readonly Dated[], next) => {
    const all = [next, ...kept];
    const surplus = surplusOf(all, keep);
    return all.filter((one) => !surplus.includes(one));
  }, []);
}

const daily = (count: number, from = 0, isComplete = true): Dated[] =>
  Array.from({ length: count }, (_, index) => dated(from + index, isComplete));

test('a year of backups is thinned to days, then weeks, then months', () => {
  const kept = after(daily(365), 10).map(({ day }) => day.slice(5));
  assert.deepEqual(kept, ['12-31', '12-30', '12-29', '12-28', '12-27', '12-26', '12-21', '12-14', '12-01', '11-01']);
  for (const keep of [1, 2, 3, 30]) {
    const all = daily(400);
    assert.equal(after(all, keep).length, keep);
    assert.equal(after(all, keep)[0], all.at(-1));
  }
});

test('many backups on one day keep that of the morning, and those of earlier days', () => {
  const earlier = daily(100);
  const kept = after([...earlier, ...Array.from({ length: 50 }, () => dated(99))], 30);
  assert.ok(earlier.slice(-15).every((one) => kept.includes(one)));
});

test('a clock that jumps by years costs one place, and the newest backup stays', () => {
  const [earlier, next] = [daily(20), dated(20)];
  assert.equal(after([...earlier, dated(4_000), dated(-4_000), next], 30).length, 23);
  assert.deepEqual(after([dated(4_000), next], 1), [next]);
});

test('incomplete backups displace no complete one, and are thinned among themselves', () => {
  const complete = daily(5);
  const kept = after([...complete, ...daily(100, 5, false)], 5);
  assert.equal(kept.length, 10);
  assert.ok(complete.every((one) => kept.includes(one)));
  assert.deepEqual(after([dated(0, false), dated(1)], 1), [dated(1)]);
});

test('a backup is due on each new date, however the clock moves, and a failure is retried', () => {
  const calm = { wallMs: NOON_MS, restedMs: Infinity, failures: 0, isFolderMissing: false, haveMissedReturned: true };
  const due = (change: Partial<Circumstances>, last = {}): boolean =>
    isDue({ ...LAST, ...last }, { ...calm, ...change });
  assert.equal(isDue(undefined, calm), true);
  assert.equal(due({ wallMs: NOON_MS + 11 * HOUR_MS }), false);
  assert.equal(due({ wallMs: NOON_MS + 20 * HOUR_MS }), true);
  assert.equal(due({ wallMs: NOON_MS - 30 * DAY_MS }), true);
  assert.equal(due({ wallMs: NOON_MS + 30 * DAY_MS, restedMs: 60_000 }), false);
  assert.equal(due({ restedMs: 26 * HOUR_MS }), true);
  assert.equal(due({ failures: 1, restedMs: 60_000 }), false);
  assert.equal(due({ failures: 1, restedMs: 300_000 }), true);
  assert.equal(due({ failures: 5_000, restedMs: 2 * HOUR_MS }), true);
  assert.equal(due({ failures: 9, restedMs: 0, isFolderMissing: true }), true);
  assert.equal(due({}, { away: ['m2'] }), true);
  assert.equal(due({ haveMissedReturned: false }, { away: ['m2'] }), false);
});

test('old backups cause a warning, and so does a week without a complete one', () => {
  const settings = { since: LAST.at, last: LAST, lastCompleteAt: LAST.at };
  assert.equal(warningOf(settings, undefined, NOON_MS + 3.5 * DAY_MS), undefined);
  assert.equal(warningOf(settings, undefined, NOON_MS + 4 * DAY_MS)?.problem, 'old');
  assert.equal(warningOf({ since: LAST.at }, undefined, NOON_MS + 4 * DAY_MS)?.problem, 'old');
  const last = { ...LAST, at: new Date(NOON_MS + 7 * DAY_MS).toISOString(), complete: false };
  assert.equal(warningOf({ ...settings, last }, undefined, NOON_MS + 7 * DAY_MS)?.problem, 'incomplete');
});

test('a file that reads back differently never gets its name', async (context) => {
  const dir = await temporaryDir();
  context.after(() => removeDir(dir));
  const cipher = { ...(await loadSetCipher(undefined)), decrypt: () => [Buffer.from('other')] };
  const writing = { cipher, signal: new AbortController().signal, onBytes: () => undefined };
  await assert.rejects(
    writeVerified(join(dir, 'backup'), [Buffer.from('lines')], writing),
    /Couldn’t verify the backup/,
  );
  assert.deepEqual(await readdir(dir), []);
});

/** One backup a day, each without the listed devices. */
function coverageOf(days: readonly (readonly string[])[]) {
  return days
    .map((away, day) => ({ ...LAST, at: new Date(NOON_MS + day * DAY_MS).toISOString(), complete: false, away }))
    .reduce(coverageAfter, { since: LAST.at });
}

test('the weekly warning needs one device that every backup has missed', () => {
  const problem = (away: (day: number) => string[]) =>
    warningOf(coverageOf(Array.from({ length: 9 }, (_, day) => away(day))), undefined, NOON_MS + 8 * DAY_MS)?.problem;
  assert.equal(
    problem((day) => [`m${day % 2}`]),
    undefined,
  );
  assert.equal(
    problem((day) => [`m${day % 2}`, 'drawer']),
    'incomplete',
  );
  assert.equal(
    problem(() => []),
    'incomplete',
  );
});

test('a backup is repeated for all missed devices, or one missed for days', () => {
  const coverage = coverageOf([['a'], ['a'], ['a'], ['a', 'b']]);
  const returned = (offline: string) => haveReturned(coverage, new Set([offline]), NOON_MS + 3 * DAY_MS);
  assert.deepEqual(['a', 'b', 'other'].map(returned), [false, true, true]);
});

test('a backup that lacks whole partitions does not postpone the warning', () => {
  const before = coverageOf([['a'], ['b']]);
  const last = { ...LAST, at: new Date(NOON_MS + 2 * DAY_MS).toISOString(), complete: false, away: ['a'] };
  assert.notEqual(coverageAfter(before, last).lastCompleteAt, before.lastCompleteAt);
  assert.equal(coverageAfter(before, { ...last, hasHoles: true }).lastCompleteAt, before.lastCompleteAt);
});
