// @tier ci
// @needs electron
/** Tests how the app ends: with the system, and when its window closes. Windows and macOS are imitated. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import type { ElectronApplication } from 'playwright-core';
import { ask, removeDir, socketOf, soon, temporaryDir } from '../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../patience.ts';
import { type DesktopOptions, type DesktopUnderTest, untilShown } from './electron-harness.ts';
import {
  assertSignedOff,
  checkJoinAndShutdown,
  joiningOptions,
  openOffice,
  withDoomedDesktop,
  withTray,
} from './shutdown-steps.ts';

async function memberPid({ app }: DesktopUnderTest): Promise<number> {
  const metrics = await app.evaluate(({ app: electron }) => electron.getAppMetrics());
  return metrics.find(({ name }) => name === 'Ringleaf member')?.pid ?? assert.fail('no member');
}

/**
 * Imitates Electron's handling of WM_ENDSESSION: every window gets the event, and then the app and its member are
 * killed without another turn of the event loop.
 * @returns how long the handlers blocked, in milliseconds.
 */
async function endSession(desktop: DesktopUnderTest): Promise<number> {
  const child = desktop.app.process();
  let output = '';
  child.stdout?.on('data', (bytes: Buffer) => (output += bytes.toString()));
  const exited = once(child, 'exit');
  const ending = desktop.app.evaluate(
    ({ BaseWindow }, pid) => {
      const startedAt = performance.now();
      for (const window of BaseWindow.getAllWindows()) window.emit('session-end', { reasons: ['shutdown'] });
      process.kill(pid, 'SIGKILL');
      process.stdout.write(`blocked ${Math.round(performance.now() - startedAt)} ms\n`);
      process.kill(process.pid, 'SIGKILL');
    },
    await memberPid(desktop),
  );
  await assert.rejects(ending, /closed/);
  await exited;
  await untilShown(() => /blocked \d+ ms/.test(output));
  return Number(/blocked (\d+) ms/.exec(output)?.[1]);
}

async function aloneOptions(t: TestContext, closeToTray: boolean): Promise<DesktopOptions> {
  const dir = await temporaryDir();
  t.after(() => removeDir(dir));
  const dataDir = join(dir, 'desk');
  mkdirSync(dataDir, { mode: 0o700 });
  writeFileSync(join(dataDir, 'desktop.json'), JSON.stringify({ closeToTray }));
  // A hidden start looks for the tray before it does anything else.
  const beforeWindow = async (app: ElectronApplication): Promise<void> => {
    await soon(async () => assert.equal((await ask(socketOf(dataDir), 'GET', '/v1/status')).status, 200));
    await app.evaluate(({ app: electron }) => void electron.emit('activate'));
  };
  return { dataDir, env: withTray(dir), args: ['--hidden', '--create-team', 'Lab'], beforeWindow };
}

async function imitateMac({ app, page }: DesktopUnderTest): Promise<void> {
  await page.getByTestId('team-switcher').waitFor();
  await app.evaluate(() => void Object.defineProperty(process, 'platform', { value: 'darwin' }));
}

test('the end of a Windows session waits until the member has signed off and closed its store', TIMEOUT, async (t) => {
  const office = await openOffice(t);
  const options = await joiningOptions(office);
  await withDoomedDesktop(options, async (desktop) => {
    await desktop.page.getByTestId('team-switcher').waitFor();
    const blockedMs = await endSession(desktop);
    t.diagnostic(`blocked for ${blockedMs} ms`);
    assert.ok(blockedMs < 4_000, `blocked for ${blockedMs} ms`);
  });
  await assertSignedOff(office, options.dataDir);
});

// @tier full: waits for the deadline
test('a hung member delays the end of a Windows session by 4 s', TIMEOUT, async (t) => {
  await withDoomedDesktop(await aloneOptions(t, true), async (desktop) => {
    process.kill(await memberPid(desktop), 'SIGSTOP');
    const blockedMs = await endSession(desktop);
    assert.ok(blockedMs >= 4_000 && blockedMs < 5_000, `blocked for ${blockedMs} ms`);
  });
});

// @needs logind
test('the app joins by --join in the tray, and delays a Linux shutdown until it has signed off', TIMEOUT, (t) =>
  checkJoinAndShutdown(t, {}),
);

// @tier full: desktop integration in depth
test('on macOS, "Quit on close" quits', TIMEOUT, async (t) => {
  await withDoomedDesktop(await aloneOptions(t, false), async (desktop) => {
    await imitateMac(desktop);
    const child = desktop.app.process();
    await desktop.app.evaluate(
      ({ BrowserWindow }) => void setImmediate(() => BrowserWindow.getAllWindows()[0]?.close()),
    );
    await untilShown(() => child.exitCode === 0);
  });
});

// @tier full: desktop integration in depth
test('on macOS, a window leaves full screen before it hides, unless it is reopened', TIMEOUT, async (t) => {
  await withDoomedDesktop(await aloneOptions(t, true), async (desktop) => {
    await imitateMac(desktop);
    for (const isReopened of [true, false]) {
      const steps = await desktop.app.evaluate(({ app, BrowserWindow }, reopens) => {
        const window = BrowserWindow.getAllWindows()[0]!;
        const calls: string[] = [];
        // macOS leaves full screen in an animation, and reports its end.
        window.isFullScreen = () => !calls.includes('left');
        window.setFullScreen = (isOn) => void calls.push(`full screen ${isOn}`);
        window.hide = () => void calls.push('hide');
        window.emit('close', { preventDefault: () => calls.push('keep') });
        if (reopens) app.emit('activate');
        calls.push('left');
        window.emit('leave-full-screen');
        return calls;
      }, isReopened);
      assert.deepEqual(steps, ['keep', 'full screen false', 'left', ...(isReopened ? [] : ['hide'])]);
    }
  });
});
