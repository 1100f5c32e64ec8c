import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import writeWorkbookFile from 'write-excel-file/node';
import { ApiError } from '../../../../../main/contract/api-error.ts';
import type { SheetReport } from '../../../../../main/contract/index.ts';
import { importSheet, type SheetImport } from '../../../../../main/exchange/sheets/index.ts';
import type { Command, Outcome } from '../../../../../p2p/index.ts';
import { TIMEOUT } from '../../../../patience.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { type Bucket, openBucket } from './bucket.ts';

await useInlineWorkers();

const INVENTORY =
  'Number;Name;Room;Bought;Price\n007;Microscope "Alpha";B12;02.03.2026;1.249,50\n012;Scales, large;B12;17.11.2025;89,00\n0130;Überspannungsschutz;C3;;12,90\n';

function take(bucket: Bucket, file: string | Uint8Array, options: Partial<SheetImport> = {}): Promise<SheetReport> {
  return importSheet(bucket.engine, Buffer.from(file), {
    bucket: 'b',
    contentType: 'text/csv',
    dryRun: false,
    onConflict: 'overwrite',
    ...options,
  });
}

const kindsOf = ({ columns }: SheetReport): Record<string, string> =>
  Object.fromEntries(columns.map(({ name, kind }) => [name, kind]));

test('a German inventory becomes records, with its leading zeros', async () => {
  const bucket = await openBucket();
  const report = await take(bucket, INVENTORY, { keyColumn: 'Number' });
  assert.deepEqual([report.rows, report.written, report.failures], [3, 3, []]);
  assert.deepEqual(kindsOf(report), { Number: 'text', Name: 'text', Room: 'text', Bought: 'date', Price: 'text' });
  assert.deepEqual(bucket.json('007'), {
    Number: '007',
    Name: 'Microscope "Alpha"',
    Room: 'B12',
    Bought: '2026-03-02',
    Price: '1.249,50',
  });
  assert.deepEqual(bucket.json('0130'), {
    Number: '0130',
    Name: 'Überspannungsschutz',
    Room: 'C3',
    Bought: null,
    Price: '12,90',
  });
});

test('every common form of a spreadsheet is read', async () => {
  const expected = await openBucket();
  await take(expected, INVENTORY);
  const forms: Record<string, string | Uint8Array> = {
    'with a mark': `\uFEFF${INVENTORY}`,
    'UTF-16 of Excel': Buffer.from(`\uFEFF${INVENTORY.replaceAll(';', '\t').replace('"Alpha"', '"Alpha"')}`, 'utf16le'),
    'Windows-1252': Buffer.from(INVENTORY, 'latin1'),
    'line ends of Windows': INVENTORY.replaceAll('\n', '\r\n'),
    'line ends of two systems': INVENTORY.replace('\n', '\r\n'),
    tabs: INVENTORY.replaceAll(';', '\t'),
    'sep=': `sep=;\r\n${INVENTORY}`,
    'a title above': `Inventory 2026;;;;\n;;;;\n${INVENTORY}`,
    'empty rows and columns': INVENTORY.replaceAll('\n', ';;\n').replace('012', ';;;;;;\n012'),
  };
  for (const [what, file] of Object.entries(forms)) {
    const bucket = await openBucket();
    await take(bucket, file);
    assert.deepEqual(bucket.keys, expected.keys, what);
    for (const key of expected.keys) assert.equal(bucket.text(key), expected.text(key), what);
  }
});

test('a second import writes only what changed', async () => {
  const bucket = await openBucket();
  await take(bucket, INVENTORY);
  const again = await take(bucket, INVENTORY);
  assert.deepEqual([again.written, again.unchanged, bucket.writes], [0, 3, 3]);
  const moved = await take(bucket, INVENTORY.replace('large;B12', 'large;A1'));
  assert.deepEqual([moved.written, moved.unchanged], [1, 2]);
  assert.equal((bucket.json('012') as { Room: string }).Room, 'A1');
});

