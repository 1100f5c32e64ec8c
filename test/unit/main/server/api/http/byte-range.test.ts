import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseRangeHeader } from '../../../../../../main/server/api/http/byte-range.ts';

const TAG = '"a:1"';

test('ranges are read as RFC 9110 says', () => {
  const cases: readonly (readonly [
    range: string | undefined,
    size: number,
    expected: ReturnType<typeof parseRangeHeader>,
  ])[] = [
    [undefined, 10, 'whole'],
    ['bytes=0-0', 10, { start: 0, end: 1 }],
    ['bytes=0-', 10, { start: 0, end: 10 }],
    ['Bytes= 3-5 ', 10, { start: 3, end: 6 }],
    ['bytes=3-500', 10, { start: 3, end: 10 }],
    ['bytes=-3', 10, { start: 7, end: 10 }],
    ['bytes=-30', 10, { start: 0, end: 10 }],
    ['bytes=10-', 10, 'unsatisfiable'],
    ['bytes=-0', 10, 'unsatisfiable'],
    ['bytes=0-', 0, 'unsatisfiable'],
    ['bytes=-1', 0, 'whole'],
    // Invalid ranges, other units and multiple ranges all return the whole value.
    ['bytes=5-3', 10, 'whole'],
    ['bytes=-', 10, 'whole'],
    ['bytes=a-b', 10, 'whole'],
    ['lines=0-1', 10, 'whole'],
    ['bytes=0-1,3-4', 10, 'whole'],
  ];
  for (const [range, size, expected] of cases)
    assert.deepEqual(parseRangeHeader({ range, ifRange: undefined }, TAG, size), expected, range);
});

test('If-Range matches only the version’s strong tag', () => {
  const ifRange = (value: string): unknown => parseRangeHeader({ range: 'bytes=0-1', ifRange: value }, TAG, 10);
  assert.deepEqual(ifRange(TAG), { start: 0, end: 2 });
  for (const other of ['"a:2"', `W/${TAG}`, 'Mon, 21 Dec 2026 08:00:00 GMT']) assert.equal(ifRange(other), 'whole');
});
