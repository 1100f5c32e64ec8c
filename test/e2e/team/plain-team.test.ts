// @tier ci
// @needs browser
/** The further teams of an encrypted computer. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TeamList } from '../../../main/contract/index.ts';
import { PASSPHRASE, protectKey, setEncryption } from '../../cluster/harness/encryption-steps.ts';
import type { Asked } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, goTo } from '../harness/browser.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot } from '../harness/story.ts';

const stage = setStage(0);

async function teamsOf(member: Asked): Promise<readonly string[]> {
  const { teams }: TeamList = (await member.ask('GET', '/v1/teams')).json();
  return teams.map(({ name, hasEncryptedData }) => `${name} ${hasEncryptedData ? 'encrypted' : 'plain'}`);
}

test('a further team stays plain only if somebody declines, and a copy into it warns', TIMEOUT, async () => {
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
  const dialog = page.getByTestId('encrypt-dialog');
  await dialog.getByText('“Only me”').waitFor();
  await screenshot(page, 'encrypt-further-team');
  await assertAccessible(page, 'encrypting a further team');
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await dialog.waitFor({ state: 'detached' });
  assert.deepEqual(await teamsOf(office), ['Office encrypted', 'null plain']);
  await page.getByTestId('welcome-submit').click();
  await dialog.getByRole('button', { name: 'Don’t encrypt' }).click();
  await page.getByTestId('nav-keys').waitFor();
  assert.deepEqual(await teamsOf(office), ['Office encrypted', 'Only me plain']);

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

test('a further team is encrypted before it is joined, and an existing one gets an offer', TIMEOUT, async () => {
  const desk = await stage.start('desk', ['--create-team', 'Office', '--partitions', '8']);
  const club = await stage.start('club', ['--create-team', 'Club', '--partitions', '8']);
  const { id } = (await desk.ask('POST', '/v1/teams', { body: '{"name":"Older"}' })).json();
  await protectKey(desk);
  await setEncryption(desk, true);
  const { invite } = (await club.ask('POST', '/v1/invites')).json() as { invite: string };
  const window = await stage.open(`#/welcome?invite=${invite.slice('ringleaf://join/'.length)}`, desk);
  const { page } = window;
  await page.getByTestId('join-link-further').click();
  await page.getByTestId('join-link-submit').click();
  const dialog = page.getByTestId('encrypt-dialog');
  await dialog.getByText('“Club”').waitFor();
  await dialog.getByRole('button', { name: 'Next' }).click();
  await page.getByTestId('key-passphrase').fill(PASSPHRASE);
  await page.getByTestId('key-again').fill(PASSPHRASE);
  await page.keyboard.press('Enter');
  await dialog.getByTestId('unlock-words').waitFor();
  const words = await dialog.getByTestId('unlock-words').getByRole('listitem').allInnerTexts();
  await dialog.getByRole('button', { name: 'Next' }).click();
  await dialog.getByRole('textbox').fill(words.join(' '));
  await dialog.getByRole('button', { name: 'Encrypt', exact: true }).click();
  await page.getByTestId('team-switcher').filter({ hasText: 'Club' }).waitFor(SLOW);
  assert.deepEqual(await teamsOf(desk), ['Office encrypted', 'Older plain', 'Club encrypted']);

  await page.goto(`${desk.url}/?team=${id}`);
  const offer = page.getByTestId('encryption-offer');
  await offer.getByRole('button', { name: 'Encrypt…' }).click();
  await dialog.getByText('“Older”').waitFor();
  await page.keyboard.press('Escape');
  await offer.getByRole('button', { name: 'Dismiss' }).click();
  await offer.waitFor({ state: 'detached' });
  await close(window);
});
