// @tier full: installing, packaging or developer commands
/** Tests the contents of the app when it is packaged for each platform. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, before, test } from 'node:test';
import { listPackage } from '@electron/asar';
import { Arch, build as runBuilder, DIR_TARGET, Platform } from 'electron-builder';
import { build, PROJECT_ROOT } from '../../../main/scripts/build.ts';

const PREBUILDS = '/node_modules/classic-level/prebuilds';
const TARGETS = [
  { platform: Platform.LINUX, arch: Arch.x64, program: 'electron', binary: 'linux-x64/classic-level.node' },
  { platform: Platform.LINUX, arch: Arch.arm64, program: 'electron', binary: 'linux-arm64/classic-level.armv8.node' },
  { platform: Platform.WINDOWS, arch: Arch.x64, program: 'electron.exe', binary: 'win32-x64/classic-level.node' },
  {
    platform: Platform.MAC,
    arch: Arch.x64,
    program: 'Electron.app/Contents/MacOS/Electron',
    binary: 'darwin-x64+arm64/classic-level.node',
  },
  {
    platform: Platform.MAC,
    arch: Arch.arm64,
    program: 'Electron.app/Contents/MacOS/Electron',
    binary: 'darwin-x64+arm64/classic-level.node',
  },
];

const folder = mkdtempSync(join(tmpdir(), 'ringleaf-platforms-'));
before(async () => {
  await build();
});
after(() => rmSync(folder, { recursive: true }));

for (const { platform, arch, program, binary } of TARGETS) {
  const name = `${platform.nodeName}-${Arch[arch]}`;
  test(`the ${name} package contains that platform’s binaries`, async () => {
    const electronDist = join(folder, name, 'electron');
    mkdirSync(dirname(join(electronDist, program)), { recursive: true });
    writeFileSync(join(electronDist, program), 'no program');
    const output = join(folder, name, 'out');
    const config = { electronDist, electronVersion: '46.0.0', electronFuses: null, directories: { output } };
    // The archive is written first. Windows and macOS builds then fail to patch the executable, which is a dummy here.
    const failure = await runBuilder({
      projectDir: PROJECT_ROOT,
      targets: platform.createTarget(DIR_TARGET, arch),
      publish: 'never',
      config,
    }).then(() => null, String);
    const archive =
      readdirSync(output, { recursive: true, encoding: 'utf8' }).find((file) => file.endsWith('app.asar')) ??
      assert.fail(`nothing was packed: ${failure}`);
    const natives = listPackage(join(output, archive), { isPack: false }).filter((file) => file.endsWith('.node'));
    assert.deepEqual(natives, [
      `${PREBUILDS}/${binary}`,
      `/node_modules/sodium-native/prebuilds/${name}/sodium-native.node`,
    ]);
  });
}
