/**
 * Resolves a conflict in the move log. Concurrent moves of one record are *rivals*, and leave two copies. A *join*
 * moves the lower-ranked copy into the other. If that overrules an own move, users are asked which title to keep.
 */
import { EMPTY_CONTEXT, intersection, MOVES_BUCKET, union, type ReadOutcome } from '../../../../p2p/index.ts';
import { type Keys, mergesAutomatically } from '../../../base/engine/keys.ts';
import { Acts, arrivalOf } from '../record/acts.ts';
import { carryDeletions } from '../deleted/deleted.ts';
import { homeAfter, Lineage, moveContextParts } from '../record/lineage.ts';
import { contextOf, DEPARTED, hashOfParts, isLive } from '../../../base/formats/versions.ts';
import { arrivalMark, departureMark } from '../record/marks.ts';
import { finishIfArrived } from '../moving/move-key.ts';
import { ABANDONED_MS, addMove, logIn, type Move, NO_JOB, writeLog } from '../record/move-log.ts';
import { replaceVersions } from '../proofs/replace.ts';

/** Returns false if more writes must arrive first. The conflict then remains, because only it triggers a retry. */
export async function resolveLog(keys: Keys, log: string, read: ReadOutcome): Promise<boolean> {
  const stored = logIn(read);
  const { moves, isWhole } = stored;
  const from = moves[0]?.from;
  if (from === undefined) return false;
  const history = await keys.history(from);
  const lineage = new Lineage(contextOf(history), stored, [...history.siblings, ...history.versions]);
  if (!lineage.isComplete) return false;
  const open = moves.filter((move) => !lineage.moves.includes(move));
  for (const move of open) await finishIfArrived(keys, move);
  let isDone = open.every((move) => keys.clock.wallMs() - move.at > ABANDONED_MS);
  // Two departures do not conflict at their key, but one of them may have seen a deletion that must be carried.
  if (mergesAutomatically(keys, from.bucket) && !(await carryDeletions(keys, { name: from, lineage, history })))
    isDone = false;
  for (const [index, a] of lineage.moves.entries())
    for (const b of lineage.moves.slice(index + 1))
      if (moveContextParts(b).some((part) => lineage.hasTaken(a, part)) && !(await join(keys, a, b))) isDone = false;
  if (!isDone || !isWhole) return false;
  // Another owner may have resolved the log meanwhile. A second resolution would conflict, and restart the checks.
  const { siblings } = await keys.read({ bucket: MOVES_BUCKET, key: log });
  if (!read.siblings.every(({ writeId }) => siblings.some((one) => one.writeId === writeId)))
    return siblings.length === 1;
  // This device's copy of the key may lack a departure that another device has recorded as lost.
  const lost = [...new Set([...stored.lost, ...lineage.lost])].sort();
  await writeLog(keys, log, { moves, lost }, read.context);
  return true;
}

/** Returns false if one of the copies cannot be found yet. */
async function join(keys: Keys, a: Move, b: Move): Promise<boolean> {
  const one = await homeAfter(keys, a);
  const other = await homeAfter(keys, b);
  if (one === undefined || other === undefined) return false;
  if (one.arrival.id === other.arrival.id) return true;
  if (![one, other].every(({ name }) => mergesAutomatically(keys, name.bucket))) return true;
  // Do not join a deleted copy: that would take a late edit out of the Trash, or put a live record into it.
  if ([one, other].some(({ isDeleted, read }) => isDeleted && !read.siblings.some(isLive))) return true;
  const sides = [one, other].map(({ name, arrival }) => arrivalOf({ to: name, arrival }));
  const fate = (await Acts.read(keys, sides))?.fateOf(sides);
  const [winner, loser] = fate?.place?.id === one.arrival.id ? [one, other] : [other, one];
  if (fate?.place?.id !== winner.arrival.id) return false;
  const move: Move = {
    id: hashOfParts(loser.arrival.id, winner.arrival.id),
    from: loser.name,
    to: winner.name,
    arrival: winner.arrival,
    context: arrivalMark(loser.arrival),
    versions: [],
    at: keys.clock.wallMs(),
    fork: {
      at: a.from,
      context: loser.isDirect ? intersection(a.context, b.context) : EMPTY_CONTEXT,
      rivals: winner === one ? { from: b.id, to: a.id } : { from: a.id, to: b.id },
      withFolder: { from: loser.isWithFolder, to: winner.isWithFolder },
    },
    ...(fate.overruled.length === 0 && { folder: a.folder ?? b.folder ?? NO_JOB }),
  };
  await addMove(keys, move);
  // This deletion replaces no version. It turns the versions at the key into late edits, which are then carried.
  const step = { id: [move.id], past: union(move.context, departureMark(move)) };
  await replaceVersions(keys, { name: move.from, siblings: loser.read.siblings }, DEPARTED, step);
  return true;
}
