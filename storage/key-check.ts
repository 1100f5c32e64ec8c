/**
 * Records which key encrypts a store. `DataKey.check` is kept twice: in a plain row, and in the name of an empty file,
 * which is readable even if LevelDB's files are not. Each open restores a lost copy. This module does not load LevelDB.
 */
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { unseal } from './base/envelope.ts';
import { StoreKeyError } from './base/errors.ts';
import { KEY_CHECK_KEY, SCHEMA_KEY } from './base/keyspace.ts';
import type { DataKey } from './cipher/data-key.ts';
import { repairFolders } from './recovery/archive.ts';
import { isPlainVersion } from './rows/schema.ts';
import { FileReader } from './tables/file-reader.ts';

const FILE_PREFIX = 'ringleaf-key-';
const FILE_NAME = new RegExp(`^${FILE_PREFIX}[0-9a-f]{32}$`);

/** `check` is `undefined` for a plain store. */
interface Found {
  readonly check: string | undefined;
}

/** Returns the `DataKey.check` of an encrypted store, or `undefined` if the store is plain or absent. Writes nothing. */
export function keyCheckOf(dir: string): string | undefined {
  return find(dir)?.check;
}

/** Returns true only if the store is known to be plain. Writes nothing. */
export function isPlainStore(dir: string): boolean {
  const found = find(dir);
  return found !== undefined && found.check === undefined;
}

/** Returns false only if the store is known to be plain or to have another key. */
export function mayNeedKey(dir: string, key: DataKey): boolean {
  try {
    const found = find(dir);
    return found === undefined || found.check === key.check;
  } catch {
    return true;
  }
}

/**
 * Writes nothing. A store that is new or too damaged to tell passes, and `checkSchema` examines it once it is open.
 * @throws StoreKeyError
 */
export function assertKey(dir: string, key: DataKey | undefined): void {
  const found = find(dir);
  if (found !== undefined && found.check !== key?.check)
    throw new StoreKeyError(key === undefined ? 'missing' : found.check === undefined ? 'plain' : 'wrong');
}

/** Does nothing for a plain store. */
export function saveKeyCheck(dir: string, check: string | undefined): void {
  if (check === undefined) return;
  const [file, found] = [FILE_PREFIX + check, checkFiles(dir)];
  if (!found.includes(file)) writeFileSync(join(dir, file), '', { mode: 0o600, flush: true });
  for (const name of found) if (name !== file) rmSync(join(dir, name), { force: true });
}

const checkFiles = (dir: string): readonly string[] => readdirSync(dir).filter((name) => FILE_NAME.test(name));

function find(store: string): Found | undefined {
  const dir = [store, repairFolders(store).ready].find((path) => existsSync(path));
  if (dir === undefined) return undefined;
  // The rows are a store's first write, so they are in a table or at the start of the log.
  const inRows = findInRows(dir, 0) ?? findInRows(dir, 1);
  // The row takes precedence: it has a checksum, and a backup restored in place can leave another key's file behind.
  const check = inRows?.check ?? checkFiles(dir)[0]?.slice(FILE_PREFIX.length);
  return check === undefined ? inRows : { check };
}

function findInRows(dir: string, batchesPerLog: number): Found | undefined {
  try {
    const reader = new FileReader(dir, batchesPerLog);
    const [check, version] = [KEY_CHECK_KEY, SCHEMA_KEY].map((key) => {
      const value = reader.getSync(key);
      return value && unseal(key, value)?.toString();
    });
    return check !== undefined || isPlainVersion(Number(version)) ? { check } : undefined;
  } catch {
    return undefined;
  }
}
