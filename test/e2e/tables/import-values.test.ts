// @tier full
// @needs browser
/** Tests how the window imports a list's values and encoding, in Chromium with two real members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encode } from 'iconv-lite-v1/web';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { workbookWith } from '../../unit/main/exchange/sheets/formula-workbook.ts';
import { assertAccessible, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const STOCK = [
  'Item;Code;Price;Cost;Duty',
  'Saw;4006381333931;1,50;10 kr;2 zł',
  'Axe;5901234123457;2,5;20 kr;3 zł',
  'Subtotal;;4;30 kr;5 zł',
  'Glue;4012345678901;12;40 kr;4 zł',
  'Subtotal;;12;40 kr;4 zł',
].join('\n');

const stage = setStage(2, async () => {
  await stage.member().ask('PUT', '/v1/buckets/Notes/keys/Hello', { body: 'Hello' });
});

/** Windows gives a CSV file the type of a workbook if Excel is installed. */
async function drop(page: Page, name: string, content: string | Uint8Array): Promise<void> {
  await page.getByTestId('bucket-menu').waitFor();
  await page.evaluate(
    (file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([new Uint8Array(file.bytes)], file.name, { type: 'application/vnd.ms-excel' }));
      for (const type of ['dragover', 'drop'])
        document
          .querySelector('main')
          ?.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
    },
    { name, bytes: [...Buffer.from(content)] },
  );
  await page.getByTestId('sheet-dialog').getByText(name).waitFor();
}

test('a teammate sees the values of an imported list as they were written', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Notes');
  const { page } = opened;
  const dialog = page.getByTestId('sheet-dialog');
  await drop(page, 'Sums.xlsx', workbookWith({ Sums: ['Item|Qty|Double', 'Saw|4|=B2*2→8', 'Axe|7|=B3*2→14'] }));
  await dialog.getByText('"Double" has formulas').waitFor();

  await drop(page, 'Stock.csv', STOCK);
  await dialog.getByText('Rows 4, 6 look like totals').waitFor();
  await dialog.getByText('3 new rows').waitFor();
  await dialog.getByText('so "1,50" becomes 1.5.').waitFor();
  await dialog.getByText('look like barcodes.').waitFor();
  assert.ok(await page.getByTestId('sheet-import').isDisabled());
  await page.getByRole('radio', { name: 'SEK' }).check();
  await soon(async () =>
    assert.equal(await page.locator('[data-testid=sheet-kind][data-column=Cost]').inputValue(), 'money'),
  );
  await dialog.getByText('3 new rows').waitFor();
  await assertAccessible(page, 'currency and subtotals');
  await screenshotThemes(page, 'import-currency');
  await page.getByTestId('sheet-import').click();
  await dialog.getByText('Rows 4, 6 were skipped').waitFor();
  await page.getByTestId('sheet-open').click();
  await dialog.waitFor({ state: 'detached' });

  await drop(page, 'Parts.csv', encode('品名,場所\nねじ、大,倉庫\nのこぎり,車\n', 'shift_jis'));
  await dialog.getByText('This file isn’t UTF-8. Choose its encoding.').waitFor();
  await page.getByTestId('sheet-folder').fill('Parts');
  await page.getByTestId('sheet-folder').blur();
  await screenshotThemes(page, 'import-encoding');
  await page.getByTestId('charset').selectOption('shift_jis');
  await dialog.getByText('2 new rows').waitFor();
  await page.getByTestId('sheet-import').click();
  await dialog.waitFor({ state: 'detached' });
  await close(opened);

  await soon(async () => {
    const read = async (bucket: string) =>
      (await stage.member(1).ask('GET', `/v1/buckets/${bucket}/export?format=csv`)).text;
    assert.match(await read('Stock'), /Cost,Duty\r\nAxe,.*\r\nGlue,.*\r\nSaw,.*\r\n$/);
    assert.match(await read('Parts'), /ねじ、大,倉庫/);
  });
  const other = await stage.open('#/keys/Stock', stage.member(1));
  const grid = other.page.getByTestId('table-grid');
  for (const total of [/\b16\.00/, /SEK\s70\.00/, /PLN\s9\.00/]) await grid.getByText(total).first().waitFor();
  assert.doesNotMatch((await grid.textContent()) ?? '', /13,?919,?961/);
  await screenshotThemes(other.page, 'import-values-table');
  await close(other);
});