test('a row changes only its own fields', async () => {
  const text = '{ "lenses" : 4.0, "Room":"B12",\r\n  "Qty": "5" }';
  const bucket = await openBucket([['M1', text]]);
  assert.equal((await take(bucket, 'No,Room,Qty\nM1,B12,5\n', { keyColumn: 'No' })).written, 1);
  assert.equal(bucket.text('M1'), '{ "lenses" : 4.0, "Room":"B12",\r\n  "Qty": "5", "No": "M1" }');
  await take(bucket, 'No,Room,Qty\nM1,C3,5\n', { keyColumn: 'No' });
  assert.equal(bucket.text('M1'), '{ "lenses" : 4.0, "Room":"C3",\r\n  "Qty": "5", "No": "M1" }');
});

test('invalid rows are reported and the others imported', async () => {
  const bucket = await openBucket([
    ['note', 'Just words'],
    ['two', '{}'],
    ['two', '{"a":1}'],
  ]);
  const report = await take(bucket, 'Id,a\nx,1\n,2\nx,3\nnote,4\ntwo,5\ny,6\n', { keyColumn: 'Id' });
  assert.deepEqual([report.written, report.failed], [2, 4]);
  assert.deepEqual(
    report.failures.map(({ row, message }) => [row, message]),
    [
      [3, 'The column "Id" is empty in this row.'],
      [4, 'Row 2 has the same "Id": x'],
      [5, '"note" already exists and isn’t a row.'],
      [6, '"two" has 2 conflicting versions. Resolve the conflict first.'],
    ],
  );
  await assert.rejects(take(bucket, 'a,b\n1,2\n', { keyColumn: 'c' }), {
    code: 'BAD_REQUEST',
    message: 'Couldn’t find the column "c". Available columns: "a", "b".',
  });
});

// @tier ci
test('a file that is not a table is refused', async () => {
  const files: [string | Uint8Array, RegExp][] = [
    ['', /empty/],
    [Buffer.from([0xd0, 0xcf, 0x11, 0xe0, 0, 0]), /XLSX or CSV/],
    [Buffer.from([0x50, 0x4b, 3, 4, 9, 9]), /workbook is damaged/],
    [Buffer.from([0, 1, 2, 0, 5, 0, 0, 0xff]), /isn’t a text file/],
    [zipSync({ 'Index/Document.iwa': strToU8('x') }), /Numbers file\. Save it as XLSX/],
    ['\uFEFF<html xmlns:x="urn:schemas-microsoft-com:office:excel"><table><tr><td>a</td></tr></table>', /web page/],
    ['<?xml version="1.0"?>\n<Workbook/>', /web page/],
    ['<table border=1>\n<tr><td>a,b</td></tr>\n', /web page/],
    ['<title>Report</title>\n<table>\n<tr><td>a,b</td></tr>\n', /web page/],
    ['<script src="sort.js"></script><table><tr><td>a,b</td></tr>', /web page/],
    ['%PDF-1.7\n1 0 obj\n', /PDF/],
    ['{\\rtf1\\ansi a;b\\par\n}', /text document/],
  ];
  for (const [file, message] of files)
    await assert.rejects(take(await openBucket(), file, { contentType: '' }), { code: 'BAD_REQUEST', message });
});

test('a text file is read regardless of its content type', async () => {
  for (const contentType of [
    'application/vnd.ms-excel',
    'application/csv; charset=windows-1252',
    'application/octet-stream',
  ]) {
    const bucket = await openBucket();
    await take(bucket, Buffer.from('Name;City\r\nAda;Zürich\r\n', 'latin1'), { contentType });
    assert.deepEqual(bucket.json('Ada'), { Name: 'Ada', City: 'Zürich' }, contentType);
  }
  const page = await openBucket();
  await take(page, 'Tag,Means\n<b>,bold\n');
  assert.deepEqual(page.json('<b>'), { Tag: '<b>', Means: 'bold' });
  const sales = await openBucket();
  await take(sales, '<DIVISION>,<TABLE>\nNorth,4\n');
  assert.deepEqual(sales.json('North'), { '<DIVISION>': 'North', '<TABLE>': 4 });
});

