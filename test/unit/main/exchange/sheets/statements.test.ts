/** Bank statements, imported month after month. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importSheet, type SheetImport } from '../../../../../main/exchange/sheets/index.ts';
import { type Bucket, openBucket } from './bucket.ts';

const AMOUNTS = { readsAmounts: true };
const PROGRAM = { keepsText: false };
const HEAD = 'Date,Text,Debit,Credit\n';
const DEBITS = `${HEAD}2026-01-02,Glue,4.50,\n2026-01-03,Tape,3.00,\n`;
const JANUARY = `${DEBITS}2026-01-25,Salary,,2400.00`;
const FEBRUARY = `${HEAD}2026-02-10,Refund,,12.50\n2026-02-25,Salary,,2400.00`;

async function take(file: string | Buffer, options: Partial<SheetImport> = {}, into?: Bucket) {
  const bucket = into ?? (await openBucket());
  const request = { bucket: 'b', contentType: 'text/csv', dryRun: false, ...options };
  const report = await importSheet(bucket.engine, Buffer.from(file), request);
  const records = bucket.keys.toSorted().map((key) => bucket.json(key) as Record<string, unknown>);
  return {
    ...report,
    bucket,
    records,
    named: report.warnings.map(({ column = '-', row, code }) => `${column} ${row} ${code}`),
    values: (field: string) => records.map((record) => record[field]).filter((value) => value !== '' && value !== null),
  };
}

test('a statement in Windows-1252 is text, however many of its cells are empty', async () => {
  const file = Buffer.from(`"Name","A","B","C","D"\r\n${'"Zoë","","","",""\r\n'.repeat(2)}`, 'latin1');
  for (const contentType of ['', 'application/octet-stream', 'application/vnd.ms-excel']) {
    const { written, isGuess } = await take(file, { contentType });
    assert.deepEqual([written, isGuess], [2, true]);
  }
});

test('a single line with a date is a record, and one with only an amount gets a warning', async () => {
  const { records, headerRow } = await take('27 Feb 2026,POS,7.85,Kiosk');
  assert.deepEqual([records, headerRow], [[{ A: '2026-02-27', B: 'POS', C: 7.85, D: 'Kiosk' }], 0]);
  assert.equal((await take('POS,27 Feb 2026,7.80')).written, 1);
  assert.deepEqual((await take('Kiosk,7.80')).named, ['- 1 HEADING_ROW']);
  for (const headings of ['Date,Text', 'Name,2025,2026']) {
    const { written, named } = await take(headings);
    assert.deepEqual([written, named], [0, []]);
  }
});

test('a column of dates that a later file fills with serial numbers gets a warning', async () => {
  for (const options of [PROGRAM, { ...AMOUNTS, titles: true }]) {
    const first = await take('Text,Date\nGlue,2026-01-02\nTape,2026-01-03', options);
    const serials = await take('Text,Date\nRent,46054\nFuel,46055.5', options, first.bucket);
    assert.deepEqual(serials.named, ['Date 2 AMBIGUOUS_DATE']);
    assert.match(serials.warnings[0]?.message ?? '', /"46054"/);
    assert.deepEqual((await take('Text,Date\nInk,2026-03-01', options, first.bucket)).named, []);
    assert.deepEqual((await take('Text,Number\nRent,46054\nFuel,46055', options)).named, []);
  }
});

test('a program is warned if a single spelling makes a column numeric, and can keep the text', async () => {
  for (const [file, numbers, texts] of [
    ['id;v\na;1.00\nb;1.00', [1, 1], ['1.00', '1.00']],
    ['id;v\na;-4,50', [-4.5], ['-4,50']],
  ] as const) {
    const read = await take(file, PROGRAM);
    assert.deepEqual([read.values('v'), read.named], [numbers, ['v 2 READ_AS_NUMBER']]);
    const kept = await take(file, { keepsText: true });
    assert.deepEqual([kept.values('v'), kept.named], [texts, []]);
    assert.deepEqual((await take(file, { ...PROGRAM, ...AMOUNTS })).named, []);
  }
  const { bucket } = await take('id;v\na;-3,20\nb;1,00', PROGRAM);
  const later = await take('id;v\nc;-4,50', { keepsText: true }, bucket);
  assert.deepEqual([later.values('v'), later.named], [[-3.2, 1, -4.5], []]);
});

test('a single amount is a number if another column has amounts in its notation', async () => {
  const { bucket, values, named, declared } = await take(JANUARY, AMOUNTS);
  assert.deepEqual([values('Credit'), named, declared?.at(-1)?.decimals], [[2400], [], 2]);
  assert.deepEqual((await take(FEBRUARY, AMOUNTS, bucket)).values('Credit'), [2400, 12.5, 2400]);
  assert.deepEqual((await take(JANUARY.replace('4.50', '#N/A'), AMOUNTS)).values('Credit'), [2400]);
  const both = await take('Tag;Soll;Haben\n13.01.2026;4,50;\n25.01.2026;;2400,00', AMOUNTS);
  assert.deepEqual(['Soll', 'Haben'].map(both.values), [[4.5], [2400]]);
  for (const file of ['Name,Qty,v\nA,3,1.10\nB,4,', 'Name,Size,v\nA,2.5,1.10\nB,4.5,'])
    assert.deepEqual((await take(file, AMOUNTS)).values('v'), ['1.10']);
});

test('amounts that stay text get a warning every month', async () => {
  const { bucket, values, warnings } = await take(JANUARY, PROGRAM);
  assert.deepEqual(values('Credit'), ['2400.00']);
  assert.match(warnings[0]?.message ?? '', /"2400\.00".*"amounts"/);
  assert.deepEqual((await take(FEBRUARY, PROGRAM, bucket)).named, ['Credit 2 LEFT_AS_TEXT']);
});

test('a column that was empty in the first month takes amounts later', async () => {
  const { bucket } = await take(DEBITS, AMOUNTS);
  assert.deepEqual((await take(FEBRUARY, AMOUNTS, bucket)).values('Credit'), [12.5, 2400]);
  const march = await take(`${HEAD}2026-03-02,Glue,4.50,\n2026-03-25,Salary,,2500.00`, AMOUNTS, bucket);
  assert.deepEqual([march.values('Credit'), march.named], [[12.5, 2400, 2500], []]);
  const program = await take(FEBRUARY, PROGRAM, (await take(DEBITS, PROGRAM)).bucket);
  assert.deepEqual([program.values('Credit'), program.named], [['12.50', '2400.00'], ['Credit 2 LEFT_AS_TEXT']]);
});

test('rows that repeat the account number fail with the advice to add them', async () => {
  const january = 'Konto;Datum;Betrag\nDE01;13.01.2026;-4,50\nDE01;14.01.2026;-3,00';
  const february = january.replaceAll('.01.', '.02.');
  const { bucket } = await take(january);
  assert.match((await take(february, {}, bucket)).failures[0]?.message ?? '', /asNew=true or --as-new/);
  assert.equal((await take(february, { asNew: true }, bucket)).records.length, 4);
});
