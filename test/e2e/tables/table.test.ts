// @tier full
// @needs browser
/** Tests the table view of a folder in Chromium with real members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';
import { answered } from '../../cluster/harness/team-steps.ts';

const JSON_TYPE = { 'content-type': 'application/json' };

const stage = shareStage(2, async () => {
  const rows = Array.from({ length: 60 }, (_, at) => `Lamp ${at + 1},${at % 2 === 0 ? 'Küche' : 'Shelf 2'},${60 - at}`);
  const answer = await stage
    .member()
    .ask('POST', '/v1/buckets/inventory/import?key=Item', {
      headers: { 'content-type': 'text/csv' },
      body: ['Item,Place,Count', ...rows].join('\n'),
    });
  assert.equal(answer.status, 200, answer.text);
  await undeclareColumns();
});

/** These tests cover a folder without declared columns. `cells.test.ts` covers the declared kinds. */
async function undeclareColumns(): Promise<void> {
  const answer = await stage.member().ask('PUT', '/v1/buckets/inventory/columns', { body: '{"columns":[]}' });
  assert.equal(answer.status, 200, answer.text);
}

const names = (page: Page): Promise<string[]> => page.getByTestId('record-name').allInnerTexts();

// @tier ci
test('records open as a table that can sort and filter', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/inventory');
  const { page } = opened;
  await page.getByTestId('record').first().waitFor();
  await soon(async () => assert.deepEqual((await names(page)).slice(0, 3), ['Lamp 1', 'Lamp 2', 'Lamp 3']));
  await screenshotThemes(page, 'table');
  await page.getByTestId('column').filter({ hasText: 'Count' }).getByRole('button').first().click();
  await soon(async () => assert.equal((await names(page))[0], 'Lamp 60'));
  await page.getByTestId('table-filter').fill('kuche');
  await soon(async () => assert.match(await page.getByTestId('table-count').innerText(), /^30 of 60/));
  await page.keyboard.press('Enter');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await page.getByTestId('editor').waitFor();
  await page.waitForURL(/Lamp%2059$/);
  await assertAccessible(page, 'table and record');
  await close(opened);
});

test('names leave room for other columns in a narrow window', TIMEOUT, async () => {
  const rows = Array.from({ length: 12 }, (_, at) => `Desk lamp with a long arm and shade number ${at + 1},Shelf 2`);
  const answer = await stage
    .member()
    .ask('POST', '/v1/buckets/lamps/import?key=Item', {
      headers: { 'content-type': 'text/csv' },
      body: ['Item,Place', ...rows].join('\n'),
    });
  assert.equal(answer.status, 200, answer.text);
  const opened = await stage.open('#/keys/lamps');
  const { page } = opened;
  await page.setViewportSize({ width: 390, height: 844 });
  const place = page.getByTestId('column').filter({ hasText: 'Place' });
  await soon(async () => assert.ok(((await place.boundingBox())?.x ?? Infinity) <= 200));
  await close(opened);
});

test('a column filter limits the rows until it is removed', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/inventory');
  const { page } = opened;
  await page.locator('[data-testid=column-filter][data-column=Place]').click();
  await page.locator('[data-testid=filter-value][data-value="Shelf 2"]').check();
  await page.getByTestId('table-count').getByText('30 of 60').waitFor();
  await assertAccessible(page, 'filter of a column');
  await screenshotThemes(page, 'table-filter');
  await page.keyboard.press('Escape');
  await page.locator('[data-testid=column-filter][data-column=Count]').click();
  // The filter field must stay open even when a partly typed value matches no records.
  await page.getByTestId('filter-from').pressSequentially('52');
  await page.getByTestId('table-count').getByText('4 of 60').waitFor();
  await page.getByTestId('filter-from').fill('61');
  await page.getByTestId('empty-state').waitFor();
  await page.getByTestId('filter-from').fill('few');
  await page.getByTestId('filter-from').press('Tab');
  await page.getByTestId('column-filter-card').getByRole('alert').waitFor();
  await page.getByTestId('filter-from').fill('');
  await page.getByTestId('filter-to').fill('9');
  await page.getByTestId('table-count').getByText('5 of 60').waitFor();
  await page.keyboard.press('Escape');
  await page.getByTestId('table-grid').focus();
  await page.keyboard.press('Control+a');
  await page.getByTestId('many-count').getByText('5 rows selected').waitFor();
  for (const left of [1, 0]) {
    await page.getByTestId('filter-chip').first().click();
    await soon(async () => assert.equal(await page.getByTestId('filter-chip').count(), left));
  }
  await page.getByTestId('table-count').getByText('60 rows', { exact: true }).waitFor();
  await close(opened);
});

