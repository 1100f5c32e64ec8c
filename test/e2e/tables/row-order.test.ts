// @tier ci
// @needs browser
/** Tests the manual order of rows and cards in Chromium, on two members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, runCommand } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = shareStage(2);

async function send(method: string, path: string, body: string, type = 'application/json'): Promise<void> {
  const answer = await stage.member().ask(method, `/v1/buckets/${path}`, { headers: { 'content-type': type }, body });
  assert.ok(answer.status < 300, answer.text);
}

/** Rendered rows are reused, so their order in the DOM means nothing. */
function shownIn(page: Page): Promise<string> {
  return page.locator('[role=row][data-key], [data-card]').evaluateAll((elements) =>
    elements
      .toSorted((a, b) => Number(a.ariaRowIndex) - Number(b.ariaRowIndex))
      .map(({ dataset }) => dataset['key'] ?? dataset['card'])
      .join(' '),
  );
}

async function assertOrder(pages: readonly Page[], expected: string): Promise<void> {
  for (const page of pages) await soon(async () => assert.equal(await shownIn(page), expected));
}

/** Leaves the button pressed over the upper or the lower edge of `target`. */
async function dragTo(source: Locator, target: Locator, edge: 'top' | 'bottom'): Promise<void> {
  const { mouse } = source.page();
  await source.hover();
  await mouse.down();
  const { x, y, height } = (await target.boundingBox()) ?? assert.fail('not visible');
  await mouse.move(x + 90, edge === 'top' ? y + 3 : y + height - 3, { steps: 4 });
}

const row = (page: Page, key: string): Locator => page.locator(`[data-testid=record][data-key="${key}"]`);
const card = (page: Page, key: string): Locator => page.locator(`[data-card="${key}"]`);

test('rows and cards keep their order, and move by mouse and keyboard', TIMEOUT, async () => {
  await send('POST', 'shelf/import?key=Step', 'Step,Status\nMeasure,To do\nDraw,To do\nOrder,To do', 'text/csv');
  const columns = [{ field: 'Status', kind: 'choice', choices: ['To do', 'Done'] }];
  await send('PUT', 'shelf/columns', JSON.stringify({ columns }));
  const windows = [await stage.open('#/keys/shelf'), await stage.open('#/keys/shelf', stage.member(1))] as const;
  const both = windows.map((opened) => opened.page);
  const [{ page }, { page: other }] = windows;
  await assertOrder(both, 'Measure Draw Order');
  await page.getByTestId('new-record-name').fill('Build');
  await page.keyboard.press('Enter');
  await assertOrder(both, 'Measure Draw Order Build');

  await dragTo(row(page, 'Order').getByTestId('row-handle'), row(page, 'Measure'), 'top');
  await page.getByTestId('row-gap').waitFor();
  await screenshotThemes(page, 'row-drag');
  await page.mouse.up();
  await assertOrder(both, 'Order Measure Draw Build');
  for (let presses = 0; presses < 2; presses += 1) await page.keyboard.press('Alt+Shift+ArrowDown');
  await assertOrder(both, 'Measure Draw Order Build');
  await page.getByTestId('row-moved').getByText('Moved “Order” to position 3 of 4').waitFor({ state: 'attached' });
  await screenshotThemes(page, 'row-moved');
  await page.keyboard.press('Control+z');
  await assertOrder(both, 'Measure Order Draw Build');
  await page.keyboard.press('Control+y');
  await assertOrder(both, 'Measure Draw Order Build');
  await row(other, 'Build').getByTestId('cell').first().click({ button: 'right' });
  await other.getByRole('menuitem', { name: 'Move up' }).click();
  await assertOrder(both, 'Measure Draw Build Order');
  await page.keyboard.press('Control+z');
  await assertOrder(both, 'Measure Order Draw Build');

  await other.getByTestId('column').first().locator('.sort').click();
  await assertOrder([other], 'Build Draw Measure Order');
  assert.equal(await other.getByTestId('row-handle').count(), 0);
  await other.getByTestId('table-grid').press('Alt+Shift+ArrowDown');
  await other.getByText('This view is sorted.').waitFor();
  await other.getByTestId('view-options').click();
  await other.getByTestId('sort-by').selectOption({ label: 'Manual order' });
  await screenshotThemes(other, 'row-sort');
  await other.keyboard.press('Escape');

  await runCommand(page, 'Show as board');
  await assertOrder([other], 'Measure Order Draw Build');
  await dragTo(card(page, 'Measure'), card(page, 'Draw'), 'bottom');
  await screenshotThemes(page, 'card-drag');
  await page.mouse.up();
  await assertOrder([other], 'Order Draw Measure Build');
  await page.keyboard.press('Alt+ArrowUp');
  await assertOrder([other], 'Order Measure Draw Build');
  await assertAccessible(page, 'a board in its manual order');
  for (const opened of windows) await close(opened);
});

