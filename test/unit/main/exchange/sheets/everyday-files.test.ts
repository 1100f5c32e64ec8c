/** Numbers, ticks and dates as other programs export them. */
import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { exportTable, importSheet, writeTable, type SheetImport } from '../../../../../main/exchange/sheets/index.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { type Bucket, openBucket } from './bucket.ts';

await useInlineWorkers();

const WINDOW = { readsAmounts: true };

async function take(file: string | Buffer, options: Partial<SheetImport> = {}, into?: Bucket) {
  const bucket = into ?? (await openBucket());
  const request = { bucket: 'b', contentType: 'text/csv', dryRun: false, onConflict: 'overwrite' as const, ...options };
  const report = await importSheet(bucket.engine, Buffer.from(file), request);
  assert.deepEqual(report.failures, []);
  assert.equal((await importSheet(bucket.engine, Buffer.from(file), request)).written, 0);
  return {
    ...report,
    bucket,
    kinds: report.declared?.map(({ kind }) => kind),
    named: report.warnings.map(({ column = '-', row, code }) => `${column} ${row} ${code}`),
    values: (field = 'v') => bucket.keys.map((key) => (bucket.json(key) as Record<string, unknown>)[field]),
  };
}

const fileOf = (cells: readonly string[]): string => `id;v\n${cells.map((cell, at) => `r${at};${cell}\n`).join('')}`;

test('computed numbers are numbers, also in a later file', async () => {
  const cells = ['0.5', '0.6666666666666666', '0.10000000000000001', '1500.0', '9.99E+01', '1e-05'];
  for (const file of [fileOf(cells), fileOf(cells).replaceAll('.', ',')])
    for (const bucket of [await openBucket(), (await take(fileOf(['1', '2', '3', '4', '5']))).bucket]) {
      const { values, named } = await take(file, { keyColumn: 'id' }, bucket);
      assert.deepEqual([values(), named], [cells.map(Number), []]);
      assert.match(bucket.text('r3') ?? '', /1500\.0\n/);
    }
});

test('a cell that may be a code keeps its column as text, and is named', async () => {
  for (const cell of [
    '1E5',
    '2E-2',
    '1.500',
    '9.78E+12',
    '1.0E-999',
    '0.12345678901234567891',
    '192.168.100.200',
    'n/a',
  ]) {
    const { values, warnings } = await take(fileOf(['7', cell]), WINDOW);
    assert.deepEqual(values(), ['7', cell]);
    assert.deepEqual(
      warnings.map(({ row, message }) => [row, message.includes(`"${cell}"`)]),
      [[3, true]],
      cell,
    );
  }
});

test('columns of codes stay text', async () => {
  for (const cells of [
    ['007', '1.0'],
    ['1', '1.0', '1.11'],
    ['1.0', '1.9', '1.10'],
    ['12345678901234567', '1.0'],
    ['171 234 567', '172 345 678'],
    ['1E-05', '2E-10'],
  ])
    assert.deepEqual((await take(fileOf(cells), WINDOW)).values(), cells);
});

test('grouped digits follow the decimal mark of the file, with a warning', async () => {
  const file = 'Name;Qty;Price;Part\nLamp;12;1.249,5;1.100\nSaw;3;18,25;1.200\nDrill;1.500;99,9;2.100\n';
  const { values, named } = await take(file, WINDOW);
  assert.deepEqual(['Qty', 'Price', 'Part'].map(values), [
    [12, 3, 1500],
    [1249.5, 18.25, 99.9],
    ['1.100', '1.200', '2.100'],
  ]);
  assert.deepEqual(named, ['Part 2 AMBIGUOUS_NUMBER', 'Qty 4 AMBIGUOUS_NUMBER']);
  const program = await take(file);
  assert.deepEqual(program.kinds, ['text', 'text', 'text', 'text']);
  assert.match(program.warnings[0]?.message ?? '', /"1\.249,5".*"amounts"/);
});

test('cells that do not fit a chosen kind are named', async () => {
  const { values, named } = await take(fileOf(['1.3.2026', 'soon']), { choices: new Map([['v', { kind: 'date' }]]) });
  assert.deepEqual([values(), named], [['2026-03-01', 'soon'], ['v 3 LEFT_AS_TEXT']]);
});

test('"checked" is a tick, and a date may have a 12-hour time', async () => {
  const { kinds, values } = await take('Name,Done,Due\nPaint,checked,3/14/2026 2:30pm\nSand,,4/2/2026 12:05 AM\n');
  assert.deepEqual(kinds, ['text', 'boolean', 'date']);
  assert.deepEqual(['Done', 'Due'].map(values), [
    [true, false],
    ['2026-03-14T14:30', '2026-04-02T00:05'],
  ]);
});

test('"checked" stays a word in a column of text', async () => {
  const { bucket } = await take(fileOf(['broken']));
  assert.deepEqual((await take(fileOf(['', 'checked']), {}, bucket)).values(), ['', 'checked']);
});

test('a time zone is never dropped, and the order of day and month never guessed', async () => {
  const zoned = await take(fileOf(['2026-05-01T14:30+02:00']));
  assert.deepEqual([zoned.values(), zoned.named], [['2026-05-01T14:30+02:00'], ['v 2 LEFT_AS_TEXT']]);
  assert.deepEqual((await take(fileOf(['3/4/2026 9:00am']))).columns[1], {
    name: 'v',
    kind: 'text',
    isEitherDate: true,
  });
});

