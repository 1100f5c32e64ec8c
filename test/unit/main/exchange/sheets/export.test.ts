import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { strFromU8, unzipSync } from 'fflate';
import { exportTable, importSheet, withoutKeys, writeTable } from '../../../../../main/exchange/sheets/index.ts';
import { CalendarDate } from '../../../../../main/shared/fields/cell.ts';
import type { Rows } from '../../../../../main/exchange/sheets/sheet.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { type Bucket, openBucket } from './bucket.ts';

await useInlineWorkers();

const OPTIONS = { bucket: 'b', contentType: 'text/csv', dryRun: false };

async function csvOf(bucket: Bucket): Promise<string> {
  return String(await buffer(writeTable((await exportTable(bucket.engine, 'b')).rows, 'csv')));
}

function filesOf(rows: Rows): Promise<Buffer[]> {
  return Promise.all([buffer(writeTable(rows, 'csv')), buffer(writeTable(rows, 'xlsx'))]);
}

test('a bucket is exported with the key as its first column', async () => {
  const bucket = await openBucket([
    ['a', '{"Name":"Müller, \\"K\\"","Qty":5,"Due":"2026-03-02"}'],
    ['b', '{"Name":"x","Works":true}'],
    ['note', 'words'],
    ['c', '{"Qty":1}'],
    ['c', '{"Qty":2}'],
  ]);
  assert.equal(
    await csvOf(bucket),
    '\uFEFFkey,Name,Qty,Due,Works\r\na,"Müller, ""K""",5,2026-03-02,\r\nb,x,,,true\r\nc,,2,,\r\n',
  );
  const chosen = await exportTable(bucket.engine, 'b', { only: ['b', 'gone', 'a'] });
  assert.deepEqual(
    Array.from(chosen.rows, ([key]) => key),
    ['key', 'b', 'a'],
  );
  const { leftOut, inConflict } = await exportTable(bucket.engine, 'b');
  assert.deepEqual([leftOut, inConflict.length], [1, 1]);
});

// @tier ci
test("the window's export omits keys that a field duplicates", async () => {
  const bucket = await openBucket([
    ['00031', '{"Item":"Scales","No.":"00031"}'],
    ['00032', '{"Item":"Oven","No.":"00032","Room":"B12"}'],
  ]);
  const rows = await withoutKeys((await exportTable(bucket.engine, 'b')).rows);
  assert.deepEqual(
    [...rows],
    [
      ['No.', 'Item', 'Room'],
      ['00031', 'Scales', null],
      ['00032', 'Oven', 'B12'],
    ],
  );
  for (const file of await filesOf(rows)) {
    const { written, unchanged } = await importSheet(bucket.engine, file, OPTIONS);
    assert.deepEqual([written, unchanged], [0, 2]);
  }
  for (const other of [
    [
      ['key', 'Item'],
      ['a', 'Scales'],
    ],
    [
      ['key', 'No.', 'key'],
      ['a', 'a', 'b'],
    ],
    [
      ['key', 'No.'],
      ['a  b', 'a  b'],
    ],
    [['key', 'No.']],
  ])
    assert.equal(await withoutKeys(other), other);
});

test('a record named Total survives export and import', async () => {
  const costs = { Rent: 100, Staff: 200, Total: 300 };
  const bucket = await openBucket();
  for (const [Item, Cost] of Object.entries(costs)) await bucket.put(Item, JSON.stringify({ Item, Cost }));
  const file = await buffer(writeTable(await withoutKeys((await exportTable(bucket.engine, 'b')).rows), 'csv'));
  const fresh = await openBucket();
  assert.equal((await importSheet(fresh.engine, file, OPTIONS)).written, 3);
});

