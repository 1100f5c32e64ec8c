/** Compares the preview with the answers that `test/members/libreoffice-formats.test.ts` has recorded. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { GRID, gridWorkbook } from './format-grid.ts';
import { compareGrid, type Texts } from './format-rules.ts';

const fixture = (name: string): Buffer =>
  readFileSync(new URL(`../../../../fixtures/workbooks/${name}`, import.meta.url));
const recorded = JSON.parse(fixture('formats.json').toString()) as Record<string, readonly string[]>;
const textsOf = (name: string): Texts => recorded[name]?.map((line) => line.split('|')) ?? [];

/** The counts follow `RULE_NAMES`. They keep a cell from moving to a weaker rule unnoticed. */
const VIEWINGS = {
  'XLSX in English': [
    { file: gridWorkbook(GRID), locale: 'en-US', expected: textsOf('xlsx en-US') },
    [3_674, 1_042, 192, 20, 21],
  ],
  'XLSX in German': [
    { file: gridWorkbook(GRID), locale: 'de-DE', expected: textsOf('xlsx de-DE') },
    [3_528, 1_138, 199, 20, 64],
  ],
  'a German ODS file in English': [
    { file: fixture('formats.ods'), locale: 'en-US', expected: textsOf('ods en-US'), isOds: true },
    [4_049, 647, 214, 20, 19],
  ],
} as const;
const RULE_NAMES = ['equal', 'plain value', 'minus sign', 'separators of the window', 'listed exception'];

for (const [name, [viewing, cells]] of Object.entries(VIEWINGS))
  test(`the preview agrees with LibreOffice: ${name}`, async () => {
    const { counts, wrong } = await compareGrid(viewing);
    assert.deepEqual(wrong, []);
    assert.deepEqual(counts, Object.fromEntries(RULE_NAMES.map((rule, at) => [rule, cells[at]])));
  });