// @tier ci
test('ISO dates that a workbook stores as text are dates, and its other texts are named', async () => {
  const rows = [
    ['Name', 'Due', 'Sent', 'Qty'],
    ['Lamp', '2027-03-14', '14.03.2027', '12'],
  ];
  const { kinds, named } = await take(await buffer(writeTable(rows, 'xlsx')));
  assert.deepEqual(kinds, ['text', 'date', 'text', 'text']);
  assert.deepEqual(named, ['Sent 2 LEFT_AS_TEXT', 'Qty 2 LEFT_AS_TEXT']);
});

// @tier ci
test('times of day keep their spelling, and survive an export', async () => {
  const cells = [
    '2026-05-01 14:30',
    '2026-06-02',
    '2026-06-03T00:00',
    '2026-06-04T23:59:59',
    '2026-06-05T01:02:03.456',
  ];
  const { bucket, kinds, values } = await take(fileOf(cells));
  assert.deepEqual([kinds, values()], [['text', 'date'], cells]);
  const { rows } = await exportTable(bucket.engine, 'b');
  const workbook = await buffer(writeTable(rows, 'xlsx'));
  for (const file of [workbook, await buffer(writeTable(rows, 'csv'))])
    assert.equal((await take(file, {}, bucket)).written, 0);
  assert.deepEqual((await take(workbook)).values(), [
    '2026-05-01T14:30',
    '2026-06-02',
    '2026-06-03',
    ...cells.slice(3),
  ]);
});

test('a file with reordered columns finds its records, and another table does not', async () => {
  const { bucket } = await take('Name,City\nLamp,Leeds\nSaw,York\nSaw,Hull\n');
  const { named, values } = await take('City,Name\nBath,Lamp\nYork,Saw\nHull,Saw\nRye,Tape\n', {}, bucket);
  assert.deepEqual([named, values('City')], [['Name 1 KEY_COLUMN'], ['Bath', 'York', 'Hull', 'Rye']]);
  await take('Order,Name\nA1,Lamp\n', {}, bucket);
  assert.deepEqual(bucket.keys, ['Lamp', 'Saw', 'Saw (2)', 'Tape', 'A1']);
});

test('a JSON document is refused by name', async () => {
  const board = { name: 'Shop', cards: [{ id: 'c1', name: 'Paint' }] };
  for (const file of [JSON.stringify(board), JSON.stringify([board], null, 2)])
    await assert.rejects(take(file), /JSON, not a spreadsheet/);
});

test('a mostly empty first column still gives its keys when the file is imported again', async () => {
  const people = Array.from({ length: 30 }, (_, at) => `,Person ${at}\n`).join('');
  const { bucket } = await take(`Company,Name\n${people}Velo Trade,Ben\n`);
  assert.deepEqual(bucket.keys.slice(30), ['Velo Trade']);
});

test('a number with an exponent stays text if a double would lose its digits', async () => {
  const cells = ['0.5', '1.2345678901234567890123E+05'];
  assert.deepEqual((await take(fileOf(cells))).values(), cells);
  const exact = ['1.000000000000000056e-01', '2.000000000000000000e-01', '0.25E+01', '-1.50E+00', '0.00E+00'];
  assert.deepEqual((await take(fileOf(exact))).values(), exact.map(Number));
});

test('a text that changes to or from "checked" is an edit', async () => {
  const { bucket } = await take(fileOf(['true', 'unchecked', 'open']));
  const cells = ['checked', 'false', 'open'];
  assert.deepEqual((await take(fileOf(cells), {}, bucket)).values(), cells);
});

test('a time keeps the fraction of a second that a spreadsheet does not show', async () => {
  const { bucket } = await take(fileOf(['2026-05-01 14:30:05.25']));
  for (const cell of ['01.05.2026 14:30', '01.05.2026 14:30:05'])
    assert.equal((await take(fileOf([cell]), {}, bucket)).written, 0);
  assert.deepEqual((await take(fileOf(['01.05.2026 14:31']), {}, bucket)).values(), ['2026-05-01 14:31']);
});

test('a table that only resembles JSON is read', async () => {
  for (const [file, record] of [
    ['[x],task\nyes,Paint\n', { '[x]': 'yes', task: 'Paint' }],
    ['[[Page]]\nHome\n', { '[[Page]]': 'Home' }],
    ['{"a":1};v\nr0;2\n', { '{"a":1}': 'r0', v: 2 }],
    ['42\n', { A: 42 }],
  ] as const) {
    const { bucket } = await take(file);
    assert.deepEqual(
      bucket.keys.map((key) => bucket.json(key)),
      [record],
    );
  }
  for (const cell of ['[[2026]]', '{"a":1}'])
    assert.deepEqual((await take(`${cell}\n`, { headerRow: 0 })).values('A'), [cell]);
  await assert.rejects(take('{"a":1,"b":2}', { headerRow: 0 }), /JSON/);
});

test('a column in which no tick is left means no', async () => {
  const undeclared = await openBucket([
    ['r0', '{"id":"r0","v":true}'],
    ['r1', '{"id":"r1","v":false}'],
  ]);
  for (const bucket of [(await take(fileOf(['checked', '']))).bucket, undeclared]) {
    const { values, written } = await take(fileOf(['', '']), {}, bucket);
    assert.deepEqual([values(), written], [[false, false], 1]);
  }
});

test('1500.0 is an edit of 1500.04, unless the column shows one decimal', async () => {
  for (const cells of [['1500.0'], ['1500.0', '2.5'], ['1500,0', '2,25']]) {
    const { bucket } = await take(fileOf(['1500.04', '2.5']));
    assert.equal((await take(fileOf(cells), {}, bucket)).values()[0], 1500);
  }
  const shown = fileOf(['1500.0', '2.5']);
  const { bucket } = await take(shown);
  await bucket.put('r0', '{"id":"r0","v":1500.04}');
  assert.equal((await take(shown, {}, bucket)).written, 0);
});
