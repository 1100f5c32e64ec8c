import assert from 'node:assert/strict';
import { resolve, sep } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { HEADLESS_SWITCHES, ownCommand } from '../../../../../main/base/device/own-command.ts';

const SWITCHES = [...HEADLESS_SWITCHES, '--ringleaf-cli', '--'];
const chunkIn = (folder: string): string => pathToFileURL(`${folder}/dist/main/chunk.js`).href;
const inApp = (execPath: string, env: NodeJS.ProcessEnv, folder = '/resources/app.asar') =>
  ownCommand({ execPath, env, versions: { electron: '45.0.0' } }, chunkIn(folder));

test('a checkout and an npm package run their launcher with the current Node', () => {
  const launcher = resolve(import.meta.dirname, '../../../../../main/ringleaf.js');
  assert.deepEqual(ownCommand(), { command: process.execPath, args: [launcher] });
  const node = { execPath: '/bin/node', env: { RINGLEAF_APP: '/inherited' }, versions: {} };
  assert.deepEqual(ownCommand(node, chunkIn('/Jörg B/ringleaf')), {
    command: '/bin/node',
    args: [resolve('/Jörg B/ringleaf/main/ringleaf.js')],
  });
});

test('an installed app names its own executable, not the helper that runs the member', () => {
  for (const command of [
    '/Applications/Ringleaf.app/Contents/MacOS/Ringleaf',
    String.raw`C:\Program Files\Ringleaf\Ringleaf.exe`,
    '/opt/Ringleaf/ringleaf',
  ]) {
    assert.deepEqual(inApp('/helper', { RINGLEAF_APP: command }), { command, args: SWITCHES });
    assert.deepEqual(inApp(command, {}), { command, args: SWITCHES });
  }
});

test('an AppImage names its file, and the variables of another AppImage are ignored', () => {
  const env = { APPIMAGE: '/apps/One.AppImage', APPDIR: '/tmp/.mount_a' };
  assert.equal(inApp('/tmp/.mount_a/ringleaf', env).command, '/apps/One.AppImage');
  assert.equal(inApp('/opt/Ringleaf/ringleaf', env).command, '/opt/Ringleaf/ringleaf');
});

test('Electron in a checkout also gets the app folder', () => {
  assert.deepEqual(inApp('/electron', {}, '/src').args, [resolve('/src/dist/main') + sep, ...SWITCHES]);
});
