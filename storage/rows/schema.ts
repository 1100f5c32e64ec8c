/**
 * The version of the on-disk format: 1 at first, 2 with chunked objects, 3 with part files. This release reads all
 * three, and raises a store to 3 before it writes anything else.
 */
import { type Database, putOperation } from '../level/database.ts';
import { StoreSchemaError } from '../base/errors.ts';
import { systemKey } from '../base/keyspace.ts';
import { beginMigration } from '../parts/migration.ts';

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

/** Raises the version, and schedules the migration if the store may hold parts. */
export async function raiseSchema(database: Database): Promise<void> {
  if (savedVersion(database) === VERSION) return;
  const migration = await beginMigration(database);
  await database.write([putOperation(SCHEMA_KEY, Buffer.from(String(VERSION))), ...migration]);
}

/** Returns `undefined` if the store is new or the row is lost. */
function savedVersion(database: Database): number | undefined {
  const saved = database.get(SCHEMA_KEY);
  return saved === undefined ? undefined : Number(saved.toString());
}
