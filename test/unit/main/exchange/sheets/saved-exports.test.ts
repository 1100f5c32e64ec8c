// @tier ci
/** An export returns from a spreadsheet with changes that nobody meant as edits. */
import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import type { ColumnSpec, SheetReport } from '../../../../../main/contract/index.ts';
import { BASE_HEADING } from '../../../../../main/exchange/sheets/changes/export-base.ts';
import { exportTable, importSheet, type SheetImport, writeTable } from '../../../../../main/exchange/sheets/index.ts';
import { CalendarDate, type Cell } from '../../../../../main/shared/fields/cell.ts';
import { loneMember, putRecord } from '../../data/columns/lone-member.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';

await useInlineWorkers();

type Grid = readonly (readonly Cell[])[];

const member = await loneMember();
const WINDOW = { titles: true, readsAmounts: true, withPhrases: true, keepsLater: true };
const OVERWRITE = { onConflict: 'overwrite' } as const;
const TITLE = { field: 'name', label: 'Name', kind: 'text', role: 'title' } as const;
let tables = 0;

/** Makes a folder whose records have the keys `r1`, `r2` and so on. */
async function tableOf(records: readonly object[], columns: readonly ColumnSpec[] = []) {
  const bucket = `table${(tables += 1)}`;
  await member.call('beginBucket', { bucket });
  await member.call('setColumns', { bucket, columns });
  await Promise.all(records.map((record, at) => putRecord(member, bucket, `r${at + 1}`, record)));
  const send = (bytes: Uint8Array, options: Partial<SheetImport> = {}) =>
    importSheet(member.engine(), bytes, { bucket, contentType: '', dryRun: false, ...options });
  return {
    bucket,
    send,
    exported: async ({ base = true, titles = false } = {}): Promise<Grid> => [
      ...(await exportTable(member.engine(), bucket, { base, titles })).rows,
    ],
    take: async (rows: Grid, options: Partial<SheetImport> = {}, format: 'csv' | 'xlsx' = 'csv') =>
      send(await buffer(writeTable(rows, format)), options),
    set: (key: string, field: string, value: unknown) =>
      member.call('patch', { bucket, key, fields: [{ field, to: JSON.stringify(value) }] }),
    values: async (field: string) =>
      (await member.call('rows', { bucket })).rows.map(
        ({ text = '' }) => (JSON.parse(text) as Record<string, unknown>)[field],
      ),
  };
}

const withCell = (rows: Grid, row: number, column: number, cell: Cell): Grid =>
  rows.with(row, rows[row]!.with(column, cell));
/** Puts the cells of some columns into the order of these rows. */
const sorted = (rows: Grid, columns: readonly number[], order: readonly number[]): Grid =>
  rows.map((cells, row) => cells.map((cell, at) => (columns.includes(at) ? rows[order[row - 1] ?? row]![at]! : cell)));
const codesOf = ({ warnings }: SheetReport) => warnings.map(({ code }) => code);
const failedRows = ({ failures }: SheetReport) => failures.map(({ row }) => row);

const CUSTOMERS = [
  { name: 'Diaz', city: 'Ulm', since: '2020-01-14' },
  { name: 'Cole', city: 'Bonn', since: '2021-01-14' },
  { name: 'Berg', city: 'Bonn', since: '2021-01-14' },
  { name: 'Abel', city: 'Kiel', since: '2023-01-14' },
  { name: 'Eder', city: 'Graz', since: '2024-01-14' },
];

test('rows that were sorted without their keys are refused, even if edited', async () => {
  const { exported, take, values } = await tableOf(CUSTOMERS, [TITLE]);
  const rows = withCell(await exported({ titles: true }), 5, 2, 'Linz');
  const respelled = withCell(withCell(rows, 1, 2, 'Jena'), 4, 3, '14.01.2023');
  for (const options of [{}, WINDOW])
    for (const file of [sorted(rows, [1, 2, 3, 4], [4, 3, 2, 1]), sorted(respelled, [1, 2, 3], [4, 3, 2, 1])]) {
      const report = await take(file, options);
      assert.deepEqual(failedRows(report), [2, 3, 4, 5]);
      assert.match(report.failures[0]!.message, /sorted/);
    }
  const withNewRow = sorted([...rows, [null, 'Dunn', 'Rom', null, null]], [1, 2, 3], [1, 2, 3, 4, 6, 5]);
  assert.deepEqual(failedRows(await take(withNewRow, WINDOW)), [6, 7]);
  assert.deepEqual(await values('name'), ['Diaz', 'Cole', 'Berg', 'Abel', 'Eder']);
  assert.deepEqual(await values('city'), ['Ulm', 'Bonn', 'Bonn', 'Kiel', 'Linz']);
});

