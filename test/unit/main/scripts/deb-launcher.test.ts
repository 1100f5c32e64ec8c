/** Runs the Debian package's command with a script in place of the app. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { CLI_SWITCH, HEADLESS_SWITCHES } from '../../../../main/desktop/cli-mode.ts';
import { launchOf } from '../../../../main/desktop/launch.ts';
import { APP_FOLDER, launcherText } from '../../../../main/scripts/deb-files.ts';
import { SKIP } from '../../../systems.ts';

test('a command runs the command line, whatever options precede it', { skip: SKIP.withoutShell }, (t) => {
  const root = mkdtempSync(join(tmpdir(), 'ringleaf-launcher-'));
  t.after(() => rmSync(root, { recursive: true }));
  for (const [folder, text] of [
    ['usr/bin', launcherText()],
    [APP_FOLDER, '#!/bin/sh\nprintf %s "$*"'],
  ] as const) {
    mkdirSync(join(root, folder), { recursive: true });
    writeFileSync(join(root, folder, 'ringleaf'), text, { mode: 0o755 });
  }
  const run = (line: string): string => String(execFileSync(join(root, 'usr/bin/ringleaf'), line.match(/\S+/g) ?? []));
  for (const line of [
    'status',
    '--json put stock b.md x',
    '--data-dir /d --team=Owners status',
    '--w all put stock b.md x',
    'join ringleaf://join/abc',
    '--version',
    '-v',
    '--team Owners --help',
    '--json',
  ])
    assert.equal(run(line), [...HEADLESS_SWITCHES, CLI_SWITCH, '--', line].join(' '));
  for (const line of [
    '',
    '--hidden --no-sandbox',
    '--team status',
    '--relay --announce /ip4/127.0.0.1/tcp/1',
    'ringleaf://join/abc status',
    '--data-dir /d Ringleaf://join/abc',
  ])
    assert.equal(run(line), line);
});

test('the app passes the options of start to its member, except one-time actions', () => {
  const args = ['--relay', '--keep-everything', '--announce', '/ip4/127.0.0.1/tcp/1'];
  const { memberArgs } = launchOf([...args, '--new-identity', '--open'], { env: {}, appData: '/app' });
  assert.deepEqual(memberArgs.slice(2), args);
});
