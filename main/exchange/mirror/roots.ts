/** Decides whether a folder may become the root of a mirror. */
import { realpath, stat } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { ApiError } from '../../contract/api-error.ts';
import { allDataDirs } from '../../base/device/team-list.ts';
import { containsPath } from '../../base/disk/paths.ts';
import { t } from '../../shared/messages/mirror.ts';

/** Returns the path without links. The folder need not exist, but its parent must. @throws ApiError `BAD_REQUEST`. */
export async function resolveRoot(dir: string): Promise<string> {
  if (!isAbsolute(dir)) throw new ApiError('BAD_REQUEST', t.phrase('notAbsolute'));
  const root = await realpath(dir)
    .catch(async () => join(await realpath(dirname(dir)), basename(dir)))
    .catch(() => undefined);
  const found = root === undefined ? undefined : await stat(root).catch(() => undefined);
  if (root === undefined || found?.isDirectory() === false)
    throw new ApiError('BAD_REQUEST', t.phrase('notAFolder', { dir }));
  return root;
}

/** @throws ApiError `BAD_REQUEST` if the root contains a data folder or another root, or is inside one. */
export async function requireApart(root: string, dataDir: string, others: readonly string[]): Promise<void> {
  const overlaps = (other: string): boolean => containsPath(root, other) || containsPath(other, root);
  const dataDirs = await Promise.all(allDataDirs(dataDir).map((dir) => realpath(dir).catch(() => dir)));
  if (dataDirs.some(overlaps)) throw new ApiError('BAD_REQUEST', t.phrase('dataFolder'));
  const dir = others.find(overlaps);
  if (dir !== undefined) throw new ApiError('BAD_REQUEST', t.phrase('overlaps', { dir }));
}
