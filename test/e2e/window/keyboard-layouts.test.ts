// @tier ci
// @needs browser
/** Sends the key events of other layouts than Playwright's US keyboard. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';

const NOTE = '/v1/buckets/notes/keys/Plan.md';
/** The modifier bits of the DevTools protocol. `MOD` is ⌘ on a Mac, and Ctrl elsewhere. */
const MOD = process.platform === 'darwin' ? 4 : 2;
const SHIFT = 8;

const stage = setStage(1, async () => {
  await stage.member().ask('PUT', NOTE, { headers: { 'content-type': 'text/markdown' }, body: 'Sand' });
});

async function press(page: Page, code: string, key: string, modifiers = 0): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const windowsVirtualKeyCode = code.charCodeAt(code.length - 1);
  for (const type of ['rawKeyDown', 'keyUp'] as const)
    await session.send('Input.dispatchKeyEvent', { type, code, key, modifiers, windowsVirtualKeyCode });
  await session.detach();
}

// @tier full
test('letter shortcuts work on a Russian layout', TIMEOUT, async () => {
  const { page } = await stage.open('#/keys/notes');
  await page.getByTestId('key-row').waitFor();
  await press(page, 'KeyD', 'в');
  await page.waitForURL(/#\/trash/);
  await press(page, 'KeyK', 'л', MOD);
  await page.getByTestId('palette').waitFor();
  await page.context().close();
});

test('list shortcuts work on German and French layouts', TIMEOUT, async () => {
  const { page } = await stage.open('#/keys/notes/Plan.md');
  const isSaved = (text: string) => soon(async () => assert.equal((await stage.member().ask('GET', NOTE)).text, text));
  await page.getByTestId('editor-text').getByText('Sand').click();
  await press(page, 'Digit7', '/', MOD | SHIFT);
  await isSaved('1. Sand');
  await press(page, 'Digit8', '8', MOD | SHIFT);
  await isSaved('- Sand');
  await page.context().close();
});
