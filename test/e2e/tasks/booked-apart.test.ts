// @tier ci
// @needs browser
/** Tests History, Home and the Inbox after concurrent edits, with one device offline. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addDays, dayAt } from '../../../main/shared/days.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, siblingsOf, writeApart } from '../harness/apart.ts';
import { assertUsable, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const stage = setStage(3);
const contentType = 'application/json';
const put = (member: number, path: string, body: object) =>
  stage.member(member).ask('PUT', path, { body: JSON.stringify(body), headers: { 'content-type': contentType } });

test('a merge shows its result, and a double booking waits in the Inbox', TIMEOUT, async () => {
  const order = (Price: number, Status: string) => JSON.stringify({ Price, Status });
  const versions = [order(435, 'Confirmed'), order(460, 'Quoted')];
  await writeApart(stage.members, {
    bucket: 'Orders',
    key: 'Stairs',
    contentType,
    base: order(420, 'Quoted'),
    versions,
  });
  await stage.member(2).kill();
  const columns = ['From', 'To'].map((field) => ({ field, label: field, kind: 'date' }));
  await put(0, '/v1/buckets/Machines/columns', { columns });
  const view = { id: 'week', name: 'Week', layout: 'calendar', by: 'From', until: 'To', resource: 'Machine' };
  await put(0, '/v1/buckets/Machines/views', { views: [view] });

  const window = await stage.open('#/conflicts/Orders/Stairs');
  const { page } = window;
  await page.getByTestId('merge-row').getByText('460').first().click();
  await page.getByTestId('merge-save').click();
  await soon(async () => assert.equal((await siblingsOf(stage.member(), 'Orders', 'Stairs')).length, 1));
  await goTo(page, '#/home');
  const merged = page.getByTestId('activity-line').filter({ hasText: /Price\s+merged to\s+460/ });
  await merged.waitFor();
  assert.equal(await page.locator('[data-testid="activity-line"][data-kind="conflict"]').count(), 0);
  await screenshotThemes(page, 'merged-home');
  await merged.getByRole('link').click();
  await page.getByRole('button', { name: 'Version history' }).click();
  const saves = page.getByTestId('history-save');
  await saves.filter({ hasText: /^\s*Price\s+420\s*→\s*460\s*$/ }).waitFor();
  await saves.filter({ hasText: /Price\s+420\s*→\s*435\s*Status\s+Quoted\s*→\s*Confirmed/ }).waitFor();
  await screenshotThemes(page, 'merged-history');
  await page.keyboard.press('Escape');

  await goTo(page, '#/inbox');
  const at = (hour: number) => `${addDays(dayAt(Date.now()), 3)}T${hour}:00`;
  await put(0, pathOf('Machines', 'Oak stairs'), { Machine: 'Bandsaw', From: at(10), To: at(12) });
  await put(1, pathOf('Machines', 'Shelves'), { Machine: 'Bandsaw', From: at(11), To: at(13) });
  const clash = page.getByTestId('clash-row');
  await clash.waitFor();
  assert.match(await clash.innerText(), /Oak stairs.*Bandsaw.*Overlaps with Shelves \(Ben Ito/s);
  await page.getByTestId('nav-inbox-count').filter({ hasText: '1' }).waitFor();
  await screenshotThemes(page, 'clash-inbox');
  await assertUsable(page, 'a double booking in the Inbox');
  await page.setViewportSize({ width: 390, height: 760 });
  await screenshot(page, 'clash-narrow');
  await clash.getByRole('link', { name: 'Open calendar' }).press('Enter');
  await page.getByTestId('calendar-overlaps').waitFor();
  await goTo(page, '#/inbox');
  await clash.waitFor();
  const body = JSON.stringify({ set: { From: at(12) } });
  await stage.member(1).ask('PATCH', pathOf('Machines', 'Shelves'), { body, headers: { 'content-type': contentType } });
  await clash.waitFor({ state: 'detached' });
  await close(window);
});
