import { execFile, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { withLock } from '../../main/scripts/build-lock.ts';
import { assertDeclared, checkPrograms, Unavailable } from './need.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const MEMBER_SOURCES = ['package.json', 'main', 'p2p', 'storage'];
/** Release 0.11, the oldest that this one works beside. */
export const OLDEST_RELEASE = '078ea04be';
/** The entries that a member needs unless it reads documents, imports files or opens workbooks. */
const ENTRIES = { cli: 'cli/index.ts', 'search-worker': 'data/search/worker.ts' };
const run = promisify(execFile);

/**
 * Extracts the member's sources at a released commit into `.cache`, once. They run with this checkout's packages.
 *
 * @returns the folder, whose `main/ringleaf.js` is a launcher for `startMember`.
 */
export async function provideRelease(commit: string): Promise<string> {
  assertDeclared('history');
  const folder = join(ROOT, '.cache', `release-${commit}`);
  await mkdir(join(ROOT, '.cache'), { recursive: true });
  await withLock(`${folder}.lock`, async () => {
    if (!existsSync(folder)) await extract(commit, folder);
  });
  return folder;
}

/**
 * Bundles the command line of `OLDEST_RELEASE` with that release's build script, once. A member starts from the bundle
 * at a fraction of the cost.
 *
 * @returns a launcher for `startMember`.
 */
export async function provideReleasedLauncher(): Promise<string> {
  const root = await provideRelease(OLDEST_RELEASE);
  const outDir = join(root, 'dist/main');
  await withLock(`${root}.lock`, async () => {
    if (existsSync(outDir)) return;
    const partial = `${outDir}.partial`;
    await rm(partial, { recursive: true, force: true });
    const { bundle } = (await import(pathToFileURL(join(root, 'main/scripts/build.ts')).href)) as {
      bundle(options: object): Promise<void>;
    };
    await bundle({ entries: ENTRIES, folder: join(root, 'main'), outDir: partial, format: 'es', packages: new Set() });
    await rename(partial, outDir);
  });
  return join(outDir, 'cli.js');
}

/** @throws {Unavailable} if the released commits cannot be extracted. */
export function checkHistory(): void {
  checkPrograms('git', 'tar');
  if (!existsSync(join(ROOT, '.git'))) throw new Unavailable('this folder is not a git checkout', 'use git clone');
  if (spawnSync('git', ['cat-file', '-e', OLDEST_RELEASE], { cwd: ROOT }).status !== 0)
    throw new Unavailable('this checkout lacks the released commits', 'git fetch --unshallow');
}

async function extract(commit: string, folder: string): Promise<void> {
  checkHistory();
  const partial = `${folder}.partial`;
  await rm(partial, { recursive: true, force: true });
  await mkdir(partial);
  const archive = join(partial, 'sources.tar');
  await run('git', ['archive', '--output', archive, commit, ...MEMBER_SOURCES], { cwd: ROOT });
  await run('tar', ['-xf', 'sources.tar'], { cwd: partial });
  await rm(archive);
  await rename(partial, folder);
}
