/** Finds the programs of a desktop session on Linux. */
import { spawnSync } from 'node:child_process';
import { checkPrivateBus, SYSTEM_PYTHON } from './dbus.ts';
import { lacksPackages } from './need.ts';
import { findProgram } from './programs.ts';

/** The Debian package of each program. `xdg-open` asks `file` for a file's type. */
const PACKAGES = { 'xdg-open': 'xdg-utils', file: 'file', xclip: 'xclip', 'dbus-send': 'dbus-bin' };

/** @throws {Unavailable} */
export function checkDesktopSession(): void {
  checkPrivateBus();
  // Electron starts without this library, but shows no notifications.
  if (spawnSync(SYSTEM_PYTHON, ['-c', 'import ctypes; ctypes.CDLL("libnotify.so.4")']).status !== 0)
    throw lacksPackages('libnotify cannot be found', ['libnotify4']);
  const missing = Object.entries(PACKAGES).filter(([program]) => findProgram(program) === undefined);
  if (missing.length === 0) return;
  throw lacksPackages(
    `${missing.map(([program]) => program).join(' and ')} cannot be found`,
    missing.map(([, name]) => name),
  );
}
