// @tier full
// @needs browser
/** Tests the questions of a spreadsheet's preview, in Chromium with a real member. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, assertUsable, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(1, async () => {
  const headers = { 'content-type': 'text/csv' };
  await stage.member().ask('POST', '/v1/buckets/Parts/import', { headers, body: 'Qty,Part\n1,Fuse\n2,Relay' });
  const columns = [{ field: 'Name', label: 'Name', kind: 'text', role: 'title' }];
  await stage.member().ask('PUT', '/v1/buckets/Guests/columns', { body: JSON.stringify({ columns }) });
  await stage
    .member()
    .ask('POST', '/v1/buckets/Guests/import', { headers, body: 'key,Name,Room\na,Miller,1\nb,Miller,2' });
});

async function drop(page: Page, name: string, content: string | Buffer): Promise<void> {
  await page.getByTestId('bucket-menu').waitFor();
  await page.evaluate(
    (file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([new Uint8Array(file.bytes)], file.name, { type: 'text/csv' }));
      for (const type of ['dragover', 'drop'])
        document
          .querySelector('main')
          ?.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
    },
    { name, bytes: [...Buffer.from(content)] },
  );
  await page.getByTestId('sheet-dialog').getByText(name).waitFor();
}

const outcome = (page: Page, text: string) =>
  page.getByTestId('sheet-outcome').getByText(text, { exact: true }).waitFor();
const radio = (page: Page, name: string) => page.getByRole('radio', { name });

/** Imports the previewed file, and returns the folder as CSV. */
async function importInto(page: Page, bucket: string): Promise<string> {
  await page.getByTestId('sheet-import').click();
  await page.getByTestId('sheet-dialog').waitFor({ state: 'detached' });
  return (await stage.member().ask('GET', `/v1/buckets/${bucket}/export?format=csv`)).text;
}

test('the preview shows what is replaced, and asks only about what is unclear', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Parts');
  const { page } = opened;
  await drop(page, 'Parts.csv', 'Qty,Part\n1,Switch\n4,Diode');
  await radio(page, 'Use the file’s values').check();
  await outcome(page, '1 new row · 1 row will change');
  await page.getByTestId('sheet-replaced').getByRole('row', { name: '1 Part Fuse → Switch' }).waitFor();
  await assertAccessible(page, 'replaced values');
  await screenshotThemes(page, 'import-replaced');
  await radio(page, 'Update existing rows').press('ArrowDown');
  await outcome(page, '2 new rows');
  await radio(page, 'Add as new rows').and(page.locator(':focus')).waitFor();
  const parts = await importInto(page, 'Parts');
  for (const part of ['Fuse', 'Relay', 'Switch', 'Diode']) assert.ok(parts.includes(part), parts);

  await drop(page, 'Cash.csv', '02.03.2026;Leim;-4,50\n03.03.2026;Band;-3,00\n14.03.2026;Lack;-9,90');
  await outcome(page, '3 new rows');
  assert.equal(await page.getByTestId('sheet-question').count(), 0);
  assert.equal(await page.getByTestId('sheet-separator').inputValue(), ';');
  await page.getByTestId('sheet-headings').check();
  await outcome(page, '2 new rows');
  await page.getByTestId('sheet-headings').uncheck();
  await page.getByTestId('sheet-separator').selectOption({ label: 'Comma' });
  await soon(async () => assert.equal(await page.getByTestId('sheet-kind').count(), 2));
  await outcome(page, '3 new rows');

  await drop(page, 'Costs.csv', 'Item,Cost\nGlue,2.5\nTape,1.5\nPaint,6\nTotal cost,10');
  await radio(page, 'Import row').check();
  await outcome(page, '4 new rows');
  await radio(page, 'Skip row').check();
  await outcome(page, '3 new rows');
  await screenshotThemes(page, 'import-total');

  await drop(page, 'Board.csv', 'Value,Places,Qty\n1k,R1,1\n"10k,""R2,R3"",2"\n47k,R4,1');
  await radio(page, 'Split into columns').check();
  await page.getByTestId('sheet-columns').getByText('R1 · R2,R3').waitFor();
  assert.match(await importInto(page, 'Board'), /10k,"R2,R3",2/);

  await drop(page, 'Guests.csv', 'Name,Room\nMiller,3');
  await page.getByTestId('sheet-failures').getByText('Several rows are titled "Miller"').waitFor();
  await screenshotThemes(page, 'import-title');
  await radio(page, 'Add as new rows').check();
  await outcome(page, '1 new row');

  await drop(page, 'Weights.csv', 'Item;Weight\nAnvil;1,234\nVice;2,500');
  await radio(page, '1,234.56').waitFor();
  await screenshotThemes(page, 'import-number');
  await radio(page, '1,234.56').check();
  assert.match(await importInto(page, 'Weights'), /Anvil,1234/);

  await page.evaluate(() => localStorage.setItem('ringleaf.language', 'de'));
  await page.reload();
  await drop(page, 'Board.csv', 'Value,Places,Qty\n1k,R1 R5 R6,3\n10k,R2,1\n"22k,R7,1"');
  await page.setViewportSize({ width: 390, height: 844 });
  await radio(page, 'Als neue Zeilen hinzufügen').waitFor();
  await screenshotThemes(page, 'import-questions-narrow');
  await assertUsable(page, 'questions on a narrow screen');
  await close(opened);
});

