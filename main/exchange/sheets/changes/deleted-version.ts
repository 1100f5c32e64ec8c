/** Finds the version to which the edits of a row apply if its record was deleted after the export. */
import type { ReadSibling } from '../../../../p2p/index.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import type { KeyName } from '../../../contract/index.ts';
import { isLive } from '../../../base/formats/versions.ts';
import { locate, alignedDeleted, resolveRecordOrigin } from '../../../data/moves/index.ts';
import { isSameKey } from '../../../shared/same-key.ts';
import { recordIn } from '../record-row.ts';
import type { RowBase } from './export-base.ts';

/**
 * Returns `undefined` if the record is not deleted, or its history is gone.
 * @param name The exported key. The record may have been renamed before its deletion.
 */
export async function findDeletedVersion(keys: Keys, name: KeyName, base: RowBase): Promise<ReadSibling | undefined> {
  const here = await lastVersionAt(keys, name, base);
  const found = here && (await locate(keys, { ...name, origin: here.origin }));
  if (found?.state !== 'deleted') return undefined;
  const last = isSameKey(found.name, name) ? here : await lastVersionAt(keys, found.name, base);
  return recordIn(Buffer.from(last?.version.value ?? []).toString()) && last?.version;
}

/** A key's history also has the versions of other records. */
async function lastVersionAt(
  keys: Keys,
  name: KeyName,
  base: RowBase,
): Promise<{ readonly version: ReadSibling; readonly origin: string } | undefined> {
  for (const version of (await alignedDeleted(keys, name, await keys.history(name))).filter(isLive)) {
    const origin = await resolveRecordOrigin(keys, name, version);
    if (origin !== undefined && base.isOf(origin)) return { version, origin };
  }
  return undefined;
}
