import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importSheet, type SheetImport } from '../../../../../main/exchange/sheets/index.ts';
import { openBucket } from './bucket.ts';

const LAYOUT_CODES = new Set(['SEPARATOR', 'HEADING_ROW', 'TOTAL_ROW', 'QUOTED_ROW']);
const CASH_BOOK = 'Tag;Zweck;Betrag\n02.03.2026;Leim;-4,50';
const COSTS = 'Item,Cost\nGlue,2.5\nTape,1.5\nPaint,6\n';

async function take(file: string, options: Partial<SheetImport> = {}) {
  const bucket = await openBucket();
  const request = { bucket: 'b', contentType: 'text/csv', dryRun: false, ...options };
  const report = await importSheet(bucket.engine, Buffer.from(file), request);
  return {
    ...report,
    records: bucket.keys.toSorted().map((key) => bucket.json(key)),
    doubts: report.warnings.filter(({ code }) => LAYOUT_CODES.has(code)).map(({ row, code }) => `${row} ${code}`),
  };
}

test('balances above a table decide neither its separator nor its headings', async () => {
  for (const above of [
    'Anfang;20,00\nEnde;2,60\n\n',
    'Anfang;20,00\nEnde;2,60\n',
    'Anfang;1.020,00 €;\nEnde;2,60 €;\n;;\n',
    'Kasse, März\nAnfang;20,00\nEnde;2,60\n\n',
    'Inhaber:;Meier, Anna\nOrt:;Berlin, Mitte\n\n',
  ])
    for (const mark of [';', '\t', '|']) {
      const { records, separator, doubts } = await take((above + CASH_BOOK).replaceAll(';', mark));
      assert.deepEqual([records, separator, doubts], [[{ Tag: '2026-03-02', Zweck: 'Leim', Betrag: -4.5 }], mark, []]);
    }
});

test('a comma between digits separates cells if it also separates the headings', async () => {
  const { records, doubts } = await take('No,Hours\n1,8;9;10\n2,8;9;11');
  assert.deepEqual([records[0], doubts], [{ No: 1, Hours: '8;9;10' }, []]);
});

test('an ambiguous separator gets a warning, and can be chosen', async () => {
  for (const [file, separator, record] of [
    ['Name,From;To\nAda,Rome;Oslo', ',', { Name: 'Ada', 'From;To': 'Rome;Oslo' }],
    ['Price\n1,5\n2,25', ';', { Price: 1.5 }],
  ] as const) {
    assert.deepEqual((await take(file)).doubts, ['1 SEPARATOR']);
    const { records, doubts } = await take(file, { separator });
    assert.deepEqual([records[0], doubts], [record, []]);
  }
  assert.deepEqual((await take('sep=,\nName^Room\nAda^B', { separator: '^' })).records, [{ Name: 'Ada', Room: 'B' }]);
});

test('a first row with a date above dates is a record', async () => {
  const file = '02.03.2026;Leim;-4,50\n03.03.2026;Band;-3,00\n14.03.2026;Lack;-9,90';
  assert.deepEqual((await take(file)).records, [
    { A: '2026-03-02', B: 'Leim', C: -4.5 },
    { A: '2026-03-03', B: 'Band', C: -3 },
    { A: '2026-03-14', B: 'Lack', C: -9.9 },
  ]);
  for (const other of ['Glue,3/2/26,$4.50\nTape,3/14/26,$3.00', '2026-03-02 09:15,Ada,\n2026-03-02 10:00,Bob,4'])
    assert.equal((await take(other)).written, 2, other);
  assert.equal((await take(file, { headerRow: 1 })).written, 2);
});

test('years and dates above other numbers are headings', async () => {
  for (const head of ['Name,2025,2026', 'Name,01.03.2026,02.03.2026', 'Name,Count,10']) {
    const { headerRow, doubts } = await take(`${head}\nAda,3,4\nBob,5,6`);
    assert.deepEqual([headerRow, doubts], [1, []], head);
  }
});