test('a table prints every row that matches its filter', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/inventory');
  const { page } = opened;
  await page.getByTestId('table-filter').fill('kuche');
  await page.getByTestId('table-count').getByText('30 of 60').waitFor();
  // Stub the system print dialog, which would block the test.
  await page.evaluate(() => (window.print = () => void window.dispatchEvent(new Event('beforeprint'))));
  await page.keyboard.press('Control+p');
  const sheet = page.locator('[data-print-sheet]');
  await sheet.getByText('inventory: 30 of 60').waitFor({ state: 'attached' });
  assert.equal(await sheet.locator('tbody tr:has(td)').count(), 30);
  await page.evaluate(() => window.dispatchEvent(new Event('afterprint')));
  assert.equal(await sheet.count(), 0);
  await close(opened);
});

test('the choice of list or table view is remembered on the device', TIMEOUT, async () => {
  const note = { headers: { 'content-type': 'text/markdown' }, body: 'Count the lamps in May.' };
  await answered(() => stage.member().ask('PUT', '/v1/buckets/inventory/keys/About.md', note));
  const opened = await stage.open('#/keys/inventory');
  const { page } = opened;
  await page.getByTestId('show-list').click();
  await page.getByTestId('key-row').first().waitFor();
  await page.reload();
  await page.getByTestId('key-row').first().waitFor();
  await page.getByTestId('show-table').click();
  await page.getByTestId('record').first().waitFor();

  const columns = (): Promise<string[]> =>
    page.getByTestId('column').evaluateAll((all) => all.map((one) => one.getAttribute('data-name') ?? ''));
  const [, second = '', third = ''] = await columns();
  const headOf = (name: string) =>
    page.locator(`[data-testid=column][data-name="${name}"]`).getByRole('button').first();
  await headOf(third).dragTo(headOf(second));
  await soon(async () => assert.deepEqual((await columns()).slice(1, 3), [third, second]));
  await headOf(third).press('Alt+Shift+ArrowRight');
  await soon(async () => assert.deepEqual((await columns()).slice(1, 3), [second, third]));
  await page.keyboard.press('Alt+Shift+ArrowLeft');
  await soon(async () => assert.deepEqual((await columns()).slice(1, 3), [third, second]));
  // The team shares the order of the columns, so the other tests need it back.
  await page.keyboard.press('Control+z');
  await page.getByText(/^Undone: /).waitFor();
  await headOf('Count').click();
  const first = await page.getByTestId('record-name').first().innerText();
  await page.reload();
  await page.getByTestId('record').first().waitFor();
  await soon(async () => assert.deepEqual((await columns()).slice(1, 3), [second, third]));
  await soon(async () => assert.equal((await names(page))[0], first));
  await close(opened);
  await undeclareColumns();
});

test('remote changes appear in their row, and a conflict opens the merge view', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/inventory');
  const { page } = opened;
  const row = page.locator('[data-testid=record][data-key="Lamp 3"]');
  await row.waitFor();
  const path = '/v1/buckets/inventory/keys/Lamp%203';
  const seen = String((await stage.member(1).ask('GET', path)).headers['x-causal-context']);
  const put = (member: number, place: string) =>
    stage
      .member(member)
      .ask('PUT', path, {
        headers: { ...JSON_TYPE, 'x-causal-context': seen },
        body: JSON.stringify({ Item: 'Lamp 3', Place: place, Count: 1 }),
      });
  await put(1, 'Attic');
  await row.getByText('Attic').waitFor();
  await put(0, 'Cellar');
  await row.getByTestId('record-conflict').click();
  await page.getByTestId('merge-view').waitFor();
  await goTo(page, '#/keys/inventory');
  await close(opened);
});

test("two people in one table see each other's cells change", TIMEOUT, async () => {
  const [anna, ben] = [await stage.open('#/keys/inventory'), await stage.open('#/keys/inventory', stage.member(1))];
  const row = ({ page }: typeof anna) => page.locator('[data-testid=record][data-key="Lamp 5"]');
  const edit = async (by: typeof anna, column: number, typed: string): Promise<void> => {
    await row(by).locator(`[data-column="${column}"]`).click();
    await by.page.keyboard.type(typed);
    await by.page.keyboard.press('Enter');
  };
  await edit(anna, 1, 'Roof');
  await row(ben).getByText('Roof').waitFor();
  await edit(ben, 2, '99');
  await row(anna).getByText('99').waitFor();
  await row(anna).getByText('Roof').waitFor();
  await close(anna);
  await close(ben);
});

