import assert from 'node:assert/strict';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { test } from 'node:test';
import writeWorkbookFile from 'write-excel-file/node';
import { importSheet } from '../../../../../main/exchange/sheets/index.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { type Bucket, openBucket } from './bucket.ts';

await useInlineWorkers();

type Rows = readonly (readonly (string | number | null)[])[];

async function imported(
  sheets: Readonly<Record<string, Rows>>,
  file: string,
  change: (xml: string) => string,
): Promise<readonly [Bucket, unknown]> {
  const data = Object.entries(sheets).map(([sheet, rows]) => ({
    sheet,
    data: rows.map((row) => row.map((value) => (value === null ? null : { value }))),
  }));
  const files = unzipSync(await writeWorkbookFile(data).toBuffer());
  const bucket = await openBucket();
  const workbook = zipSync({ ...files, [file]: strToU8(change(strFromU8(files[file] ?? new Uint8Array()))) });
  const { leftOut } = await importSheet(bucket.engine, workbook, { bucket: 'b', contentType: '', dryRun: false });
  return [bucket, leftOut];
}

const merging =
  (...areas: readonly string[]) =>
  (xml: string): string =>
    xml.replace(
      '</sheetData>',
      `</sheetData><mergeCells>${areas.map((ref) => `<mergeCell ref="${ref}"/>`).join('')}</mergeCells>`,
    );

test('a cell over several rows counts in each of them', async () => {
  const rooms: Rows = [
    ['Room', 'Item', 'Count'],
    ['B12', 'Lamp', 3],
    [null, 'Chair', 4],
    [null, null, null],
    ['C3', 'Shelf', 2],
  ];
  const [bucket] = await imported({ Items: rooms }, 'xl/worksheets/sheet1.xml', merging('A2:A4'));
  assert.deepEqual(bucket.keys, ['B12', 'Chair', 'C3']);
  assert.deepEqual(bucket.json('Chair'), { Room: 'B12', Item: 'Chair', Count: 4 });
});

// @tier ci
test('a two-row heading is read from its lower row', async () => {
  const people: Rows = [
    ['Name', 'Address', null],
    [null, 'Street', 'City'],
    ['Ada', 'Main 1', 'Berlin'],
    ['Bob', 'Side 2', 'Ulm'],
  ];
  const [bucket, leftOut] = await imported({ People: people }, 'xl/worksheets/sheet1.xml', merging('A1:A2', 'B1:C1'));
  assert.deepEqual(
    [bucket.keys.length, bucket.json('Ada'), leftOut],
    [2, { Name: 'Ada', Street: 'Main 1', City: 'Berlin' }, { above: [1] }],
  );
});

// @tier ci
test('a visible sheet is preferred to a hidden one', async () => {
  const list: Rows = [
    ['Name', 'Code'],
    ['Lamp', 'x'],
    ['Chair', 'y'],
  ];
  const [bucket, leftOut] = await imported(
    {
      Choices: [
        ['Kind', 'Sign'],
        ['new', 'n'],
      ],
      Items: list,
    },
    'xl/workbook.xml',
    (xml) => xml.replace('<sheet ', '<sheet state="hidden" '),
  );
  assert.deepEqual([bucket.keys, leftOut], [['Lamp', 'Chair'], { sheets: ['Choices'] }]);
});

// @tier ci
test('a chart sheet is skipped', async () => {
  const list: Rows = [
    ['Name', 'Code'],
    ['Lamp', 'x'],
    ['Chair', 'y'],
  ];
  const toChart = (xml: string): string =>
    xml.replace(
      /"[^"]*\/worksheet"(?=[^<>]*sheet1\.xml)|(?<=sheet1\.xml"[^<>]*)"[^"]*\/worksheet"/,
      '"http://schemas.openxmlformats.org/officeDocument/2006/relationships/chartsheet"',
    );
  const [bucket] = await imported({ Chart: [['x']], Items: list }, 'xl/_rels/workbook.xml.rels', toChart);
  assert.deepEqual(bucket.keys, ['Lamp', 'Chair']);
});
