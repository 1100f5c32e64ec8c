/** The form view of an open key. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { FormEntry } from '../../../../../../renderer/workspace/editor/forms/form.svelte.ts';

const { EditedText } = await import('../../../../../../renderer/content/text/edited-text.svelte.ts');
const { Form } = await import('../../../../../../renderer/workspace/editor/forms/form.svelte.ts');

type Fake = { -readonly [Name in keyof FormEntry]: FormEntry[Name] };
type Given = Partial<Pick<Fake, 'contentType' | 'readOnly' | 'binary' | 'startedAs'>>;

/** Sets up a form over a fake entry. The entry's own fields are not reactive. */
function setUp(text: string, over: Given = {}) {
  const body = new EditedText();
  body.open(text);
  const entry: Fake = {
    bucket: 'b',
    key: 'k',
    get text() {
      return body.text;
    },
    contentType: 'application/json',
    readOnly: false,
    disputed: undefined,
    isLocked: () => entry.readOnly,
    binary: false,
    invalidReason: null,
    invalidInputs: [],
    storeInvalidInputs: (held) => void Object.assign(entry, { invalidInputs: held }),
    startedAs: null,
    setContentType: () => undefined,
    edit: (change, what, typing) => body.edit(change, what, typing),
    endUndoStep: () => body.endUndoStep(),
    autosaveNow: () => undefined,
    undo: () => body.undo(),
    redo: () => body.redo(),
    ...over,
  };
  return { entry, body, form: new Form(entry) };
}

test('a remotely removed item stays while it has the focus', () => {
  const [milk, bread, eggs] = ['Milk', 'Bread', 'Eggs'].map((text) => ({ key: text, text, done: false, more: [] }));
  assert.ok(milk && bread && eggs);
  const { form } = setUp('{"a":1}');
  form.shownItems([milk, bread, eggs]);
  form.setFocus({ item: 'Bread' });
  assert.deepEqual(form.shownItems([milk, eggs]), [milk, bread, eggs]);
  assert.deepEqual(form.shownItems([eggs]), [bread, eggs]);
  form.setFocus(null);
  assert.deepEqual(form.shownItems([eggs]), [eggs], 'the item must disappear on blur');

  form.hidesDone = true;
  form.setFocus({ item: 'Eggs' });
  assert.equal(form.shownItems([{ ...eggs, done: true }]).length, 1, 'an item ticked remotely must stay visible');
  form.edit('items', () => '{"a":2}');
  assert.equal(form.shownItems([{ ...eggs, done: true }]).length, 0, 'an item ticked locally must be hidden');
});

test('a remotely removed field stays while it has the focus', () => {
  const { form } = setUp('{"a":1}');
  const [room, seats] = ['room', 'seats'].map((name) => ({ name, kind: 'text' as const, text: '4', written: '"4"' }));
  assert.ok(room && seats);
  const names = (...fields: readonly (typeof room)[]): readonly string[] =>
    form.shownFields(fields).map(({ name }) => name);
  names(room, seats);
  form.setFocus({ field: 'seats' });
  assert.deepEqual(names(room), ['room', 'seats']);
  assert.deepEqual(names(room, seats), ['room', 'seats'], 'a restored field must be shown once');
  assert.deepEqual(names(room), ['room', 'seats']);
  form.setFocus({ field: 'room' });
  assert.deepEqual(names(room), ['room']);
});

test('an invalid value is kept, delays saving, keeps the form', () => {
  const { entry, form } = setUp('{"a":1}');
  assert.equal(form.view, 'form');
  form.setInvalid('value of a', '1,', 'Enter a number.');
  assert.equal(entry.invalidReason, 'Enter a number.');
  assert.deepEqual(form.invalidAt('value of a'), { typed: '1,', why: 'Enter a number.' });
  assert.equal(form.show('source'), false);
  form.setInvalid('name of b', '', 'Give it a name.');
  form.clearInvalid('value of a');
  assert.equal(entry.invalidReason, 'Give it a name.');
  form.clearInvalid('name of b');
  assert.equal(entry.invalidReason, null);
  assert.equal(form.show('source'), true);
});

test('invalid input is restored to its field', () => {
  const before = setUp('{"a":1}');
  before.form.setInvalid('value of field-7', '12 pieces', 'Enter a number.', 'a');
  const held = before.entry.invalidInputs;
  assert.deepEqual(held, [{ field: 'a', part: 'value', typed: '12 pieces', why: 'Enter a number.' }]);
  const { entry, form } = setUp('{"a":1}');
  entry.storeInvalidInputs(held);
  const [field] = form.shownFields([{ name: 'a', kind: 'number', text: '1', written: '1' }]);
  assert.ok(field);
  form.restoreInvalid([field]);
  assert.deepEqual(
    [form.invalidAt(`value of ${field.key}`)?.typed, entry.invalidReason],
    ['12 pieces', 'Enter a number.'],
  );
  form.clearInvalid(`value of ${field.key}`);
  assert.deepEqual([entry.invalidInputs, entry.invalidReason], [[], null]);
});

