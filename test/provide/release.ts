import { execFile, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { withLock } from '../../main/scripts/build-lock.ts';
import { assertDeclared, checkPrograms, Unavailable } from './need.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const MEMBER_SOURCES = ['package.json', 'main', 'p2p', 'storage'];
/** Release 0.10, the oldest that this one works beside. */
const OLDEST_RELEASE = 'e0e8b4878';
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
