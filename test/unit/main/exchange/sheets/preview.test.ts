import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { PAGE_CELLS, Pager, ROWS_MAX } from '../../../../../main/exchange/sheets/preview/pager.ts';
import { FIRST_PAGES_MAX, SheetPreviews } from '../../../../../main/exchange/sheets/preview/previews.ts';
import { testScope } from '../../../../virtual-time.ts';
import { zipWith } from '../file-text/documents.ts';
import { formatted, gridWorkbook, preview } from './format-grid.ts';
import { workbookWith } from './formula-workbook.ts';

const ods = (tables: string): Uint8Array =>
  zipWith({
    'content.xml': `<office:document-content><office:automatic-styles><style:style style:name="h"><style:table-properties table:display="false"/></style:style></office:automatic-styles><office:body><office:spreadsheet>${tables}</office:spreadsheet></office:body></office:document-content>`,
  });
const odsRows = (text: string, rows = 1, columns = 1): string =>
  `<table:table-row table:number-rows-repeated="${rows}"><table:table-cell table:number-columns-repeated="${columns}" office:value-type="string"><text:p>${text}</text:p></table:table-cell></table:table-row>`;

test('an XLSX number is shown in its format and locale', async () => {
  const cases = [
    ['1234.5', '#,##0.00 "kg"', '1,234.50 kg', '1.234,50 kg'],
    ['0.125', 10, '12.50%', '12,50%'],
    ['46106', 14, '3/25/2026', '25.03.2026'],
    ['1.25', '[h]:mm', '30:00', '30:00'],
    ['7', '"D-"000', 'D-007', 'D-007'],
    ['4006381333931', 0, '4006381333931', '4006381333931'],
    ['0.30000000000000004', 0, '0.3', '0,3'],
    ['1.00000000001667e-5', 0, '1.00000000001667E-05', '1,00000000001667E-05'],
    ['2.5', '0.0"', '2.5', '2,5'],
  ] as const;
  const row = cases.map(([value], at) => `<c s="${at}"><v>${value}</v></c>`).join('');
  const file = formatted(
    `<row>${row}</row>`,
    cases.map(([, format]) => format),
  );
  for (const [locale, at] of [
    ['en-US', 2],
    ['de-DE', 3],
    ['no such locale', 2],
  ] as const)
    assert.deepEqual(
      (await preview(file, { locale })).texts,
      cases.map((expected) => expected[at]),
    );
});

test('a negative number keeps its sign, and every number has the separators of the window', async () => {
  const cases = [
    [-15 / 1_440, '[h]:mm', '-0:15', '-0:15'],
    [-140 / 24, String.raw`[h]:mm;[Red]\-[h]:mm`, '-140:00', '-140:00'],
    [-80, '0.00;[Red]0.00', '-80.00', '-80,00'],
    [1_250, '#,##0 [$€-407]', '1,250 €', '1.250 €'],
    [-15 / 1_440, 'mm:ss', '-15:00', '-15:00'],
    [-0.5, String.raw`[>0]0.0;\-0.0`, '-0.5', '-0,5'],
    [1_500, '0.0#,"K"', '1.5K', '1,5K'],
    [-140 / 24, 'h:mm', '-140:00', '-140:00'],
    [-5, '0.00 "€";[Red]0.00 "EUR"', '-5.00 EUR', '-5,00 EUR'],
    [-5, '0" Dr";[Red]0" Cr"', '5 Cr', '5 Cr'],
    [-5, '"-"0.0;"+"0.0', '+5.0', '+5,0'],
    [1.5, 'd" days "h:mm', '1.5', '1,5'],
    [1.5, 200, '1.5', '1,5'],
  ] as const;
  const file = gridWorkbook(cases.map(([value, format]) => ({ format, values: [value] })));
  const textsIn = async (locale: string) => (await preview(file, { locale })).texts;
  assert.deepEqual(
    await textsIn('en-US'),
    cases.map(([, , english]) => english),
  );
  assert.deepEqual(
    await textsIn('de-DE'),
    cases.map(([, , , german]) => german),
  );
  for (const [locale, text] of [
    ['es-419', '-80.00'],
    ['en-ZA', '-80,00'],
    ['et', '-80,00'],
  ] as const)
    assert.equal((await textsIn(locale))[2], text);
});

