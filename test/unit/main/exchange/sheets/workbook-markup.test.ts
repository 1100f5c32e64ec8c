/** Units, currencies and declared ranges, in workbooks that openpyxl and LibreOffice wrote. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import type { ColumnSpec, SheetReport } from '../../../../../main/contract/index.ts';
import { changeSchema } from '../../../../../main/data/columns/schemas.ts';
import { importSheet, type SheetImport } from '../../../../../main/exchange/sheets/index.ts';
import { readLayout } from '../../../../../main/exchange/sheets/layout.ts';
import { readWorkbook } from '../../../../../main/exchange/sheets/read-workbook.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { type Bucket, openBucket } from './bucket.ts';

await useInlineWorkers();

const [XLSX, ODS] = [fixture('xlsx'), fixture('ods')];
const WINDOW = { titles: true, readsAmounts: true, keepsLater: true, findsRespelled: true };
const EUROS = { Price: { kind: 'money', currency: 'EUR' } } as const;

function fixture(format: string): Buffer {
  return readFileSync(new URL(`../../../../fixtures/workbooks/office.${format}`, import.meta.url));
}

async function declare(columns: Record<string, Partial<ColumnSpec>>): Promise<Bucket> {
  const bucket = await openBucket();
  await changeSchema(
    bucket.engine,
    'b',
    Object.entries(columns).map(([column, set]) => ({ column, set: { label: column, ...set } })),
  );
  return bucket;
}

const take = (bucket: Bucket, file: Buffer, options: Partial<SheetImport>) =>
  importSheet(bucket.engine, file, {
    bucket: 'b',
    contentType: '',
    dryRun: false,
    onConflict: 'overwrite',
    ...options,
  });
const valuesOf = (bucket: Bucket, field: string) =>
  bucket.keys.toSorted().map((key) => (bucket.json(key) as Record<string, unknown>)[field]);
const warningsOf = ({ warnings }: Pick<SheetReport, 'warnings'>) =>
  warnings.map(({ row, column, code }) => `${column ?? row} ${code}`);

// @tier ci, portable
test('with amounts, another currency is text in a column of euros', async () => {
  for (const file of [XLSX, ODS]) {
    const bucket = await declare(EUROS);
    const report = await take(bucket, file, { sheet: 'Prices', ...WINDOW });
    assert.deepEqual(valuesOf(bucket, 'Price'), ['¥9,000', 12.5, 2, 30, '-₹70.5']);
    assert.deepEqual(warningsOf(report), ['3 NOT_A_NUMBER', '5 NOT_A_NUMBER']);
  }
});

// @tier ci, portable
test('with amounts, new columns keep mixed units and leading zeros, and yuan are CNY', async () => {
  for (const file of [XLSX, ODS]) {
    const bucket = await openBucket();
    const report = await take(bucket, file, { sheet: 'Units', ...WINDOW });
    assert.deepEqual(valuesOf(bucket, 'Weight'), ['5 kg', '500 g']);
    assert.partialDeepStrictEqual(bucket.json('Rice'), { Yuan: 80, Phone: '06 12 34 56 78', Net: 4, Time: 1 });
    assert.equal(report.declared?.find(({ field }) => field === 'Yuan')?.currency, 'CNY');
    assert.deepEqual(warningsOf(report), ['Weight LEFT_AS_TEXT', 'Time READ_AS_NUMBER']);
  }
});

// @tier full
test('without amounts, each other currency stays a number, with a warning', async () => {
  const bucket = await declare(EUROS);
  assert.deepEqual(warningsOf(await take(bucket, XLSX, { sheet: 'Prices' })), [
    'Price READ_AS_NUMBER',
    'Price READ_AS_NUMBER',
  ]);
  assert.deepEqual(valuesOf(bucket, 'Price'), [9000, 12.5, 2, 30, -70.5]);
  const again = await take(bucket, XLSX, { sheet: 'Prices', ...WINDOW });
  assert.partialDeepStrictEqual(again, { added: 0, changed: 2 });
  assert.deepEqual(valuesOf(bucket, 'Price'), ['¥9,000', 12.5, 2, 30, '-₹70.5']);
});

// @tier full
test('a declared column keeps its numbers and its currency unless the cells certainly differ', async () => {
  const bucket = await declare({
    Weight: { kind: 'number' },
    Yuan: { kind: 'money', currency: 'JPY' },
    Dollars: { kind: 'money', currency: 'HKD' },
    Net: EUROS.Price,
  });
  const report = await take(bucket, XLSX, { sheet: 'Units', ...WINDOW });
  assert.partialDeepStrictEqual(bucket.json('Salt'), { Weight: 500, Yuan: 9, Dollars: 4, Net: '0.5kg' });
  assert.deepEqual(
    report.declared?.map(({ field }) => field),
    ['Item', 'Phone', 'Time'],
  );
  assert.deepEqual(
    report.warnings.flatMap(({ column }) => column ?? []),
    ['Yuan', 'Weight', 'Time'],
  );
});

// @tier full
test('a displayed text changes no key, and replaces another number as text', async () => {
  const bucket = await openBucket();
  await take(bucket, XLSX, { sheet: 'Keys', ...WINDOW });
  assert.deepEqual(bucket.json('5 (2)'), { Size: '5 g', Phone: '01 45 67 89 01' });
  const prices = await openBucket([['Fan', '{"Item":"Fan","Price":9}']]);
  await take(prices, XLSX, { sheet: 'Prices', ...WINDOW });
  assert.deepEqual(prices.json('Fan'), { Item: 'Fan', Price: '¥9,000' });
});

// @tier ci, portable
test('without amounts, numbers stay with a warning, and a later import with amounts keeps the keys', async () => {
  const bucket = await openBucket();
  assert.deepEqual(warningsOf(await take(bucket, XLSX, { sheet: 'Keys' })), [
    'Phone READ_AS_NUMBER',
    'Size READ_AS_NUMBER',
  ]);
  assert.deepEqual(bucket.json('5'), { Size: 5, Phone: 612_345_678 });
  assert.partialDeepStrictEqual(await take(bucket, XLSX, { sheet: 'Keys', ...WINDOW }), { added: 0, changed: 2 });
  assert.deepEqual(bucket.json('5'), { Size: 5, Phone: '06 12 34 56 78' });
});

// @tier ci
test('a corrected unit replaces the stored numbers once', async () => {
  const bucket = await openBucket();
  await take(bucket, XLSX, { sheet: 'Weights', ...WINDOW });
  assert.deepEqual(valuesOf(bucket, 'Weight'), [5, 7]);
  for (const written of [2, 0]) {
    assert.equal((await take(bucket, XLSX, { sheet: 'Corrected', ...WINDOW })).written, written);
    assert.deepEqual(valuesOf(bucket, 'Weight'), ['5 g', '7 kg']);
  }
});

// @tier ci
test('a text has its negative section and its scale, and only known measures differ', async () => {
  for (const file of [XLSX, ODS]) {
    const bucket = await declare(EUROS);
    const report = await take(bucket, file, { sheet: 'Formats', ...WINDOW });
    assert.deepEqual(valuesOf(bucket, 'Mixed'), ['5 Cr', '5 t', '-2 kg', '1.25 t', '-3 g']);
    assert.partialDeepStrictEqual(bucket.json('A'), { Count: 5, Packs: 1, Price: 2_000_000, Balance: -5 });
    assert.partialDeepStrictEqual(bucket.json('B'), { Count: 7, Packs: 2, Price: 3000, Balance: 5 });
    assert.deepEqual(warningsOf(report), ['Count READ_AS_NUMBER', 'Packs READ_AS_NUMBER', 'Mixed LEFT_AS_TEXT']);
  }
});

// @tier ci
test('a range that leaves out records gets a warning, even with a key column', async () => {
  const report = await take(await openBucket(), XLSX, { sheet: 'Gap', keyColumn: 'Ben' });
  assert.deepEqual([report.headerRow, warningsOf(report)], [4, ['1 HEADING_ROW']]);
});

// @tier ci
test('a range gets a warning if the folder has the fields of the detected row', async () => {
  const bucket = await openBucket();
  const preview = () => take(bucket, XLSX, { sheet: 'Table', dryRun: true });
  assert.deepEqual(warningsOf(await preview()), []);
  await take(bucket, XLSX, { sheet: 'Table', ignoresMarkup: true });
  const again = await preview();
  assert.deepEqual([again.headerRow, again.added, warningsOf(again)], [3, 0, ['1 HEADING_ROW']]);
});

test('the only declared range decides the heading row, and doubts and second lists get a warning', async () => {
  for (const file of [XLSX, ODS])
    for (const [sheet, options, head, rows, warned] of [
      ['Table', {}, 3, 2, []],
      ['Table', { headerRow: 1 }, 1, 3, []],
      ['Table', { keyColumn: 'Sales' }, 1, 3, []],
      ["Ana's filter", {}, 3, 2, []],
      ['Plain', {}, 1, 3, [3]],
      ['Narrow', {}, 1, 3, [3]],
      ['Headless', {}, 1, 3, [3]],
      ['Two', {}, 1, 5, [3]],
      ['Two', { headerRow: 3 }, 3, 4, [7]],
      ['Second', {}, 3, 4, [7]],
      ['Title', {}, 3, 2, []],
      ['Inside', {}, 1, 4, [3]],
      ['Adjacent', {}, 2, 2, []],
    ] as const) {
      const layout = await readLayout(await readWorkbook(file, sheet), options);
      assert.deepEqual(
        [sheet, layout.table.head?.number, layout.table.rows.length, warningsOf(layout)],
        [sheet, head, rows, warned.map((row) => `${row} HEADING_ROW`)],
      );
    }
});

test('labels above the headings of a text file or a paste get a warning', async () => {
  for (const [text, warnings] of [
    ['Department:,Sales,Updated by:,Ana\n\nName,Role,Room,Mail\nBen,Lead,A1,b', ['3 HEADING_ROW']],
    ['Team:\tSales\nBy:\tAna\nName\tRole\nBen\tLead', ['3 HEADING_ROW']],
    ['Team,Sales\n\nName,Room\nBen,12', ['3 HEADING_ROW']],
    ['Name,Role\n\nBen,Lead\nCy,Rep', []],
    ['Name:,Role:\nBen,Lead\nCy,Rep', []],
  ] as const)
    assert.deepEqual(
      warningsOf(await take(await openBucket(), Buffer.from(text), {})).filter((one) => one.endsWith('ROW')),
      warnings,
      text,
    );
});
