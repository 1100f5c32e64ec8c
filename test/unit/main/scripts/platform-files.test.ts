import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { cliArgsOf } from '../../../../main/desktop/cli-mode.ts';
import { completeMacApp, completeWindowsApp } from '../../../../main/scripts/platform-files.ts';
import { SKIP } from '../../../systems.ts';

const folder = mkdtempSync(join(tmpdir(), 'ringleaf platform '));
after(() => rmSync(folder, { recursive: true }));

/** The type and the size of an LC_UUID load command. */
const UUID_COMMAND = Buffer.from('1b00000018000000', 'hex');
const PREBUILDS = join(import.meta.dirname, '../../../../node_modules/sodium-native/prebuilds');
const machO = (arch: string): Buffer => readFileSync(join(PREBUILDS, `darwin-${arch}/sodium-native.node`));

/** Returns the bundle's Contents folder. */
function macApp(executable: Buffer, appId = 'org.example.a'): string {
  const dist = mkdtempSync(join(folder, 'mac-'));
  const contents = join(dist, 'Ringleaf.app/Contents');
  mkdirSync(join(contents, 'MacOS'), { recursive: true });
  writeFileSync(join(contents, 'MacOS/Ringleaf'), executable, { mode: 0o755 });
  writeFileSync(join(dist, 'LICENSE'), 'Electron');
  writeFileSync(join(dist, 'LICENSES.chromium.html'), 'Chromium');
  completeMacApp(join(dist, 'Ringleaf.app'), dist, appId);
  return contents;
}

test('the Mac executable gets a reproducible UUID of its own, and no other byte changes', () => {
  for (const original of [machO('x64'), machO('arm64')]) {
    const start = original.indexOf(UUID_COMMAND) + UUID_COMMAND.length;
    const uuidFor = (appId: string): string => {
      const image = readFileSync(join(macApp(original, appId), 'MacOS/Ringleaf'));
      const uuid = image.toString('hex', start, start + 16);
      assert.ok(!image.equals(original));
      original.copy(image, start, start, start + 16);
      assert.ok(image.equals(original));
      return uuid;
    };
    assert.equal(uuidFor('a'), uuidFor('a'));
    assert.notEqual(uuidFor('a'), uuidFor('b'));
  }
});

test('packing fails if the UUID cannot be replaced', () => {
  assert.throws(() => macApp(Buffer.from('cafebabe', 'hex')), /not a thin/);
  const image = machO('arm64');
  image.writeUInt32LE(0, image.indexOf(UUID_COMMAND));
  assert.throws(() => macApp(image), /no UUID/);
});

test('the Mac app contains the licences of Electron and Chromium', () => {
  const resources = join(macApp(machO('arm64')), 'Resources');
  assert.equal(readFileSync(join(resources, 'LICENSE.electron.txt'), 'utf8'), 'Electron');
  assert.equal(readFileSync(join(resources, 'LICENSES.chromium.html'), 'utf8'), 'Chromium');
});

test('the Mac command starts the command line through a symbolic link', { skip: SKIP.withoutShell }, () => {
  const contents = macApp(machO('arm64'));
  writeFileSync(join(contents, 'MacOS/Ringleaf'), '#!/bin/sh\nprintf "%s\\n" "$0" "$@"\n');
  const link = join(folder, 'ringleaf');
  symlinkSync(join(contents, 'Resources/bin/ringleaf'), link);
  const argv = execFileSync(link, ['get', 'two words'], { encoding: 'utf8' }).trim().split('\n');
  assert.deepEqual(cliArgsOf(argv), ['get', 'two words']);
});

test('the Windows command passes its arguments to the command line', () => {
  completeWindowsApp(folder);
  assert.deepEqual(cliArgsOf(readFileSync(join(folder, 'bin/ringleaf.cmd'), 'utf8').trim().split(' ')), ['%*']);
});

test("the Windows command keeps Electron's empty line out of standard output", { skip: SKIP.withoutShell }, () => {
  completeWindowsApp(folder);
  const app = join(folder, 'app.mjs');
  writeFileSync(
    app,
    `import { writeSync } from 'node:fs';
    import { restoreOutputStreams } from ${JSON.stringify(import.meta.resolve('../../../../main/desktop/cli-mode.ts'))};
    writeSync(1, '\\r\\n');
    restoreOutputStreams(process.argv);
    process.stdout.write('value');
    console.error('warning');`,
  );
  // A POSIX shell has the same syntax for these redirections.
  const line = readFileSync(join(folder, 'bin/ringleaf.cmd'), 'utf8').replace(/^@".*?"/, '"$@"');
  const { stdout, stderr } = spawnSync('sh', ['-c', line, 'sh', process.execPath, app], { encoding: 'utf8' });
  assert.deepEqual({ stdout, stderr }, { stdout: 'value', stderr: '\r\nwarning\n' });
});
