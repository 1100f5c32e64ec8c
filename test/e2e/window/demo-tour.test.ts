// @tier ci
// @needs browser
/** Walks the "Start here" page of `npm run demo` in Chromium. */
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { createInterface } from 'node:readline';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import type { Locator, Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, goTo, newContext } from '../harness/browser.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const DEMO = fileURLToPath(new URL('../../../main/scripts/demo.ts', import.meta.url));
const TOAST = '[data-sonner-toast]';

const stage = setStage(0);
let demo: ChildProcess;
let exited: Promise<unknown>;
let address: URL;

before(async () => {
  demo = spawn(process.execPath, [DEMO, '--no-open'], { stdio: ['ignore', 'pipe', 'inherit'] });
  exited = once(demo, 'exit');
  for await (const line of createInterface({ input: demo.stdout! })) {
    const url = /^Start here: (\S+)$/.exec(line)?.[1];
    if (url === undefined) continue;
    address = new URL(url);
    return;
  }
  assert.fail('the demo printed no address');
}, TIMEOUT);

after(async () => {
  demo.kill('SIGINT');
  await exited;
}, TIMEOUT);

async function openTour(): Promise<Page> {
  const page = await (await newContext(stage.browser)).newPage();
  await page.goto(address.href);
  return page;
}

async function follow(link: Locator): Promise<Page> {
  const [opened] = await Promise.all([link.page().context().waitForEvent('page'), link.click()]);
  return opened;
}

test('the tour leads through a cut, two edits, a restart and hinted handoff to a merge', TIMEOUT, async () => {
  const page = await openTour();
  const card = (name: string): Locator => page.getByRole('article', { name });
  const shows = (name: string, text: string | RegExp): Promise<void> => card(name).getByText(text).first().waitFor();
  const allShow = (text: string) => Promise.all(['Front desk', 'Workshop', 'Office'].map((name) => shows(name, text)));
  const done = (steps: number): Promise<void> => page.getByText(`${steps} of 5 done`).waitFor();

  await done(0);
  await page.getByRole('button', { name: 'Disconnect Workshop' }).press('Enter');
  await done(1);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await shows('Office', '€4,350.00');
  await shows('Workshop', '€4,200.00');
  await done(1);
  await page.getByRole('button', { name: 'Edit on Workshop' }).click();
  await done(2);
  await shows('Front desk', /for Workshop \d+ hint/);

  // The address, the cut, the edit and the hints survive a restart.
  const link = card('Workshop').getByRole('link', { name: 'Ben Demo’s window' });
  const url = (await link.getAttribute('href'))!;
  const power = page.getByRole('switch', { name: 'Power for Workshop' });
  await power.press('Space');
  await shows('Workshop', /^Off$/);
  await assert.rejects(fetch(url));
  await power.click();
  await shows('Workshop', /for Front desk \d+ hint/);
  await shows('Workshop', '€4,600.00');
  assert.equal(await link.getAttribute('href'), url);
  const window = await follow(link);
  await window.getByText('Walnut table').first().waitFor();
  await window.close();
  assert.equal(await page.getByText('2 siblings').count(), 0);

  await page.getByRole('button', { name: 'Reconnect everyone' }).click();
  await done(3);
  await allShow('2 siblings');
  await allShow('None');

  const merge = await follow(page.getByRole('link', { name: 'Open conflict' }));
  await merge.getByRole('radio', { name: '4,600' }).check();
  await merge.getByTestId('merge-save').click();
  await merge.getByTestId('merge-saved').waitFor();
  const back = merge.getByRole('button', { name: 'Back to tour' });
  await back.waitFor();
  assert.equal(await merge.locator(TOAST).count(), 0);
  await screenshotThemes(merge, 'demo-merged');
  await merge.setViewportSize({ width: 390, height: 844 });
  await screenshotThemes(merge, 'demo-merged-phone');
  await Promise.all([merge.waitForEvent('close'), back.click()]);
  await done(4);
  await allShow('€4,600.00');
  await allShow('Confirmed · Oil');

  const ring = await follow(page.getByRole('link', { name: 'Show on the ring' }));
  await ring.getByTestId('ring-keeper').nth(2).waitFor();
  await ring.locator('[data-testid=team-ring][aria-current=page]').waitFor();
  await ring.close();
  await done(5);

  await page.setViewportSize({ width: 390, height: 844 });
  await assertAccessible(page, 'the finished tour at 390 px');
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  await page.getByRole('button', { name: 'Restart tour' }).click();
  await done(0);
  const network = page.getByRole('switch', { name: 'Network for Office' });
  await network.click();
  await page.getByRole('button', { name: 'Edit on Office' }).waitFor();
  await network.click();
  await done(0);
  await page.context().close();
});

test('toasts wait for a merge, other merges lead on as usual, and every table fits', TIMEOUT, async () => {
  const tour = await openTour();
  const link = tour.getByRole('link', { name: 'Cleo Demo’s window' });
  const [page] = await Promise.all([
    tour.context().waitForEvent('page'),
    link.evaluate(({ href, target }: HTMLAnchorElement) => void open(`${href}#/conflicts/inventory/desk-lamp`, target)),
  ]);
  await page.getByRole('radio', { name: /^10 / }).check();
  await page.getByTestId('merge-save').click();
  await page.getByTestId('merge-go-next').waitFor();
  assert.equal(await page.locator(TOAST).count(), 0);
  await goTo(page, '#/keys/inventory');
  await page.locator(TOAST).first().waitFor();
  await goTo(page, '#/conflicts/notes/shopping.md');
  await page.locator(TOAST).first().waitFor({ state: 'detached' });

  for (const [bucket, text] of [
    ['inventory', 'Expired'],
    ['bookings', 'Spray booth'],
    ['machines', 'Due soon'],
    ['suppliers', 'tools@example.com'],
    ['tasks', 'In progress'],
  ] as const) {
    await goTo(page, `#/keys/${bucket}`);
    await page.getByRole('grid').getByText(text).first().waitFor();
    const edges = await page
      .getByRole('columnheader')
      .evaluateAll((headers) => headers.map((header) => header.getBoundingClientRect().right - innerWidth));
    assert.ok(edges.length > 3 && Math.max(...edges) <= 0, `${bucket}: ${edges.join()}`);
    await screenshotThemes(page, `demo-${bucket}`);
  }
  await tour.context().close();
});

test('the page’s server requires its own Host and Origin, and the token', TIMEOUT, async () => {
  const authorization = `Bearer ${address.hash.slice(1)}`;
  for (const [method, path, headers, status] of [
    ['GET', '/state', { authorization }, 200],
    ['GET', '/state', {}, 401],
    ['POST', '/off/0', {}, 401],
    ['POST', '/off/0', { authorization, origin: 'http://other.test' }, 403],
    ['GET', '/', { host: 'other.test' }, 403],
    ['GET', '/off/0', { authorization }, 404],
    ['POST', '/off/3', { authorization }, 404],
  ] as const) {
    const sent = request(new URL(path, address), { method, headers }).end();
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    assert.equal(response.resume().statusCode, status, `${method} ${path} with ${Object.keys(headers).join()}`);
  }
});