// @tier ci
test('a large workbook survives export and import', async () => {
  const rows = [
    ['key', 'Number', 'Due'],
    ...Array.from({ length: 9_000 }, (_, at) => [`k${at}`, at, new CalendarDate('2026-03-02')]),
  ];
  const file = await buffer(writeTable(rows, 'xlsx'));
  const bucket = await openBucket();
  const { rows: count, columns, written } = await importSheet(bucket.engine, file, OPTIONS);
  assert.deepEqual([count, written, columns.map(({ kind }) => kind)], [9_000, 9_000, ['number', 'date']]);
  assert.deepEqual(bucket.json('k8999'), { Number: 8_999, Due: '2026-03-02' });
});

test('packed rows keep their types and get later columns', async () => {
  const note = 'n'.repeat(70_000);
  const bucket = await openBucket([
    ['a', JSON.stringify({ Due: '2026-03-02', Note: note })],
    ['b', '{"Qty":2}'],
  ]);
  const { rows } = await exportTable(bucket.engine, 'b');
  assert.deepEqual(
    [...rows],
    [
      ['key', 'Due', 'Note', 'Qty'],
      ['a', new CalendarDate('2026-03-02'), note, null],
      ['b', null, null, 2],
    ],
  );
});

async function partOf(rows: Rows, part: string, title?: string): Promise<string> {
  return strFromU8(unzipSync(await buffer(writeTable(rows, 'xlsx', title)))[`xl/${part}.xml`]!);
}

