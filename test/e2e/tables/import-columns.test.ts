// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser
/** Tests the columns that an import proposes and declares, in Chromium with a real member. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { ColumnSpec } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, assertUsable, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const COLUMNS = '/v1/buckets/Stock/columns';
const TOTAL = { field: 'Total', label: 'Total', kind: 'formula', formula: 'Price * Stock' };
const FILE = ['Item;Price;Stock;Place;Supplier;Total']
  .concat(['Shed', 'Van', 'Shed', 'Van', 'Shed'].map((place, at) => `Tool ${at};1${at},50 €;${at};${place};Acme;0`))
  .join('\n');

const stage = setStage(1, async () => {
  const headers = { 'content-type': 'application/json' };
  await stage.member().ask('PUT', '/v1/buckets/Suppliers/keys/Acme', { headers, body: '{"city":"Bonn"}' });
  await stage.member().ask('PUT', COLUMNS, { body: JSON.stringify({ columns: [TOTAL] }) });
});

const columns = async (): Promise<readonly ColumnSpec[]> => (await stage.member().ask('GET', COLUMNS)).json().columns;
const kindOf = (page: Page, column: string) => page.locator(`[data-testid=sheet-kind][data-column=${column}]`);

test('the window proposes kinds, takes the user’s, and undoes the columns with the import', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Suppliers');
  const { page } = opened;
  await page.getByTestId('bucket-menu').waitFor();
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'Stock.csv', { type: 'text/csv' }));
    for (const type of ['dragover', 'drop'])
      document
        .querySelector('main')
        ?.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
  }, FILE);
  await page.getByText('Skipped (formula column)').waitFor();
  assert.deepEqual(
    [await kindOf(page, 'Price').inputValue(), await kindOf(page, 'Place').inputValue()],
    ['money', 'choice'],
  );
  await kindOf(page, 'Stock').selectOption('count');
  await kindOf(page, 'Supplier').selectOption({ label: 'Link to Suppliers' });
  await page.getByTestId('sheet-outcome').getByText('5 new rows').waitFor();
  await assertAccessible(page, 'proposed kinds');
  await screenshotThemes(page, 'import-kinds');
  const wide = page.viewportSize() ?? assert.fail();
  await page.setViewportSize({ width: 390, height: 844 });
  await assertUsable(page, 'proposed kinds on a narrow screen');
  await screenshotThemes(page, 'import-kinds-narrow');
  await page.setViewportSize(wide);
  await page.getByTestId('sheet-import').click();
  await page.getByText('5 rows imported').waitFor();
  await page.getByTestId('table-grid').getByText('€12.50').waitFor();
  await screenshotThemes(page, 'import-kinds-table');
  assert.deepEqual(
    (await columns()).map(({ kind }) => kind),
    ['formula', 'text', 'money', 'count', 'choice', 'link'],
  );
  await page.getByTestId('status-footer').click();
  await page.getByTestId('job').getByRole('button', { name: 'Undo' }).click();
  await soon(async () => assert.deepEqual(await columns(), [TOTAL]));
  await close(opened);
});
