// @tier full: desktop integration in depth
// @needs electron
/** Tests protecting the device key with the system keychain in a real Electron. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { removeDir, temporaryDir } from '../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, goTo } from '../harness/browser.ts';
import { untilShown, withDesktop } from './electron-harness.ts';
import { soon } from '../harness/polling.ts';
import { screenshotThemes } from '../harness/story.ts';
import { installFakeKeychain } from './fake-keychain.ts';

const ENV = { RINGLEAF_NAME: 'Front desk', RINGLEAF_MACHINE: 'desktop', RINGLEAF_NO_DHT: '1' };
/** Selects Electron's fallback for systems without a keychain, which offers no protection. */
const FALLBACK = ['--password-store=basic'];
const BY_KEYCHAIN = 2;

async function makeTeam(page: Page): Promise<void> {
  await page.getByTestId('team-name').fill('Lab');
  await page.getByTestId('welcome-submit').click();
  await page.getByTestId('team-switcher').waitFor();
}

const keyFileIn = (dataDir: string): Buffer => readFileSync(join(dataDir, 'identity.key'));

test('without a keychain Settings says so and offers a passphrase', TIMEOUT, async () => {
  await withDesktop({ env: ENV, args: [...FALLBACK, '--http', '127.0.0.1:0'] }, async ({ app, page, dataDir }) => {
    await makeTeam(page);
    await soon(async () =>
      assert.equal(await app.evaluate(({ safeStorage }) => safeStorage.getSelectedStorageBackend()), 'basic_text'),
    );
    await goTo(page, '#/advanced');
    const section = page.getByTestId('settings-key');
    await section
      .filter({ hasText: 'No keychain was found in this desktop session. Use a passphrase instead.' })
      .waitFor();
    await soon(async () =>
      assert.deepEqual(
        [
          await page.getByTestId('key-by-keychain').isDisabled(),
          await page.getByTestId('key-by-passphrase').isEnabled(),
        ],
        [true, true],
      ),
    );
    await screenshotThemes(page, 'settings-no-keychain');
    await assertAccessible(page, 'settings without a keychain');
    const address =
      /http:\/\/127\.0\.0\.1:\d+/.exec(
        await page.getByTestId('settings-device').filter({ hasText: 'http://127' }).innerText(),
      )?.[0] ?? assert.fail('HTTP is not served');
    const token = readFileSync(join(dataDir, 'http-token'), 'utf8').trim();
    const refused = await fetch(`${address}/v1/key-protection`, {
      method: 'PUT',
      headers: { authorization: `Bearer ${token}` },
      body: '{"keychain":true}',
    });
    assert.equal(refused.status, 503);
    assert.match(await refused.text(), /KEYCHAIN_UNAVAILABLE.*No keychain was found/);
    assert.notEqual(keyFileIn(dataDir).subarray(0, 7).toString('latin1'), 'RINGKEY');
  });
});

test('SC-17 the keychain unlocks the key without a prompt; losing it is explained', TIMEOUT, async () => {
  const dataDir = await temporaryDir();
  try {
    let sealed: readonly string[] = [];
    await withDesktop({ env: ENV, dataDir, args: FALLBACK }, async ({ app, page, processes }) => {
      await makeTeam(page);
      await app.evaluate(installFakeKeychain, 'ada-1');
      await page.reload();
      await goTo(page, '#/advanced');
      await page.getByTestId('key-by-keychain').check();
      await screenshotThemes(page, 'settings-keychain');
      await assertAccessible(page, 'settings with a keychain');
      await page.getByTestId('key-protect').click();
      await page
        .getByTestId('key-state')
        .filter({ hasText: 'The system keychain unlocks it when Ringleaf starts' })
        .waitFor();
      sealed = await app.evaluate(() => globalThis.secretsSealed ?? []);
      assert.equal(keyFileIn(dataDir)[8], BY_KEYCHAIN);

      const members = () => processes().filter(({ command }) => command.includes('node.mojom.NodeService'));
      const killed = members()[0]?.pid ?? assert.fail('no member');
      process.kill(killed, 'SIGKILL');
      await untilShown(() => members().some(({ pid }) => pid !== killed));
      await page.getByTestId('engine-lost').waitFor({ state: 'detached' });
      await page.getByTestId('key-state').filter({ hasText: 'keychain' }).waitFor();
    });
    assert.equal(sealed.length, 1);
    const file = keyFileIn(dataDir);

    await withDesktop({ env: ENV, dataDir, args: FALLBACK }, async ({ app, page }) => {
      const reason = page.getByRole('alert');
      await reason.filter({ hasText: 'No keychain was found' }).waitFor();
      await soon(async () =>
        assert.match(
          await reason.innerText(),
          /Nothing was changed[^]*ringleaf start --new-identity --data-dir .* --join INVITE/,
        ),
      );
      await screenshotThemes(page, 'keychain-lost');
      await assertAccessible(page, 'the page of a lost keychain');
      await app.evaluate(installFakeKeychain, 'ada-2');
      await page.getByRole('link', { name: 'Try again' }).click();
      await reason.filter({ hasText: 'may have been reset' }).waitFor();
      assert.deepEqual(keyFileIn(dataDir), file);
      await app.evaluate(installFakeKeychain, 'ada-1');
      await page.getByRole('link', { name: 'Try again' }).click();
      await page.getByTestId('team-switcher').waitFor();
      await goTo(page, '#/advanced');
      await page.getByTestId('key-by-nothing').check();
      await page.getByTestId('key-protect').click();
      await page.getByTestId('key-state').filter({ hasText: 'isn’t encrypted' }).waitFor();
    });
    const log = readFileSync(join(dataDir, 'logs', 'ringleaf.log'), 'utf8');
    for (const secret of sealed) assert.equal(log.includes(secret), false);
    await withDesktop({ env: ENV, dataDir, args: FALLBACK }, async ({ page }) => {
      await page.getByTestId('team-switcher').waitFor();
    });
  } finally {
    await removeDir(dataDir);
  }
});
