// @tier full
// @needs browser
/** Tests colour rules and summaries in the ready Stock table, in a team of three with one device off. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, assertUsable, close, runCommand } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const stage = setStage(3);
const ITEMS = `Name,In stock,Minimum,Price,Expires
Agarose,12,4,89,2099-05-01
Anti-GFP antibody,3,2,412.5,2020-11-30
Nitrile gloves M,2,10,8.9,
Pipette tips 200 µl,140,20,14.2,
`;

async function click(page: Page, ...ids: readonly string[]): Promise<void> {
  for (const id of ids) await page.getByTestId(id).click();
}

function assertMarks(page: Page, marks: readonly string[]): Promise<void> {
  const read = () =>
    page
      .getByTestId('record')
      .evaluateAll((rows) => rows.map((row) => row.querySelector('[data-testid=rule-mark]')?.textContent.trim() ?? ''));
  return soon(async () => assert.deepEqual(await read(), marks));
}

function assertFits(page: Page): Promise<void> {
  return soon(async () =>
    assert.equal(await page.getByTestId('table-grid').evaluate((grid) => grid.scrollWidth - grid.clientWidth), 0),
  );
}

test('the ready Stock table fits, marks what is low or expired, and takes rules and summaries', TIMEOUT, async () => {
  await stage.member(2).stop();
  const ours = await stage.open();
  const { page } = ours;
  await page.setViewportSize({ width: 1280, height: 800 });
  await click(page, 'nav-new', 'new-choice-stock', 'new-folder-make');
  await page.getByRole('columnheader', { name: 'Expires' }).waitFor();
  await assertFits(page);
  await click(page, 'bucket-menu', 'open-import');
  await page
    .getByTestId('import-file')
    .setInputFiles({ name: 'items.csv', mimeType: 'text/csv', buffer: Buffer.from(ITEMS) });
  await click(page, 'sheet-import');
  await assertMarks(page, ['', 'Expired', 'Low', '']);
  const grid = page.locator('[data-testid=table-grid]:focus');
  await grid.waitFor();
  await assertFits(page);
  assert.deepEqual(await page.getByTestId('view-tab').allInnerTexts(), ['All', 'Below minimum']);
  await soon(async () => assert.match(await page.getByTestId('total').innerText(), /^4 rows\s+157\s+\D+4,311\.30\s*$/));

  await page.getByRole('button', { name: 'Summary of Price' }).click();
  await page.getByRole('radio', { name: 'Average' }).check();
  await screenshot(page, 'colours-summary');
  await assertAccessible(page, 'summary');
  await page.keyboard.press('Enter');
  await grid.waitFor();

  await click(page, 'view-options', 'view-colours', 'rule-add', 'colours-save');
  await page.getByText('Enter a label').waitFor();
  await page.getByTestId('rule-name').fill('Plenty');
  await page.getByTestId('filter-from').fill('100');
  await page.getByRole('button', { name: 'Plenty 1 row' }).waitFor();
  await screenshotThemes(page, 'colours-rules');
  await assertUsable(page, 'colour rules');
  await click(page, 'colours-save');
  await assertMarks(page, ['', 'Expired', 'Low', 'Plenty']);
  await screenshotThemes(page, 'colours-stock');
  await assertAccessible(page, 'coloured rows');

  const theirs = await stage.open('#/keys/Stock', stage.member(1));
  await assertMarks(theirs.page, ['', 'Expired', 'Low', 'Plenty']);
  await theirs.page.getByTestId('total').getByText('131.15').waitFor();
  await theirs.page.getByTestId('view-tab').getByText('Below minimum').click();
  await assertMarks(theirs.page, ['Low']);
  await close(theirs);

  await page.setViewportSize({ width: 390, height: 844 });
  await page.reload();
  await assertMarks(page, ['', 'Expired', 'Low', 'Plenty']);
  await screenshot(page, 'colours-stock-390');
  await runCommand(page, 'Row colours');
  await page.getByRole('button', { name: 'Move “Low” up' }).press('Enter');
  await page.locator('[aria-expanded]:focus').getByText('Low').waitFor();
  await page.keyboard.press('Enter');
  await page.getByTestId('rule-column').selectOption({ label: 'Formula is true' });
  await page.getByTestId('colours-dialog').locator('textarea').fill('[In stock] < Minimum * 2');
  await page.getByRole('button', { name: 'Low 2 rows' }).waitFor();
  await screenshot(page, 'colours-rules-390');
  await page.getByTestId('rule-name').press('Enter');
  await page.getByText('Saved view “All”.').first().waitFor();
  await assertMarks(page, ['', 'Low', 'Low', 'Plenty']);
  await grid.waitFor();
  await page.keyboard.press('Control+z');
  await assertMarks(page, ['', 'Expired', 'Low', 'Plenty']);

  await page.setViewportSize({ width: 1280, height: 800 });
  await page.evaluate(() => localStorage.setItem('ringleaf.language', 'de'));
  await page.reload();
  await click(page, 'nav-new', 'new-choice-stock', 'new-folder-make');
  await page.getByRole('columnheader', { name: 'Mindestbestand' }).waitFor();
  await screenshot(page, 'colours-german');
  await assertFits(page);
  await close(ours);
});
