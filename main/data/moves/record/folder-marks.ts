/** A *folder mark* shows that a writer knew of a folder move. Records that meet at one key inherit each other's. */
import { type CausalContext, covers, type ReadSibling, unionOf } from '../../../../p2p/index.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import { covering, dotOf, hasMark, isLive } from '../../../base/formats/versions.ts';
import type { KeyName } from '../../../contract/index.ts';
import { loadLineage } from './lineage.ts';
import { arrivalsIn, folderMarksIn } from './marks.ts';
import { sharesStay } from './origin.ts';

/**
 * Returns the folder marks of the live siblings' record. Omits those that the record inherited only by replacing
 * another record's version, if the key's history still shows that.
 */
export async function ownFolderMarks(
  keys: Keys,
  name: KeyName,
  siblings: readonly ReadSibling[],
): Promise<CausalContext> {
  // A late edit that arrives beside a deletion has no marks of its own.
  const context = covering(siblings);
  const all = folderMarksIn(context);
  const live = siblings.filter(isLive);
  if (all.upper.size === 0 || live.length === 0 || arrivalsIn(context).length < 2) return all;
  const history = await keys.history(name);
  const lineage = await loadLineage(keys, name, history, history.versions);
  if (!lineage.isComplete) return all;
  const versions = [...siblings, ...history.versions];
  const own = versions.filter(
    (one) => siblings.includes(one) || live.some(({ past }) => sharesStay(lineage, one.past, past)),
  );
  return unionOf(
    own.flatMap((version) => {
      const isSeen = ({ dot }: ReadSibling): boolean => dot !== version.dot && covers(version.past, dotOf(dot));
      const inherited = covering(own.some(isSeen) ? versions.filter(isSeen) : []);
      return [...folderMarksIn(version.past).upper]
        .map((entry) => ({ upper: new Map([entry]), except: [] }))
        .filter((mark) => !hasMark(inherited, mark));
    }),
  );
}
