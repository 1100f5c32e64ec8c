/** Tests the questions about single cells of a CSV row. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { ConflictRow } from '../../../../../main/contract/index.ts';
import { textIn } from '../../../../../main/shared/merge/text-merge.ts';
import { writerShort } from '../../../../../renderer/client/writer.ts';
import { sumEquationText } from '../../../../../renderer/workspace/conflicts/labels.ts';
import { planMerge } from '../../../../../renderer/workspace/conflicts/list/bulk-plan.ts';
import { Credits } from '../../../../../renderer/workspace/conflicts/model/credits.ts';
import { inDisplayOrder } from '../../../../../renderer/workspace/conflicts/model/display-order.ts';
import { readDraft, restoreMergeDraft, writeDraft } from '../../../../../renderer/workspace/conflicts/model/draft.ts';
import {
  mergeModel,
  passagesOf,
  type MergeModel,
} from '../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../../../../renderer/workspace/conflicts/model/outcome.ts';
import {
  answersFrom,
  optionsOf,
  questionsOf,
  wholeVersion,
} from '../../../../../renderer/workspace/conflicts/model/questions.ts';
import { UNTOUCHED, type Choice, type Choices } from '../../../../../renderer/workspace/conflicts/model/resolution.ts';
import { reading, sibling, textReading } from './support.ts';

const file = (row: string): string => `Item;Price;Stock;Place\r\n${row}\r\nBell;4,20;3;"C"\r\n`;
const read = (base: string, ...versions: string[]) => textReading(file(base), versions.map(file), 'text/csv');
const modelOf = (base: string, ...versions: string[]) => mergeModel(read(base, ...versions));
const askedIn = (model: MergeModel) => questionsOf(model).filter(({ isAutomatic }) => !isAutomatic);
const labelsIn = (model: MergeModel) => askedIn(model).map(({ decisions }) => decisions[0].label);

/** The saved file, with one answer for each question. */
function saved(model: MergeModel, ...answers: Choice[]): string {
  const questions = askedIn(model);
  assert.equal(questions.length, answers.length);
  const outcome = computeMergeOutcome(model, Object.fromEntries(questions.map(({ id }, at) => [id, answers[at]!])));
  assert.ok(outcome.ready);
  return outcome.preview;
}

const from = (model: MergeModel, column: number): Choice => ({
  take: 'sibling',
  dot: model.columns[column]!.authors[0].dot,
});
const SUM = { take: 'sum' } as const;
const SADDLE = ['"Saddle";31,00;10;A', 'Saddle;33,00;9;A', 'Saddle;35,00;10;"B; top"'] as const;

test('a disputed price keeps one person’s stock and the other’s place', () => {
  const model = modelOf(...SADDLE);
  assert.deepEqual(labelsIn(model), ['Saddle › Price']);
  assert.equal(askedIn(model)[0]!.decisions[0].sum, undefined);
  assert.deepEqual(
    optionsOf(model, askedIn(model)[0]!).map(({ choices }) => computeMergeOutcome(model, choices).preview),
    ['33,00', '35,00', '31,00'].map((price) => file(`"Saddle";${price};9;"B; top"`)),
  );
});

test('each disputed cell of three versions has its own answer', () => {
  const model = modelOf('Tube;6,50;10;A', 'Tube;6,90;9;A', 'Tube;7,00;9;A', 'Tube;6,50;7;');
  assert.deepEqual(labelsIn(model), ['Tube › Price', 'Tube › Stock']);
  assert.equal(saved(model, from(model, 1), SUM), file('Tube;7,00;5;'));
  assert.equal(sumEquationText(askedIn(model)[1]!.decisions[0]), '10 − 1 − 1 − 3 = 5');
});

for (const [before, one, other, sum] of [
  ['10', '9', '9', '8'],
  ['10', '9', '9,0', '8'],
  ['2,5', '2', '2', '1,5'],
  ['10', '9,5', '9,25', '8,75'],
  ['0,30', '0,20', '0,20', '0,10'],
  ['1.200', '1.199', '1.198', '1.197'],
  ['1.000', '999', '999', '998'],
  ['990', '1.000', '1.000', '1.010'],
  [' 10', ' 9', ' 9', ' 8'],
])
  test(`${before} changed to ${one} and ${other} offers ${sum}`, () => {
    const model = modelOf(`Tube;6,50;${before};A`, `Tube;6,50;${one};B`, `Tube;6,50;${other};A`);
    assert.equal(saved(model, SUM), file(`Tube;6,50;${sum};B`));
  });