test('the columns of a workbook fit their cells, and give empty cells their format', async () => {
  const cells = [
    ['Empty', 'Text', 'Due', 'Mixed', 'Long'],
    [null, '東京'.repeat(5), new CalendarDate('2026-03-02'), 1, 'word '.repeat(50)],
    [null, null, null, 'n/a', null],
  ];
  const rows: Rows = { kinds: ['text'], [Symbol.iterator]: () => cells.values() };
  const formats = (await partOf(rows, 'styles')).match(/(?<=<cellXfs.*numFmtId=")\d+/g) ?? [];
  const sheet = await partOf(rows, 'worksheets/sheet1');
  assert.deepEqual(
    Array.from(sheet.matchAll(/width="(\d+)" style="(\d+)"/g), ([, width, at]) => `${width} ${formats[Number(at)]}`),
    ['12 49', '22 49', '12 164', '12 0', '62 49'],
  );
  assert.deepEqual(sheet.match(/r="\d" ht="\d+"/g), ['r="2" ht="80"']);
  assert.doesNotMatch(sheet, /autoFilter/);
  assert.match(await partOf(rows, 'worksheets/sheet1', 'Stock'), /<autoFilter ref="A1:E3"/);
});

test('a sheet gets a name that Excel accepts', async () => {
  for (const [title, name] of [
    [undefined, 'Sheet1'],
    ['???', 'Sheet1'],
    ['History', 'History_'],
    [`'R&D: "26/27"'`, 'R&amp;D &quot;26 27&quot;'],
    ['📦'.repeat(20), '📦'.repeat(15)],
  ])
    assert.equal(/<sheet name="(.*?)"/.exec(await partOf([['key']], 'workbook', title))?.[1], name);
});

test('a CSV row with an embedded formula stands between quotes, and keeps its values', async () => {
  const bucket = await openBucket([
    ['a', '{"text":"x;=5+5;y","n":1}'],
    ['b', '{"text":"x;y"}'],
  ]);
  assert.equal(await csvOf(bucket), '\uFEFFkey,text,n\r\n"a","x;=5+5;y","1"\r\nb,"x;y",\r\n');
});

test('an overlong cell is refused before the first byte', async () => {
  await assert.rejects(
    writeTable(
      [
        ['key', 'Note'],
        ['a', 'n'.repeat(32_768)],
      ],
      'xlsx',
    ).next(),
    { code: 'VALUE_TOO_LARGE' },
  );
});

test('a number too long for a double is exported as written', async () => {
  assert.match(await csvOf(await openBucket([['a', '{"id":12345678901234567890}']])), /a,12345678901234567890/);
});

test('text that looks like a formula stays text', async () => {
  const texts = ['=1+1', '+49 30 123', '-5', '@home', "'=1", '\tx', "it's"];
  const bucket = await openBucket();
  for (const [at, text] of texts.entries()) await bucket.put(`k${at}`, JSON.stringify({ text }));
  const csv = await csvOf(bucket);
  for (const cell of csv.split(/\r\n|,/)) assert.doesNotMatch(cell, /^"?[=+\-@\t]/);
  const fresh = await openBucket();
  await importSheet(fresh.engine, Buffer.from(csv), OPTIONS);
  assert.deepEqual(
    texts.map((_, at) => (fresh.json(`k${at}`) as { text: string }).text),
    texts,
  );
});

const NAME = fc.string({ minLength: 1, maxLength: 8, unit: 'grapheme' }).filter((name) => name.trim() !== '');
const VALUE = fc.oneof(
  fc.string({ unit: 'grapheme', maxLength: 12 }),
  fc.constantFrom(
    '007',
    '5',
    'true',
    '1.10',
    '2026-03-02',
    '1850-03-01',
    '=A1',
    ' x ',
    'a\nb',
    '"',
    '',
    'constructor',
    '__proto__',
    '_x0041_',
    'a\r\nb',
    '\u0007',
    '<a> & b',
  ),
  fc.integer(),
  fc.double({ noNaN: true, noDefaultInfinity: true, min: -1e6, max: 1e6 }),
  fc.boolean(),
  fc.constant(null),
);

test('a field name with surrounding spaces is matched on import', async () => {
  const record = '{" sp ":1,"a\\nb":2,"=f":3,"":4,"x":5,"x (2)":6,"sp":7}';
  const bucket = await openBucket([['k', record]]);
  const { rows } = await exportTable(bucket.engine, 'b');
  for (const file of await filesOf(rows)) {
    await importSheet(bucket.engine, file, OPTIONS);
    assert.equal(bucket.text('k'), record);
  }
});

// @tier ci, portable
test('an exported table has the same fields in another bucket', async () => {
  const record = { ' x': 1, 'y  z': 't', 'a\nb': 2, x: 3, key: 'k' };
  const { rows } = await exportTable((await openBucket([['a', JSON.stringify(record)]])).engine, 'b');
  for (const file of await filesOf(rows)) {
    for (const other of [await openBucket(), await openBucket([['a', '{}']])]) {
      await importSheet(other.engine, file, OPTIONS);
      assert.deepEqual(other.json('a'), record);
    }
  }
});

// @tier ci
test('an exported table writes nothing when imported', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.dictionary(NAME, VALUE, { maxKeys: 4 }), { minLength: 1, maxLength: 4 }),
      async (records) => {
        const bucket = await openBucket();
        for (const [at, record] of records.entries()) await bucket.put(`row ${at}`, JSON.stringify(record));
        const { rows } = await exportTable(bucket.engine, 'b');
        for (const file of await filesOf(rows)) {
          const report = await importSheet(bucket.engine, file, OPTIONS);
          assert.deepEqual([report.written, report.failures], [0, []]);
        }
      },
    ),
    { seed: 20, numRuns: 15 },
  );
});

test('new rows get the field names of existing records', async () => {
  const bucket = await openBucket([['a', JSON.stringify({ Name: 'Lamp', 'Price (EUR)': 3 })]]);
  await importSheet(
    bucket.engine,
    Buffer.from('key,Name ,"Price\n(EUR)",Place \nnew,Saw,5,B2\na,Lamp,3,A1\n'),
    OPTIONS,
  );
  assert.deepEqual(
    [bucket.json('new'), bucket.json('a')],
    [
      { Name: 'Saw', 'Price (EUR)': 5, 'Place ': 'B2' },
      { Name: 'Lamp', 'Price (EUR)': 3, 'Place ': 'A1' },
    ],
  );
});
