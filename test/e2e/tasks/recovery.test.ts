// @tier ci
// @needs browser
/** Prints recovery words, loses the administrator's computer, and recovers the team as a reader. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { assertUsable, close } from '../harness/browser.ts';
import { ALONE, setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const stage = setStage(2);

async function assertForgotten(page: Page, words: readonly string[]): Promise<void> {
  const kept = [
    await page.context().storageState({ indexedDB: true }),
    await page.evaluate('[{ ...sessionStorage }, history.state, location.href, document.body.textContent]'),
  ];
  assert.doesNotMatch(JSON.stringify(kept), new RegExp(words.slice(0, 3).join('.{0,8}'), 'i'));
}

test('printed words make a reader the administrator', TIMEOUT, async () => {
  const anna = await stage.open('#/team');
  let { page } = anna;
  await page.getByTestId('set-up-access').click();
  await page.getByTestId('confirm-access').click();
  await page.getByRole('button', { name: 'Not now' }).click();
  await page.getByTestId('only-admin').waitFor();
  await screenshot(page, 'no-words');
  await page.getByTestId('create-words').click();
  await page.getByTestId('confirm-words').press('Enter');
  await page.getByTestId('has-words').waitFor();
  await page.getByTestId('print-words').press('Escape');
  await page.getByText('You won’t be able to see this key again').waitFor();
  const words = await page.getByTestId('recovery-words').getByRole('listitem').allTextContents();
  assert.equal(words.length, 12);
  await assertUsable(page, 'new recovery words');
  await screenshotThemes(page, 'words');
  await page.emulateMedia({ media: 'print' });
  assert.deepEqual(await page.locator('li:visible').allTextContents(), words);
  await page.getByText('Ringleaf recovery key for Orchard').waitFor();
  await screenshot(page, 'words-printed');
  await page.emulateMedia({ media: null });
  await page.setViewportSize({ width: 390, height: 760 });
  await screenshot(page, 'words-narrow');
  await page.getByTestId('words-done').click();
  await page.getByTestId('new-words-dialog').waitFor({ state: 'detached' });
  assert.equal(await page.getByTestId('only-admin').count(), 0);
  await assertForgotten(page, words);
  await close(anna);

  await stage
    .member()
    .ask('PUT', `/v1/members/${stage.member(1).memberId}/access`, {
      headers: { 'content-type': 'application/json' },
      body: '{"access":"reader"}',
    });
  const ben = await stage.open('#/team', stage.member(1));
  ({ page } = ben);
  await page.getByTestId('ask-admin').filter({ hasText: 'read-only access' }).waitFor();
  await stage.member().kill();
  await page.getByTestId('enter-words').click();
  const field = page.getByLabel('All 12 words');
  await field.fill(words.with(4, 'mispelt').join(' '));
  await page.getByTestId('use-words').click();
  await page.getByText('Word 5 isn’t valid.').waitFor();
  await assertUsable(page, 'entering recovery words');
  await screenshot(page, 'enter-words');
  await field.fill(words.map((word, index) => `${index + 1}. ${word.toUpperCase()}`).join('\n'));
  await page.getByTestId('use-words').click();
  await page.getByTestId('enter-words-dialog').waitFor({ state: 'detached' });
  await assertForgotten(page, words);
  await page.reload();
  await page.getByTestId('remove-member').click();
  await page.getByTestId('revokes-words').waitFor();
  await screenshot(page, 'revokes-words');
  // Anna's device is the last owner, unless it died before Ben's had handed over its partitions.
  const consent = page.getByLabel('Remove even if data is lost');
  const remove = page.getByRole('dialog').getByRole('button', { name: /^Remove/, disabled: false });
  await consent.or(remove).waitFor();
  if (await consent.isVisible()) await consent.check();
  await remove.click();
  await page.getByRole('button', { name: 'Create recovery key…' }).waitFor();
  await page.getByTestId('invite').click();
  await page.getByTestId('create-invite').click();
  await page.getByTestId('invite-link').waitFor();
  await assertForgotten(page, words);
  await close(ben);
});

// @tier full
test('switching access on in an invitation offers the words too', TIMEOUT, async () => {
  const opened = await stage.open('#/team', await stage.start('alone', ALONE));
  const { page } = opened;
  await page.getByTestId('invite').click();
  await page.getByTestId('access-choice').selectOption('reader');
  await page.getByTestId('confirm-access').click();
  await page.getByTestId('offer-words').click();
  await screenshot(page, 'words-in-invitation');
  await page.getByTestId('confirm-words').click();
  await page.getByTestId('words-done').click();
  await page.getByTestId('offer-words').waitFor({ state: 'detached' });
  await page.getByTestId('create-invite').click();
  await page.getByTestId('invite-link').waitFor();
  await close(opened);
});
