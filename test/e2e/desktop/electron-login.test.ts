// @tier full: starts the app several times
// @needs electron
/** Tests a start in the tray, with the real member and page. */
import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { after, before, test } from 'node:test';
import type { ElectronApplication } from 'playwright-core';
import { textPrefix } from '../../../renderer/workspace/editor/drafts/drafts.ts';
import { ask, removeDir, socketOf, startMember, temporaryDir } from '../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../patience.ts';
import { goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { catchNotifications, type DesktopOptions, untilShown, withDesktop } from './electron-harness.ts';

let dir: string;
before(async () => {
  dir = await temporaryDir();
  writeFileSync(join(dir, 'dbus-send'), '#!/bin/sh\necho "boolean true"\n', { mode: 0o755 });
});
after(() => removeDir(dir));

function atLogin(dataDir: string): DesktopOptions {
  const env = {
    PATH: `${dir}${delimiter}${process.env['PATH'] ?? ''}`,
    RINGLEAF_MACHINE: 'desk',
    RINGLEAF_NO_DHT: '1',
  };
  return { dataDir, env, args: ['--hidden', '--create-team', 'Lab'] };
}

/** Waits for the member, and returns for each window whether it is visible. */
async function windowsOf(app: ElectronApplication, dataDir: string): Promise<readonly boolean[]> {
  await soon(async () => assert.equal((await ask(socketOf(dataDir), 'GET', '/v1/status')).status, 200));
  return app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().map((window) => window.isVisible()));
}

function launchAgain(app: ElectronApplication, ...args: string[]): Promise<void> {
  return app.evaluate(({ app: electron }, argv) => void electron.emit('second-instance', {}, argv), args);
}

test('a reminder needs no window, and opens one', TIMEOUT, async () => {
  const dataDir = join(dir, 'reminder');
  const put = async (path: string, value: object): Promise<void> => {
    const options = { headers: { 'content-type': 'application/json' }, body: JSON.stringify(value) };
    const { status, text } = await ask(socketOf(dataDir), 'PUT', `/v1/buckets/shop/${path}`, options);
    assert.ok(status < 300, text);
  };
  const beforeWindow = async (app: ElectronApplication): Promise<void> => {
    assert.deepEqual(await windowsOf(app, dataDir), []);
    await catchNotifications(app);
    await put('columns', { columns: [{ field: 'service', kind: 'date', reminder: {} }] });
    await put('keys/Lathe', { service: '2025-04-03' });
    await soon(async () => assert.equal(await app.evaluate(() => globalThis.shownNotifications.length), 1));
    assert.deepEqual(await windowsOf(app, dataDir), []);
    await app.evaluate(() => globalThis.shownNotifications[0]?.click());
  };
  await withDesktop({ ...atLogin(dataDir), beforeWindow }, ({ page }) =>
    untilShown(() => page.url() === 'app://ringleaf/#/keys/shop/Lathe'),
  );
});

test('a device joins without a window, and a link opens one', TIMEOUT, async () => {
  const dataDir = join(dir, 'link');
  const beforeWindow = async (app: ElectronApplication): Promise<void> => {
    assert.deepEqual(await windowsOf(app, dataDir), []);
    const { invite } = (await ask(socketOf(dataDir), 'POST', '/v1/invites')).json() as { invite: string };
    await (await startMember(join(dir, 'mate'), 'mate', ['--join', invite])).stop();
    await launchAgain(app, invite);
  };
  await withDesktop({ ...atLogin(dataDir), beforeWindow }, ({ page }) => page.getByRole('dialog').waitFor());
});

test('a command of the menu opens a window, and runs in it', TIMEOUT, async () => {
  const dataDir = join(dir, 'menu');
  const beforeWindow = async (app: ElectronApplication): Promise<void> => {
    assert.deepEqual(await windowsOf(app, dataDir), []);
    await app.evaluate(({ Menu }) => {
      const items = Menu.getApplicationMenu()?.items.flatMap(({ submenu }) => submenu?.items ?? []);
      items?.find(({ label }) => label === 'Keyboard Shortcuts')?.click();
    });
  };
  await withDesktop({ ...atLogin(dataDir), beforeWindow }, ({ page }) => page.getByRole('dialog').waitFor());
});

test('the passphrase prompt opens a window', TIMEOUT, async () => {
  const options = atLogin(join(dir, 'locked'));
  await withDesktop({ ...options, beforeWindow: launchAgain }, async ({ page }) => {
    await page.getByTestId('team-switcher').waitFor();
    await goTo(page, '#/advanced');
    await page.getByTestId('key-by-passphrase').check();
    for (const field of ['key-passphrase', 'key-again']) await page.getByTestId(field).fill('correct horse battery');
    await page.getByTestId('key-protect').click();
    await page.getByTestId('key-state').filter({ hasText: 'encrypted with a passphrase' }).waitFor();
  });
  await withDesktop(options, async ({ app, page, dataDir }) => {
    await page.getByLabel('Passphrase').fill('correct horse battery');
    await page.getByRole('button', { name: 'Unlock' }).click();
    await page.getByTestId('team-switcher').waitFor();
    assert.deepEqual(await windowsOf(app, dataDir), [true]);
  });
});

test('a member that cannot run opens a window', TIMEOUT, async () => {
  const options = { ...atLogin(join(dir, 'failed')), args: ['--hidden', '--weight', 'heavy'] };
  await withDesktop(options, async ({ app, page }) => {
    await page.getByRole('heading', { name: 'can’t start' }).waitFor();
    await soon(async () =>
      assert.equal(await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.isVisible()), true),
    );
  });
});

test('a hidden window loads only while a draft is left', TIMEOUT, async () => {
  const dataDir = join(dir, 'draft');
  const marker = join(dataDir, 'window/no-drafts');
  const beforeWindow = async (app: ElectronApplication): Promise<void> => {
    assert.deepEqual(await windowsOf(app, dataDir), []);
    await launchAgain(app);
  };
  let item = '';
  await withDesktop({ ...atLogin(dataDir), beforeWindow }, async ({ page }) => {
    await page.getByTestId('team-switcher').waitFor();
    const { team } = (await ask(socketOf(dataDir), 'GET', '/v1/status')).json() as { team: { teamId: string } };
    item = textPrefix(team.teamId, { bucket: 'notes', key: 'Plan.md' });
    const draft = JSON.stringify({ text: 'Unsaved', contentType: 'text/markdown', context: '' });
    await page.evaluate(([name, value]) => localStorage.setItem(name, value), [item, draft] as const);
    await page.reload();
    await untilShown(() => !existsSync(marker));
  });
  await withDesktop(atLogin(dataDir), async ({ app, page }) => {
    await page.getByTestId('left-drafts').waitFor({ state: 'attached' });
    assert.deepEqual(await windowsOf(app, dataDir), [false]);
    await page.evaluate((name) => localStorage.removeItem(name), item);
    await untilShown(() => existsSync(marker));
  });
  await withDesktop({ ...atLogin(dataDir), beforeWindow }, ({ page }) => page.getByTestId('team-switcher').waitFor());
});
