/** Two people's unsaved edits of a form are shown to both as their merged saves will be. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { ChecklistItem } from '../../../../../renderer/content/forms/checklist.ts';
import {
  appendItems,
  insertItems,
  removeItem,
  setItemDone,
  setItemText,
} from '../../../../../renderer/content/forms/checklist-edits.ts';
import { offsetOf, placeAt } from '../../../../../renderer/content/forms/places.ts';
import { addField, removeField, setField, type RecordField } from '../../../../../main/shared/fields/record.ts';
import { shapeOf } from '../../../../../renderer/content/forms/shape.ts';
import { remoteValuesOf, formMarks, type FormMarks } from '../../../../../renderer/content/text/form-marks.ts';
import { interleave } from '../../../../../renderer/content/text/interleave.ts';
import { mergeEditorText } from '../../../../../renderer/content/text/merge-text.ts';

const SEED = { seed: 20_261_221 };
const LIST =
  '{"items":[{"id":"a","text":"Milk","done":false},{"id":"b","text":"Bread","done":false},{"id":"c","text":"Eggs","done":true}],"shop":"Corner"}';
const RECORD = '{"room":"4","seats":12,"beamer":true,"since":"2026-01-05"}';

const itemsOf = (text: string): readonly ChecklistItem[] => {
  const shape = shapeOf(text);
  return shape.form === 'checklist' ? shape.items : [];
};
const fieldsOf = (text: string): readonly RecordField[] => {
  const shape = shapeOf(text);
  return shape.form === 'none' ? [] : shape.fields;
};
const marksFor = (saved: string, mine: string, theirs: string): FormMarks =>
  formMarks(saved, mine, [{ member: 'ben', text: theirs, cursor: null }]);

/** The items on the screen, in their order. */
function shownItems(mine: string, { items, added }: FormMarks): readonly string[] {
  const behind = (key: string | null): readonly string[] =>
    added.filter(({ after }) => after === key).map(({ item }) => `${item.key} ${item.text} ${item.done}`);
  return [
    ...behind(null),
    ...itemsOf(mine).flatMap((item) => {
      const mark = items.get(item.key);
      return [
        ...(mark?.isRemoved ? [] : [`${item.key} ${mark?.text ?? item.text} ${mark?.done ?? item.done}`]),
        ...behind(item.key),
      ];
    }),
  ];
}

function shownFields(mine: string, { fields }: FormMarks): readonly string[] {
  const own = fieldsOf(mine);
  const added = [...fields].flatMap(([name, { field }]) =>
    field === undefined || own.some((one) => one.name === name) ? [] : [field],
  );
  return [...own.filter(({ name }) => !fields.get(name)?.isRemoved), ...added]
    .map(({ name, written }) => `${name} ${fields.get(name)?.field?.written ?? written}`)
    .sort();
}

const words = fc.constantFrom('Tea', 'Rye', 'Salt "fine"', '');
const key = fc.constantFrom('"a"', '"b"', '"c"');
const listEdit = (id: string): fc.Arbitrary<(text: string) => string> =>
  fc.oneof(
    fc.tuple(key, words).map(
      ([at, text]) =>
        (source: string) =>
          setItemText(source, at, text),
    ),
    fc.tuple(key, fc.boolean()).map(
      ([at, done]) =>
        (source: string) =>
          setItemDone(source, at, done),
    ),
    key.map((at) => (source: string) => removeItem(source, at)),
    fc.tuple(fc.option(key), words).map(
      ([after, text]) =>
        (source: string) =>
          itemsOf(source).some((item) => item.key === JSON.stringify(id))
            ? source
            : insertItems(source, after, [{ id, text, done: false }]),
    ),
  );
const name = fc.constantFrom('room', 'seats', 'beamer', 'since');
const recordEdit = (added: string): fc.Arbitrary<(text: string) => string> =>
  fc.oneof(
    fc.tuple(name, fc.constantFrom('"5"', '7', 'false', '"2026-02-01"')).map(
      ([at, written]) =>
        (source: string) =>
          setField(source, at, written),
    ),
    name.map((at) => (source: string) => removeField(source, at)),
    fc.constant((source: string) => addField(source, added, '"new"')),
  );
const all = (edits: readonly ((text: string) => string)[], text: string): string =>
  edits.reduce((now, edit) => edit(now), text);

