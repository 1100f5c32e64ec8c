// @tier full: screens beyond daily work
// @needs browser
/** Tests the network doctor, device details and the first sync in Chromium with real members. */
import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { otherPlace, until } from '../../cluster/harness/member-harness.ts';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, goTo, openWindow, runCommand } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(2);
const member = (index: number): RunningMember => stage.member(index);

const portOf = (one: RunningMember): string => /\/tcp\/(\d+)/.exec(one.listen[0] ?? '')?.[1] ?? assert.fail('no port');
const hostPort = (one: RunningMember): string => `127.0.0.1:${portOf(one)}`;
const finding = (page: Page, id: string) => page.locator(`[data-testid=finding][data-id="${id}"]`);
const result = (page: Page, outcome: string) => page.locator(`[data-testid=doctor-result][data-outcome=${outcome}]`);

test('the doctor finds nothing wrong, and settings show device details', TIMEOUT, async () => {
  const opened = await stage.openByKey('v');
  const { page } = opened;
  const other = page.locator(`[data-testid=device][data-member="${member(1).memberId}"]`);
  await other.getByTestId('round-trip').filter({ hasText: / m?s$/ }).waitFor(SLOW);
  await other.getByTestId('clock').filter({ hasText: 'in sync' }).waitFor(SLOW);
  await soon(async () => assert.match(await other.getByTestId('release').innerText(), /^\d+\.\d+\.\d+/));
  await assertAccessible(page, 'devices with round trips');
  await goTo(page, '#/team');
  await page.getByTestId('member').nth(1).waitFor();
  await page.keyboard.press('d');
  await finding(page, 'all-well').waitFor();
  await screenshotThemes(page, 'doctor-well');
  await assertAccessible(page, 'doctor without findings');
  await page.keyboard.press('Escape');
  await page.getByTestId('doctor').waitFor({ state: 'detached' });
  await page.getByTestId('open-doctor').click();
  await page.getByTestId('doctor').waitFor();
  await page.keyboard.press('Escape');
  await runCommand(page, 'connection help');
  await page.getByTestId('doctor').waitFor();
  await close(opened);
});

test('the status links to help when no device is reachable', TIMEOUT, async () => {
  const closedPort = portOf(member(0));
  await member(1).kill();
  await member(0).stop();
  // Restart both on new ports. Without mDNS they cannot find each other.
  for (const index of [0, 1]) await stage.startAgain(index, await otherPlace());
  const opened = await openWindow(stage.browser, member(0));
  const { page } = opened;
  await page.getByTestId('status-footer').click();
  await page.getByTestId('nobody-reached').waitFor(SLOW);
  await screenshotThemes(page, 'doctor-status');
  await assertAccessible(page, 'status without reachable peers');
  await page.getByTestId('find-out-why').click();
  await finding(page, 'nobody-reached').filter({ hasText: 'Workshop' }).waitFor(SLOW);
  await finding(page, 'dial-refused').waitFor(SLOW);
  await soon(async () => assert.equal(await page.getByTestId('findings').getAttribute('data-verdict'), 'problem'));
  await screenshotThemes(page, 'doctor-nobody');
  await assertAccessible(page, 'doctor without reachable peers');

  await page.getByTestId('doctor-address').fill('no address');
  await page.keyboard.press('Enter');
  await page.getByRole('alert').filter({ hasText: '192.168.1.20:4001' }).waitFor();
  await page.getByTestId('doctor-address').fill(hostPort(member(0)));
  await page.keyboard.press('Enter');
  await result(page, 'self').waitFor();
  await page.getByTestId('doctor-address').fill(`127.0.0.1:${closedPort}`);
  await page.getByTestId('doctor-dial').click();
  await result(page, 'refused').waitFor();
  await page
    .getByTestId('doctor-kept')
    .filter({ hasText: `/tcp/${closedPort}` })
    .waitFor();
  await screenshotThemes(page, 'doctor-refused');
  await assertAccessible(page, 'doctor after a refused address');
  await page.getByTestId('doctor-kept').getByRole('button').click();
  await page.getByTestId('doctor-kept').waitFor({ state: 'detached' });
  await page.getByTestId('doctor-address').fill(hostPort(member(1)));
  await page.keyboard.press('Enter');
  await result(page, 'reached').filter({ hasText: 'Connected to Workshop.' }).waitFor();
  await finding(page, 'all-well').waitFor(SLOW);
  await page.keyboard.press('Escape');
  await page.getByTestId('doctor').waitFor({ state: 'detached' });
  await page.getByTestId('status-footer').click();
  await page.getByTestId('status-devices').waitFor();
  await page.getByTestId('nobody-reached').waitFor({ state: 'detached', ...SLOW });
  await close(opened);
});

test('a stalled first sync explains why and accepts an address', TIMEOUT, async () => {
  const welcome = await openWindow(stage.browser, await stage.start('fresh'));
  await welcome.page.getByTestId('welcome-doctor').click();
  await finding(welcome.page, 'no-team').waitFor();
  await assertAccessible(welcome.page, 'doctor without a team');
  await welcome.page.keyboard.press('Escape');
  await welcome.page.getByTestId('doctor').waitFor({ state: 'detached' });
  await close(welcome);

  // A device that lost its store rejoins the team and must fetch everything.
  const [host, joiner] = [member(0), member(1)];
  await writeToAll(host, '/v1/buckets/notes/keys/kept', { headers: { 'content-type': 'text/plain' }, body: 'a' });
  await Promise.all([host.stop(), joiner.stop()]);
  await rm(join(joiner.dataDir, 'store'), { recursive: true });
  await stage.startAgain(1, await otherPlace());
  const opened = await openWindow(stage.browser, member(1));
  const { page } = opened;
  await page.getByTestId('first-sync').waitFor();
  await page
    .getByTestId('first-sync-words')
    .filter({ hasText: /^Nothing synced yet. Looking for other devices/ })
    .waitFor(SLOW);
  await screenshotThemes(page, 'first-sync');
  await assertAccessible(page, 'first sync');
  await finding(page, 'nobody-reached').waitFor(SLOW);
  await finding(page, 'first-sync').waitFor(SLOW);
  await screenshotThemes(page, 'first-sync-nobody');
  await assertAccessible(page, 'first sync without reachable peers');
  const skipping = await openWindow(stage.browser, member(1));
  await skipping.page.getByTestId('first-sync-skip').click();
  await skipping.page.getByTestId('nav-keys').waitFor();
  await skipping.page.reload();
  await skipping.page.getByTestId('nav-keys').waitFor();
  await close(skipping);
  await stage.startAgain(0, await otherPlace());
  await page.getByTestId('doctor-address').fill(hostPort(member(0)));
  await page.keyboard.press('Enter');
  await page.getByTestId('nav-keys').waitFor(SLOW);
  await until(
    'the member has fetched its keys',
    async () => (await member(1).ask('GET', '/v1/buckets/notes/keys/kept?r=1')).text === 'a',
  );
  await close(opened);
});
