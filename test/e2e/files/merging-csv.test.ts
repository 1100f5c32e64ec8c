// @tier full
// @needs browser, libreoffice
/** Tests the conflicts of CSV files that a real LibreOffice has saved, and of files that are chosen whole. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { startCalc } from '../../cluster/harness/calc.ts';
import { answered } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, siblingsOf } from '../harness/apart.ts';
import { assertUsable, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(2);

type Body = string | Buffer;

/** Writes the base, and then each version over it through another member. */
async function openConflict(key: string, type: string, base: Body, versions: readonly Body[]) {
  const put = (index: number, body: Body, seen?: string) => {
    const headers = { 'content-type': type, 'x-causal-context': seen, 'idempotency-key': crypto.randomUUID() };
    return answered(() => stage.member(index).ask('PUT', pathOf('Lab', key), { headers, body }));
  };
  const seen = String((await put(0, base)).headers['x-causal-context']);
  for (const [index, version] of versions.entries()) await put(index, version, seen);
  return stage.open(`#/conflicts/Lab/${key}`);
}

async function check(page: Page, name: string): Promise<void> {
  for (const width of [390, 1_280]) {
    await page.setViewportSize({ width, height: 900 });
    await screenshotThemes(page, `csv-${name}-${width}`);
  }
  await assertUsable(page, name);
}

async function save(page: Page, key: string, result: string): Promise<void> {
  await page.getByTestId('merge-save').click();
  await page.getByTestId('merge-saved').waitFor();
  await soon(async () => assert.deepEqual(await siblingsOf(stage.member(1), 'Lab', key), [result]));
}

const ROWS = Array.from({ length: 60 }, (_, at) => `Müller ${at},"Bonn, Nord",${12 + at}.50,3/${1 + (at % 28)}/2026\n`);
const CUSTOMERS = `Name,Branch,Price,Due\n${ROWS.join('')}`;

test(
  'files that LibreOffice has saved ask only about their format, and cells that both changed',
  TIMEOUT,
  async (t) => {
    const [american, german] = await Promise.all([startCalc('en-US'), startCalc('de-DE')]);
    t.after(() => Promise.all([american.stop(), german.stop()]));
    const edited = async (inputs: Record<string, string>, isGerman = false): Promise<string> => {
      let sheet = await american.openBytes(Buffer.from(CUSTOMERS), 'csv', { detectsSpecialNumbers: true });
      if (isGerman) sheet = await german.openBytes(await sheet.saveAs('ods'), 'ods');
      await sheet.type(inputs);
      return String(await sheet.saveAs('csv', { separator: isGerman ? ';' : ',' }));
    };
    const [first, second] = [{ A5: 'Meier' }, { A40: 'Pérez' }];
    const commas = await edited(first);
    assert.match(commas, /,12\.5,03\/01\/26\n/);
    const same = await openConflict('Same.csv', 'text/csv', CUSTOMERS, [
      commas,
      await edited({ ...second, B5: 'Ulm' }),
    ]);
    await same.page.getByTestId('automatic-passage').filter({ hasText: 'Pérez' }).waitFor();
    assert.deepEqual(await same.page.getByTestId('automatic-passage').locator('ins').allTextContents(), [
      'Meier',
      'Ulm',
      'Pérez',
    ]);
    await check(same.page, 'same');
    await save(same.page, 'Same.csv', await edited({ ...first, ...second, B5: 'Ulm' }));
    await close(same);

    const semicolons = await edited(second, true);
    assert.match(semicolons, /;12,5;01\.03\.26\n/);
    const mixed = await openConflict('Mixed.csv', 'text/csv', CUSTOMERS, [
      await edited({ ...first, C9: '7.25' }),
      semicolons,
    ]);
    await mixed.page.locator('[data-label=Format] label', { hasText: 'Semicolons · 12,5 · 01.03.26' }).click();
    await mixed.page.getByTestId('merge-take').filter({ hasText: '7.25' }).click();
    assert.equal(await mixed.page.getByRole('radiogroup').count(), 2);
    await check(mixed.page, 'mixed');
    await mixed.page.getByTestId('merge-show-preview').click();
    await mixed.page.getByTestId('merge-preview').getByRole('cell', { name: '7,25', exact: true }).waitFor();
    await mixed.page.keyboard.press('Escape');
    await save(mixed.page, 'Mixed.csv', await edited({ ...first, ...second, C9: '7,25' }, true));
    await close(mixed);
  },
);

test('the window says that encodings differ, and offers whole versions', TIMEOUT, async () => {
  const excel = Buffer.concat([Buffer.from(CUSTOMERS), Buffer.from('Pérez,Köln,1,3/1/2026\n', 'latin1')]);
  const corrected = CUSTOMERS.replace('Müller 3,', 'Meier,');
  const opened = await openConflict('Excel.csv', 'text/csv', CUSTOMERS, [corrected, excel]);
  await opened.page.getByTestId('merge-whole-reason').filter({ hasText: 'different text encodings' }).waitFor();
  await check(opened.page, 'encodings');
  await opened.page.locator('label', { hasText: '(you)' }).click();
  await save(opened.page, 'Excel.csv', corrected);
  await close(opened);
});

for (const [key, type, write] of [
  ['Large.csv', 'text/csv', (name: string) => `${CUSTOMERS.repeat(500)}${name}\n`],
  ['Large.json', 'application/json', (name: string) => JSON.stringify([CUSTOMERS.repeat(500), name])],
] as const)
  test(`the window names the limit that ${key} exceeds`, TIMEOUT, async () => {
    const opened = await openConflict(key, type, write('Ada'), [write('Ben'), write('Cleo')]);
    await opened.page.getByTestId('merge-whole-reason').filter({ hasText: 'over 1 MiB' }).waitFor();
    await opened.page.getByTestId('take-all').waitFor();
    await check(opened.page, key);
    await close(opened);
  });