test('both see a checklist as their merged saves will make it', async () => {
  let compared = 0;
  await fc.assert(
    fc.property(
      fc.array(listEdit('x'), { maxLength: 4 }),
      fc.array(listEdit('y'), { maxLength: 4 }),
      (mine, theirs) => {
        const [ours, others] = [all(mine, LIST), all(theirs, LIST)];
        const joined = mergeEditorText({ common: LIST, mine: ours, theirs: others, contentType: 'application/json' });
        // Skip conflicts, which need a person, and lists without items, which are no checklists.
        if (joined === undefined || itemsOf(ours).length === 0 || itemsOf(others).length === 0) return;
        const saved = itemsOf(joined)
          .map((item) => `${item.key} ${item.text} ${item.done}`)
          .sort();
        assert.deepEqual([...shownItems(ours, marksFor(LIST, ours, others))].sort(), saved);
        assert.deepEqual([...shownItems(others, marksFor(LIST, others, ours))].sort(), saved);
        compared += 1;
      },
    ),
    { ...SEED, numRuns: 400 },
  );
  assert.ok(compared > 100, `only ${compared} pairs were checked`);
});

test('both see a record as their merged saves will make it', async () => {
  let compared = 0;
  await fc.assert(
    fc.property(
      fc.array(recordEdit('x'), { maxLength: 3 }),
      fc.array(recordEdit('y'), { maxLength: 3 }),
      (mine, theirs) => {
        const [ours, others] = [all(mine, RECORD), all(theirs, RECORD)];
        const joined = mergeEditorText({ common: RECORD, mine: ours, theirs: others, contentType: 'application/json' });
        if (joined === undefined) return;
        const saved = fieldsOf(joined)
          .map((field) => `${field.name} ${field.written}`)
          .sort();
        assert.deepEqual(shownFields(ours, marksFor(RECORD, ours, others)), saved);
        assert.deepEqual(shownFields(others, marksFor(RECORD, others, ours)), saved);
        compared += 1;
      },
    ),
    { ...SEED, numRuns: 400 },
  );
  assert.ok(compared > 100, `only ${compared} pairs were checked`);
});

test('a conflicting remote value is shown beside the local one', () => {
  const [mine, theirs] = [setItemText(LIST, '"a"', 'Milk, 2 l'), setItemText(LIST, '"a"', 'Oat milk')];
  const mark = marksFor(LIST, mine, theirs).items.get('"a"');
  assert.equal(mark?.text, undefined);
  assert.deepEqual(mark?.beside, [{ member: 'ben', text: 'Oat milk' }]);
  const untouched = marksFor(LIST, LIST, theirs).items.get('"a"');
  assert.equal(untouched?.text, 'Oat milk');
  assert.deepEqual(remoteValuesOf(untouched, untouched?.text, false), []);
  assert.deepEqual(
    remoteValuesOf(untouched, untouched?.text, true),
    [{ member: 'ben', text: 'Oat milk' }],
    'a focused field must show the remote value separately',
  );
});

test('two windows of one member are shown as one line', () => {
  const [mine, ...theirs] = ['Milk, 2 l', 'Oat milk', 'Oat milk, 1 l'].map((text) => setItemText(LIST, '"a"', text));
  const others = theirs.map((text) => ({ member: 'ben', text, cursor: null }));
  const mark = formMarks(LIST, mine ?? LIST, others).items.get('"a"');
  assert.deepEqual(remoteValuesOf(mark, mark?.text, true), [{ member: 'ben', text: 'Oat milk, 1 l' }]);
  const untouched = formMarks(LIST, LIST, others).items.get('"a"');
  assert.deepEqual(remoteValuesOf(untouched, untouched?.text, true), [{ member: 'ben', text: 'Oat milk, 1 l' }]);
});

const wovenField = (before: string, mine: string, theirs: string): string | undefined => {
  const [common, ...sides] = [before, mine, theirs].map((note) => JSON.stringify({ note }));
  const text = interleave({
    common: common ?? '',
    mine: sides[0] ?? '',
    theirs: sides[1] ?? '',
    contentType: 'application/json',
  })?.text;
  return text === undefined ? undefined : fieldsOf(text)[0]?.text;
};

