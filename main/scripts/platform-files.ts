/** Completes the packed app for Windows and macOS. These steps must run before the app is signed. */
import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CLI_SWITCH, HEADLESS_SWITCHES, SWAPPED_SWITCH } from '../desktop/cli-mode.ts';
import { launcherText } from './deb-files.ts';

// From <mach-o/loader.h>.
const MH_MAGIC_64 = 0xfeedfacf;
const NCMDS_OFFSET = 16;
const HEADER_BYTES = 32;
const LC_UUID = 0x1b;

/** Adds the `ringleaf` command in its own folder, because Windows prefers an .exe to a .cmd of the same name. */
export function completeWindowsApp(appDir: string): void {
  mkdirSync(join(appDir, 'bin'), { recursive: true });
  const switches = [...HEADLESS_SWITCHES, SWAPPED_SWITCH, CLI_SWITCH].join(' ');
  // The swap uses handle 9, because cmd.exe saves redirected handles in the lowest free ones.
  writeFileSync(join(appDir, 'bin/ringleaf.cmd'), `@"%~dp0..\\Ringleaf.exe" 9>&1 1>&2 2>&9 ${switches} -- %*\r\n`);
}

/** Adds the `ringleaf` command and Electron's licences, and gives the executable its own UUID. */
export function completeMacApp(bundle: string, electronDist: string, appId: string): void {
  const resources = join(bundle, 'Contents/Resources');
  mkdirSync(join(resources, 'bin'), { recursive: true });
  writeFileSync(join(resources, 'bin/ringleaf'), launcherText('/MacOS/Ringleaf'), { mode: 0o755 });
  // From an unpacked Electron, electron-builder copies only Electron.app, and the licences are outside it.
  copyFileSync(join(electronDist, 'LICENSE'), join(resources, 'LICENSE.electron.txt'));
  copyFileSync(join(electronDist, 'LICENSES.chromium.html'), join(resources, 'LICENSES.chromium.html'));
  replaceUuid(join(bundle, 'Contents/MacOS/Ringleaf'), appId);
}

/**
 * The Local Network permission relies on the UUID of the main executable, which all apps with the same Electron share.
 * The new UUID is a hash, so builds are reproducible.
 */
function replaceUuid(executable: string, appId: string): void {
  const image = readFileSync(executable);
  const uuid = uuidOf(image);
  createHash('sha256').update(appId).update(uuid).digest().copy(uuid);
  writeFileSync(executable, image);
}

/** Returns a view of the UUID's bytes within `image`. */
function uuidOf(image: Buffer): Buffer {
  if (image.readUInt32LE(0) !== MH_MAGIC_64) throw new Error('the executable is not a thin 64-bit Mach-O file');
  let offset = HEADER_BYTES;
  // Each load command begins with its type and its size.
  for (let left = image.readUInt32LE(NCMDS_OFFSET); left > 0; left--) {
    const end = offset + image.readUInt32LE(offset + 4);
    if (image.readUInt32LE(offset) === LC_UUID) return image.subarray(offset + 8, end);
    offset = end;
  }
  throw new Error('the executable has no UUID');
}