test('two equal files ask whether both took one', () => {
  const model = modelOf('Tube;6,50;10;A', 'Tube;6,50;9;A', 'Tube;6,50;9;A');
  assert.equal(saved(model, SUM), file('Tube;6,50;8;A'));
  assert.equal(saved(model, from(model, 0)), file('Tube;6,50;9;A'));
});

test('one version answers a hundred equal corrections at once', () => {
  const rows = (stock: number) => Array.from({ length: 100 }, (_, at) => `Tube ${at};6,50;${stock};A`).join('\r\n');
  const model = modelOf(rows(10), rows(9), rows(9));
  assert.equal(askedIn(model).length, 100);
  const outcome = computeMergeOutcome(model, answersFrom(model, {}, 0));
  assert.deepEqual([outcome.ready, outcome.preview], [true, file(rows(9))]);
});

test('a sum is saved in the chosen format', () => {
  const model = mergeModel(textReading('k,n\na,2.5\n', ['k;n\na;2,25\n', 'k;n\na;2\n'], 'text/csv'));
  assert.equal(saved(model, SUM), 'k;n\na;1,75\n');
});

test('a sum is not offered if the decimal mark would be a guess', () => {
  const model = mergeModel(textReading('k;n\na;1.000\n', ['k;n\na;999\n', 'k;n\na;998\n'], 'text/csv'));
  assert.equal(askedIn(model)[0]!.decisions[0].sum, undefined);
});

for (const [before, after] of [
  ['1', '0'],
  ['007', '008'],
  ['10 boxes', '9 boxes'],
  ['10 PCS', '9 PCS'],
])
  test(`${before} changed to ${after} twice is a question without a sum`, () => {
    const model = modelOf(`Tube;6,50;${before};A`, `Tube;6,50;${after};B`, `Tube;6,50;${after};A`);
    assert.deepEqual(labelsIn(model), ['Tube › Stock']);
    assert.equal(askedIn(model)[0]!.decisions[0].sum, undefined);
  });

for (const [before, after] of [
  ['6,50 €', '6,90 €'],
  ['19%', '7%'],
  ['25.03.2026', '26.03.2026'],
  ['free', 'on request'],
])
  test(`${before} corrected to ${after} twice is no question`, () => {
    const row = (price: string, stock = '10') => `Tube;${price};${stock};A;x`;
    assert.equal(saved(modelOf(row(before!), row(after!), row(after!, '9'))), file(row(after!, '9')));
    assert.equal(saved(modelOf(row(before!), row(after!), `${row(after!)}\r\nx`)), file(`${row(after!)}\r\nx`));
  });

test('a typed cell is quoted where it must be, or was', () => {
  const model = modelOf('Tube;6,50;10;A', 'Tube;6,50;9;B', 'Tube;6,50;10;C');
  const typed = (text: string) => ({ take: 'edit', text }) as const;
  assert.equal(saved(model, typed('B; 19"')), file('Tube;6,50;9;"B; 19"""'));
  assert.equal(saved(model, typed('')), file('Tube;6,50;9;'));
  assert.equal(saved(model, typed('007')), file('Tube;6,50;9;007'));
  assert.equal(saved(modelOf('T;1;1;"A"', 'T;1;1;"B"', 'T;1;1;"C"'), typed('D')), file('T;1;1;"D"'));
});

test('a row that may be another item is still chosen whole', () => {
  assert.deepEqual(labelsIn(modelOf('Tube;6,50;10;A', 'Pump;18,00;10;A', 'Tube;6,90;10;B')), ['Row 2']);
  assert.deepEqual(labelsIn(modelOf('Tub;6,50;10;A', 'Tube;6,80;10;A', 'Tube;6,90;10;B')), ['Tub › Price']);
});

test('a draft keeps its answer about a cell until that cell changes', () => {
  const model = modelOf(...SADDLE);
  const restored = (choices: Choices, after: MergeModel) =>
    restoreMergeDraft(readDraft(writeDraft('c0', model, { ...UNTOUCHED, choices }))!, 'c1', after);
  const choices = { [askedIn(model)[0]!.id]: from(model, 1) };
  const widened = modelOf(...SADDLE, 'Lock;9,00;1;A\r\nSaddle;31,00;10;C');
  assert.deepEqual(restored(choices, widened).resolution.choices, choices);
  assert.equal(restored(choices, modelOf(...SADDLE, 'Saddle;36,00;10;A')).lost, 1);
});

