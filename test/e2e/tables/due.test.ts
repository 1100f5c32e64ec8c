// @tier full: screens beyond daily work
// @needs browser
/** Tests the Inbox's due dates, their count and their toast. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { localDay } from '../../../main/base/formats/timestamp.ts';
import { addDays } from '../../../main/shared/days.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { pathOf, writeInTurn } from '../harness/apart.ts';
import { assertUsable, close, goTo, runCommand } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { PEOPLE, setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const stage = setStage(2);
const day = (inDays: number): string => addDays(localDay(Date.now()), inDays);

test('the Inbox counts due dates, and marks them as done', TIMEOUT, async () => {
  const machines = {
    Lathe: { service: day(-12), who: PEOPLE[0].person },
    'Band saw': { service: day(0) },
    Compressor: { service: day(9) },
    Forklift: { service: day(-1), who: PEOPLE[1].person },
  };
  for (const [key, record] of Object.entries(machines)) {
    const versions = [JSON.stringify(record)];
    await writeInTurn(stage.members, { bucket: 'Machines', key, contentType: 'application/json', versions });
  }
  const opened = await stage.open();
  const { page } = opened;
  await runCommand(page, 'Due');
  await page.getByText('You’re all caught up').waitFor();
  assert.equal(await page.getByTestId('due').count(), 0);
  assert.equal(await page.getByTestId('nav-due-count').count(), 0);

  const columns = [
    { field: 'service', label: 'Service', kind: 'date' },
    { field: 'who', label: 'Who', kind: 'person' },
  ];
  await stage.member(1).ask('PUT', '/v1/buckets/Machines/columns', { body: JSON.stringify({ columns }) });
  await goTo(page, '#/keys/Machines');
  await page
    .getByTestId('column')
    .filter({ hasText: /Service/ })
    .getByTestId('column-menu')
    .click();
  await page.getByTestId('column-edit').click();
  await page.getByLabel('Send a reminder').check();
  await page.getByLabel('Remind', { exact: true }).selectOption({ label: 'Person in “Who”' });
  await page.getByLabel('Days before').fill('3');
  await page.getByLabel('Repeat', { exact: true }).check();
  await page.getByLabel('Every', { exact: true }).fill('26');
  await page.getByLabel('Unit').selectOption({ label: 'weeks' });
  await screenshotThemes(page, 'reminder-fields');
  await assertUsable(page, 'the fields of a reminder');
  await page.getByTestId('column-save').click();
  const count = page.getByTestId('nav-due-count');
  await count.filter({ hasText: '2' }).waitFor();
  await soon(async () =>
    assert.deepEqual((await stage.member(1).ask('GET', '/v1/buckets/Machines/columns')).json().columns[0].reminder, {
      person: 'who',
      daysBefore: 3,
      repeat: { every: 26, unit: 'week' },
    }),
  );
  await page.getByText('Lathe: Service, 12 days overdue; Band saw: Service, due today').waitFor(SLOW);
  await screenshot(page, 'due-toast');
  await page.getByRole('button', { name: 'Open', exact: true }).click();

  const titles = (group: string) => page.getByTestId(`due-${group}`).locator('a strong').allInnerTexts();
  const listed = () => Promise.all(['overdue', 'today', 'coming'].map(titles));
  await soon(async () => assert.deepEqual(await listed(), [['Lathe'], ['Band saw'], ['Compressor']]));
  await page.getByTestId('due-for').selectOption({ label: 'Whole team' });
  await soon(async () => assert.deepEqual(await titles('overdue'), ['Lathe', 'Forklift']));

  const stored = async () => (await stage.member(1).ask('GET', pathOf('Machines', 'Lathe'))).json().service;
  await page.getByRole('button', { name: /^Mark as done: Lathe/ }).press('Enter');
  await count.filter({ hasText: '1' }).waitFor();
  assert.equal(await stored(), day(26 * 7 - 12));
  await screenshotThemes(page, 'due');
  await page.keyboard.press('Control+z');
  await count.filter({ hasText: '2' }).waitFor();
  assert.equal(await stored(), day(-12));

  await page.getByRole('button', { name: /^Mark as done: Band saw/ }).click();
  await page.getByTestId('due-undo').waitFor();
  await assertUsable(page, 'due');
  await page.setViewportSize({ width: 390, height: 760 });
  await screenshot(page, 'due-narrow');
  await page.getByRole('link', { name: 'Compressor' }).click();
  await page.waitForURL(/#\/keys\/Machines\/Compressor$/);
  await close(opened);
});

test('an imported time of day stays when its day changes, and orders the dates of a day', TIMEOUT, async () => {
  const columns = [{ field: 'Due', label: 'Due', kind: 'date', reminder: {} }];
  await stage.member().ask('PUT', '/v1/buckets/Visits/columns', { body: JSON.stringify({ columns }) });
  const opened = await stage.open('#/keys/Visits');
  const { page } = opened;
  await page.getByTestId('bucket-menu').waitFor();
  await page.evaluate(
    (text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], 'Visits.csv', { type: 'text/csv' }));
      for (const type of ['dragover', 'drop'])
        document
          .querySelector('main')
          ?.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
    },
    `Name,Due,Hours\nBoiler,${day(3)} 14:30,2\nRoof,${day(2)} 9:05am,n/a\n`,
  );
  const warning = page.getByTestId('sheet-dialog').getByText('"n/a" isn’t a plain number');
  const isInSight = (element: Element): boolean => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return document.elementFromPoint(x + width / 2, y + height / 2) === element;
  };
  await soon(async () => assert.ok(await warning.evaluate(isInSight)));
  await screenshot(page, 'time-import');
  await page.getByTestId('sheet-import').click();
  await page.getByTestId('sheet-dialog').waitFor({ state: 'detached' });

  const assertMoved = (inDays: number) =>
    soon(async () =>
      assert.equal((await stage.member().ask('GET', pathOf('Visits', 'Boiler'))).json().Due, `${day(inDays)} 14:30`),
    );
  const pickDay = (inDays: number) =>
    page.locator('input[type=date]').evaluate((input: HTMLInputElement, value) => {
      input.value = value;
      for (const type of ['input', 'change']) input.dispatchEvent(new Event(type, { bubbles: true }));
    }, day(inDays));
  await page
    .getByTestId('table-grid')
    .getByText(/2:30\sPM/)
    .dblclick();
  await pickDay(4);
  await screenshot(page, 'time-cell');
  await page.keyboard.press('Enter');
  await assertMoved(4);

  await goTo(page, '#/keys/Visits/Boiler');
  await pickDay(0);
  await assertMoved(0);

  await goTo(page, '#/keys/Visits');
  await runCommand(page, 'Show as calendar');
  for (const inDays of [1, 2]) {
    await page
      .getByTestId('card')
      .filter({ hasText: /2:30\sPM\s*Boiler/ })
      .press('Alt+ArrowRight');
    await assertMoved(inDays);
  }
  await screenshot(page, 'time-calendar');

  await goTo(page, '#/due');
  const visits = page.getByTestId('due-row').filter({ hasText: /:\d\d\s[AP]M/ });
  await soon(async () => assert.deepEqual(await visits.locator('a strong').allInnerTexts(), ['Roof', 'Boiler']));
  await screenshot(page, 'time-due');
  await close(opened);
});
