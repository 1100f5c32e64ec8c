/** Where a dragged card lands. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';

const { gapInRows } = await import('../../../../../renderer/workspace/table/order/row-moves.svelte.ts');

test('a card lands where it is dropped, also in a lane that omits cards before its last one', () => {
  const rendered = ['a', 'b', 'f'];
  const gapsOf = (key: string): number[] =>
    [0, 1, 2, 3].map((gap) => gapInRows(['a', 'b', 'c', 'd', 'e', 'f'], rendered, rendered.indexOf(key), gap));
  assert.deepEqual(gapsOf('a'), [0, 0, 2, 6]);
  assert.deepEqual(gapsOf('f'), [0, 1, 5, 5]);
});
