/** Parsing, keyboard edits and pasting in forms. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readChecklist, reuseUnchanged } from '../../../../../renderer/content/forms/checklist.ts';
import {
  appendItems,
  removeDone,
  removeItem,
  setItemDone,
  setItemText,
} from '../../../../../renderer/content/forms/checklist-edits.ts';
import {
  enter,
  paste,
  positionText,
  removeItemAndRefocus,
  shift,
} from '../../../../../renderer/content/forms/checklist-moves.ts';
import { FieldMemory } from '../../../../../renderer/content/forms/field-memory.ts';
import { formatJsonError, parseSource } from '../../../../../main/shared/merge/json-source.ts';
import { pastedItems } from '../../../../../renderer/content/forms/pasted.ts';
import {
  addField,
  readRecord,
  removeField,
  renameField,
  setField,
  type RecordField,
} from '../../../../../main/shared/fields/record.ts';
import { convert, fieldNameError, parseInput, initialValue } from '../../../../../main/shared/fields/field-input.ts';
import { shapeOf } from '../../../../../renderer/content/forms/shape.ts';
import { fromField } from '../../../../../main/shared/fields/text-field.ts';
import { kindOfName, FIRST_TEXTS, newKeyContentType } from '../../../../../renderer/content/forms/templates.ts';
import { replacement } from '../../../../../main/shared/merge/changes.ts';
import { edited, opened, undoEditStep } from '../../../../../renderer/content/text/undo-history.ts';

function fieldsOf(source: string): readonly RecordField[] {
  const parsed = parseSource(source);
  return 'root' in parsed ? (readRecord(source, parsed.root) ?? assert.fail(source)) : assert.fail(parsed.fault.why);
}

function itemsOf(source: string) {
  const parsed = parseSource(source);
  return 'root' in parsed ? (readChecklist(parsed.root) ?? assert.fail(source)) : assert.fail(parsed.fault.why);
}

function inputError(kind: 'number' | 'date', typed: string): string | null {
  const parsed = parseInput(kind, typed);
  return 'fault' in parsed ? parsed.fault : null;
}

test('an array that loses its last item stays a checklist', () => {
  const source = '[{"id": "a", "text": "Milk", "done": false}]';
  const emptied = removeItem(source, '"a"');
  assert.equal(emptied, '[]');
  assert.equal(shapeOf(emptied).form, 'none', 'an empty array alone must not count as a checklist');
  assert.deepEqual(shapeOf(emptied, 'checklist'), { form: 'checklist', items: [], fields: [] });
  assert.equal(shapeOf('{}', 'checklist').form, 'record');
  assert.deepEqual(JSON.parse(appendItems(emptied, [{ id: 'b', text: 'Bread', done: false }])), [
    { id: 'b', text: 'Bread', done: false },
  ]);
});

test('a parse error gives its line and column', () => {
  const faults: readonly (readonly [string, RegExp])[] = [
    ['{\n  "a": 1,\n}', /^Line 2, column 9: remove the trailing comma/],
    ['[1 2]', /column 4: expected a comma or \]/],
    ['{"a" 1}', /column 6: expected a colon after “a”/],
    ["{'a': 1}", /column 2: expected a name in double quotes/],
    ["['a']", /column 2: “'a'” isn’t a valid value\. Put text in double quotes/],
    ['[01]', /“01” isn’t a valid number/],
    ['["a\nb"]', /column 2: missing closing quote/],
    ['["\\x"]', /column 3: invalid escape sequence/],
    ['["\t"]', /control character/],
    ['{"a": ', /column 7: expected a value at the end/],
    ['[1', /column 3: missing closing \]/],
    ['{} {}', /column 4: unexpected text after the value/],
    ['\r\n\r\n[True]', /^Line 3, column 2: “True” isn’t a valid value/],
    ['['.repeat(300) + ']'.repeat(300), /nested more than 200 levels deep/],
  ];
  for (const [source, words] of faults) {
    const parsed = parseSource(source);
    assert.ok('fault' in parsed, source);
    assert.match(formatJsonError(source, parsed.fault), words);
  }
});

test('the structure of the data decides its form', () => {
  const formOf = (source: string): string => {
    const shape = shapeOf(source);
    return shape.form === 'none' ? shape.is : shape.form;
  };
  assert.equal(formOf(' \n'), 'blank');
  assert.equal(formOf('{'), 'fault');
  for (const list of [
    '{"items": []}',
    '[{"id":1,"text":"a"}]',
    '{"title":"x","items":[{"text":"a","id":"1","done":true,"due":null}]}',
  ])
    assert.equal(formOf(list), 'checklist', list);
  // Items with duplicate or missing ids cannot be merged by row, and an input must not show text that it would alter.
  for (const record of [
    '{}',
    '{"items":1}',
    '{"items":[{"id":1,"text":"a"},{"id":1.0,"text":"b"}]}',
    '{"items":[{"text":"a"}]}',
    '{"items":[{"id":1,"text":"a\\r"}]}',
    '{"items":[{"id":1,"text":"a","done":1}]}',
  ]) {
    assert.equal(formOf(record), 'record', record);
  }
  for (const none of [
    '[]',
    '[1]',
    '1',
    '"a"',
    '{"a":1,"\\u0061":2}',
    JSON.stringify(Object.fromEntries(Array.from({ length: 301 }, (_, index) => [`f${index}`, 1]))),
  ])
    assert.equal(formOf(none), 'unfit', none);
  assert.equal(
    formOf(JSON.stringify({ items: Array.from({ length: 3_001 }, (_, id) => ({ id, text: '' })) })),
    'unfit',
  );
  assert.equal(formOf(JSON.stringify({ a: 'x'.repeat(500_001) })), 'unfit');
  const shape = shapeOf('{"title":"x","items":[]}');
  assert.deepEqual(
    shape.form === 'checklist' && shape.fields.map(({ name }) => name),
    ['title'],
    "the checklist's other fields must be shown",
  );
});

test('an inserted item or field follows the existing layout', () => {
  const item = { id: 'n', text: 'new', done: false };
  assert.equal(
    appendItems('{\n  "items": []\n}', [item]),
    '{\n  "items": [\n    {"id": "n", "text": "new", "done": false}\n  ]\n}',
  );
  assert.equal(appendItems('{"items":[]}', [item]), '{"items":[{"id":"n","text":"new","done":false}]}');
  const spread = '{\n\t"items": [\n\t\t{\n\t\t\t"id": 1,\n\t\t\t"text": "a"\n\t\t}\n\t]\n}';
  assert.equal(
    appendItems(spread, [item]),
    '{\n\t"items": [\n\t\t{\n\t\t\t"id": 1,\n\t\t\t"text": "a"\n\t\t},\n\t\t{\n\t\t\t"id": "n",\n\t\t\t"text": "new",\n\t\t\t"done": false\n\t\t}\n\t]\n}',
  );
  assert.equal(
    appendItems('[{"id":1, "text":"a"}]', [item]),
    '[{"id":1, "text":"a"}, {"id":"n","text":"new","done":false}]',
  );
  assert.equal(setItemDone('[{"id": 1, "text": "a"}]', '1', true), '[{"id": 1, "text": "a", "done": true}]');
  assert.equal(removeItem('{"items": [ {"id": 1, "text": "a"} ]}', '1'), '{"items": []}');
  assert.equal(addField('{}', 'a', '1'), '{\n  "a": 1\n}');
  assert.equal(addField('{\r\n    "a" : 1\r\n}', 'b', '2'), '{\r\n    "a" : 1,\r\n    "b" : 2\r\n}');
  assert.equal(addField('{"a":1}', 'b', '2'), '{"a":1,"b":2}');
  assert.equal(addField('{"a": 1}', 'a', '2'), '{"a": 1}', 'an existing field must not be overwritten');
  assert.equal(removeField('{"a": 1, "b": 2}', 'a'), '{"b": 2}');
  assert.equal(renameField(setField('{"a": 1.0}', 'a', '1.00'), 'a', 'é"'), '{"é\\"": 1.00}');
});

test('editing a missing item or field changes nothing', () => {
  for (const source of ['{"items":[]}', '{', '7']) {
    assert.equal(setItemDone(source, '"x"', true), source);
    assert.equal(setField(source, 'x', '1'), source);
  }
});

test('each kind of field accepts its own values', () => {
  const kinds = fieldsOf(
    '{"a":"x","b":"2026-02-28","c":"2026-02-30","d":-1.50e3,"e":true,"f":null,"g":{"h":[]},"i":"\\u0007"}',
  ).map(({ kind }) => kind);
  assert.deepEqual(kinds, ['text', 'date', 'text', 'number', 'boolean', 'empty', 'json', 'json']);
  for (const number of ['0', '-1.50', '2e3', ' 7 ', '12345678901234567890'])
    assert.equal(inputError('number', number), null, number);
  assert.match(inputError('number', '1,5') ?? '', /point/);
  assert.match(inputError('number', '') ?? '', /Enter a number/);
  for (const typed of ['01', '1.', '.5', '+1', 'NaN', '5 kg', '0x1'])
    assert.match(inputError('number', typed) ?? '', /Enter a number such as/, typed);
  assert.match(fieldNameError(' ', []) ?? '', /name/);
  assert.match(fieldNameError('a', ['a']) ?? '', /field with this name already exists/);
  assert.equal(fieldNameError('b', ['a']), null);
});

test('a change of kind loses nothing', () => {
  const to = (written: string, kind: RecordField['kind']): string | undefined =>
    convert(fieldsOf(`{"x":${written}}`)[0]!, kind, '2026-11-20');
  assert.deepEqual([to('"12"', 'number'), to('"twelve"', 'number'), to('1.0', 'text')], ['12', undefined, '"1.0"']);
  assert.deepEqual(
    [to('"Yes"', 'boolean'), to('"maybe"', 'boolean'), to('true', 'text'), to('0', 'boolean')],
    ['true', undefined, '"true"', 'false'],
  );
  assert.deepEqual(
    [to('"2026-01-02"', 'text'), to('"Monday"', 'date'), to('null', 'date')],
    ['"2026-01-02"', undefined, '"2026-11-20"'],
  );
  assert.deepEqual(
    [to('{"a":1}', 'text'), to('{"a":1}', 'number'), to('{}', 'number'), to('"a"', 'empty')],
    ['"{\\"a\\":1}"', undefined, '0', undefined],
  );
  assert.deepEqual([to('"\\u00e9"', 'text'), to('"\\u00e9"', 'json')], ['"\\u00e9"', '"\\u00e9"']);
  assert.equal(initialValue('date', '2026-11-20'), '"2026-11-20"');
});

test('a field keeps its place and kind while edited', () => {
  const memory = new FieldMemory();
  const look = (source: string) => memory.show(fieldsOf(source)).map(({ key, shown }) => [key, shown] as const);
  const [first, second] = look('{"a":"2026","b":1}');
  assert.deepEqual(
    look('{"a":"2026-11-20","b":1}'),
    [[first?.[0], 'text'], second],
    "typing a date must not change a text field's kind",
  );
  memory.rename('b', 'c');
  assert.deepEqual(look('{"a":"x","c":2}'), [first, second]);
  memory.choose('a', 'date');
  assert.deepEqual(look('{"a":"","c":2}')[0], [first?.[0], 'date'], 'a cleared date must stay a date field');
  assert.deepEqual(look('{"a":true,"c":2}')[0], [first?.[0], 'boolean'], 'a remote value must determine the kind');
  memory.choose('d', 'json');
  assert.deepEqual(look('{"a":true,"d":1}')[1]?.[1], 'json');
  assert.equal(new Set([...look('{"a":1,"c":2,"d":3}').map(([key]) => key)]).size, 3);
});

const LIST = '[{"id":1,"text":"one two"},{"id":2,"text":"","done":true},{"id":3,"text":"three"}]';

test('Enter splits an item at the caret', () => {
  const texts = (source: string): readonly string[] => itemsOf(source).map(({ text }) => text);
  const split = enter(LIST, itemsOf(LIST), '1', { from: 3, to: 4 }, 'n');
  assert.deepEqual(texts(split.source), ['one', 'two', '', 'three']);
  assert.deepEqual(split.focus, { key: '"n"', at: 0 });
  assert.deepEqual(texts(enter(LIST, itemsOf(LIST), '1', { from: 7, to: 7 }, 'n').source), [
    'one two',
    '',
    '',
    'three',
  ]);
  assert.deepEqual(texts(enter(LIST, itemsOf(LIST), '1', { from: 0, to: 0 }, 'n').source), [
    '',
    'one two',
    '',
    'three',
  ]);
  assert.deepEqual(
    itemsOf(enter(LIST, itemsOf(LIST), '2', { from: 0, to: 0 }, 'n').source).map(({ key }) => key),
    ['1', '2', '"n"', '3'],
    'the new item must follow the empty item',
  );
});

test('removing an item focuses its neighbour', () => {
  const items = itemsOf(LIST);
  assert.deepEqual(removeItemAndRefocus(LIST, items, '2', 'before').focus, { key: '1', at: 7 });
  assert.deepEqual(removeItemAndRefocus(LIST, items, '2', 'behind').focus, { key: '3', at: 0 });
  assert.deepEqual(removeItemAndRefocus(LIST, items, '1', 'before').focus, { key: '2', at: 0 });
  assert.deepEqual(removeItemAndRefocus(LIST, items.slice(1, 2), '2', 'before').focus, { key: null, at: 0 });
});

test('an item moves past visible ones, up to the ends', () => {
  const items = itemsOf(LIST);
  const shown = items.filter(({ done }) => !done);
  const keys = (source: string | undefined): readonly string[] =>
    itemsOf(source ?? assert.fail()).map(({ key }) => key);
  assert.deepEqual(keys(shift(LIST, items, items, '1', 1)), ['2', '1', '3']);
  assert.deepEqual(keys(shift(LIST, items, shown, '3', -1)), ['3', '1', '2']);
  assert.equal(shift(LIST, items, shown, '3', 1), undefined);
  assert.equal(positionText(items, '3'), 'Position 3 of 3');
});

test('a checklist stays a checklist after a paste from an office program', () => {
  const typed = fromField('Budget\vQ3\u0007 non\u001estop', '');
  assert.equal(typed, 'Budget\nQ3 non-stop');
  assert.deepEqual(
    itemsOf(setItemText(LIST, '1', typed)).map(({ text }) => text),
    [typed, '', 'three'],
  );
  assert.notEqual(shapeOf(setItemText(LIST, '1', 'Budget\vQ3')).form, 'checklist');
});

test('pasted lines become items without list marks', () => {
  assert.equal(pastedItems('one line\n\n'), undefined);
  const texts = (text: string): readonly string[] | undefined => pastedItems(text)?.map((item) => item.text);
  assert.deepEqual(pastedItems('- [x] a\r\n- [ ] b\n\n  - [X] c'), [
    { text: 'a', done: true },
    { text: 'b', done: false },
    { text: 'c', done: true },
  ]);
  assert.deepEqual(pastedItems('☑ a\n☐ b'), [
    { text: 'a', done: true },
    { text: 'b', done: false },
  ]);
  assert.deepEqual(texts('1. a\n2. b\n3. c'), ['a', 'b', 'c']);
  assert.deepEqual(texts('• a\n• b'), ['a', 'b']);
  assert.deepEqual(texts('Budget\vQ3\r\n\fNext page'), ['Budget\nQ3', 'Next page']);
  const fresh = [
    { id: 'x', text: 'X', done: true },
    { id: 'y', text: 'Y', done: false },
  ];
  const into = paste(LIST, itemsOf(LIST), '1', { from: 3, to: 4 }, fresh);
  assert.deepEqual(
    itemsOf(into.source).map(({ text, done }) => [text, done]),
    [
      ['oneX', false],
      ['Ytwo', false],
      ['', true],
      ['three', false],
    ],
  );
  assert.deepEqual(into.focus, { key: '"y"', at: 1 });
  const toEmpty = '[{"id":1,"text":""}]';
  assert.deepEqual(
    itemsOf(paste(toEmpty, itemsOf(toEmpty), '1', { from: 0, to: 0 }, fresh).source).map(({ done }) => done),
    [true, false],
  );
  assert.deepEqual(
    itemsOf(paste(LIST, itemsOf(LIST), null, { from: 0, to: 0 }, fresh).source)
      .slice(3)
      .map(({ text }) => text),
    ['X', 'Y'],
  );
});

test('pasted text that only resembles list markers is kept', () => {
  for (const lines of [
    ['24. December: closed', '5) shelf five', '-10 °C: drain the hose'],
    ['1. January: closed', '2. January: closed'],
    ['24. December', '25. December'],
    ['1. Mai: frei', '2. Mai: offen'],
    ['1. ledna: zavřeno', '2. ledna: otevřeno'],
    ['3. c', '4. d'],
    ['- a', '* b'],
    ['- a', 'b'],
    ['[x] a', 'b'],
    ['-', '-'],
    ['  indented', 'with a blank at the end '],
  ]) {
    assert.deepEqual(
      pastedItems(lines.join('\n')),
      lines.map((text) => ({ text, done: false })),
    );
  }
});

test('every pasted line is added, and done items are removed in bulk', () => {
  const lines = Array.from({ length: 2_500 }, (_, index) => `Line ${index}`);
  const fresh = (pastedItems(lines.join('\n')) ?? []).map((item, index) => ({
    ...item,
    id: `new ${index}`,
    done: index % 3 === 0,
  }));
  const { source } = paste(LIST, itemsOf(LIST), '1', { from: 0, to: 7 }, fresh);
  assert.deepEqual(
    itemsOf(source).map(({ text }) => text),
    [
      ...lines,
      ...itemsOf(LIST)
        .slice(1)
        .map(({ text }) => text),
    ],
  );
  assert.equal(shapeOf(source).form, 'checklist');
  assert.deepEqual(
    itemsOf(removeDone(source)),
    itemsOf(source).filter(({ done }) => !done),
  );
});

test('a date is typed as year, month and day', () => {
  for (const day of ['2026-12-01', ' 2028-02-29 ', '']) assert.equal(inputError('date', day), null);
  for (const typed of ['12/01/2026', '2026-02-30', '61201-02-02', '2026-12'])
    assert.match(inputError('date', typed) ?? '', /2026-12-01/);
});

test('each template opens in its own form', () => {
  const forms = Object.entries(FIRST_TEXTS).map(([kind, text]) => [kind, shapeOf(text).form]);
  assert.deepEqual(forms, [
    ['note', 'none'],
    ['checklist', 'checklist'],
    ['record', 'record'],
    ['json', 'record'],
  ]);
  assert.deepEqual([kindOfName('a.JSON'), kindOfName('a.md'), kindOfName('json')], ['json', 'note', 'note']);
  assert.deepEqual(
    [
      newKeyContentType('note', 'text/plain'),
      newKeyContentType('note', 'application/json'),
      newKeyContentType('record', 'text/plain'),
    ],
    ['text/plain', 'text/markdown', 'application/json'],
  );
  assert.equal(FIRST_TEXTS.note, '');
});

test('continuous typing is one undo step, and steps are bounded', () => {
  let edits = opened('');
  const write = (text: string, what: string, goesOn: boolean): void =>
    void (edits = edited(edits, replacement(edits.text, text), what, goesOn));
  for (const text of ['a', 'ab', 'abc']) write(text, 'item 1', true);
  write('abcd', 'item 2', true);
  const once = undoEditStep(edits)?.edits ?? assert.fail('nothing to undo');
  assert.equal(once.text, 'abc');
  assert.equal(undoEditStep(once)?.edits.text, '');
  for (let step = 0; step < 600; step += 1) write(`${step}`, 'done', false);
  assert.equal(edits.past.length, 500);
  for (let step = 0; step < 20; step += 1) write(String(step % 10).repeat(1_000_000), 'done', false);
  assert.ok(edits.past.length <= 4 && edits.past.length > 0, String(edits.past.length));
  for (let turned = undoEditStep(edits); turned !== undefined; turned = undoEditStep(edits)) edits = turned.edits;
  assert.equal(edits.text, '', 'undoing everything must restore the original text');
});

test('a keystroke reuses the objects of all other items', () => {
  const items = Array.from({ length: 20 }, (_, at) => ({
    id: `i${at}`,
    text: `Item ${at}`,
    done: at % 2 === 0,
    ...(at === 3 && { who: 'Ada' }),
  }));
  const source = JSON.stringify({ items });
  const before = itemsOf(source);
  const kept = (next: string) => reuseUnchanged(before, itemsOf(next));
  const typed = kept(setItemText(source, '"i7"', 'Item 7x'));
  assert.deepEqual(
    typed.map((item, at) => item === before[at]),
    before.map((_, at) => at !== 7),
  );
  assert.equal(typed[7]?.text, 'Item 7x');
  assert.equal(kept(setItemDone(source, '"i3"', true))[3]?.done, true);
  assert.deepEqual(kept(source.replace('"who"', '"when"'))[3]?.more, ['when']);
  assert.deepEqual(
    kept(JSON.stringify({ items: items.slice(1) })).map((item, at) => item === before[at + 1]),
    before.slice(1).map(() => true),
  );
});

test('a keystroke reuses the objects of all other fields', () => {
  const memory = new FieldMemory();
  const show = (source: string) => memory.show(fieldsOf(source));
  const before = show('{"a":1,"b":"two","c":true}');
  const typed = show('{"a":1,"b":"twox","c":true}');
  assert.deepEqual(
    typed.map((field, at) => field === before[at]),
    [true, false, true],
  );
  assert.equal(typed[1]?.text, 'twox');
  memory.rename('a', 'aa');
  const renamed = show('{"aa":1,"b":"twox","c":true}');
  assert.deepEqual([renamed[0]?.name, renamed[0]?.key, renamed[1] === typed[1]], ['aa', before[0]?.key, true]);
  assert.deepEqual(
    show('{"aa":"2026-11-20","b":"twox"}').map(({ shown }) => shown),
    ['date', 'text'],
  );
  memory.choose('b', 'json');
  assert.equal(show('{"aa":"2026-11-20","b":"twox"}')[1]?.shown, 'json');
});
