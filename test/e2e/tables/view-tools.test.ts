// @tier ci
// @needs browser
/** Tests the filter of boards and calendars, and the controls that a table offers, in Chromium with two members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { answered } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, goTo, runCommand } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const COLUMNS = [
  { field: 'Status', kind: 'choice', choices: ['To do', 'Done'] },
  { field: 'Room', kind: 'choice', choices: ['Hall', 'Shed'] },
  { field: 'Hours', kind: 'number' },
  { field: 'Due', kind: 'date' },
];
const ROWS = {
  Draw: { Status: 'To do', Room: 'Hall', Hours: 1 },
  Measure: { Status: 'Done', Room: 'Hall', Hours: 5 },
  Order: { Status: 'To do', Room: 'Shed', Hours: 8 },
};

const stage = shareStage(2, async () => {
  await put('columns', JSON.stringify({ columns: COLUMNS }));
  const due = new Date().toLocaleDateString('sv');
  for (const [key, row] of Object.entries(ROWS)) await put(`keys/${key}`, JSON.stringify({ ...row, Due: due }));
});

async function put(path: string, body: string, type = 'application/json'): Promise<void> {
  await answered(() =>
    stage.member().ask('PUT', `/v1/buckets/tasks/${path}`, { headers: { 'content-type': type }, body }),
  );
}

function assertCards(page: Page, keys: readonly string[]): Promise<void> {
  const shown = () => page.locator('[data-card]').evaluateAll((all) => all.map((one) => one.getAttribute('data-card')));
  return soon(async () => assert.deepEqual(new Set(await shown()), new Set(keys)));
}

test('a board and a calendar are filtered by mouse and keyboard, and the view keeps the filter', TIMEOUT, async () => {
  const [ours, theirs] = [await stage.open('#/keys/tasks'), await stage.open('#/keys/tasks', stage.member(1))];
  const { page } = ours;
  await page.getByTestId('record').first().waitFor();
  await runCommand(page, 'Show as board');
  await page.getByTestId('view-filter').click();
  await page.getByTestId('filter-column').selectOption({ label: 'Room' });
  await page.getByTestId('column-filter-card').getByText('Hall').click();
  await assertCards(page, ['Draw', 'Measure']);
  await screenshotThemes(page, 'board-filter');
  await assertAccessible(page, 'the filter of a board');
  await page.keyboard.press('Escape');
  await page.getByTestId('view-save-as').click();
  await page.getByTestId('view-name').fill('Hall');
  await page.keyboard.press('Enter');

  await theirs.page.getByTestId('view-tab').getByText('Hall').click();
  await assertCards(theirs.page, ['Draw', 'Measure']);
  await runCommand(theirs.page, 'Show as calendar');
  await theirs.page.getByTestId('calendar-month').waitFor();
  await theirs.page.getByTestId('view-filter').press('Enter');
  await theirs.page.locator('[data-testid=filter-column]:focus').waitFor();
  await theirs.page.keyboard.press('ArrowDown');
  await theirs.page.keyboard.press('Tab');
  await theirs.page.keyboard.type('2');
  await assertCards(theirs.page, ['Measure']);
  await close(ours);
  await close(theirs);
});

test('a board shows the lane No value only while it has cards', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/tasks');
  const { page } = opened;
  const assertLanes = (labels: readonly string[]) =>
    soon(async () =>
      assert.deepEqual(await page.getByTestId('lane').locator('h3 > :first-child').allInnerTexts(), labels),
    );
  await page.getByTestId('record').first().waitFor();
  await runCommand(page, 'Show as board');
  await assertLanes(['To do', 'Done']);
  await page.locator('[data-card="Draw"]').press('Alt+ArrowLeft');
  await assertLanes(['No value', 'To do', 'Done']);
  await page.locator('[data-card="Draw"]').press('Alt+ArrowRight');
  await assertLanes(['To do', 'Done']);
  await close(opened);
});

test('a row adds a column to its table, and List view appears with the first note', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/tasks', stage.member(1));
  const { page } = opened;
  // A folder becomes a table only while none of its keys is open.
  await page.getByTestId('record').first().waitFor();
  await goTo(page, '#/keys/tasks/Order');
  const addColumn = page.getByTestId('row-add-column');
  await addColumn.press('Enter');
  await page.getByTestId('column-dialog').getByTestId('column-label').fill('Supplier');
  await page.keyboard.press('Enter');
  await page.getByTestId('record').locator('[data-field=Supplier]').waitFor();
  await addColumn.and(page.locator(':focus')).waitFor();
  await soon(async () => assert.match((await stage.member().ask('GET', '/v1/buckets/tasks/columns')).text, /Supplier/));
  assert.equal(await page.getByTestId('add-field-name').or(page.getByTestId('show-list')).count(), 0);
  await screenshotThemes(page, 'row-add-column');

  await put('keys/Plan.md', 'Measure first.', 'text/markdown');
  await page.getByTestId('show-list').click();
  await page.getByTestId('key-row').getByText('Plan').waitFor();
  assert.equal(await page.getByTestId('add-field-name').count(), 0);
  await close(opened);
});
