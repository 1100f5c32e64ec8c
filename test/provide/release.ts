import { execFile, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, rename, rm, symlink } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { withLock } from '../../main/scripts/build-lock.ts';
import { assertDeclared, checkPrograms, Unavailable } from './need.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const MEMBER_SOURCES = ['package.json', 'main', 'p2p', 'storage'];
const WINDOW_SOURCES = ['renderer', 'docs/guide', 'build', 'vite.config.ts', 'tsconfig.json'];
const FIRST_RELEASE = '4a5ccde';
const run = promisify(execFile);

/**
 * Extracts the member's sources at a released commit into `.cache`, once. They run with this checkout's packages.
 *
 * @returns the folder, whose `main/ringleaf.js` is a launcher for `startMember`.
 */
export function provideRelease(commit: string): Promise<string> {
  return provideSources(commit, `release-${commit}`, MEMBER_SOURCES);
}

/** Like `provideRelease`, and also builds the release's window, which its member then serves. */
export async function provideReleaseWithWindow(commit: string): Promise<string> {
  const root = await provideSources(commit, `release-${commit}-window`, [...MEMBER_SOURCES, ...WINDOW_SOURCES]);
  await (await import('../../main/scripts/build.ts')).build({ root, only: ['renderer'] });
  return root;
}

async function provideSources(commit: string, name: string, sources: readonly string[]): Promise<string> {
  assertDeclared('history');
  const folder = join(ROOT, '.cache', name);
  await mkdir(join(ROOT, '.cache'), { recursive: true });
  await withLock(`${folder}.lock`, async () => {
    if (!existsSync(folder)) await extract(commit, folder, sources);
  });
  return folder;
}

/** @throws {Unavailable} if the released commits cannot be extracted. */
export function checkHistory(): void {
  checkPrograms('git', 'tar');
  if (!existsSync(join(ROOT, '.git'))) throw new Unavailable('this folder is not a git checkout', 'use git clone');
  if (spawnSync('git', ['cat-file', '-e', FIRST_RELEASE], { cwd: ROOT }).status !== 0)
    throw new Unavailable('this checkout lacks the released commits', 'git fetch --unshallow');
}

async function extract(commit: string, folder: string, sources: readonly string[]): Promise<void> {
  checkHistory();
  const partial = `${folder}.partial`;
  await rm(partial, { recursive: true, force: true });
  await mkdir(partial);
  const archive = join(partial, 'sources.tar');
  await run('git', ['archive', '--output', archive, commit, ...sources], { cwd: ROOT });
  await run('tar', ['-xf', 'sources.tar'], { cwd: partial });
  await rm(archive);
  // The window's build reads packages by their path.
  if (sources.includes('renderer')) await symlink('../../node_modules', join(partial, 'node_modules'), 'junction');
  await rename(partial, folder);
}
