// @tier full: desktop integration in depth
// @needs electron
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ElectronApplication, Page } from 'playwright-core';
import { PATIENCE_MS, SLOW } from '../../patience.ts';
import { catchOpenedFiles, type DesktopUnderTest, launchDesktop, untilShown, withDesktop } from './electron-harness.ts';
import { type FixtureApp, makeFixtureApp } from '../fixture/app.ts';
import { removeDir, temporaryDir } from '../../cluster/harness/member-harness.ts';
import { provideElectron, provideNamespaces, provideXvfb } from '../../provide/index.ts';
import { captureFailedTests } from '../harness/failures.ts';
import { soon } from '../harness/polling.ts';

declare global {
  interface Window {
    fixtureCall: (call: string) => Promise<{ pid: number; argv: string[] }>;
  }
}

const WAIT_MS = PATIENCE_MS;

captureFailedTests();

describe('the desktop shell in a real Electron', { concurrency: false }, () => {
  let fixture: FixtureApp;
  before(async () => {
    fixture = await makeFixtureApp();
  });
  after(() => fixture.remove());

  const withFixture = (
    env: Record<string, string>,
    args: readonly string[],
    check: (desktop: DesktopUnderTest) => Promise<void>,
  ): Promise<void> => withDesktop({ appDir: fixture.appDir, env, args }, check);

  test('the page has no Node access and calls the member through a port', async () => {
    await withFixture({}, ['--zone', 'attic'], async ({ page, dataDir, app }) => {
      const answer = await callMember(page, 'status');
      assert.notEqual(answer.pid, app.process().pid);
      assert.deepEqual(answer.argv, ['--data-dir', dataDir, '--zone', 'attic']);
      const seen = await page.evaluate(() => ({
        ringleaf: (window as unknown as { ringleaf: unknown }).ringleaf,
        node: ['require', 'process', 'module', 'Buffer', 'ipcRenderer'].filter((name) => name in window),
        origin: window.location.origin,
        nonce: document.querySelector<HTMLMetaElement>('meta[name=csp-nonce]')?.content ?? '',
      }));
      assert.deepEqual(seen.ringleaf, { desktop: true, platform: 'linux' });
      assert.deepEqual(seen.node, []);
      assert.equal(seen.origin, 'app://ringleaf');
      assert.match(seen.nonce, /^[A-Za-z0-9+/]{24}$/);
      const screenshot = process.env['RINGLEAF_SCREENSHOT'];
      if (screenshot !== undefined) await page.screenshot({ path: screenshot });
    });
  });

  test('the page can load only its own files and cannot navigate away', async (t) => {
    let requests = 0;
    const server = createServer((_request, response) => {
      requests += 1;
      response.writeHead(200, { 'access-control-allow-origin': '*' }).end();
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    t.after(() => void server.close());
    const website = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
    await withFixture({}, [], async ({ page, app }) => {
      await callMember(page, 'status');
      const before = page.url();
      const results = await page.evaluate(async (web) => {
        const statusOf = async (url: string): Promise<number | string> =>
          await fetch(url).then(
            (response) => response.status,
            () => 'refused',
          );
        return {
          own: await statusOf('app://ringleaf/page.js'),
          missing: await statusOf('app://ringleaf/nothing.js'),
          up: await statusOf('app://ringleaf/..%2f..%2fpackage.json'),
          upMain: await statusOf('app://ringleaf/..%2Fmain%2Findex.js'),
          host: await statusOf('app://other/page.js'),
          web: await statusOf(web),
          camera: await navigator.mediaDevices.getUserMedia({ video: true }).then(
            () => 'given',
            () => 'refused',
          ),
          notification: await Notification.requestPermission(),
          opened: window.open('app://ringleaf/') === null,
        };
      }, website);
      assert.deepEqual(results, {
        own: 200,
        missing: 404,
        up: 404,
        upMain: 404,
        host: 'refused',
        web: 'refused',
        camera: 'refused',
        notification: 'denied',
        opened: true,
      });
      await page.evaluate((web) => window.location.assign(web), website);
      await page.evaluate(() => window.location.assign('app://ringleaf/safe-mode'));
      await sleep(300);
      assert.equal(page.url(), before);
      assert.equal(requests, 0);
      assert.equal(app.windows().length, 1);
      const inline = await page.evaluate(() => {
        const script = document.createElement('script');
        try {
          script.textContent = 'window.injected = true';
          document.head.append(script);
        } catch {
          return 'refused by Trusted Types';
        }
        return 'injected' in window ? 'ran' : 'refused by the policy';
      });
      assert.equal(inline, 'refused by Trusted Types');
    });
  });

  test('the page may enter full screen', async () => {
    await withFixture({}, [], async ({ page }) => {
      await callMember(page, 'status');
      await page.evaluate(() => void document.body.requestFullscreen());
      await page.waitForFunction(() => document.fullscreenElement === document.body);
    });
  });

  test('an opened copy is deleted after a crash and at quitting', async () => {
    const dataDir = await temporaryDir();
    try {
      const crashing = await launchDesktop({ appDir: fixture.appDir, dataDir });
      const leftOver = await openCopy(crashing);
      crashing.app.process().kill('SIGKILL');
      await crashing.ended();
      let copy = '';
      await withDesktop({ appDir: fixture.appDir, dataDir }, async (desktop) => {
        await untilShown(() => !existsSync(leftOver));
        copy = await openCopy(desktop);
        assert.equal(textOf(copy), 'Plan');
      });
      assert.equal(existsSync(copy), false);
    } finally {
      await removeDir(dataDir);
    }
  });

  test('the window appears even if ready-to-show never fires', async () => {
    await withFixture({}, [], async ({ page, app }) => {
      await callMember(page, 'status');
      await app.evaluate(({ app: electron, BrowserWindow }) => {
        electron.removeAllListeners('window-all-closed').on('window-all-closed', () => undefined);
        electron.once('browser-window-created', (_event, window) =>
          setImmediate(() => window.removeAllListeners('ready-to-show')),
        );
        BrowserWindow.getAllWindows()[0]
          ?.once('closed', () => setImmediate(() => electron.emit('activate')))
          .destroy();
      });
      await soon(async () =>
        assert.deepEqual(
          await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().map((window) => window.isVisible())),
          [true],
        ),
      );
    });
  });

  // @needs namespaces
  test('a dictionary is requested only when spell checking is on', async () => {
    await provideNamespaces();
    const dataDir = await temporaryDir();
    try {
      assert.deepEqual(await requestsOfOneRun(fixture, dataDir), []);
      writeFileSync(join(dataDir, 'desktop.json'), '{"spelling":true}');
      await soon(async () => assert.match((await requestsOfOneRun(fixture, dataDir)).join(' '), /^https:\S+\.bdic$/));
      writeFileSync(join(dataDir, 'desktop.json'), '{"spelling":false}');
      assert.deepEqual(await requestsOfOneRun(fixture, dataDir), []);
    } finally {
      await removeDir(dataDir);
    }
  });

  test('a crashed member restarts and the page gets a new port', async () => {
    await withFixture({}, [], async ({ page }) => {
      const first = await callMember(page, 'status');
      await page.evaluate(() => void window.fixtureCall('crash'));
      await portsReach(page, 2);
      const second = await callMember(page, 'status');
      assert.notEqual(second.pid, first.pid);
    });
  });

  test('a reloaded page gets a port to the same member', async () => {
    await withFixture({}, [], async ({ page }) => {
      const first = await callMember(page, 'status');
      await page.reload();
      await soon(async () => assert.equal((await callMember(page, 'status')).pid, first.pid));
    });
  });

  test('a crash loop ends in safe mode with the reason', async () => {
    await withFixture({ FIXTURE_MODE: 'crash' }, [], async ({ page, dataDir }) => {
      await page.getByRole('heading', { name: 'can’t start' }).waitFor();
      await soon(async () => assert.match(await page.getByRole('alert').innerText(), /stopped 5 times.*code 70/), SLOW);
      assert.equal(startsIn(dataDir), 5);
    });
  });

  test('a permanent failure is shown at once and can be retried', async () => {
    await withFixture({ FIXTURE_MODE: 'locked' }, [], async ({ page, dataDir }) => {
      await page.getByRole('heading', { name: 'can’t start' }).waitFor();
      await soon(async () =>
        assert.equal(await page.getByRole('alert').innerText(), 'another <process> holds the data folder'),
      );
      assert.equal(startsIn(dataDir), 1);
      await page.getByRole('link', { name: 'Try again' }).click();
      await untilShown(() => startsIn(dataDir) === 2);
      await page.getByRole('heading', { name: 'can’t start' }).waitFor();
    });
  });

  test('a deep link opens its invite; a malicious link is ignored', async () => {
    await withFixture({}, ['ringleaf://join/abc_DEF-123', '--zone', 'evil'], async ({ page }) => {
      const answer = await callMember(page, 'status');
      await untilShown(() => page.url() === 'app://ringleaf/#/welcome?invite=abc_DEF-123');
      assert.equal(answer.argv.includes('--zone'), false);
    });
    await withFixture({}, ['ringleaf://join/<script>'], async ({ page }) => {
      await callMember(page, 'status');
      assert.equal(page.url(), 'app://ringleaf/');
    });
  });

  test('a second instance passes on its link and exits', async () => {
    await withFixture({}, [], async ({ page, dataDir, app }) => {
      await callMember(page, 'status');
      await page.evaluate(() => Object.assign(window, { draft: 'kept' }));
      const again = [fixture.appDir, '--data-dir', dataDir, 'ringleaf://join/second'];
      assert.equal(await desktopExitCode(app, again), 0);
      await untilShown(() => page.url() === 'app://ringleaf/#/welcome?invite=second');
      await soon(async () => assert.equal(await page.evaluate(() => 'draft' in window), true));
      assert.equal(startsIn(dataDir), 1);
    });
  });

  // @tier ci
  test('a second instance passes on its team, and names the options that need a restart', async () => {
    await withFixture({}, [], async ({ page, dataDir, app }) => {
      await callMember(page, 'status');
      let printed = '';
      const collect = (chunk: Buffer): void => void (printed += String(chunk));
      app.process().stderr?.on('data', collect);
      const args = [fixture.appDir, '--data-dir', dataDir, '--relay', '--team', 'Owners'];
      (await startAgain(app, args, 'pipe')).stderr?.on('data', collect);
      await soon(async () => assert.match(printed, /there is no team "Owners"/));
      await soon(async () => assert.match(printed, /quit it first to apply --relay/));
    });
  });

  test('an unusable data folder is reported with advice', async () => {
    await withFixture({}, [], async ({ app, dataDir }) => {
      const unusable = join(dataDir, 'unusable');
      mkdirSync(unusable);
      writeFileSync(join(unusable, 'window'), '');
      const second = await startAgain(app, [fixture.appDir, '--data-dir', unusable], 'pipe');
      let said = '';
      second.stderr?.on('data', (chunk: Buffer) => (said += String(chunk)));
      await untilShown(() => /Couldn’t use the data folder: .*Move the file/.test(said));
      second.kill('SIGTERM');
      await once(second, 'exit');
    });
  });

  test('the window saves its position and size', async () => {
    await withFixture({}, [], async ({ app, page, dataDir }) => {
      await callMember(page, 'status');
      await app.evaluate(({ BrowserWindow }) => {
        BrowserWindow.getAllWindows()[0]?.setBounds({ x: 40, y: 50, width: 900, height: 600 });
      });
      await untilShown(() => textOf(join(dataDir, 'window.json')).includes('"width":900'));
    });
  });

  test('quitting stops the member once and leaves no process', async () => {
    const desktop = await launchDesktop({ appDir: fixture.appDir });
    const { pid } = await callMember(desktop.page, 'status');
    assert.ok(desktop.processes().some((one) => one.pid === pid));
    const journal = join(desktop.dataDir, 'journal.txt');
    await desktop.app.evaluate(({ app }) => app.quit());
    await untilShown(() => textOf(journal).includes('stop'));
    assert.equal(
      textOf(journal)
        .split('\n')
        .filter((line) => line === 'stop').length,
      1,
    );
    await desktop.ended();
  });

  test('a member that hangs is killed after the deadline', async () => {
    const desktop = await launchDesktop({ appDir: fixture.appDir, env: { FIXTURE_MODE: 'hang' } });
    const { pid } = await callMember(desktop.page, 'status');
    assert.ok(
      desktop.processes().some((one) => one.pid === pid),
      'the process list must include the member',
    );
    await desktop.stop();
  });

  test('when the shell is killed, its member ends too', async () => {
    const desktop = await launchDesktop({ appDir: fixture.appDir });
    const { pid } = await callMember(desktop.page, 'status');
    assert.ok(
      desktop.processes().some((one) => one.pid === pid),
      'the process list must include the member',
    );
    desktop.app.process().kill('SIGKILL');
    await desktop.ended();
  });
});

/**
 * Opens a file as the window does.
 * @returns the path that would be passed to the default application.
 */
async function openCopy(desktop: DesktopUnderTest): Promise<string> {
  const { page } = desktop;
  await callMember(page, 'status');
  const opened = await catchOpenedFiles(desktop);
  await page.evaluate(() => {
    const link = Object.assign(document.createElement('a'), {
      href: URL.createObjectURL(new Blob(['Plan'])),
      download: 'Plan.txt',
    });
    window.addEventListener(
      'message',
      ({ data }: MessageEvent<{ type?: string }>) => data.type === 'ringleaf-desktop-state' && link.click(),
    );
    window.postMessage({ type: 'ringleaf-desktop-ask', request: { type: 'open-file', url: link.href } }, '/');
  });
  await untilShown(() => opened().length === 1);
  const [action, path] = opened()[0]!;
  assert.equal(action, 'open');
  return path;
}

/**
 * Runs the app until its page has loaded, without network or DNS.
 * @returns the HTTP(S) URLs in Chromium's net log.
 */
async function requestsOfOneRun({ appDir }: FixtureApp, dataDir: string): Promise<readonly string[]> {
  const [{ executablePath }, xvfb] = await Promise.all([provideElectron(), provideXvfb()]);
  const [journal, netLog] = [join(dataDir, 'journal.txt'), join(dataDir, 'net-log.json')];
  writeFileSync(journal, '');
  const args = [
    '--net',
    executablePath,
    '--no-sandbox',
    '--host-resolver-rules=MAP * ~NOTFOUND',
    `--log-net-log=${netLog}`,
    appDir,
    '--data-dir',
    dataDir,
  ];
  const desktop = spawn('unshare', args, {
    env: { ...process.env, ELECTRON_RUN_AS_NODE: undefined, DISPLAY: xvfb.display },
    stdio: 'ignore',
  });
  const exited = once(desktop, 'exit');
  try {
    // The shell and the page are the member's two clients.
    await untilShown(() => textOf(journal).match(/^client$/gm)?.length === 2);
  } finally {
    desktop.kill('SIGTERM');
    await exited;
    await xvfb.stop();
  }
  return [...new Set(readFileSync(netLog, 'utf8').match(/(?<="url":")https?:[^"]+/g))];
}

/** Starts a second instance of the same Electron on the same display. */
async function startAgain(
  app: ElectronApplication,
  args: readonly string[],
  stdio: 'inherit' | 'pipe',
): Promise<ChildProcess> {
  const { file, env } = await app.evaluate(() => ({ file: process.execPath, env: process.env }));
  const switches = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  return spawn(file, [...switches, ...args], { env, stdio, timeout: WAIT_MS });
}

/** Starts a second instance and returns its exit code. */
async function desktopExitCode(app: ElectronApplication, args: readonly string[]): Promise<number | null> {
  const [code]: unknown[] = await once(await startAgain(app, args, 'inherit'), 'exit');
  return typeof code === 'number' ? code : null;
}

async function callMember(page: Page, call: string): Promise<{ pid: number; argv: string[] }> {
  await portsReach(page, 1);
  return await page.evaluate(async (name) => await window.fixtureCall(name), call);
}

async function portsReach(page: Page, count: number): Promise<void> {
  await page.waitForFunction((wanted) => Number(document.querySelector('#ports')?.textContent) >= wanted, count, {
    timeout: WAIT_MS,
  });
}

function startsIn(dataDir: string): number {
  return textOf(join(dataDir, 'journal.txt'))
    .split('\n')
    .filter((line) => line.startsWith('start ')).length;
}

function textOf(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}
