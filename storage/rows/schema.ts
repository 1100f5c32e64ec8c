/**
 * The version of the on-disk format: 1 at first, 2 with chunked objects, 3 with part files. This release reads all
 * three, and raises a store to 3 before it writes anything else.
 */
import { type Database, type Operation, putOperation } from '../level/database.ts';
import { StoreSchemaError } from '../base/errors.ts';
import { systemKey } from '../base/keyspace.ts';

const VERSION = 3;
const SCHEMA_KEY = systemKey('schema');

/** @throws StoreSchemaError if a newer release wrote the store. */
export function checkSchema(database: Database): void {
  const version = savedVersion(database) ?? VERSION;
  if (version > VERSION)
    throw new StoreSchemaError(
      `the store has version ${version}, this program reads up to ${VERSION}: update the program`,
    );
}

/** @param migration Returns the rows to write together with a raised version. */
export async function raiseSchema(
  database: Database,
  migration: (database: Database) => Promise<readonly Operation[]>,
): Promise<void> {
  if (savedVersion(database) === VERSION) return;
  await database.write([putOperation(SCHEMA_KEY, Buffer.from(String(VERSION))), ...(await migration(database))]);
}

/** Returns `undefined` if the store is new or the row is lost. */
function savedVersion(database: Database): number | undefined {
  const saved = database.get(SCHEMA_KEY);
  return saved === undefined ? undefined : Number(saved.toString());
}