test('unnamed and equally named columns are told apart', async () => {
  const report = await take(await openBucket(), 'Name,Size,,Size,Size (2)\na,1,x,2,3\nb,1,y,2,3\n');
  assert.deepEqual(
    report.columns.map(({ name }) => name),
    ['Name', 'Size', 'C', 'Size (3)', 'Size (2)'],
  );
});

test('rows with the same name never overwrite each other', async () => {
  const bucket = await openBucket();
  await take(bucket, 'What,Kind\nTool,Saw\nTool,Drill\nLamp,Desk\n');
  assert.deepEqual(bucket.keys, ['Tool', 'Tool (2)', 'Lamp']);
  await bucket.put('Tool', '{"What":"Tool","Kind":"Saw","Lent to":"Ada"}');
  const swapped = await take(bucket, 'What,Kind\nTool,Drill\nTool,Saw\nLamp,Floor\n');
  assert.deepEqual([swapped.written, swapped.failures.map(({ row }) => row)], [1, [2, 3]]);
  assert.deepEqual(bucket.json('Tool'), { What: 'Tool', Kind: 'Saw', 'Lent to': 'Ada' });
});

test('an array in a cell is imported whole or refused', async () => {
  const bucket = await openBucket([['a', '{"tags": ["x", "y"]}']]);
  await take(bucket, 'key,tags\na,"[""x"", ""z""]"\n');
  assert.deepEqual(bucket.json('a'), { tags: ['x', 'z'] });
  assert.match((await take(bucket, 'key,tags\na,x and z\n')).failures[0]?.message ?? '', /isn’t valid JSON/);
});

test('a title page before the list is left out', async () => {
  const cover = [[{ value: 'Exported from the lab, 2 March' }]];
  const table = [
    ['Name', 'Room'],
    ['Scales', 'B12'],
  ].map((row) => row.map((value) => ({ value })));
  const bucket = await openBucket();
  const { leftOut } = await take(
    bucket,
    await writeWorkbookFile([
      { data: cover, sheet: 'Read me' },
      { data: table, sheet: 'Items' },
      { data: table, sheet: 'Old' },
    ]).toBuffer(),
  );
  assert.deepEqual(leftOut, { sheets: ['Read me', 'Old'] });
  assert.deepEqual(bucket.json('Scales'), { Name: 'Scales', Room: 'B12' });
});

test('a one-column list is preferred to later sheets', async () => {
  const sheetOf = (sheet: string, ...rows: string[][]) => ({
    sheet,
    data: rows.map((row) => row.map((value) => ({ value }))),
  });
  const bucket = await openBucket();
  const { leftOut } = await take(
    bucket,
    await writeWorkbookFile([
      sheetOf('Guests', ['Name'], ['Ada'], ['Grace']),
      sheetOf('Legend', ['Sign', 'Means'], ['x', 'comes']),
      sheetOf('Remark', ['Bring cake']),
    ]).toBuffer(),
  );
  assert.deepEqual([bucket.keys, leftOut], [['Ada', 'Grace'], { sheets: ['Legend', 'Remark'] }]);
});

test('a preview writes nothing', async () => {
  const bucket = await openBucket();
  assert.deepEqual([(await take(bucket, INVENTORY, { dryRun: true })).written, bucket.writes], [3, 0]);
});

// @tier ci
test('a long import yields to other work', async () => {
  const file = ['Name,Room', ...Array.from({ length: 20_000 }, (_, at) => `Item ${at},B12`)].join('\n');
  const bucket = await openBucket();
  // The engine takes a turn for each read, which would hide an import that never yields.
  const missing = await bucket.engine.execute({ kind: 'get', bucket: 'b', key: 'missing' });
  const execute = async (command: Command) => (command.kind === 'get' ? missing : bucket.engine.execute(command));
  let [turns, isReading] = [0, false];
  const count = (): void => {
    if (isReading) turns += 1;
    other = setImmediate(count);
  };
  let other = setImmediate(count);
  await take({ ...bucket, engine: { ...bucket.engine, execute } }, file, {
    dryRun: true,
    onTable: () => (isReading = true),
  });
  clearImmediate(other);
  assert.ok(turns > 3, `the import yielded only ${turns} times`);
});

