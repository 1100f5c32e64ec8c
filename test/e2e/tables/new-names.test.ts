// @tier full
// @needs browser
/** Adds rows whose names are taken or whose values are new, in a team of three with one device off. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { answered } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const COLUMNS = [
  { field: 'Supplier', kind: 'link', folder: 'Suppliers' },
  { field: 'Room', kind: 'choice', choices: ['Lab 1', 'Lab 2'] },
];
const PASTED = [
  'Balance\tSartorius\tWeighing room',
  'Centrifuge\tEppendorf\tCold room',
  'Freezer\teppendorf\tcold room',
  'Incubator\tBinder\tLab 1',
  'Microtome\tLeica\tHistology',
];
const stage = setStage(3);

async function put(member: number, path: string, body: object): Promise<void> {
  const request = { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  await answered(() => stage.member(member).ask('PUT', `/v1/buckets/${path}`, request));
}

function paste(target: Locator, text: string): Promise<void> {
  return target.evaluate((element, cells) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', cells);
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

function assertSuppliers(expected: string): Promise<void> {
  return soon(async () => {
    const { keys } = (await stage.member(1).ask('GET', '/v1/buckets/Suppliers/keys')).json();
    assert.equal(keys.map(({ key }: { key: string }) => key).join(), expected);
  });
}

async function inspect(page: Page, name: string): Promise<void> {
  const size = page.viewportSize()!;
  await assertAccessible(page, name);
  await screenshotThemes(page, `both-${name}`);
  await page.setViewportSize({ width: 390, height: 844 });
  await screenshot(page, `both-${name}-narrow`);
  await page.setViewportSize(size);
}

test('rows may share a name, and a paste creates its suppliers and choices', TIMEOUT, async () => {
  await stage.member(2).stop();
  await put(0, 'Instruments', { merging: 'auto' });
  await put(0, 'Instruments/columns', { columns: COLUMNS });
  await put(0, 'Suppliers/keys/Leica', {});
  for (const key of ['Plate%20reader', 'Shaker'])
    for (const at of [0, 1]) await put(at, `Instruments/keys/${key}`, { Room: `Lab ${at + 1}` });
  const opened = await stage.open('#/conflicts/Instruments/Plate%20reader');
  const { page } = opened;
  const row = (text: RegExp) => page.getByTestId('record').filter({ hasText: text });
  const input = page.getByTestId('new-record-name');
  const offer = page.getByTestId('paste-offer');

  await page.getByTestId('merge-keep-rows').waitFor();
  await inspect(page, 'merge');
  assert.equal(await page.getByText(/original version isn’t available/i).count(), 1);
  const keep = page.getByRole('button', { name: 'Keep both rows' });
  const merging = (title: string) => page.getByTestId('merge-key').getByText(title).waitFor();
  const assertAuthors = () =>
    soon(async () => {
      const authors = await page.getByRole('radiogroup', { name: 'Room' }).getByTestId('merge-author').allInnerTexts();
      assert.match(authors.join('|'), /^[^|]*Anna Berg \(you\)[^|]*\|[^|]*Ben Ito[^|]*$/);
    });
  await assertAuthors();
  await page.getByTestId('merge-next').waitFor();
  await keep.press('Enter');
  await merging('Shaker');
  await inspect(page, 'next');
  await page.keyboard.press('Control+z');
  await merging('Plate reader');
  await assertAuthors();
  await keep.click();
  await merging('Shaker');
  await keep.click();
  await row(/Shaker \(Ben Ito\)/).waitFor();
  await page
    .locator('[data-sonner-toast]', { hasText: 'Shaker (Ben Ito)' })
    .getByRole('button', { name: 'Undo' })
    .click();
  await merging('Shaker');
  await keep.click();
  await row(/Plate reader \(Ben Ito\).*Lab 2/s).waitFor();
  await row(/Plate reader.*Lab 1/s).waitFor();

  await input.pressSequentially('Confocal\nConfocal\n');
  await row(/Confocal/)
    .nth(1)
    .waitFor();

  await paste(input, PASTED.join('\n'));
  await offer.getByText('3 new rows in “Suppliers”').waitFor();
  await offer.getByText('3 new choices for “Room”').waitFor();
  await inspect(page, 'paste');
  await offer.getByRole('button', { name: 'Create and paste' }).press('Enter');
  await row(/Freezer.*Eppendorf.*Cold room/s).waitFor();
  await assertSuppliers('Binder,Eppendorf,Leica,Sartorius');
  await page.locator('[data-testid=table-grid]:focus-within').waitFor();
  await inspect(page, 'table');

  await row(/Plate reader.*Lab 1/s)
    .locator('[data-column="1"]')
    .click();
  await paste(page.getByTestId('table-grid'), 'Tecan\tDark room');
  await offer.getByRole('button', { name: 'Create and paste' }).click();
  await row(/Plate reader.*Tecan.*Dark room/s).waitFor();
  await assertSuppliers('Binder,Eppendorf,Leica,Sartorius,Tecan');
  for (let step = 0; step < 3; step += 1) await page.keyboard.press('Control+z');
  await assertSuppliers('Binder,Eppendorf,Leica,Sartorius');

  await page.getByTestId('new-key').click();
  await page.getByTestId('new-key-name').fill('Confocal');
  await page.keyboard.press('Enter');
  await page.getByTestId('new-key-namesake').click();
  await row(/Confocal/)
    .nth(2)
    .waitFor();
  await close(opened);
});
