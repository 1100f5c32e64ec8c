// @tier ci
// @needs browser
/** Editing a row in several places of one window, and while one of its fields is in conflict. One device is off. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, writeApart } from '../harness/apart.ts';
import { assertAccessible, close, goTo, runCommand } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { PEOPLE, setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const COLUMNS = [
  { field: 'price', label: 'Price', kind: 'money', currency: 'EUR' },
  { field: 'remarks', label: 'Remarks', kind: 'text' },
  { field: 'stock', label: 'In stock', kind: 'count' },
  { field: 'status', label: 'Status', kind: 'choice', choices: ['Quoted', 'Confirmed'] },
];
const ROW = { price: 420, remarks: 'Oak', stock: 5, status: 'Quoted' };

const stage = setStage(3, async () => {
  for (const bucket of ['Orders', 'Parts']) {
    await send(`/v1/buckets/${bucket}`, { n: 'all', merging: 'auto' });
    await send(`/v1/buckets/${bucket}/columns`, { columns: COLUMNS });
  }
  await send(pathOf('Orders', 'Bench'), ROW);
  const prices = [435, 460].map((price) => JSON.stringify({ ...ROW, price }));
  const base = { bucket: 'Orders', contentType: 'application/json', base: JSON.stringify(ROW) };
  for (const key of ['Table', 'Shelf']) await writeApart(stage.members, { ...base, key, versions: prices });
  await writeApart(stage.members, { ...base, key: 'Stool', versions: [...prices.slice(1), null] });
  const recounts = [7, 9].map((stock) => JSON.stringify({ ...ROW, price: stock, stock }));
  await writeApart(stage.members, { ...base, key: 'Lamp', versions: recounts });
  await stage.member(2).kill();
});

async function send(path: string, body: unknown): Promise<void> {
  const answer = await stage
    .member()
    .ask('PUT', path, { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) });
  assert.equal(answer.status, 200, answer.text);
}

/** Waits until the row has one version for each price, and all have these changes. */
function assertVersions(key: string, prices: readonly number[], changes: object, bucket = 'Orders'): Promise<void> {
  return soon(async () => {
    const answer = await stage.member(1).ask('GET', pathOf(bucket, key), { headers: { accept: 'application/json' } });
    const { siblings } = answer.json() as { siblings: { value: string }[] };
    assert.deepEqual(
      siblings.map(({ value }) => JSON.parse(value) as typeof ROW).toSorted((a, b) => a.price - b.price),
      prices.map((price) => ({ ...ROW, ...changes, price })),
    );
  });
}

const cell = (page: Page, key: string, field: string) =>
  page.locator(`[data-key="${key}"] [data-column="${COLUMNS.findIndex((column) => column.field === field) + 1}"]`);
const property = (page: Page, field: string) => page.locator(`[data-testid=column-field][data-field=${field}]`);
const input = (page: Page, field: string) => property(page, field).getByTestId('field-value');

async function typeInCell(page: Page, key: string, field: string, text: string): Promise<void> {
  await cell(page, key, field).click({ position: { x: 40, y: 10 } });
  await page.keyboard.type(text);
  await page.keyboard.press('Enter');
}

/** A folder becomes a table only while none of its keys is open. */
async function openBesideGrid(key: string) {
  const opened = await stage.open('#/keys/Orders');
  await cell(opened.page, key, 'remarks').waitFor();
  await goTo(opened.page, `#/keys/Orders/${key}`);
  return opened;
}

// @tier full
test('a field is edited on its page and in the grid without a pause', TIMEOUT, async () => {
  const opened = await openBesideGrid('Bench');
  const { page } = opened;
  await input(page, 'remarks').fill('Ash');
  await typeInCell(page, 'Bench', 'remarks', 'Elm');
  await soon(async () => assert.equal(await input(page, 'remarks').inputValue(), 'Elm'));
  await typeInCell(page, 'Bench', 'remarks', 'Fir');
  await input(page, 'remarks').fill('Yew');
  await cell(page, 'Bench', 'remarks').getByText('Yew').waitFor();
  await assertVersions('Bench', [420], { remarks: 'Yew' });
  assert.equal(await page.getByTestId('changed-elsewhere').count(), 0);
  await close(opened);
});

