/** Parts, and stores that hold them, for the tests of part files. */
import { createCipheriv, createHash } from 'node:crypto';
import { existsSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { open, unlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import type { Mutation } from '../../../../p2p/ports.ts';
import type { KeyRef } from '../../../../p2p/types.ts';
import { PARTS_BUCKET } from '../../../../p2p/buckets.ts';
import type { PartDisk } from '../../../../storage/parts/part-disk.ts';
import { keyRef, objectMutation } from '../../../contract/store-samples.ts';

export const PART_BYTES = 100_000;

export const partRef = (number: number): KeyRef => keyRef(PARTS_BUCKET, `part/a/${number}`, { first: number });

/** Incompressible bytes that depend only on `seed`. */
export function partBytes(seed: string | number, length = PART_BYTES): Uint8Array {
  const key = createHash('sha256').update(String(seed)).digest();
  return new Uint8Array(createCipheriv('aes-256-ctr', key, Buffer.alloc(16)).update(Buffer.alloc(length)));
}

/** The clock hash of the samples, as the delta that adds a part to its leaf. */
export const IN_LEAF = { leafDelta: new Uint8Array(8).fill(9) };

export const putPart = (number: number, object = partBytes(number)): Mutation =>
  objectMutation(partRef(number), object);
export const deletePart = (number: number): Mutation => objectMutation(partRef(number), 'tombstone', { live: 0 });
export const dropPart = (number: number): Mutation => ({
  kind: 'drop',
  ref: partRef(number),
  leafDelta: new Uint8Array(8),
  keysDelta: 0,
});
export const hintPart = (target: string, number: number, object = partBytes(number)): Mutation => ({
  kind: 'hint',
  target,
  ref: partRef(number),
  object,
});
export const hintDone = (target: string, number: number, object = partBytes(number)): Mutation => ({
  kind: 'hint-done',
  target,
  ref: partRef(number),
  object,
});
export const hintsFor = (target: string) => ({ target, afterId: undefined, limit: 100, bytesMax: Infinity });

/** Returns a path for a store, which is removed after the test. */
export function storeDir(t: { after: (cleanup: () => void) => void }): string {
  const root = mkdtempSync(join(tmpdir(), 'ringleaf-parts-'));
  t.after(() => rmSync(root, { recursive: true, force: true }));
  return join(root, 'store');
}

/** The paths of a store's part files. */
export function partFilesOf(store: string): readonly string[] {
  const dir = join(store, 'parts');
  const names = existsSync(dir) ? readdirSync(dir, { recursive: true, encoding: 'utf8' }) : [];
  return names.filter((name) => basename(name).length > 2).map((name) => join(dir, name));
}

/** The size of LevelDB's tables and logs. */
export function databaseBytes(store: string): number {
  return readdirSync(store)
    .filter((name) => /\.(ldb|log)$/.test(name))
    .reduce((sum, name) => sum + (statSync(join(store, name), { throwIfNoEntry: false })?.size ?? 0), 0);
}

export type DiskStep = 'create' | 'write' | 'sync' | 'open' | 'read' | 'sync-folder' | 'unlink';
type Hook = (step: DiskStep, path: string) => Promise<void> | void;

/** The real disk, with hooks around each call. `before` may throw, or delay the call. */
export function watchedDisk(before: Hook, after: Hook = () => undefined): PartDisk {
  const watch = async <Result>(step: DiskStep, path: string, run: () => Promise<Result>): Promise<Result> => {
    await before(step, path);
    const result = await run();
    await after(step, path);
    return result;
  };
  return {
    unlink: (path) => watch('unlink', path, () => unlink(path)),
    open: async (path, flags, mode) => {
      const file = await watch(flags === 'wx' ? 'create' : 'open', path, () => open(path, flags, mode));
      return {
        writev: (pieces) => watch('write', path, () => file.writev(pieces)),
        readv: (pieces, at) => watch('read', path, () => file.readv(pieces, at)),
        sync: () => watch(flags === 'wx' ? 'sync' : 'sync-folder', path, () => file.sync()),
        close: () => file.close(),
      };
    },
  };
}

export const systemError = (code: string): Error => Object.assign(new Error(`${code}: simulated`), { code });

/** On Windows the store syncs no folders, and relies on a file's sync to make its name durable. */
export const SYNCS_FOLDERS = process.platform !== 'win32';