test('the user decides the kind of ambiguous columns', async () => {
  const dates = 'Name,Due\na,03/04/2026\nb,05/06/2026\n';
  const report = await take(await openBucket(), dates);
  assert.deepEqual(report.columns[1], { name: 'Due', kind: 'text', isEitherDate: true });
  const bucket = await openBucket();
  await take(bucket, dates, { choices: new Map([['Due', { kind: 'date', dayOrder: 'day-first' }]]) });
  assert.deepEqual(bucket.json('a'), { Name: 'a', Due: '2026-04-03' });
  assert.equal(
    kindsOf(await take(await openBucket(), 'Name,Price\na,1.249\nb,899\n')).Price,
    'text',
    'an ambiguous number must stay text',
  );
  assert.equal(kindsOf(await take(await openBucket(), 'Name,Weight\na,1.249\nb,2.5\n')).Weight, 'number');
});

test('amounts become numbers if the user chooses that kind', async () => {
  const bucket = await openBucket();
  const prices = 'Name;Price\na;1.516,17 €\nb;850,07 €\nc;on request\nd;(12,50)\ne;\u22123,00\n';
  assert.equal(kindsOf(await take(bucket, prices, { dryRun: true })).Price, 'text');
  await take(bucket, prices, { choices: new Map([['Price', { kind: 'number' }]]) });
  assert.deepEqual(
    ['a', 'b', 'c', 'd', 'e'].map((key) => bucket.json(key)),
    [
      { Name: 'a', Price: 1516.17 },
      { Name: 'b', Price: 850.07 },
      { Name: 'c', Price: 'on request' },
      { Name: 'd', Price: -12.5 },
      { Name: 'e', Price: -3 },
    ],
  );
  assert.equal((await take(bucket, prices)).written, 0, 'a repeated import without options must write nothing');
});

/** A file with one column of numbers, for existing records. */
function columnOf(...cells: readonly string[]): string {
  return `key;n\n${cells.map((cell, at) => `${at};"${cell}"\n`).join('')}`;
}

function numbersIn(bucket: Bucket): readonly unknown[] {
  return bucket.keys.map((key) => (bucket.json(key) as { readonly n: unknown }).n);
}

function bucketOf(...numbers: readonly unknown[]): Promise<Bucket> {
  return openBucket(numbers.map((n, at) => [String(at), JSON.stringify({ n })]));
}

test('a number that was only reformatted is not written', async () => {
  const shown: readonly (readonly [number | string, string])[] = [
    [118_000, '118.000'],
    [118_000, '118,000'],
    [1_250_000, '1.250.000'],
    [1249.5, '1.250'],
    [0.5, '50%'],
    [50, '50%'],
    [0.3333, '33 %'],
    [12.504, '12.50'],
    [7, '007'],
    [-12.5, '(12.50)'],
    [-3, '-$3.00'],
    [Math.PI, '3.141592654'],
    [1 / 3, '0,333333333'],
    [9_783_161_484_100, '9,78316E+12'],
    ['9783161484100', '9.78316E+12'],
    ['12345678901234567890', '12345678901234500000'],
    ['12,50', '12,5'],
    ['1.249', '1249'],
  ];
  for (const [there, cell] of shown) {
    const report = await take(await bucketOf(there), columnOf(cell));
    assert.deepEqual([report.written, report.failures], [0, []], `${there} reformatted as ${cell} must not be written`);
  }
  const rounded = await bucketOf(3.14159, 2.5);
  assert.equal((await take(rounded, columnOf('3.14', '2.50'))).written, 0, 'the column has two decimals');
});