test('the keyboard alone edits cells and saves them everywhere', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/inventory');
  const { page } = opened;
  await page.getByTestId('record').first().waitFor();
  await page.getByTestId('table-grid').focus();
  for (const key of ['ArrowDown', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
  await page.getByTestId('cell-editor').fill('Attic');
  await assertAccessible(page, 'cell that is edited');
  await page.keyboard.press('Tab');
  await page.keyboard.type('1,5');
  await page.keyboard.press('Enter');
  await page.getByTestId('cell-fault').waitFor();
  await assertAccessible(page, 'cell with an error');
  await screenshotThemes(page, 'table-cell');
  await page.getByTestId('cell-editor').fill('7');
  await page.keyboard.press('Enter');
  await page.keyboard.type('8');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+z');
  const valueOf = async (key: string) =>
    (
      await answered(() => stage.member(1).ask('GET', `/v1/buckets/inventory/keys/${encodeURIComponent(key)}?r=all`))
    ).json();
  await soon(async () => assert.deepEqual(await valueOf('Lamp 1'), { Item: 'Lamp 1', Place: 'Attic', Count: 60 }));
  assert.deepEqual(await valueOf('Lamp 2'), { Item: 'Lamp 2', Place: 'Shelf 2', Count: 59 });
  await close(opened);
});

test('a spreadsheet is checked, imported and opened as a table', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/inventory');
  const { page } = opened;
  await page.getByTestId('record').first().waitFor();
  await page.evaluate(() => {
    const data = new DataTransfer();
    data.items.add(
      new File(
        ['Tool;Weight;Bought;Room;Owner;Colour\nHammer;1,5;03/04/2026;B12;Ada;red\nSaw;0,8;05/06/2026;C3;Ben;blue\n'],
        'Tools 2026.csv',
        { type: 'text/csv' },
      ),
    );
    for (const type of ['dragover', 'drop'])
      document
        .querySelector('main')
        ?.dispatchEvent(new DragEvent(type, { dataTransfer: data, bubbles: true, cancelable: true }));
  });
  await page.getByTestId('sheet-outcome').getByText('2 new rows').waitFor();
  const isInSight = await page
    .getByTestId('sheet-import')
    .evaluate(
      (button) =>
        button.getBoundingClientRect().bottom <= (button.closest('[role=dialog]')?.getBoundingClientRect().bottom ?? 0),
    );
  assert.ok(isInSight, 'the buttons must stay visible with many columns');
  await assertAccessible(page, 'spreadsheet preview');
  await screenshotThemes(page, 'table-import');
  await page.locator('[data-testid=sheet-kind][data-column=Bought]').selectOption('day-first');
  await page.getByTestId('sheet-import').click();
  await page.getByText('2 rows imported').waitFor();
  await soon(async () => assert.deepEqual(await names(page), ['Hammer', 'Saw']));
  await page.locator('[data-testid=table-grid]:focus').waitFor();
  const hammer = (await answered(() => stage.member(1).ask('GET', '/v1/buckets/Tools%202026/keys/Hammer'))).json();
  assert.deepEqual(hammer, {
    Tool: 'Hammer',
    Weight: 1.5,
    Bought: '2026-04-03',
    Room: 'B12',
    Owner: 'Ada',
    Colour: 'red',
  });
  await page.getByTestId('bucket-menu').click();
  await page.getByTestId('open-export').click();
  await page.locator('[data-testid=export-as-xlsx]:checked').waitFor();
  await page.getByTestId('export-as-csv').click();
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('export-now').click()]);
  assert.match(download.suggestedFilename(), /^ringleaf-Tools-2026-.*\.csv$/);
  await page.getByText('Exported 2 items').waitFor();
  await page.locator('[data-testid=record]').first().click();
  await page.keyboard.press('Home');
  await page.keyboard.press('Delete');
  await page.getByTestId('delete-dialog').waitFor();
  // Dropping a file while the dialog is open neither closes the dialog nor imports the file.
  await page.evaluate(() => {
    const data = new DataTransfer();
    data.items.add(new File(['Tool;Weight\nHammer;1,5\n'], 'Tools.csv', { type: 'text/csv' }));
    document
      .querySelector('main')
      ?.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));
  });
  await page.getByText('Close the dialog before dropping files').waitFor();
  await page.keyboard.press('Escape');
  await page.getByTestId('status-footer').click();
  await page
    .getByTestId('job')
    .filter({ hasText: 'Tools 2026' })
    .and(page.locator('[data-kind=sheet-import]'))
    .getByTestId('job-action')
    .click();
  await page.getByText(/^Undone: /).waitFor();
  await soon(async () => assert.deepEqual(await names(page), []));
  await close(opened);
});

