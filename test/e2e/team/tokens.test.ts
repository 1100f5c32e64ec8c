// @tier ci
// @needs browser
/** Tests the tokens in Settings, and the configuration that it copies for an assistant. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { writeInTurn } from '../harness/apart.ts';
import { assertAccessible, close, goTo, openWindow } from '../harness/browser.ts';
import { outOfReach } from '../harness/fits.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';
import { describeToken, startAssistant } from '../harness/tokens.ts';

const FOLDER = '-Büro 1';

const stage = setStage(2, async () => {
  for (const bucket of [FOLDER, 'Pay'])
    await writeInTurn([stage.member()], { bucket, key: 'a.md', contentType: 'text/markdown', versions: ['Hello'] });
});

async function send(method: string, path: string, body: object): Promise<void> {
  await soon(async () =>
    assert.equal((await stage.member().ask(method, path, { body: JSON.stringify(body) })).status, 200),
  );
}

async function assertFits(page: Page, screen: string): Promise<void> {
  await assertAccessible(page, screen);
  assert.deepEqual(await outOfReach(page), []);
  await screenshotThemes(page, screen);
}

test('the copied configuration starts an assistant, which works until its token is revoked', TIMEOUT, async (t) => {
  const opened = await openWindow(stage.browser, stage.member());
  const { page } = opened;
  await opened.context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await describeToken(page, 'My assistant', FOLDER);
  await page.getByTestId('token-write').press('Space');
  await page.getByTestId('token-name').press('Enter');
  await page.locator('[data-testid=token-format]:focus').waitFor();
  await page.getByTestId('token-copy').press('Enter');
  const shown = page.getByTestId('token-text');
  const copied = await shown.inputValue();
  await soon(async () => assert.equal(await page.evaluate(() => navigator.clipboard.readText()), copied));
  const { ringleaf } = JSON.parse(copied).mcpServers;
  await page.getByTestId('token-format').selectOption('servers');
  assert.deepEqual(JSON.parse(await shown.inputValue()), { servers: { ringleaf: { type: 'stdio', ...ringleaf } } });
  await page.getByTestId('token-format').selectOption('token');
  assert.equal(await shown.inputValue(), ringleaf.env.RINGLEAF_MCP_TOKEN);
  await page.getByRole('button', { name: 'Done' }).press('Enter');
  await page.locator('[data-testid=token-new]:focus').waitFor();

  const assistant = await startAssistant(t, ringleaf);
  const read = (bucket: string) => assistant.attempt('read', { bucket, key: 'a.md' });
  await soon(async () => assert.match((await read(FOLDER)).text, /Hello/));
  assert.equal((await read('Pay')).isError, true);
  await soon(async () => void (await assistant.use('create', { bucket: FOLDER, key: 'b.md', text: 'New' })));

  const row = page.getByTestId('token').filter({ hasText: `Read and write: ${FOLDER}` });
  await row.getByTestId('token-revoke').press('Enter');
  await page.getByRole('button', { name: 'Cancel' }).and(page.locator(':focus')).waitFor();
  await page.getByTestId('token-revoke-confirm').press('Enter');
  await row.waitFor({ state: 'detached' });
  await page.locator('[data-testid=token-new]:focus').waitFor();
  assert.match((await read(FOLDER)).text, /UNAUTHORIZED/);
  await close(opened);
});

test('the list shows a token for metrics', TIMEOUT, async () => {
  await send('POST', '/v1/tokens', { name: 'Prometheus', metrics: true });
  const opened = await openWindow(stage.browser, stage.member());
  await goTo(opened.page, '#/settings');
  await opened.page.getByTestId('token').getByText('this device’s metrics').first().waitFor();
  await close(opened);
});

// @tier full: runs axe on three screens
test('a reader creates a read-only token, in German and in a narrow window', TIMEOUT, async () => {
  const { memberId } = (await stage.member(1).ask('GET', '/v1/status')).json();
  await send('PUT', '/v1/access', { enabled: true });
  await send('PUT', `/v1/members/${memberId}/access`, { access: 'reader' });
  const opened = await openWindow(stage.browser, stage.member(1));
  const { page } = opened;
  await page.getByTestId('reader-dismiss').waitFor();
  await page.evaluate(() => localStorage.setItem('ringleaf.language', 'de'));
  await page.setViewportSize({ width: 390, height: 844 });
  await page.reload();
  await describeToken(page, 'Etikettendrucker', 'Pay');
  assert.equal(await page.getByTestId('token-write').count(), 0);
  await assertFits(page, 'token-scope');
  await page.getByTestId('token-create').click();
  assert.doesNotMatch(await page.getByTestId('token-text').inputValue(), /--write/);
  await assertFits(page, 'token-ready');
  await page.keyboard.press('Escape');
  await page.getByTestId('token-dialog').waitFor({ state: 'detached' });
  await page.getByText('Nur Lesezugriff: Pay').waitFor();
  await assertFits(page, 'token-list');
  await close(opened);
});
