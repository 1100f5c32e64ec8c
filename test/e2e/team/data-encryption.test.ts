// @tier full
// @needs browser
/** Switching the encryption of a data folder on and off in Settings. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { ClientFrame, ServerFrame } from '../../../main/contract/index.ts';
import { protectKey, setEncryption } from '../../cluster/harness/encryption-steps.ts';
import { ask, socketOf, type AskOptions } from '../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, assertUsable, close, goTo, teamMenu } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes, writeNote } from '../harness/story.ts';

const stage = setStage(2);
const PASSPHRASE = 'a long passphrase';
const FAILURE = { code: 'STORE_READ_ONLY', message: 'The disk is full.' };

async function inspect(page: Page, name: string, check = assertUsable): Promise<void> {
  await check(page, name);
  await screenshotThemes(page, `encrypt-${name}`);
  const size = page.viewportSize()!;
  await page.setViewportSize({ width: 390, height: 780 });
  await screenshot(page, `encrypt-${name}-narrow`);
  await page.setViewportSize(size);
}

/** A small folder converts too quickly to watch. For this page, the next conversion lasts until the result is called. */
async function prolongConversion(page: Page, error?: typeof FAILURE): Promise<() => void> {
  let phase: 'before' | 'during' | 'after' = 'before';
  const converting = { to: 'encrypted', percent: 40 };
  await page.routeWebSocket(/./, (socket) => {
    const member = socket.connectToServer();
    const calls = new Map<number, string>();
    socket.onMessage((text) => {
      const frame = JSON.parse(String(text)) as ClientFrame;
      if (!('call' in frame)) return member.send(text);
      calls.set(frame.id, frame.call);
      if (phase !== 'during' || ['status', 'teams', 'dataEncryption'].includes(frame.call)) return member.send(text);
      socket.send(JSON.stringify({ id: frame.id, error: { code: 'CONVERTING', message: '' } }));
    });
    member.onMessage((text) => {
      const frame = JSON.parse(String(text)) as ServerFrame;
      if (phase === 'before' && 'event' in frame && frame.event.type === 'dataEncryption') phase = 'during';
      if (phase === 'before' || !('result' in frame)) return socket.send(text);
      const call = calls.get(frame.id);
      if (call === 'status' && phase === 'during') Object.assign(frame.result ?? {}, { converting });
      if (call === 'dataEncryption' && error) Object.assign(frame.result ?? {}, { error, enabled: false });
      socket.send(JSON.stringify(frame));
    });
  });
  await page.reload();
  await page.getByTestId('nav-keys').waitFor();
  return () => void (phase = 'after');
}

async function recoverFurtherTeam(): Promise<void> {
  const { id, dataDir } = (await stage.member(1).ask('POST', '/v1/teams', { body: '{"name":"Owners"}' })).json();
  const owners = {
    ask: (method: string, path: string, options?: AskOptions) => ask(socketOf(dataDir), method, path, options),
  };
  await protectKey(owners);
  const { words } = (await owners.ask('PUT', '/v1/data-encryption', { body: '{"enabled":true}' })).json();
  await setEncryption(owners, true);
  await stage.member(1).stop();
  const opened = await stage.open('', await stage.startAgain(1));
  const { page } = opened;
  await page.goto(`${stage.member(1).url}/?team=${id}`);
  await page.getByText('Lost your passphrase and unlock words?').click();
  await inspect(page, 'locked');
  await page.getByRole('button', { name: 'Use unlock words…' }).press('Enter');
  await page.getByLabel('Unlock words (12 words, in order)').fill(words);
  await page.getByLabel('New passphrase').fill(PASSPHRASE);
  await page.getByLabel('Confirm passphrase').fill(PASSPHRASE);
  await inspect(page, 'recover');
  await page.getByLabel('Confirm passphrase').press('Enter');
  await page.getByTestId('nav-keys').waitFor();
  await teamMenu(page, 'nav-team');
  await page.getByTestId('member-details').first().click();
  await page.getByRole('button', { name: 'Data encrypted' }).waitFor();
  await close(opened);
}