test('a draft about the whole row answers no cell, and keeps its typed text', () => {
  const model = modelOf(...SADDLE);
  const rows = passagesOf(model).flatMap((passage) => (passage.is === 'decision' ? [passage.decision] : []));
  const restored = (choice: Choice) => {
    const draft = writeDraft('c0', { ...model, decisions: rows }, { ...UNTOUCHED, choices: { 'rows[1,0]': choice } });
    return restoreMergeDraft(readDraft(draft)!, 'c0', model);
  };
  assert.deepEqual([restored(from(model, 0)).resolution.choices, restored(from(model, 0)).lost], [{}, 1]);
  assert.deepEqual(restored({ take: 'edit', text: 'Saddle;34' }).resolution.unplaced, [
    { label: 'Row 2', text: 'Saddle;34' },
  ]);
});

test('a bulk merge discards only the disputed cell, and skips equal takings', () => {
  const planned = (base: string, ...versions: string[]) => {
    const conflict = { ...read(base, ...versions), specs: [], periods: [] };
    const model = mergeModel(conflict);
    const row = { bucket: 'b', key: 'k' } as ConflictRow;
    const person = writerShort(model.columns[0]!.authors[0]);
    return planMerge({ row, read: conflict, model, authors: [], questions: askedIn(model) }, person);
  };
  const plan = planned(...SADDLE);
  assert.ok(typeof plan === 'object');
  assert.equal(plan.write.merge?.value, file('"Saddle";33,00;9;"B; top"'));
  assert.deepEqual(
    plan.changes.flatMap(({ discarded }) => discarded.map(({ cell }) => textIn(cell))),
    ['35,00'],
  );
  assert.equal(planned('Tube;6,50;10;A', 'Tube;6,90;9;A', 'Tube;7,00;9;A'), 'open-questions');
});

test('each cell is credited to the person who changed it', () => {
  const version = (name: string, row: string, ...parents: string[]) =>
    sibling(`${name}:1`, file(row), { contentType: 'text/csv', parents });
  const base = version('root', 'Tube;6,50;10;A');
  const ben = version('ben', 'Tube;7;10;A', 'root:1');
  const siblings = [version('ada', 'Tube;6,90;10;B', 'root:1'), version('cleo', 'Tube;7;9;A', 'ben:1')];
  const conflict = { ...reading(siblings, base), specs: [], periods: [], history: [...siblings, ben, base] };
  const self = siblings[1]!.writtenBy;
  const model = inDisplayOrder(mergeModel(conflict), self);
  const credits = new Credits(model, conflict, self);
  assert.deepEqual(
    model.decisions.slice(0, 2).map((decision) => credits.of([0], [decision]).map(({ authors }) => authors[0]?.dot)),
    [['ben:1'], ['cleo:1']],
  );
});

test('whatever is chosen, every other cell keeps its bytes or its only change', async () => {
  const cell = fc.constantFrom('', 'red', '"red; blue"', '"two\r\nlines"', '"19"""', '10', '9', '2,50', '007');
  const cells = <T>(one: fc.Arbitrary<T>) => fc.array(one, { minLength: 3, maxLength: 3 });
  const edits = fc.array(cells(fc.option(cell, { freq: 2 })), { minLength: 2, maxLength: 3 });
  const rowOf = (values: readonly string[]): string => ['"Tube"', ...values].join(';');
  await fc.assert(
    fc.property(cells(cell), edits, cells(fc.nat(11)), (base, people, picks) => {
      const versions = people.map((own) => own.map((text, at) => text ?? base[at]!));
      const changes = base.map((text, at) => new Set(versions.map((own) => own[at]!).filter((one) => one !== text)));
      fc.pre(changes.some(({ size }) => size > 1));
      const model = modelOf(rowOf(base), ...versions.map(rowOf));
      const expected = changes.map(([only], at) => only ?? base[at]!);
      const answers = askedIn(model).map(({ decisions: [{ label }] }, at): Choice => {
        const column = ['Tube › Price', 'Tube › Stock', 'Tube › Place'].indexOf(label);
        assert.ok(versions.filter((own) => own[column] !== base[column]).length > 1);
        const person = picks[at]! % versions.length;
        expected[column] = versions[person]![column]!;
        const version = model.columns.findIndex(({ value }) => value === file(rowOf(versions[person]!)));
        return from(model, version);
      });
      assert.equal(saved(model, ...answers), file(rowOf(expected)));
      for (const [column, { value }] of model.columns.entries())
        assert.equal(computeMergeOutcome(model, wholeVersion(model, column)).preview, value);
    }),
    { seed: 20_270_108, numRuns: 200 },
  );
});