test('pasting a second table does not overwrite the first one’s records', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/inventory');
  const { page } = opened;
  await page.getByTestId('record').first().waitFor();
  const paste = (text: string) =>
    page.evaluate((cells) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', cells);
      document.activeElement?.dispatchEvent(
        new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
      );
    }, text);
  await paste('Lamp\tHall\nSaw\tCellar\n');
  await page.getByTestId('sheet-outcome').getByText('1 new row').waitFor();
  await page.getByTestId('sheet-header-row').fill('2');
  await page.keyboard.press('Enter');
  await page.getByTestId('sheet-outcome').getByText('No changes').waitFor();
  await page.getByTestId('sheet-headings').uncheck();
  await page.getByTestId('sheet-outcome').getByText('2 new rows').waitFor();
  await paste('Number\tTool\n1\tLamp\n2\tSaw\n3\tNail\n');
  await page.getByTestId('sheet-outcome').getByText('3 new rows').waitFor();
  await page.getByTestId('sheet-import').click();
  await soon(async () => assert.deepEqual(await names(page), ['1', '2', '3']));
  await page.getByTestId('sheet-dialog').waitFor({ state: 'detached' });
  await paste('Number\tGuest\n1\tEva\n2\tBen\n');
  await page.getByTestId('sheet-outcome').getByText('2 new rows').waitFor();
  assert.equal(await page.getByTestId('sheet-folder').inputValue(), 'Pasted table 2');
  await close(opened);
});

test('the preview says which names a spreadsheet has changed', TIMEOUT, async () => {
  await answered(() =>
    stage
      .member()
      .ask('POST', '/v1/buckets/codes/import', {
        headers: { 'content-type': 'text/csv' },
        body: 'Number,Tool\n007,Saw\n012,Axe',
      }),
  );
  const opened = await stage.open('#/keys/inventory');
  const { page } = opened;
  await page.getByTestId('record').first().waitFor();
  await page.evaluate(() => {
    const data = new DataTransfer();
    data.items.add(new File(['Number;Tool\n7;Saw\n12;Large axe\n13;"3 in nail\n'], 'codes.csv', { type: 'text/csv' }));
    for (const type of ['dragover', 'drop'])
      document
        .querySelector('main')
        ?.dispatchEvent(new DragEvent(type, { dataTransfer: data, bubbles: true, cancelable: true }));
  });
  await page.getByRole('radio', { name: 'Use the file’s values' }).check();
  await page.getByTestId('sheet-outcome').getByText('1 new row · 1 row will change').waitFor();
  await page.getByTestId('sheet-respelled').getByText('such as 007 to 7').waitFor();
  await page.getByTestId('sheet-warnings').getByText('Row 4: An unclosed quotation mark').waitFor();
  await screenshotThemes(page, 'spreadsheet-warnings');
  await assertAccessible(page, 'spreadsheet with other names');
  await page.getByRole('radio', { name: 'Add these as new rows' }).check();
  await page.getByTestId('sheet-outcome').getByText('3 new rows').waitFor();
  await close(opened);
});

test('typing fills all cells selected by dragging', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/inventory');
  const { page } = opened;
  const cell = (key: string) => page.locator(`[data-testid=record][data-key="${key}"] [data-column="1"]`);
  const places = (): Promise<string[]> =>
    Promise.all(['Lamp 10', 'Lamp 11', 'Lamp 12'].map((key) => cell(key).innerText()));
  await cell('Lamp 12').waitFor();
  const before = await places();
  await cell('Lamp 10').hover();
  await page.mouse.down();
  await cell('Lamp 12').hover();
  await page.mouse.up();
  await page.getByTestId('many-count').getByText('3 rows selected').waitFor();
  await page.keyboard.type('Loft');
  await page.getByTestId('cell-fill').getByText('fills all 3 cells').waitFor();
  await assertAccessible(page, 'typing into many cells');
  await screenshotThemes(page, 'table-fill');
  await page.keyboard.press('Control+Enter');
  await page.getByText('3 cells changed').waitFor();
  assert.deepEqual(await places(), ['Loft', 'Loft', 'Loft']);
  await page.keyboard.press('Control+z');
  await soon(async () => assert.deepEqual(await places(), before));
  await close(opened);
});

