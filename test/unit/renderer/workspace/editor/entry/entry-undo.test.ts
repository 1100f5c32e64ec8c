/** Undo in an open key that others save too. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { readChecklist } from '../../../../../../renderer/content/forms/checklist.ts';
import {
  insertItems,
  moveItem,
  removeItem,
  setItemDone,
  setItemText,
} from '../../../../../../renderer/content/forms/checklist-edits.ts';
import { setField } from '../../../../../../main/shared/fields/record.ts';
import { parseSource } from '../../../../../../main/shared/merge/json-source.ts';
import { sibling } from '../../conflicts/support.ts';
import { open, TEXT } from '../open-entry.ts';

const JSON_TYPE = 'application/json';

interface Case {
  readonly before: string;
  readonly contentType: string;
  readonly mine: (text: string) => string;
  readonly theirs: (text: string) => string;
}

/** Returns the saved text after one person saves a change, another edits it, and the first presses undo. */
async function undoneAfter(context: TestContext, { before, contentType, mine, theirs }: Case): Promise<string> {
  const opened = await open(context, { there: [sibling('ada:1', before, { contentType })] });
  opened.entry.edit(mine(before), 'part', false);
  await opened.after(1_000);
  await opened.theirs(theirs(mine(before)), contentType);
  opened.entry.undo();
  await opened.after(1_000);
  assert.equal(opened.api.read.siblings[0]?.value, opened.entry.text);
  return opened.entry.text;
}

const RECORD = '{\n  "article": "Lamp",\n  "price": 100,\n  "due": "2026-03-01"\n}';
const NOTE = 'Rent\n\nThe rent is 100 euros, says Ann.\n';

test('undo leaves a value that others changed after it', async (context) => {
  const cases: readonly (readonly [string, string, string, string])[] = [
    [RECORD, '100', '200', '300'],
    [RECORD, '2026-03-01', '2026-05-01', '2026-06-01'],
    [NOTE, '100', '200', '300'],
    [NOTE, 'Ann', 'Bob', 'Eve'],
  ];
  for (const [before, old, own, other] of cases) {
    const contentType = before === RECORD ? JSON_TYPE : 'text/markdown';
    const after = await undoneAfter(context, {
      before,
      contentType,
      mine: (text) => text.replace(old, own),
      theirs: (text) => text.replace(own, other),
    });
    assert.equal(after, before.replace(old, other));
    context.mock.timers.reset();
  }
});

const LIST = JSON.stringify(
  { items: ['Milk', 'Bread', 'Eggs'].map((text, at) => ({ id: `${'abc'[at]}7k3f9a0x`, text, done: false })) },
  null,
  2,
);
const [MILK, BREAD] = ['"a7k3f9a0x"', '"b7k3f9a0x"'];

function shown(text: string): string {
  const parsed = parseSource(text);
  const items = 'root' in parsed ? readChecklist(parsed.root) : undefined;
  return items?.map(({ text, done }) => `${done ? 'x' : '-'} ${text}`).join(', ') ?? 'broken';
}

test('undoing a move keeps remote edits of the item', async (context) => {
  const mine = (text: string): string => moveItem(text, MILK, 1);
  const cases: readonly (readonly [(text: string) => string, string])[] = [
    [(text) => setItemText(text, MILK, 'Oat milk'), '- Oat milk, - Bread, - Eggs'],
    [(text) => setItemDone(text, MILK, true), 'x Milk, - Bread, - Eggs'],
    [(text) => setItemText(text, BREAD, 'Rye bread'), '- Milk, - Rye bread, - Eggs'],
    [(text) => removeItem(text, BREAD), '- Milk, - Eggs'],
  ];
  for (const [theirs, left] of cases) {
    assert.equal(shown(await undoneAfter(context, { before: LIST, contentType: JSON_TYPE, mine, theirs })), left);
    context.mock.timers.reset();
  }
});

test('undo of an added item leaves others’ items', async (context) => {
  const add =
    (id: string, text: string) =>
    (source: string): string =>
      insertItems(source, MILK, [{ id, text, done: false }]);
  const after = await undoneAfter(context, {
    before: LIST,
    contentType: JSON_TYPE,
    mine: add('mine', 'Salt'),
    theirs: add('theirs', 'Rice'),
  });
  assert.equal(shown(after), '- Milk, - Rice, - Bread, - Eggs');
});

