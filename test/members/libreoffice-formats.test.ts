// @tier full
// @needs libreoffice
/**
 * Compares the preview with a real LibreOffice Calc, on a grid of number formats.
 * After a change of the grid, `TEST_RECORD_FORMATS=1` rewrites the answers that the quick test uses.
 */
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { test } from 'node:test';
import { startCalc, type Calc } from '../cluster/harness/calc.ts';
import { TIMEOUT } from '../patience.ts';
import { GRID, gridWorkbook } from '../unit/main/exchange/sheets/format-grid.ts';
import { compareGrid, type Texts, type Viewing } from '../unit/main/exchange/sheets/format-rules.ts';

const LOCALES = ['en-US', 'de-DE'] as const;

/** An export as text is much faster than a call for each cell. */
async function open(calc: Calc, file: Uint8Array, format: 'xlsx' | 'ods'): Promise<{ texts: Texts; ods: Buffer }> {
  const document = await calc.openBytes(file, format);
  const ods = await document.saveAs('ods');
  const lines = (await document.saveAs('csv', { separator: '|' })).toString().split('\n');
  await document.close();
  const unquoted = (text: string): string => /^"(.*)"$/.exec(text)?.[1]?.replaceAll('""', '"') ?? text;
  return { ods, texts: GRID.map(({ values }, row) => lines[row]?.split('|', values.length).map(unquoted) ?? []) };
}

async function record(viewings: ReadonlyMap<string, Viewing>): Promise<void> {
  const ods = viewings.get('ods of de-DE in en-US, 1900');
  const linesOf = (viewing?: Viewing) => viewing?.expected.map((row) => row.join('|'));
  const answers = {
    'xlsx en-US': linesOf(viewings.get('xlsx in en-US, 1900')),
    'xlsx de-DE': linesOf(viewings.get('xlsx in de-DE, 1900')),
    'ods en-US': linesOf(ods),
  };
  const folder = new URL('../fixtures/workbooks/', import.meta.url);
  await writeFile(new URL('formats.json', folder), `${JSON.stringify(answers, null, 2)}\n`);
  await writeFile(new URL('formats.ods', folder), ods?.file ?? '');
}

test('the preview agrees with LibreOffice in both file formats, date systems and locales', TIMEOUT, async (t) => {
  const calcs = new Map<string, Calc>();
  for (const locale of LOCALES) {
    const calc = await startCalc(locale);
    t.after(() => calc.stop());
    calcs.set(locale, calc);
  }
  const viewings = new Map<string, Viewing>();
  for (const is1904 of [false, true])
    for (const [saver, calc] of calcs) {
      const [file, year] = [gridWorkbook(GRID, is1904), is1904 ? 1904 : 1900];
      const { texts: saved, ods } = await open(calc, file, 'xlsx');
      viewings.set(`xlsx in ${saver}, ${year}`, { file, locale: saver, expected: saved, is1904 });
      for (const [locale, reader] of calcs) {
        const { texts: expected } = await open(reader, ods, 'ods');
        viewings.set(`ods of ${saver} in ${locale}, ${year}`, { file: ods, locale, expected, isOds: true, is1904 });
      }
    }
  if (process.env.TEST_RECORD_FORMATS === '1') await record(viewings);
  const totals: Record<string, number> = {};
  const failures: string[] = [];
  for (const [name, viewing] of viewings) {
    const { counts, wrong } = await compareGrid(viewing);
    for (const [rule, count] of Object.entries(counts)) totals[rule] = (totals[rule] ?? 0) + count;
    failures.push(...wrong.map((cell) => `${name}: ${cell}`));
  }
  for (const [rule, count] of Object.entries(totals)) t.diagnostic(`${count}: ${rule}`);
  assert.equal(failures.join('\n'), '');
});