// @tier ci
test('the preview of an edited export asks about conflicting and ambiguous cells', TIMEOUT, async () => {
  const member = stage.member();
  const headers = { 'content-type': 'text/csv' };
  const write = (body: string) => member.ask('POST', '/v1/buckets/Stock/import?bringBack=true', { headers, body });
  await write('key,Stock,Price\nBolt,85,1\nNut,50,1\nWasher,9,1');
  const { text } = await member.ask('GET', '/v1/buckets/Stock/export?base=true');
  await write('key,Stock,Price\nBolt,70,3\nNut,49,4\nWasher,9,1');

  const opened = await stage.open('#/keys/Stock');
  const { page } = opened;
  await drop(page, 'Stock.csv', text.replaceAll(',1,base1', ',2,base1'));
  const conflicts = page.getByTestId('sheet-conflicts');
  await page.getByText('2 values in the file conflict with the table.').waitFor();
  assert.ok(await page.getByTestId('sheet-import').isDisabled());
  await conflicts.getByRole('row', { name: 'Nut' }).getByRole('radio', { name: '2' }).check();
  await page.getByTestId('sheet-replaced').getByRole('row', { name: 'Nut Price 4 → 2' }).waitFor();
  assert.ok(await conflicts.getByRole('row', { name: 'Bolt' }).getByRole('radio', { name: '3' }).isChecked());
  await assertAccessible(page, 'conflicting values');
  await screenshotThemes(page, 'import-conflicts');
  assert.match(await importInto(page, 'Stock'), /Bolt,70,3\r\nNut,49,2\r\nWasher,9,2/);

  await write('key,Price,Size\nBolt,2.5,3/4\nNut,2.25,M8');
  const again = await member.ask('GET', '/v1/buckets/Stock/export?base=true');
  await drop(page, 'Stock.csv', again.text.replace('2.25', '"1,125"').replace('3/4', '03/04/26'));
  await page.getByTestId('sheet-ambiguous').getByRole('row', { name: '2 3/4 03/04/26' }).waitFor();
  await radio(page, '1.234,56').check();
  await page.getByTestId('sheet-replaced').getByRole('row', { name: 'Nut Price 2.25 → 1.125' }).waitFor();
  assert.ok(await page.getByTestId('sheet-import').isDisabled());
  await screenshotThemes(page, 'import-ambiguous');
  await radio(page, 'Keep the table’s values').check();
  assert.match(await importInto(page, 'Stock'), /Bolt,70,2.5,3\/4\r\nNut,49,1.125,M8/);
  await close(opened);
});

test('the preview warns of a workbook’s units and second list, in both languages', TIMEOUT, async () => {
  const workbook = readFileSync(new URL('../../fixtures/workbooks/office.xlsx', import.meta.url));
  const opened = await stage.open('#/keys/Parts');
  const { page } = opened;
  for (const [language, units, list] of [
    ['en', 'has both € and JPY', 'A second list'],
    ['de', 'sowohl € als auch JPY', 'eine zweite Liste'],
  ] as const) {
    await page.evaluate((chosen) => localStorage.setItem('ringleaf.language', chosen), language);
    await page.reload();
    await drop(page, 'Office.xlsx', workbook);
    await page.getByText(units).waitFor();
    await page.getByTestId('sheet-name').selectOption('Second');
    await page.getByTestId('sheet-warnings').getByText(list).waitFor();
  }
  await close(opened);
});
