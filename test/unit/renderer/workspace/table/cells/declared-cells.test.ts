import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import type { ReadResult, WriteResult } from '../../../../../../main/contract/index.ts';
import { notationIn } from '../../../../../../main/shared/fields/notation.ts';
import { OWN_CELLS } from '../../../../../../renderer/ui/platform/clipboard-blocks.ts';
import { declaredTable } from './declared-table.ts';

const { editorText, parseCell } = await import('../../../../../../renderer/workspace/table/cell-edit.ts');
const { cellView } = await import('../../../../../../renderer/workspace/table/cells/cell-view.ts');
const { resolveTitles } = await import('../../../../../../renderer/workspace/table/cells/pasted-links.ts');
const { pasteConverter } = await import('../../../../../../renderer/workspace/table/pasted-values.ts');
const { addRecords, planRecords } = await import('../../../../../../renderer/workspace/table/saving/new-record.ts');

const [BRITISH, GERMAN] = [notationIn('en-GB'), notationIn('de')];

test('without declarations, a local date is read, and text among numbers is marked until it is corrected', async () => {
  assert.deepEqual(parseCell('3/4/2027', undefined, 'date', BRITISH), { written: '"2027-04-03"' });
  const { table, editing, stored, settled } = await declaredTable([], { a: { n: 1 }, b: { n: 2 }, c: { n: 3 } });
  const typed = async (text: string) => {
    editing.begin(text);
    editing.commit();
    await settled();
    const [row, column] = [table.shown[0] ?? assert.fail(), table.columns[1] ?? assert.fail()];
    return [stored('a')['n'], cellView(column, row, row.fields.get('n'), table.links)];
  };
  assert.deepEqual(await typed('twelve'), ['twelve', { shape: 'marked', text: 'twelve', reason: 'Not a number' }]);
  assert.deepEqual(await typed('12'), [12, { shape: 'text', text: '12' }]);
});

test('a pasted number keeps its value, whichever notation its source has', () => {
  const price = { field: 'p', label: 'P', kind: 'money', currency: 'EUR' } as const;
  const pasted = (cell: string, types: readonly string[], html = '') => {
    const convert = pasteConverter({ types, getData: () => html }, [[cell]], GERMAN);
    return parseCell(convert(cell, price, 0), undefined, price, GERMAN);
  };
  assert.deepEqual(pasted('1.250', [OWN_CELLS]), { written: '1.250' });
  assert.deepEqual(pasted('1.250', ['text/plain']), { written: '1.250' });
  assert.deepEqual(pasted('1.250', ['text/html'], '<table>'), { written: '1250' });
  assert.deepEqual(pasted('€1,250.50', ['text/html'], '<table>'), { written: '1250.50' });
  assert.deepEqual(pasted('$5', ['text/plain']), { written: '"$5"' });
  assert.equal(editorText({ name: 'p', kind: 'number', text: '', written: '12.50' }, price, GERMAN), '12,50');
});

test('a pasted title becomes a link, and an unknown or ambiguous one stays text', async () => {
  const kind = { field: 'm', label: 'M', kind: 'link', folder: 'machines' } as const;
  const cells = [
    ...[' Lathe', 'Mill', '', 'Saw', 'Drill'].map((typed) => ({ kind, typed })),
    { kind: undefined, typed: 'Lathe' },
  ];
  // A row keeps its key when its title changes.
  const titles = { Lathe: 'Big lathe', Saw: 'Old saw', m0: 'Saw', Drill: 'Drill', m1: 'Drill' };
  const inputOf = await resolveTitles(
    {
      recordIds: ({ keys }) => Promise.resolve({ ids: keys.map((key) => (key in titles ? `id of ${key}` : null)) }),
      schema: () => Promise.resolve({ columns: [{ field: 'n', label: 'N', kind: 'text', role: 'title' }], views: [] }),
      rows: () =>
        Promise.resolve({
          rows: Object.entries(titles).map(([key, n]) => ({
            key,
            text: JSON.stringify({ n }),
            context: '',
            siblings: 1,
          })),
          others: 0,
        }),
    },
    cells,
  );
  assert.deepEqual(cells.map(inputOf), ['id of Lathe', 'Mill', '', 'id of m0', 'Drill', 'Lathe']);
});

