/** Walks through tables, their columns and their views. */
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { localDay } from '../../../main/base/formats/timestamp.ts';
import { addDays } from '../../../main/shared/days.ts';
import { BODY_FIELD } from '../../../main/shared/merge/body-field.ts';
import { assertAccessible, goTo, runCommand } from '../harness/browser.ts';
import { printedPages } from '../harness/printed-codes.ts';
import { assertContains, assertKeys, assertStored, click, enter, seedTable, walk } from './walk.ts';

const PRICE = { field: 'Price', kind: 'money', currency: 'EUR' };
const STOCK = { field: 'Stock', kind: 'count' };
const STATUS = { field: 'Status', kind: 'choice', choices: ['Open', 'Done'] };
const SERVICE = { field: 'Service', kind: 'date' };

async function openTable(page: Page, ...[bucket, columns, rows]: Parameters<typeof seedTable>): Promise<void> {
  await seedTable(bucket, columns, rows);
  await goTo(page, `#/keys/${bucket}`);
  await page
    .getByTestId('record')
    .nth(Object.keys(rows).length - 1)
    .waitFor();
}

async function editColumn(page: Page, name: string): Promise<void> {
  await click(page.getByRole('columnheader', { name, exact: true }), 'column-menu');
  await click(page, 'column-edit');
}

walk('a table starts from a template, and takes a row', async (page) => {
  await click(page, 'nav-new', 'new-choice-stock', 'new-folder-make');
  await page.getByRole('columnheader', { name: 'Supplier' }).waitFor();
  await click(page, 'new-record-name');
  for (const text of ['Bell', '12', '5', '2', '', 'Thermo', '2027-03-31']) {
    await page.keyboard.type(text);
    await page.keyboard.press('Tab');
  }
  await page.getByTestId('cell-link').getByText('Thermo', { exact: true }).waitFor();
  await assertKeys('Stock', ['Bell']);
  await assertKeys('Suppliers', ['Thermo']);
  await assertContains('/v1/buckets/Stock/keys/Bell', { 'In stock': 12, Expires: '2027-03-31' });
  await assertContains('/v1/buckets/Stock/columns', { columns: [{ kind: 'link', folder: 'Suppliers' }] });
});

walk('a cell is typed into, and Ctrl+Z takes that back', async (page) => {
  await openTable(page, 'Prices', [PRICE], { Pump: { Price: 20 } });
  await click(page, 'cell');
  await page.keyboard.type('12.5\n');
  await assertStored('Prices', 'Pump', { Price: 12.5 });
  await page.keyboard.press('ControlOrMeta+z');
  await assertStored('Prices', 'Pump', { Price: 20 });
});

walk('a count changes by its button and by a typed amount', async (page) => {
  await openTable(page, 'Spares', [STOCK], { Tube: { Stock: 10 } });
  await click(page, 'cell');
  await page.keyboard.type('+5\n');
  await assertStored('Spares', 'Tube', { Stock: 15 });
  await click(page, 'cell', 'count-take');
  await assertStored('Spares', 'Tube', { Stock: 14 });
});

walk('the page of a row takes a property and a text, and prints both', async (page) => {
  await seedTable('Machines', [PRICE], { Lathe: { Price: 900 } });
  await goTo(page, '#/keys/Machines/Lathe');
  await page
    .locator('[data-testid=column-field][data-field=Price]')
    .getByTestId('field-value')
    .press('ControlOrMeta+a');
  await page.keyboard.type('950\n');
  await click(page, 'page-text');
  await page.keyboard.type('Oil it');
  await assertStored('Machines', 'Lathe', { Price: 950, [BODY_FIELD]: 'Oil it' });
  const [sheet] = await printedPages(page);
  assert.match(sheet?.text ?? '', /Lathe.*€950\.00.*Oil it/);
});

