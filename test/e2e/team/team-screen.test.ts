// @tier ci
// @needs browser
/** Tests Team, Invite, joining and uploads in a team of three, with one device offline. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { soon } from '../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertUsable, close, goTo, openWindow } from '../harness/browser.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const stage = setStage(3, async () => {
  const ask = stage.member().ask;
  assert.equal((await ask('PUT', '/v1/buckets/Plans/keys/Roof.md', { body: 'Slate' })).status, 200);
  await soon(async () => assert.equal((await ask('PUT', '/v1/access', { body: '{"enabled":true}' })).status, 200));
  await stage.member(2).kill();
});

async function look(page: Page, name: string): Promise<void> {
  await screenshotThemes(page, name);
  await assertUsable(page, name);
  const size = page.viewportSize() ?? assert.fail('no viewport');
  await page.setViewportSize({ width: 390, height: 844 });
  await screenshot(page, `${name}-390`);
  await page.setViewportSize(size);
}

test('files that were added show in the status, and need no keeping where all is stored', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Plans');
  const { page } = opened;
  await page.getByTestId('key-row').waitFor();
  await page
    .getByTestId('add-files')
    .setInputFiles({ name: 'Saw.bin', mimeType: 'application/octet-stream', buffer: Buffer.alloc(1_100_000, 255) });
  await page.getByTestId('status-footer').getByText('1 file added').waitFor();
  assert.equal(await page.getByTestId('uploads').count(), 0);
  await page.getByTestId('key-row').filter({ hasText: 'Saw.bin' }).click();
  await page.getByTestId('local-line').getByText('Downloaded to this device').waitFor();
  assert.equal(await page.getByTestId('keep-file').count(), 0);
  await look(page, 'file-added');
  await page.getByTestId('bucket-menu').click();
  await page.getByTestId('open-export').waitFor();
  assert.equal(await page.getByTestId('keep-bucket').count(), 0);
  await close(opened);
});

test('Team aligns the states of its devices, and folds their words away', TIMEOUT, async () => {
  const opened = await stage.open('#/team');
  const { page } = opened;
  const off = page.locator('[data-testid=member][data-liveness=down]');
  await off.waitFor();
  assert.equal(await page.getByTestId('member-words').count(), 0);
  assert.equal(await page.getByTestId('let-in').count(), 0);
  for (const testid of ['liveness', 'member-details']) {
    const lefts = await page.getByTestId(testid).evaluateAll((all) => all.map((one) => one.getBoundingClientRect().x));
    assert.deepEqual([lefts.length, new Set(lefts).size], [3, 1], testid);
  }
  await look(page, 'team-folded');
  await off.getByTestId('member-details').press('Enter');
  await off.getByTestId('member-words').waitFor();
  await look(page, 'team-details');
  await close(opened);
});

test('Invite holds the nearby way, and the words stay in sight while a link is open', TIMEOUT, async () => {
  const opened = await stage.open('#/team');
  const { page } = opened;
  const dialog = page.getByTestId('invite-dialog');
  await page.getByTestId('invite').click();
  await dialog.getByTestId('own-words').waitFor();
  await look(page, 'invite-link');
  await dialog.getByTestId('invite-nearby').press('Enter');
  // These members run without mDNS, so pairing is refused.
  await dialog.getByTestId('let-in-error').waitFor();
  await page.keyboard.press('Escape');
  await page.locator(`[data-member="${stage.member().memberId}"]`).getByTestId('member-words').waitFor();
  await close(opened);
});

test('a newcomer is asked once while joining, and finds the question on Team', TIMEOUT, async () => {
  await stage.startAgain(2);
  const opened = await openWindow(stage.browser, await stage.start('laptop', ['--name', 'Laptop']));
  const { page } = opened;
  await page.getByTestId('welcome-join').check({ force: true });
  await page.getByTestId('invite-input').fill((await stage.member().ask('POST', '/v1/invites')).json().invite);
  await page.getByTestId('welcome-submit').click();
  await page.getByTestId('newcomer').getByText('Are you already in this team on another device?').waitFor();
  assert.equal(await page.getByTestId('nav-keys').count(), 0);
  await look(page, 'newcomer');
  await page.getByTestId('newcomer-done').press('Enter');
  await page.getByTestId('nav-keys').waitFor();
  await page.reload();
  await page.getByTestId('nav-keys').waitFor();
  assert.equal(await page.getByText('Are you already in this team').count(), 0);

  await goTo(page, '#/team');
  await page.getByTestId('choose-person').waitFor();
  await look(page, 'team-newcomer');
  await page.getByTestId('choose-person').click();
  await page.getByRole('radio', { name: /Ben Ito/ }).check();
  await page.getByRole('button', { name: 'Save' }).click();
  await page.locator('[data-person="Ben Ito"]').getByTestId('member').nth(1).waitFor();
  await page.getByTestId('who-dialog').waitFor({ state: 'detached' });
  await close(opened);
});
