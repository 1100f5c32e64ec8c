import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';

const MODULE = new URL('../../../../main/desktop/login-item.ts', import.meta.url).href;
const FOLDER = ['--data-dir', 'C:\\Users\\Ada Lovelace\\Data\\'];
const ELECTRON = `data:text/javascript,${encodeURIComponent(`
  export const calls = [];
  const record = ({ args }) => calls.push(args);
  export const app = { getAppPath: () => 'my checkout', setLoginItemSettings: record, getLoginItemSettings: record };
`)}`;
const SCRIPT = `
  import { registerHooks } from 'node:module';
  registerHooks({ resolve: (name, context, next) => next(name === 'electron' ? "${ELECTRON}" : name, context) });
  const { app, calls } = await import('electron');
  const { setStartsAtLogin, startsAtLogin } = await import("${MODULE}");
  Object.defineProperty(process, 'platform', { value: 'win32' });
  for (app.isPackaged of [true, false]) {
    setStartsAtLogin(true, ${JSON.stringify(FOLDER)});
    startsAtLogin(${JSON.stringify(FOLDER)});
  }
  console.log(JSON.stringify(calls));
`;

test("Windows' login item gets unquoted arguments, and the app's path in a checkout", () => {
  const printed = execFileSync(process.execPath, ['--input-type=module'], { input: SCRIPT, encoding: 'utf8' });
  const installed = [...FOLDER, '--hidden'];
  const checkout = ['my checkout', ...installed];
  assert.deepEqual(JSON.parse(printed), [installed, installed, checkout, checkout]);
});
