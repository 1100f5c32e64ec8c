// @tier ci
// @needs browser
/** A plain team on a computer that encrypts another. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { protectKey, setEncryption } from '../../cluster/harness/encryption-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { close, goTo } from '../harness/browser.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot } from '../harness/story.ts';

const stage = setStage(0);

test('the window offers to encrypt a new team, and warns of a copy into it and of a leak', TIMEOUT, async () => {
  const office = await stage.start('office', ['--create-team', 'Office', '--partitions', '8']);
  await office.ask('PUT', '/v1/buckets/notes/keys/Plan.md', {
    headers: { 'content-type': 'text/markdown' },
    body: 'A',
  });
  await protectKey(office);
  await setEncryption(office, true);
  const window = await stage.open('#/advanced', office);
  const { page } = window;
  await page.getByTestId('settings-key').getByText('turn encryption off and on again').waitFor();

  await page.getByTestId('team-switcher').click();
  await page.getByRole('menuitem', { name: 'Only me' }).click();
  const offer = page.getByTestId('encryption-offer');
  await offer.getByRole('button', { name: 'Encrypt…' }).click();
  await page.getByTestId('encrypt-dialog').getByText('“Only me”').waitFor();
  await page.keyboard.press('Escape');
  await page.getByTestId('encrypt-dialog').waitFor({ state: 'detached' });
  await screenshot(page, 'encryption-offer');
  await offer.getByRole('button', { name: 'Dismiss' }).click();
  await offer.waitFor({ state: 'detached' });

  await page.getByTestId('team-switcher').click();
  await page.getByRole('menuitem', { name: 'Office' }).click();
  await page.getByTestId('team-switcher').filter({ hasText: 'Office' }).waitFor();
  await goTo(page, '#/keys/notes/Plan.md');
  await page.getByTestId('editor-menu').click();
  await page.getByTestId('move-key').click();
  await page.getByTestId('rename-bucket').selectOption({ label: 'Only me' });
  await page.getByTestId('confirm-rename').click();
  await page.getByTestId('team-copy-keep').click();
  await page.getByTestId('team-copy-next').click();
  assert.match(await page.getByTestId('team-copy-plain').innerText(), /“Only me” isn’t encrypted/);
  await close(window);
});

test('the window offers to encrypt a further team after joining it', TIMEOUT, async () => {
  const desk = await stage.start('desk', ['--create-team', 'Office', '--partitions', '8']);
  const club = await stage.start('club', ['--create-team', 'Club', '--partitions', '8']);
  await protectKey(desk);
  await setEncryption(desk, true);
  const { invite } = (await club.ask('POST', '/v1/invites')).json() as { invite: string };
  const window = await stage.open(`#/welcome?invite=${invite.slice('ringleaf://join/'.length)}`, desk);
  const { page } = window;
  await page.getByTestId('join-link-further').click();
  await page.getByTestId('team-switcher').filter({ hasText: 'Club' }).waitFor();
  await page.getByTestId('encryption-offer').waitFor();
  // The page of the first sync closes by itself, and would take an open dialog with it.
  assert.equal(await page.getByTestId('nav-keys').count(), 1);
  await screenshot(page, 'encryption-offer-joined');
  await page.getByTestId('encryption-offer').getByRole('button', { name: 'Encrypt…' }).click();
  await page.getByTestId('encrypt-dialog').getByText('“Club”').waitFor();
  await close(window);
});
