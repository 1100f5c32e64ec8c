/**
 * Tables in buckets that are no folders, and so have no marker. Windows list them by their columns, even without rows.
 */
import { COLUMNS_BUCKET } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { listPages } from '../../base/engine/every-key.ts';
import { isSetUp } from '../../base/engine/internal-buckets.ts';
import { readSchema } from '../columns/schemas.ts';
import { MADE_NAME_BYTES_MAX, removedFolders } from './made-folders.ts';

export async function declaredTables(engine: Engine): Promise<readonly string[]> {
  if (!isSetUp(engine, COLUMNS_BUCKET)) return [];
  const removed = new Set(removedFolders(engine));
  const tables: string[] = [];
  for await (const { entries } of listPages(engine, { bucket: COLUMNS_BUCKET, prefix: '', isHere: true }))
    for (const { key } of entries) if (!removed.has(key) && (await isDeclared(engine, key))) tables.push(key);
  return tables;
}

async function isDeclared(engine: Engine, bucket: string): Promise<boolean> {
  // The columns of a window's folder outlast its deletion, and a longer name cannot be marked as removed.
  if (engine.bucketSettings(bucket).merging === 'auto' || Buffer.byteLength(bucket) > MADE_NAME_BYTES_MAX) return false;
  const { columns } = await readSchema(engine, bucket);
  return columns.some(({ deleted, role }) => deleted !== true && role !== 'body');
}
