// @tier ci
// @needs browser
/** Tests that text typed or pasted on one member is shown, printed and found on another. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { siblingsOf, writeApart, writeInTurn } from '../harness/apart.ts';
import { assertAccessible, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = shareStage(2);
const NOTE = { bucket: 'invoices', contentType: 'text/markdown' };

const stores = (index: number, key: string, text: string): Promise<void> =>
  soon(async () => assert.deepEqual(await siblingsOf(stage.member(index), 'invoices', key), [text]));

const shows = (page: Page, lines: readonly string[]): Promise<void> =>
  soon(async () =>
    assert.deepEqual(await page.getByTestId('editor-text').locator('.cm-line').allTextContents(), lines),
  );

test('dates and sums are stored, shown, printed and found as they were entered', TIMEOUT, async () => {
  const [head, first] = ['See [the plan](secret.md)', '3. Mai Lieferung'];
  await writeInTurn(stage.members, { ...NOTE, key: 'Dates', versions: [`${head}\n\n${first}\n`] });
  await stores(0, 'Dates', `${head}\n\n${first}\n`);
  const anna = await stage.open('#/keys/invoices/Dates');
  await anna.page.getByTestId('editor-text').getByText('Lieferung').click();
  await anna.page.keyboard.press('Control+End');
  await anna.page.getByTestId('editor-text').evaluate((element) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', '28. Mai Abnahme');
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  });
  await anna.page.keyboard.type(' **net** 12€*3 + 5*2, 8*2.5 = ');
  // A phone's keyboard composes each word.
  const keyboard = await anna.page.context().newCDPSession(anna.page);
  await keyboard.send('Input.imeSetComposition', { text: '4*5', selectionStart: 3, selectionEnd: 3 });
  await keyboard.send('Input.insertText', { text: '4*5' });
  await keyboard.detach();
  const start = `${head}\n\n${first}\n28. Mai Abnahme **net** 12€\\*3 + 5\\*2, `;
  await stores(1, 'Dates', `${start}8\\*2.5 = 4*5`);
  await close(anna);

  const ben = await stage.open('#/keys/invoices', stage.member(1));
  const { page } = ben;
  const line = '28. Mai Abnahme net 12€*3 + 5*2, 8*2.5 = 4*5';
  const hit = page.getByTestId('palette-item').filter({ hasText: line });
  await soon(async () => assert.ok((await stage.member(1).ask('GET', '/v1/search?q=abnahme')).text.includes(line)));
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('abnahme');
  await hit.click();
  await shows(page, ['See the plan', '', first, line]);

  await page.getByTestId('editor-text').getByText('Lieferung').click();
  await page.keyboard.press('Control+f');
  await page.getByTestId('find-words').fill('secret');
  await page.getByTestId('find-said').getByText('No results').waitFor();
  await page.getByTestId('find-words').fill('8*2.5');
  await page.getByTestId('find-said').getByText('1 of 1').waitFor();
  await soon(async () => assert.equal((await page.locator('.cm-searchMatch').allTextContents()).join(''), '8*2.5'));
  await screenshotThemes(page, 'typed-and-found');
  await assertAccessible(page, 'a found sum');
  await page.getByTestId('find-replacement').fill('9*3');
  await page.getByTestId('replace-all').click();
  await stores(0, 'Dates', `${start}9\\*3 = 4*5`);

  // The code that prints a note loads in the background.
  await soon(async () => {
    const numbers = await page.evaluate(() => {
      window.dispatchEvent(new Event('beforeprint'));
      const values = Array.from(document.querySelectorAll('li[value]'), (item) => item.getAttribute('value'));
      window.dispatchEvent(new Event('afterprint'));
      return values;
    });
    assert.deepEqual(numbers, ['3', '28']);
  });
  await close(ben);
});

// @tier full
test('a sum that is written in a merge is kept', TIMEOUT, async () => {
  const [base, ...versions] = ['Boxes 2\\*3*4\n', 'Boxes 2\\*3*5\n', 'Boxes 2\\*3*6\n'];
  await writeApart(stage.members, { ...NOTE, key: 'Boxes', base, versions });
  await soon(async () => assert.equal((await siblingsOf(stage.member(), 'invoices', 'Boxes')).length, 2));
  const anna = await stage.open('#/keys/invoices');
  const { page } = anna;
  await goTo(page, '#/conflicts/invoices/Boxes');
  await page.getByTestId('merge-card').getByText('Boxes 2*3*5').waitFor();
  await page.getByTestId('result-cell').click();
  const field = page.getByTestId('result-edit');
  assert.match(await field.inputValue(), /^Boxes 2\*3\*\d\n$/);
  await field.fill('');
  await field.pressSequentially('Boxes 2*3*9');
  assert.equal(await field.inputValue(), 'Boxes 2*3*9');
  await field.blur();
  await page.getByTestId('result-cell').getByText('Boxes 2*3*9').waitFor();
  await page.getByTestId('merge-save').click();
  await stores(1, 'Boxes', 'Boxes 2\\*3*9\n');
  await close(anna);
});
