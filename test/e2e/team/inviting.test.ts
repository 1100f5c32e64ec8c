// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser
/** Tests inviting and joining: links, codes, QR pictures, the six words, and withdrawing an invitation. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { until } from '../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, goTo, openWindow, type OpenWindow } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage, TEAM_NAME } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(1);

const founder = (): RunningMember => stage.member();

async function stranger(name: string): Promise<{ readonly member: RunningMember; readonly opened: OpenWindow }> {
  const member = await stage.start(name);
  const opened = await openWindow(stage.browser, member);
  await opened.page.getByTestId('welcome').waitFor();
  return { member, opened };
}

async function openTeam(): Promise<OpenWindow> {
  const opened = await stage.openByKey('t');
  await opened.page.getByTestId('member').first().waitFor();
  return opened;
}

const wordsIn = async (page: Page, testid: string): Promise<readonly string[]> =>
  page.getByTestId(testid).first().locator('li').allInnerTexts();

test('a teammate joins by QR picture after comparing the six words', TIMEOUT, async () => {
  const team = await openTeam();
  await team.page.keyboard.press('i');
  await team.page.locator('[data-testid=create-invite]:focus').press('Enter');
  const code = team.page.getByTestId('qr-code');
  await code.waitFor();
  await soon(async () => assert.equal((await wordsIn(team.page, 'own-words')).length, 6));
  const ownWords = await wordsIn(team.page, 'own-words');
  await screenshotThemes(team.page, 'invite');
  await assertAccessible(team.page, 'invite');
  await team.page.emulateMedia({ colorScheme: 'dark' });
  const picture = await code.screenshot();

  const { opened } = await stranger('ben');
  const { page } = opened;
  await page.getByTestId('welcome-join').check({ force: true });
  await page
    .getByTestId('invite-picture-file')
    .setInputFiles({ name: 'code.png', mimeType: 'image/png', buffer: picture });
  await page.getByTestId('invite-saying').waitFor();
  await soon(async () =>
    assert.equal(
      await page.getByTestId('invite-input').inputValue(),
      await team.page.getByTestId('invite-link').inputValue(),
    ),
  );
  await soon(async () => assert.equal(await page.getByTestId('invite-team').innerText(), TEAM_NAME));
  await soon(async () => assert.deepEqual(await wordsIn(page, 'invite-words'), ownWords));
  const submit = await page.getByTestId('welcome-submit').boundingBox();
  const viewport = page.viewportSize();
  assert.ok(
    submit !== null && viewport !== null && submit.y + submit.height <= viewport.height,
    'the submit button must be within the viewport',
  );
  await screenshotThemes(page, 'welcome-join');
  await assertAccessible(page, 'welcome with an invitation');
  await page.getByTestId('welcome-submit').click();
  await page.getByTestId('newcomer-done').click();
  await page.getByTestId('nav-keys').waitFor();
  await team.page.getByTestId('invite-used').filter({ hasText: 'ben' }).waitFor();
  assert.equal(await team.page.getByTestId('own-words').count(), 0);
  await screenshotThemes(team.page, 'invite-used');
  await assertAccessible(team.page, 'invite that was used');
  await close(opened);
  await close(team);
});

test('wrapped codes and QR pictures work; invalid ones are explained', TIMEOUT, async () => {
  const { opened } = await stranger('cleo');
  const { page } = opened;
  const { invite } = (await founder().ask('POST', '/v1/invites', { body: '{"expiresInS":2}' })).json() as {
    invite: string;
  };
  await page.getByTestId('welcome-join').check({ force: true });
  const input = page.getByTestId('invite-input');
  await input.fill('hello');
  await page.getByText('This is not a Ringleaf invite.').waitFor();
  await assertAccessible(page, 'welcome with an invalid invite');
  const code = invite.slice('ringleaf://join/'.length);
  await input.fill(`${code.slice(0, 40)}  ${code.slice(40)}`);
  await page.getByTestId('invite-saying').waitFor();
  await page.getByTestId('invite-over').waitFor();
  await assertAccessible(page, 'welcome with an expired invite');
  await page.getByTestId('welcome-submit').click();
  await page.getByText(/may have expired, been revoked or already been used/).waitFor();
  await paste(page, 'image/png', pngOfSize(60_000, 60_000));
  await page.getByTestId('invite-picture-error').filter({ hasText: 'image is too large' }).waitFor();
  await paste(page, 'image/png', Buffer.from('not a picture'));
  await page.getByTestId('invite-picture-error').filter({ hasText: 'Choose a PNG or JPEG image' }).waitFor();
  await paste(page, 'image/png', pngOfSize(10, 10));
  await page.getByTestId('invite-picture-error').filter({ hasText: 'damaged' }).waitFor();
  await paste(page, 'image/png', await page.getByTestId('welcome').screenshot());
  await page.getByTestId('invite-picture-error').filter({ hasText: 'No QR code' }).waitFor();
  assert.equal((await input.inputValue()).length, code.length + 2, 'the input must be preserved');
  await close(opened);
});

test('an invite link shows its details before joining', TIMEOUT, async () => {
  const { opened, member } = await stranger('dan');
  const { page } = opened;
  const { invite } = (await founder().ask('POST', '/v1/invites')).json() as { invite: string };
  const code = invite.slice('ringleaf://join/'.length);
  await goTo(page, `#/welcome?invite=${code}`);
  const dialog = page.getByTestId('join-link-dialog');
  await dialog.getByTestId('invite-saying').waitFor();
  const self = (await founder().ask('GET', '/v1/members')).json().find((one: { self: boolean }) => one.self) as {
    words: string[];
  };
  await soon(async () => assert.deepEqual(await wordsIn(page, 'invite-words'), self.words));
  await screenshotThemes(page, 'join-link');
  await assertAccessible(page, 'a link that was followed');
  await page.getByTestId('join-link-submit').click();
  await page.getByTestId('newcomer-done').click();
  await page.getByTestId('nav-keys').waitFor();
  await soon(async () => assert.equal((await member.ask('GET', '/v1/status')).json().team?.name, TEAM_NAME));
  await goTo(page, `#/welcome?invite=${code}`);
  await dialog.filter({ hasText: 'already in this team' }).waitFor();
  await close(opened);
});

test('the Team screen shows words and founder, and withdraws invitations', TIMEOUT, async () => {
  await until('all names are known', async () =>
    (await founder().ask('GET', '/v1/invites'))
      .json()
      .every((one: { used: { byName: string } | null }) => one.used?.byName !== ''),
  );
  const { invite } = (await founder().ask('POST', '/v1/invites')).json() as { invite: string };
  const team = await openTeam();
  const { page } = team;
  await page.getByTestId('member').nth(2).waitFor();
  const known = (await founder().ask('GET', '/v1/members')).json() as {
    memberId: string;
    words: string[];
    role: string;
  }[];
  for (const { memberId, words, role } of known) {
    const row = page.locator(`[data-testid=member][data-member="${memberId}"]`);
    // An open invitation unfolds this device's words.
    if (memberId !== founder().memberId) await row.getByTestId('member-details').click();
    await soon(async () =>
      assert.match(await row.getByTestId('member-words').innerText(), new RegExp(words.join(' '))),
    );
    await soon(async () => assert.equal(await row.getByText('Founder').count(), role === 'founder' ? 1 : 0));
  }
  assert.deepEqual(known.map(({ role }) => role).sort(), ['founder', 'member', 'member']);
  await page
    .getByTestId('invitations-open')
    .filter({ hasText: /^\s*1\s*$/ })
    .waitFor();
  await assertAccessible(page, 'team with words');
  await page.keyboard.press('a');
  await page.locator('[data-testid=invitation][data-state=used]').filter({ hasText: 'Used by ben' }).waitFor();
  await soon(async () => assert.equal(await page.locator('[data-testid=invitation][data-state=open]').count(), 1));
  await screenshotThemes(page, 'invitations');
  await assertAccessible(page, 'invitations');
  await page.getByTestId('withdraw-invite').focus();
  await page.keyboard.press('Enter');
  await page.locator('[data-testid=invitation][data-state=open]').waitFor({ state: 'detached' });
  await assert.rejects(stage.start('eve', ['--join', invite]), /exited with 1 /);
  await page.keyboard.press('Escape');
  await page.getByTestId('invitations').waitFor({ state: 'hidden' });
  await page.getByTestId('invitations-open').waitFor({ state: 'detached' });
  await close(team);
});

/** A PNG header that claims the given size, without image data. */
function pngOfSize(width: number, height: number): Buffer {
  const head = Buffer.from('89504e470d0a1a0a0000000d494844520000000000000000080600000000000000', 'hex');
  head.writeUInt32BE(width, 16);
  head.writeUInt32BE(height, 20);
  return head;
}

async function paste(page: Page, type: string, bytes: Buffer): Promise<void> {
  await page.evaluate(
    ([mime, base64]) => {
      const data = new DataTransfer();
      const content = Uint8Array.from(atob(base64 ?? ''), (letter) => letter.charCodeAt(0));
      data.items.add(new File([content], 'pasted', { type: mime ?? '' }));
      window.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true }));
    },
    [type, bytes.toString('base64')],
  );
}
