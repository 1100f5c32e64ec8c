import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';

const MODULE = new URL('../../../../main/desktop/login-item.ts', import.meta.url).href;
const FOLDER = ['--data-dir', 'C:\\Users\\Ada Lovelace\\Data\\'];
const ELECTRON = 'data:text/javascript,export const app = {}';

/** Runs `script` with an empty `app` of Electron, and returns what it has added to `results`. */
function runOn(platform: NodeJS.Platform, script: string): unknown {
  const input = `
    import { registerHooks } from 'node:module';
    registerHooks({ resolve: (name, context, next) => next(name === 'electron' ? "${ELECTRON}" : name, context) });
    const { app } = await import('electron');
    const { setStartsAtLogin, startsAtLogin, wasOpenedAtLogin } = await import("${MODULE}");
    Object.defineProperty(process, 'platform', { value: '${platform}' });
    app.getAppPath = () => 'my checkout';
    const results = [];
    ${script}
    console.log(JSON.stringify(results));
  `;
  return JSON.parse(execFileSync(process.execPath, ['--input-type=module'], { input, encoding: 'utf8' }));
}

test("Windows' login item gets unquoted arguments, and the app's path in a checkout", () => {
  const script = `
    app.setLoginItemSettings = app.getLoginItemSettings = ({ args }) => results.push(args);
    for (app.isPackaged of [true, false]) {
      setStartsAtLogin(true, ${JSON.stringify(FOLDER)});
      startsAtLogin(${JSON.stringify(FOLDER)});
    }`;
  const installed = [...FOLDER, '--hidden'];
  const checkout = ['my checkout', ...installed];
  assert.deepEqual(runOn('win32', script), [installed, installed, checkout, checkout]);
});

test('a login item that Task Manager has disabled is off', () => {
  const script = `
    process.execPath = 'C:/Program Files/Ringleaf.exe';
    for (const [openAtLogin, isEnabled] of [[true, true], [true, false], [false, true]]) {
      app.getLoginItemSettings = ({ path }) =>
        ({ openAtLogin, executableWillLaunchAtLogin: isEnabled && path === '"C:/Program Files/Ringleaf.exe"' });
      results.push(startsAtLogin([]));
    }`;
  assert.deepEqual(runOn('win32', script), [true, false, false]);
});

test('macOS reports a start at login without arguments', () => {
  const script = `
    for (const atLogin of [true, false]) {
      app.getLoginItemSettings = () => ({ openAtLogin: true, wasOpenedAtLogin: atLogin });
      results.push(wasOpenedAtLogin());
    }
    results.push(startsAtLogin([]));`;
  assert.deepEqual(runOn('darwin', script), [true, false, true]);
});
