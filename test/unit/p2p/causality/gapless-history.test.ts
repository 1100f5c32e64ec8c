import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EMPTY_CONTEXT, only, union } from '../../../../p2p/causality/causal-context.ts';
import type { StoredSibling } from '../../../../p2p/causality/sibling.ts';
import { gaplessPrefix } from '../../../../p2p/causality/gapless-history.ts';

/** Builds a write such as `a3`, whose writer had seen the given writes. */
function version(name: string, ...seen: readonly string[]): StoredSibling {
  const dotOf = (text: string): { actor: string; counter: number } => ({
    actor: text.slice(0, 1),
    counter: Number(text.slice(1)),
  });
  return {
    dot: dotOf(name),
    value: new Uint8Array(),
    contentType: '',
    writtenBy: 'ada',
    writtenAt: 1,
    writeId: name,
    seen: seen.map((one) => only(dotOf(one))).reduce(union, EMPTY_CONTEXT),
  };
}

test('versions follow each other up to the first gap', () => {
  const [a1, b2, a5, a7] = [
    version('a1'),
    version('b2', 'a1'),
    version('a5', 'a1', 'b2'),
    version('a7', 'a1', 'b2', 'a5'),
  ];
  const unbroken = (...earlier: readonly StoredSibling[]): readonly StoredSibling[] =>
    gaplessPrefix([a7], earlier, earlier);
  assert.deepEqual(unbroken(a5, b2, a1), [a5, b2, a1]);
  assert.deepEqual(unbroken(a5, a1), [a5], 'b2 is missing');
  assert.deepEqual(unbroken(b2, a1), [], 'a5 is missing');
  assert.deepEqual(unbroken(), []);
});

test('a merge follows all versions that it was made from', () => {
  const [a1, a2, b1] = [version('a1'), version('a2', 'a1'), version('b1', 'a1')];
  const merged = version('c1', 'a1', 'a2', 'b1');
  assert.deepEqual(gaplessPrefix([merged], [a2, b1, a1], [a2, b1, a1]), [a2, b1, a1]);
  assert.deepEqual(gaplessPrefix([merged], [a2, a1], [a2, a1]), []);
});
