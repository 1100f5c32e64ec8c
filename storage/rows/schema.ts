/**
 * The version of the on-disk format. A store stays at version 1, which every release reads, until its first object is
 * chunked.
 */
import { type Database, type FindRow, type Operation, putOperation } from '../level/database.ts';
import { StoreSchemaError } from '../base/errors.ts';
import { familyRange, systemKey } from '../base/keyspace.ts';

const FIRST = 1;
const WITH_CHUNKS = 2;
const SCHEMA_KEY = systemKey('schema');

/** @throws StoreSchemaError if a newer release wrote the store. The store is left unchanged. */
export async function checkSchema(database: Database): Promise<void> {
  const version = savedVersion((key) => database.find(key));
  if (version === undefined) {
    // The store is new, or its version row was lost.
    const hasParts = (await database.nextKey(familyRange('p'))) !== undefined;
    await database.write([schemaOperation(hasParts ? WITH_CHUNKS : FIRST)]);
  } else if (version > WITH_CHUNKS) {
    throw new StoreSchemaError(
      `the store has version ${version}, this program reads up to ${WITH_CHUNKS}: update the program`,
    );
  }
}

/** Returns the version upgrade that must accompany a write of chunks, if it is still needed. */
export function chunkSchemaUpgrade(find: FindRow): readonly Operation[] {
  return savedVersion(find) === WITH_CHUNKS ? [] : [schemaOperation(WITH_CHUNKS)];
}

function savedVersion(find: FindRow): number | undefined {
  const saved = find(SCHEMA_KEY);
  return saved === undefined || saved === 'damaged' ? undefined : Number(saved.toString());
}

function schemaOperation(version: number): Operation {
  return putOperation(SCHEMA_KEY, Buffer.from(String(version)));
}
