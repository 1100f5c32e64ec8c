import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { withLock } from '../../main/scripts/build-lock.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const DOWNLOAD_TIMEOUT_MS = 300_000;

/**
 * Downloads a Node from the npm registry into `.cache`, once.
 *
 * @param version An exact version, or a major version for its latest release.
 * @returns the folder to add to `PATH`.
 */
export async function provideNode(version: string): Promise<string> {
  const folder = join(ROOT, '.cache', `node-${version}`);
  const bin = join(folder, 'node_modules/.bin');
  await mkdir(join(ROOT, '.cache'), { recursive: true });
  await withLock(`${folder}.lock`, async () => {
    if (!existsSync(join(bin, 'node'))) await download(version, folder);
  });
  return bin;
}

/** Installs the per-platform packages of build/node in another version. npm picks the one for this platform. */
async function download(version: string, folder: string): Promise<void> {
  const { optionalDependencies } = JSON.parse(readFileSync(join(ROOT, 'build/node/package.json'), 'utf8')) as Record<
    string,
    Record<string, string>
  >;
  const wanted = Object.fromEntries(Object.keys(optionalDependencies ?? {}).map((name) => [name, version]));
  const fresh = `${folder}.new`;
  await rm(fresh, { recursive: true, force: true });
  await mkdir(fresh);
  await writeFile(
    join(fresh, 'package.json'),
    JSON.stringify({ name: `node-${version}`, version: '1.0.0', optionalDependencies: wanted }),
  );
  try {
    await promisify(execFile)('npm', ['install', '--no-audit', '--no-fund'], {
      cwd: fresh,
      timeout: DOWNLOAD_TIMEOUT_MS,
    });
  } catch (error) {
    throw new Error(`npm could not fetch Node ${version}: ${String(error).slice(0, 300)}`, { cause: error });
  }
  if (!existsSync(join(fresh, 'node_modules/.bin/node')))
    throw new Error(`the npm registry has no Node ${version} for ${process.platform}-${process.arch}`);
  await rename(fresh, folder);
}
