// @tier ci
// @needs browser
/** Tests Team, Invite, joining, removal and uploads in a team of three, with one device offline. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { InviteInfo } from '../../../main/contract/index.ts';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { assertAccessible, assertReachable, assertUsable, close, goTo, openWindow } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const stage = setStage(3, async () => {
  const ask = stage.member().ask;
  assert.equal((await ask('PUT', '/v1/buckets/Plans/keys/Roof.md', { body: 'Slate' })).status, 200);
  // Once a fourth device has joined, a device may drop its copy of a key in Plans. It keeps those in Shed.
  assert.equal((await ask('PUT', '/v1/buckets/Shed', { body: '{"n":"all","w":2}' })).status, 200);
  await writeToAll(stage.member(), '/v1/buckets/Shed/keys/Roof.md', { body: 'Slate' });
  await soon(async () => assert.equal((await ask('PUT', '/v1/access', { body: '{"enabled":true}' })).status, 200));
  await stage.member(2).kill();
});

async function look(page: Page, name: string, assertion = assertUsable): Promise<void> {
  await screenshotThemes(page, name);
  await assertion(page, name);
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
  await look(page, 'file-added', assertReachable);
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
  await look(page, 'team-folded', assertReachable);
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

test('Invite creates a link by a button, shows it once, and lists it with Revoke', TIMEOUT, async () => {
  const opened = await stage.open('#/team');
  const { page } = opened;
  const dialog = page.getByTestId('invite-dialog');
  const [link, unused] = [dialog.getByTestId('invite-link'), dialog.getByTestId('invitation')];
  const focusedCreate = dialog.locator('[data-testid=create-invite]:focus');
  const assertUnused = (expected: readonly string[]) =>
    soon(async () => {
      const invites: readonly InviteInfo[] = (await stage.member().ask('GET', '/v1/invites')).json();
      assert.deepEqual(invites.flatMap(({ used, access }) => (used === null ? [access] : [])).sort(), expected);
    });
  const reopen = async (): Promise<void> => {
    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });
    await page.getByTestId('invite').click();
    await dialog.getByTestId('invite-nearby').waitFor();
  };
  const create = async (): Promise<string> => {
    await dialog.getByTestId('create-invite').press('Enter');
    await dialog.locator('[data-testid=copy-invite]:focus').waitFor();
    return link.inputValue();
  };
  await page.getByTestId('invite').click();
  await dialog.getByTestId('invite-nearby').waitFor();
  await reopen();
  await assertUnused([]);
  await focusedCreate.waitFor();

  const first = await create();
  await reopen();
  await unused.waitFor();
  assert.equal(await link.count(), 0);
  await look(page, 'invite-unused', assertReachable);
  const second = await create();
  await assertUnused(['editor', 'editor']);
  await dialog.getByTestId('access-choice').selectOption('reader');
  await link.waitFor({ state: 'detached' });
  assert.equal(new Set([first, second, await create()]).size, 3);
  await assertUnused(['editor', 'reader']);

  await dialog.getByTestId('revoke-invite').click();
  await focusedCreate.waitFor();
  await assertUnused(['editor']);
  await unused.getByRole('button', { name: 'Revoke' }).click();
  await focusedCreate.waitFor();
  await assertUnused([]);
  assert.equal(await unused.count(), 0);
  await close(opened);
});

test('Invite holds the nearby way, and the words stay in sight while a link is open', TIMEOUT, async () => {
  const { name } = (await stage.member().ask('PUT', '/v1/team/title', { body: '{"title":"Joinery"}' })).json();
  const opened = await stage.open('#/team');
  const { page } = opened;
  const dialog = page.getByTestId('invite-dialog');
  await page.getByTestId('invite').click();
  await page.getByTestId('create-invite').click();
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

// @tier full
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
  await inviter.page.getByTestId('create-invite').click();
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
  await look(page, 'team-newcomer', assertReachable);
  await page.getByTestId('choose-person').click();
  await page.getByRole('radio', { name: /Ben Ito/ }).check();
  await page.getByRole('button', { name: 'Save' }).click();
  await page.locator('[data-person="Ben Ito"]').getByTestId('member').nth(1).waitFor();
  await page.getByTestId('who-dialog').waitFor({ state: 'detached' });
  const invite = inviter.page.getByTestId('invite-dialog');
  await invite.getByText('Ben Ito joined').waitFor();
  assert.equal(await invite.locator('[data-testid$=words]').count(), 0);
  await look(inviter.page, 'invite-joined', assertReachable);
  await close(inviter);
  await close(opened);
});

test('a removed device is told who removed it, and offers no editing', TIMEOUT, async () => {
  const ben = stage.member(1);
  const opened = await stage.open('#/keys/Shed/Roof.md', ben);
  const { page } = opened;
  const editable = page.getByRole('main').locator('[contenteditable=true], textarea:not([readonly])');
  await editable.first().waitFor();
  await page.getByTestId('nav-new').waitFor();
  const removal = await stage.member().ask('POST', `/v1/members/${ben.memberId}/remove`, { body: '{"force":true}' });
  assert.equal(removal.status, 200);
  for (const isReloaded of [false, true]) {
    if (isReloaded) await page.reload();
    await page.getByTestId('warning').filter({ hasText: 'removed from the team by Anna Berg' }).waitFor();
    await page.getByTestId('editor-text').getByText('Slate').waitFor();
    await soon(async () => assert.equal(await editable.count(), 0));
    for (const testid of ['nav-new', 'reader-banner']) assert.equal(await page.getByTestId(testid).count(), 0, testid);
  }
  await screenshot(page, 'removed-device');
  await assertAccessible(page, 'a removed device');
  await goTo(page, '#/team');
  await page.getByTestId('rejoin').click();
  await page.getByTestId('invite-input').waitFor();
  await close(opened);
});