walk('renaming a choice of a column changes its rows', async (page) => {
  await openTable(page, 'Repairs', [STATUS], { Gate: { Status: 'Open' } });
  await editColumn(page, 'Status');
  await page.getByRole('textbox', { name: 'Choice 1' }).fill('Waiting');
  await page.getByText('1 row will be updated').waitFor();
  await click(page, 'column-save');
  await assertStored('Repairs', 'Gate', { Status: 'Waiting' });
  await assertContains('/v1/buckets/Repairs/columns', { columns: [{ choices: ['Waiting', 'Done'] }] });
});

walk('a new column calculates a formula', async (page) => {
  await openTable(page, 'Parts', [PRICE, STOCK], { Bolt: { Price: 12.5, Stock: 3 } });
  await click(page, 'add-column');
  await page.getByTestId('column-label').fill('Value');
  await page.getByTestId('kind-formula').check();
  await page.getByTestId('formula-input').fill('[Price] * [Stock]');
  await assertAccessible(page, 'the formula editor');
  await click(page, 'column-save');
  await page.getByTestId('record').getByText('€37.50').waitFor();
  await assertContains('/v1/buckets/Parts/columns', { columns: [{ label: 'Value', formula: '[Price] * [Stock]' }] });
});

walk('a filter is saved as a view for the team', async (page) => {
  await openTable(page, 'Tickets', [STATUS], { Door: { Status: 'Open' }, Roof: { Status: 'Done' } });
  await page.locator('[data-testid=column-filter][data-column=Status]').click();
  await page.getByTestId('column-filter-card').getByText('Open').click();
  await page.keyboard.press('Escape');
  await page.getByTestId('table-count').getByText('1 of 2').waitFor();
  await click(page, 'view-save-as');
  await enter(page, 'view-name', 'To do');
  await page.waitForURL(/view=/);
  await assertContains('/v1/buckets/Tickets/views', {
    views: [{ name: 'To do', filters: [{ field: 'Status', values: ['Open'] }] }],
  });
});

walk('a card is dragged across a board, and onto a day of a calendar', async (page) => {
  await openTable(page, 'Chores', [STATUS, SERVICE], { Fence: { Status: 'Open' } });
  const card = page.locator('[data-card=Fence]');
  await runCommand(page, 'Show as board');
  await card.dragTo(page.locator(`[data-place='"Done"']`));
  await assertStored('Chores', 'Fence', { Status: 'Done' });
  await runCommand(page, 'Show as calendar');
  await click(page, 'calendar-undated');
  const day = page.locator('td[data-place]').nth(10);
  await card.dragTo(day);
  await assertStored('Chores', 'Fence', { Status: 'Done', Service: await day.getAttribute('data-place') });
});

walk('a reminder is due in the Inbox, and Done sets its next date', async (page) => {
  const due = addDays(localDay(Date.now()), -1);
  await openTable(page, 'Services', [SERVICE], { Boiler: { Service: due } });
  await editColumn(page, 'Service');
  await page.getByTestId('reminder-on').check();
  await page.getByTestId('reminder-repeats').check();
  await page.getByLabel('Every', { exact: true }).fill('26');
  await page.getByTestId('reminder-unit').selectOption('week');
  await assertAccessible(page, 'the settings of a reminder');
  await click(page, 'column-save', 'nav-inbox-count');
  await page.getByRole('button', { name: /^Mark as done: Boiler/ }).click();
  await assertStored('Services', 'Boiler', { Service: addDays(due, 26 * 7) });
});

walk('scanning a printed label opens its row', async (page) => {
  await openTable(page, 'Tools', [PRICE], { Vice: { Price: 40 } });
  await runCommand(page, 'Print labels');
  await page.getByTestId('labels-format').selectOption('a4-21');
  await page.getByTestId('labels-count').getByText('1 label on 1 sheet').waitFor();
  const [sheet] = await printedPages(page);
  const code = sheet?.codeIn(0, 0, 70, 60) ?? assert.fail('the first label has no code');
  await page.keyboard.press('Escape');
  await click(page, 'table-filter');
  await page.keyboard.type(`${code}\n`);
  await page.waitForURL(/Tools\/Vice$/);
});
