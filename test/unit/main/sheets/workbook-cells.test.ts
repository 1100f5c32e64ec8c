import assert from 'node:assert/strict';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { test } from 'node:test';
import { mendedWorkbook, PADDED } from '../../../../main/sheets/workbook-cells.ts';

const SHEET = 'xl/worksheets/sheet1.xml';
const FORMATS = ['General', '[h]:mm', 'h:mm AM/PM', 'dd.mm.yyyy hh:mm', '0.00 &quot;hours&quot;', '[$-407]d. mmmm', '[Red]0', '\\h0', '00000', '&quot;D-&quot;00000', '000\\-00\\-0000;-0', '[$-407]00/00', '0&quot; kg&quot;', '#,##00', '00&quot; kg&quot;', '000\\ \\g'];
const STYLES = `<styleSheet><numFmts>${FORMATS.map((code, at) => `<numFmt numFmtId="${170 + at}" formatCode="${code}"/>`).join('')}</numFmts><cellStyleXfs><xf numFmtId="46"/></cellStyleXfs><cellXfs>${FORMATS.map((_, at) => `<xf numFmtId="${170 + at}" applyNumberFormat="1"/>`).join('')}<xf numFmtId="46"/><xf numFmtId="14"/></cellXfs></styleSheet>`;

function mended(cells: string, styles = STYLES): string {
  const file = zipSync({ 'xl/styles.xml': strToU8(styles), [SHEET]: strToU8(cells) });
  return strFromU8(unzipSync(mendedWorkbook(file))[SHEET] ?? new Uint8Array());
}

const ZEROS = 8;
const SPAN_H = FORMATS.length;

test('SH-14 a duration keeps its days, and a time of day has none', () => {
  for (const [style, days, text] of [[1, 1.2534722222222223, '30:05'], [SPAN_H, 7, '168:00'], [SPAN_H, 0.00001157407, '00:00:01'], [1, -0.0625, '-01:30'], [2, 0.38541666666666663, '09:15'], [2, 1.5, '12:00']] as const) {
    assert.equal(mended(`<c r="A1" s="${style}"><f>B1</f><v>${days}</v></c>`), `<c r="A1" s="${style}" t="str"><v>${text}</v></c>`);
  }
  assert.equal(mended('<x:c r="A1" s="1" t="n"><x:v>2</x:v></x:c>'), '<x:c r="A1" s="1" t="str"><x:v>48:00</x:v></x:c>');
});

test('SH-14 a postcode keeps its zeros', () => {
  for (const [number, text] of [[1234, '01234'], [10115, '10115'], [123456, '123456']]) {
    assert.equal(mended(`<c r="A1" s="${ZEROS}"><v>${number}</v></c>`), `<c r="A1" s="${ZEROS}"><v>${PADDED}${number}${PADDED}${text}</v></c>`);
  }
});

test('SH-14 a number keeps the words that its format puts between its zeros', () => {
  for (const [style, number, text] of [[9, 1234, 'D-01234'], [10, 12345678, '012-34-5678'], [10, 12345678901, '12345-67-8901'], [11, 930, '09/30'], [12, 7, undefined], [13, 7, undefined], [14, 7, undefined], [15, 7, undefined]] as const) {
    const shown = text === undefined ? number : `${PADDED}${number}${PADDED}${text}`;
    assert.equal(mended(`<c r="A1" s="${style}"><v>${number}</v></c>`), `<c r="A1" s="${style}"><v>${shown}</v></c>`);
  }
});

test('SH-14 dates, amounts, texts and empty cells stay as they are', () => {
  const cells = [0, 3, 4, 5, 6, 7, ZEROS, SPAN_H + 1].map((style) => `<c r="A1" s="${style}"><v>1.5</v></c>`).join('');
  for (const same of [cells, '<c r="A1" s="1"/><c r="B1"><v>5</v></c>', '<c r="A1" s="1" t="s"><v>5</v></c>', '<c r="A1" t="str"><f>""</f><v></v></c>', '<cols><col min="1"/></cols>']) assert.equal(mended(same), same);
});

test('SH-14 a formula without a result is no empty cell', () => {
  const unknown = '<c r="A1" t="str"><v>#CALC!</v></c>';
  for (const formula of ['<c r="A1"><f>B1*2</f><v/></c>', '<c r="A1"><f>B1*2</f><v></v></c>', '<c r="A1"><f>B1*2</f></c>']) assert.equal(mended(formula, ''), unknown);
  assert.equal(mended('<c r="A1" t="e"><f>1/0</f><v>#DIV/0!</v></c>', ''), '<c r="A1" t="str"><f>1/0</f><v>#DIV/0!</v></c>');
});

test('SH-1 a cell that does not say where it stands is the one behind the last', () => {
  assert.equal(mended('<row><c t="s"><v>0</v></c><c><v>1</v></c></row><row r="4"><c r="Z4"/><c/></row>', ''), '<row r="1"><c r="A1" t="s"><v>0</v></c><c r="B1"><v>1</v></c></row><row r="4"><c r="Z4"/><c r="AA4"/></row>');
  assert.equal(mended('<x:row><x:c t="s"><x:v>0</x:v></x:c></x:row>', ''), '<x:row r="1"><x:c r="A1" t="s"><x:v>0</x:v></x:c></x:row>');
});

test('SH-14 a damaged workbook holds nobody up', () => {
  // Looked through anew from each of them, this would take minutes.
  for (const open of ['<c r="A1">', '<c ', '<x:c r="A1"><x:v>']) {
    const cells = open.repeat(100_000);
    assert.ok(mended(cells) === cells);
  }
  for (const open of ['<numFmt ', '<cellXfs ', '<cellXfs><xf ']) assert.equal(mended('<c r="A1"><v>1</v></c>', open.repeat(100_000)), '<c r="A1"><v>1</v></c>');
});
