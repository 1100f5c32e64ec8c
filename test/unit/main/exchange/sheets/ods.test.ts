import assert from 'node:assert/strict';
import { test } from 'node:test';
import { strToU8, zipSync } from 'fflate';
import { cellToText } from '../../../../../main/shared/fields/cell.ts';
import { importSheet } from '../../../../../main/exchange/sheets/index.ts';
import { readWorkbook } from '../../../../../main/exchange/sheets/read-workbook.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { openBucket } from './bucket.ts';
import { preview } from './format-grid.ts';

await useInlineWorkers();

const cell = (attributes: string, content = ''): string =>
  `<table:table-cell ${attributes}>${content}</table:table-cell>`;
const text = (words: string, attributes = ''): string =>
  cell(`office:value-type="string" ${attributes}`, `<text:p>${words}</text:p>`);
const typed = (type: string, value: string, attributes = ''): string => {
  const name = ['float', 'percentage', 'currency'].includes(type) ? 'value' : `${type}-value`;
  return cell(`office:value-type="${type}" office:${name}="${value}" ${attributes}`, '<text:p>shown</text:p>');
};
const row = (cells: string, count = 1): string =>
  `<table:table-row table:number-rows-repeated="${count}">${cells}</table:table-row>`;
const table = (name: string, rows: string, attributes = ''): string =>
  `<table:table table:name="${name}" ${attributes}>${rows}</table:table>`;
const style = (name: string, kind: string, parts: string, attributes = ''): string =>
  `<number:${kind}-style style:name="N${name}" ${attributes}>${parts}</number:${kind}-style><style:style style:name="${name}" style:family="table-cell" style:data-style-name="N${name}"/>`;
const content = (tables: string, styles = ''): string =>
  `<office:document-content><office:automatic-styles>${styles}</office:automatic-styles><office:body><office:spreadsheet>${tables}</office:spreadsheet></office:body></office:document-content>`;
const zip = (parts: Readonly<Record<string, string>>): Uint8Array =>
  zipSync(Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, strToU8(xml)])));
const ods = (tables: string, styles = ''): Uint8Array => zip({ 'content.xml': content(tables, styles) });
const textsOf = async (file: Uint8Array): Promise<string[][]> =>
  (await readWorkbook(file)).rows.map(({ cells }) => cells.map((one) => cellToText(one)));

const LIST = row(text('a') + text('b'), 2);
const CLOCK = '<number:hours/><number:text>:</number:text><number:minutes/>';

test('the rows of an ODS file become records with declared columns', async () => {
  const money = style('m', 'currency', '<number:number number:decimal-places="2" number:min-integer-digits="1"/>');
  const columns = '<table:table-column/><table:table-column table:default-cell-style-name="m"/>';
  const line = (name: string, price: string): string =>
    row(text(name) + typed('currency', price, 'office:currency="CAD"') + typed('boolean', 'true'));
  const rows = row(text('Stock')) + row(text('Name') + text('Price') + text('Lent')) + line('Saw', '12.5');
  const bucket = await openBucket();
  const file = ods(table('Tools', columns + rows + line('Lamp', '3')), money);
  const report = await importSheet(bucket.engine, file, { bucket: 'b', contentType: '', dryRun: false });
  assert.deepEqual([report.written, report.sheet, report.headerRow], [2, 'Tools', 2]);
  assert.deepEqual(bucket.json('Saw'), { Name: 'Saw', Price: 12.5, Lent: true });
  assert.partialDeepStrictEqual(report.declared?.[1], { kind: 'money', currency: 'CAD' });
});

