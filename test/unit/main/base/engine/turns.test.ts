import assert from 'node:assert/strict';
import { test } from 'node:test';
import { workerRankOf } from '../../../../../main/base/engine/turns.ts';

const engine = { ownersOf: () => ['ada', 'ben', 'cleo'] };
const turns = (preferred?: string): number[] =>
  ['ada', 'ben', 'cleo', 'dan', 'eve'].map((self) =>
    workerRankOf({ engine, self }, { bucket: 'b', key: 'k' }, preferred),
  );

test('owners take turns in order, before everybody else', () => {
  assert.deepEqual(turns(), [0, 1, 2, 3, 3]);
});

test('a preferred member goes first if it is an owner', () => {
  assert.deepEqual(turns('cleo'), [1, 2, 0, 3, 3]);
  assert.deepEqual(turns('dan'), turns());
});
