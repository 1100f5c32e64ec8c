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

/** The number counts the cells that are shown as plain values, so that no format becomes unknown unnoticed. */
const VIEWINGS = {
  'XLSX in English': [{ file: gridWorkbook(GRID), locale: 'en-US', expected: textsOf('xlsx en-US') }, 841],
  'XLSX in German': [{ file: gridWorkbook(GRID), locale: 'de-DE', expected: textsOf('xlsx de-DE') }, 936],
  'a German ODS file in English': [
    { file: fixture('formats.ods'), locale: 'en-US', expected: textsOf('ods en-US'), saved: textsOf('xlsx de-DE') },
    283,
  ],
} as const;

for (const [name, [viewing, plainCells]] of Object.entries(VIEWINGS))
  test(`the preview agrees with LibreOffice: ${name}`, async () => {
    const { counts, wrong } = await compareGrid(viewing);
    assert.deepEqual(wrong, []);
    assert.equal(counts['the plain value'], plainCells);
  });
