import { execFile } from 'node:child_process';
import { accessSync, constants, existsSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);
const INSTALL_TIMEOUT_MS = 300_000;

const OS_RELEASE = '/etc/os-release';

/** The packages that the browser, desktop and network tests need. Ubuntu has Chromium only as a snap. */
export function testPackages(
  osRelease = existsSync(OS_RELEASE) ? readFileSync(OS_RELEASE, 'utf8') : '',
): readonly string[] {
  const browsers = /^ID(_LIKE)?=.*\bubuntu\b/m.test(osRelease) ? [] : ['chromium', 'chromium-headless-shell'];
  return [...browsers, 'xvfb', 'fonts-dejavu-core', 'iproute2', 'nftables', 'curl'];
}

/**
 * The path of the first of these programs on `PATH`. If there is none, installs the packages when running as root.
 *
 * @throws if the program is still missing, so that a test that cannot run does not appear to pass.
 */
export async function provideProgram(names: readonly string[], packages = testPackages()): Promise<string> {
  const found = onPath(names);
  if (found !== null) return found;
  const advice = `${names.join(' or ')} is missing; install it: apt-get install -y --no-install-recommends ${packages.join(' ')}`;
  if (process.platform !== 'linux' || process.getuid?.() !== 0 || onPath(['apt-get']) === null) throw new Error(advice);
  await install(advice, packages);
  const installed = onPath(names);
  if (installed === null) throw new Error(`${names.join(' or ')} is missing, and this system's packages lack it`);
  return installed;
}

async function install(advice: string, packages: readonly string[]): Promise<void> {
  const options = { timeout: INSTALL_TIMEOUT_MS, env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' } };
  // Test files that start together must wait for dpkg's lock.
  const lock = ['-o', `DPkg::Lock::Timeout=${INSTALL_TIMEOUT_MS / 1_000}`];
  try {
    await run('apt-get', [...lock, 'update', '-qq'], options);
    await run('apt-get', [...lock, 'install', '-y', '-qq', '--no-install-recommends', ...packages], options);
  } catch (error) {
    throw new Error(`${advice} (apt-get failed: ${String(error).slice(0, 300)})`, { cause: error });
  }
}

function onPath(names: readonly string[]): string | null {
  for (const name of names) {
    for (const folder of (process.env['PATH'] ?? '').split(delimiter)) {
      const file = join(folder, name);
      if (isExecutable(file)) return file;
    }
  }
  return null;
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
