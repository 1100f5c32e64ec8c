import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mergeModel } from '../../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../../../../../renderer/workspace/conflicts/model/outcome.ts';
import {
  answersFrom,
  countsOf,
  discardedBy,
  optionsOf,
  questionsOf,
  wholeVersion,
  type Option,
} from '../../../../../../renderer/workspace/conflicts/model/questions.ts';
import { jsonReading } from '../support.ts';

const BASE = { price: 900, status: 'Quoted', room: 'Hall' };
const model = mergeModel(
  jsonReading(BASE, [
    { ...BASE, price: 950, status: 'Done' },
    { ...BASE, price: 990 },
    { ...BASE, room: 'Lab' },
    { ...BASE, price: 950 },
  ]),
);
const shown = ({ cells, columns }: Option): string =>
  `${cells.map((cell) => (cell.is === 'value' ? JSON.stringify(cell.value) : cell.is)).join(' ')} by ${columns.join()}`;

test('each distinct value is one option, and the original comes last', () => {
  const [price = assert.fail()] = questionsOf(model);
  assert.deepEqual(optionsOf(model, price).map(shown), ['950 by 0,3', '990 by 1', '900 by 2']);
});

test('one version answers only the open questions in which it takes part', () => {
  const choices = answersFrom(model, {}, 1);
  assert.equal(computeMergeOutcome(model, choices).preview, '{"price":990,"status":"Done","room":"Lab"}');
  assert.deepEqual(countsOf(model, choices), { questions: 1, resolved: 1, automatic: 2, overruled: 0 });
  assert.deepEqual([answersFrom(model, choices, 0), answersFrom(model, {}, 2)], [{}, {}]);
});

test('interdependent changes are answered only by the versions that take part', () => {
  const list = (item: object, title = 'Shop') => ({ title, items: [{ id: 'a', text: 'Milk', done: false, ...item }] });
  const asked = mergeModel(jsonReading(list({}), [list({ text: 'Tea' }), list({ done: true }), list({}, 'Market')]));
  const preview = JSON.stringify(list({ text: 'Tea' }, 'Market'));
  assert.equal(computeMergeOutcome(asked, answersFrom(asked, {}, 0)).preview, preview);
  assert.deepEqual(answersFrom(asked, {}, 2), {});
});

test('a whole version names the changes that it discards, and the counts follow', () => {
  const choices = wholeVersion(model, 0);
  assert.equal(computeMergeOutcome(model, choices).preview, '{"price":950,"status":"Done","room":"Hall"}');
  assert.deepEqual(
    discardedBy(model, 0).flatMap(({ options }) => options.map(shown)),
    ['990 by 1', '"Lab" by 2'],
  );
  assert.deepEqual(countsOf(model, choices), { questions: 1, resolved: 1, automatic: 1, overruled: 1 });
});

test('keeping comes before deleting, and a deletion merges nothing', () => {
  const deleted = mergeModel(jsonReading(BASE, [undefined, { ...BASE, price: 1 }, { ...BASE, room: 'Lab' }]));
  const [existence = assert.fail()] = questionsOf(deleted);
  assert.deepEqual(optionsOf(deleted, existence).map(shown), ['"kept" by 1,2', 'deleted by 0']);
  assert.deepEqual(wholeVersion(deleted, 0), { existence: { take: 'sibling', dot: 'ada:1' } });
  assert.deepEqual(countsOf(deleted, wholeVersion(deleted, 0)), {
    questions: 1,
    resolved: 1,
    automatic: 0,
    overruled: 0,
  });
});

test('a start and an end that would cross are one question', () => {
  const base = { from: '2026-02-01', to: '2026-02-09' };
  const read = jsonReading(base, [
    { ...base, from: '2026-02-06' },
    { ...base, to: '2026-02-03' },
  ]);
  const booking = mergeModel(read, [], [{ start: 'from', end: 'to' }]);
  assert.deepEqual(
    questionsOf(booking).map((question) => optionsOf(booking, question).map(shown)),
    [['"2026-02-06" "2026-02-09" by 0', '"2026-02-01" "2026-02-03" by 1', '"2026-02-01" "2026-02-09" by ']],
  );
});
