/**
 * The version of the on-disk format. A store stays at version 1, which every release reads, until its first object is
 * chunked.
 */
import { type Database, type FindRow, type Operation, putOperation } from '../level/database.ts';
import { StoreSchemaError } from '../base/errors.ts';
import { familyRange, systemKey } from '../base/keyspace.ts';

const FIRST = 1;
const WITH_PARTS = 2;
const SCHEMA_KEY = systemKey('schema');

/** @throws StoreSchemaError if a newer release wrote the store. The store is left unchanged. */
export async function checkSchema(database: Database): Promise<void> {
  const version = savedVersion((key) => database.find(key));
  if (version === undefined) {
    // The store is new, or its version row was lost.
    const hasParts = (await database.nextKey(familyRange('p'))) !== undefined;
    await database.write([schemaOperation(hasParts ? WITH_PARTS : FIRST)]);
  } else if (version > WITH_PARTS) {
    throw new StoreSchemaError(
      `the store has version ${version}, this program reads up to ${WITH_PARTS}: update the program`,
    );
  }
}

/** Returns the version upgrade that must accompany a write of chunks, if it is still needed. */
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
