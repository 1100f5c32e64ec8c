// @tier full: packs the app, and waits until it gives up on a locked store
// @needs electron
/** Tests the packed app while nobody watches its window: refused notifications, and a store that is locked at login. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { after, before, test, type TestContext } from 'node:test';
import { ClassicLevel } from 'classic-level';
import type * as Electron from 'electron';
import type { ElectronApplication } from 'playwright-core';
import { STORE_DIR } from '../../../main/base/device/data-dir.ts';
import { ask, removeDir, socketOf, startMember, temporaryDir } from '../../cluster/harness/member-harness.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { packDesktop, prepareForTests } from '../../provide/index.ts';
import { soon } from '../harness/polling.ts';
import { type DesktopOptions, untilShown, withDesktop } from './electron-harness.ts';

declare global {
  var trayMenu: Electron.Menu | null | undefined;
  var lockDialog: { readonly text: string; readonly answer: (response: number) => void } | undefined;
}

let dir: string;
before(async () => {
  dir = await temporaryDir();
  await prepareForTests(await packDesktop(join(dir, 'packed')));
  mkdirSync(join(dir, 'bin'));
  const script = '#!/bin/sh\nif [ -e "$0.tray" ]; then echo "boolean true"; else echo "boolean false"; fi\n';
  writeFileSync(join(dir, 'bin/dbus-send'), script, { mode: 0o755 });
});
after(() => removeDir(dir));

function setTrayHost(isPresent: boolean): void {
  const marker = join(dir, 'bin/dbus-send.tray');
  if (isPresent) writeFileSync(marker, '');
  else rmSync(marker, { force: true });
}

/** The session has no bus, so libnotify refuses every notification. */
function packed(dataDir: string, ...args: string[]): DesktopOptions {
  const env = {
    PATH: `${join(dir, 'bin')}${delimiter}${process.env['PATH'] ?? ''}`,
    DBUS_SESSION_BUS_ADDRESS: `unix:path=${join(dir, 'no-bus')}`,
    XDG_CONFIG_HOME: join(dir, 'config'),
    XDG_DATA_HOME: join(dir, 'share'),
    RINGLEAF_MACHINE: 'desk',
    RINGLEAF_NO_DHT: '1',
  };
  return { executablePath: join(dir, 'packed/linux-unpacked/ringleaf'), dataDir, env, args };
}

async function send(dataDir: string, method: string, path: string, value: object): Promise<unknown> {
  const options = { headers: { 'content-type': 'application/json' }, body: JSON.stringify(value) };
  const answer = await ask(socketOf(dataDir), method, `/v1/${path}`, options);
  assert.ok(answer.status < 300, answer.text);
  return answer.json();
}

function untilServed(dataDir: string): Promise<void> {
  return soon(async () => assert.equal((await ask(socketOf(dataDir), 'GET', '/v1/buckets')).status, 200), SLOW);
}

/** Electron has no getter for a tray's menu, so the tray appears only after its setter is observed. */
async function withTray(options: DesktopOptions, check: Parameters<typeof withDesktop>[1]): Promise<void> {
  setTrayHost(false);
  await withDesktop(options, async (desktop) => {
    await desktop.app.evaluate(({ Tray }) => {
      const set = Reflect.get(Tray.prototype, 'setContextMenu');
      Tray.prototype.setContextMenu = function setContextMenu(this: Electron.Tray, menu): void {
        globalThis.trayMenu = menu;
        set.call(this, menu);
      };
    });
    setTrayHost(true);
    await untilServed(desktop.dataDir);
    await check(desktop);
  });
}

function untilTray(app: ElectronApplication, label: string, isListed: boolean): Promise<void> {
  return soon(async () => {
    const labels = await app.evaluate(() => globalThis.trayMenu?.items.map((item) => item.label));
    assert.equal(labels?.includes(label), isListed, String(labels));
  }, SLOW);
}

async function addReminder(dataDir: string): Promise<void> {
  const columns = [{ field: 'service', kind: 'date', reminder: {} }];
  await send(dataDir, 'PUT', 'buckets/shop/columns', { columns });
  await send(dataDir, 'PUT', 'buckets/shop/keys/Lathe', { service: '2025-04-03' });
}

