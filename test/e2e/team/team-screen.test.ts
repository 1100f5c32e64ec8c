// @tier ci
// @needs browser
/** Tests Team, Invite, joining and uploads in a team of three, with one device offline. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { assertUsable, close, goTo, openWindow } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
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

test('an admin renames the team in every window, and can undo it', TIMEOUT, async () => {
  const [admin, editor] = [await stage.open('#/team'), await stage.open('#/team', stage.member(1))];
  const { page } = admin;
  const { name } = (await stage.member().ask('GET', '/v1/team/title')).json();
  const allShow = async (title: string): Promise<void> => {
    for (const one of [page, editor.page]) {
      await one.getByRole('heading', { name: title, level: 1 }).waitFor();
      await one.getByTestId('team-switcher').getByText(title).waitFor();
      assert.equal(await one.title(), `${title} · Ringleaf`);
    }
  };
  await page.getByTestId('rename-team').press('Enter');
  await page.getByTestId('rename-team-dialog').locator('input:focus').waitFor();
  await page.keyboard.type('Pear Tree');
  await look(page, 'team-rename');
  await page.getByLabel('Team name').press('Enter');
  await allShow('Pear Tree');
  assert.equal(await editor.page.getByTestId('rename-team').count(), 0);
  await page.getByTestId('rename-team-dialog').waitFor({ state: 'detached' });
  await page.keyboard.press('Control+z');
  await allShow(name);
  await close(admin);
  await close(editor);
});

test('Invite holds the nearby way, and the words stay in sight while a link is open', TIMEOUT, async () => {
  const { name } = (await stage.member().ask('PUT', '/v1/team/title', { body: '{"title":"Joinery"}' })).json();
  const opened = await stage.open('#/team');
  const { page } = opened;
  const dialog = page.getByTestId('invite-dialog');
  await page.getByTestId('invite').click();
  await dialog.getByTestId('own-words').waitFor();
  await dialog.getByTestId('original-name').getByText(name).waitFor();
  assert.equal(await dialog.evaluate((one) => one.scrollHeight - one.clientHeight), 0, 'the invite fits');
  await look(page, 'invite-link');
  await dialog.getByTestId('invite-nearby').press('Enter');
  // These members run without mDNS, so pairing is refused.
  await dialog.getByTestId('let-in-error').waitFor();
  await page.keyboard.press('Escape');
  await page.locator(`[data-member="${stage.member().memberId}"]`).getByTestId('member-words').waitFor();
  await close(opened);
});

test('the ring is a tab, and stops saying “Not compared yet” when the device returns', TIMEOUT, async () => {
  const opened = await stage.open('#/team');
  const { page } = opened;
  await page.locator('[data-testid=member][data-liveness=down]').waitFor();
  await page.getByTestId('team-ring').press('Enter');
  await page.locator('[data-testid=team-ring][aria-current=page]:focus').waitFor();
  await page.getByTestId('ring-drawing').waitFor();
  await look(page, 'team-ring');
  await page.getByTestId('ring-repair').click();
  await page.getByText('Not compared yet').waitFor();
  await stage.startAgain(2);
  await page.getByTestId('ring-last-repair').filter({ hasNotText: 'Not compared yet' }).waitFor(SLOW);
  await close(opened);
});

test('a newcomer is asked once while joining, and finds the question on Team', TIMEOUT, async () => {
  const inviter = await stage.open('#/team');
  await inviter.page.getByTestId('invite').click();
  const opened = await openWindow(stage.browser, await stage.start('laptop', ['--name', 'Laptop']));
  const { page } = opened;
  await page.getByTestId('welcome-join').check({ force: true });
  await page.getByTestId('invite-input').fill(await inviter.page.getByTestId('invite-link').inputValue());
  await page.getByTestId('welcome-submit').click();
  await page.getByTestId('newcomer').getByText('Are you already in this team on another device?').waitFor();
  assert.equal(await page.getByTestId('nav-keys').count(), 0);
  await page.getByRole('heading', { name: /^Joined Joinery \(formerly / }).waitFor();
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
  const invite = inviter.page.getByTestId('invite-dialog');
  await invite.getByText('Ben Ito joined').waitFor();
  assert.equal(await invite.locator('[data-testid$=words]').count(), 0);
  await look(inviter.page, 'invite-joined');
  await close(inviter);
  await close(opened);
});
