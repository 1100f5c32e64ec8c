import assert from 'node:assert/strict';
import { test } from 'node:test';
import { strToU8, zipSync } from 'fflate';
import { importSheet, type SheetImport } from '../../../../../main/exchange/sheets/index.ts';
import { cellToText } from '../../../../../main/shared/fields/cell.ts';
import { readWorkbookInWorker } from '../../../../../main/exchange/sheets/workbook-thread.ts';
import { readWorkbook } from '../../../../../main/exchange/sheets/read-workbook.ts';
import { type Bucket, openBucket } from './bucket.ts';

const SHEET = 'xl/worksheets/sheet0.xml';
const relationship = (id: string, type: string, target: string): string =>
  `<Relationship Id="${id}" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/${type}" Target="${target}"${type === 'hyperlink' ? ' TargetMode="External"' : ''}/>`;
const textRow = (...texts: readonly string[]): string =>
  `<row>${texts.map((text) => `<c t="inlineStr"><is><t>${text}</t></is></c>`).join('')}</row>`;

/** @param sheets The rows of each sheet by its name. */
function workbook(
  sheets: Readonly<Record<string, string>>,
  { properties = '', formats = [] as readonly string[], parts = {} } = {},
): Buffer {
  const names = Object.keys(sheets);
  const files = {
    'xl/workbook.xml': `<workbook><workbookPr ${properties}/><sheets>${names.map((name, at) => `<sheet name="${name}" r:id="s${at}"/>`).join('')}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${names.map((_, at) => relationship(`s${at}`, 'worksheet', `worksheets/sheet${at}.xml`)).join('')}</Relationships>`,
    'xl/styles.xml': `<styleSheet><numFmts>${formats.map((code, at) => `<numFmt numFmtId="${164 + at}" formatCode='${code}'/>`).join('')}</numFmts><cellXfs><xf/>${formats.map((_, at) => `<xf numFmtId="${164 + at}"/>`).join('')}</cellXfs></styleSheet>`,
    ...Object.fromEntries(
      Object.values(sheets).map((rows, at) => [
        `xl/worksheets/sheet${at}.xml`,
        `<worksheet><sheetData>${rows}</sheetData></worksheet>`,
      ]),
    ),
    ...parts,
  };
  return Buffer.from(zipSync(Object.fromEntries(Object.entries(files).map(([name, xml]) => [name, strToU8(xml)]))));
}

async function valueOf(cell: string, format = 'General', properties = ''): Promise<string> {
  const { rows } = await readWorkbook(workbook({ One: `<row>${cell}</row>` }, { formats: [format], properties }));
  return cellToText(rows[0]?.cells[0]);
}

const shown = (number: number, format: string, properties = ''): Promise<string> =>
  valueOf(`<c s="1"><v>${number}</v></c>`, format, properties);
const take = async (file: Uint8Array, options: Partial<SheetImport> = {}, bucket?: Bucket) =>
  importSheet((bucket ?? (await openBucket())).engine, file, {
    bucket: 'b',
    contentType: '',
    dryRun: false,
    ...options,
  });

test('the 1904 date system is read in each spelling', async () => {
  for (const flag of ['1', 'true']) assert.equal(await shown(44_621, 'yyyy-mm-dd', `date1904="${flag}"`), '2026-03-02');
  for (const flag of ['0', 'false'])
    assert.equal(await shown(46_083, 'yyyy-mm-dd', `date1904="${flag}"`), '2026-03-02');
});

test('a number is a date under each date format', async () => {
  for (const format of [
    'yyyymmdd',
    'ddmmyyyy',
    '[$-F800]dddd\\,\\ mmmm',
    'yyyy-mm-ddThh:mm:ss',
    '[$-411]ggge"年"m"月"',
    'WW',
    '[NatNum12 MMMM=upper]d mmmm',
    '[~gregorian]yyyy-mm-dd',
    'mm:ss.0',
  ])
    assert.equal(await shown(46_083, format), '2026-03-02', format);
  for (const format of ['0.00" m"', '[Red]0', '\\h0', 'Standard', '00" kg"', '#,##00'])
    assert.equal(await shown(7, format), '7', format);
});

test('ISO dates, times and durations are read', async () => {
  for (const [stored, format, text] of [
    ['06:30:00', 'h:mm', '06:30'],
    ['2026-03-02T14:00:00Z', 'General', '2026-03-02T14:00'],
    ['2026-03-02 14:00:00', 'General', '2026-03-02T14:00'],
    ['PT30H5M', '[h]:mm', '30:05'],
  ]) {
    assert.equal(await valueOf(`<c s="1" t="d"><v>${stored}</v></c>`, format), text);
  }
});

test('rich text is joined, without its phonetic guides', async () => {
  assert.equal(
    await valueOf(
      '<x:c t="inlineStr"><x:is><x:r><x:t>a&amp;</x:t></x:r><x:r><x:t><![CDATA[<b>]]>_x0009_</x:t></x:r><x:rPh><x:r><x:t>c</x:t></x:r></x:rPh></x:is></x:c>',
    ),
    'a&<b>\t',
  );
});

test('a literal CR LF is one line feed, and an escaped one is kept', async () => {
  assert.equal(await valueOf('<c t="inlineStr"><is><t>a\r\nb&#13;&#10;c_x000D_\r\nd</t></is></c>'), 'a\nb\r\nc\r\nd');
  // Long enough that chunks end between CR and LF.
  assert.equal(await valueOf(`<c t="inlineStr"><is><t>${'a\r\n'.repeat(30_000)}</t></is></c>`), 'a\n'.repeat(30_000));
});

