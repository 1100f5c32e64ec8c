// @tier full
// @needs browser
/** Tests saved views, groups, the board and the calendar in Chromium with real members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, assertUsable, close, runCommand, type OpenWindow } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const PHONE = { width: 390, height: 844 };
const COLUMNS = [
  { field: 'Status', kind: 'choice', choices: ['Fine', 'Ordered', 'Broken'] },
  { field: 'Stock', kind: 'count' },
  { field: 'Minimum', kind: 'number' },
  { field: 'Price', kind: 'money', currency: 'EUR' },
  { field: 'Service', kind: 'date' },
  { field: 'Low', kind: 'formula', formula: 'Stock < Minimum' },
];

const stage = setStage(2, async () => {
  const rows = Array.from({ length: 120 }, (_, at) => {
    const status = at === 0 ? 'Lost' : at % 4 === 1 ? 'Ordered' : 'Fine';
    const service = at < 20 ? `2027-04-${at < 6 ? 14 : at + 4}` : '';
    return `Tool ${at + 1},${status},${at},10,0.1,${service}`;
  });
  await send(
    'POST',
    'tools/import?key=Item',
    ['Item,Status,Stock,Minimum,Price,Service', ...rows].join('\n'),
    'text/csv',
  );
  await send('PUT', 'tools/columns', JSON.stringify({ columns: COLUMNS }));
});

async function send(method: string, path: string, body: string, type = 'application/json'): Promise<void> {
  const answer = await stage.member().ask(method, `/v1/buckets/${path}`, { headers: { 'content-type': type }, body });
  assert.equal(answer.status, 200, answer.text);
}

/** Waits until the other member has this value. */
function assertStored(key: string, field: string, value: unknown): Promise<void> {
  return soon(async () => {
    const { text } = await stage.member(1).ask('GET', `/v1/buckets/tools/keys/${encodeURIComponent(key)}`);
    assert.equal((JSON.parse(text) as Record<string, unknown>)[field], value);
  });
}

async function openTools(member = 0): Promise<OpenWindow> {
  const opened = await stage.open('#/keys/tools', stage.member(member));
  await opened.page.getByTestId('table-count').getByText('120 rows').waitFor();
  return opened;
}

const card = (page: Page, key: string): Locator => page.locator(`[data-card="${key}"]`);
const lane = (page: Page, choice: string): Locator => page.locator(`[data-place='"${choice}"']`);
const day = (page: Page, date: string): Locator => page.locator(`td[data-place="${date}"]`);

async function centreOf(element: Locator): Promise<{ x: number; y: number }> {
  const { x, y, width, height } = (await element.boundingBox()) ?? assert.fail('not visible');
  return { x: x + width / 2, y: y + height / 2 };
}

// @tier ci
test('a saved view reaches a teammate, and can be changed, reset and deleted', TIMEOUT, async () => {
  const [ours, theirs] = [await openTools(), await openTools(1)];
  const { page } = ours;
  assert.deepEqual(await page.getByTestId('view-tab').allInnerTexts(), ['All']);
  await page.locator('[data-testid=column-filter][data-column=Low]').click();
  await page.getByTestId('column-filter-card').getByText('yes').click();
  await page.keyboard.press('Escape');
  await page.getByTestId('view-save-as').click();
  await page.getByTestId('view-name').fill('Below minimum');
  await page.keyboard.press('Enter');

  await theirs.page.getByTestId('view-tab').getByText('Below minimum').click();
  await theirs.page.reload();
  await theirs.page.getByTestId('table-count').getByText('10 of 120').waitFor();

  await page.getByTestId('table-filter').fill('ordered');
  await page.getByTestId('view-changed').waitFor();
  await screenshotThemes(page, 'view-changed');
  await assertUsable(page, 'a changed view');
  await page.getByTestId('view-reset').click();
  await page.getByTestId('table-count').getByText('10 of 120').waitFor();
  await page.getByTestId('table-filter').fill('ordered');
  await page.getByTestId('view-save').click();
  await theirs.page.getByTestId('table-count').getByText('3 of 120').waitFor();

  await page.getByTestId('view-menu').click();
  await page.getByTestId('view-rename').click();
  await page.getByTestId('view-name').fill('On order');
  await page.keyboard.press('Enter');
  await theirs.page.getByTestId('view-tab').getByText('On order').waitFor();
  await runCommand(page, 'Delete view');
  await theirs.page.getByText('The view “On order” no longer exists.').waitFor();
  await close(ours);
  await close(theirs);
});

