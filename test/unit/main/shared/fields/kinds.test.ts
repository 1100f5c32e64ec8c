/** Properties that every field kind must satisfy. Each registered kind is tested automatically. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cellToText } from '../../../../../main/shared/fields/cell.ts';
import { COLUMN_KINDS, fieldKindOfValue, KINDS } from '../../../../../main/shared/fields/kinds.ts';
import { booleanKind } from '../../../../../main/shared/fields/kinds/boolean.ts';
import german from '../../../../../main/shared/fields/messages.de.ts';
import { withField } from '../../../../../main/shared/fields/record.ts';
import { ENGLISH, useLanguage } from '../../../../../main/shared/i18n/translator.ts';

const TODAY = '2026-11-20';

test('each kind has its own name and sort rank', () => {
  assert.equal(new Set(KINDS.map(({ name }) => name)).size, KINDS.length);
  assert.equal(new Set(KINDS.map(({ sortRank }) => sortRank)).size, KINDS.length);
});

test('each kind recognizes the value that its new fields start with', () => {
  for (const kind of KINDS) {
    const value: unknown = JSON.parse(kind.initial(TODAY));
    assert.equal(fieldKindOfValue(value).name, kind.name);
    assert.equal(typeof value === 'string', kind.isString, kind.name);
  }
});

test('each column kind imports the cell that it exports', () => {
  const column = { isTyped: false, decimalMark: undefined };
  for (const { name, initial, toCell, matchesCell, fromCell } of COLUMN_KINDS) {
    const value: unknown = JSON.parse(initial(TODAY));
    const cell = cellToText(toCell?.(String(value)) ?? String(value));
    assert.ok(matchesCell(cell, cell, column), name);
    assert.equal(fromCell(cell, cell, column), value, name);
  }
});

test('a boolean is typed in English or in the current language', (context) => {
  useLanguage(() => ({ tag: 'de', translations: german }));
  context.after(() => useLanguage(() => ENGLISH));
  assert.deepEqual(
    ['true', 'false'].map((text) => booleanKind.toInput?.(text)),
    ['ja', 'nein'],
  );
  assert.deepEqual(['Ja', 'j', 'yes', 'nein', 'n', 'constructor'].map(booleanKind.parse), [
    'true',
    'true',
    'true',
    'false',
    'false',
    undefined,
  ]);
});

test('withField sets, adds and removes a field, and leaves the rest as written', () => {
  const source = '{ "a" : 1.0, "b": 2 }';
  assert.equal(withField(source, 'b', '3'), '{ "a" : 1.0, "b": 3 }');
  assert.match(withField(source, 'c', '3'), /^\{ "a" : 1\.0, "b": 2, "c" ?: 3 \}$/);
  assert.equal(withField(source, 'b', undefined), '{ "a" : 1.0 }');
});
