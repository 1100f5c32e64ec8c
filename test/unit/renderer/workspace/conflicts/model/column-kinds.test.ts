/** What a merge offers and shows for each kind of column, and for undeclared fields. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ColumnSpec, DeclaredKind } from '../../../../../../main/contract/index.ts';
import { KIND_NAMES, declaredFields } from '../../../../../../main/shared/fields/column-types.ts';
import { autoMerge } from '../../../../../../main/shared/merge/auto-merge.ts';
import { RANDOM_LETTERS, spellRecordId } from '../../../../../../main/shared/record-id.ts';
import {
  readDraft,
  restoreMergeDraft,
  writeDraft,
} from '../../../../../../renderer/workspace/conflicts/model/draft.ts';
import { bothOf } from '../../../../../../renderer/workspace/conflicts/model/keep-both.ts';
import { mergeModel } from '../../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../../../../../renderer/workspace/conflicts/model/outcome.ts';
import { isEditable, parseEdit, UNTOUCHED } from '../../../../../../renderer/workspace/conflicts/model/resolution.ts';
import { interleave } from '../../../../../../renderer/content/text/interleave.ts';
import { jsonReading } from '../support.ts';

type Values = readonly [base: unknown, one: unknown, other: unknown];

const idOf = (byte: number): string => spellRecordId(new Uint8Array(RANDOM_LETTERS).fill(byte));
const IDS: Values = [idOf(1), idOf(2), idOf(3)];
const FILES: Values = ['[Old](old.pdf)', '[Plan](plan.pdf)', '![Photo](photo.png)'];
const DAYS: Values = ['2027-03-01', '2027-03-02', '2027-03-03'];

/** The values of each kind, and the one combination on offer. */
const CASES: Readonly<Record<DeclaredKind, readonly [Values, unknown?]>> = {
  text: [['Hall', 'Lab', 'Yard'], 'Lab Yard'],
  number: [[29, 31, 33]],
  money: [[29, 31, 33]],
  count: [[29, 31, 33], 35],
  date: [DAYS],
  boolean: [[null, true, false]],
  choice: [['oak', 'steel', 'brass']],
  choices: [
    [['oak'], ['steel'], ['brass']],
    ['steel', 'brass'],
  ],
  person: [['Anna Berg', 'Ben Ito', 'Cleo Diaz']],
  link: [IDS],
  file: [FILES],
  formula: [['a', 'b', 'c']],
};

const readingOf = ([base, ...values]: Values) =>
  jsonReading(
    { f: base },
    values.map((f) => ({ f })),
  );

function modelFor(values: Values, kind?: DeclaredKind) {
  const specs: ColumnSpec[] =
    kind === undefined ? [] : [{ field: 'f', label: 'F', kind, choices: ['oak', 'steel', 'brass'] }];
  const model = mergeModel(readingOf(values), specs);
  return { model, decision: model.decisions[0] ?? assert.fail('expected a difference') };
}

function offers(values: Values, kind?: DeclaredKind): readonly unknown[] {
  const { decision } = modelFor(values, kind);
  const both = bothOf(decision);
  return [decision.sum, both?.is === 'value' ? both.value : undefined].filter((offer) => offer !== undefined);
}

test('only text, several choices and a count can be combined, and never automatically', () => {
  for (const name of KIND_NAMES) {
    const [values, ...offered] = CASES[name];
    assert.deepEqual(offers(values, name), offered, name);
    assert.equal(modelFor(values, name).decision.verdict.state, 'choose', name);
    const { siblings, base } = readingOf(values);
    assert.equal(autoMerge(siblings, base), undefined, name);
  }
});

test('values that do not fit their column, or are empty, are not combined', () => {
  assert.deepEqual(offers(['ask', 'soon', 'later'], 'money'), []);
  assert.deepEqual(offers(['ask', 'soon', 'later'], 'count'), []);
  assert.deepEqual(offers(['oak', 'steel', 'brass'], 'choices'), []);
  assert.deepEqual(offers([1, 2, 3], 'text'), []);
  assert.deepEqual(offers(['Hall', '', 'Lab'], 'text'), []);
});

test('an undeclared field is combined only if it holds words or a list without numbers', () => {
  assert.deepEqual(offers(CASES.text[0]), ['Lab Yard']);
  assert.deepEqual(offers([['oak'], ['steel'], ['brass']]), [['steel', 'brass']]);
  assert.deepEqual(offers([['oak'], ['steel'], ['brass', 'steel']]), []);
  const single: readonly Values[] = [
    [29, 31, 33],
    ['29,00 €', '31,00 €', '33,00 €'],
    ['2027-03-01T08:00', '2027-03-01T09:00', '2027-03-01T10:00:00Z'],
    ['1.3.2027', '2.3.2027', '3.3.2027'],
    ['soon', 'later', '2027-03-03'],
    [
      [0, 0],
      [52.5, 13.4],
      [48.1, 11.6],
    ],
    DAYS,
    IDS,
    FILES,
  ];
  for (const values of single) assert.deepEqual(offers(values), [], JSON.stringify(values));
});

test('two people who set the same price agree, but the same number or count is a question', () => {
  const stateOf = (kind: DeclaredKind) => {
    const [[base, value]] = CASES[kind];
    const read = jsonReading({ f: base }, [{ f: value }, { f: value, other: 1 }]);
    return mergeModel(read, [{ field: 'f', label: 'F', kind }]).decisions[0]?.verdict.state;
  };
  assert.deepEqual((['money', 'number', 'count'] as const).map(stateOf), ['auto', 'choose', 'choose']);
});

test('a typed result is read as a cell of its column is', () => {
  const typed = (kind: DeclaredKind, text: string): unknown => {
    const cell = parseEdit(modelFor(CASES[kind][0], kind).decision, text);
    return cell?.is === 'value' ? cell.value : undefined;
  };
  assert.deepEqual(typed('choices', 'oak, Brass'), ['oak', 'brass']);
  assert.equal(typed('boolean', 'yes'), true);
  assert.equal(typed('date', '25.3.2027'), '2027-03-25');
  assert.deepEqual(
    [typed('choice', 'steel brass'), typed('date', 'soon'), typed('money', '"x"')],
    [undefined, undefined, undefined],
  );
  assert.deepEqual(
    (['link', 'file'] as const).map((kind) => isEditable(modelFor(CASES[kind][0], kind).decision)),
    [true, true],
  );
});

test('two open forms interleave a sentence, but not a choice that reads like one', () => {
  const recordOf = (verb: string, source: string): string => JSON.stringify({ f: `${verb} parts from the ${source}` });
  const [common, mine, theirs] = [recordOf('Await', 'maker'), recordOf('Order', 'maker'), recordOf('Await', 'dealer')];
  const joined = (kind: DeclaredKind): string | undefined =>
    interleave({
      common,
      mine,
      theirs,
      contentType: 'application/json',
      declared: declaredFields([{ field: 'f', label: 'F', kind }]),
    })?.text;
  assert.equal(joined('text'), recordOf('Order', 'dealer'));
  assert.equal(joined('choice'), undefined);
});

test('a draft loses a "keep both" that its column does not offer', () => {
  const [[values], choices] = [CASES.choice, { 'field["f"]': { take: 'both' } } as const];
  const draft = readDraft(writeDraft('c0', modelFor(values).model, { ...UNTOUCHED, choices })) ?? assert.fail();
  const { model } = modelFor(values, 'choice');
  assert.deepEqual(restoreMergeDraft(draft, 'c0', model), { resolution: UNTOUCHED, lost: 1 });
  assert.equal(computeMergeOutcome(model, choices).ready, false);
});
