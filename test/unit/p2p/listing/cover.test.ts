import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Slot } from '../../../../p2p/listing/cover.ts';
import { extendCover } from '../../../../p2p/listing/cover.ts';

const slot = (primaries: string, lacking: number, fallbacks = ''): Slot => ({
  primaries: [...primaries],
  fallbacks: [...fallbacks],
  lacking,
});
const anybody = (): boolean => true;

test('CQ-3 few members are chosen, those that cover most first', () => {
  assert.deepEqual(extendCover([slot('AB', 1), slot('BC', 1), slot('BD', 1)], anybody), ['B']);
  assert.deepEqual(extendCover([slot('AB', 1), slot('CB', 1), slot('CD', 1), slot('DC', 1)], anybody), ['C', 'A']);
  assert.deepEqual(extendCover([slot('ABC', 2), slot('BCA', 2)], anybody), ['A', 'B']);
});

test('CQ-3 covered partitions add no members', () => {
  assert.deepEqual(extendCover([slot('AB', 0), slot('BC', -1)], anybody), []);
});

test('CQ-4 fallbacks are chosen only if owners are missing', () => {
  const notB = (member: string): boolean => member !== 'B';
  assert.deepEqual(extendCover([slot('AB', 2, 'XY')], anybody), ['A', 'B']);
  assert.deepEqual(extendCover([slot('AB', 2, 'XY')], notB), ['A', 'X']);
  assert.deepEqual(extendCover([slot('B', 1, 'XY'), slot('A', 1, 'XY')], notB), ['X', 'A']);
});

test('CQ-4 partitions that no member can cover are skipped', () => {
  assert.deepEqual(
    extendCover([slot('AB', 2), slot('CD', 1)], (member) => member === 'A'),
    ['A'],
  );
});
