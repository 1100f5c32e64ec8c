import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { SheetReport } from '../../../../../main/contract/index.ts';
import { exportTable, importSheet, type SheetImport } from '../../../../../main/exchange/sheets/index.ts';
import { cellToText } from '../../../../../main/shared/fields/cell.ts';
import { type Bucket, openBucket } from './bucket.ts';

const take = (bucket: Bucket, lines: readonly string[], options: Partial<SheetImport> = {}): Promise<SheetReport> =>
  importSheet(bucket.engine, Buffer.from(lines.join('\r\n')), {
    bucket: 'b',
    contentType: 'text/csv',
    dryRun: false,
    onConflict: 'overwrite',
    ...options,
  });

const there = (texts: readonly (string | number)[]): Promise<Bucket> =>
  openBucket(texts.map((t, at) => [`k${at}`, JSON.stringify({ t })]));
const lines = (cells: readonly string[]): readonly string[] => ['key;t', ...cells.map((cell, at) => `k${at};${cell}`)];
const textsIn = (bucket: Bucket): readonly unknown[] =>
  bucket.keys.map((key) => (bucket.json(key) as { readonly t: unknown }).t);

test('reformatted values are not written, even in a mixed column', async () => {
  for (const [text, cell] of [
    ['2026-03-02', '02.03.2026'],
    ['2026-03-31', '3/31/2026'],
    ['2026-03-31', '3/31/26'],
    ['1931-03-02', '02.03.31'],
    ['2026-03-02 14:30:25', '02.03.2026 14:30'],
    ['2026-03-02T09:15', '02.03.2026 9:15:00'],
    ['09:15', '9:15'],
    ['9:15', '09:15:00'],
    ['1-2', '2-Jan'],
    ['1-2', '01. Feb'],
    ['MARCH1', '1-Mar'],
    ['true', 'WAHR'],
    ['1.10', '1,1'],
    ['2E3', '2.00E+03'],
  ] as const) {
    const bucket = await there([text, 'on request']);
    assert.equal(
      (await take(bucket, lines([cell, 'on request']))).written,
      0,
      `${text} reformatted as ${cell} must not be written`,
    );
  }
});

test('existing records reveal the order of day and month', async () => {
  const bucket = await there(['2026-03-02', '2026-04-05', '2026-05-06']);
  const seen: unknown[] = [];
  const { written, columns } = await take(bucket, lines(['3/2/2026', '4/7/2026', '5/6/2026']), {
    onTable: ({ columns: found }) => void seen.push(found.at(-1)?.kind),
  });
  assert.deepEqual([written, columns[0]?.kind, seen.at(-1)], [1, 'date', 'date']);
  assert.deepEqual(textsIn(bucket), ['2026-03-02', '2026-04-07', '2026-05-06']);
  const unclear = await there(['2026-03-02', 'soon']);
  assert.match(
    (await take(unclear, lines(['4/5/2026', 'soon']))).failures[0]?.message ?? '',
    /could be 2026-05-04 or 2026-04-05/,
  );
});

test('a changed date stays a date in a mixed column', async () => {
  const bucket = await there(['2026-03-02', '2026-03-02 14:30', 'soon', 'never']);
  await take(bucket, lines(['03.03.2026', '03.03.2026 9:00', '04.04.2026', 'never']));
  assert.deepEqual(textsIn(bucket), ['2026-03-03', '2026-03-03 09:00', '04.04.2026', 'never']);
});

test('added zeros count as an edit', async () => {
  const bucket = await there(['1.1', '7', '1.5']);
  await take(bucket, lines(['1.10', '007', '1.50']));
  assert.deepEqual(textsIn(bucket), ['1.10', '007', '1.50']);
});

const STOCK = ['007', '012', '2026-03-02', '1-2', '4006381333931', '1.10', 'B12'];
const SAVED = [
  'No;Place',
  '7;C3',
  '12;A1',
  '02.03.2026;A1',
  '01. Feb;A1',
  '4,00638E+12;A1',
  '1,1;A1',
  'B12;A1',
  '13;A1',
];

function stock(...names: readonly string[]): Promise<Bucket> {
  return openBucket(names.map((name) => [name, JSON.stringify({ No: name, Place: 'A1' })]));
}