test('the rows of an older table keep their order by name when one is renamed', TIMEOUT, async () => {
  await send('PUT', 'parts/columns', JSON.stringify({ columns: [{ field: 'Stock', kind: 'number' }] }));
  for (const key of ['Nut', 'Bolt', 'Washer']) await send('PUT', `parts/keys/${key}`, '{"Stock":1}');
  const opened = await stage.open('#/keys/parts');
  const { page } = opened;
  await assertOrder([page], 'Bolt Nut Washer');
  await soon(async () => assert.match((await stage.member().ask('GET', '/v1/export?bucket=parts')).text, /-order/));
  const move = { from: { bucket: 'parts', key: 'Bolt' }, to: { bucket: 'parts', key: 'Screw' } };
  assert.equal((await stage.member(1).ask('POST', '/v1/move', { body: JSON.stringify(move) })).status, 200);
  await send('PUT', 'parts/keys/Pin', '{"Stock":1}');
  await assertOrder([page], 'Screw Nut Washer Pin');
  await page.getByTestId('table-grid').focus();
  await runCommand(page, 'New row');
  await page.keyboard.type('Anchor');
  await page.keyboard.press('Enter');
  await assertOrder([page], 'Screw Nut Washer Pin Anchor');
  await close(opened);
});

test('a row of a filtered and grouped view lands where a mouse or a finger drops it', TIMEOUT, async () => {
  const csv = 'Step,Room,Due\nF,Hall,soon\nE,Bath,soon\nD,Hall,later\nC,Hall,soon\nB,Bath,soon\nA,Hall,soon';
  await send('POST', 'rooms/import?key=Step', csv, 'text/csv');
  const view = { id: 'due', name: 'Due', layout: 'table', rowOrder: 'manual', groupBy: 'Room', search: 'soon' };
  await send('PUT', 'rooms/views', JSON.stringify({ views: [view] }));
  const opened = await stage.open('#/keys/rooms');
  const { page } = opened;
  await page.getByTestId('view-tab').filter({ hasText: 'Due' }).click();
  await assertOrder([page], 'F C A E B');
  await dragTo(row(page, 'B').getByTestId('row-handle'), row(page, 'E'), 'top');
  await page.mouse.up();
  await assertOrder([page], 'F C A B E');
  const screen = await page.context().newCDPSession(page);
  const touch = async (type: 'touchStart' | 'touchMove', target: Locator, down: number): Promise<void> => {
    const { x, y, width, height } = (await target.boundingBox()) ?? assert.fail('not visible');
    await screen.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x: x + width / 2, y: y + height * down }] });
  };
  await touch('touchStart', row(page, 'A').getByTestId('row-handle'), 0.5);
  await page.getByTestId('card-dragged').waitFor();
  await touch('touchMove', row(page, 'C').getByTestId('cell').first(), 0.1);
  await page.getByTestId('row-gap').waitFor();
  await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await assertOrder([page], 'F A C B E');
  await close(opened);
});
