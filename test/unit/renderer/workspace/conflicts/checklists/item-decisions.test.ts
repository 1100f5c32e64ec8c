/** The questions of a checklist. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { autoMerge } from '../../../../../../main/shared/merge/auto-merge.ts';
import { reasonText } from '../../../../../../renderer/workspace/conflicts/labels.ts';
import {
  readDraft,
  restoreMergeDraft,
  writeDraft,
} from '../../../../../../renderer/workspace/conflicts/model/draft.ts';
import { mergeModel } from '../../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../../../../../renderer/workspace/conflicts/model/outcome.ts';
import { optionsOf, questionsOf } from '../../../../../../renderer/workspace/conflicts/model/questions.ts';
import { isEditable, UNTOUCHED } from '../../../../../../renderer/workspace/conflicts/model/resolution.ts';
import { jsonReading, reading, sibling } from '../support.ts';

const ID = 'field["items","#1"]';
const list = (text: string, done = false, id = 1) => ({ items: [{ id, text, done }] });
const EMPTY = { items: [] };
const SOURCE = '{ "n": 1, "rate": 1.50, "items": [ {"kg": 2.50, "id": 1, "by": "\\u00e9", "text": "Tea"} ] }\n';

function edited(...texts: readonly string[]) {
  const version = (text: string, at: number) => sibling(`a${at}:1`, text, { contentType: 'application/json' });
  return reading(texts.map(version), version(SOURCE, 9));
}

for (const [name, base, versions, asked] of [
  ['removed and ticked', list('Tea'), [EMPTY, list('Tea', true)], /Keep or remove/],
  ['reworded and ticked', list('Tea'), [list('Rice'), list('Tea', true)], /Which version/],
  ['reworded twice', list('Tea'), [list('Rice'), list('Milk')], /Which wording/],
  ['reworded twice and ticked', list('Tea'), [list('Rice'), list('Milk', true)], /Which wording/],
  ['added twice', EMPTY, [list('Tea'), list('Tea', false, 2)], /more than once/],
  ['without an original', undefined, [list('Tea'), list('Tea', true)], /done\?/],
  ['whose original is no checklist', { items: 'Tea' }, [list('Tea'), list('Rice')], /Which wording/],
] as const)
  test(`an item ${name} is one question`, () => {
    const open = questionsOf(mergeModel(jsonReading(base, versions))).filter(({ isAutomatic }) => !isAutomatic);
    assert.deepEqual(
      open.map(({ decisions }) => decisions[0].label),
      ['Tea'],
    );
    assert.match(reasonText(open[0]!) ?? '', asked);
  });

test('Keep both takes a tick and a new wording', () => {
  const model = mergeModel(jsonReading(list('Tea'), [list('Rice'), list('Tea', true)]));
  assert.deepEqual(JSON.parse(computeMergeOutcome(model, { [ID]: { take: 'both' } }).preview), list('Rice', true));
});

test('another member stays whether the tick or the wording is chosen', () => {
  const noted = (text: string, done = false) => ({ items: [{ id: 1, text, done, note: 'cold' }] });
  const model = mergeModel(jsonReading(list('Tea'), [list('Rice'), noted('Tea', true)]));
  assert.deepEqual(
    optionsOf(model, questionsOf(model)[0]!).map(({ choices }): unknown =>
      JSON.parse(computeMergeOutcome(model, choices).preview),
    ),
    [noted('Rice'), noted('Tea', true), noted('Tea')],
  );
});

test('typed results leave all other members as they are written', () => {
  const source = (text: string, n: number): string => SOURCE.replace('Tea', text).replace('1', String(n));
  const { preview } = computeMergeOutcome(mergeModel(edited(source('Rice', 2), source('Milk', 3))), {
    [ID]: { take: 'edit', text: '[4]', done: false },
    'field["n"]': { take: 'edit', text: '4' },
  });
  assert.equal(preview, source('[4]', 4));
});

test('without a question, the window writes the bytes that a member writes', () => {
  const read = edited(SOURCE.replace('"Tea"', '"Rice", "done": true'), SOURCE.replace('Tea', 'Rice').replace('1', '2'));
  assert.equal(computeMergeOutcome(mergeModel(read), {}).preview, autoMerge(read.siblings, read.base)?.value);
});

test('neither a whole checklist nor its content type can be typed', () => {
  const read = jsonReading(list('Tea'), [list('Rice'), list('Milk').items]);
  const siblings = read.siblings.map((one, at) => ({ ...one, contentType: `application/v${at}+json` }));
  assert.deepEqual(mergeModel({ ...read, siblings }).decisions.map(isEditable), [false, false]);
});

test('an item that a draft of release 0.7 holds as JSON opens as text', () => {
  const model = mergeModel(jsonReading(list('Tea'), [EMPTY, list('Tea', true)]));
  for (const text of ['{"id":1,"text":"Rice","done":true}', '"Rice"', 'Rice']) {
    const stored = writeDraft('c0', model, { ...UNTOUCHED, choices: { [ID]: { take: 'edit', text } } });
    const { choices } = restoreMergeDraft(readDraft(stored)!, 'c0', model).resolution;
    assert.deepEqual(JSON.parse(computeMergeOutcome(model, choices).preview), list('Rice', true));
  }
});