test('invalid text follows its field, and delays no save once that is gone', () => {
  const { entry, form } = setUp('{"a":1,"b":2}');
  const fields = (...names: readonly string[]) =>
    form.shownFields(names.map((name) => ({ name, kind: 'number', text: '1', written: '1' })));
  const [a] = fields('a', 'b');
  assert.ok(a);
  const held = { part: 'value', typed: '12 pieces', why: 'Enter a number.' };
  form.setInvalid(`value of ${a.key}`, held.typed, held.why, 'a');
  form.renameField(`name of ${a.key}`, 'a', 'pieces');
  assert.deepEqual(form.restoreInvalid(fields('pieces', 'b')), []);
  assert.deepEqual(entry.invalidInputs, [{ field: 'pieces', ...held }]);
  assert.deepEqual(
    form.restoreInvalid(fields('b')),
    [{ field: 'pieces', ...held }],
    'the input of a remotely removed field must be returned',
  );
  assert.deepEqual([entry.invalidInputs, entry.invalidReason, form.restoreInvalid(fields('b'))], [[], null, []]);

  entry.storeInvalidInputs([{ field: 'a', ...held }]);
  entry.readOnly = true;
  assert.deepEqual(
    [form.restoreInvalid(fields('b')), entry.invalidInputs.length],
    [[], 1],
    'the input must be kept, because a merge may restore its field',
  );
  entry.readOnly = false;
  assert.deepEqual([form.restoreInvalid(fields('b')).length, entry.invalidInputs], [1, []]);
});

test('opening another version clears invalid input', () => {
  const { entry, form } = setUp('{"a":1}');
  form.setInvalid('value of a', '1,', 'Enter a number.');
  entry.invalidReason = null;
  assert.equal(form.invalidAt('value of a'), undefined);
  form.setInvalid('value of b', 'x', 'No.');
  assert.equal(form.invalidAt('value of a'), undefined, 'the invalid input must not reappear');
});

test('undo first removes invalid text', () => {
  const { entry, form } = setUp('{"a":1}');
  form.edit('a', () => '{"a":2}');
  form.setInvalid('value of a', '2,', 'Enter a number.');
  assert.equal(form.undo(), true);
  assert.deepEqual([entry.text, entry.invalidReason], ['{"a":2}', null]);
  assert.equal(form.undo(), true);
  assert.equal(entry.text, '{"a":1}');
});

test('undo in a form leaves what others wrote', () => {
  const { entry, body, form } = setUp('{"a":1,\n"b":1}');
  form.edit('a', (source) => source.replace('"a":1', '"a":2'));
  form.edit('a', (source) => source.replace('"a":2', '"a":3'), true);
  form.endUndoStep();
  form.edit('a', (source) => source.replace('"a":3', '"a":4'), true);
  assert.equal(form.undo(), true);
  assert.equal(entry.text, '{"a":3,\n"b":1}', 'a pause must start a new undo step');
  assert.equal(form.redo(), true);
  const news = { common: '{"a":1,\n"b":1}', theirs: '{"a":1,\n"b":"theirs"}', contentType: 'application/json' };
  body.receive(news, '{"a":4,\n"b":"theirs"}');
  assert.equal(entry.text, '{"a":4,\n"b":"theirs"}');
  for (const left of ['{"a":3,\n"b":"theirs"}', '{"a":1,\n"b":"theirs"}']) {
    assert.equal(form.undo(), true);
    assert.equal(entry.text, left);
  }
  assert.equal(form.undo(), false);
  entry.readOnly = true;
  form.edit('b', () => '{}');
  assert.equal(entry.text, '{"a":1,\n"b":"theirs"}');
});

test('text without a form is shown as source', () => {
  for (const text of ['{', '[1]']) {
    const { form } = setUp(text);
    assert.equal(form.view, 'source');
    assert.equal(form.show('form'), false);
  }
  assert.equal(setUp('{\n  \n}', { startedAs: 'json' }).form.view, 'source');
  assert.equal(setUp('').form.view, 'form', 'an empty text must open as a form');
  assert.equal(setUp('# note', { contentType: 'text/markdown' }).form.isJson, false);
  const { form } = setUp('{}');
  form.keepSource();
  assert.equal(form.view, 'source');
});

test('new items get unique ids', () => {
  const { form } = setUp('{}');
  const ids = Array.from({ length: 1_000 }, () => form.newId());
  assert.equal(new Set(ids).size, 1_000);
  assert.ok(ids.every((id) => /^[0-9a-z]{10}$/.test(id)));
});

test('an array that has lost every item opens as a checklist', () => {
  const { form } = setUp('[]');
  assert.deepEqual([form.shape?.form, form.view], ['checklist', 'form']);
});
