// @tier full
// @needs browser
/** Tests the grid of workbooks and CSV files in Chromium. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { gridWorkbook } from '../../unit/main/exchange/sheets/format-grid.ts';
import { workbookWith } from '../../unit/main/exchange/sheets/formula-workbook.ts';
import { assertUsable, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = shareStage(2);

const XLSX = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';
const pathOf = (key: string): string => `/v1/buckets/shop/keys/${key}`;
const cell = (page: Page, name: string) => page.getByRole('gridcell', { name, exact: true });

async function put(key: string, type: string, body: string | Uint8Array): Promise<void> {
  await writeToAll(stage.member(), pathOf(key), { headers: { 'content-type': type }, body: Buffer.from(body) });
}

async function copied(page: Page): Promise<string> {
  const text = page.evaluate(
    () =>
      new Promise<string>((resolve) =>
        addEventListener('copy', (event) => resolve(event.clipboardData?.getData('text/plain') ?? ''), { once: true }),
      ),
  );
  await page.evaluate(() => undefined);
  await page.keyboard.press('ControlOrMeta+c');
  return text;
}

// @tier ci
test('a workbook and a CSV file open as grids that can be copied', TIMEOUT, async () => {
  await put('Stock.xlsx', XLSX, workbookWith({ Tools: ['Tool|Count', 'Saw|2', 'Axe|=1+2→3'], Paint: ['Red'] }));
  await put('Prices.csv', 'text/csv', 'Item;Price\n<b>Glue</b>;2,50\n');
  const opened = await stage.open('#/keys/shop/Stock.xlsx');
  const { page } = opened;
  await cell(page, 'Saw').click();
  await page.keyboard.press('Shift+ArrowDown');
  await page.keyboard.press('Shift+ArrowRight');
  assert.equal(await copied(page), 'Saw\t2\nAxe\t3');
  await assertUsable(page, 'a workbook');
  await page.getByRole('radio', { name: 'Paint' }).check();
  await cell(page, 'Red').waitFor();
  const seen = String(
    (await answered(() => stage.member().ask('GET', pathOf('Stock.xlsx')))).headers['x-causal-context'],
  );
  await writeToAll(stage.member(), pathOf('Stock.xlsx'), {
    headers: { 'content-type': XLSX, 'x-causal-context': seen },
    body: Buffer.from(workbookWith({ Tools: ['Saw'], Wood: ['Oak'], Paint: ['Blue'] })),
  });
  await cell(page, 'Blue').waitFor();

  await goTo(page, '#/keys/shop/Prices.csv');
  await cell(page, '<b>Glue</b>').waitFor();
  await page.getByRole('radio', { name: 'Text' }).check();
  await page.locator('.cm-content').click();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.type('Tape;1');
  await soon(async () => assert.match((await stage.member().ask('GET', pathOf('Prices.csv'))).text, /Tape;1$/));
  await page.getByRole('radio', { name: 'Table' }).check();
  await cell(page, 'Tape').click();
  await page.keyboard.press('ControlOrMeta+f');
  await page.locator('.cm-content').waitFor();

  await goTo(page, '#/keys/shop/Stock.xlsx');
  await page.keyboard.press('ControlOrMeta+k');
  await page.keyboard.type('Glue');
  await page
    .getByTestId('palette')
    .getByRole('option', { name: /Prices.*Glue/ })
    .click();
  await page.locator('.cm-content').waitFor();
  await close(opened);
});

test('both members see and copy negative numbers with their sign', TIMEOUT, async () => {
  const rows = [
    ['[h]:mm', -15 / 1_440, '-0:15'],
    [String.raw`[h]:mm;[Red]\-[h]:mm`, -140 / 24, '-140:00'],
    ['0.00;[Red]0.00', -80, '-80.00'],
    ['#,##0 [$€-407]', 1_250, '1,250 €'],
  ] as const;
  await put('Hours.xlsx', XLSX, gridWorkbook(rows.map(([format, value]) => ({ format, values: [value] }))));
  for (const member of stage.members) {
    const opened = await stage.open('#/keys/shop/Hours.xlsx', member);
    const { page } = opened;
    for (const [, , text] of rows) await cell(page, text).click();
    await page.keyboard.press('ControlOrMeta+a');
    assert.equal(await copied(page), rows.map(([, , text]) => text).join('\n'));
    await close(opened);
  }
});

test('a long file loads to its end, and a damaged one names the cause', TIMEOUT, async () => {
  const office = readFileSync(new URL('../../fixtures/workbooks/office.xlsx', import.meta.url));
  await put('Office.xlsx', XLSX, office);
  await put('Cut.xlsx', XLSX, office.subarray(0, 2_000));
  await put('Long.csv', 'text/csv', Array.from({ length: 200_001 }, (_, at) => `Item ${at + 1},7\n`).join(''));
  const opened = await stage.open('#/keys/shop/Long.csv');
  const { page } = opened;
  await cell(page, 'Item 1').hover();
  await page.mouse.down();
  await cell(page, 'Item 2').hover();
  await page.mouse.up();
  assert.equal(await copied(page), 'Item 1\nItem 2');
  await page.getByText('Showing only the first 200,000 rows.').waitFor();
  await page.keyboard.press('ControlOrMeta+ArrowDown');
  await cell(page, 'Item 200000').waitFor();
  await screenshotThemes(page, 'sheet-long');
  await page.getByRole('radio', { name: 'Text' }).check();
  await page.locator('pre').getByText('Item 1,7').waitFor();
  await goTo(page, '#/keys/shop/Cut.xlsx');
  await page.getByText('This workbook is damaged').waitFor();
  await screenshotThemes(page, 'sheet-damaged');
  await assertUsable(page, 'a damaged workbook');
  await goTo(page, '#/keys/shop/Office.xlsx');
  await page.getByRole('gridcell').first().waitFor();
  await screenshotThemes(page, 'sheet-workbook');
  await close(opened);
});

test('a restored draft of a CSV file opens as text, and the grid shows it once it is saved', TIMEOUT, async () => {
  await put('Draft.csv', 'text/csv', 'Nails,4\n');
  const opened = await stage.open('#/keys/shop/Draft.csv');
  const { page } = opened;
  await cell(page, 'Nails').waitFor();
  await page.getByRole('radio', { name: 'Text' }).check();
  await page.locator('.cm-content').click();
  await page.keyboard.press('ControlOrMeta+End');
  await stage.member().stop();
  await page.keyboard.type('Pins,9');
  await page.waitForFunction(() => Object.values(localStorage).some((draft) => draft.includes('Pins,9')));
  await page.goto('about:blank');
  const again = await stage.startAgain(0);
  await page.goto(`${again.url}/?token=${again.token}#/keys/shop/Draft.csv`);
  await page.getByTestId('draft-restored').waitFor();
  await page.getByTestId('editor-text').getByText('Pins,9').waitFor();
  assert.ok(await page.getByRole('radio', { name: 'Table' }).isDisabled());
  await page.getByTestId('save-draft').click();
  await page.getByRole('radio', { name: 'Table' }).check();
  await cell(page, 'Pins').waitFor();
  await opened.context.close();
});
