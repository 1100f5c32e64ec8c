/** Identifies the records of rows, whose places are kept by origin. */
import { contextOfToken } from '../../../p2p/index.ts';
import { groupsOf } from '../../base/engine/groups.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import type { RecordRow } from '../../contract/index.ts';
import { resolveRecordOrigin } from '../moves/index.ts';

/** A key, and the context of a read or a write of it. */
export type SeenRow = Pick<RecordRow, 'key' | 'context'>;

/**
 * Returns the origin of each row, or `undefined` while the row is unreadable or one of its moves is arriving. Only a
 * key that a record has left needs a read.
 */
export async function originsOfRows(
  engine: KeyEngine,
  bucket: string,
  rows: readonly SeenRow[],
): Promise<readonly (string | undefined)[]> {
  const keys = openKeys(engine, { batched: true, reads: 'local' });
  const originOf = async ({ key, context }: SeenRow): Promise<string | undefined> =>
    context === ''
      ? undefined
      : unlessUnreachable(resolveRecordOrigin(keys, { bucket, key }, { past: contextOfToken(bucket, key, context) }));
  const origins: (string | undefined)[] = [];
  for (const group of groupsOf(rows, () => 0)) origins.push(...(await Promise.all(group.map(originOf))));
  return origins;
}

export async function withOrigins<Row extends SeenRow>(
  engine: KeyEngine,
  bucket: string,
  rows: readonly Row[],
): Promise<readonly (Row & { readonly origin?: string })[]> {
  const origins = await originsOfRows(engine, bucket, rows);
  return rows.map((row, at) => (origins[at] === undefined ? row : { ...row, origin: origins[at] }));
}
