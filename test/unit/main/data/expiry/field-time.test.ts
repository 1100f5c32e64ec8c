import assert from 'node:assert/strict';
import { test } from 'node:test';
import { expiredMarks } from '../../../../../main/base/formats/expiries.ts';
import { EMPTY_CONTEXT, union } from '../../../../../p2p/index.ts';
import { parseFieldTime } from '../../../../../main/data/expiry/field-time.ts';

test('a time without a zone has passed once it has passed in every zone', () => {
  for (const [value, utc] of [
    ['2026-11-20T14:30:00.250Z', '2026-11-20T14:30:00.250Z'],
    ['2026-11-20T14:30+02:00', '2026-11-20T12:30Z'],
    ['2026-11-20 14:30', '2026-11-21T02:30Z'],
    ['2026-12-31', '2027-01-01T12:00Z'],
    [1_800_000_000_500, '2027-01-15T08:00:00.500Z'],
    [1_800_000_000_500_000, '2027-01-15T08:00:00.500Z'],
    [1.8e18, '2027-01-15T08:00:00Z'],
    [1_800_000_000.5, '2027-01-15T08:00:00.500Z'],
  ] as const)
    assert.equal(parseFieldTime(value), Date.parse(utc), String(value));
});

test('other values are no time', () => {
  const texts = ['', '2026', '2026-11', '2026-02-30', '2026-11-20T25:00', '03/04/2026', 'March 1', '1800000000'];
  for (const value of [...texts, 0, -1, 3_600, 20_261_120, 1e308, null, true, ['2026-11-20'], undefined])
    assert.equal(parseFieldTime(value), undefined, String(value));
});

test('the dates that programs write for "unset" are no time', () => {
  for (const value of ['0001-01-01T00:00:00Z', '0001-01-01T00:00:00', '1899-12-30', '1970-01-01T00:00:00.000Z'])
    assert.equal(parseFieldTime(value), undefined, value);
});

test('the marks of a key that expires every day for five years stay bounded', () => {
  for (const [stepMs, marks] of [
    [86_400_000, 1],
    [-86_400_000, 32],
  ] as const) {
    let context = EMPTY_CONTEXT;
    for (let day = 0; day < 5 * 365; day += 1) context = union(context, expiredMarks(context, 1.8e12 + day * stepMs));
    assert.equal(context.upper.size, marks);
  }
});
