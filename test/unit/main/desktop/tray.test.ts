import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';

const DESKTOP = new URL('../../../../main/desktop/', import.meta.url).href;
const ELECTRON = `
  import { EventEmitter } from 'node:events';
  export const Menu = { buildFromTemplate: (items) => items };
  export class Tray extends EventEmitter {
    setToolTip() {}
    setContextMenu() { Tray.shown = this; }
  }`;

/** Electron emits `click` on every system. On macOS, the same click also opens the menu. */
function actionsOfClick(platform: NodeJS.Platform): unknown {
  const input = `
    import { registerHooks } from 'node:module';
    const fake = ${JSON.stringify(`data:text/javascript,${encodeURIComponent(ELECTRON)}`)};
    registerHooks({ resolve: (name, context, next) => next(name === 'electron' ? fake : name, context) });
    const { Tray } = await import('electron');
    const { TrayIcon } = await import("${DESKTOP}tray.ts");
    Object.defineProperty(process, 'platform', { value: '${platform}' });
    const actions = [];
    new TrayIcon('icons', ({ action }) => actions.push(action)).show({ state: 'fine', tooltip: '', items: [] });
    Tray.shown.emit('click');
    console.log(JSON.stringify(actions));
  `;
  return JSON.parse(execFileSync(process.execPath, ['--input-type=module'], { input, encoding: 'utf8' }));
}

test('a click on the icon opens the window, except on macOS, where it opens the menu', () => {
  assert.deepEqual((['darwin', 'win32', 'linux'] as const).map(actionsOfClick), [[], ['open'], ['open']]);
});
