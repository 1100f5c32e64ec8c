/**
 * The version of the on-disk format: 1 at first, 2 with chunked objects, 3 with part files, 4 if encrypted. This release
 * reads all four, and raises a plain store to 3 before it writes anything else.
 */
import { isUtf8 } from 'node:buffer';
import type { Database, Operation } from '../level/database.ts';
import { seal } from '../base/envelope.ts';
import { StoreKeyError, StoreSchemaError } from '../base/errors.ts';
import { familyRange, KEY_CHECK_KEY, prefixRange, SCHEMA_KEY } from '../base/keyspace.ts';
import type { DataKey } from '../cipher/data-key.ts';

const PLAIN_VERSION = 3;
export const ENCRYPTED_VERSION = 4;

/** @throws StoreSchemaError if a newer release wrote the store, or StoreKeyError. */
export async function checkSchema(database: Database, key: DataKey | undefined): Promise<void> {
  const version = Number(database.get(SCHEMA_KEY)?.toString() ?? 0);
  if (version > ENCRYPTED_VERSION)
    throw new StoreSchemaError(
      `the store has version ${version}, this program reads up to ${ENCRYPTED_VERSION}: update the program`,
    );
  if (key === undefined && version === PLAIN_VERSION) return;
  const check = database.get(KEY_CHECK_KEY)?.toString();
  if (key === undefined) {
    if (version === ENCRYPTED_VERSION || check !== undefined || (version === 0 && (await hasEncryptedKeys(database))))
      throw new StoreKeyError('missing');
  } else if (check === undefined ? await hasOnlyForeignRows(database) : check !== key.check)
    throw new StoreKeyError('wrong');
}

/** @param migration Returns the rows to write together with a raised version. */
export async function raiseSchema(
  database: Database,
  key: DataKey | undefined,
  migration: (database: Database) => Promise<readonly Operation[]>,
): Promise<void> {
  const rows = formatRows(key);
  if (rows.every((row) => row.value.equals(seal(row.key, database.get(row.key) ?? Buffer.alloc(0))))) return;
  await database.write([...rows, ...(await migration(database))]);
}

/** The rows that identify the format, as they are stored. They must be in a new store's first batch. */
export function formatRows(key: DataKey | undefined): readonly { readonly key: Buffer; readonly value: Buffer }[] {
  const row = (name: Buffer, text: string | number) => ({ key: name, value: seal(name, Buffer.from(String(text))) });
  if (key === undefined) return [row(SCHEMA_KEY, PLAIN_VERSION)];
  return [row(SCHEMA_KEY, ENCRYPTED_VERSION), row(KEY_CHECK_KEY, key.check)];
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
