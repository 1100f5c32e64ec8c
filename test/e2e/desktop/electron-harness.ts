import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type * as Electron from 'electron';
import { _electron, type ElectronApplication, errors, type Page } from 'playwright-core';
import { NO_PREPAINT, provideDesktopBuild, provideElectron, provideXvfb } from '../../provide/index.ts';
import { PATIENCE_MS, STEP_MS } from '../../patience.ts';
import { orphansAfter, type ProcessInfo, processesMarked } from './orphans.ts';
import { captureFailure, watchContext } from '../harness/failures.ts';

/**
 * Playwright's handshake sometimes hangs on a program's first launch. Each retry gets longer, in case the machine is
 * just slow.
 */
const LAUNCH_TRIES_MS = [30_000, 60_000, 120_000, PATIENCE_MS];
const POLL_MS = 50;

export interface DesktopOptions {
  /** A folder with a package.json. Defaults to this project's build. */
  readonly appDir?: string;
  /** Runs this packaged app instead of Electron with `appDir`. */
  readonly executablePath?: string;
  /** Defaults to a temporary folder that is removed afterwards. A folder given here is kept. */
  readonly dataDir?: string;
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** Lets Chromium paint outside the viewport, as it does for users. See `NO_PREPAINT`. */
  readonly prepaint?: boolean;
  /** Runs before the harness waits for a window. After a start in the tray, it must open one. */
  readonly beforeWindow?: (app: ElectronApplication) => Promise<void>;
}

export interface DesktopUnderTest {
  readonly app: ElectronApplication;
  readonly page: Page;
  readonly dataDir: string;
  /** The value of `DISPLAY`. */
  readonly display: string;
  /** The app's currently running processes. */
  readonly processes: () => readonly ProcessInfo[];
  /** Quits the app normally and asserts that no process is left. */
  readonly stop: () => Promise<void>;
  /** For tests that quit the app themselves: waits for it to exit and asserts that no process is left. */
  readonly ended: () => Promise<void>;
  /** Kills the app's remaining processes, as the system does at a shutdown. */
  readonly kill: () => Promise<void>;
}

/** Launches Electron on its own display. The environment always selects loopback and disables mDNS. */
export async function launchDesktop(options: DesktopOptions = {}): Promise<DesktopUnderTest> {
  const electron = options.executablePath === undefined ? await provideElectron() : null;
  const appArgs = electron === null ? [] : [options.appDir ?? join(await provideDesktopBuild(), 'dist/main')];
  const xvfb = await provideXvfb();
  const dataDir = options.dataDir ?? mkdtempSync(join(tmpdir(), 'ringleaf-desktop-'));
  const mark = `RINGLEAF_DATA_DIR=${dataDir}`;
  const cleanUp = async (): Promise<void> => {
    const left = await orphansAfter(mark);
    for (const { pid } of left) killQuietly(pid);
    await xvfb.stop();
    if (options.dataDir === undefined) rmSync(dataDir, { recursive: true, force: true });
    assert.deepEqual(left, [], 'processes were left behind');
  };
  const kill = (): Promise<void> => {
    for (const { pid } of processesMarked(mark)) killQuietly(pid);
    return cleanUp();
  };
  try {
    const app = await launched(mark, {
      executablePath: options.executablePath ?? electron?.executablePath ?? '',
      args: [...switches(options), ...appArgs, ...(options.args ?? [])],
      env: environment({ dataDir, display: xvfb.display, extra: options.env ?? {} }),
    });
    app.context().setDefaultTimeout(STEP_MS);
    await options.beforeWindow?.(app);
    const page = await app.firstWindow({ timeout: PATIENCE_MS });
    await watchContext(app.context());
    await page.emulateMedia({ reducedMotion: 'reduce' });
    return {
      app,
      page,
      dataDir,
      display: xvfb.display,
      processes: () => processesMarked(mark),
      stop: async () => {
        await app.close();
        await cleanUp();
      },
      ended: cleanUp,
      kill,
    };
  } catch (error) {
    await kill();
    throw error;
  }
}

/** Runs the app for the duration of `check`. An error from `check` takes precedence over leftover processes. */
export async function withDesktop(
  options: DesktopOptions,
  check: (desktop: DesktopUnderTest) => Promise<void>,
): Promise<void> {
  const desktop = await launchDesktop(options);
  let failed = true;
  try {
    await check(desktop);
    failed = false;
  } catch (error) {
    await captureFailure('desktop');
    throw error;
  } finally {
    await desktop.stop().catch((error: unknown) => {
      if (!failed) throw error;
    });
  }
}