test('an edit that others also made is not undone', async (context) => {
  const { app, told, entry, after, theirs } = await open(context, {
    there: [sibling('ada:1', RECORD, { contentType: JSON_TYPE })],
  });
  entry.edit(setField(entry.text, 'article', '"Light"'), 'article', false);
  await after(1_000);
  entry.edit(setField(entry.text, 'price', '200'), 'price', false);
  await theirs(entry.text, JSON_TYPE);
  await app.undo.undoLast();
  assert.deepEqual(told, ['Couldn’t undo because k has since changed.']);
  entry.undo();
  assert.equal(entry.text, RECORD.replace('100', '200'));
  assert.equal(app.undo.last, undefined);
  entry.redo();
  assert.equal(entry.text, RECORD.replace('100', '200').replace('Lamp', 'Light'));
});

test('an older step can be undone after others changed the latest', async (context) => {
  const { app, told, entry, after, theirs } = await open(context, {
    there: [sibling('ada:1', RECORD, { contentType: JSON_TYPE })],
  });
  entry.edit(setField(entry.text, 'article', '"Light"'), 'article', false);
  entry.edit(setField(entry.text, 'price', '200'), 'price', false);
  await after(1_000);
  await theirs(setField(entry.text, 'price', '300'), JSON_TYPE);
  assert.equal(entry.undo(), undefined);
  await app.undo.undoLast();
  assert.deepEqual(told, ['Couldn’t undo because k has since changed.']);
  entry.undo();
  assert.deepEqual([entry.text, app.undo.last], [RECORD.replace('100', '300'), undefined]);
});

test('the editor does not skip another change between two runs of typing', async (context) => {
  const { app, told, entry } = await open(context);
  entry.edit(`${TEXT}a`, 'source', true);
  app.undo.pushFinal('trash');
  entry.edit(`${TEXT}ab`, 'source', true);
  entry.undo();
  assert.equal(entry.undo(), undefined);
  await app.undo.undoLast();
  assert.match(told.join(), /^Emptying the Trash can’t be undone/);
  assert.equal(entry.text, `${TEXT}a`);
  entry.undo();
  assert.equal(entry.text, TEXT);
});

test('the edits of a closed key are undone and redone, and those of others stay', async (context) => {
  const { app, api, entry, after, theirs } = await open(context);
  for (const word of ['one', 'two', 'three']) entry.edit(entry.text.replace(word, word.toUpperCase()), 'source', false);
  entry.close();
  await after(0);
  await theirs('ONE\n\ntheirs\n\nTHREE\n');
  await Promise.all([app.undo.undoLast(), app.undo.undoLast()]);
  assert.deepEqual(api.values(), ['ONE\n\ntheirs\n\nthree\n']);
  await app.undo.undoLast();
  assert.deepEqual(api.values(), ['one\n\ntheirs\n\nthree\n']);
  await Promise.all([app.undo.redoLast(), app.undo.redoLast()]);
  assert.deepEqual(api.values(), ['ONE\n\ntheirs\n\nTHREE\n']);
});

test('the undo of a closed key leaves another record that has taken the key', async (context) => {
  const { app, api, told, entry, after, theirs } = await open(context);
  entry.edit(`${TEXT}four`, 'source', false);
  entry.close();
  await after(0);
  await theirs(`${TEXT}four`);
  context.mock.method(app.client, 'followRecord', async () => ({}));
  await app.undo.undoLast();
  assert.deepEqual([api.values(), told], [[`${TEXT}four`], ['Couldn’t undo because k has since changed.']]);
});

test('typing after a save is undone although others edited the line', async (context) => {
  const { entry, after, theirs } = await open(context, {
    there: [sibling('ada:1', NOTE, { contentType: 'text/markdown' })],
  });
  entry.edit(`${NOTE}Milk`, 'source', true);
  await after(1_000);
  entry.edit(`${NOTE}Milk\nBread`, 'source', true);
  await theirs(`${NOTE.replace('Ann', 'Eve')}Milk`, 'text/markdown');
  assert.equal(entry.text, `${NOTE.replace('Ann', 'Eve')}Milk\nBread`);
  entry.undo();
  assert.equal(entry.text, `${NOTE.replace('Ann', 'Eve')}Milk`);
  entry.undo();
  assert.equal(entry.text, NOTE.replace('Ann', 'Eve'));
});
