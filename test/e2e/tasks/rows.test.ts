// @tier ci
// @needs browser
/** Adds rows under a filter, in a group, on a day and by pasting, and scrolls a long, wide table. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { assertReachable, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const COLUMNS = [
  { field: 'Status', kind: 'choice', choices: ['Open', 'Done'] },
  { field: 'Price', kind: 'money', currency: 'EUR' },
  { field: 'Due', kind: 'date' },
];
const stage = shareStage(1);

async function send(method: string, path: string, body: object): Promise<void> {
  const answer = await stage
    .member()
    .ask(method, `/v1/buckets/${path}`, {
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
  assert.equal(answer.status, 200, answer.text);
}

function assertStored(bucket: string, title: string, field: string, value: unknown): Promise<void> {
  return soon(async () => {
    const listed = await stage.member().ask('GET', `/v1/buckets/${bucket}/keys?prefix=${title}`);
    const { key } = (JSON.parse(listed.text) as { keys: { key: string }[] }).keys[0] ?? assert.fail(title);
    const { text } = await stage.member().ask('GET', `/v1/buckets/${bucket}/keys/${encodeURIComponent(key)}`);
    assert.equal((JSON.parse(text) as Record<string, unknown>)[field], value);
  });
}

async function enter(page: Page, testid: string, text: string): Promise<void> {
  await page.getByTestId(testid).fill(text);
  await page.keyboard.press('Enter');
  await page.getByTestId('new-row-dialog').waitFor({ state: 'detached' });
}

function paste(page: Page, text: string): Promise<void> {
  return page.getByTestId('new-record-name').evaluate((input, cells) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', cells);
    input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

test('a new row gets the value of its filter, group or day', TIMEOUT, async () => {
  await send('PUT', 'Orders/columns', { columns: [{ field: 'Customer', kind: 'text', role: 'title' }, ...COLUMNS] });
  await send('PUT', 'Orders/views', {
    views: [
      { id: 'open', name: 'Open', layout: 'table', filters: [{ field: 'Status', kind: 'values', values: ['Open'] }] },
      { id: 'groups', name: 'By status', layout: 'table', groupBy: 'Status' },
      { id: 'days', name: 'Calendar', layout: 'calendar', by: 'Due' },
    ],
  });
  await send('PUT', 'Orders/keys/Miller', { Customer: 'Miller', Status: 'Done', Price: 12.5 });
  const opened = await stage.open('#/keys/Orders?view=open');
  const { page } = opened;
  await page.getByTestId('show-all').waitFor();
  await enter(page, 'new-record-name', 'Miller');
  await page.getByTestId('record').getByText('Open').waitFor();

  await page.getByTestId('view-tab').getByText('By status').click();
  await page.waitForURL(/view=groups/);
  assert.deepEqual(await page.getByTestId('record-name').allInnerTexts(), ['Miller', 'Miller']);
  await page.getByTestId('group-add').last().click();
  await enter(page, 'new-row-title', 'Adams');
  await assertStored('Orders', 'Adams', 'Status', 'Done');
  await page.locator('[data-testid=table-grid]:focus').press('Shift+Enter');
  await enter(page, 'new-row-title', 'Baker');
  await assertStored('Orders', 'Baker', 'Status', 'Done');
  assert.match(await page.getByTestId('total').innerText(), /^4 rows\s+€12\.50/);
  await page.locator('[data-key^=Baker] [role=rowheader]').dblclick({ position: { x: 4, y: 4 } });
  await page.getByTestId('cell-editor').pressSequentially(' & Son');
  await screenshotThemes(page, 'rows-title');
  await page.keyboard.press('Enter');
  await assertStored('Orders', 'Baker', 'Customer', 'Baker & Son');
  await screenshotThemes(page, 'rows-grouped');
  await assertReachable(page, 'a grouped table');

  await page.getByTestId('view-tab').getByText('Calendar').click();
  await page.getByTestId('day-add').nth(10).press('ArrowRight');
  await page.keyboard.press('Enter');
  await enter(page, 'new-row-title', 'Clark');
  await assertStored('Orders', 'Clark', 'Due', await page.locator('td[data-place]').nth(11).getAttribute('data-place'));
  await screenshotThemes(page, 'rows-calendar');

  await page.getByTestId('view-tab').getByText('Open').click();
  await page.setViewportSize({ width: 390, height: 844 });
  await screenshotThemes(page, 'rows-narrow');
  await page.getByTestId('new-key').click();
  await enter(page, 'new-row-title', 'Davis');
  await assertStored('Orders', 'Davis', 'Status', 'Open');
  await page.waitForURL(/Davis/);
  await close(opened);
});

test('Enter leads to the next new row, and Tab into its cells', TIMEOUT, async () => {
  await send('PUT', 'Typed/columns', { columns: COLUMNS.slice(1) });
  const opened = await stage.open('#/keys/Typed');
  const { page } = opened;
  const assertNames = (names: string) =>
    soon(async () => assert.equal((await page.getByTestId('record-name').allInnerTexts()).join(), names));
  await page.getByTestId('new-record-name').pressSequentially('D\nC\nA');
  await page.keyboard.press('Tab');
  await page.keyboard.type('5\nB\n');
  await assertNames('D,C,A,B');
  await assertStored('Typed', 'A', 'Price', 5);
  await soon(async () => assert.equal(await page.getByTestId('new-record-name').inputValue(), ''));
  await page.keyboard.press('Control+z');
  await assertNames('D,C,A');
  await close(opened);
});

// @tier full
test('pasted cells fill an empty table and add columns', TIMEOUT, async () => {
  for (const bucket of ['Plain', 'Headed']) await send('PUT', `${bucket}/columns`, { columns: COLUMNS });
  const opened = await stage.open('#/keys/Plain');
  const { page } = opened;
  await paste(page, 'Bell\tOpen\t6.50\t\t14\nPump\tDone\t20\t\t3');
  await assertStored('Plain', 'Bell', 'Price', 6.5);
  await assertStored('Plain', 'Pump', 'Column 5', 3);
  await goTo(page, '#/keys/Headed');
  await page.getByRole('grid', { name: 'Headed' }).waitFor();
  await paste(page, 'Name\tShelf\tPrice\nBell\tA\t6.50\nPump\tB\t20');
  await page.locator('[data-testid=sheet-import]:enabled').click();
  await assertStored('Headed', 'Pump', 'Shelf', 'B');
  await close(opened);
});

test('scrolling reuses rows in reading order, and keeps an open editor', TIMEOUT, async () => {
  const value = JSON.stringify(Object.fromEntries(Array.from({ length: 20 }, (_, at) => [`f${at}`, at])));
  const puts = Array.from({ length: 150 }, (_, at) => ({
    key: String(100 + at),
    value,
    contentType: 'application/json',
  }));
  await send('POST', 'Wide/batch', { puts });
  const opened = await stage.open('#/keys/Wide');
  const { page } = opened;
  const [grid, rows] = [page.getByTestId('table-grid'), page.getByTestId('record')];
  await page.getByTestId('total').getByText('150 rows').waitFor();
  assert.ok((await rows.first().getByTestId('cell').count()) < 12);
  const element = await rows.nth(1).elementHandle();
  await page.getByTestId('cell').first().click();
  await page.keyboard.press('Control+End');
  await page.locator('[data-key="249"] [data-column="20"]').waitFor();
  assert.ok(await element?.evaluate((row) => row.isConnected));
  const names = await page.getByTestId('record-name').allInnerTexts();
  assert.deepEqual(names, names.toSorted());
  await screenshotThemes(page, 'rows-wide');
  await page.keyboard.type('4');
  await soon(async () => {
    const [editor, total] = await Promise.all(['cell-editor', 'total'].map((id) => page.getByTestId(id).boundingBox()));
    assert.ok(editor!.y + editor!.height <= total!.y + 1, 'the footer must not cover the editor');
  });
  await grid.evaluate((scroller) => scroller.scrollTo(0, 0));
  await page.locator('[data-key="100"]').waitFor();
  await page.keyboard.type('2\n');
  await assertStored('Wide', '249', 'f19', 42);
  await close(opened);
});

test('a press on a row that scrolls away never reaches another row', TIMEOUT, async () => {
  await send('PUT', 'Counted/columns', { columns: [{ field: 'n', kind: 'count' }] });
  const puts = Array.from({ length: 150 }, (_, at) => ({
    key: String(100 + at),
    value: '{"n":1}',
    contentType: 'application/json',
  }));
  await send('POST', 'Counted/batch', { puts });
  const opened = await stage.open('#/keys/Counted');
  const { page } = opened;
  const cell = (key: string) => page.locator(`[data-key="${key}"]`).getByTestId('cell');
  const add = (key: string) => cell(key).getByTestId('count-add');
  await page.getByTestId('total').getByText('150 rows').waitFor();
  await cell('110').click();
  await add('110').hover();
  await page.mouse.down();
  await page.getByTestId('table-grid').evaluate((scroller) => scroller.scrollTo(0, 60 * 34));
  await cell('170').waitFor();
  await page.mouse.up();
  await page.keyboard.press('Enter');
  await cell('170').click();
  await add('170').click();
  await assertStored('Counted', '170', 'n', 2);
  assert.match(await page.getByTestId('total').innerText(), /^150 rows\s+151$/);
  await close(opened);
});
