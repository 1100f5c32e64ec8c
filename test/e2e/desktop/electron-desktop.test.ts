// @tier full: desktop integration in depth
// @needs electron
/** Tests the tray, notifications and quitting in a real Electron with a fake member. */
import assert from 'node:assert/strict';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type * as Electron from 'electron';
import type { ElectronApplication, Page } from 'playwright-core';
import { GATHER_MS } from '../../../main/desktop/conflict-notifications.ts';
import { PATIENCE_MS, STEP_MS } from '../../patience.ts';
import { catchNotifications, type DesktopUnderTest, launchDesktop, untilShown } from './electron-harness.ts';
import { type FixtureApp, makeFixtureApp } from '../fixture/app.ts';
import { captureFailedTests } from '../harness/failures.ts';
import { soon } from '../harness/polling.ts';

declare global {
  var isRequestHandled: boolean;
}

const STATUS = {
  memberId: 'me',
  team: { name: 'Orchard' },
  membership: { status: 'up' },
  counts: { members: 2, alive: 2 },
  hints: {},
  disk: { readOnly: null },
  safety: { verdict: 'safe', isSafe: true, words: 'Safe to close', detail: 'All is well.', underWay: 0 },
};
/** A status with two hints pending for an online member. */
const WAITING = {
  ...STATUS,
  hints: { ben: 2 },
  safety: { verdict: 'here-only', isSafe: false, words: '2 only here', detail: 'On no other device yet.', underWay: 0 },
};
const BEN = [{ memberId: 'ben', liveness: 'alive', self: false }];

type FixtureCall = (call: string, params?: object) => Promise<unknown>;

captureFailedTests();

