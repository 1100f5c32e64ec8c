import assert from 'node:assert/strict';
import { test } from 'node:test';
import { carryOver, snapshotOf } from '../../../../../../renderer/workspace/conflicts/model/carry-over.ts';
import { mergeModel, type MergeModel } from '../../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../../../../../renderer/workspace/conflicts/model/outcome.ts';
import { reduce, UNTOUCHED, type Choices } from '../../../../../../renderer/workspace/conflicts/model/resolution.ts';
import { counts, jsonReading, textReading } from '../support.ts';

function carried(before: MergeModel, choices: Choices, after: MergeModel | null) {
  return carryOver(snapshotOf(before, choices), reduce(UNTOUCHED, { type: 'choose-all', choices }), after);
}

const BASE = 'a\nb\nc\nd\ne\n';
const VERSIONS = ['a\nAda\nc\nD\ne\n', 'a\nBo\nc\nd\ne\n'];
const note = (...late: string[]): MergeModel => mergeModel(textReading(BASE, [...VERSIONS, ...late]));
const TYPED: Choices = { 'text[1,2]': { take: 'edit', text: 'typed\n' } };

test('a newer read keeps the choices whose options are unchanged', () => {
  const row = (...late: object[]) =>
    mergeModel(jsonReading({ n: 10, s: 'x' }, [{ n: 12, s: 'y' }, { n: 9, s: 'z' }, ...late]), counts('n'));
  const choices: Choices = { 'field["n"]': { take: 'sum' }, 'field["s"]': { take: 'base' } };
  const { resolution, lost } = carried(row(), choices, row({ n: 50, s: 'y' }));
  assert.deepEqual([resolution.choices, lost], [{ 'field["s"]': { take: 'base' } }, 1]);
});

test('a typed passage outlives a third version, needs a review, and can be undone', () => {
  const after = note('a\nCy\nc\nd\ne\n');
  const { resolution } = carried(note(), TYPED, after);
  const preview = 'a\ntyped\nc\nD\ne\n';
  assert.deepEqual(computeMergeOutcome(after, resolution.choices), { ready: false, open: ['text[1,2]'], preview });
  assert.deepEqual(reduce(resolution, { type: 'confirm', ids: ['text[1,2]'] }).choices, TYPED);
  assert.deepEqual(reduce(resolution, { type: 'undo' }).choices, {});
});

test('a typed passage that grows keeps the automatic change that it absorbs', () => {
  assert.deepEqual(carried(note(), TYPED, note('a\nCy\ne\n')).resolution.choices, {
    'text[1,4]': { take: 'edit', text: 'typed\nc\nD\n', review: true },
  });
});

test('a passage typed without a line break does not run into the lines that it absorbs', () => {
  const after = note('a\nCy\ne\n');
  const previews = ['typed', ''].map((text) => {
    const { choices } = carried(note(), { 'text[1,2]': { take: 'edit', text } }, after).resolution;
    return computeMergeOutcome(after, choices).preview;
  });
  assert.deepEqual(previews, ['a\ntyped\nc\nD\ne\n', 'a\nc\nD\ne\n']);
});

test('a typed passage is unaffected by a late edit of the next line', () => {
  assert.deepEqual(carried(note(), TYPED, note('a\nb\nCy\nd\ne\n')).resolution.choices, TYPED);
});

test('a typed passage does not repeat the insertion beside it', () => {
  const inserted = 'a\nb\nnew\nc\nd\ne\n';
  const after = note(inserted, 'a\nDi\nc\nd\ne\n');
  const { choices } = carried(note(inserted), TYPED, after).resolution;
  assert.equal(computeMergeOutcome(after, choices).preview, 'a\ntyped\nnew\nc\nD\ne\n');
});

test('a choice for one passage does not answer the question of its whole cause', () => {
  const renamed = mergeModel(textReading('# Mon\n\na\n', ['# Tue\n\na\n', '# Mon\n\nb\n']));
  const bo = { take: 'sibling', dot: 'bo:1' } as const;
  const all = { 'text[0,1]': bo, 'text[2,3]': bo };
  assert.deepEqual(carried(renamed, { 'text[2,3]': bo }, renamed), { resolution: UNTOUCHED, lost: 1 });
  assert.deepEqual(carried(renamed, all, renamed).resolution.choices, all);
});

test('typed text is kept apart if its lines or its conflict are gone', () => {
  for (const after of [mergeModel(textReading(undefined, VERSIONS)), null]) {
    const { choices, unplaced } = carried(note(), TYPED, after).resolution;
    assert.deepEqual([choices, unplaced.map(({ text }) => text)], [{}, ['typed\n']]);
  }
});

test('a deletion is asked again after a late edit', () => {
  const deleted = (...late: (string | null)[]) => mergeModel(textReading('a', [null, 'b', ...late]));
  const choices: Choices = { existence: { take: 'sibling', dot: 'ada:1' } };
  assert.deepEqual(carried(deleted(), choices, deleted('c')).resolution.choices, {});
  assert.deepEqual(carried(deleted(), choices, deleted(null)).resolution.choices, choices);
});