test('a record is matched although its name was reformatted', async () => {
  const saved = SAVED.map((line, at) => `${at === 0 ? 'key' : (line.split(';')[0] ?? '')};${line}`);
  for (const file of [SAVED, saved]) {
    const bucket = await stock(...STOCK);
    const { written, failed, respelled } = await take(bucket, file, { findsRespelled: true });
    assert.deepEqual(
      [written, failed, respelled?.length, respelled?.[0]],
      [2, 0, 6, { row: 2, name: '7', keys: ['007'] }],
    );
    assert.deepEqual(bucket.keys, [...STOCK, '13']);
    assert.deepEqual(
      [bucket.json('007'), bucket.json('1-2')],
      [
        { No: '007', Place: 'C3' },
        { No: '1-2', Place: 'A1' },
      ],
    );
  }
});

test('by default, a reformatted name fails its row', async () => {
  const bucket = await stock(...STOCK);
  const { written, failed, failures, respelled } = await take(bucket, SAVED);
  assert.deepEqual([written, failed, respelled?.length, bucket.keys], [1, 6, 6, [...STOCK, '13']]);
  assert.match(failures[0]?.message ?? '', /"7" may be the record "007".*--respelled.*--no-respelled/);
  assert.equal((await take(bucket, SAVED, { findsRespelled: false })).written, 6);
  assert.deepEqual([bucket.keys.length, bucket.json('007')], [STOCK.length + 7, { No: '007', Place: 'A1' }]);
  assert.equal((await take(bucket, SAVED)).respelled, undefined, 'names that have records must not be reported');
});

test('a base proves a reformatted key, even if another record has that spelling', async () => {
  for (const keys of [['007'], ['007', '7'], ['7', '007']]) {
    const bucket = await stock(...keys);
    const [heading = [], ...rows] = (await exportTable(bucket.engine, 'b', { base: true, only: keys })).rows;
    const saved = rows.map(([key, , , base]) => ['7', '7', `Shelf ${cellToText(key)}`, cellToText(base)].join());
    const { written, failed, respelled, conflicts } = await take(bucket, [heading.map(cellToText).join(), ...saved]);
    assert.deepEqual([written, failed, respelled, conflicts], [keys.length, 0, undefined, undefined]);
    assert.deepEqual(
      bucket.keys.map((key) => bucket.json(key)),
      bucket.keys.map((key) => ({ No: key, Place: `Shelf ${key}` })),
    );
  }
});

test('a base proves the reformatted key of a deleted record, which stays deleted', async () => {
  const bucket = await stock('007');
  const [heading = [], row = []] = (await exportTable(bucket.engine, 'b', { base: true })).rows;
  await bucket.put('007', undefined);
  const file = [heading, ['7', '7', ...row.slice(2)]].map((cells) => cells.map(cellToText).join());
  const { written, later } = await take(bucket, file);
  assert.deepEqual([written, later, bucket.keys], [0, 1, ['007']]);
});

test('a row with its own record, or two candidates, is not rematched', async () => {
  const options = { findsRespelled: true };
  const own = await stock('7', '007', '1.1');
  assert.deepEqual((await take(own, ['No,Place', '7,C3', '007,A1', '1.10,A1'], options)).respelled, undefined);
  assert.deepEqual([own.json('7'), own.keys.length], [{ No: '7', Place: 'C3' }, 4]);
  const two = await take(await stock('007', '07'), ['No,Place', '7,C3', '5,A1'], options);
  assert.deepEqual([two.written, two.failures.map(({ row }) => row)], [1, [2]]);
  assert.match(two.failures[0]?.message ?? '', /"7" may be the row "007" or "07"/);
  const books = await take(await stock('4006381333931'), ['No,Place', '4.00638E+12,C3', '4.00638E+12,A1'], options);
  assert.deepEqual([books.written, books.failed], [0, 2], 'two rows that match one record must both fail');
});

// @tier ci, portable
test('thousands of similar long numbers keep candidate lists short', async () => {
  const numbers = Array.from({ length: 3_000 }, (_, at) => String(4_006_381_000_000 + at));
  const { failed, failures, respelled } = await take(
    await stock(...numbers),
    ['No,Place', ...numbers.map(() => '4.00638E+12,C3')],
    { findsRespelled: true },
  );
  assert.deepEqual([failed, respelled?.[0]?.keys], [3_000, numbers.slice(0, 4)]);
  assert.match(failures[0]?.message ?? '', /"4006381000000" or "4006381000001" or "4006381000002" or another row/);
});
