// @tier full
// @needs browser
/** Books instruments and prints a wide table in Chromium, in a team of three with one device off. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, assertUsable, close, goTo, teamMenu } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

/** The printable part of a Letter page in landscape. */
const PAPER = { width: 980, height: 740 };
const stage = setStage(3, async () => void (await stage.member(2).stop()));

const card = (page: Page, title: string): Locator => page.getByTestId('card').filter({ hasText: title });
const place = (page: Page, date: string): Locator => page.locator(`[data-place="${date}"]`);

async function put(path: string, body: string, type = 'application/json', member = 0): Promise<void> {
  const options = { headers: { 'content-type': type }, body };
  const answer = await stage.member(member).ask('PUT', `/v1/buckets/${path}?w=any`, options);
  assert.ok(answer.status < 300, answer.text);
}

async function openCalendar(page: Page): Promise<void> {
  await page.clock.setFixedTime(new Date(2027, 3, 13, 12));
  await page.reload();
  await page.getByTestId('view-tab').getByText('Calendar').click();
}

async function book(page: Page, title: string, instrument: string, end: readonly [string, string]): Promise<void> {
  const dialog = page.getByTestId('booking-dialog');
  await dialog.getByTestId('new-row-title').fill(title);
  await dialog.getByLabel('Resource').selectOption({ label: instrument });
  await dialog.getByLabel(end[0], { exact: true }).fill(end[1]);
}

async function submit(page: Page): Promise<void> {
  await page.getByTestId('new-row-title').press('Enter');
  await page.getByTestId('booking-dialog').waitFor({ state: 'detached' });
}

async function assertStored(page: Page, title: string, start: string, end: string): Promise<void> {
  const key = encodeURIComponent((await card(page, title).first().getAttribute('data-card')) ?? '');
  await soon(async () => {
    const { Start, End } = (await stage.member(1).ask('GET', `/v1/buckets/Bookings/keys/${key}`)).json();
    assert.deepEqual([Start, End], [start, end]);
  });
}

test('attachments and absent devices raise no alarm, and a wide table is printed whole', TIMEOUT, async () => {
  const fields = Array.from({ length: 24 }, (_, at) => [`Measurement${at}`, `Concentration${at}`]);
  await put('Samples/keys/Plasma', JSON.stringify({ ...Object.fromEntries(fields), File: '[a b](a%20b.bin)' }));
  for (const key of ['a%20b.bin', 'loose.bin']) await put(`Samples/keys/${key}`, 'x', 'application/octet-stream');
  await put('Notes/keys/Report.md', 'Results\n\n![Samples](view:Samples/)', 'text/markdown');
  const opened = await stage.open('#/keys/Samples');
  const { page } = opened;
  await page.getByTestId('show-table').or(page.getByTestId('record-table')).waitFor();
  if (await page.getByTestId('show-table').isVisible()) await page.getByTestId('show-table').click();
  await page.getByTestId('table-others').getByText('1 note or file').waitFor();

  const assertPrinted = async (name: string): Promise<void> => {
    const size = page.viewportSize() ?? assert.fail();
    await page.evaluate(() => {
      window.dispatchEvent(new Event('beforeprint'));
      // Unlike the sheet, paper gets no later updates.
      const sheet = document.querySelector('[data-print-sheet]');
      sheet?.replaceWith(sheet.cloneNode(true));
    });
    await page.emulateMedia({ media: 'print' });
    await page.setViewportSize(PAPER);
    const sheet = page.locator('[data-print-sheet]');
    const cells = sheet.locator('td').filter({ hasText: 'Concentration' });
    const edges = await cells.evaluateAll((all) => all.map((cell) => cell.getBoundingClientRect().right));
    assert.equal(edges.filter((right) => right > 0 && right <= PAPER.width).length, fields.length);
    await screenshot(page, name);
    await sheet.evaluate((element) => element.remove());
    await page.emulateMedia({ media: null });
    await page.setViewportSize(size);
  };
  await assertPrinted('calendar-printed-table');
  await goTo(page, '#/keys/Notes/Report.md');
  await page.getByTestId('embedded-row').waitFor();
  await assertPrinted('calendar-printed-note');

  await teamMenu(page, 'nav-team');
  const away = page.getByTestId('liveness').filter({ hasText: 'Offline' }).first();
  const channels = (await away.evaluate((word) => getComputedStyle(word).color)).match(/\d+/g)?.map(Number) ?? [];
  assert.ok(channels.length === 3 && Math.max(...channels) - Math.min(...channels) < 20, 'the word is grey');
  await close(opened);
});