/** Polls a condition on files or windows, which emit no change events. */
export async function untilShown(holds: () => boolean): Promise<void> {
  for (let waitedMs = 0; waitedMs < STEP_MS; waitedMs += POLL_MS) {
    if (holds()) return;
    await sleep(POLL_MS);
  }
  assert.fail(`timed out waiting until ${holds.toString()}`);
}

export async function chooseMenuItem(app: ElectronApplication, label: string): Promise<void> {
  await app.evaluate(({ BrowserWindow, Menu }, wanted) => {
    const items = Menu.getApplicationMenu()!.items.flatMap(({ submenu }) => submenu?.items ?? []);
    const [window] = BrowserWindow.getAllWindows();
    items.find((item) => item.label === wanted)!.click({}, window, window?.webContents);
  }, label);
}

/** Starts no programs. The result lists the files that the app has opened or shown in their folder. */
export async function catchOpenedFiles({ app, dataDir }: DesktopUnderTest): Promise<() => [string, string][]> {
  const bin = mkdtempSync(join(dataDir, 'bin-'));
  const log = join(bin, 'xdg-open.log');
  writeFileSync(log, '');
  writeFileSync(join(bin, 'xdg-open'), '#!/bin/sh\necho "open $1" >> "$0.log"\n', { mode: 0o755 });
  await app.evaluate(
    ({ shell }, files) => {
      process.env['PATH'] = `${files.bin}:${process.env['PATH']}`;
      shell.showItemInFolder = (path) => process.getBuiltinModule('fs').appendFileSync(files.log, `show ${path}\n`);
    },
    { bin, log },
  );
  return () => [...readFileSync(log, 'utf8').matchAll(/^(\w+) (.+)\n/gm)].map(([, action, path]) => [action!, path!]);
}

interface Shown {
  readonly title: string;
  readonly body: string;
  readonly click: () => void;
  readonly fail: (reason: string) => void;
}
declare global {
  var shownNotifications: Shown[];
}

export async function catchNotifications(app: ElectronApplication): Promise<void> {
  await app.evaluate(({ Notification }) => {
    globalThis.shownNotifications = [];
    Notification.isSupported = () => true;
    Notification.prototype.show = function show(this: Electron.Notification): void {
      globalThis.shownNotifications.push({
        title: this.title,
        body: this.body,
        click: () => void this.emit('click'),
        fail: (reason) => void this.emit('failed', {}, reason),
      });
    };
  });
}

type LaunchOptions = NonNullable<Parameters<typeof _electron.launch>[0]>;

async function launched(mark: string, options: LaunchOptions): Promise<ElectronApplication> {
  let failure: unknown;
  for (const timeout of LAUNCH_TRIES_MS) {
    try {
      return await _electron.launch({ ...options, timeout });
    } catch (error) {
      if (!(error instanceof errors.TimeoutError)) throw error;
      failure = error;
      console.error('Playwright did not get hold of Electron');
      for (const { pid } of processesMarked(mark)) killQuietly(pid);
      await orphansAfter(mark);
    }
  }
  throw failure;
}

/** Chromium's sandbox does not run as root. */
function switches({ prepaint = false }: DesktopOptions): readonly string[] {
  return [...(process.getuid?.() === 0 ? ['--no-sandbox'] : []), ...(prepaint ? [] : [NO_PREPAINT])];
}

interface Surroundings {
  readonly dataDir: string;
  readonly display: string;
  readonly extra: Readonly<Record<string, string>>;
}

function environment({ dataDir, display, extra }: Surroundings): Record<string, string> {
  const inherited: Record<string, string> = {};
  for (const [name, value] of Object.entries(process.env)) {
    // VS Code's terminal sets this variable, which would make Electron run as plain Node.
    if (value !== undefined && name !== 'ELECTRON_RUN_AS_NODE') inherited[name] = value;
  }
  return {
    ...inherited,
    // The app must not delay the shutdown of the machine that runs the tests.
    DBUS_SYSTEM_BUS_ADDRESS: `unix:path=${join(dataDir, 'no-bus')}`,
    ...extra,
    DISPLAY: display,
    RINGLEAF_DATA_DIR: dataDir,
    RINGLEAF_NO_MDNS: '1',
    RINGLEAF_LISTEN: '/ip4/127.0.0.1/tcp/0',
  };
}

function killQuietly(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // The process has already exited.
  }
}
