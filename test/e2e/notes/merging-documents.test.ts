// @tier full
// @needs browser
/** Comparing images and documents, answering many questions and asking a colleague, in a team of three. */
import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { ReadResult } from '../../../main/contract/index.ts';
import { writeWorkbook } from '../../../main/exchange/sheets/xlsx/write-workbook.ts';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { pdfWith, wordWith } from '../../unit/main/exchange/file-text/documents.ts';
import { pathOf, siblingsOf } from '../harness/apart.ts';
import { assertAccessible, assertUsable, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const OFFICE = 'application/vnd.openxmlformats-officedocument';
const stage = shareStage(3);

type Body = string | Uint8Array;

/** Anna changes 89 to 95, while Ben changes it to 99. */
async function conflict(key: string, type: string, bodyOf: (price: number) => Body | Promise<Body>): Promise<string> {
  const put = async (member: number, price: number, seen?: string): Promise<string> => {
    const headers = { 'content-type': type, 'x-causal-context': seen, 'idempotency-key': crypto.randomUUID() };
    const body = await bodyOf(price);
    const answer = await answered(() => stage.member(member).ask('PUT', pathOf('Lab', key), { headers, body }));
    assert.equal(answer.status, 200, answer.text);
    return String(answer.headers['x-causal-context']);
  };
  const seen = await put(0, 89);
  await put(0, 95, seen);
  await put(1, 99, seen);
  return `#/conflicts/Lab/${key}`;
}

async function pictures(page: Page, name: string): Promise<void> {
  await screenshotThemes(page, `documents-${name}`);
  const size = page.viewportSize() ?? assert.fail();
  await page.setViewportSize({ width: 390, height: 1400 });
  await screenshot(page, `documents-${name}-390`);
  await page.setViewportSize(size);
}

const focused = (page: Page, testid: string) => page.locator(`[data-testid=${testid}]:focus`);

/** Draws a price tag as a PNG. */
async function priceTag(page: Page, price: number): Promise<Buffer> {
  const url = await page.evaluate((amount) => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 1200, height: 900 });
    const pen = canvas.getContext('2d')!;
    pen.fillStyle = `hsl(${amount * 40} 45% 45%)`;
    pen.fillRect(0, 0, 1200, 900);
    Object.assign(pen, { fillStyle: 'white', font: 'bold 320px sans-serif', textAlign: 'center' });
    pen.fillText(`€${amount}`, 600, 560);
    return canvas.toDataURL();
  }, price);
  return Buffer.from(url.slice(url.indexOf(',') + 1), 'base64');
}

// @tier ci
test('two images are large cards, each with Keep and Download', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Lab');
  const { page } = opened;
  // The padding makes Ben's version a file that is stored in parts.
  const bens = Buffer.concat([await priceTag(page, 99), Buffer.alloc(1_200_000)]);
  await goTo(page, await conflict('Tag.png', 'image/png', (price) => (price === 99 ? bens : priceTag(page, price))));
  await page.getByText('1200 × 900').nth(1).waitFor();
  const images = page.getByTestId('merge-view').locator('img');
  assert.deepEqual(await images.evaluateAll((all) => all.map(({ clientWidth }) => clientWidth > 350)), [true, true]);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download' }).last().click(),
  ]);
  assert.ok(bens.equals(await buffer(await download.createReadStream())));
  assert.ok(await page.getByTestId('merge-save').isDisabled(), 'a download must not select a version');

  await page.getByRole('radio', { name: 'Keep the original' }).click();
  await page.getByAltText('Image: Original').waitFor();
  await page.getByAltText('Image: Ben Ito').click();
  await page.getByRole('radio', { name: /^Keep Ben Ito/, checked: true }).waitFor();
  await pictures(page, 'images');
  await assertUsable(page, 'two images');
  await page.getByTestId('merge-save').click();
  await page.getByTestId('merge-saved').waitFor();
  await soon(async () => {
    const { status, headers } = await stage.member(2).ask('GET', pathOf('Lab', 'Tag.png'));
    assert.deepEqual([status, Number(headers['content-length'])], [200, bens.length]);
  });

  await goTo(page, await conflict('Sign.png', 'image/png', (price) => priceTag(page, price)));
  await page.getByTestId('merge-key').getByText('Sign.png').waitFor();
  await page.getByRole('radio', { name: 'Keep both' }).click();
  await page.getByTestId('merge-save').click();
  await page
    .getByTestId('merge-saved')
    .filter({ hasText: /Also kept: Sign \(.+\)\.png/ })
    .waitFor();
  await close(opened);
});