test('an instrument is booked for four days or two hours, and overlaps are marked', TIMEOUT, async () => {
  const opened = await stage.open();
  const { page } = opened;
  for (const id of ['nav-new', 'new-choice-bookings', 'new-folder-make']) await page.getByTestId(id).click();
  await page.getByRole('alert').getByText('Enter at least one').waitFor();
  await assertUsable(page, 'the booking setup');
  await page.getByTestId('new-folder-make').click();
  await page.keyboard.type('Microscope, Centrifuge');
  await screenshotThemes(page, 'calendar-resources');
  await page.keyboard.press('Enter');
  await page.getByTestId('view-tab').getByText('Calendar').waitFor();
  await openCalendar(page);
  await place(page, '2027-04-12').getByTestId('day-add').press('Enter');
  await book(page, 'Time lapse', 'Microscope', ['End', '2027-04-15']);
  await submit(page);
  await place(page, '2027-04-13T09:00').click();
  await book(page, 'Staining', 'Microscope', ['End time', '11:00']);
  await page.getByText('Overlaps with “Time lapse”').waitFor();
  await screenshotThemes(page, 'calendar-dialog');
  await assertUsable(page, 'a new booking');
  await book(page, 'Staining', 'Centrifuge', ['End time', '11:00']);
  await submit(page);

  const sourcePosition = { x: ((await card(page, 'Time lapse').boundingBox())?.width ?? 0) - 20, y: 10 };
  await card(page, 'Time lapse').dragTo(place(page, '2027-04-16'), { sourcePosition });
  await assertStored(page, 'Time lapse', '2027-04-13', '2027-04-16');
  await page.keyboard.press('Control+z');
  await assertStored(page, 'Time lapse', '2027-04-12', '2027-04-15');
  await card(page, 'Staining').dragTo(place(page, '2027-04-15T10:00'), { sourcePosition: { x: 20, y: 10 } });
  await card(page, 'Staining').press('Alt+ArrowDown');
  await page.keyboard.press('Alt+ArrowLeft');
  await assertStored(page, 'Staining', '2027-04-14T10:30', '2027-04-14T12:30');
  assert.equal(await page.getByTestId('calendar-overlaps').count(), 0);
  await close(opened);

  await Promise.all([stage.member(0).stop(), stage.member(1).stop()]);
  const apart = await stage.startAgain(2);
  const row = { Resource: 'Centrifuge', Start: '2027-04-14T12:00', End: '2027-04-14T14:00' };
  await put('Bookings/keys/Training', JSON.stringify(row), 'application/json', 2);
  await stage.startAgain(
    0,
    apart.listen.flatMap((address) => ['--peer', address]),
  );
  const again = await stage.open('#/keys/Bookings');
  await assertOverlap(again.page);
  await close(again);
});

async function assertOverlap(page: Page): Promise<void> {
  await openCalendar(page);
  await card(page, 'Staining').getByRole('img', { name: 'Overlaps with “Training”' }).waitFor();
  await screenshotThemes(page, 'calendar-week');
  await assertUsable(page, 'a week');
  await page.getByTestId('table-filter').fill('Staining');
  await card(page, 'Staining').getByRole('img', { name: 'hidden by a filter' }).waitFor();
  await page.getByTestId('table-filter').fill('');
  await page.getByLabel('Calendar view').press('ArrowUp');
  await page.getByTestId('calendar').waitFor();
  await page.getByTestId('calendar-overlaps').click();
  await page.getByTestId('calendar-panel').getByText('Overlaps with “Staining”').waitFor();
  await screenshotThemes(page, 'calendar-month');
  await assertAccessible(page, 'a month with overlaps');
  await page.keyboard.press('Escape');
  await page.setViewportSize({ width: 390, height: 844 });
  await soon(async () => assert.equal(await card(page, 'Time lapse').count(), 4));
  await screenshotThemes(page, 'calendar-phone');
  await assertAccessible(page, 'an agenda with overlaps');
  await page.getByTestId('view-options').click();
  await page.getByLabel('Flag overlaps by').selectOption({ label: 'Don’t flag' });
  await page.getByLabel('End date').selectOption({ label: 'None' });
  await screenshot(page, 'calendar-options');
  await soon(async () => assert.equal(await card(page, 'Time lapse').count(), 1));
}