// @tier ci
test('a file in any language leaves its numbers alone', async () => {
  const format = fc.record({
    language: fc.constantFrom('en', 'de', 'fr', 'de-CH'),
    decimals: fc.integer({ min: 0, max: 4 }),
    useGrouping: fc.boolean(),
  });
  const numbers = fc.array(
    fc.oneof(
      fc.integer({ min: -3_000_000, max: 3_000_000 }),
      fc.integer({ min: -2_000, max: 2_000 }).map((thousands) => thousands * 1_000),
    ),
    { minLength: 1, maxLength: 4 },
  );
  await fc.assert(
    fc.property(format, numbers, async ({ language, decimals, useGrouping }, units) => {
      const values = units.map((unit) => Number((unit / 10 ** decimals).toFixed(decimals)));
      const { format: show } = new Intl.NumberFormat(language, {
        useGrouping,
        minimumFractionDigits: decimals,
        maximumFractionDigits: decimals,
      });
      const report = await take(await bucketOf(...values), columnOf(...values.map((value) => show(value))));
      assert.deepEqual([report.written, report.failures], [0, []]);
    }),
    { seed: 4, numRuns: 300 },
  );
});

test('a changed number is written, or its row is reported', async () => {
  const bucket = await bucketOf(117_000, 1_250_000);
  assert.equal((await take(bucket, columnOf('118.000', '1.250.000'))).written, 1);
  assert.deepEqual(numbersIn(bucket), [118_000, 1_250_000]);
  const why = async (there: readonly unknown[], ...cells: readonly string[]): Promise<readonly string[]> =>
    (await take(await bucketOf(...there), columnOf(...cells))).failures.map(({ row, message }) => `${row}: ${message}`);
  const unclear = ['2: The number "118.000" in "n" could be 118 or 118000. Save the file as XLSX.'];
  assert.deepEqual(await why([117_000], '118.000'), unclear);
  assert.deepEqual(
    await why([118_000, '12.5'], '118.000', '12.5'),
    unclear,
    'the number is ambiguous if the column has a text with a point',
  );
  assert.deepEqual(await why([5], '9,78316E+12'), [
    '2: The number "9,78316E+12" in "n" isn’t exact. Save the file as XLSX.',
  ]);
  assert.deepEqual(await why([118, 3], '118.000', '2,5'), unclear, 'the number is ambiguous if it replaces 118');
  const plain = await bucketOf(12.54, 12, 0.5, 12, 1, '12345678901234567');
  await take(plain, columnOf('13', '12345678901234567', '60%', 'none', '2e-7', '12345678901234569'));
  assert.deepEqual(numbersIn(plain), [13, '12345678901234567', 0.6, 'none', 2e-7, '12345678901234569']);
  const long = await openBucket([['0', '{"n":12345678901234567}']]);
  await take(long, columnOf('12345678901234569'));
  assert.equal(long.text('0'), '{"n":12345678901234569}');
});

test('an amount with two readings stays text', async () => {
  const choices = new Map([['n', { kind: 'number' }]] as const);
  for (const [cells, numbers] of [
    [
      ['12.500', '7'],
      ['12.500', 7],
    ],
    [
      ['12.500', '1.250.000'],
      [12_500, 1_250_000],
    ],
    [
      ['12.500', '0.25'],
      [12.5, 0.25],
    ],
    [
      ['50%', '1.2.3'],
      [0.5, '1.2.3'],
    ],
  ] as const) {
    const bucket = await openBucket();
    await take(bucket, columnOf(...cells), { choices });
    assert.deepEqual(numbersIn(bucket), numbers);
  }
});

test('a row that adds up the others is left out', async () => {
  for (const total of ['Total,3,20.00', 'Summe:,,20', ',Total,20.00']) {
    const bucket = await openBucket();
    const { rows, written, failed, leftOut } = await take(bucket, `Name,Count,Price\na,1,12.50\nb,2,7.50\n${total}\n`);
    assert.deepEqual([rows, written, failed, leftOut], [2, 2, 0, { totalRow: 4 }], total);
  }
  for (const item of ['Total,4,9.50', 'Total station,3,20.00', 'c,3,20.00']) {
    assert.equal((await take(await openBucket(), `Name,Count,Price\na,1,12.50\nb,2,7.50\n${item}\n`)).written, 3, item);
  }
});

