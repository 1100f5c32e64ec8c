/** Planning, running and undoing bulk edits. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { readBlock } from '../../../../../renderer/ui/platform/clipboard-cells.ts';
import { writeBlock } from '../../../../../renderer/ui/platform/clipboard-blocks.ts';
import { planChanges, planTyped, sharedValue } from '../../../../../renderer/workspace/table/bulk-edit.ts';
import { toTableRow, type TableRow } from '../../../../../main/shared/table/rows.ts';
import { openTable } from './saving/open-table.ts';

test('a block is read and written like spreadsheets', async () => {
  assert.deepEqual(readBlock('a\tb\r\n"two\nlines"\t"say ""hi"""\r\n'), [
    ['a', 'b'],
    ['two\nlines', 'say "hi"'],
  ]);
  assert.deepEqual(readBlock('5" pipe\t'), [['5" pipe', '']]);
  const cells = fc.array(fc.array(fc.string(), { minLength: 2, maxLength: 4 }), { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.property(cells, (rows) => assert.deepEqual(readBlock(writeBlock(rows)), rows)),
    { seed: 7, numRuns: 200 },
  );
});

const row = (key: string, record: object, siblings = 1): TableRow =>
  toTableRow({ key, text: JSON.stringify(record), context: 'c', siblings }) ?? assert.fail();

test('a bulk edit is planned before anything is written', () => {
  const rows = [row('a', { n: 1 }), row('b', { n: 2 }), row('c', {}), row('d', { n: 1 }, 2), row('e', { n: [1] })];
  const { changes, leftOut, fault } = planChanges(
    rows.map((one) => ({ row: one, column: 'n', kind: 'number', typed: '2' })),
  );
  assert.deepEqual(
    [changes.map(({ seen, written }) => [seen.key, written]), leftOut, fault],
    [
      [
        ['a', '2'],
        ['c', '2'],
      ],
      2,
      null,
    ],
  );
  assert.match(planChanges([{ row: rows[0], column: 'n', kind: 'number', typed: '1,5' }]).fault ?? '', /1,5.*point/);
});

test('a bulk edit is applied and undone as a whole', async () => {
  const { api, table, editing, values } = await openTable({
    a: { place: 'B12' },
    b: { place: 'B12' },
    c: { place: 'B12' },
  });
  const changes = table.rows.map((seen) => ({ seen, column: 'place', written: '"Attic"' }));
  await api('b').put({
    bucket: 'b',
    key: 'k',
    value: '{"place":"Cellar"}',
    encoding: 'utf8',
    contentType: 'application/json',
    context: api('b').read.context,
  });
  const notice = await editing.run(changes);
  assert.deepEqual(values(), [{ place: 'Attic' }, { place: 'Cellar' }, { place: 'Attic' }]);
  assert.match(notice?.text ?? '', /^2 cells changed\. Skipped 1 cell/);
  const step = notice?.step;
  assert.ok(step !== undefined && 'keysOf' in step);
  assert.deepEqual(step.keysOf('skipped'), ['b']);
  const undone = await editing.undoStep(step);
  assert.deepEqual(values(), [{ place: 'B12' }, { place: 'Cellar' }, { place: 'B12' }]);
  assert.deepEqual(undone, { tone: 'success', text: '2 cells reverted.' });
  table.close();
});

test("a bulk edit starts with the records' shared value", () => {
  const rows = [row('a', { room: 'B12', n: 1, works: true }), row('b', { room: 'B12', n: 2, works: true })];
  assert.deepEqual(
    ['room', 'n', 'works', 'other'].map((name) => sharedValue(rows, name)),
    ['B12', '', 'yes', ''],
  );
});

test('a typed addition sums numbers, moves counts and spares text', () => {
  const plan = (kind: 'number' | 'count', values: readonly unknown[]) =>
    planTyped(
      values.map((n, at) => ({
        row: row(`r${at}`, { n }),
        column: 'n',
        kind: { field: 'n', label: 'N', kind },
        typed: '+5',
      })),
    );
  assert.deepEqual(
    plan('number', [1, null]).changes.map(({ written }) => written),
    ['6', '5'],
  );
  const { changes, additions } = plan('count', [1]);
  assert.deepEqual([changes, additions[0]?.amount, additions[0]?.written], [[], 5, '6']);
  assert.match(plan('number', [1, 'ask']).fault ?? '', /r1.*doesn’t contain a number/);
  assert.match(plan('count', Array(101).fill(1)).fault ?? '', /up to 100 counts/);
});
