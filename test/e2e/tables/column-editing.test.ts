// @tier full: screens beyond daily work
// @needs browser
/** Tests the editing of a table's columns from its headings, in Chromium with real members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import type { ColumnSpec } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, runCommand } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(2);

async function put(bucket: string, key: string, record: object): Promise<void> {
  const request = { headers: { 'content-type': 'application/json' }, body: JSON.stringify(record) };
  await soon(async () => assert.ok((await stage.member().ask('PUT', pathOf(bucket, key), request)).status < 300));
}

const pathOf = (bucket: string, key: string): string => `/v1/buckets/${bucket}/keys/${encodeURIComponent(key)}`;
const stored = async (bucket: string, key: string): Promise<Record<string, unknown>> =>
  JSON.parse((await stage.member().ask('GET', pathOf(bucket, key))).text) as Record<string, unknown>;
const declared = async (bucket: string): Promise<readonly ColumnSpec[]> =>
  (JSON.parse((await stage.member(1).ask('GET', `/v1/buckets/${bucket}/columns`)).text) as { columns: ColumnSpec[] })
    .columns;
const heading = (page: Page, name: string): Locator => page.getByRole('columnheader', { name, exact: true });

function expectHeadings(page: Page, expected: readonly string[]): Promise<void> {
  return soon(async () =>
    assert.deepEqual(await page.getByTestId('column').locator('.sort').allInnerTexts(), expected),
  );
}

async function choose(page: Page, column: string, item: string): Promise<void> {
  await heading(page, column).getByTestId('column-menu').click();
  await page.getByTestId(`column-${item}`).click();
}

async function saveColumn(page: Page): Promise<void> {
  await page.getByTestId('column-save').click();
  await page.getByTestId('column-dialog').waitFor({ state: 'detached' });
}

async function openTable(bucket: string): ReturnType<typeof stage.open> {
  const opened = await stage.open(`#/keys/${bucket}`);
  await opened.page.getByTestId('show-table').click();
  await opened.page.getByTestId('record').first().waitFor();
  return opened;
}

test('headings change the columns for the team, with undo', TIMEOUT, async () => {
  await put('tools', 'Drill', { Place: 'Shelf', Note: 'old' });
  const opened = await openTable('tools');
  const { page } = opened;
  await heading(page, 'Place').click({ button: 'right' });
  await page.getByTestId('column-rename').waitFor();
  await assertAccessible(page, 'menu of a column');
  await screenshotThemes(page, 'column-menu');
  await page.getByTestId('column-rename').click();
  await page.getByTestId('column-label').fill('note');
  await page.keyboard.press('Enter');
  await page.getByText('A column named “Note” already exists.').waitFor();
  await page.getByTestId('column-label').fill('Location');
  await page.keyboard.press('Enter');
  await expectHeadings(page, ['Name', 'Location', 'Note']);

  await page.locator('[data-testid=record] [data-column="2"]').click();
  await page.keyboard.type('new\n');
  await page.getByTestId('table-grid').focus();
  await page.keyboard.press('Alt+m');
  await page.getByTestId('column-move-left').press('Enter');
  await expectHeadings(page, ['Name', 'Note', 'Location']);
  await page.keyboard.press('Control+z');
  await expectHeadings(page, ['Name', 'Location', 'Note']);
  await page.keyboard.press('Control+z');
  await soon(async () => assert.deepEqual(await stored('tools', 'Drill'), { Place: 'Shelf', Note: 'old' }));
  await page.keyboard.press('Control+z');
  await expectHeadings(page, ['Name', 'Place', 'Note']);
  await soon(async () => assert.deepEqual(await declared('tools'), []));

  await choose(page, 'Note', 'insert-left');
  await page.getByTestId('column-label').fill('State');
  await page.getByTestId('kind-choice').check();
  await page.getByTestId('new-choice').pressSequentially('broken\nfine\nlent');
  await page.getByRole('button', { name: 'Move fine up' }).click();
  await assertAccessible(page, 'new column');
  await screenshotThemes(page, 'column-add');
  await saveColumn(page);
  await soon(async () => assert.deepEqual((await declared('tools'))[1]?.choices, ['fine', 'broken', 'lent']));
  const teammate = await stage.open('#/keys/tools', stage.member(1));
  await expectHeadings(teammate.page, ['Name', 'Place', 'State', 'Note']);

  await choose(page, 'Place', 'hide');
  await choose(page, 'Note', 'delete');
  await page.getByTestId('column-clear').check();
  await assertAccessible(page, 'delete a column');
  await page.getByTestId('column-confirm').click();
  await page.getByTestId('many-run').click();
  await soon(async () => assert.deepEqual(await stored('tools', 'Drill'), { Place: 'Shelf' }));
  await expectHeadings(teammate.page, ['Name', 'State']);
  await choose(teammate.page, 'Name', 'restore');
  await teammate.page.getByRole('button', { name: 'Show Place' }).click();
  await assertAccessible(teammate.page, 'hidden columns');
  await expectHeadings(page, ['Name', 'Place', 'State']);
  await close(teammate);
  await close(opened);
});

test('a new kind counts misfits, and converts amounts and titles on request', TIMEOUT, async () => {
  await put('makers', 'Bosch', { Town: 'Stuttgart' });
  await put('parts', 'Belt', { Price: '12,50 €', Maker: 'Bosch' });
  await put('parts', 'Chain', { Price: 'ask', Maker: 'Nobody' });
  const opened = await openTable('parts');
  const { page } = opened;
  await choose(page, 'Price', 'edit');
  await page.getByTestId('kind-money').check();
  await page.getByTestId('column-misfits').getByText('2 values don’t match').waitFor();
  await page.setViewportSize({ width: 390, height: 844 });
  await assertAccessible(page, 'edit a column');
  await screenshotThemes(page, 'column-edit');
  await saveColumn(page);
  await page.getByTestId('many-preview').getByText('12,50 €').waitFor();
  assert.equal((await stored('parts', 'Belt'))['Price'], '12,50 €');
  await page.getByTestId('many-run').click();
  await soon(async () => assert.equal((await stored('parts', 'Belt'))['Price'], 12.5));
  await page.setViewportSize({ width: 1_280, height: 800 });

  await choose(page, 'Maker', 'edit');
  await page.getByTestId('kind-link').check();
  await page.getByTestId('column-folder').selectOption('makers');
  await page.getByTestId('column-convert').waitFor();
  await saveColumn(page);
  await page.getByTestId('many-run').click();
  await soon(async () => assert.notEqual((await stored('parts', 'Belt'))['Maker'], 'Bosch'));
  await page.locator('[data-testid=record][data-key=Belt]').getByText('Bosch').waitFor();
  assert.deepEqual(await stored('parts', 'Chain'), { Price: 'ask', Maker: 'Nobody' });
  await close(opened);
});

test('an empty folder gets columns before its first record', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/samples');
  const { page } = opened;
  await page.getByTestId('show-table').click();
  await page.getByTestId('add-first-column').click();
  await page.getByTestId('column-label').fill('Taken');
  await page.getByTestId('kind-date').check();
  await saveColumn(page);
  await runCommand(page, 'Add column');
  await page.getByTestId('column-label').fill('Twice');
  await page.getByTestId('kind-formula').check();
  await assertAccessible(page, 'formula column');
  await screenshotThemes(page, 'column-formula');
  await page.getByTestId('kind-number').check();
  await saveColumn(page);
  await expectHeadings(page, ['Name', 'Taken', 'Twice']);
  await assertAccessible(page, 'table without records');
  await screenshotThemes(page, 'column-empty');
  await page.getByLabel('Name for new row').fill('Soil 1');
  await page.keyboard.press('Enter');
  await page.locator('[data-testid=record][data-key="Soil 1"]').waitFor();
  await close(opened);
});

test('sorting shows the top, wherever the active cell was', TIMEOUT, async () => {
  const body = ['Item,Size', ...Array.from({ length: 80 }, (_, at) => `Nail ${at + 1},${80 - at}`)].join('\n');
  await stage
    .member()
    .ask('POST', '/v1/buckets/nails/import?key=Item', { headers: { 'content-type': 'text/csv' }, body });
  const opened = await stage.open('#/keys/nails');
  const { page } = opened;
  await page.locator('[data-testid=record][data-key="Nail 1"] [data-column="1"]').click();
  await heading(page, 'Size').getByRole('button').first().click();
  await page.locator('[data-testid=record][data-key="Nail 80"]').waitFor();
  assert.equal(await page.getByTestId('table-grid').evaluate((grid) => grid.scrollTop), 0);
  await close(opened);
});
