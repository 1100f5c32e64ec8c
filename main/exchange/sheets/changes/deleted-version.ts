/** Finds the version to which the edits of a row apply if its record was deleted after the export. */
import type { ReadSibling } from '../../../../p2p/index.ts';
import type { KeyName } from '../../../contract/index.ts';
import { isLive } from '../../../base/formats/versions.ts';
import { locate, resolveRecordOrigin } from '../../../data/moves/identity.ts';
import type { MovePorts } from '../../../data/moves/ports.ts';
import { alignedDeleted } from '../../../data/moves/record/counted.ts';
import { isSameKey } from '../../../shared/same-key.ts';
import { recordIn } from '../record-row.ts';
import type { RowBase } from './export-base.ts';

/**
 * Returns `undefined` if the record is not deleted, or its history is gone.
 * @param name The exported key. The record may have been renamed before its deletion.
 */
export async function findDeletedVersion(
  ports: MovePorts,
  name: KeyName,
  base: RowBase,
): Promise<ReadSibling | undefined> {
  const here = await lastVersionAt(ports, name, base);
  const found = here && (await locate(ports, { ...name, origin: here.origin }));
  if (found?.state !== 'deleted') return undefined;
  const last = isSameKey(found.name, name) ? here : await lastVersionAt(ports, found.name, base);
  return recordIn(Buffer.from(last?.version.value ?? []).toString()) && last?.version;
}

/** A key's history also has the versions of other records. */
async function lastVersionAt(
  ports: MovePorts,
  name: KeyName,
  base: RowBase,
): Promise<{ readonly version: ReadSibling; readonly origin: string } | undefined> {
  for (const version of (await alignedDeleted(ports, name, await ports.keys.history(name))).filter(isLive)) {
    const origin = await resolveRecordOrigin(ports, name, version);
    if (origin !== undefined && base.isOf(origin)) return { version, origin };
  }
  return undefined;
}