test('a refused reminder waits in the tray, also after a restart, until it is clicked', TIMEOUT, async () => {
  const options = packed(join(dir, 'refused'), '--create-team', 'Lab');
  await withTray(options, async ({ app, dataDir }) => {
    await addReminder(dataDir);
    await untilTray(app, '1 reminder', true);
  });
  await withTray(options, async ({ app, page }) => {
    await untilTray(app, '1 reminder', true);
    await app.evaluate(() => void globalThis.trayMenu?.items.find(({ label }) => label === '1 reminder')?.click());
    await untilShown(() => /#\/(due|inbox)$/.test(page.url()));
    await untilTray(app, '1 reminder', false);
  });
});

for (const system of ['macOS', 'Windows', 'unsupported'] as const) {
  test(`a reminder that was not shown leaves the tray when it is done (${system})`, TIMEOUT, async () => {
    await withTray(packed(join(dir, system), '--create-team', 'Lab'), async ({ app, dataDir }) => {
      await app.evaluate(({ Notification }, imitated) => {
        Notification.isSupported = () => imitated !== 'unsupported';
        Notification.prototype.show = function show(this: Electron.Notification): void {
          // Windows accepts a toast, and reports afterwards that the settings forbid it.
          if (imitated === 'Windows') setImmediate(() => this.emit('show', {}));
          if (imitated !== 'unsupported') setImmediate(() => this.emit('failed', {}, 'Not allowed'));
        };
      }, system);
      await addReminder(dataDir);
      await untilTray(app, '1 reminder', true);
      await send(dataDir, 'POST', 'buckets/shop/keys/Lathe/done', { field: 'service', date: '2025-04-03' });
      await untilTray(app, '1 reminder', false);
    });
  });
}

test('a refused mention waits in the tray until it is read', TIMEOUT, async (context) => {
  const options = packed(join(dir, 'mention'), '--create-team', 'Lab', '--name', 'Ada');
  await withTray(options, async ({ app, dataDir }) => {
    const { invite } = (await send(dataDir, 'POST', 'invites', {})) as { invite: string };
    const benDir = join(dir, 'ben');
    const ben = await startMember(benDir, 'ben', ['--join', invite]);
    context.after(() => ben.stop());
    await soon(async () => {
      await send(benDir, 'PUT', 'buckets/shop/keys/Lathe', {});
      await send(benDir, 'POST', 'buckets/shop/keys/Lathe/comments', { text: 'Oil?', mentions: ['Ada'] });
    }, SLOW);
    await untilTray(app, '1 new item in your Inbox', true);
    const { items } = (await ask(socketOf(dataDir), 'GET', '/v1/inbox')).json() as { items: { id: string }[] };
    await send(dataDir, 'POST', 'inbox/read', { ids: items.map(({ id }) => id) });
    await untilTray(app, '1 new item in your Inbox', false);
  });
});

/** Holds the store's `LOCK` until the returned function is called. */
async function lockStore(context: TestContext, dataDir: string): Promise<() => Promise<void>> {
  const store = new ClassicLevel(join(dataDir, STORE_DIR));
  await store.open({ createIfMissing: false });
  context.after(() => store.close());
  return () => store.close();
}

async function createTeam(name: string): Promise<string> {
  const dataDir = join(dir, name);
  await (await startMember(dataDir, 'desk', ['--create-team', 'Lab'])).stop();
  return dataDir;
}

function untilRefused(dataDir: string): Promise<void> {
  return soon(async () => assert.match(readFileSync(join(dataDir, 'logs/ringleaf.log'), 'utf8'), /already running/));
}

function visibleWindows(app: ElectronApplication): Promise<readonly boolean[]> {
  return app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().map((window) => window.isVisible()));
}

function launchAgain(app: ElectronApplication): Promise<void> {
  return app.evaluate(({ app: electron }) => void electron.emit('second-instance', {}, []));
}

test('a store that is locked for a moment at login opens without a window', TIMEOUT, async (context) => {
  const dataDir = await createTeam('moment');
  const release = await lockStore(context, dataDir);
  setTrayHost(true);
  const beforeWindow = async (app: ElectronApplication): Promise<void> => {
    await untilRefused(dataDir);
    await release();
    await untilServed(dataDir);
    assert.deepEqual(await visibleWindows(app), []);
    await launchAgain(app);
  };
  await withDesktop({ ...packed(dataDir, '--hidden'), beforeWindow }, async () => {
    await assert.rejects(startMember(dataDir, 'desk'), /already running/);
  });
});

test('a store that stays locked opens a window with the cause', TIMEOUT, async (context) => {
  const dataDir = await createTeam('lasting');
  const release = await lockStore(context, dataDir);
  setTrayHost(true);
  await withDesktop(packed(dataDir, '--hidden'), async ({ app, page }) => {
    await page.getByRole('alert').filter({ hasText: 'Another program has locked' }).waitFor();
    await soon(async () => assert.deepEqual(await visibleWindows(app), [true]));
    await release();
    await page.getByRole('link', { name: 'Try again' }).click();
    await page.getByTestId('team-switcher').waitFor();
  });
});

test('one of several teams retries its locked store, and then reports it', TIMEOUT, async (context) => {
  const dataDir = join(dir, 'several');
  const member = await startMember(dataDir, 'desk', ['--create-team', 'Lab']);
  const owners = (await send(dataDir, 'POST', 'teams', { name: 'Owners' }).finally(() => member.stop())) as {
    dataDir: string;
  };
  const [releaseFirst, releaseOwners] = [await lockStore(context, dataDir), await lockStore(context, owners.dataDir)];
  setTrayHost(true);
  const beforeWindow = async (app: ElectronApplication): Promise<void> => {
    await app.evaluate(({ dialog }) => {
      const showMessageBox = ({ message, detail = '' }: Electron.MessageBoxOptions): Promise<object> =>
        new Promise((resolve) => {
          globalThis.lockDialog = { text: `${message}\n${detail}`, answer: (response) => resolve({ response }) };
        });
      Object.assign(dialog, { showMessageBox });
    });
    await untilRefused(dataDir);
    await releaseFirst();
    await untilServed(dataDir);
    await soon(async () => {
      assert.match(await app.evaluate(() => globalThis.lockDialog?.text ?? ''), /^Owners: .*\nAnother program has/);
    }, SLOW);
    await releaseOwners();
    await app.evaluate(() => globalThis.lockDialog?.answer(0));
    await untilServed(owners.dataDir);
    await launchAgain(app);
  };
  await withDesktop({ ...packed(dataDir, '--hidden'), beforeWindow }, ({ page }) =>
    page.getByTestId('team-switcher').waitFor(),
  );
});