test('an ambiguous heading row gets a warning, and can be chosen', async () => {
  for (const [file, doubt, headerRow, rows] of [
    ['Leim;-4,50\nBand;-3,00', '1 HEADING_ROW', 0, 2],
    ['Milestone,2026-01-01,2026-02-01\nRoof,2026-05-01,2026-06-01', '1 HEADING_ROW', 0, 2],
    ['Library,1.2.10\nzlib,2.3.11', '1 HEADING_ROW', 0, 2],
    ['Name,2025\nAda,n/a,new\nBob,3,x\nCy,4,y', '2 HEADING_ROW', 2, 2],
    ['Name:,Count:,\nAda,none,new\nBob,3,x\nCy,4,y', '2 HEADING_ROW', 2, 2],
    [`Konto;Giro\nInhaber;Meier\n\n${CASH_BOOK}`, '4 HEADING_ROW', 4, 1],
  ] as const) {
    assert.deepEqual((await take(file)).doubts, [doubt]);
    assert.deepEqual((await take(file, { headerRow: 1 })).doubts, []);
    assert.equal((await take(file, { headerRow })).written, rows);
  }
});

test('a row that may be a total gets a warning, and can be skipped or kept', async () => {
  for (const last of ['Total cost,10', 'Gesamtkosten,10.01', ',10', 'Razem,10', 'Total,12']) {
    const outcomes = [];
    for (const totalRow of [undefined, 'keep', 'skip'] as const) {
      const { written, doubts, keptTotalRow, leftOut } = await take(COSTS + last, { totalRow });
      outcomes.push([written, doubts, keptTotalRow, leftOut?.totalRow]);
    }
    assert.deepEqual(
      outcomes,
      [
        [4, ['5 TOTAL_ROW'], 5, undefined],
        [4, [], 5, undefined],
        [3, [], undefined, 5],
      ],
      last,
    );
  }
  assert.equal((await take(`${COSTS}Total,10`, { totalRow: 'keep' })).written, 4);
  assert.deepEqual((await take(`${COSTS}Total,10`, { keyColumn: 'Item' })).doubts, ['5 TOTAL_ROW']);
  assert.deepEqual((await take(`${COSTS}Total,10\n\nPrices without tax`)).doubts, ['5 TOTAL_ROW']);
});

test('a total that was added below an export is skipped', async () => {
  assert.deepEqual((await take('key,Item,Cost\na,Glue,2\nb,Tape,3\n,Total,5')).leftOut, { totalRow: 4 });
});

test('an ordinary last row is never skipped', async () => {
  for (const file of [`${COSTS}Total station,900`, 'No,Item\n1,Glue\n2,Tape\n3,Paint'])
    assert.equal((await take(file, { totalRow: 'skip' })).leftOut, undefined, file);
});

test('a row that is quoted as a whole gets a warning, and can be split or kept', async () => {
  const quoted = '"10k,""R2,R3"",2"';
  for (const [file, rows] of [
    [`Value,Refs,Qty\n1k,R1,1\n${quoted}`, [3]],
    [`Value,Refs,Qty\n${quoted},,`, [2]],
    [`"Value,Refs,Qty"\n"1k,R1,1"\n${quoted}`, [1, 2, 3]],
    ['Value;Refs;Qty\n"10k;R2,R3;2"', [2]],
  ] as const) {
    assert.deepEqual(
      (await take(file)).doubts,
      rows.map((row) => `${row} QUOTED_ROW`),
    );
    assert.deepEqual((await take(file, { quotedRows: 'keep' })).doubts, []);
    const { records, doubts, quotedRows } = await take(file, { quotedRows: 'split' });
    assert.deepEqual([records[0], doubts, quotedRows], [{ Value: '10k', Refs: 'R2,R3', Qty: 2 }, [], rows]);
  }
});

test('a quoted title or name is not a quoted row', async () => {
  for (const file of [
    '"Guests, March"\nName,Room\nAda,B',
    'Name,Room\n"Meier, Anna",',
    'Name\n"Meier, Anna"\n"Roth,Bo"',
  ])
    assert.equal((await take(file)).quotedRows, undefined, file);
});
