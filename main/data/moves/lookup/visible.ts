/** Finds the versions of a key that a scoped token may see. */
import { covers, type EarlierVersion, type ReadSibling } from '../../../../p2p/index.ts';
import { writeKind } from '../../../../p2p/write-id.ts';
import type { Grant } from '../../../base/engine/grant.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import type { KeyName, Sibling } from '../../../contract/index.ts';
import { movesUpTo } from './earlier.ts';
import { homeAfter, type Lineage, loadLineage } from '../record/lineage.ts';
import { contextOf, covering, dotOf, dotsOf, hasMark } from '../../../base/formats/versions.ts';
import { arrivalsIn, departureMark, departuresIn, hasCarried, isBirth } from '../record/marks.ts';
import { type Move, readLog } from '../record/move-log.ts';
import { isWrittenBy } from '../moving/steps.ts';

type VersionFilter = (version: Pick<Sibling, 'dot'>) => boolean;

/**
 * Returns a filter for the versions that a grant may see. It hides those of records that have moved outside the grant,
 * and ancestors that a move has copied from outside. A move that cannot be followed counts as leading outside.
 */
export async function shownAt(keys: Keys, { bucket, key }: KeyName, grant: Grant): Promise<VersionFilter> {
  const history = await keys.history({ bucket, key });
  const context = contextOf(history);
  if (departuresIn(context).length === 0 && arrivalsIn(context).every(isBirth)) return () => true;
  const all: readonly EarlierVersion[] = [...history.siblings, ...history.versions];
  const lineage = await loadLineage(keys, { bucket, key }, history, history.versions);
  const hidden = new Set(await foreignAncestors(keys, lineage, all, grant));
  for (const move of lineage.moves) {
    const taken = all.filter((one) => lineage.hasTaken(move, covering([one])));
    if (taken.length === 0) continue;
    const home = await homeAfter(keys, move);
    if (home === undefined || !grant.mayRead(home.name.bucket)) for (const one of taken) hidden.add(one);
  }
  const unlogged = departuresIn(context).filter((id) => !lineage.moves.some((move) => move.id === id));
  const shown = all.filter(
    (one) => !hidden.has(one) && unlogged.every((id) => hasMark(one.past, departureMark({ id }))),
  );
  const dots = dotsOf(shown);
  return ({ dot }) => covers(dots, dotOf(dot));
}

/** The merge bases that moves have copied for records which were once outside the grant. */
async function foreignAncestors(
  keys: Keys,
  lineage: Lineage,
  all: readonly ReadSibling[],
  { mayRead }: Grant,
): Promise<readonly ReadSibling[]> {
  const found: ReadSibling[] = [];
  const arrivals = all.flatMap(({ past }) => lineage.arrivalsOf(past)).filter((one) => !isBirth(one));
  for (const arrival of new Map(arrivals.map((one) => [one.id, one])).values()) {
    const moves = await movesUpTo(arrival, (log) => readLog(keys, log));
    if (moves.length > 0 && moves.every(({ from }) => mayRead(from.bucket))) continue;
    const own = all.filter(({ past }) => lineage.hasArrival(past, arrival));
    found.push(...own.filter((one) => isCopiedBase(one, moves[0], own)));
  }
  return found;
}

/** Whether the version is a copied merge base: of siblings that moved together, or of a late edit that conflicted. */
function isCopiedBase(version: ReadSibling, move: Move | undefined, own: readonly ReadSibling[]): boolean {
  const { writeId, isFirst, past, origin, dot } = version;
  if (writeKind({ writeId }) === 'follow') return isFirst === true && !hasCarried(past);
  if (!hasCarried(past) || move?.versions.length === 1) return false;
  const isSibling = (one: ReadSibling): boolean =>
    move?.versions.some((moved) => isWrittenBy(one, 'move', [move.id, moved])) === true;
  if (origin === 'moved') return !isSibling(version);
  return own.some((one) => covers(one.past, dotOf(dot)) && isSibling(one));
}