test('the grid and the board edit the undisputed cells of a row', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Orders');
  const { page } = opened;
  await typeInCell(page, 'Shelf', 'remarks', 'Pine');
  await cell(page, 'Shelf', 'stock').click();
  await cell(page, 'Shelf', 'stock').locator('[data-add="-1"]').click();
  await assertVersions('Shelf', [435, 460], { remarks: 'Pine', stock: 4 });
  await screenshotThemes(page, 'disputed-grid');
  await assertAccessible(page, 'a disputed cell');
  await page.keyboard.press('Control+z');
  await page.keyboard.press('Control+z');
  await assertVersions('Shelf', [435, 460], {});

  await cell(page, 'Stool', 'remarks').click();
  await page.keyboard.type('x');
  await page.getByText('This row has a conflict.').waitFor();
  await cell(page, 'Shelf', 'remarks').click();
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.type('1\n');
  await page.getByTestId('merge-view').waitFor();

  await goTo(page, '#/keys/Orders');
  await cell(page, 'Lamp', 'stock').getByTestId('cell-conflict').waitFor();
  assert.equal(await cell(page, 'Lamp', 'stock').getByRole('button').count(), 0);
  await cell(page, 'Lamp', 'stock').click();
  await page.locator('[data-testid=merge-row][data-label="In stock"]:focus-within').waitFor();

  await goTo(page, '#/keys/Orders');
  await page.getByTestId('table-grid').waitFor();
  await runCommand(page, 'Show as board');
  await page.locator('[data-card="Shelf"]').press('Alt+ArrowRight');
  await assertVersions('Shelf', [435, 460], { status: 'Confirmed' });
  await screenshotThemes(page, 'disputed-board');
  await page.keyboard.press('Control+z');
  await assertVersions('Shelf', [435, 460], {});
  await close(opened);
});

test('a paste into many rows includes the one in conflict, and is undone at once', TIMEOUT, async () => {
  const keys = Array.from({ length: 32 }, (_, at) => `Part ${at + 1}`);
  await Promise.all(keys.map((key) => send(pathOf('Parts', key), ROW)));
  const versions = [435, 460].map((price) => JSON.stringify({ ...ROW, price }));
  const path = pathOf('Parts', 'Part 1');
  const context = String((await stage.member().ask('GET', path)).headers['x-causal-context']);
  const headers = { 'content-type': 'application/json', 'x-causal-context': context };
  for (const body of versions) await stage.member().ask('PUT', path, { headers, body });
  const opened = await stage.open('#/keys/Parts');
  const { page } = opened;
  await page.getByTestId('table-count').getByText('32 rows').waitFor();
  await cell(page, 'Part 1', 'remarks').click();
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    document.activeElement?.dispatchEvent(
      new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
    );
  }, 'Ash\n'.repeat(keys.length));
  await page.getByText('32 rows changed.').waitFor();
  await assertVersions('Part 1', [435, 460], { remarks: 'Ash' }, 'Parts');
  await page.keyboard.press('Control+z');
  await assertVersions('Part 1', [435, 460], {}, 'Parts');
  await close(opened);
});

// @tier full
test('a page edits the undisputed fields, and the merge asks only about the price', TIMEOUT, async () => {
  const opened = await openBesideGrid('Table');
  const { page } = opened;
  await input(page, 'remarks').fill('Ash');
  await typeInCell(page, 'Table', 'remarks', 'Elm');
  await property(page, 'stock').getByTestId('count-take').click();
  await assertVersions('Table', [435, 460], { remarks: 'Elm', stock: 4 });
  await input(page, 'remarks').fill('Teak');
  await assertVersions('Table', [435, 460], { remarks: 'Teak', stock: 4 });
  await page.keyboard.press('Control+z');
  await assertVersions('Table', [435, 460], { remarks: 'Elm', stock: 4 });
  assert.equal(await input(page, 'price').isEditable(), false);
  await screenshotThemes(page, 'disputed-page');
  await assertAccessible(page, 'a disputed field');

  await page.setViewportSize({ width: 390, height: 800 });
  await input(page, 'remarks').fill('Yew');
  await assertVersions('Table', [435, 460], { remarks: 'Yew', stock: 4 });
  await screenshot(page, 'disputed-page-narrow');
  await goTo(page, '#/keys/Orders');
  await cell(page, 'Table', 'price').getByTestId('cell-conflict').waitFor();
  await screenshot(page, 'disputed-grid-narrow');
  // The page has closed, so this undo changes the stored versions.
  await page.keyboard.press('Control+z');
  await assertVersions('Table', [435, 460], { remarks: 'Elm', stock: 4 });

  await page.setViewportSize({ width: 1280, height: 800 });
  await goTo(page, '#/keys/Orders/Table');
  await page.getByTestId('field-conflict').click();
  const takes = page.getByTestId('merge-take');
  await takes.filter({ hasText: '435' }).waitFor();
  const authors = (await takes.getByTestId('merge-author').allInnerTexts()).join('\n');
  for (const { person } of PEOPLE.slice(1, 3)) assert.match(authors, new RegExp(person));
  await screenshotThemes(page, 'disputed-merge');
  await takes.filter({ hasText: '435' }).click();
  await page.getByTestId('merge-save').click();
  await assertVersions('Table', [435], { remarks: 'Elm', stock: 4 });
  await close(opened);
});
