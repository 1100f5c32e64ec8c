/** Titles, and the values and columns that new rows get. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { BODY_FIELD } from '../../../../../main/shared/merge/body-field.ts';
import { naturalOrder } from '../../../../../main/shared/table/natural-order.ts';
import { shownTitle } from '../../../../../main/shared/meaning/rows.ts';
import { mayHaveHeadings, columnsForExtraCells } from '../../../../../renderer/workspace/table/adding/first-cells.ts';
import { declaredTable } from './cells/declared-table.ts';
import { undoLast } from './saving/undo-last.ts';

const { filterPreset, groupPreset } = await import('../../../../../renderer/workspace/table/adding/presets.ts');
const { planRecords } = await import('../../../../../renderer/workspace/table/saving/new-record.ts');

test('the locale decides the order of text', () => {
  assert.deepEqual(
    ['de', 'sv'].map((locale) => ['Z', 'Ä'].toSorted(naturalOrder(locale)).join('')),
    ['ÄZ', 'ZÄ'],
  );
});

test('the title column names and sorts rows; the body is hidden', async (t) => {
  const { table } = await declaredTable([{ field: 'Customer', kind: 'text', role: 'title' }], {
    a: { Customer: 'Miller', [BODY_FIELD]: 'Text' },
    Miller: { Customer: 'Miller' },
    z: { Customer: 'Adams' },
    b: {},
  });
  t.after(() => table.close());
  assert.deepEqual(
    table.columns.map(({ label }) => label),
    ['Customer'],
  );
  assert.deepEqual(
    table.shown.map((row) => table.titleOf(row)),
    ['Adams', 'b', 'Miller', 'Miller'],
  );
});

test('devices that are apart give one title different keys', async (t) => {
  const { table } = await declaredTable([{ field: 'Customer', kind: 'text', role: 'title' }], {});
  t.after(() => table.close());
  const [ours, theirs] = [1, 2].map(() => planRecords(table, [['Miller A/S']]).records[0]!.key);
  assert.notEqual(ours, theirs);
  assert.doesNotMatch(ours!, /\//);
  assert.equal(shownTitle(ours!), 'Miller A/S');
});

test('the first cell edits the title alone, with undo', async (t) => {
  const { table, mark, editing, stored, settled } = await declaredTable(
    [
      { field: 'Customer', kind: 'text', role: 'title' },
      { field: 'Note', kind: 'text' },
    ],
    { a: { Customer: 'Miller', Note: 'paid' } },
  );
  t.after(() => table.close());
  mark.set(0, 0);
  mark.selectAll();
  assert.deepEqual([editing.begin(), editing.typed], ['editing', 'Miller']);
  editing.typed = '007';
  await editing.commitToAll();
  await settled();
  assert.deepEqual(stored('a'), { Customer: '007', Note: 'paid' });
  await undoLast(editing);
  assert.equal(stored('a')['Customer'], 'Miller');
});

test('a filter with one value and a group preset their field', async (t) => {
  const { table } = await declaredTable(
    [
      { field: 'tags', kind: 'choices', choices: ['x', 'y'] },
      { field: 'done', kind: 'boolean' },
      { field: 'n', kind: 'number' },
      { field: 'low', kind: 'formula', formula: 'n < 5' },
    ],
    { a: { n: 1, lent: true } },
  );
  t.after(() => table.close());
  const presetBy = (field: string, ...values: string[]) => {
    table.columnFilters = new Map([[field, { kind: 'values', values: new Set(values) }]]);
    return filterPreset(table)[0]?.[1];
  };
  assert.deepEqual(
    [presetBy('tags', 'x'), presetBy('done', 'true'), presetBy('lent', 'true')],
    ['["x"]', 'true', 'true'],
  );
  assert.deepEqual([presetBy('tags', 'x', 'y'), presetBy('low', 'true')], [undefined, undefined]);
  table.filterColumn('n', { kind: 'numbers', from: 0, to: 0 });
  assert.deepEqual(filterPreset(table), [['n', '0']]);
  table.showAll();
  table.groupBy = 'n';
  assert.deepEqual(groupPreset(table, table.groups[0]!), [['n', '1']]);
});

test('surplus pasted cells get columns with unused names', async (t) => {
  const { table } = await declaredTable(
    [
      { field: 'Place', kind: 'text' },
      { field: 'Column 4', kind: 'text' },
    ],
    {},
  );
  t.after(() => table.close());
  const row = ['Bell', 'A', 'B', '6.50', '007', '2027-01-02', ''];
  assert.deepEqual(
    columnsForExtraCells(table, [row]).map(({ field, kind }) => `${field} ${kind}`),
    ['Column 5 number', 'Column 6 text', 'Column 7 date'],
  );
  assert.deepEqual(
    [row, ['Item', 'place']].map((first) => mayHaveHeadings(table, [first, row])),
    [false, true],
  );
});

test('a formula becomes numeric when a row first yields a number', async (t) => {
  const { table, set } = await declaredTable(
    [
      { field: 'n', kind: 'number' },
      { field: 'f', kind: 'formula', formula: 'IF(n > 0, n, "")' },
    ],
    { a: { n: 0 } },
  );
  t.after(() => table.close());
  set('a', 'n', '2');
  await table.refresh(['a']);
  assert.equal(table.columns[2]?.isNumeric, true);
});
