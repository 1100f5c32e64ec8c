// @tier ci
// @needs browser
/** Editing a row in several places of one window, and while one of its fields is in conflict. One device is off. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { soon } from '../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, writeApart } from '../harness/apart.ts';
import { assertAccessible, close, goTo, runCommand } from '../harness/browser.ts';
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
  await send('/v1/buckets/Orders', { n: 'all', merging: 'auto' });
  await send('/v1/buckets/Orders/columns', { columns: COLUMNS });
  await send(pathOf('Orders', 'Bench'), ROW);
  const prices = [435, 460].map((price) => JSON.stringify({ ...ROW, price }));
  const base = { bucket: 'Orders', contentType: 'application/json', base: JSON.stringify(ROW) };
  for (const key of ['Table', 'Shelf']) await writeApart(stage.members, { ...base, key, versions: prices });
  await writeApart(stage.members, { ...base, key: 'Stool', versions: [...prices.slice(1), null] });
  await stage.member(2).kill();
});

async function send(path: string, body: unknown): Promise<void> {
  const answer = await stage
    .member()
    .ask('PUT', path, { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) });
  assert.equal(answer.status, 200, answer.text);
}

/** Waits until the row has one version for each price, and all have these changes. */
function assertVersions(key: string, prices: readonly number[], changes: object): Promise<void> {
  return soon(async () => {
    const answer = await stage.member(1).ask('GET', pathOf('Orders', key), { headers: { accept: 'application/json' } });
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

test('a field is edited on its page and in the grid without a pause', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Orders/Bench');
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
  await typeInCell(page, 'Shelf', 'stock', '-1');
  await assertVersions('Shelf', [435, 460], { remarks: 'Pine', stock: 4 });
  await screenshotThemes(page, 'disputed-grid');
  await assertAccessible(page, 'a disputed cell');
  await page.keyboard.press('Control+z');
  await page.keyboard.press('Control+z');
  await assertVersions('Shelf', [435, 460], {});

  await cell(page, 'Stool', 'remarks').click();
  await page.keyboard.type('x');
  await page.getByText('Two people changed this row.').waitFor();
  await typeInCell(page, 'Shelf', 'price', '1');
  await page.getByTestId('merge-view').waitFor();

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

test('a page edits the undisputed fields, and the merge asks only about the price', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Orders/Table');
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
  const heads = (await page.getByTestId('merge-column').allInnerTexts()).join('\n');
  for (const { person } of PEOPLE.slice(1, 3)) assert.match(heads, new RegExp(person));
  await screenshotThemes(page, 'disputed-merge');
  await takes.filter({ hasText: '435' }).click();
  await page.getByTestId('merge-save').click();
  await assertVersions('Table', [435], { remarks: 'Elm', stock: 4 });
  await close(opened);
});
