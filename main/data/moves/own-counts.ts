/**
 * Separates the counts of values that were created at one key apart and still have the same origin: those from before
 * level 2, and those written over the same deletion.
 */
import { covers, type ReadOutcome, type ReadSibling } from '../../../p2p/index.ts';
import { covering, dotOf, isLive } from '../../base/formats/versions.ts';
import type { KeyName } from '../../contract/index.ts';
import { aligned, counted, needsAligning } from './counted.ts';
import { isCreation } from './identity.ts';
import { lineageOf } from './lineage.ts';
import { isFollowedIn, type MovePorts } from './ports.ts';
import { isByMember } from './writes.ts';

/** Gives a sibling the movements of those siblings that descend from the same creation. */
export async function alignedApart(
  ports: MovePorts,
  name: KeyName,
  read: ReadOutcome,
  version: ReadSibling,
): Promise<ReadSibling> {
  if (!needsAligning(read) || !isFollowedIn(ports, name.bucket)) return version;
  const { versions } = await ports.keys.history(name);
  const lineage = await lineageOf(ports, name, read, versions);
  const creations = [...read.siblings, ...versions].filter(
    (one) => isLive(one) && !isByMember(one) && one.origin === undefined && isCreation(name, one),
  );
  const hasOwnCreation = (one: ReadSibling, other: ReadSibling): boolean =>
    creations.some(({ dot }) => covers(covering([one]), dotOf(dot)) && !covers(covering([other]), dotOf(dot)));
  const related = read.siblings.filter((one) =>
    lineage.arrivalsOf(covering([one, version])).length === 0
      ? lineage.isSameNote(covering([one]), covering([version]))
      : !(hasOwnCreation(one, version) && hasOwnCreation(version, one)),
  );
  const others = await Promise.all(related.map((one) => counted(ports, name, one, related)));
  return aligned(await counted(ports, name, version, related), others).version;
}