test('codes that LibreOffice cannot read are applied', async () => {
  const file = gridWorkbook([
    { format: '[ss].0', values: [-900.4 / 86_400] },
    { format: '[$-en-US]d-mmm-yy', values: [46_106] },
    { format: '[$-x-sysdate]dddd, mmmm dd, yyyy', values: [46_106] },
  ]);
  const { texts } = await preview(file, { locale: 'de-DE' });
  assert.deepEqual(texts, ['-900,4', '25-Mar-26', 'Mittwoch, 25. März 2026']);
});

test('dates of the 1904 system and ISO dates keep their day', async () => {
  const row = '<row><c><v>1</v></c><c t="d"><v>2026-03-25T10:30:00</v></c><c s="1"><v>1.5</v></c></row>';
  const { texts } = await preview(formatted(row, ['d mmm yyyy hh:mm', '[h]'], 'date1904="1"'));
  assert.deepEqual(texts, ['2 Jan 1904 00:00', '25 Mar 2026 10:30', '36']);
});

test('text is shown as it is stored', async () => {
  assert.deepEqual((await preview(workbookWith({ One: ["'007|''=A1|=1+1→2"] }))).cells, [
    [0, 0, '007', false],
    [0, 1, "'=A1", false],
    [0, 2, '2', true],
  ]);
  assert.deepEqual((await preview("a;b;c\n'=A1;-1,50;-1+2\n")).cells.slice(3), [
    [1, 0, "'=A1", false],
    [1, 1, '-1,50', true],
    [1, 2, '-1+2', false],
  ]);
});

test('a workbook opens at its first visible sheet', async () => {
  const file = ods(
    `<table:table table:name="Old" table:style-name="h">${odsRows('1 €')}</table:table><table:table table:name="New">${odsRows('100%')}</table:table>`,
  );
  assert.partialDeepStrictEqual(await preview(file), {
    sheets: [
      { name: 'Old', isHidden: true },
      { name: 'New', isHidden: false },
    ],
    sheet: 1,
    texts: ['100%'],
  });
  assert.deepEqual((await preview(file, { sheet: 0 })).texts, ['1 €']);
});

test('a sheet reports its charts and images, and a chart sheet is listed', async () => {
  const parts = unzipSync(workbookWith({ Chart: [], Plain: ['1'], Logo: ['2'] }));
  const drawing = (target: string): Uint8Array =>
    strToU8(`<Relationships><Relationship Id="d" Type="x/drawing" Target="${target}"/></Relationships>`);
  const listed = Buffer.from(parts['xl/_rels/workbook.xml.rels'] ?? '').toString();
  const xlsx = zipSync({
    ...parts,
    'xl/_rels/workbook.xml.rels': strToU8(listed.replace('/worksheet"', '/chartsheet"')),
    'xl/_rels/sheet0.xml.rels': drawing('filled.xml'),
    'xl/_rels/sheet1.xml.rels': drawing('blank.xml'),
    'xl/_rels/sheet2.xml.rels': drawing('filled.xml'),
    'xl/filled.xml': strToU8('<wsDr><absoluteAnchor/></wsDr>'),
    'xl/blank.xml': strToU8('<wsDr/>'),
  });
  const inCell = (xml: string): string =>
    `<table:table-row><table:table-cell>${xml}</table:table-cell></table:table-row>`;
  const tables = [
    '<table:shapes><draw:frame/></table:shapes>',
    inCell('<office:annotation/>'),
    inCell('<draw:frame/>'),
  ];
  for (const file of [xlsx, ods(tables.map((xml) => `<table:table>${xml}</table:table>`).join(''))]) {
    const sheets = await Promise.all([0, 1, 2].map((sheet) => preview(file, { sheet })));
    assert.deepEqual(
      sheets.map(({ hasDrawings }) => hasDrawings),
      [true, false, true],
    );
  }
  assert.partialDeepStrictEqual(await preview(xlsx), { sheets: [{ name: 'Chart' }], sheet: 1, texts: ['1'] });
});