const COLUMNS = [
  { field: 'n', kind: 'count' },
  { field: 'double', kind: 'formula', formula: 'n * 2' },
  { field: 'tags', kind: 'choices', choices: ['red', 'blue'] },
  { field: 'lent', kind: 'boolean' },
  { field: 'old', kind: 'text', deleted: true },
] as const;

test('typing, filling and clearing store nothing for a formula', async () => {
  const { mark, editing, stored, settled } = await declaredTable(COLUMNS, { a: { n: 1, tags: ['red'] }, b: {} });
  mark.set(0, 2);
  assert.equal(editing.begin('5'), 'computed');
  mark.selectAll();
  await editing.fillDown();
  assert.deepEqual(stored('b'), { n: 1, tags: ['red'] });
  await editing.clear();
  assert.deepEqual(stored('b'), { n: 0, tags: [] });
  mark.set(1, 4);
  await editing.toggle();
  await settled();
  assert.equal(stored('b')['lent'], true);
});

test('a new record has a blank for each declared column, except formulas and deleted ones', async () => {
  const { table } = await declaredTable(COLUMNS, { a: { n: 1, double: 2, old: 'x', note: 'y' } });
  const ports = {
    read: () => Promise.resolve({ siblings: [], context: '' } as unknown as ReadResult),
    put: () => Promise.resolve({ siblings: 1, context: '' } as WriteResult),
  };
  const values = async (cells: readonly string[]) =>
    (await addRecords(ports, table, planRecords(table, [cells]))).rows[0]?.values;
  assert.deepEqual(await values(['b']), { n: 0, note: '', tags: [], lent: false });
  assert.deepEqual(await values(['c', '4', '8', 'Blue, red']), { n: 4, note: '', tags: ['blue', 'red'], lent: false });
});

/** A table with one link cell. `pickSlowly` returns a function that ends the lookup. */
async function linkCell() {
  const opened = await declaredTable([{ field: 'm', kind: 'link', folder: 'machines' }], { a: {}, b: {} });
  const pickSlowly = (id: string) => {
    const { promise, resolve } = Promise.withResolvers<string>();
    opened.editing.begin();
    void opened.editing.pickLater(promise);
    return () => (resolve(JSON.stringify(id)), setImmediate());
  };
  return { ...opened, pickSlowly };
}

test('a slow lookup of a link does not replace a newer edit of its cell', async () => {
  const { mark, editing, stored, settled, pickSlowly } = await linkCell();
  const [first, second] = [pickSlowly('first'), pickSlowly('second')];
  await second();
  await first();
  await settled();
  assert.equal(stored('a')['m'], 'second');

  const beforeClearing = pickSlowly('third');
  editing.begin();
  editing.pick(undefined);
  await beforeClearing();
  await settled();
  assert.ok(!stored('a')['m']);

  const inEmptyCell = pickSlowly('fourth');
  await editing.clear();
  mark.set(1, 1);
  const inOtherCell = pickSlowly('fifth');
  mark.set(0, 1);
  await editing.clear();
  await Promise.all([inEmptyCell(), inOtherCell()]);
  await settled();
  assert.deepEqual([Boolean(stored('a')['m']), stored('b')['m']], [false, 'fifth']);
});

test('a slow lookup of a link waits while its cell is open again', async () => {
  const { editing, stored, settled, pickSlowly } = await linkCell();
  const found = pickSlowly('first');
  editing.begin();
  await found();
  assert.deepEqual(stored('a'), {});
  editing.cancel();
  await settled();
  assert.deepEqual(stored('a'), { m: 'first' });
});

test('a pasted title stays text while an offline device may have a namesake', async () => {
  const cell = { kind: { field: 'm', label: 'M', kind: 'link', folder: 'machines' }, typed: 'Saw' } as const;
  const client = {
    recordIds: async () => ({ ids: ['id'] }),
    schema: async () => ({ columns: [{ field: 'n', label: 'N', kind: 'text', role: 'title' } as const], views: [] }),
    rows: async () => ({
      rows: [{ key: 'm0', text: '{"n":"Saw"}', context: '', siblings: 1 }],
      others: 0,
      partial: [1],
    }),
  };
  assert.equal((await resolveTitles(client, [cell]))(cell), 'Saw');
});