test('with a key column, a row named Total is a record', async () => {
  const costs = 'Cost\nRent,100\nStaff,200\nTotal,300\n';
  for (const [file, options] of [
    [`key,${costs}`, {}],
    [`Name,${costs}`, { keyColumn: 'Name' }],
  ] as const) {
    const bucket = await openBucket();
    const { written, leftOut } = await take(bucket, file, options);
    assert.deepEqual([written, leftOut, bucket.keys], [3, undefined, ['Rent', 'Staff', 'Total']]);
  }
});

test('an invalid byte in UTF-8 is reported as a guessed code page', async () => {
  const bucket = await openBucket();
  const [before, after] = ['No,Name\n1,Müller\n2,Caf', '\n3,Löwe\n'].map((text) => Buffer.from(text));
  const { charset, isGuess } = await take(
    bucket,
    Buffer.concat([before ?? Buffer.of(), Buffer.of(0xe9), after ?? Buffer.of()]),
  );
  assert.deepEqual([charset, isGuess], ['windows-1252', true]);
});

test('the window imports locally while other devices are offline', async () => {
  const bucket = await openBucket();
  const asked: string[] = [];
  const { execute } = bucket.engine;
  const engine = {
    ...bucket.engine,
    execute: async (command: Command): Promise<Outcome> => {
      const isHere = (command.kind === 'get' && command.r === 'one') || (command.kind === 'put' && command.w === 'any');
      asked.push(`${command.kind}${isHere ? ' here' : ''}`);
      return isHere || command.kind === 'import-bucket'
        ? execute(command)
        : { kind: 'unreachable', needed: 2, acks: 1, durable: 0 };
    },
  };
  const options = { bucket: 'b', contentType: 'text/csv', dryRun: false };
  const refused = await importSheet(engine, Buffer.from(INVENTORY), options);
  assert.deepEqual(
    [refused.written, refused.failures[0]?.code],
    [0, 'QUORUM_UNREACHABLE'],
    'the offline fallback must be opt-in',
  );
  const report = await importSheet(engine, Buffer.from(INVENTORY), { ...options, fallback: true });
  assert.deepEqual([report.written, report.failed], [3, 0]);
  assert.ok(asked.includes('put here'));
});

test('changes made after the file was saved are kept', async () => {
  const bucket = await openBucket();
  const saved = 'Item,Place,Count\nLamp,A,3\nChair,A,4\nDesk,A,5\n';
  await take(bucket, saved, { keyColumn: 'Item' });
  for (const key of ['Lamp', 'Chair']) await bucket.put(key, bucket.text(key)?.replace('"A"', '"B"') ?? '');
  const changed = saved.replace('A,4', 'A,40').replace('A,5', 'A,50');
  const options = { keyColumn: 'Item', keepsLater: true };
  const { written, unchanged, later } = await take(bucket, changed, options);
  assert.deepEqual([written, unchanged, later], [2, 1, 2]);
  assert.deepEqual(
    ['Lamp', 'Chair', 'Desk'].map((key) => bucket.json(key)),
    [
      { Item: 'Lamp', Place: 'B', Count: 3 },
      { Item: 'Chair', Place: 'B', Count: 40 },
      { Item: 'Desk', Place: 'A', Count: 50 },
    ],
  );
  assert.equal(
    (await take(bucket, changed, { ...options, keepsLater: false })).written,
    2,
    'without keepsLater, the file must win',
  );
});

