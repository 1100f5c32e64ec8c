// @tier ci
// @needs browser
/** Finding out whether a lost laptop is readable. The members probe the disk that the test runs on. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MemberInfo } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, assertUsable, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(2);
const LABELS = { on: 'Disk encrypted', off: 'Not encrypted', unknown: 'Encryption unknown' };

test("Status and Team show each disk's encryption, also after a removal", TIMEOUT, async () => {
  let members: MemberInfo[] = [];
  await soon(async () => {
    members = (await stage.member().ask('GET', '/v1/members')).json();
    assert.ok(members.every(({ encryption }) => encryption?.at));
  });
  const lost = members.find(({ self }) => !self)!;
  const { state } = lost.encryption!;
  await stage.member(1).stop();
  const opened = await stage.open('#/team');
  const { page } = opened;
  const advice = page.getByTestId('encryption-advice');

  await page.getByTestId('status-footer').click();
  await page.getByTestId('status-devices').getByRole('img', { name: LABELS[state] }).waitFor();
  await page.getByTestId('own-encryption').getByText(LABELS[state]).click();
  await screenshotThemes(page, 'encryption-status');
  await assertAccessible(page, 'the encryption in the status');
  await page.keyboard.press('Escape');
  await advice.waitFor({ state: 'detached' });

  const row = page.locator(`[data-member="${lost.memberId}"]`);
  await row.getByTestId('member-details').click();
  await row.getByTestId('disk-encryption').press('Enter');
  await advice.getByText(/Last reported on/).waitFor();
  assert.equal(await advice.getByRole('listitem').count(), state === 'on' ? 0 : 3);
  await assertUsable(page, 'the steps to encrypt a disk');
  await page.setViewportSize({ width: 390, height: 780 });
  await screenshotThemes(page, 'encryption-steps');
  await page.keyboard.press('Escape');

  await stage.member().ask('POST', `/v1/members/${lost.memberId}/remove`);
  await page.getByTestId('former-member').getByRole('button', { name: LABELS[state] }).click();
  await advice.getByText(/Last reported on/).waitFor();
  assert.equal(await advice.getByRole('listitem').count(), 0);
  await close(opened);
});
