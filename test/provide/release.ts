import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { withLock } from '../../main/scripts/build-lock.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const MEMBER_SOURCES = ['package.json', 'main', 'p2p', 'storage'];
const run = promisify(execFile);

/**
 * Extracts the member's sources at a released commit into `.cache`, once. They run with this checkout's packages.
 *
 * @returns the folder, whose `main/ringleaf.js` is a launcher for `startMember`.
 */
export async function provideRelease(commit: string): Promise<string> {
  const folder = join(ROOT, '.cache', `release-${commit}`);
  await mkdir(join(ROOT, '.cache'), { recursive: true });
  await withLock(`${folder}.lock`, async () => {
    if (!existsSync(folder)) await extract(commit, folder);
  });
  return folder;
}

async function extract(commit: string, folder: string): Promise<void> {
  const partial = `${folder}.partial`;
  await rm(partial, { recursive: true, force: true });
  await mkdir(partial);
  const archive = join(partial, 'sources.tar');
  await run('git', ['archive', '--output', archive, commit, ...MEMBER_SOURCES], { cwd: ROOT }).catch(
    (cause: unknown) => {
      throw new Error(`This test needs git and commit ${commit}. In a shallow clone, run "git fetch --unshallow".`, {
        cause,
      });
    },
  );
  await run('tar', ['-xf', 'sources.tar'], { cwd: partial });
  await rm(archive);
  await rename(partial, folder);
}
