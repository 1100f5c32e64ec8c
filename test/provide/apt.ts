import { execFile } from 'node:child_process';
import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);
const INSTALL_TIMEOUT_MS = 300_000;

/** The Debian packages that the browser, desktop and network tests need. */
const PACKAGES: readonly string[] = [
  'chromium',
  'chromium-headless-shell',
  'xvfb',
  'fonts-dejavu-core',
  'iproute2',
  'nftables',
  'curl',
];

/**
 * The path of the first of these programs on `PATH`. If there is none, installs the packages when running as root.
 *
 * @throws if the program is still missing, so that a test that cannot run does not appear to pass.
 */
export async function provideProgram(names: readonly string[], packages = PACKAGES): Promise<string> {
  const found = onPath(names);
  if (found !== null) return found;
  const advice = `${names.join(' or ')} is missing; install it: apt-get install -y --no-install-recommends ${packages.join(' ')}`;
  if (process.platform !== 'linux' || process.getuid?.() !== 0 || onPath(['apt-get']) === null) throw new Error(advice);
  await install(advice, packages);
  const installed = onPath(names);
  if (installed === null) throw new Error(advice);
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
