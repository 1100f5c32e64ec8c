/** Installs Debian packages. Only the runner's option `--provide` calls this module. */
import { spawnSync } from 'node:child_process';
import { findProgram, isRoot } from './programs.ts';

const LOCK_TIMEOUT_S = 300;
const INSTALL_TIMEOUT_MS = 900_000;

/**
 * Runs `apt-get`, through `sudo` for an ordinary user. Does nothing on a system without `apt-get`.
 *
 * @param packages Each may list alternatives, as in `a | b`.
 * @throws if `apt-get` fails.
 */
export function installPackages(packages: readonly string[]): void {
  if (packages.length === 0 || findProgram('apt-get') === undefined) return;
  console.log(`Installing with ${isRoot() ? '' : 'sudo '}apt-get: ${packages.join(', ')}`);
  runApt('update');
  runApt('satisfy', '--yes', '--no-install-recommends', ...packages);
}

function runApt(...args: readonly string[]): void {
  const [program = '', ...rest] = [
    ...(isRoot() ? [] : ['sudo']),
    ...['env', 'DEBIAN_FRONTEND=noninteractive'],
    ...['apt-get', '-qq', '-o', `DPkg::Lock::Timeout=${LOCK_TIMEOUT_S}`, ...args],
  ];
  const { status, error } = spawnSync(program, rest, {
    stdio: ['inherit', 'ignore', 'inherit'],
    timeout: INSTALL_TIMEOUT_MS,
  });
  if (status !== 0) throw new Error(`apt-get ${args[0]} failed: ${error?.message ?? `exit code ${status}`}`);
}