test('each type of cell keeps its value, whatever text is shown', async () => {
  const styles = [
    style('code', 'number', '<number:text>D-</number:text><number:number number:min-integer-digits="5"/>'),
    '<style:style style:name="child" style:family="table-cell" style:parent-style-name="code"/>',
    style('time', 'time', CLOCK),
    style('span', 'time', CLOCK, 'number:truncate-on-overflow="false"'),
  ].join('');
  const cases = [
    [typed('float', '1249.5'), '1249.5'],
    [typed('float', '12345678901234567890'), '12345678901234567890'],
    [typed('float', '1234', 'table:style-name="child"'), 'D-01234'],
    [typed('percentage', '0.19'), '0.19'],
    [typed('boolean', 'false'), 'false'],
    [typed('boolean', '80'), 'true'],
    [typed('float', '1', 'table:formula="of:=TRUE()"'), 'true'],
    [typed('date', '2026-03-02'), '2026-03-02'],
    [typed('date', '2026-03-02T09:15:00'), '2026-03-02T09:15'],
    [typed('time', 'PT30H05M00S', 'table:style-name="time"'), '06:05'],
    [typed('time', 'PT30H05M00S', 'table:style-name="span"'), '30:05'],
    [typed('time', '-PT01H30M00S'), '-01:30'],
    [text('a<text:s text:c="2"/><text:span>b</text:span> &amp;<text:tab/>c</text:p><text:p>d'), 'a  b &\tc\nd'],
    [text('#DIV/0!', 'office:string-value="" calcext:value-type="error"'), '#DIV/0!'],
    [text('Err:502', 'office:string-value="" calcext:value-type="error"'), '#VALUE!'],
    [cell('table:formula="of:=1+1"'), '#CALC!'],
  ];
  const file = ods(table('One', cases.map(([xml = '']) => row(xml)).join('')), styles);
  assert.deepEqual(
    (await textsOf(file)).flat(),
    cases.map(([, value]) => value),
  );
});

test('a part may choose its own namespace prefixes', async () => {
  const xml = content(table('One', row(typed('float', '7'))))
    .replaceAll('office:', 'o:')
    .replace('>', ' xmlns:o="urn:oasis:names:tc:opendocument:xmlns:office:1.0">');
  assert.deepEqual(await textsOf(zip({ 'content.xml': xml })), [['7']]);
});

test('the default sheet is the first visible list, and a name selects another', async () => {
  const file = ods(
    table('Title', row(text('Stock'))) +
      table('Empty', row(cell(''))) +
      table('Hidden', LIST, 'table:style-name="h"') +
      table('Tools', LIST),
    '<style:style style:name="h" style:family="table"><style:table-properties table:display="false"/></style:style>',
  );
  assert.deepEqual((await readWorkbook(file)).workbook, { sheet: 'Tools', sheets: ['Title', 'Hidden', 'Tools'] });
  assert.equal((await readWorkbook(file, 'hidden')).workbook?.sheet, 'Hidden');
  await assert.rejects(readWorkbook(file, 'Other'), /find the sheet "Other"\. Available sheets: "Title"/);
});

test('repeated empty cells are skipped, and repeated values are bounded', async () => {
  const gap = cell('table:number-columns-repeated="16000"');
  const pair = text('x', 'table:number-columns-repeated="2"');
  const { rows, columns } = await readWorkbook(ods(table('One', row(gap, 1e9) + row(gap + pair, 2) + row(gap, 1e9))));
  assert.deepEqual(
    [rows.map(({ number, cells }) => [number, ...cells]), columns],
    [
      [
        [1e9 + 1, 'x', 'x'],
        [1e9 + 2, 'x', 'x'],
      ],
      [16_000, 16_001],
    ],
  );
  const full = row(text('x', 'table:number-columns-repeated="16384"'), 1_048_576);
  await assert.rejects(readWorkbook(ods(table('One', full))), /1048576 rows and 16384 columns/);
  assert.equal((await textsOf(ods(table('One', LIST) + table('Two', full)))).length, 2);
  await assert.rejects(readWorkbook(ods(table('One', row(text('<text:s text:c="2000000000"/>'))))), /characters/);
});

test('merged cells count for each row, and comments and link addresses are reported', async () => {
  const aside =
    '<office:annotation><text:p>Ask Ben</text:p></office:annotation><draw:frame><text:p>Logo</text:p></draw:frame>';
  const link = (words: string): string => text(`<text:a xlink:href="https://example.org/">${words}</text:a>`);
  const file = ods(
    table(
      'One',
      row(text('North', 'table:number-rows-spanned="2"') + cell('', `${aside}<text:p>Saw</text:p>`) + link('Shop')) +
        row(`<table:covered-table-cell/>${text('Lamp')}${link('example.org')}`),
    ),
  );
  assert.deepEqual(await textsOf(file), [
    ['North', 'Saw', 'Shop'],
    ['North', 'Lamp', 'example.org'],
  ]);
  const { comments, links } = await readWorkbook(file);
  assert.deepEqual([comments, links], [['B1'], ['C1']]);
});