test('two people change a sentence in a form, and both stay', () => {
  const before = 'Bring bread for all who come';
  assert.equal(
    wovenField(before, 'Bring rye bread for all who come', `${before} early`),
    'Bring rye bread for all who come early',
  );
  assert.equal(
    wovenField(before, `${before} early`, `${before} late`),
    undefined,
    'insertions at one position must conflict',
  );
  assert.equal(
    wovenField(`Ann Smith ${before}`, `Bob Smith ${before}`, `Ann Jones ${before}`),
    undefined,
    'edits of adjacent words must conflict',
  );
});

test('two edits of one short value are a conflict', () => {
  const pairs = [
    ['Shelf 2', 'Shelf 21', 'Shelf 23'],
    ['KD-55', 'KD-551', 'KD-553'],
    ['Ann', 'Anna', 'Anne'],
    ['5 kg', '15 kg', '25 kg'],
    ['Ann Smith', 'Bob Smith', 'Ann Jones'],
    ['14', '114', '24'],
    ['Main Street 5, 12345 Berlin', 'Main Street 7, 12345 Berlin', 'Main Street 5, 12345 Bern'],
  ] as const;
  for (const [before, mine, theirs] of pairs) assert.equal(wovenField(before, mine, theirs), undefined, before);
});

// @tier ci, portable
test('an interleaved field contains no invented word', async () => {
  const word = fc.constantFrom('Ann', 'five', '5', '55', 'kg', 'for', 'Monday', 'KD-5');
  const edit = fc.record({ at: fc.nat(60), cut: fc.nat(4), insert: fc.constantFrom('1', 'a', ' two', ' ', '') });
  const edited = (
    text: string,
    { at, cut, insert }: { readonly at: number; readonly cut: number; readonly insert: string },
  ): string => text.slice(0, at) + insert + text.slice(at + cut);
  const wordsIn = (text: string): readonly string[] => text.split(/\s+/);
  let joined = 0;
  await fc.assert(
    fc.property(fc.array(word, { minLength: 1, maxLength: 12 }), edit, edit, (words, one, two) => {
      const before = words.join(' ');
      const [mine, theirs] = [edited(before, one), edited(before, two)];
      const both = wovenField(before, mine, theirs);
      if (both === undefined || [before, mine, theirs].includes(both)) return;
      joined += 1;
      const written = new Set([...wordsIn(mine), ...wordsIn(theirs)]);
      assert.deepEqual(
        wordsIn(both).filter((each) => !written.has(each)),
        [],
        `merging ${mine} and ${theirs} invented a word: ${both}`,
      );
      assert.equal(wovenField(before, theirs, mine), both, 'the merge must be commutative');
    }),
    { ...SEED, numRuns: 1_000 },
  );
  assert.ok(joined > 50, `only ${joined} pairs were checked`);
});

test('a short plain-text value is not interleaved like a note', () => {
  const join = (contentType: string, common: string): string | undefined =>
    interleave({ common, mine: `${common} 1`, theirs: `${common} 3`, contentType })?.text;
  assert.equal(join('text/plain', '4711'), undefined);
  assert.equal(join('text/csv', 'name,shelf\nlamp,2'), undefined);
  assert.equal(join('text/markdown', '# Rounds\n\nMon:'), '# Rounds\n\nMon: 1 3');
});

test('a cursor maps between a form and its source', () => {
  const quoted = setItemText(LIST, '"b"', 'The "best"\nbread');
  for (const [source, place] of [
    [quoted, { item: '"b"' }],
    [quoted, { field: 'shop' }],
    [RECORD, { field: 'seats' }],
    [RECORD, { field: 'since' }],
  ] as const) {
    for (let caret = 0; caret <= 12; caret += 1)
      assert.deepEqual(placeAt(source, offsetOf(source, place, caret) ?? -1), place);
  }
  const caret = 'The "best"'.length;
  assert.equal(quoted.slice(0, offsetOf(quoted, { item: '"b"' }, caret)).endsWith('\\"best\\"'), true);
  assert.equal(placeAt('[1,', 1), undefined);
  const added = appendItems(LIST, [{ id: 'd', text: 'Salt', done: false }]);
  const marks = formMarks(LIST, LIST, [
    { member: 'ben', text: added, cursor: offsetOf(added, { item: '"d"' }, 4) ?? null },
  ]);
  assert.deepEqual(marks.items.get('"d"')?.here, ['ben']);
  assert.deepEqual(
    marks.added.map(({ after }) => after),
    ['"c"'],
  );
});
