import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import writeWorkbookFile from 'write-excel-file/node';
import type { ColumnSpec } from '../../../../../main/contract/index.ts';
import { changeSchema } from '../../../../../main/data/columns/schemas.ts';
import { exportTable, importSheet, type SheetImport, writeTable } from '../../../../../main/exchange/sheets/index.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { type Bucket, openBucket } from './bucket.ts';

await useInlineWorkers();

type Formatted = readonly [value: number, format: string];

const WINDOW = { titles: true, readsAmounts: true };
const money = (currency: string) => ({ kind: 'money', currency }) as const;

async function declare(columns: Record<string, Partial<ColumnSpec>>, record?: object): Promise<Bucket> {
  const bucket = await openBucket(record && [['a', JSON.stringify(record)]]);
  const changes = Object.entries(columns).map(([column, set]) => ({ column, set: { label: column, ...set } }));
  await changeSchema(bucket.engine, 'b', changes);
  return bucket;
}

/** The rows have the keys `a`, `b` and so on. */
function workbook(...rows: readonly Record<string, Formatted>[]): Promise<Buffer> {
  return writeWorkbookFile([
    ['key', ...Object.keys(rows[0] ?? {})].map((value) => ({ value })),
    ...rows.map((row, at) => [
      { value: String.fromCharCode(97 + at) },
      ...Object.values(row).map(([value, format]) => ({ type: Number, value, format })),
    ]),
  ]).toBuffer();
}

/** Imports the file, and returns the row, the cell, its unit and the column's unit of each warning about a number. */
async function dropped(bucket: Bucket, file: Buffer, options: Partial<SheetImport> = {}): Promise<readonly string[]> {
  const request = {
    bucket: 'b',
    contentType: '',
    dryRun: false,
    withPhrases: true,
    onConflict: 'overwrite' as const,
    ...options,
  };
  const { warnings, failed } = await importSheet(bucket.engine, file, request);
  assert.equal(failed, 0);
  return warnings
    .filter(({ code }) => code === 'READ_AS_NUMBER')
    .map(({ row, phrase }) => {
      const { cell, unit, other = 'none' } = phrase?.values ?? {};
      return [String(row), cell, unit, other].filter((part) => typeof part === 'string').join('|');
    });
}

// @tier ci, portable
test('a later workbook warns once of each unit that its column does not show', async () => {
  const bucket = await openBucket();
  const first = await workbook({ Czech: [70, '0" Kč"'], Danish: [20, '0" kr"'], Weight: [5, '0" kg"'] });
  assert.deepEqual(await dropped(bucket, first), []);
  const row = { Czech: [3, '"€"0'], Danish: [4, '"€"0'], Weight: [5, '0" g"'] } as const;
  for (const options of [{ dryRun: true }, WINDOW])
    assert.deepEqual(await dropped(bucket, await workbook(row, row), options), [
      // The window keeps euros as text in a column of korunas.
      ...(options === WINDOW ? [] : ['2|€3|€|CZK']),
      '2|€4|€|none',
      '2|5 g|g|none',
    ]);
  assert.deepEqual(bucket.json('b'), { Czech: '€3', Danish: 4, Weight: 5 });
});

// @tier ci
test('every displayed sign counts, but no scale, bracket or arrow', async () => {
  const cases: readonly (readonly [Formatted, string?])[] = [
    [[0.1, '0%'], '10%|%'],
    [[10, '0" %"'], '10 %|%'],
    [[90, '0"°"'], '90°|°'],
    [[500, '[>=1000]0.0," kg";0" g"'], '500 g|g'],
    [[1500, '0.0E+0" Pa"'], '1.5E+3 Pa|Pa'],
    [[3, '0" €/kg"'], '3 €/kg|€ kg'],
    [[3, '0" €"']],
    [[2_000_000, '[>=1000000]0,,"M";0']],
    [[-3, '"▲"0;"▼"(0)']],
  ];
  const byColumn = <T>(of: (cell: Formatted) => T) =>
    Object.fromEntries(cases.map(([cell], at) => [`c${at}`, of(cell)]));
  const bucket = await declare(byColumn(() => money('EUR')));
  assert.deepEqual(
    await dropped(bucket, await workbook(byColumn((cell) => cell)), WINDOW),
    cases.flatMap(([, warning]) => (warning === undefined ? [] : `2|${warning}|EUR`)),
  );
  assert.deepEqual(
    bucket.json('a'),
    byColumn(([value]) => value),
  );
});

// @tier ci
test('a column shows its unit as a currency or in its label, and a new one takes that of its first cell', async () => {
  const bucket = await declare({ Price: money('CZK'), Net: { kind: 'number', label: 'Net (kg)' } });
  const file = await workbook(
    { Price: [3, '0" Kč"'], Net: [5, '0" kg"'], New: [5, '0" l"'] },
    { Price: [3, '"€"0'], Net: [6, '0"kg"'], New: [0.5, '0%'] },
  );
  assert.deepEqual(await dropped(bucket, file), ['3|€3|€|CZK', '3|50%|%|l']);
});

// @tier ci
test('a label shows only its whole unit, and one in brackets outranks the first cell', async () => {
  const number = { kind: 'number' } as const;
  const bucket = await declare({ 'Length in cm': number, 'Speed (km/h)': number, 'Wind km/h': number });
  const file = await workbook({
    'Length in cm': [5, '0" in"'],
    'Speed (km/h)': [5, '0" km"'],
    'Wind km/h': [5, '0" km/h"'],
    'Weight (kg)': [5, '0" g"'],
    'Cost per day': [5, '"€"0'],
  });
  assert.deepEqual(await dropped(bucket, file), ['2|5 in|in|none', '2|5 km|km|none', '2|5 g|g|kg']);
});

test('a text file warns of the units that it drops, and not of those that it keeps as text', async () => {
  for (const [set, stored, cell, value, warnings] of [
    [{ kind: 'money' }, 70, '€3', 3, ['2|€3|€|none']],
    [money('CZK'), 3, '€3', 3, ['2|€3|€|CZK']],
    [money('CZK'), 70, '€3', '€3', []],
    [money('EUR'), 70, '3 EUR', 3, []],
    [money('EUR'), 0.1, '10 %', 0.1, ['2|10 %|%|EUR']],
    [{ kind: 'number' }, 70, '10%', 0.1, ['2|10%|%|none']],
    [{ kind: 'number', inferredKind: 'number' }, 70, '12 PCS', 12, ['2|12 PCS|PCS|none']],
    [{ kind: 'money', label: 'Price in EUR' }, 70, '€3', 3, []],
  ] as const)
    for (const options of [{}, WINDOW]) {
      const bucket = await declare({ v: set }, { v: stored });
      const found = await dropped(bucket, Buffer.from(`key,v\na,${cell}`), options);
      assert.deepEqual([set, found, bucket.json('a')], [set, warnings, { v: value }]);
    }
});

// @tier ci
test('an export is imported without a warning of units', async () => {
  const codes = ['EUR', 'CZK', 'SEK', 'USD', 'CAD', 'JPY', 'CNY', 'GBP'];
  const bucket = await declare(
    { ...Object.fromEntries(codes.map((code, at) => [`c${at}`, money(code)])), Text: { kind: 'money' } },
    { ...Object.fromEntries(codes.map((_, at) => [`c${at}`, at - 3])), Text: '€3', Rate: '10%' },
  );
  const { rows } = await exportTable(bucket.engine, 'b');
  for (const format of ['csv', 'xlsx'] as const)
    for (const target of [bucket, await openBucket()])
      assert.deepEqual(await dropped(target, await buffer(writeTable(rows, format)), WINDOW), []);
});
