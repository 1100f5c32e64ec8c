import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { autostartDir, autostartText, isAutostartOn, setAutostart } from '../../../../main/desktop/autostart.ts';
import { relaunchArgs, launchOf } from '../../../../main/desktop/launch.ts';

test('the folder is that of the XDG specification', () => {
  assert.equal(autostartDir({}, '/home/ada'), join('/home/ada/.config/autostart'));
  assert.equal(autostartDir({ XDG_CONFIG_HOME: '/x' }, '/home/ada'), join('/x/autostart'));
  assert.equal(autostartDir({ XDG_CONFIG_HOME: 'relative' }, '/home/ada'), join('/home/ada/.config/autostart'));
});

test('the autostart entry escapes and quotes its command', () => {
  const text = autostartText(['/opt/Ring "leaf"/a$b`c\\d', '100%', '--hidden']);
  assert.match(text, /^\[Desktop Entry\]\nType=Application\nName=Ringleaf\n/);
  const exec = /^Exec=(.*)$/m.exec(text)?.[1] ?? '';
  // Parses the entry as a desktop does: string escapes first, then quoted arguments.
  const args = [...exec.replaceAll('\\\\', '\\').matchAll(/"((?:[^"\\]|\\.)*)"/g)].map(([, quoted = '']) =>
    quoted.replace(/\\(.)/g, '$1').replaceAll('%%', '%'),
  );
  assert.deepEqual(args, ['/opt/Ring "leaf"/a$b`c\\d', '100%', '--hidden']);
  assert.match(exec, / "100%%" /, 'a percent sign must be escaped');
  assert.throws(() => autostartText(['a\nExec=evil']));
});

test('start at login writes and removes its file', () => {
  const home = mkdtempSync(join(tmpdir(), 'ringleaf-autostart-'));
  try {
    const folder = autostartDir({}, home);
    assert.equal(isAutostartOn(folder), false);
    setAutostart(folder, ['/usr/bin/ringleaf', '--hidden']);
    assert.equal(isAutostartOn(folder), true);
    assert.deepEqual(readdirSync(folder), ['ringleaf.desktop'], 'no temporary file may remain');
    assert.match(readFileSync(join(folder, 'ringleaf.desktop'), 'utf8'), /^Exec="\/usr\/bin\/ringleaf" "--hidden"$/m);
    for (const line of ['Hidden=true', 'X-GNOME-Autostart-enabled = false']) {
      writeFileSync(join(folder, 'ringleaf.desktop'), `[Desktop Entry]\n${line}\n`);
      assert.equal(isAutostartOn(folder), false, line);
    }
    setAutostart(folder, null);
    setAutostart(folder, null);
    assert.deepEqual(readdirSync(folder), []);
  } finally {
    rmSync(home, { recursive: true });
  }
});

test('a start at login is hidden, on any data folder', () => {
  const surroundings = { env: {}, appData: '/app' };
  assert.equal(launchOf(['ringleaf', '--hidden'], surroundings).hidden, true);
  assert.equal(launchOf(['ringleaf', 'ringleaf://join/a', '--hidden'], surroundings).hidden, false);
  assert.deepEqual(launchOf(['ringleaf'], surroundings).dataDirArgs, []);
  assert.deepEqual(launchOf(['ringleaf', '--data-dir', '/d'], surroundings).dataDirArgs, ['--data-dir', resolve('/d')]);
});

test('a relaunch is visible and gets only the new link', () => {
  const first = ['app', '--data-dir', '/d', '--hidden', 'ringleaf://join/old'];
  assert.deepEqual(relaunchArgs(first, null), ['app', '--data-dir', '/d']);
  assert.deepEqual(relaunchArgs(first, { invite: 'new' }), ['app', '--data-dir', '/d', 'ringleaf://join/new']);
});

test('the value of --join is no link, so later options count', () => {
  const invite = 'ringleaf://join/abc';
  for (const option of [['--join', invite], [`--join=${invite}`]]) {
    const argv = ['app', ...option, '--hidden', '--data-dir', '/d'];
    const { link, hidden, memberArgs } = launchOf(argv, { env: {}, appData: '/app' });
    assert.deepEqual([link, hidden, memberArgs], [null, true, ['--data-dir', resolve('/d'), '--join', invite]]);
    assert.deepEqual(relaunchArgs(argv, { invite: 'new' }), [
      'app',
      `--join=${invite}`,
      '--data-dir',
      '/d',
      'ringleaf://join/new',
    ]);
  }
});

test('options after any other link are ignored, also by a relaunch', () => {
  for (const before of [[], ['--join', 'ringleaf://join/own'], ['--join=own'], ['--name'], ['--name', '--join']]) {
    const argv = ['app', ...before, 'ringleaf://join/abc', '--join', 'ringleaf://join/evil', '--hidden', '--relay'];
    const { link, hidden, memberArgs } = launchOf(argv, { env: {}, appData: '/app' });
    assert.deepEqual([link, hidden], [{ invite: 'abc' }, false]);
    assert.doesNotMatch([...memberArgs, ...relaunchArgs(argv, null)].join(' '), /abc|evil|relay/);
  }
});
