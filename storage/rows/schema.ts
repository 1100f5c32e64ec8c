/**
 * The version of the on-disk format:
 *
 *     plain   encrypted
 *     1                   the first format
 *     2                   chunked objects
 *     3       4           part files
 *     5       6           the same rows, in a data folder that releases before 0.11 must refuse
 *
 * All of them are read, and a store is raised to the last before anything else is written. Every release refuses a
 * version above its own.
 */
import { isUtf8 } from 'node:buffer';
import { type Database, type Operation } from '../level/database.ts';
import { seal } from '../base/envelope.ts';
import { StoreKeyError, StoreSchemaError } from '../base/errors.ts';
import { familyRange, KEY_CHECK_KEY, prefixRange, SCHEMA_KEY } from '../base/keyspace.ts';
import type { DataKey } from '../cipher/data-key.ts';

const PLAIN_VERSION = 5;
const ENCRYPTED_VERSION = 6;
const PLAIN_VERSIONS: readonly number[] = [1, 2, 3, PLAIN_VERSION];
const PART_FILES_VERSION = 3;

export function isPlainVersion(version: number): boolean {
  return PLAIN_VERSIONS.includes(version);
}

/** @throws StoreSchemaError if a newer release wrote the store, or StoreKeyError. */
export async function checkSchema(database: Database, key: DataKey | undefined): Promise<void> {
  const version = savedVersion(database);
  if (version > ENCRYPTED_VERSION)
    throw new StoreSchemaError(
      `the store has version ${version}, this program reads up to ${ENCRYPTED_VERSION}: update the program`,
    );
  if (key === undefined && version === PLAIN_VERSION) return;
  const check = database.get(KEY_CHECK_KEY)?.toString();
  if (key === undefined) {
    if (check !== undefined || (version === 0 ? await hasEncryptedKeys(database) : !isPlainVersion(version)))
      throw new StoreKeyError('missing');
  } else if (check === undefined ? await hasOnlyForeignRows(database) : check !== key.check)
    throw new StoreKeyError('wrong');
}

/** @param migration Returns the rows to write together with the version, if the store may predate part files. */
export async function raiseSchema(
  database: Database,
  key: DataKey | undefined,
  migration: (database: Database) => Promise<readonly Operation[]>,
): Promise<void> {
  const rows = formatRows(key);
  if (rows.every((row) => row.value.equals(seal(row.key, database.get(row.key) ?? Buffer.alloc(0))))) return;
  const version = savedVersion(database);
  await database.write([...rows, ...(version < PART_FILES_VERSION ? await migration(database) : [])]);
}

/** The rows that identify the format, as they are stored. They must be in a new store's first batch. */
export function formatRows(key: DataKey | undefined): readonly { readonly key: Buffer; readonly value: Buffer }[] {
  const row = (name: Buffer, text: string | number) => ({ key: name, value: seal(name, Buffer.from(String(text))) });
  if (key === undefined) return [row(SCHEMA_KEY, PLAIN_VERSION)];
  return [row(SCHEMA_KEY, ENCRYPTED_VERSION), row(KEY_CHECK_KEY, key.check)];
}

/** Returns 0 if the row is missing. */
function savedVersion(database: Database): number {
  return Number(database.get(SCHEMA_KEY)?.toString() ?? 0);
}

/** Plain keys of these families are always UTF-8, and encrypted ones have at least 40 random bytes. */
async function hasEncryptedKeys(database: Database): Promise<boolean> {
  for (const family of 'imhs') {
    const isText = await database.first(prefixRange(Buffer.from(family)), (key) => isUtf8(key));
    if (isText !== undefined) return !isText;
  }
  return false;
}

/** Whether the store has rows, and the key decrypts none of them. */
async function hasOnlyForeignRows(database: Database): Promise<boolean> {
  let isForeign = false;
  await database.walkStored({ gte: familyRange('c').gte, lt: familyRange('p').lt }, 256, ({ key }) => {
    isForeign = key === undefined;
    return isForeign;
  });
  return isForeign;
}