// @tier ci
test('importing a wide record takes time linear in its columns', TIMEOUT, async () => {
  const COLUMNS = 8_000;
  const lineOf = (cell: (at: number) => string): string =>
    Array.from({ length: COLUMNS }, (_, at) => cell(at)).join(',');
  const file = (change: string): string => `${lineOf((at) => `c${at}`)}\nlamp,${lineOf((at) => `${change}${at}`)}\n`;
  const bucket = await openBucket();
  for (const change of ['a', 'b']) {
    assert.equal((await take(bucket, file(change), { keyColumn: 'c0' })).written, 1);
    assert.equal(Object.values(bucket.json('lamp') as object).at(COLUMNS - 1), `${change}${COLUMNS - 2}`);
  }
});

test("new fields are appended in the record's own layout", async () => {
  for (const [before, after] of [
    ['{}', '{\n  "id": "k",\n  "a": 1,\n  "b": "x"\n}'],
    ['{"id":"k"}', '{"id":"k","a":1,"b":"x"}'],
    ['{ "a": 1.0, "id": "k", "z": [] }', '{ "a": 1.0, "id": "k", "z": [], "b": "x" }'],
    ['{\n\t"id": "k",\n\t"a": 7\n}\n', '{\n\t"id": "k",\n\t"a": 1,\n\t"b": "x"\n}\n'],
  ] as const) {
    const bucket = await openBucket([['k', before]]);
    await take(bucket, 'id,a,b\nk,1,x\n', { keyColumn: 'id' });
    assert.equal(bucket.text('k'), after);
  }
});

// @tier ci
test('a formula error never overwrites a value', async () => {
  const sheet = [
    ['id', 'price', 'sum'],
    ['a', 1.5, 3],
    ['b', 2.5, 5],
  ].map((row) => row.map((value) => ({ value })));
  const { 'xl/worksheets/sheet1.xml': xml, ...others } = unzipSync(await writeWorkbookFile(sheet).toBuffer());
  const faulty = strFromU8(xml ?? new Uint8Array()).replace(
    /<c r="C2"([^>]*?)(?: t="n")?><v>3<\/v>/,
    '<c r="C2"$1 t="e"><f>1/0</f><v>#DIV/0!</v>',
  );
  assert.match(faulty, /DIV/);
  for (const file of [
    zipSync({ ...others, 'xl/worksheets/sheet1.xml': strToU8(faulty) }),
    'id,price,sum\na,1.5,#DIV/0!\nb,2.5,5\n',
  ]) {
    const bucket = await openBucket([['a', '{"id":"a","price":1,"sum":2}']]);
    const report = await take(bucket, file, { keyColumn: 'id' });
    assert.match(report.failures[0]?.message ?? '', /"sum" has a formula error \(#DIV\/0!\)/);
    assert.equal(bucket.text('a'), '{"id":"a","price":1,"sum":2}');
    assert.deepEqual(bucket.json('b'), { id: 'b', price: 2.5, sum: 5 });
    const fresh = await openBucket();
    await take(fresh, file, { keyColumn: 'id' });
    assert.deepEqual(fresh.json('a'), { id: 'a', price: 1.5, sum: '#DIV/0!' });
  }
});

test('only a report for the window has phrases, which repeat the English messages', async () => {
  const file = 'Name,Room\nLamp,"B12\n,C3\n';
  const plain = await take(await openBucket(), file, { keyColumn: 'Name' });
  const forWindow = await take(await openBucket(), file, { keyColumn: 'Name', withPhrases: true });
  assert.deepEqual([...plain.failures, ...plain.warnings].map(Object.keys), [
    ['row', 'code', 'message'],
    ['row', 'code', 'message'],
  ]);
  assert.deepEqual(
    [...forWindow.failures, ...forWindow.warnings].map(({ phrase }) => phrase?.text),
    [...plain.failures, ...plain.warnings].map(({ message }) => message),
  );
});

// @tier ci
test('an error keeps its phrase on the way out of the workbook worker', async () => {
  const notAWorkbook = zipSync({ 'other.xml': strToU8('<document/>') });
  await assert.rejects(
    take(await openBucket(), notAWorkbook),
    (error) => error instanceof ApiError && error.phrase?.id === 'isOtherArchive',
  );
});