test('selected records can be deleted and restored, and a new one added', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/inventory');
  const { page } = opened;
  const name = (key: string) => page.locator(`[data-testid=record][data-key="${key}"] [data-column="0"]`);
  await name('Lamp 20').waitFor();
  await page.getByTestId('table-grid').focus();
  await page.keyboard.press('Control+Home');
  for (const key of ['Shift+ArrowDown', 'Shift+ArrowDown']) await page.keyboard.press(key);
  const chosen = (await names(page)).slice(0, 3);
  await name(chosen[1] ?? '').click({ button: 'right', position: { x: 4, y: 4 } });
  await page.getByTestId('menu-delete').click();
  await page.getByTestId('confirm-delete').waitFor();
  await assertAccessible(page, 'deleting records');
  await page.getByTestId('confirm-delete').click();
  await soon(async () => assert.ok(!(await names(page)).some((one) => chosen.includes(one))));
  await page.locator('[data-testid=table-grid]:focus').waitFor();
  await page.keyboard.press('Control+z');
  await soon(async () => assert.deepEqual((await names(page)).slice(0, 3), chosen));
  await page.keyboard.press('Control+y');
  await soon(async () => assert.ok(!(await names(page)).some((one) => chosen.includes(one))));
  await page.keyboard.press('Control+z');
  await soon(async () => assert.deepEqual((await names(page)).slice(0, 3), chosen));
  await page.getByTestId('new-record-name').fill('Lamp 99');
  await page.keyboard.press('Tab');
  await page.locator('[data-testid=table-grid]:focus').waitFor();
  await page.keyboard.type('Roof');
  await page.keyboard.press('Tab');
  await soon(async () =>
    assert.match(
      (await stage.member().ask('GET', '/v1/buckets/inventory/keys/Lamp%2099')).text,
      /"Item": "Lamp 99",\s+"Place": "Roof"/,
    ),
  );
  await close(opened);
});

test('a field of several records is changed and restored together', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/inventory');
  const { page } = opened;
  await page.getByTestId('record').first().waitFor();
  await page.getByTestId('table-filter').fill('lamp 4');
  await page.keyboard.press('Enter');
  for (const key of ['ArrowDown', 'ArrowRight', 'Shift+ArrowDown', 'Shift+ArrowDown']) await page.keyboard.press(key);
  await page.getByTestId('many-open').click();
  await page.locator('[data-testid=many-value]:focus').waitFor();
  await page.keyboard.type('Attic');
  await assertAccessible(page, 'many records');
  await screenshotThemes(page, 'table-many');
  await page.getByTestId('many-run').click();
  await page.getByText('3 rows changed').waitFor();
  const isCovered = await page.getByTestId('many-delete').evaluate((button) => {
    const { left, top, width, height } = button.getBoundingClientRect();
    return !button.contains(document.elementFromPoint(left + width / 2, top + height / 2));
  });
  assert.ok(!isCovered, 'the toast must not cover the buttons');
  await page.keyboard.press('Control+z');
  await page.getByText(/^Undone: /).waitFor();
  await close(opened);
});

test('a pasted picture is added to the folder and leaves the cells unchanged', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/inventory');
  const { page } = opened;
  const cell = page.locator('[data-testid=record][data-key="Lamp 20"] [data-column="1"]');
  await cell.click();
  const before = await cell.innerText();
  await page.evaluate(() => {
    const clipboardData = new DataTransfer();
    clipboardData.items.add(new File([new Uint8Array(8)], 'lamp.png', { type: 'image/png' }));
    document.activeElement?.dispatchEvent(
      new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
    );
  });
  await soon(async () =>
    assert.equal((await stage.member().ask('GET', '/v1/buckets/inventory/keys/lamp.png')).status, 200),
  );
  assert.deepEqual([before === '', await cell.innerText()], [false, before]);
  await close(opened);
});
