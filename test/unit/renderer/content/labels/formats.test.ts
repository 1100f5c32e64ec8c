import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatOf, layOut } from '../../../../../renderer/content/labels/formats.ts';

const corners = (id: string, count: number, skipped: number): string[][] =>
  layOut(Array.from({ length: count }), formatOf(id, 'en'), skipped).map((page) =>
    page.map(({ left, top }) => `${left.toFixed(2)} ${top.toFixed(2)}`),
  );

test('labels fill a sheet row by row, from the chosen position', () => {
  assert.deepEqual(corners('a4-21', 4, 19), [
    ['73.25 243.75', '139.29 243.75'],
    ['7.21 15.15', '73.25 15.15'],
  ]);
  assert.deepEqual(corners('letter-30', 1, 0), [['4.76 12.70']]);
  assert.deepEqual(corners('single-62', 2, 0), [['0.00 0.00'], ['0.00 0.00']]);
});
