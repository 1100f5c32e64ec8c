/** Crashes a store, in simulation and for real. */
import assert from 'node:assert/strict';
import { readdirSync, rmSync, truncateSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Store } from '../../../../p2p/ports.ts';
import { type StoreOptions } from '../../../../storage/index.ts';
import { soon } from '../../../cluster/harness/member-harness.ts';
import { copyStore } from '../copy-store.ts';
import { PART_BYTES, partFilesOf, SYNCS_FOLDERS, watchedDisk } from './part-samples.ts';

export const WRITER = fileURLToPath(new URL('part-writer.ts', import.meta.url));

/**
 * Returns options with which a store is copied after every step, as `kill -9` and as a power loss would leave it. A
 * power loss empties the part files that were not synced, and loses the names whose folder was not synced.
 */
export function crashing(dir: string, onCopy: (copy: string) => void): Pick<StoreOptions, 'partDisk' | 'flushDrive'> {
  const [synced, named] = [new Set<string>(), new Set<string>()];
  const isNamed = (path: string): boolean => path === dir || (named.has(path) && isNamed(dirname(path)));
  let copies = 0;
  const crash = (): void => {
    for (const isPowerLoss of [false, true]) {
      const copy = `${dir}-${(copies += 1)}`;
      // A compaction may remove a table during the copy, which no crash does.
      if (!copyUnchanged(dir, copy)) continue;
      for (const path of isPowerLoss ? partFilesOf(copy) : []) {
        const original = join(dir, relative(copy, path));
        if (SYNCS_FOLDERS && !isNamed(original)) rmSync(path);
        else if (!synced.has(original)) truncateSync(path);
      }
      onCopy(copy);
    }
  };
  const listed = new Map<string, readonly string[]>();
  return {
    flushDrive: async () => crash(),
    partDisk: watchedDisk(
      (step, path) => void (step === 'sync-folder' && listed.set(path, readdirSync(path))),
      (step, path) => {
        if (step === 'sync') synced.add(path);
        if (step === 'sync-folder') for (const name of listed.get(path) ?? []) named.add(join(path, name));
        if (step !== 'open' && step !== 'read') crash();
      },
    ),
  };
}

function copyUnchanged(dir: string, copy: string): boolean {
  const before = readdirSync(dir).join();
  try {
    copyStore(dir, copy);
  } catch {
    return false;
  }
  return readdirSync(dir).join() === before;
}

export async function untilFiles(store: Store, dir: string, count: number, bytes = PART_BYTES): Promise<void> {
  await soon(async () => assert.deepEqual([partFilesOf(dir).length, store.counts().fileBytes], [count, count * bytes]));
}