test('an unreadable OpenDocument file is refused with its cause', async () => {
  const whole = content(table('One', LIST));
  const cases = [
    [{ 'content.xml': whole.slice(0, whole.indexOf('</table:table-row>')) }, /damaged: content.xml ends inside/],
    [{ 'content.xml': whole.replaceAll('spreadsheet', 'text') }, /may be a document/],
    [{ mimetype: 'x', 'META-INF/manifest.xml': '<m:manifest><m:encryption-data/></m:manifest>' }, /password/],
    [{ mimetype: 'x', 'META-INF/manifest.xml': '<m:manifest/>' }, /content.xml is missing/],
  ] as const;
  for (const [parts, cause] of cases) await assert.rejects(readWorkbook(zip(parts)), cause);
});

// @tier ci
test('a displayed sign that the column lacks gets a warning', async () => {
  const shown = (type: string, value: number, words: string): string =>
    cell(`office:value-type="${type}" office:value="${value}"`, `<text:p>${words}</text:p>`);
  const rows = [
    text('Name') + text('Price') + text('Weight'),
    text('Saw') + typed('currency', '3', 'office:currency="EUR"') + shown('float', 1500, '1,5E+03'),
    text('Lamp') + shown('percentage', 0.1, '10 %') + shown('float', 500, '500 g'),
  ];
  const bucket = await openBucket([['Axe', '{"Name":"Axe","Weight":2}']]);
  const file = ods(table('Tools', rows.map((cells) => row(cells)).join('')));
  const { warnings } = await importSheet(bucket.engine, file, { bucket: 'b', contentType: '', dryRun: false });
  assert.deepEqual(bucket.json('Lamp'), { Name: 'Lamp', Price: 0.1, Weight: 500 });
  assert.deepEqual(
    warnings.map(({ message }) => message),
    [
      '"Price" has both EUR and %, but "10 %" is imported as 0.1 without conversion.',
      '"500 g" is imported as 500, but "Weight" doesn’t show the unit g. Check that its other values use the same unit.',
    ],
  );
});

test('a format with a section for text changes the preview, but not the imported value', async () => {
  const withText = (name: string): string =>
    style(`${name}@`, 'text', `<style:map style:condition="value()>=0" style:apply-style-name="N${name}"/>`);
  const code = style('code', 'number', '<number:number number:min-integer-digits="5"/>');
  const cells = [typed('time', 'PT30H', 'table:style-name="time@"'), typed('float', '123', 'table:style-name="code@"')];
  const styles = style('time', 'time', CLOCK) + withText('time') + code + withText('code');
  const file = ods(table('One', row(cells.join(''))), styles);
  assert.deepEqual(await textsOf(file), [['30:00', '123']]);
  assert.deepEqual((await preview(file)).texts, ['6:0', '00123']);
});

test('the preview keeps a percent sign, a currency and a minus that the style does not spell out', async () => {
  const amount = (unit: string): string => `<number:number/><number:text>${unit}</number:text>`;
  const positive = '<style:map style:condition="value()>=0" style:apply-style-name="Nkg"/>';
  const styles = [
    style('share', 'percentage', amount('%')),
    style('kg', 'number', amount(' kg')),
    style('red', 'number', `<style:text-properties fo:color="#ff0000"/>${amount(' KG')}${positive}`),
  ];
  const cells = [
    typed('percentage', '0.25'),
    typed('percentage', '0.255', 'table:style-name="share"'),
    typed('currency', '12.5', 'office:currency="EUR"'),
    typed('float', '-5', 'table:style-name="red"'),
  ];
  const { texts } = await preview(ods(table('One', row(cells.join(''))), styles.join('')));
  assert.deepEqual(texts, ['25%', '25.5%', '12.5 EUR', '-5 KG']);
});