// @tier ci
test('Combine resolves a workbook with the uploaded file, but never over an unseen version', TIMEOUT, async () => {
  const mimeType = `${OFFICE}.spreadsheetml.sheet`;
  const book = (price: number) =>
    buffer(
      writeWorkbook([
        ['Item', 'Price'],
        ['Vial', price],
      ]),
    );
  const opened = await stage.open(await conflict('Quote.xlsx', mimeType, book));
  const { page } = opened;
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const shows = (...prices: string[]) =>
    soon(async () =>
      assert.deepEqual((await page.getByTestId('change').locator('ins').allInnerTexts()).sort(), prices),
    );
  const stored = () => stage.member().ask('GET', pathOf('Lab', 'Quote.xlsx'));
  await shows('95', '99');
  assert.equal(await page.locator('footer').getByRole('button').last().innerText(), 'Combine');
  await Promise.all([page.waitForEvent('download'), click('Combine')]);
  await page.getByRole('checkbox', { name: /Vial › Price B2 Conflict/ }).check();
  await click('Done');
  await page.getByText('Upload the combined file first.').waitFor();
  const combined = await book(97);
  const picker = page.getByTestId('combine').locator('[type=file]');
  await picker.setInputFiles({ name: 'Quote.pdf', mimeType, buffer: combined });
  await page.getByText('Choose a file that ends in .xlsx.').waitFor();
  await picker.setInputFiles({ name: 'Quote.xlsx', mimeType, buffer: combined });
  await page
    .getByTestId('combine-status')
    .getByText(/^\s*Saved/)
    .waitFor();
  await page.reload();
  await page.getByText('1 of 1 done').waitFor();

  const headers = { accept: 'application/json' };
  const read = await answered(() =>
    stage.member(1).ask('GET', `${pathOf('Lab', 'Quote.xlsx')}?contexts=true`, { headers }),
  );
  const { siblings }: ReadResult = read.json();
  const bens = siblings.find(({ writtenByPerson }) => writtenByPerson === 'Ben Ito');
  await writeToAll(stage.member(1), pathOf('Lab', 'Quote.xlsx'), {
    headers: { 'content-type': mimeType, 'x-causal-context': bens?.context },
    body: await book(98),
  });
  await click('Done');
  await page.getByText('Someone saved a new version.').waitFor();
  await page.getByText('0 of 1 done').waitFor();
  await shows('97', '98');
  await click('Done');
  await page.getByRole('dialog', { name: '1 change is missing' }).getByText('98').waitFor();
  await click('Go back');
  await click('Done');
  await click('Finish anyway');
  await soon(async () => assert.ok(combined.equals((await stored()).bytes)));
  await page.getByTestId('merge-undo-save').click();
  await page.getByRole('radio', { name: 'Keep both' }).waitFor();
  await shows('97', '98');
  await close(opened);
});

test('documents are previewed and compared by their text', TIMEOUT, async () => {
  await stage.member(2).kill();
  const lines = (price: number) => ['Quote for antibodies', `One vial costs ${price} euros.`];
  const word = (price: number) =>
    wordWith(
      lines(price)
        .map((line) => `<w:p><w:t>${line}</w:t></w:p>`)
        .join(''),
    );
  const opened = await stage.open();
  const { page } = opened;
  for (const [key, type, bodyOf] of [
    ['Quote.docx', `${OFFICE}.wordprocessingml.document`, word],
    ['Large.pdf', 'application/pdf', (price: number) => pdfWith(lines(price), 1_200_000)],
    ['Small.pdf', 'application/pdf', (price: number) => pdfWith(lines(price))],
  ] as const) {
    await goTo(page, await conflict(key, type, bodyOf));
    await page.getByTestId('merge-key').getByText(key).waitFor();
    const marks = page.getByTestId('document-difference').locator('mark');
    await soon(async () => assert.deepEqual(await marks.allTextContents(), ['89', '95', '99'], key));
    const bens = page.getByTestId('document-preview').nth(1);
    await (key.endsWith('.pdf') ? bens.locator('canvas[data-state=drawn]').first() : bens.getByText('99')).waitFor();
  }
  await pictures(page, 'pdf');
  await assertAccessible(page, 'two PDFs');
  await goTo(
    page,
    await conflict('Broken.docx', `${OFFICE}.wordprocessingml.document`, (n) => Uint8Array.of(0, 255, n)),
  );
  await page.getByText('Couldn’t read any text (Ben Ito)').waitFor();
  await close(opened);
});

test('a question leads a colleague to the merge, where number keys move on', TIMEOUT, async () => {
  const record = (prices: readonly number[]) => Object.fromEntries(prices.map((price, at) => [`Lot ${at + 1}`, price]));
  const route = await conflict('Prices', 'application/json', (price) =>
    JSON.stringify(record(Array.from({ length: 9 }, () => price))),
  );
  const windows = [await stage.open(route), await stage.open('#/inbox', stage.member(1))] as const;
  const [{ page: anna }, { page: ben }] = windows;
  await anna.getByRole('button', { name: 'Ask Ben Ito' }).click();
  await anna.getByTestId('comments').getByRole('button', { name: 'Cancel' }).click();
  await focused(anna, 'merge-ask').press('Enter');
  await focused(anna, 'comment-input').waitFor();
  await anna.keyboard.type('Lot 2 is urgent.');
  await anna.keyboard.press('Control+Enter');

  const question = '@Ben Ito Lot 2 is urgent.';
  await ben.getByTestId('mention-row').filter({ hasText: question }).getByRole('link').click();
  await ben.getByTestId('merge-view').locator('[data-testid=comment]:focus').waitFor();
  await ben.getByTestId('add-comment').click();
  await focused(ben, 'comment-input').fill('Mine for the even lots.');
  await pictures(ben, 'ask');
  await assertUsable(ben, 'comments beside a merge');
  await ben.getByTestId('comment-send').click();
  await anna.getByTestId('comment-text').getByText('Mine for the even lots.').waitFor();

  // There is no version 7, and u returns to the question that it reopens.
  await anna.keyboard.type('1722u1212121');
  await focused(anna, 'merge-save').waitFor();
  await anna.getByTestId('merge-show-preview').press('Enter');
  await anna.getByTestId('merge-preview').getByText('Lot 9').waitFor();
  await screenshot(anna, 'documents-result');
  await anna.keyboard.press('Escape');
  await focused(anna, 'merge-show-preview').waitFor();
  await anna.getByTestId('merge-save').press('Enter');
  await anna.getByTestId('merge-saved').waitFor();
  const [merged] = await siblingsOf(stage.member(), 'Lab', 'Prices');
  assert.deepEqual(JSON.parse(merged ?? ''), record([95, 99, 95, 99, 95, 99, 95, 99, 95]));
  for (const opened of windows) await close(opened);
});