test('durations keep their days, and codes their zeros', async () => {
  const cases = [
    [1.2534722222222223, '[h]:mm', '30:05'],
    [-0.0625, '[h]:mm', '-01:30'],
    [1.5, 'h:mm AM/PM', '12:00'],
    [83.4 / 86_400, 'mm:ss.0', '00:01:23.4'],
    [1234, '00000', '01234'],
    [1234, '"D-"00000', 'D-01234'],
    [12_345_678_901, '000\\-00\\-0000;-0', '12345-67-8901'],
    [930, '[$-407]00/00', '09/30'],
  ] as const;
  for (const [number, format, text] of cases) assert.equal(await shown(number, format), text);
});

test('a formula without a result is not an empty cell', async () => {
  for (const value of ['', '<v/>']) assert.equal(await valueOf(`<c><f>B1*2</f>${value}</c>`), '#CALC!');
  assert.equal(await valueOf('<c t="str"><f>""</f><v></v></c>'), '');
});

// @tier ci, portable
test('a cell in the last corner costs one row and one column', async () => {
  const file = workbook({
    One: `${textRow('item', 'room')}${textRow('saw', 'shed')}<row r="1048576"><c r="XFD1048576"><v>1</v></c></row>`,
  });
  assert.deepEqual(
    (await readWorkbook(file)).rows.map(({ number, cells }) => [number, cells.length]),
    [
      [1, 3],
      [2, 3],
      [1_048_576, 3],
    ],
  );
  assert.deepEqual(
    (await take(file)).columns.map(({ name }) => name),
    ['item', 'room', 'XFD'],
  );
});

test('damaged workbooks and zip bombs are refused with their cause', async () => {
  const whole = workbook({ One: textRow('a') });
  const declaring = (bytes: number): Buffer => {
    const file = Buffer.from(whole);
    // In the zip directory, the inflated size precedes the name by 22 bytes.
    file.writeUInt32LE(bytes, file.lastIndexOf(SHEET) - 22);
    return file;
  };
  const repeated = workbook(
    { One: '<row><c t="s"><v>0</v></c></row>'.repeat(10_000) },
    { parts: { 'xl/sharedStrings.xml': `<sst><si><t>${'x'.repeat(30_000)}</t></si></sst>` } },
  );
  const files = [
    [whole.subarray(0, -30), /ZIP directory/],
    [declaring(2 ** 28), /more than 200 times/],
    [declaring(10), /too many bytes/],
    [workbook({ One: '' }, { parts: { [SHEET]: '<worksheet><sheetData><row>' } }), /ends inside <row>/],
    [repeated, /characters/],
  ] as const;
  for (const [file, message] of files) await assert.rejects(readWorkbook(file), { message });
  assert.equal((await readWorkbook(Buffer.concat([whole, Buffer.from('\r\n')]))).rows.length, 1);
});

test('a wrong checksum is damage, an omitted checksum or an empty optional part is not', async () => {
  const withChecksum = (checksum: number): Buffer => {
    const file = workbook({ One: textRow('a') });
    // In the zip directory, the checksum precedes the name by 30 bytes.
    file.writeUInt32LE(checksum, file.lastIndexOf(SHEET) - 30);
    return file;
  };
  await assert.rejects(readWorkbook(withChecksum(1)), { message: /checksum/ });
  const withEmptyParts = workbook(
    { One: textRow('a') },
    { parts: { '_rels/.rels': '', 'xl/worksheets/_rels/sheet0.xml.rels': '' } },
  );
  for (const file of [withChecksum(0), withEmptyParts])
    assert.deepEqual((await readWorkbook(file)).rows[0]?.cells, ['a']);
});

// @tier ci
test('a worker that runs out of memory or time fails only its import', async () => {
  const bytes = workbook({ One: '<row><c><v>1.5</v></c></row>'.repeat(400_000) });
  await assert.rejects(readWorkbookInWorker({ bytes, sheet: undefined }, { heapMib: 32 }), {
    code: 'VALUE_TOO_LARGE',
    message: /32 MiB of memory/,
  });
  await assert.rejects(readWorkbookInWorker({ bytes, sheet: undefined }, { totalMs: 0 }), {
    code: 'VALUE_TOO_LARGE',
    message: /more than 0 seconds to read\. Split it/,
  });
});

test('link addresses and comments are reported as skipped', async () => {
  const parts = {
    [SHEET]: `<worksheet><sheetData>${textRow('item', 'shop')}${textRow('saw', 'order')}${textRow('drill', 'example.org')}</sheetData><hyperlinks><hyperlink ref="B2" r:id="link"/><hyperlink ref="B3" r:id="link"/></hyperlinks></worksheet>`,
    'xl/worksheets/_rels/sheet0.xml.rels': `<Relationships>${relationship('link', 'hyperlink', 'https://example.org/')}${relationship('notes', 'comments', '../comments1.xml')}</Relationships>`,
    'xl/comments1.xml':
      '<comments><commentList><comment ref="A2"><text><t>Blunt</t></text></comment></commentList></comments>',
  };
  assert.deepEqual((await take(workbook({ One: '' }, { parts }))).leftOut, { links: ['B2'], comments: ['A2'] });
});

test('the caller chooses the sheet, and the report lists all sheets', async () => {
  const file = workbook({
    Tools: textRow('item', 'room') + textRow('saw', 'shed'),
    People: textRow('name', 'room') + textRow('Ada', 'B12'),
  });
  const bucket = await openBucket();
  const { sheet, sheets } = await take(file, { sheet: 'people' }, bucket);
  assert.deepEqual([sheet, sheets, bucket.keys], ['People', ['Tools', 'People'], ['Ada']]);
  await assert.rejects(readWorkbook(file, 'Rooms'), {
    code: 'BAD_REQUEST',
    message: 'Couldn’t find the sheet "Rooms". Available sheets: "Tools", "People".',
  });
});
