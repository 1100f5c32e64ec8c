// @tier ci
// @needs browser
/** Emulates a phone in Chromium: 390 × 844, touch input, and no secure-context APIs. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, goTo, phoneContext } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(2);

const JSON_TYPE = { 'content-type': 'application/json' };
const LIST = '/v1/buckets/Garden/keys/Shopping';
const ITEMS = {
  items: [
    { id: 'a', text: 'Compost, three bags', done: false },
    { id: 'b', text: 'Tomato seedlings from the market on Saturday', done: false },
  ],
};
const PIXEL = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
);
const THUMB_PX = 40;

/** Describes the controls that are unusable by touch: too small, off screen, or inputs that make the browser zoom. */
function unusable(page: Page): Promise<readonly string[]> {
  return page.evaluate((thumbPx) => {
    const width = document.documentElement.clientWidth;
    const found = document.documentElement.scrollWidth > width ? ['the page scrolls sideways'] : [];
    const scrolls = (element: Element | null): boolean =>
      element !== null &&
      ((element.scrollWidth > element.clientWidth && /auto|scroll/.test(getComputedStyle(element).overflowX)) ||
        scrolls(element.parentElement));
    for (const element of document.querySelectorAll<HTMLElement>(
      'a[href], button, select, textarea, input:not([type=file]), [role=option], [role=menuitem]',
    )) {
      // A checkbox's hit area includes its ::before.
      const reach = Math.max(0, -2 * Number.parseFloat(getComputedStyle(element, '::before').top) || 0);
      const box = (element.closest('label') ?? element).getBoundingClientRect();
      if (
        box.width < 2 ||
        !element.checkVisibility({ visibilityProperty: true }) ||
        element.closest('.note-tick, .note-frame') !== null
      )
        continue;
      const name = `${element.tagName} ${element.dataset['testid'] ?? element.textContent}`;
      if (Math.min(box.width, box.height) + reach < thumbPx - 0.5)
        found.push(`${name} is ${box.width} x ${box.height}`);
      if ((box.left < -1 || box.right > width + 1) && !scrolls(element)) found.push(`${name} is cut off`);
      const isField = element.matches('select, textarea, input:not([type=checkbox], [type=radio])');
      if (isField && Number.parseFloat(getComputedStyle(element).fontSize) < 16)
        found.push(`${name} makes the browser zoom in`);
    }
    return found;
  }, THUMB_PX);
}

async function assertForThumbs(page: Page, screen: string, ready: Locator): Promise<void> {
  await ready.first().waitFor();
  await soon(async () => assert.deepEqual(await unusable(page), [], screen));
  await screenshotThemes(page, `phone-${screen}`);
}

test('a phone ticks a list, adds a photo, and loses access at once when removed', TIMEOUT, async () => {
  const [member, other] = [stage.member(), stage.member(1)];
  await writeToAll(member, LIST, { headers: JSON_TYPE, body: JSON.stringify(ITEMS) });
  const desk = await stage.open('#/team');
  await desk.page.getByTestId('use-phone').click();
  await assertAccessible(desk.page, 'adding a phone');
  await desk.page.getByTestId('show-phone-code').click();
  await desk.page.getByTestId('qr-code').waitFor();
  await screenshotThemes(desk.page, 'phone-code');

  const context = await phoneContext(stage.browser);
  const page = await context.newPage();
  const complaints: string[] = [];
  page.on('pageerror', (error) => complaints.push(error.message));
  await page.goto(await desk.page.getByTestId('phone-address').inputValue());
  await page.getByTestId('nav-keys').waitFor();
  await page.waitForURL((url) => !url.href.includes('phone='));
  await desk.page.getByTestId('phone-came').waitFor();
  await desk.page.keyboard.press('Escape');
  await assertForThumbs(page, 'folder', page.getByTestId('key-row'));

  await page.getByTestId('key-row').filter({ hasText: 'Shopping' }).tap();
  await assertForThumbs(page, 'checklist', page.getByTestId('checklist-item'));
  await page.getByTestId('item-done').first().tap();
  await soon(async () => assert.equal((await other.ask('GET', LIST)).json().items[0].done, true));
  const seen = await answered(() => other.ask('GET', LIST));
  const changed = { items: [...seen.json().items, { id: 'c', text: 'String', done: false }] };
  await writeToAll(other, LIST, {
    headers: { ...JSON_TYPE, 'x-causal-context': String(seen.headers['x-causal-context']) },
    body: JSON.stringify(changed),
  });
  await page.getByTestId('checklist-item').nth(2).waitFor();

  await page.getByRole('link', { name: 'Back to list' }).tap();
  const chooser = page.waitForEvent('filechooser');
  await page.getByTestId('take-photo').tap();
  await (await chooser).setFiles({ name: 'Apple tree.png', mimeType: 'image/png', buffer: PIXEL });
  await page.getByTestId('status-footer').getByText('1 file added').waitFor({ state: 'attached' });
  await page.getByTestId('key-row').filter({ hasText: 'Apple tree.png' }).tap();
  await assertForThumbs(page, 'file', page.getByTestId('file-preview').locator('img'));
  assert.ok((await answered(() => other.ask('GET', '/v1/buckets/Garden/keys/Apple%20tree.png'))).bytes.equals(PIXEL));

  const columns = [{ field: 'service', label: 'Service', kind: 'date', reminder: {} }];
  await other.ask('PUT', '/v1/buckets/Shed/columns', { body: JSON.stringify({ columns }) });
  await writeToAll(other, '/v1/buckets/Shed/keys/Mower', { headers: JSON_TYPE, body: '{"service":"2020-03-01"}' });
  await page.getByRole('link', { name: 'Back to list' }).tap();
  await page.getByTestId('nav-inbox-count').tap();
  await assertForThumbs(page, 'due', page.getByTestId('due-row'));
  assert.equal(await page.getByText('No conflict').count(), 0);
  const reminder = desk.page.getByText('Mower: Service');
  await reminder.waitFor();
  await page.getByTestId('due-done').tap();
  await reminder.waitFor({ state: 'detached' });
  await page.getByTestId('nav-due-count').waitFor({ state: 'detached' });

  await page.getByTestId('nav-activity').tap();
  await assertForThumbs(page, 'home', page.getByTestId('recent'));
  await page.getByTestId('nav-keys').tap();
  await assertForThumbs(page, 'tree', page.getByTestId('bucket'));
  await page.getByTestId('bucket').filter({ hasText: 'Garden' }).tap();
  await page.getByTestId('nav-new').tap();
  await assertForThumbs(page, 'new', page.getByTestId('new-choice-note'));
  await page.keyboard.press('Escape');
  await page.getByTestId('nav-activity').tap();
  await page.getByTestId('home').waitFor();

  await goTo(page, '#/team');
  await page.getByTestId('key-row').first().waitFor();
  assert.equal(await page.getByTestId('team').count(), 0, 'a phone must not offer the Team screen');
  await desk.page.getByTestId('take-phone-back').click();
  await page.getByTestId('not-let-in').waitFor();
  await page.getByTestId('key-row').first().waitFor({ state: 'detached' });
  assert.deepEqual(complaints, []);
  await context.close();
  await close(desk);
});