test('a cell in the last corner, and endless repeats, cost only what is shown', async () => {
  const corner = await preview(formatted('<row><c r="XFD1048576"><v>1</v></c></row>'));
  assert.deepEqual(corner.cells, [[1_048_575, 16_383, '1', true]]);
  const rows = odsRows('', 2 ** 30, 2 ** 30) + odsRows('1', 2 ** 30, 1_000);
  const repeated = await preview(ods(`<table:table>${rows}</table:table>`), { isFirstOnly: true });
  assert.deepEqual([repeated.cells.length, repeated.isPartial], [PAGE_CELLS, true]);
});

test('the first page does not read the rest of the file', async () => {
  const rows = odsRows('1', PAGE_CELLS + 1) + odsRows('2').repeat(20_000);
  const file = ods(`<table:table>${rows}</table:table><table:table/>`);
  assert.equal((await preview(file, { isFirstOnly: true })).sheets.length, 1);
});

test('a sheet beyond a limit ends after a whole row', () => {
  const tall = new Pager(false);
  for (let row = 0; row <= ROWS_MAX; row += 1) tall.add([row, 0, 'x', false]);
  assert.deepEqual([tall.cutAfterRows, tall.pages.flat().length], [ROWS_MAX, ROWS_MAX]);
  const wordy = new Pager(false);
  const text = 'x'.repeat(7_000_000);
  for (const row of [0, 1, 2]) for (const column of [0, 1]) wordy.add([row, column, text, false]);
  assert.deepEqual([wordy.cutAfterRows, wordy.pages.flat().length], [2, 4]);
});

test('a damaged or protected workbook is refused with the cause', async () => {
  const whole = readFileSync(new URL('../../../../fixtures/workbooks/office.xlsx', import.meta.url));
  await assert.rejects(preview(whole.subarray(0, 2_000)), /damaged/);
  await assert.rejects(preview(Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0)), /password-protected/);
});

test('the pages hold each cell once, and later pages share one reading', async (t) => {
  const scope = testScope();
  t.after(() => scope.stop());
  const lines = Array.from({ length: PAGE_CELLS + 1 }, (_, at) => [`a${at}`, `b${at}`]);
  const version = { value: Buffer.from(lines.join('\n')), contentType: 'text/csv' };
  const readBytes = t.mock.fn(() => Promise.resolve(Uint8Array.from(version.value)));
  const previews = new SheetPreviews(scope, readBytes);
  const params = { bucket: 'b', key: 'k', dot: 'd', locale: 'en' };
  const pages = await Promise.all([0, 1, 2].map((page) => previews.page({ ...params, page }, async () => version)));
  assert.deepEqual(
    pages.map(({ hasMore }) => hasMore),
    [true, true, false],
  );
  assert.deepEqual(
    pages.flatMap(({ cells }) => cells.map(([, , text]) => text)),
    lines.flat(),
  );
  assert.equal(readBytes.mock.callCount(), 2);
  const large = { ...version, value: Buffer.alloc(32 * 1024 ** 2 + 1) };
  await assert.rejects(
    previews.page({ ...params, page: 0 }, async () => large),
    /The limit is 32 MiB/,
  );
});

test('only a few files wait for their first page', async (t) => {
  const scope = testScope();
  t.after(() => scope.stop());
  const version = { value: Buffer.from('a,b'), contentType: 'text/csv' };
  const previews = new SheetPreviews(scope, async () => Uint8Array.from(version.value));
  const open = () => previews.page({ bucket: 'b', key: 'k', dot: 'd', locale: 'en', page: 0 }, async () => version);
  const waiting = Array.from({ length: FIRST_PAGES_MAX }, open);
  await assert.rejects(open(), { code: 'OVERLOADED' });
  await Promise.all(waiting);
  assert.equal((await open()).cells.length, 2);
});
