// @tier full: desktop integration in depth
// @needs electron
/** Tests Chromium's profile and the log of an encrypted device in a real Electron. */
import assert from 'node:assert/strict';
import { appendFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { ask, removeDir, socketOf, temporaryDir, until } from '../../cluster/harness/member-harness.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { findPlainText } from '../../plain-text.ts';
import { goTo } from '../harness/browser.ts';
import { withDesktop } from './electron-harness.ts';
import { soon } from '../harness/polling.ts';

const ENV = { RINGLEAF_NAME: 'Front desk', RINGLEAF_MACHINE: 'desktop', RINGLEAF_NO_DHT: '1' };
const PASSPHRASE = 'correct horse battery';
const MARKERS = ['quokkafolder', 'wombattitle', 'numbatbefore', 'dugongafter'] as const;
const [FOLDER, TITLE, BEFORE, AFTER] = MARKERS;

const storedIn = (page: Page): Promise<string> => page.evaluate(() => JSON.stringify(Object.entries(localStorage)));

/** Also proves that the last route was kept, because only that page shows the draft. */
async function unlockAndFind(page: Page, draft: string): Promise<void> {
  await page.getByLabel('Passphrase', { exact: true }).fill(PASSPHRASE);
  await page.getByRole('button', { name: 'Unlock', exact: true }).click();
  await soon(async () => assert.equal(await page.getByTestId('comment-input').inputValue(), draft));
}

test('drafts survive both switches, and leave no plain text in an encrypted folder', TIMEOUT, async (t) => {
  const dataDir = await temporaryDir();
  t.after(() => removeDir(dataDir));
  const put = async (path: string, body: object) => {
    const headers = { 'content-type': 'application/json' };
    const answer = await ask(socketOf(dataDir), 'PUT', path, { headers, body: JSON.stringify(body) });
    assert.ok(answer.status < 300, answer.text);
    return answer.json();
  };
  const snapshot = join(dataDir, 'window', 'storage-snapshot.json');

  await withDesktop({ env: ENV, dataDir }, async ({ app, page }) => {
    await page.getByTestId('team-name').fill('Lab');
    await page.getByTestId('welcome-submit').click();
    await page.getByTestId('team-switcher').waitFor();
    await put(`/v1/buckets/${FOLDER}/keys/${TITLE}`, { stock: 3 });
    await goTo(page, `#/keys/${FOLDER}/${TITLE}`);
    await page.getByTestId('add-comment').click();
    await page.getByTestId('comment-input').fill(BEFORE);
    await until('the plain draft is on disk', async () => {
      await app.evaluate(({ session }) => session.defaultSession.flushStorageData());
      return findPlainText(join(dataDir, 'window'), [BEFORE]).length > 0;
    });
    appendFileSync(join(dataDir, 'logs', 'ringleaf.log'), `${TITLE}\n`);

    await put('/v1/key-protection', { passphrase: PASSPHRASE });
    const { words } = await put('/v1/data-encryption', { enabled: true });
    await put('/v1/data-encryption', { enabled: true, words });
    await until('the items are written back', async () => (await storedIn(page)).includes(':erased'));
    await soon(async () => assert.deepEqual(findPlainText(dataDir, MARKERS), []), SLOW);
    assert.doesNotMatch((await ask(socketOf(dataDir), 'GET', '/v1/status')).text, /windowKeys/);
    await page.reload();
    await soon(async () => assert.equal(await page.getByTestId('comment-input').inputValue(), BEFORE));
  });

  // A crash right after the erasure leaves only the snapshot.
  await removeDir(join(dataDir, 'window', 'Local Storage'));
  await withDesktop({ env: ENV, dataDir }, async ({ page }) => {
    await unlockAndFind(page, BEFORE);
    await page.getByTestId('comment-input').fill(AFTER);
    await page.reload();
    await soon(async () => assert.equal(await page.getByTestId('comment-input').inputValue(), AFTER));
  });
  assert.deepEqual(findPlainText(dataDir, MARKERS), []);

  await withDesktop({ env: ENV, dataDir }, async ({ page }) => {
    await unlockAndFind(page, AFTER);
    assert.equal(existsSync(snapshot), false);
    await put('/v1/data-encryption', { enabled: false });
    await soon(async () => assert.doesNotMatch(await storedIn(page), /ringleaf\.encrypted/));
    assert.ok((await storedIn(page)).includes(AFTER));
  });
});