test('swapped titles, and a row that is edited to equal another, are imported', async () => {
  const { exported, take, values } = await tableOf(CUSTOMERS, [TITLE]);
  const rows = await exported({ titles: true });
  const copied = sorted(rows, [1, 2, 3, 4], [5]);
  assert.partialDeepStrictEqual(await take(copied, { ...OVERWRITE, dryRun: true }), {
    written: 1,
    failed: 0,
    warned: 0,
  });
  const copyAbove = rows.toSpliced(1, 0, rows[1]!.toSpliced(1, 2, 'Dunn', 'Rom'));
  assert.partialDeepStrictEqual(await take(copyAbove, { ...WINDOW, dryRun: true }), { added: 1, failed: 0 });
  const { warnings } = await take(sorted(rows, [1], [4, 3, 2, 1]));
  assert.deepEqual(await values('name'), ['Abel', 'Berg', 'Cole', 'Diaz', 'Eder']);
  // Cole and Berg differ only in their titles, so a sort gives the same two rows.
  assert.deepEqual(
    warnings.map(({ row, code }) => `${row} ${code}`),
    ['3 ROWS_SWAPPED', '4 ROWS_SWAPPED'],
  );
});

test('without titles, swapped rows get a warning, and fail if their bases have moved too', async () => {
  const { exported, take } = await tableOf([
    { who: 'Ada', from: 9 },
    { who: 'Ben', from: 10 },
  ]);
  const rows = await exported();
  assert.deepEqual(failedRows(await take(sorted(rows, [1, 2, 3], [2, 1]))), [2, 3]);
  assert.deepEqual(codesOf(await take(sorted(rows, [1], [2, 1]), { dryRun: true })), []);
  const report = await take(sorted(rows, [1, 2], [2, 1]));
  assert.deepEqual([report.written, codesOf(report)], [2, ['ROWS_SWAPPED', 'ROWS_SWAPPED']]);
});

for (const kind of [undefined, 'number', 'money'] as const)
  test(`exported numbers do not decide how an edited one is read (${kind ?? 'undeclared'})`, async () => {
    for (const base of [true, false]) {
      const records = [2.5, 2.25, 3.5].map((n) => ({ n }));
      const { exported, take, values, set } = await tableOf(records, kind && [{ field: 'n', label: 'n', kind }]);
      const file = withCell(withCell(await exported({ base }), 2, 1, '1,125'), 1, 1, '2.50');
      const cells = [{ row: 3, before: '2.25', after: '1,125' }];
      const asked = await take(file, WINDOW);
      assert.deepEqual([asked.written, asked.ambiguous], [0, [{ column: 'n', kind: 'number', count: 1, cells }]]);
      const options = base ? {} : OVERWRITE;
      assert.ok(codesOf(await take(file, options)).includes('AMBIGUOUS_NUMBER'));
      assert.deepEqual(await values('n'), [2.5, 1125, 3.5]);
      await set('r2', 'n', 2.25);
      const answered = await take([...withCell(file, 3, 1, '3.75'), ['r4', '2,500']], {
        ...options,
        editedNumbers: 'comma',
      });
      assert.ok(!codesOf(answered).includes('AMBIGUOUS_NUMBER'));
      assert.deepEqual(await values('n'), [2.5, 1.125, 3.75, 2.5]);
    }
  });

test('a number is a question only if it is edited, and no other spelling shows the decimal mark', async () => {
  const { exported, take } = await tableOf([2.5, 1.249, 3].map((n) => ({ n })));
  const rows = await exported();
  const asked = async (first: string, last: string) => {
    const { ambiguous } = await take(withCell(withCell(rows, 1, 1, first), 3, 1, last), { ...WINDOW, dryRun: true });
    return ambiguous?.[0]?.cells.map(({ after }) => after);
  };
  assert.deepEqual(await asked('2.5', '1.125'), ['1.125']);
  assert.equal(await asked('2.5', '4.75'), undefined);
  assert.equal(await asked('1,200.5', '1,125'), undefined);
  assert.equal(await asked('2,5', '1,125'), undefined);
});

test('texts that return as other numbers, dates or times are one question for their column', async () => {
  const converted = { '3/4': '03/04/26', '1 1/2': '1.5', '(5)': '-5', '5%': '5.00%', '1:2': '01:02:00 AM' };
  const saved = Object.entries({ ...converted, 'Mar 2024': '03/01/24', M8: 'M10', '1/2': 'half' });
  for (const base of [true, false]) {
    const { exported, take, values } = await tableOf(saved.map(([size]) => ({ size, due: '2026-03-02', n: 1 })));
    const rows = await exported({ base });
    const workbook = withCell(withCell(rows, 1, 1, new CalendarDate('2026-03-04')), 2, 1, '1 1/4');
    const options = base ? {} : OVERWRITE;
    assert.equal((await take(workbook, { ...options, dryRun: true }, 'xlsx')).ambiguous?.[0]?.count, 1);
    const file = rows.map((row, at) => (at === 0 ? row : row.toSpliced(1, 3, saved[at - 1]![1], '2026-03-14', 2)));
    const { ambiguous = [] } = await take(file, { ...options, editedTexts: 'keep' });
    assert.deepEqual(
      ambiguous.map(({ column, kind, count }) => [column, kind, count]),
      [['size', 'text', 6]],
    );
    assert.deepEqual(await values('size'), [...Object.keys(converted), 'Mar 2024', 'M10', 'half']);
    assert.equal((await take(file, WINDOW)).written, 0);
    assert.deepEqual(codesOf(await take(file, { onConflict: 'overwrite' })), ['AMBIGUOUS_TEXT']);
    assert.deepEqual(await values('size'), [...Object.values(converted), '03/01/24', 'M10', 'half']);
  }
});

