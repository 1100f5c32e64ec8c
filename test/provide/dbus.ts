/** Finds the programs that imitate a service, such as logind, on a private bus. */
import { spawnSync } from 'node:child_process';
import { checkPrograms, lacksPackages, Unavailable } from './need.ts';

/** Debian's packages install their modules only for this Python. */
export const SYSTEM_PYTHON = '/usr/bin/python3';

/** @throws {Unavailable} */
export function checkPrivateBus(): void {
  if (process.platform !== 'linux') throw new Unavailable('these tests use the D-Bus services of Linux');
  checkPrograms('dbus-daemon');
  if (spawnSync(SYSTEM_PYTHON, ['-c', 'import jeepney']).status !== 0)
    throw lacksPackages("Python's jeepney cannot be found", ['python3-jeepney']);
}