describe('desktop integration', { concurrency: false }, () => {
  let fixture: FixtureApp;
  let home: string;
  const launched: DesktopUnderTest[] = [];
  before(async () => {
    fixture = await makeFixtureApp();
    home = mkdtempSync(join(tmpdir(), 'ringleaf-home-'));
    for (const [name, has] of [
      ['tray', true],
      ['no-tray', false],
    ] as const) {
      mkdirSync(join(home, name));
      const program = join(home, name, 'dbus-send');
      writeFileSync(program, `#!/bin/sh\necho "   boolean ${String(has)}"\n`);
      chmodSync(program, 0o755);
    }
  });
  after(async () => {
    // The app and display of a failed test would keep this process alive.
    await Promise.allSettled(launched.map((desktop) => desktop.ended()));
    fixture.remove();
    rmSync(home, { recursive: true, force: true });
  });

  const launch = async (
    tray: 'tray' | 'no-tray' | 'late-tray',
    answers: object = { status: STATUS },
  ): Promise<DesktopUnderTest> => {
    const env = {
      PATH: `${join(home, tray)}${delimiter}${process.env['PATH'] ?? ''}`,
      XDG_CONFIG_HOME: join(home, 'config'),
      FIXTURE_ANSWERS: JSON.stringify(answers),
    };
    const desktop = await launchDesktop({ appDir: fixture.appDir, env });
    launched.push(desktop);
    await desktop.page.waitForFunction(() => Number(document.querySelector('#ports')?.textContent) >= 1, undefined, {
      timeout: PATIENCE_MS,
    });
    return desktop;
  };

  test('with a tray the first close asks, then only hides', async () => {
    const desktop = await launch('tray');
    const { app, dataDir, page } = desktop;
    await answerMessageBox(app, 0);
    await untilState(page, { tray: true });
    await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close());
    await untilIn(app, ({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.isVisible() === false);
    await soon(async () => assert.match(await readFile(join(dataDir, 'desktop.json'), 'utf8'), /"closeToTray": true/));
    await app.evaluate(({ app: electron }) => void electron.emit('second-instance', {}, []));
    await untilIn(app, ({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.isVisible() === true);
    await desktop.stop();
  });

  test('a tray that starts after the app gets the icon', async () => {
    const program = join(home, 'late-tray', 'dbus-send');
    mkdirSync(join(home, 'late-tray'));
    // Only the first query finds no tray.
    const script = 'if [ -e "$0.asked" ]; then echo "boolean true"; else : > "$0.asked"; echo "boolean false"; fi';
    writeFileSync(program, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    const desktop = await launch('late-tray');
    await untilState(desktop.page, { tray: true });
    await desktop.stop();
  });

  test('without a tray, closing the window quits the app', async () => {
    const desktop = await launch('no-tray');
    await untilState(desktop.page, { tray: false });
    await desktop.app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close()).catch(() => undefined);
    await desktop.ended();
  });

  test('teammates’ conflicts raise one notification; own conflicts raise none', async () => {
    const own = {
      siblings: [
        { writtenBy: 'me', writtenAt: new Date(Date.now() + 3_600_000).toISOString() },
        { writtenBy: 'me', writtenAt: '2026-01-01T00:00:00Z' },
      ],
    };
    const others = {
      siblings: [
        { writtenBy: 'ben', writtenAt: '2026-01-01T00:00:00Z' },
        { writtenBy: 'cleo', writtenAt: '2026-01-01T00:00:00Z' },
      ],
    };
    const desktop = await launch('no-tray', { status: STATUS, conflicts: { conflicts: [{}] }, get: own });
    const { app, page } = desktop;
    await catchNotifications(app);
    await untilAsked(desktop, 'conflicts');
    await call(page, 'emit', { type: 'conflict', bucket: 'notes', key: 'own', context: '' });
    await untilAsked(desktop, 'get');
    await call(page, 'answers', { get: others });
    await call(page, 'emit', { type: 'conflict', bucket: 'notes', key: 'a/b', context: '' });
    await untilIn(app, () => globalThis.shownNotifications.length === 1);
    const shown = await app.evaluate(() => globalThis.shownNotifications.map(({ title, body }) => `${title}: ${body}`));
    assert.deepEqual(shown, ['1 new conflict: notes / a/b']);
    await app.evaluate(() => globalThis.shownNotifications[0]?.click());
    await untilShown(() => page.url() === 'app://ringleaf/#/conflicts/notes/a%2Fb');
    await app.evaluate(() => globalThis.shownNotifications[0]?.fail('The app is not signed.'));
    await untilState(page, { said: 'Couldn’t show a notification. The app is not signed.' });
    await desktop.stop();
  });

  test('reminders raise a notification while the window is closed', async () => {
    const desktop = await launch('tray');
    const { app, page } = desktop;
    await catchNotifications(app);
    await answerMessageBox(app, 0);
    // Names appear once the member has said that it is not encrypted.
    await untilState(page, { tray: true, keyNames: true });
    await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close());
    await untilIn(app, ({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.isVisible() === false);
    const item = { bucket: 'shop', key: 'a/Lathe', field: 'f', date: '2027-04-03', label: 'Oil', inDays: -2 };
    const remind = async (count: number): Promise<void> => {
      await call(page, 'answers', { takeReminders: { count, items: [{ ...item, person: null }] } });
      await call(page, 'emit', { type: 'due' });
    };
    await remind(1);
    await untilIn(app, () => globalThis.shownNotifications.length === 1);
    await ask(page, { type: 'change', change: { keyNames: false } });
    await untilState(page, { keyNames: false });
    await remind(9);
    await untilIn(app, () => globalThis.shownNotifications.length === 2);
    const shown = await app.evaluate(() => globalThis.shownNotifications.map(({ title, body }) => `${title}: ${body}`));
    assert.deepEqual(shown, [
      '1 reminder: Lathe: Oil, 2 days overdue',
      '9 reminders: Open Ringleaf to see what’s due.',
    ]);
    await app.evaluate(() => globalThis.shownNotifications[0]?.click());
    await untilShown(() => page.url() === 'app://ringleaf/#/keys/shop/a%2FLathe');
    await untilIn(app, ({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.isVisible() === true);
    await app.evaluate(() => globalThis.shownNotifications[1]?.click());
    await untilShown(() => page.url() === 'app://ringleaf/#/due');
    await desktop.stop();
  });

  test('conflicts raise no notification while notifications are paused', async () => {
    const desktop = await launch('no-tray', {
      status: STATUS,
      get: { siblings: [{ writtenBy: 'ben', writtenAt: '2026-01-01T00:00:00Z' }] },
    });
    const { app, page } = desktop;
    await catchNotifications(app);
    await ask(page, { type: 'change', change: { notifications: false } });
    await untilState(page, { notifications: false });
    await call(page, 'emit', { type: 'conflict', bucket: 'notes', key: 'others', context: '' });
    // Wait longer than the notification batching delay.
    await sleep(GATHER_MS + 1_000);
    assert.equal(await app.evaluate(() => globalThis.shownNotifications.length), 0);
    await desktop.stop();
  });

  test('quitting shows pending changes and exits after the handoff', async () => {
    const desktop = await launch('no-tray', { status: WAITING, members: BEN });
    const { app, page } = desktop;
    await app.evaluate(({ app: electron }) => electron.quit());
    await untilIn(app, ({ BrowserWindow }) =>
      BrowserWindow.getAllWindows().some(
        (one) => one.getTitle() === 'Quitting Ringleaf' && one.webContents.getURL() === 'app://ringleaf/quitting',
      ),
    );
    assert.equal(
      existsSync(join(desktop.dataDir, 'journal.txt')) &&
        readFileSync(join(desktop.dataDir, 'journal.txt'), 'utf8').includes('stop'),
      false,
    );
    await call(page, 'answers', { status: STATUS });
    await desktop.ended();
  });

  test('closing the window waits for files that are being added', async () => {
    const desktop = await launch('no-tray');
    const { app, page } = desktop;
    await untilState(page, { tray: false });
    await askAndWait(desktop, { type: 'uploads', state: 'running' });
    await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close());
    await untilIn(app, ({ BrowserWindow }) =>
      BrowserWindow.getAllWindows().some((one) => one.webContents.getURL() === 'app://ringleaf/quitting'),
    );
    await ask(page, { type: 'uploads', state: 'none' });
    await desktop.ended();
  });

  test('closing the window asks the page to save, and waits for its typing', async () => {
    const desktop = await launch('no-tray');
    const { app, page } = desktop;
    await untilState(page, { tray: false });
    await page.evaluate(() =>
      window.addEventListener('message', ({ data }: MessageEvent<{ readonly detail?: unknown }>) => {
        if (data.detail === 'save-typing') document.title = 'saving';
      }),
    );
    await askAndWait(desktop, { type: 'typing', isUnsaved: true });
    await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close());
    await untilIn(app, ({ BrowserWindow }) =>
      BrowserWindow.getAllWindows().some((one) => one.webContents.getURL() === 'app://ringleaf/quitting'),
    );
    assert.equal(await page.title(), 'saving');
    await ask(page, { type: 'typing', isUnsaved: false });
    await desktop.ended();
  });

  test('reopening the app while it quits cancels the quit', async () => {
    const desktop = await launch('no-tray', { status: WAITING, members: BEN });
    const { app } = desktop;
    const isQuitting = ({ BrowserWindow }: typeof Electron): boolean =>
      BrowserWindow.getAllWindows().some((one) => one.webContents.getURL() === 'app://ringleaf/quitting');
    await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close());
    await untilIn(app, isQuitting);
    await app.evaluate(({ app: electron }) => void electron.emit('second-instance', {}, []));
    await untilIn(
      app,
      ({ BrowserWindow }) =>
        BrowserWindow.getAllWindows()
          .map((one) => one.webContents.getURL())
          .join() === 'app://ringleaf/',
    );
    await app.evaluate(({ app: electron }) => electron.quit());
    await untilIn(app, isQuitting);
    desktop.app.process().kill('SIGTERM');
    await desktop.ended();
  });

  test('"Quit anyway" quits at once', async () => {
    const desktop = await launch('no-tray', { status: WAITING, members: BEN });
    const { app } = desktop;
    await app.evaluate(({ app: electron }) => electron.quit());
    await untilIn(app, ({ BrowserWindow }) =>
      BrowserWindow.getAllWindows().some(
        (one) => one.webContents.getURL() === 'app://ringleaf/quitting' && !one.webContents.isLoading(),
      ),
    );
    // The page runs no scripts, so use the keyboard. "Quit anyway" is the second link.
    await app
      .evaluate(({ BrowserWindow }) => {
        const contents = BrowserWindow.getAllWindows().find(
          (one) => one.webContents.getURL() === 'app://ringleaf/quitting',
        )?.webContents;
        contents?.focus();
        for (const keyCode of ['Tab', 'Tab', 'Enter']) {
          for (const type of ['keyDown', 'keyUp'] as const) contents?.sendInputEvent({ type, keyCode });
          if (keyCode === 'Enter') contents?.sendInputEvent({ type: 'char', keyCode });
        }
      })
      .catch(() => undefined);
    await desktop.ended();
  });

  test('SIGTERM quits cleanly without a prompt', async () => {
    const desktop = await launch('no-tray', { status: WAITING, members: BEN });
    desktop.app.process().kill('SIGTERM');
    await desktop.ended();
  });

  test('the page sets start at login and saves diagnostics', async () => {
    const desktop = await launch('no-tray');
    const { app, page, dataDir } = desktop;
    const entry = join(home, 'config/autostart/ringleaf.desktop');
    await ask(page, { type: 'change', change: { startAtLogin: true } });
    await soon(async () =>
      assert.match(await readFile(entry, 'utf8'), /^Exec=".*electron" ".*" "--data-dir" ".*" "--hidden"$/m),
    );
    await ask(page, { type: 'change', change: { startAtLogin: false } });
    await untilShown(() => !existsSync(entry));
    const file = join(dataDir, 'saved.json');
    await app.evaluate(({ dialog }, filePath) => {
      dialog.showSaveDialog = async () => await Promise.resolve({ canceled: false, filePath });
    }, file);
    await ask(page, { type: 'save-diagnostics' });
    await untilShown(() => existsSync(file) && readFileSync(file, 'utf8').endsWith('}\n'));
    const bundle = JSON.parse(readFileSync(file, 'utf8')) as Record<string, unknown>;
    assert.equal((bundle['system'] as Record<string, unknown>)['platform'], 'linux');
    assert.equal(JSON.stringify(bundle).includes('Orchard'), false);
    assert.ok(existsSync(join(dataDir, 'logs')));
    await desktop.stop();
  });
});

async function call(page: Page, name: string, params: object): Promise<void> {
  await page.evaluate(
    async ([calls, given]) => void (await (window.fixtureCall as unknown as FixtureCall)(calls, given)),
    [name, params] as const,
  );
}

/** Waits until the shell has made this call, so that events emitted afterwards reach it after the reply. */
async function untilAsked({ dataDir }: DesktopUnderTest, name: string): Promise<void> {
  await untilShown(() => readFileSync(join(dataDir, 'journal.txt'), 'utf8').split('\n').includes(`asked ${name}`));
}

async function ask(page: Page, request: object): Promise<void> {
  await page.evaluate((wanted) => window.postMessage({ type: 'ringleaf-desktop-ask', request: wanted }, '/'), request);
}

/** Returns once the shell has handled the request. A call to the main process could overtake it otherwise. */
async function askAndWait(
  { app, page }: DesktopUnderTest,
  request: { readonly type: string } & Record<string, unknown>,
): Promise<void> {
  await app.evaluate(({ ipcMain }, wanted) => {
    globalThis.isRequestHandled = false;
    ipcMain.on('ringleaf-desktop-ask', (_event, { type }: { type: string }) => {
      globalThis.isRequestHandled ||= type === wanted;
    });
  }, request.type);
  await ask(page, request);
  await untilIn(app, () => globalThis.isRequestHandled);
}

/** Polls the shell until its state matches `wanted`. Tray detection finishes only after startup. */
async function untilState(page: Page, wanted: Readonly<Record<string, unknown>>): Promise<void> {
  await page.evaluate(
    async ([expected, waitMs]) => {
      const seen = await new Promise<boolean>((resolve) => {
        window.addEventListener(
          'message',
          ({ data }: MessageEvent<{ type?: string; detail?: Record<string, unknown> }>) => {
            if (data.type !== 'ringleaf-desktop-state') return;
            if (Object.entries(expected).every(([name, value]) => data.detail?.[name] === value)) resolve(true);
          },
        );
        const timer = setInterval(
          () => window.postMessage({ type: 'ringleaf-desktop-ask', request: { type: 'state' } }, '/'),
          100,
        );
        setTimeout(() => {
          clearInterval(timer);
          resolve(false);
        }, waitMs);
      });
      if (!seen) throw new Error('the shell did not report the expected state');
    },
    [wanted, STEP_MS] as const,
  );
}

async function answerMessageBox(app: ElectronApplication, response: number): Promise<void> {
  await app.evaluate(({ dialog }, answer) => {
    dialog.showMessageBox = async () => await Promise.resolve({ response: answer, checkboxChecked: false });
  }, response);
}

/** The inspector can refuse an evaluation while a window opens, so an error is retried too. */
function untilIn(app: ElectronApplication, holds: (electron: typeof Electron) => boolean): Promise<void> {
  return soon(async () => assert.ok(await app.evaluate(holds as never), holds.toString()));
}