test('a person switches encryption on and off, a teammate sees it, and words open a locked team', TIMEOUT, async () => {
  const writing = await stage.open();
  const endConversion = await prolongConversion(writing.page);
  await writeNote(writing.page);
  const failing = await stage.open('#/settings');
  const failConversion = await prolongConversion(failing.page, FAILURE);
  const teammate = await stage.open('#/team', stage.member(1));
  const { memberId } = (await stage.member().ask('GET', '/v1/status')).json();
  const report = teammate.page.locator(`[data-member="${memberId}"]`).getByRole('button', { name: 'Data encrypted' });
  const settings = await stage.open('#/settings');
  const { page } = settings;
  const toggle = (checked: boolean) => page.getByRole('switch', { name: /^Encrypt/, checked, disabled: false });
  const dialog = page.getByRole('dialog');

  await toggle(false).press('Space');
  await dialog.getByText('Backups without a passphrase').waitFor();
  await inspect(page, 'about');
  await dialog.getByRole('button', { name: 'Next', disabled: false }).press('Enter');
  await dialog.getByTestId('key-passphrase').fill(PASSPHRASE);
  await dialog.getByTestId('key-again').fill(PASSPHRASE);
  await inspect(page, 'passphrase');
  await dialog.getByTestId('key-again').press('Enter');

  await dialog.getByTestId('unlock-words').waitFor();
  const words = await dialog.getByRole('listitem').allInnerTexts();
  await inspect(page, 'words');
  await page.emulateMedia({ media: 'print' });
  assert.match(await page.locator('[data-print-sheet]').innerText(), /Unlock words.*Front desk[^]*Orchard/);
  await screenshot(page, 'encrypt-sheet');
  await page.emulateMedia({ media: null });
  await dialog.getByRole('button', { name: 'Next' }).press('Enter');
  const encrypt = dialog.getByRole('button', { name: 'Encrypt' });
  await dialog.getByRole('textbox').fill(words.toReversed().join(' '));
  await encrypt.press('Enter');
  await dialog.getByRole('alert').waitFor();
  await inspect(page, 'confirm');
  await dialog.getByRole('textbox').fill(words.join('\n'));
  await encrypt.press('Enter');

  const progress = writing.page.getByTestId('converting');
  await progress.waitFor();
  await writing.page.getByTestId('editor-text').click();
  await writing.page.keyboard.type(' Typed meanwhile.');
  await inspect(writing.page, 'progress', assertAccessible);
  await toggle(true).waitFor();
  assert.deepEqual(
    await writing.page.locator('[role=alert], [data-sonner-toast][data-type=error]').allInnerTexts(),
    [],
  );
  await failing.page.reload();
  await failing.page.getByTestId('converting').waitFor();
  failConversion();
  for (const place of ['conversion-failed', 'settings-encryption'])
    await failing.page.getByTestId(place).getByText(FAILURE.message).waitFor();
  await inspect(failing.page, 'failed', assertAccessible);
  await close(failing);
  endConversion();
  await progress.waitFor({ state: 'detached' });
  await writing.page.getByTestId('editor-text').getByText('Typed meanwhile.').waitFor();
  await soon(async () => {
    assert.match((await stage.member(1).ask('GET', '/v1/buckets/notes/keys/welcome.md')).text, /Typed meanwhile\./);
  });

  await inspect(page, 'on', assertAccessible);
  await teammate.page.locator(`[data-member="${memberId}"]`).getByTestId('member-details').click();
  await report.click();
  await inspect(teammate.page, 'team');
  await teammate.page.keyboard.press('Escape');
  await goTo(page, '#/advanced');
  await page.getByRole('radio', { name: /Turn off encryption/, disabled: true }).waitFor({ state: 'attached' });

  await goTo(page, '#/settings');
  await toggle(true).press('Space');
  await dialog.getByRole('button', { name: 'Turn off' }).click();
  await toggle(false).waitFor();
  await report.waitFor({ state: 'detached' });
  for (const opened of [writing, teammate, settings]) await close(opened);

  await recoverFurtherTeam();
});
