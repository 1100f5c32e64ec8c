/**
 * The state of a conversion on disk, and the steps that end it. The name of one empty file is the whole state, and its
 * rename is the commit point:
 *
 *     store.to-encrypted.begun   →   store.to-encrypted.committed
 *     store.to-plain.begun       →   store.to-plain.committed
 *
 * Before the commit, no original has changed. After it, `store.converting/` holds a verified copy of everything that has
 * not been replaced yet. The file is deleted last, and every step may be repeated.
 */
import { existsSync } from 'node:fs';
import { readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { DataKey } from '../../../storage/cipher/data-key.ts';
import { archivePath, CONVERSION_PREFIX, STORE_DIR } from '../../base/device/data-dir.ts';
import { syncFolder } from '../../base/disk/durable.ts';
import { unlessMissing } from '../../base/disk/local-file.ts';
import { renameWithRetry } from '../../base/disk/rename.ts';
import type { DeviceKey } from '../../base/engine/engine.ts';
import { commitFiles } from '../../base/runtime/convert-files.ts';
import type { Conversion } from '../../contract/index.ts';
import { SEARCH_INDEX_DIR } from '../../data/search/index-use.ts';

export type Direction = Conversion['to'];
type KeyHolder = Pick<DeviceKey, 'dataKey' | 'setDataKey'>;

interface State {
  readonly to: Direction;
  readonly isCommitted: boolean;
}

/** A conversion that a crash ended before its commit. */
export interface Interrupted {
  /** The key whose words the user has confirmed. */
  readonly key: DataKey | undefined;
  readonly to: Direction;
}

const STATES = (['encrypted', 'plain'] as const).flatMap((to) =>
  [false, true].map((isCommitted) => ({ to, isCommitted })),
);
/** On Windows, a virus scanner may hold a file for a moment. */
const WHOLE = { recursive: true, force: true, maxRetries: 5 };
/** This file in the staging folder holds the `lastOpening` of the store that was copied. */
const SOURCE_FILE = 'source';

/** Each entry of `folders` replaces the data folder's entry of that name. `files` holds single files. */
export function stagingOf(dataDir: string): Readonly<Record<'root' | 'folders' | 'files', string>> {
  const root = join(dataDir, 'store.converting');
  return { root, folders: join(root, 'folders'), files: join(root, 'files') };
}

export async function begin(dataDir: string, to: Direction): Promise<void> {
  await rm(stagingOf(dataDir).root, WHOLE);
  await writeFile(join(dataDir, nameOf({ to, isCommitted: false })), '', { mode: 0o600, flush: true });
  await syncFolder(dataDir);
}

export async function commit(dataDir: string, to: Direction): Promise<void> {
  const { root, folders } = stagingOf(dataDir);
  await writeFile(join(root, SOURCE_FILE), await lastOpening(dataDir), { flush: true });
  for (const folder of [folders, root, dataDir]) await syncFolder(folder);
  const pathOf = (isCommitted: boolean): string => join(dataDir, nameOf({ to, isCommitted }));
  await renameWithRetry(pathOf(false), pathOf(true));
}

/** Call this before `settleConversion`, which removes the evidence. */
export async function interruptedConversion(
  dataDir: string,
  key: DataKey | undefined,
): Promise<Interrupted | undefined> {
  const state = await readConversionState(dataDir);
  return state?.isCommitted === false ? { to: state.to, key } : undefined;
}

/**
 * Rolls an interrupted conversion back or forward, and returns the key in effect. It needs no free space. The caller
 * holds the folder's lock, and the store is closed.
 */
export async function settleConversion(dataDir: string, deviceKey: KeyHolder): Promise<DataKey | undefined> {
  const key = await replaceOriginals(dataDir, deviceKey);
  // The running member repeats this, and reports a failure.
  await cleanUp(dataDir, deviceKey).catch(() => undefined);
  return key;
}

/** Moves the copies of a committed conversion into place, and returns the key in effect. */
export async function replaceOriginals(dataDir: string, { dataKey }: KeyHolder): Promise<DataKey | undefined> {
  const state = await readConversionState(dataDir);
  if (state?.isCommitted === true) {
    const { root, folders, files } = stagingOf(dataDir);
    // The commit must be durable before an original changes.
    await syncFolder(dataDir);
    for (const name of (await unlessMissing(readdir(folders))) ?? []) {
      const original = join(root, `original-${name}`);
      const path = join(dataDir, name);
      // An earlier release may have created or opened a store since the commit, and written to it.
      if (name === STORE_DIR && (existsSync(original) || (await wasOpenedSinceCommit(dataDir))))
        await unlessMissing(archivePath(path, 'stray'));
      else if (existsSync(original)) await rm(path, WHOLE);
      else await unlessMissing(renameWithRetry(path, original));
      await renameWithRetry(join(folders, name), path);
      for (const folder of [dataDir, folders]) await syncFolder(folder);
    }
    await commitFiles(dataDir, files);
    await rm(join(dataDir, SEARCH_INDEX_DIR), WHOLE);
    await syncFolder(dataDir);
  }
  return state !== undefined && isPlain(state) ? undefined : dataKey;
}

/**
 * Deletes what `replaceOriginals` has left, and then a key that nothing needs any more. The folder is usable even if
 * this fails.
 */
export async function cleanUp(dataDir: string, deviceKey: KeyHolder): Promise<void> {
  const state = await readConversionState(dataDir);
  if (state === undefined) return;
  const { root, folders } = stagingOf(dataDir);
  // A start without the key file skips `replaceOriginals`, and the copies may be all that is left.
  if (state.isCommitted && ((await unlessMissing(readdir(folders))) ?? []).length > 0)
    throw new Error(`${root} holds data that is not in place yet.`);
  await rm(root, WHOLE);
  await syncFolder(dataDir);
  if (isPlain(state) && deviceKey.dataKey !== undefined) await deviceKey.setDataKey(undefined);
  await rm(join(dataDir, nameOf(state)), WHOLE);
  await syncFolder(dataDir);
}

async function wasOpenedSinceCommit(dataDir: string): Promise<boolean> {
  const copied = await unlessMissing(readFile(join(stagingOf(dataDir).root, SOURCE_FILE), 'utf8'));
  return copied !== (await lastOpening(dataDir));
}

/** Identifies the store's last opening by `CURRENT`, in which LevelDB then names a new manifest. */
async function lastOpening(dataDir: string): Promise<string> {
  const path = join(dataDir, STORE_DIR, 'CURRENT');
  const found = await unlessMissing(stat(path));
  return found === undefined ? '' : `${found.mtimeMs} ${await readFile(path, 'utf8')}`;
}

async function readConversionState(dataDir: string): Promise<State | undefined> {
  const names = await readdir(dataDir);
  return STATES.find((state) => names.includes(nameOf(state)));
}

function nameOf({ to, isCommitted }: State): string {
  return `${CONVERSION_PREFIX}${to}.${isCommitted ? 'committed' : 'begun'}`;
}

function isPlain({ to, isCommitted }: State): boolean {
  return (to === 'plain') === isCommitted;
}
