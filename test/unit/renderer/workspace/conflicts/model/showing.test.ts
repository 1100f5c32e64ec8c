/** The details that help the user distinguish versions. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RANDOM_LETTERS, spellRecordId } from '../../../../../../main/shared/record-id.ts';
import { variantDetail, variantView } from '../../../../../../renderer/workspace/conflicts/values/decision-view.ts';
import { clockEvidence } from '../../../../../../renderer/workspace/conflicts/model/clock-evidence.ts';
import { columnNames } from '../../../../../../renderer/workspace/conflicts/model/column-names.ts';
import { mergeModel } from '../../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import { optionsOf, questionsOf } from '../../../../../../renderer/workspace/conflicts/model/questions.ts';
import { clockOffsetText } from '../../../../../../renderer/workspace/conflicts/labels.ts';
import type { Merge } from '../../../../../../renderer/workspace/conflicts/merge.svelte.ts';
import {
  mergeKeys,
  DigitReader,
  type MergeNavigation,
} from '../../../../../../renderer/workspace/conflicts/merge-keys.ts';
import { counts, jsonReading } from '../support.ts';

const author = (at: string) => ({ dot: 'a:1', memberId: 'a', device: 'Desk', person: 'Ada', at });
const NOON = '2026-11-20T12:00:00.000Z';
const nowMs = Date.parse(NOON);

test('only impossible timestamps mark a clock as wrong', () => {
  assert.equal(clockEvidence(author('2020-01-01T00:00:00Z'), undefined, nowMs), undefined);
  assert.equal(clockEvidence(author('2026-11-20T12:00:04Z'), undefined, nowMs), undefined);
  assert.deepEqual(clockEvidence(author('2026-11-20T12:01:00Z'), undefined, nowMs), { kind: 'ahead', byMs: 60_000 });
  assert.deepEqual(clockEvidence(author('2026-11-20T11:00:00Z'), author('2026-11-20T11:10:00Z'), nowMs), {
    kind: 'before-base',
    byMs: 600_000,
  });
  assert.equal(clockEvidence(author('not a time'), author(NOON), nowMs), undefined);
});

test('only large clock offsets are described', () => {
  const words = (clockOffsetMs: number | null): string | undefined => clockOffsetText({ clockOffsetMs });
  for (const text of [words(null), words(900), words(-4_000), clockOffsetText(undefined)])
    assert.equal(text, undefined);
  assert.deepEqual([words(180_000), words(-7_200_000)], ['clock currently 3 min ahead', 'clock currently 2 h behind']);
  assert.ok(words(-6_000));
});

const NO_LINKS = { get: () => undefined, titleOf: () => '', columnsOf: () => [] };

test('linked rows with one title are told apart without their keys', () => {
  const ids = [0, 1, 2].map((at) => spellRecordId(new Uint8Array(RANDOM_LETTERS).fill(at)));
  const records = ['Bonn', 'Ulm', 'Ulm'].map((town, at) => ({
    bucket: 'b',
    key: `Miller ~00000000000${at}`,
    values: { town },
  }));
  const links = {
    get: (id: string) => records[ids.indexOf(id)],
    titleOf: () => 'Miller',
    columnsOf: () => [{ field: 'town', label: 'Town', kind: 'text' } as const],
  };
  const reading = jsonReading({ s: ids[0]! }, [{ s: ids[1]! }, { s: ids[2]! }]);
  const decision = mergeModel(reading, [{ field: 's', label: 'Supplier', kind: 'link' }]).decisions[0]!;
  assert.deepEqual(
    ids.map((id) => variantDetail(id, decision, links)),
    ['Town: Bonn', 'Town: Ulm · 1 of 2', 'Town: Ulm · 2 of 2'],
  );
});

test('prices that look the same get their exact amounts', () => {
  const price = { field: 'p', label: 'Price', kind: 'money' } as const;
  const decision = mergeModel(jsonReading({ p: 1 }, [{ p: 1.501 }, { p: 1.502 }]), [price]).decisions[0]!;
  assert.deepEqual(
    [1, 1.501, 1.502].map((value) => variantDetail(value, decision, NO_LINKS)),
    [undefined, '1.501', '1.502'],
  );
});

test('two names of one choice are no question', () => {
  const formerChoices = [{ name: 'Dnoe', choice: 'Done' }];
  const state = { field: 's', label: 'State', kind: 'choice', choices: ['Open', 'Done'], formerChoices } as const;
  const { decisions } = mergeModel(jsonReading({ s: 'Open' }, [{ s: 'Dnoe', n: 1 }, { s: 'Done' }]), [state]);
  assert.equal(decisions[0]?.verdict.state, 'auto');
});

test('items of a checklist are named by their text', () => {
  const [a, b, c] = ['Milk', 'Tea', 'Rice'].map((text, id) => ({ id, text, done: false }));
  const { decisions } = mergeModel(jsonReading({ items: [a, b] }, [{ items: [b, a] }, { items: [a, b, c] }]));
  assert.equal(variantView([1, 0], decisions[0]!, NO_LINKS).text, 'Tea → Milk');
  assert.deepEqual([decisions[1]!.label, variantView(c!, decisions[1]!, NO_LINKS).text], ['Rice', '☐ Rice']);
});

test('an order shows only the items that differ, even beside a removal', () => {
  const list = (ids: string) => ids.split('').map((id) => ({ id, text: id }));
  const { decisions } = mergeModel(jsonReading(list('abcde'), [list('bdce'), list('abedc')]));
  assert.equal(variantView(['b', 'd', 'c', 'e'], decisions[0]!, NO_LINKS).text, '… → d → c → e');
});

test('a negative sum is not offered if no version is negative', () => {
  const [less, more] = [
    [5, 7],
    [13, 14],
  ].map(
    (amounts) =>
      mergeModel(
        jsonReading(
          { n: 15 },
          amounts.map((n) => ({ n })),
        ),
        counts('n'),
      ).decisions[0]?.sum,
  );
  assert.deepEqual([less, more], [undefined, 12]);
});

test('equal cells form one option, and unchanged cells join the original', () => {
  const model = mergeModel(jsonReading({ n: 4 }, [{ n: 5 }, { n: 4, m: 1 }, { n: 5, m: 2 }, { n: 7 }]));
  const options = optionsOf(model, questionsOf(model)[0] ?? assert.fail());
  assert.deepEqual(
    options.map(({ cells: [cell], columns, isOriginal }) => [cell?.is === 'value' && cell.value, columns, isOriginal]),
    [
      [5, [0, 2], false],
      [7, [3], false],
      [4, [1], true],
    ],
  );
});

test('two digits choose one of many versions', () => {
  const numbers = new DigitReader();
  assert.deepEqual([numbers.read(1, 0, 25), numbers.read(2, 500, 25), numbers.read(3, 600, 25)], [1, 12, 3]);
  assert.deepEqual([numbers.read(1, 5_000, 25), numbers.read(2, 6_000, 25)], [1, 2]);
  assert.deepEqual([numbers.read(2, 9_000, 25), numbers.read(7, 9_100, 25)], [2, 7]);
  assert.deepEqual([numbers.read(1, 20_000, 5), numbers.read(0, 20_100, 5)], [1, 0]);
  assert.deepEqual(
    [numbers.read(1, 30_000, 2), numbers.read(2, 30_100, 25)],
    [1, 2],
    'the next conflict must reset the typed digits',
  );
});

test('after a save, n goes on to the next record', () => {
  const asked: string[] = [];
  const moves: MergeNavigation = {
    leave: () => undefined,
    next: (step) => asked.push(`record ${step}`),
    focus: (id) => asked.push(id),
    focusSave: () => undefined,
    root: () => undefined,
    isCovered: () => false,
  };
  const press = (phase: Merge['phase']): void => {
    const merge = {
      phase,
      focused: null,
      questions: [{ id: 'room' }],
      automatic: [],
      isOpen: () => true,
    } as unknown as Merge;
    mergeKeys(
      merge,
      moves,
    )({ key: 'n', code: 'KeyN', target: null, preventDefault: () => undefined } as unknown as KeyboardEvent);
  };
  Object.assign(globalThis, { HTMLElement: class {} });
  press('merging');
  press('saved');
  assert.deepEqual(asked, ['room', 'record 1']);
});

test('versions are named after their authors, also on the author’s device', () => {
  const { columns } = mergeModel(jsonReading({ n: 1 }, [{ n: 2 }, { n: 3 }, { n: 4 }]));
  assert.deepEqual(columnNames(columns, 'id-bo'), ['ada', 'bo (you)', 'cy']);
  const twice = mergeModel(jsonReading({ n: 1 }, [{ n: 'x' }, { n: 'x' }, { n: 4 }]));
  assert.deepEqual(columnNames(twice.columns, 'id-bo'), ['ada and bo (you)', 'cy']);
  assert.deepEqual(columnNames(twice.columns, ''), ['ada and bo', 'cy']);
});

test('versions of one author get letters by their time, in any display order', () => {
  const [first, second] = mergeModel(jsonReading({ n: 1 }, [{ n: 2 }, { n: 3 }])).columns;
  assert.ok(first !== undefined && second !== undefined);
  const early = { ...first, authors: [author(NOON)] } as const;
  const late = { ...first, authors: [{ ...author('2026-11-20T13:00:00.000Z'), dot: 'a:0' }] } as const;
  assert.deepEqual(columnNames([late, second, early], 'id-bo'), ['Ada, version B', 'bo (you)', 'Ada, version A']);
  assert.deepEqual(columnNames([early, late, second], 'a'), ['Ada (you), version A', 'Ada (you), version B', 'bo']);
  const many = Array.from({ length: 28 }, (_, at) => ({ ...first, authors: [author(`${100 + at}`)] }) as const);
  assert.deepEqual(columnNames(many, '').slice(25), ['Ada, version Z', 'Ada, version AA', 'Ada, version AB']);
});
