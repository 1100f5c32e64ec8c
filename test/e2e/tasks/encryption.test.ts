// @tier ci
// @needs browser
/** Whether a lost laptop or its backups are readable. The members probe the disk that the test runs on. */
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import type { BackupState, MemberInfo } from '../../../main/contract/index.ts';
import { PASSPHRASE, protectKey, setEncryption } from '../../cluster/harness/encryption-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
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

test('an encrypted computer asks about its backups, and offers to delete the plain ones', TIMEOUT, async () => {
  const member = stage.member();
  const dir = join(stage.dir, 'drive');
  const state = async (): Promise<BackupState> => (await member.ask('GET', '/v1/backups')).json();
  await member.ask('PUT', '/v1/backups', { body: JSON.stringify({ dir }) });
  const plainSet = dirname((await member.ask('POST', '/v1/backups/run')).json().last.file);
  await protectKey(member);
  await setEncryption(member, true);
  const opened = await stage.open('#/settings');
  const { page } = opened;
  const question = page.getByTestId('backup-question');

  await question.getByRole('button', { name: 'Keep unencrypted' }).waitFor();
  await screenshotThemes(page, 'backup-question');
  await question.getByRole('button', { name: 'Add passphrase…' }).click();
  await page.getByTestId('backup-passphrase').fill(PASSPHRASE);
  await page.getByTestId('backup-again').fill(PASSPHRASE);
  await page.getByTestId('backup-save').click();
  await question.getByRole('button', { name: 'Delete earlier backups…' }).waitFor(SLOW);
  await page.getByTestId('backup-form').waitFor({ state: 'detached' });
  await assertAccessible(page, 'the offer to delete plain backups');
  await question.getByRole('button', { name: 'Delete earlier backups…' }).click();
  await page.getByRole('dialog').getByText(plainSet).waitFor();
  await screenshotThemes(page, 'backup-delete-plain');
  await assertAccessible(page, 'deleting plain backups');
  assert.ok(existsSync(plainSet));
  await page.getByRole('button', { name: 'Delete permanently' }).click();
  await page.getByText('Unencrypted backups deleted.').waitFor();
  await question.waitFor({ state: 'detached' });
  assert.ok(!existsSync(plainSet));
  await page.getByText('1 backup in this folder').waitFor();

  await page.getByTestId('backup-off').click();
  await page.getByRole('button', { name: 'Set up backups…' }).click();
  await page.getByTestId('disk-folder').fill(dir);
  await page.getByTestId('backup-save').click();
  await page.getByText('Enter at least 8 characters.').waitFor();
  await page.getByTestId('backup-protect').uncheck();
  await page.getByTestId('backup-save').click();
  await page.getByTestId('backup-form').waitFor({ state: 'detached' });
  const declined = await state();
  assert.deepEqual([declined.dir, declined.encrypted, declined.needsChoice], [dir, false, undefined]);
  await close(opened);
});
