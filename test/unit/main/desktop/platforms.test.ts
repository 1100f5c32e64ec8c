import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { memberDataDir } from '../../../../main/base/device/data-dir-name.ts';
import { launchOf } from '../../../../main/desktop/launch.ts';
import { watchPower, watchSessionEnd } from '../../../../main/desktop/session-end.ts';
import { filesToSpare } from '../../../../main/base/runtime/open-files.ts';

function onWindows<T>(run: () => T): T {
  const { platform } = process;
  Object.defineProperty(process, 'platform', { value: 'win32' });
  try {
    return run();
  } finally {
    Object.defineProperty(process, 'platform', { value: platform });
  }
}

for (const [rule, files, expected] of [
  ['a new data folder is local', ['roaming/Ringleaf/Crashpad'], 'local'],
  ['an old data folder stays', ['roaming/Ringleaf/identity.key'], 'roaming'],
  ['an old store without its key stays', ['roaming/Ringleaf/store/CURRENT'], 'roaming'],
  ['old further teams stay', ['roaming/Ringleaf-teams/teams.json'], 'roaming'],
  ['an unreachable profile starts no new folder', [], 'roaming'],
  ['a folder without a team hides none', ['local/Ringleaf/identity.key', 'roaming/Ringleaf/team.charter'], 'roaming'],
  ['a roamed folder hides no local team', ['local/Ringleaf/team.charter', 'roaming/Ringleaf/team.charter'], 'local'],
] as const)
  test(`for app and command line on Windows, ${rule}`, (context) => {
    const root = mkdtempSync(join(tmpdir(), 'ringleaf-'));
    context.after(() => rmSync(root, { recursive: true }));
    for (const file of files) {
      mkdirSync(dirname(join(root, file)), { recursive: true });
      writeFileSync(join(root, file), '');
    }
    const env = { APPDATA: join(root, 'roaming'), LOCALAPPDATA: join(root, 'local') };
    const dir = join(root, expected, 'Ringleaf');
    assert.deepEqual(
      onWindows(() => [memberDataDir(undefined, env), launchOf([], { env, appData: env.APPDATA }).dataDir]),
      [dir, dir],
    );
  });

test('Windows needs no diagnostic report, and further teams reuse the limit', (context) => {
  const report = context.mock.method(process.report, 'getReport');
  assert.deepEqual([onWindows(filesToSpare), filesToSpare(), report.mock.callCount()], [Infinity, Infinity, 0]);
});

test('a shutdown waits for the app to quit, and is not the first event that the app listens to', () => {
  const monitor = new EventEmitter();
  const calls: string[] = [];
  watchPower(monitor, { setAsleep: (isAsleep) => calls.push(`asleep ${isAsleep}`), quit: () => calls.push('quit') });
  assert.notEqual(monitor.eventNames()[0], 'shutdown');
  for (const name of ['suspend', 'resume', 'shutdown'])
    monitor.emit(name, { preventDefault: () => calls.push('delay') });
  assert.deepEqual(calls, ['asleep true', 'asleep false', 'delay', 'quit']);
});

test('an announced end of the session quits only for unsaved work, and the end itself stops the member', () => {
  for (const [isUnsaved, hasUploads, expected] of [
    [false, false, []],
    [true, false, ['delay', 'quit']],
    [false, true, ['delay', 'ask']],
  ] as const) {
    const window = new EventEmitter();
    const calls: string[] = [];
    watchSessionEnd(window, {
      hasUnsavedTyping: () => isUnsaved,
      hasUploads: () => hasUploads,
      quit: (asks) => calls.push(asks ? 'ask' : 'quit'),
      stopMemberSync: () => calls.push('stop'),
    });
    window.emit('query-session-end', { preventDefault: () => calls.push('delay') });
    assert.deepEqual(calls.splice(0), expected);
    window.emit('session-end');
    assert.deepEqual(calls, ['stop']);
  }
});
