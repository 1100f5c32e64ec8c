// @tier full: screens beyond daily work
// @needs browser
/** Switches access on in the window, invites a reader, changes access, and handles kept changes and phones. */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { pathOf, writeInTurn } from '../harness/apart.ts';
import { assertAccessible, assertUsable, close, newContext } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const stage = setStage(2);

test('inviting a reader switches access on, and only administrators manage the team', TIMEOUT, async () => {
  const [anna, ben] = [await stage.open('#/team'), await stage.open('#/team', stage.member(1))];
  const { page } = anna;
  await ben.page.getByTestId('set-up-access').click();
  await assertUsable(ben.page, 'switching access on');
  await page.getByTestId('invite').click();
  await page.getByTestId('create-invite').click();
  const first = await page.getByTestId('invite-link').inputValue();
  await page.getByTestId('access-choice').selectOption('reader');
  await page.getByTestId('invite-link').waitFor({ state: 'detached' });
  await assertUsable(page, 'inviting a reader');
  await page.getByTestId('confirm-access').click();
  await page.getByTestId('create-invite').click();
  assert.notEqual(await page.getByTestId('invite-link').inputValue(), first);
  const invites: { access: string; used: object | null }[] = (await stage.member().ask('GET', '/v1/invites')).json();
  assert.deepEqual(
    invites.filter(({ used }) => used === null).map(({ access }) => access),
    ['reader'],
  );
  await page.keyboard.press('Escape');

  await ben.page.getByText('To invite or remove a device, ask Anna Berg.').waitFor();
  for (const testid of ['access-dialog', 'invite', 'open-invitations', 'let-in', 'remove-member'])
    assert.equal(await ben.page.getByTestId(testid).count(), 0, testid);

  await page.getByTestId('only-admin').waitFor();
  await page.getByRole('button', { name: /Editor\. Change/ }).click();
  await assertAccessible(page, 'the menu of access');
  await page.getByTestId('grant-admin').click();
  await page.getByTestId('only-admin').waitFor({ state: 'detached' });
  await assertUsable(page, 'a team with access on');
  await ben.page.getByRole('button', { name: /^Ben Ito.*Change/ }).click();
  await ben.page.getByTestId('grant-editor').click();
  await ben.page.getByTestId('confirm-grant').click();
  await page.getByTestId('only-admin').waitFor();
  await close(anna);
  await close(ben);
});

test('a read-only phone offers editing once it is allowed to write', TIMEOUT, async () => {
  await writeInTurn(stage.members, {
    bucket: 'Notes',
    key: 'Saw',
    contentType: 'text/markdown',
    versions: ['Goggles'],
  });
  const desk = await stage.open('#/team');
  await desk.page.getByTestId('use-phone').click();
  await desk.page.getByTestId('phone-read-only').check();
  await screenshot(desk.page, 'phone-read-only');
  await desk.page.getByTestId('show-phone-code').click();
  const context = await newContext(stage.browser);
  const phone = await context.newPage();
  await phone.setViewportSize({ width: 390, height: 760 });
  await phone.goto(await desk.page.getByTestId('phone-address').inputValue());
  await phone.getByText('This phone has read-only access.').waitFor();
  await phone.getByTestId('key-row').waitFor();
  assert.equal(await phone.getByTestId('new-key').count(), 0);
  await screenshot(phone, 'read-only-phone');
  await desk.page.keyboard.press('Escape');
  await desk.page.getByTestId('set-phone-read-only').click();
  await phone.getByTestId('new-key').waitFor();
  await context.close();
  await close(desk);
});

test('a device that wrote before it heard of its demotion offers those changes as a file', TIMEOUT, async () => {
  const { memberId } = (await stage.member(1).ask('GET', '/v1/status')).json();
  await stage.member().kill();
  await soon(async () => {
    const answer = await stage.member(1).ask('PUT', `${pathOf('Notes', 'Apart')}?w=1`, { body: 'Written apart' });
    assert.ok(answer.status < 300, String(answer.status));
  }, SLOW);
  await stage.member(1).kill();
  await stage.startAgain(0);
  const anna = await stage.open('#/team');
  await anna.page.getByRole('button', { name: /Editor\. Change/ }).click();
  await anna.page.getByTestId('grant-reader').click();
  await anna.page.getByTestId('handing-over').waitFor();
  await screenshot(anna.page, 'handing-over');
  await anna.page.getByTestId('dont-wait').click();
  await anna.page.getByTestId('confirm-grant').click();
  await anna.page.locator(`[data-member="${memberId}"] [data-testid=handing-over]`).waitFor({ state: 'detached' });
  await close(anna);

  await stage.startAgain(1);
  const ben = await stage.open('#/team', stage.member(1));
  const { page } = ben;
  await page.getByTestId('team-actions').click();
  await page.getByTestId('leave-team').click();
  await page.getByTestId('leave-kept').waitFor(SLOW);
  await screenshot(page, 'leave-kept');
  await page.keyboard.press('Escape');
  await page.getByTestId('show-kept').click();
  await page.getByTestId('kept-change').filter({ hasText: 'Apart' }).waitFor();
  const download = page.waitForEvent('download');
  await page.getByTestId('save-kept').click();
  assert.match(await readFile(await (await download).path(), 'utf8'), /Written apart/);
  await screenshotThemes(page, 'kept');
  await assertUsable(page, 'kept changes');
  await page.getByTestId('discard-kept').click();
  await page.getByTestId('confirm-discard-kept').click();
  await page.getByTestId('kept-banner').waitFor({ state: 'detached' });
  await close(ben);
});
