import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mergeModel } from '../../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome, type Outcome } from '../../../../../../renderer/workspace/conflicts/model/outcome.ts';
import {
  reduce,
  UNTOUCHED,
  type Choice,
  type Resolution,
} from '../../../../../../renderer/workspace/conflicts/model/resolution.ts';
import { counts, jsonReading } from '../support.ts';

const choose = (state: Resolution, id: string, choice: Choice): Resolution =>
  reduce(state, { type: 'choose', id, choice });
const valueOf = (outcome: Outcome): string | undefined =>
  outcome.ready && outcome.plan.do === 'put' ? outcome.plan.value : undefined;

const model = mergeModel(
  jsonReading({ n: 10, s: 'x', t: null }, [
    { n: 12, s: 'y', t: ['a', 'b'] },
    { n: 9, s: 'z', t: ['c'] },
  ]),
  counts('n'),
);
const [N, S, T] = model.decisions.map(({ id }) => id) as [string, string, string];

test('choices determine the result, and open decisions are reported', () => {
  let state = choose(UNTOUCHED, N, { take: 'sum' });
  assert.deepEqual(computeMergeOutcome(model, state.choices), {
    ...computeMergeOutcome(model, state.choices),
    ready: false,
    open: [S, T],
  });
  state = choose(choose(state, S, { take: 'edit', text: 'w' }), T, { take: 'both' });
  assert.equal(valueOf(computeMergeOutcome(model, state.choices)), '{"n":11,"s":"w","t":["a","b","c"]}');
  assert.equal(
    valueOf(computeMergeOutcome(model, choose(state, N, { take: 'sibling', dot: 'bo:1' }).choices)),
    '{"n":9,"s":"w","t":["a","b","c"]}',
  );
});

test('an edit that is not JSON leaves the row open', () => {
  const outcome = computeMergeOutcome(model, {
    [N]: { take: 'edit', text: '{' },
    [S]: { take: 'base' },
    [T]: { take: 'base' },
  });
  assert.deepEqual(outcome.ready ? [] : outcome.open, [N]);
});

test('undo goes back a step; typing is one step', () => {
  const typed = ['a', 'ab', 'abc'].reduce(
    (state, text) => choose(state, S, { take: 'edit', text }),
    choose(UNTOUCHED, N, { take: 'base' }),
  );
  const once = reduce(typed, { type: 'undo' });
  assert.deepEqual(once.choices, { [N]: { take: 'base' } });
  assert.deepEqual(reduce(once, { type: 'undo' }).choices, {});
});
