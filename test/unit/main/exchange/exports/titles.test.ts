import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TableSchema } from '../../../../../main/contract/index.ts';
import { exported, imported, JSON_TYPE, MARKDOWN, sorted, type Tree } from './memory-team.ts';

const SCHEMA: TableSchema = {
  columns: [
    { field: 'name', label: 'Name', kind: 'text', role: 'title' },
    { field: 'text', label: 'Text', kind: 'text', role: 'body' },
  ],
  views: [],
};
const SHOP = 'Acme ~0123456789ab';
const BODY = '# Terms\n\n"Net" 30 ![](files/plan%20~aaaaaaaaaaaa.png)\n';
const row = (key: string, values: object) => ({ bucket: 'b', key, type: JSON_TYPE, text: JSON.stringify(values) });
const VALUES = [
  row(SHOP, { name: 'Nord A/S', text: BODY }),
  row('Bolt ~111111111111', { name: 'Bolt' }),
  row('Bolt ~222222222222', { name: 'Bolt', text: '' }),
  { bucket: 'b', key: 'DMEM\u2215F-12.md', type: MARKDOWN, text: `From [[${SHOP}]]` },
  { bucket: 'b', key: 'files/plan ~aaaaaaaaaaaa.png', type: 'image/png', text: 'png' },
];
const exportOf = (titles: boolean) => exported(VALUES, 'b', { b: SCHEMA }, titles);
const edit = (tree: Tree, path: string, from: string, to: string) =>
  tree.set(path, Buffer.from(String(tree.get(path)).replace(from, to)));
const withBody = (text: string) => VALUES.with(0, row(SHOP, { name: 'Nord A/S', text }));

test('files have their current titles, and return to their keys', async () => {
  const tree = await exportOf(true);
  assert.deepEqual([...tree.keys()].sort(), [
    '.ringleaf-export.json',
    'Bolt (2).json',
    'Bolt.json',
    'DMEM-F-12.md',
    'Nord A-S.json',
    'Nord A-S.md',
    'b.csv',
    'files/plan.png',
  ]);
  assert.equal(String(tree.get('Nord A-S.md')), '# Terms\n\n"Net" 30 ![](files/plan.png)\n');
  assert.equal(String(tree.get('DMEM-F-12.md')), 'From [[Nord A-S]]');
  assert.deepEqual((await imported(tree, 'b')).values, sorted(VALUES));
  tree.delete('Nord A-S.md');
  assert.deepEqual((await imported(tree, 'b')).values, sorted(VALUES));
});

test('without titles, files are named by their keys', async () => {
  const paths = VALUES.map(({ key, type }) => (type === JSON_TYPE ? `${key}.json` : key));
  assert.deepEqual([...(await exportOf(false)).keys()].sort(), ['.ringleaf-export.json', 'b.csv', ...paths].sort());
});

test('an edited body returns to its row, or becomes a note if the JSON has another edit of it', async () => {
  const tree = edit(await exportOf(true), 'Nord A-S.md', '30', '60');
  assert.deepEqual((await imported(tree, 'b')).values, sorted(withBody(BODY.replace('30', '60'))));

  const { values } = await imported(edit(tree, 'Nord A-S.json', '30', '90'), 'b');
  assert.deepEqual(
    values.filter(({ key }) => key !== 'Nord A-S.md'),
    sorted(withBody(BODY.replace('30', '90'))),
  );
  assert.match(values.find(({ key }) => key === 'Nord A-S.md')?.text ?? '', /"Net" 60/);
});

test("a link to a note with the name of the table's file opens the note", async () => {
  const note = { bucket: 'b', key: 'b.csv', type: MARKDOWN, text: '[[b.csv]]' };
  assert.equal(String((await exported([row('a', {}), note], 'b')).get('b.csv.md')), '[[b.csv.md]]');
});

test('a link by title opens the row, and an added one keeps the title', async () => {
  const note = { bucket: 'b', key: 'a.md', type: MARKDOWN, text: '[[Nord A/S]].' };
  const tree = await exported(
    [...VALUES, row('Old ~333333333333', { name: 'Nut', text: 'M4' }), note],
    'b',
    { b: SCHEMA },
    true,
  );
  assert.equal(String(tree.get('a.md')), '[[Nord A-S]].');
  const { values } = await imported(edit(tree, 'a.md', '.', ' [[Nut]]'), 'b');
  assert.equal(values.find(({ key }) => key === note.key)?.text, '[[Nord A/S]] [[Nut]]');
});
