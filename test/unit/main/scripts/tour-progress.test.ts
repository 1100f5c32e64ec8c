import assert from 'node:assert/strict';
import { test } from 'node:test';
import { advance, type Progress } from '../../../../main/scripts/tour/progress.ts';

/** Each letter of `dots` is a sibling. All members last agreed on `o`. */
function member(dots: string, { isCut = false, liveness = 'down', hints = 0 } = {}) {
  const versions = dots.split('').map((dot) => ({ dot, author: '', fields: {} }));
  return { isCut, report: { versions, peers: [{ name: '', liveness, hints }] } };
}
const CUT = { isCut: true };
const OFF = { isCut: false, report: null };
const stepAfter = (step: Progress['step'], ...members: Parameters<typeof advance>[1]) =>
  advance({ step, agreed: ['o'] }, members).step;

test('a cut counts from when the member notices it until it is undone', () => {
  assert.equal(stepAfter('cut', member('o'), member('o', { ...CUT, liveness: 'alive' })), 'cut');
  assert.equal(stepAfter('cut', member('o'), member('o', CUT)), 'edit');
  assert.equal(stepAfter('edit', member('a'), member('a')), 'cut');
});

test('edits count only on opposite sides of the cut', () => {
  assert.equal(stepAfter('edit', member('a'), member('b'), member('o', CUT)), 'edit');
  assert.equal(stepAfter('edit', member('a'), member('a'), member('b', CUT)), 'drain');
});

test('hints have drained only if every member reports none', () => {
  assert.equal(stepAfter('drain', member('ab'), member('ab', { hints: 1 })), 'drain');
  assert.equal(stepAfter('drain', member('ab'), OFF), 'drain');
  assert.equal(stepAfter('drain', member('ab'), member('ba')), 'merge');
});

test('a merge counts once every member has it', () => {
  assert.equal(stepAfter('merge', member('m'), member('ab')), 'merge');
  assert.equal(stepAfter('merge', member('m'), member('m')), 'ring');
});
