// @tier full: desktop integration in depth
// @needs electron
/** Tests unlocking an encrypted device key in a real Electron. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { ElectronApplication, Page } from 'playwright-core';
import { removeDir, temporaryDir, until } from '../../cluster/harness/member-harness.ts';
import { DeviceKey } from '../../../p2p/libp2p/keys/device-key.ts';
import { unlockWordsOf } from '../../../main/base/formats/printed-words.ts';
import { encryptEmptyFolder } from '../../unit/main/base/device/encrypted-folder.ts';
import { answering, KEYCHAIN, protectionOf } from '../../unit/p2p/libp2p/openers.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, goTo } from '../harness/browser.ts';
import { untilShown, withDesktop } from './electron-harness.ts';
import { soon } from '../harness/polling.ts';

const ENV = { RINGLEAF_NAME: 'Front desk', RINGLEAF_MACHINE: 'desktop', RINGLEAF_NO_DHT: '1' };
const PASSPHRASE = 'correct horse & battery+';

const unlock = async (page: Page, passphrase: string): Promise<void> => {
  await page.getByLabel('Passphrase').fill(passphrase);
  await page.getByRole('button', { name: 'Unlock' }).click();
};

const historyOf = (app: ElectronApplication): Promise<readonly string[]> =>
  app.evaluate(({ BrowserWindow }) =>
    BrowserWindow.getAllWindows().flatMap(({ webContents }) =>
      webContents.navigationHistory.getAllEntries().map(({ url }) => url),
    ),
  );

test('startup asks for the passphrase; a restart after a crash does not', TIMEOUT, async () => {
  const dataDir = await temporaryDir();
  try {
    await withDesktop({ env: ENV, dataDir }, async ({ page }) => {
      await page.getByTestId('team-name').fill('Lab');
      await page.getByTestId('welcome-submit').click();
      await page.getByTestId('team-switcher').waitFor();
      await goTo(page, '#/advanced');
      await page.getByTestId('key-by-passphrase').check();
      await page.getByTestId('key-passphrase').fill(PASSPHRASE);
      await page.getByTestId('key-again').fill(PASSPHRASE);
      await page.getByTestId('key-protect').click();
      await page.getByTestId('key-state').filter({ hasText: 'encrypted with a passphrase' }).waitFor();
    });
    const file = readFileSync(join(dataDir, 'identity.key'));
    assert.equal(file.subarray(0, 7).toString('latin1'), 'RINGKEY');

    await withDesktop({ env: ENV, dataDir, args: ['--hidden'] }, async ({ app, page, processes }) => {
      await page.getByRole('heading', { name: 'Unlock this device' }).waitFor();
      assert.equal(page.url(), 'app://ringleaf/unlock');
      await page.getByLabel('Passphrase').press('Tab');
      await unlock(page, 'incorrect horse');
      await page.getByRole('alert').filter({ hasText: 'Incorrect passphrase' }).waitFor();
      assert.deepEqual(readFileSync(join(dataDir, 'identity.key')), file);
      await unlock(page, PASSPHRASE);
      await page.getByTestId('team-switcher').waitFor();
      // The route that was open when the window last closed.
      const there = 'app://ringleaf/#/advanced';
      await soon(async () => assert.equal(page.url(), there));
      await until('the submitted form is discarded', async () => (await historyOf(app)).join() === there);

      const members = () => processes().filter(({ command }) => command.includes('node.mojom.NodeService'));
      const killed = members()[0]?.pid ?? assert.fail('no member');
      process.kill(killed, 'SIGKILL');
      await untilShown(() => members().some(({ pid }) => pid !== killed));
      await page.getByTestId('engine-lost').waitFor({ state: 'detached' });
      await goTo(page, '#/advanced');
      await page.getByTestId('key-by-nothing').check();
      await page.getByTestId('key-protect').click();
      await page.getByTestId('key-state').filter({ hasText: 'isn’t encrypted' }).waitFor();
    });
    const log = join(dataDir, 'logs', 'ringleaf.log');
    assert.ok(existsSync(log));
    for (const secret of [PASSPHRASE, encodeURIComponent(PASSPHRASE), 'incorrect horse'])
      assert.equal(readFileSync(log, 'utf8').includes(secret), false);
    await withDesktop({ env: ENV, dataDir }, async ({ page }) => {
      await page.getByTestId('team-switcher').waitFor();
    });
  } finally {
    await removeDir(dataDir);
  }
});

test('quitting at the unlock page leaves only the unchanged key', TIMEOUT, async () => {
  const dataDir = await temporaryDir();
  try {
    const key = await DeviceKey.open(dataDir, answering());
    await key.protect(protectionOf(PASSPHRASE));
    const file = readFileSync(join(dataDir, 'identity.key'));
    await withDesktop({ env: ENV, dataDir }, async ({ page }) => {
      await page.getByRole('button', { name: 'Unlock' }).waitFor();
      await assertAccessible(page, 'the unlock page');
    });
    assert.deepEqual(readFileSync(join(dataDir, 'identity.key')), file);
  } finally {
    await removeDir(dataDir);
  }
});

for (const by of [PASSPHRASE, KEYCHAIN])
  test(`the unlock words replace a lost ${by === KEYCHAIN ? by : 'passphrase'}`, TIMEOUT, async () => {
    const dataDir = await temporaryDir();
    try {
      const words = unlockWordsOf(await encryptEmptyFolder(dataDir, by));
      await withDesktop({ env: ENV, dataDir }, async ({ page }) => {
        const name = 'Use unlock words';
        if (by === PASSPHRASE) await page.getByRole('link', { name }).click({ noWaitAfter: true });
        await page.getByRole('button', { name }).click();
        const dialog = page.getByRole('dialog');
        await dialog.getByLabel('Unlock words (12 words, in order)').fill(words);
        for (const label of ['New passphrase', 'Confirm passphrase']) await dialog.getByLabel(label).fill('a new one');
        await dialog.getByRole('button', { name: 'Unlock' }).click();
        await page.getByTestId('team-name').waitFor();
      });
      assert.equal((await DeviceKey.open(dataDir, answering('a new one'))).protectedBy, 'passphrase');
      assert.equal(readFileSync(join(dataDir, 'logs', 'ringleaf.log'), 'utf8').includes(words), false);
    } finally {
      await removeDir(dataDir);
    }
  });