test('a grouped grid has headings with sums, and the keyboard skips them', TIMEOUT, async () => {
  const opened = await openTools();
  const { page } = opened;
  await runCommand(page, 'Group rows');
  await page.getByTestId('view-options-card').locator(':focus').waitFor();
  await page.getByTestId('group-by').selectOption({ label: 'Status' });
  await page.getByTestId('view-options-card').getByLabel('Minimum').uncheck();
  await screenshotThemes(page, 'view-options');
  await assertAccessible(page, 'view options');
  await page.keyboard.press('Escape');
  assert.match(await page.getByTestId('group').first().innerText(), /^Fine\s+89\s.*€8\.90/s);
  assert.match(await page.getByTestId('total').innerText(), /^120 rows\s.*7,?140\s+€12\.00/s);
  await page.getByTestId('table-grid').focus();
  await page.keyboard.press('Control+End');
  await page.keyboard.press('Home');
  await page.keyboard.press('ArrowUp');
  const active = page.locator('[role=row]:has(.active)');
  await soon(async () => assert.equal(await active.getAttribute('data-key'), 'Tool 118'));
  assert.equal(await active.getAttribute('aria-rowindex'), String(1 + 2 + 119));
  await page.keyboard.press('ArrowDown');
  await soon(async () => assert.ok((await centreOf(active)).y + 30 < (await centreOf(page.getByTestId('total'))).y));
  await screenshotThemes(page, 'view-groups');
  await assertAccessible(page, 'groups');
  await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')));
  const printed = await page.locator('[data-print-sheet] tbody th:first-child').allTextContents();
  assert.deepEqual(printed, ['Fine (89)', 'Ordered (30)', 'Lost (1)', 'Total (120)']);
  await close(opened);
});

test('a calendar shows records on their days, and moves them', TIMEOUT, async () => {
  const opened = await openTools();
  const { page } = opened;
  await page.clock.setFixedTime(new Date(2027, 3, 8, 12));
  await page.reload();
  await page.getByTestId('record').first().waitFor();
  await runCommand(page, 'Show as calendar');
  await day(page, '2027-04-14').getByText('+5 more').click();
  await page.getByTestId('calendar-panel').getByText('Tool 6').waitFor();
  await screenshotThemes(page, 'calendar');
  await assertUsable(page, 'calendar');
  await page.getByTestId('calendar-undated').click();
  await card(page, 'Tool 21').dragTo(day(page, '2027-04-29'));
  await assertStored('Tool 21', 'Service', '2027-04-29');
  await page.keyboard.press('Alt+ArrowDown');
  await page.keyboard.press('Alt+ArrowLeft');
  await page.getByTestId('calendar-month').getByText('May 2027').waitFor();
  await assertStored('Tool 21', 'Service', '2027-05-05');
  await page.getByRole('button', { name: 'Today' }).click();
  await page.setViewportSize(PHONE);
  await page.getByTestId('agenda-day').first().waitFor();
  await screenshotThemes(page, 'calendar-phone');
  await assertAccessible(page, 'agenda');
  await card(page, 'Tool 7').click();
  await page.getByTestId('editor').waitFor();
  await close(opened);
});

test('cards move by mouse, touch and keyboard, with undo', TIMEOUT, async () => {
  const opened = await openTools();
  const { page } = opened;
  await runCommand(page, 'Show as board');
  await lane(page, 'Fine').getByTestId('more-cards').waitFor();
  assert.equal(await lane(page, 'Fine').getByTestId('card').count(), 50);
  await card(page, 'Tool 2').dragTo(lane(page, 'Broken'));
  await assertStored('Tool 2', 'Status', 'Broken');
  assert.doesNotMatch(page.url(), /Tool/);

  await card(page, 'Tool 118').press('Alt+ArrowLeft');
  await page.getByTestId('card-moved').getByText('Tool 118 moved to Fine.').waitFor();
  await lane(page, 'Fine').locator('[data-card="Tool 118"]:focus').waitFor();
  await assertStored('Tool 118', 'Status', 'Fine');
  await page.keyboard.press('Control+z');
  await assertStored('Tool 118', 'Status', 'Ordered');

  const screen = await page.context().newCDPSession(page);
  await card(page, 'Tool 6').scrollIntoViewIfNeeded();
  const [from, to] = [await centreOf(card(page, 'Tool 6')), await centreOf(lane(page, 'Broken'))];
  await screen.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
  await page.getByTestId('card-dragged').waitFor();
  await screen.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [to] });
  await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await assertStored('Tool 6', 'Status', 'Broken');

  await lane(page, 'Broken').getByTestId('new-card').click();
  await page.getByTestId('new-card-name').fill('Vice');
  await page.keyboard.press('Enter');
  await assertStored('Vice', 'Status', 'Broken');
  await screenshotThemes(page, 'board');
  await assertUsable(page, 'board');
  await page.setViewportSize(PHONE);
  await screenshotThemes(page, 'board-phone');
  await close(opened);
});

test('a folder with columns and no records shows its headings, and a board offers its column', TIMEOUT, async () => {
  await send('PUT', 'plans/columns', JSON.stringify({ columns: [{ field: 'Cost', kind: 'number' }] }));
  const opened = await stage.open('#/keys/plans');
  const { page } = opened;
  await page.getByTestId('show-table').or(page.getByTestId('record-table')).waitFor();
  if (await page.getByTestId('show-table').isVisible()) await page.getByTestId('show-table').click();
  await page.getByTestId('column').getByText('Cost').waitFor();
  await assertAccessible(page, 'a table without records');
  await page.getByTestId('new-record-name').fill('Roof');
  await page.keyboard.press('Enter');
  await page.getByTestId('record').waitFor();
  await runCommand(page, 'Show as board');
  await page.getByTestId('add-layout-column').click();
  await card(page, 'Roof').press('Alt+ArrowRight');
  await lane(page, 'To do').getByText('Roof').waitFor();
  await close(opened);
});
