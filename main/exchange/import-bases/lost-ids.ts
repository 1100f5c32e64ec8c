/** A spreadsheet row that returns under the key of a deleted record is that record, so links and labels find it. */
import { isLive } from '../../base/formats/versions.ts';
import type { KeyName } from '../../contract/index.ts';
import type { Registry } from '../../data/ids/registry.ts';
import { locate, sightingOf } from '../../data/moves/index.ts';
import { isSameKey } from '../../shared/same-key.ts';

/** Gives a row that was written to a key without a tombstone the ids of the records that were deleted there. */
export async function adoptLostIds(registry: Registry, name: KeyName): Promise<void> {
  for (const { id } of await lostIds(registry, name)) {
    const read = await registry.ports.read(name);
    const live = read.siblings.find(isLive);
    if (live !== undefined) await registry.write(id, sightingOf(name, read, live));
  }
}

/** The ids of the records that were deleted at this key, each with its sighted version. */
export async function lostIds(registry: Registry, name: KeyName): Promise<readonly { id: string; dot: string }[]> {
  const lost = [];
  for (const id of await registry.idsAt(name)) {
    const sighting = await registry.read(id);
    if (sighting === undefined || !isSameKey(sighting, name)) continue;
    const found = await locate(registry.ports, sighting);
    if (found.state === 'unknown' ? !found.isArriving : found.state === 'deleted' && isSameKey(found.name, name))
      lost.push({ id, dot: sighting.dot });
  }
  return lost;
}
