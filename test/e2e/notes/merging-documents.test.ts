// @tier full
// @needs browser
/** Comparing documents, answering many questions and asking a colleague, in a team of three with one device off. */
import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { writeWorkbook } from '../../../main/exchange/sheets/xlsx/write-workbook.ts';
import { soon } from '../../cluster/harness/member-harness.ts';
import { answered } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { pdfWith, wordWith } from '../../unit/main/exchange/file-text/documents.ts';
import { pathOf, siblingsOf } from '../harness/apart.ts';
import { assertAccessible, assertUsable, close, goTo } from '../harness/browser.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const OFFICE = 'application/vnd.openxmlformats-officedocument';
const stage = setStage(3, async () => void (await stage.member(2).kill()));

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

test('documents are previewed and compared by their text', TIMEOUT, async () => {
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
    [
      'Quote.xlsx',
      `${OFFICE}.spreadsheetml.sheet`,
      (price: number) => buffer(writeWorkbook([['Item'], ['Vial', price]])),
    ],
    ['Large.pdf', 'application/pdf', (price: number) => pdfWith(lines(price), 1_200_000)],
    ['Small.pdf', 'application/pdf', (price: number) => pdfWith(lines(price))],
  ] as const) {
    await goTo(page, await conflict(key, type, bodyOf));
    await page.getByTestId('merge-key').getByText(key).waitFor();
    const marks = page.getByTestId('document-difference').locator('mark');
    await soon(async () => assert.deepEqual(await marks.allTextContents(), ['89', '95', '99'], key));
    const bens = page.getByTestId('document-preview').filter({ hasText: 'Ben Ito' });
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

  assert.equal(await anna.getByText('Result', { exact: true }).filter({ visible: true }).count(), 1);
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
