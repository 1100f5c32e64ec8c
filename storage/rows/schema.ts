/**
 * The version of what is on disk. A store is of version 1, which every release reads, until a key in it
 * has so many siblings that they are kept in parts.
 */
import { type Database, type FindRow, type Operation, putOperation } from '../level/database.ts';
import { StoreSchemaError } from '../base/errors.ts';
import { familyRange, systemKey } from '../base/keyspace.ts';

const FIRST = 1;
const WITH_PARTS = 2;
const SCHEMA_KEY = systemKey('schema');

/** @throws StoreSchemaError when a newer program wrote the store. Nothing was changed then. */
export async function checkSchema(database: Database): Promise<void> {
  const version = savedVersion((key) => database.find(key));
  if (version === undefined) {
    // A new store, or one that lost the row.
    const hasParts = (await database.nextKey(familyRange('p'))) !== undefined;
    await database.write([schemaOperation(hasParts ? WITH_PARTS : FIRST)]);
  } else if (version > WITH_PARTS) {
    throw new StoreSchemaError(
      `the store has version ${version}, this program reads up to ${WITH_PARTS}: update the program`,
    );
  }
}

/** To be written with the parts of an object. */
export function schemaOfParts(find: FindRow): readonly Operation[] {
  return savedVersion(find) === WITH_PARTS ? [] : [schemaOperation(WITH_PARTS)];
}

function savedVersion(find: FindRow): number | undefined {
  const saved = find(SCHEMA_KEY);
  return saved === undefined || saved === 'damaged' ? undefined : Number(saved.toString());
}

function schemaOperation(version: number): Operation {
  return putOperation(SCHEMA_KEY, Buffer.from(String(version)));
}