test('a kept text adds no choice, renames no record and revives none', async () => {
  const size = { field: 'size', label: 'Size', kind: 'choice', choices: ['1/2'] } as const;
  const { bucket, exported, take, values } = await tableOf([{ size: '1/2', n: 1 }], [size]);
  await putRecord(member, bucket, '3-4', { size: '1/2', n: 1 });
  const rows = withCell(await exported({ titles: true }), 2, 1, '01/02/26');
  await member.call('deleteRecord', { bucket, key: 'r1' });
  const file = rows.with(1, rows[1]!.toSpliced(0, 3, '03/04/26', '01/02/26', 2));
  const { ambiguous = [], replaced = [] } = await take(file, { ...WINDOW, editedTexts: 'keep' });
  assert.deepEqual(ambiguous.map(({ column }) => column).toSorted(), ['Size', 'key']);
  assert.deepEqual(replaced[0]?.cells, [{ column: 'n', before: '1', after: '2' }]);
  assert.deepEqual(await values('size'), ['1/2']);
  assert.deepEqual((await member.call('schema', { bucket })).columns[0]?.choices, ['1/2']);
});

test('a base is recognized under any heading', async () => {
  const { exported, take, values, set } = await tableOf([{ n: 10, price: 1 }]);
  const rows = withCell(await exported(), 1, 2, 2);
  await set('r1', 'n', 6);
  for (const heading of ['Do not touch', null])
    assert.equal((await take(withCell(rows, 0, 3, heading))).columns.length, 2);
  assert.deepEqual([await values('n'), await values('price')], [[6], [2]]);
});

test('a base that an earlier import has stored as a field is not the base of later exports', async () => {
  const { exported, take, set } = await tableOf([{ n: 10 }]);
  await set('r1', BASE_HEADING, (await exported())[1]!.at(-1));
  await set('r1', 'n', 6);
  const file = withCell(await exported(), 1, 1, 7);
  for (const rows of [file, file.map((row) => row.toReversed())]) {
    const { written, conflicts, columns } = await take(rows, { dryRun: true });
    assert.deepEqual([written, conflicts, columns.length], [1, undefined, 1]);
  }
  assert.deepEqual(failedRows(await take(withCell(await exported({ base: false }), 1, 1, 7))), [2]);
});

test('a relabelled column is found by the base, and gets a warning without one', async () => {
  const stock = { field: 'n', label: 'Stock', kind: 'number' } as const;
  const { bucket, exported, take, values } = await tableOf([{ n: 10 }], [stock]);
  const [withBase, plain] = [await exported(), await exported({ base: false })];
  const wider = plain.map((row) => [...row, 'Note']);
  assert.deepEqual(codesOf(await take(wider, { dryRun: true })), []);
  await member.call('setColumns', { bucket, columns: [{ ...stock, label: 'On hand' }] });
  assert.deepEqual([codesOf(await take(withCell(withBase, 1, 1, 7))), await values('n')], [[], [7]]);
  const { warnings } = await take(plain);
  assert.partialDeepStrictEqual(warnings, [{ code: 'NEW_COLUMN', column: 'Stock' }]);
  assert.match(warnings[0]!.message, /"On hand"/);
});

test('an edited row restores its record as it was when it was deleted', async () => {
  for (const options of [{}, WINDOW]) {
    const { bucket, exported, take, values, set } = await tableOf([1, 2, 3].map((price) => ({ n: 10, price })));
    const rows = await exported({ titles: options === WINDOW });
    await member.call('move', { from: { bucket, key: 'r3' }, to: { bucket, key: 'renamed' } });
    for (const key of ['r1', 'r2', 'renamed']) {
      await member.call('patch', { bucket, key, fields: [], add: [{ field: 'n', amount: '-4' }] });
      await set(key, 'note', 'later');
      await member.call('deleteRecord', { bucket, key });
    }
    const file = withCell(withCell(withCell(rows, 1, 2, 5), 2, 1, 9), 3, 2, 7);
    assert.deepEqual(failedRows(await take(file, { ...options, dryRun: true })), [3]);
    const report = await take(file, { ...options, ...OVERWRITE });
    assert.partialDeepStrictEqual(report, { added: 3, conflicts: [{ key: 'r2', before: '6', after: '9' }] });
    assert.deepEqual(await values('n'), [6, 9, 6]);
    assert.deepEqual(await values('price'), [5, 2, 7]);
    assert.deepEqual(await values('note'), ['later', 'later', 'later']);
  }
});

test('the end-of-file mark of DOS is neither a row nor part of a cell', async () => {
  const { send, values } = await tableOf([]);
  for (const end of ['\r\n\x1a', '\x1a', '\r\n\x1a\x1a\x1a']) {
    assert.equal((await send(Buffer.from(`Part,n\r\nBolt,1${end}`))).rows, 1);
    assert.deepEqual(await values('n'), [1]);
  }
});
