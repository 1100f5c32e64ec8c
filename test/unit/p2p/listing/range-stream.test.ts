import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Row } from '../../../../p2p/listing/listing-server.ts';
import { RangeStream } from '../../../../p2p/listing/range-stream.ts';
import { makeRow } from '../../../sim/disk/row-store.ts';

const rows = (...keys: readonly string[]): readonly Row[] =>
  keys.map((key) => ({ bucket: 'b', entry: makeRow('b', key, 8).entry }));
const page = (isMore: boolean, ...keys: readonly string[]) => ({ rows: rows(...keys), isMore, answersFor: undefined });
const at = (key: string) => ({ bucket: 'b', key });

test('CQ-1 a stream appends its next page and drops consumed rows', () => {
  const stream = new RangeStream('m', undefined, false);
  assert.ok(stream.take(page(true, 'a', 'c')));
  assert.deepEqual([stream.end, stream.isOpen, stream.state], [at('c'), true, 'heard']);
  stream.dropThrough(at('b'));
  assert.deepEqual(
    stream.rows.map(({ entry }) => entry.key),
    ['c'],
  );
  assert.ok(stream.take(page(false, 'd')));
  assert.deepEqual(
    stream.rows.map(({ entry }) => entry.key),
    ['c', 'd'],
  );
  assert.equal(stream.isOpen, false);
});

test('CQ-1 a late stream resumes at the settled position', () => {
  const stream = new RangeStream('m', undefined, false);
  stream.dropThrough(at('c'));
  assert.ok(stream.take(page(true, 'a', 'b')), 'a page for the original cursor must be accepted');
  stream.dropThrough(at('c'));
  assert.deepEqual([stream.end, stream.rows], [at('c'), []]);
});

test('CQ-1 an unsorted, repeated or endless page fails the stream', () => {
  const pages = [page(false, 'b', 'a'), page(false, 'b', 'b'), page(false, 'a'), page(true)];
  for (const bad of pages) {
    const stream = new RangeStream('m', at('a'), false);
    assert.equal(stream.take(bad), false);
    assert.deepEqual([stream.state, stream.rows], ['failed', []]);
  }
});

test('CQ-4 a stream answers only for partitions that it named', () => {
  const stream = new RangeStream('m', undefined, false);
  stream.take({ ...page(false, 'a'), answersFor: [{ n: 3, partitions: Uint8Array.of(0b101, 1) }] });
  assert.deepEqual(
    Array.from({ length: 9 }, (_, partition) => stream.answers(3, partition)),
    [true, false, true, false, false, false, false, false, true],
  );
});

test('TR-111 a stream covers an unknown class only where it covers all classes', () => {
  const stream = new RangeStream('m', undefined, false);
  stream.take({
    ...page(false, 'a'),
    answersFor: [
      { n: 3, partitions: Uint8Array.of(0b101) },
      { n: 2, partitions: Uint8Array.of(0b110) },
    ],
  });
  assert.deepEqual(
    [0, 1, 2].map((partition) => stream.answers(0, partition)),
    [false, false, true],
  );
  stream.take({ ...page(false, 'b'), answersFor: [] });
  assert.equal(stream.answers(0, 2), false, 'a failed disk must cover no partition');
});

test('CQ-5 a later page does not cover a partition that an earlier page lacked', () => {
  const stream = new RangeStream('m', undefined, false);
  stream.take({ ...page(true, 'a'), answersFor: [{ n: 3, partitions: Uint8Array.of(0b01) }] });
  stream.take(page(false, 'b'));
  assert.deepEqual([stream.answers(3, 0), stream.answers(3, 1)], [true, false]);
});
