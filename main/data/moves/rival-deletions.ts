/**
 * Recognizes the deletion of a rival copy. Only the join of two copies (`rivals.ts`) decides whether such a deletion
 * applies to both. A move that replaced it earlier would bring the record back.
 */
import type { ReadSibling } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/errors.ts';
import type { KeyName } from '../../contract/index.ts';
import { isSameKey } from '../../shared/same-key.ts';
import { movesUpTo } from './earlier.ts';
import { type Arrival, departureMark, hasMark } from './marks.ts';
import { isFollowedIn, type Move, type MovePorts, readLog } from './move-log.ts';
import { knownLineage, lineageSeenBy, originsOf, staysOf } from './origin.ts';
import { isDeparture, isLive } from './writes.ts';

interface Siblings {
  readonly name: KeyName;
  readonly siblings: readonly ReadSibling[];
}

/** @throws ApiError `QUORUM_UNREACHABLE` if either key has such a deletion, or a move away from it is still arriving. */
export async function requireNoRivalDeletion(ports: MovePorts, source: Siblings, target: Siblings): Promise<void> {
  for (const other of [source, target])
    if (await hasRivalDeletion(ports, source, other))
      throw new ApiError('QUORUM_UNREACHABLE', t.phrase('moveStillArriving'));
}

/** Whether `other` has the deletion of a copy that is yet to be joined with a value of `source`. */
async function hasRivalDeletion(ports: MovePorts, source: Siblings, other: Siblings): Promise<boolean> {
  if (!isFollowedIn(ports, other.name.bucket)) return false;
  for (const deletion of other.siblings.filter((one) => !isLive(one) && !isDeparture(one)))
    for (const value of source.siblings.filter(isLive)) {
      const [a, b] = await Promise.all([copyOf(ports, source.name, value), copyOf(ports, other.name, deletion)]);
      if (a.arrival === undefined || b.arrival === undefined) continue;
      if (!a.origins.some((one) => b.origins.includes(one))) continue;
      if (isSameKey(source.name, other.name) && a.stays.some((one) => b.stays.includes(one))) continue;
      if (await areRivals(ports, a.arrival, b.arrival)) return true;
    }
  return false;
}

async function copyOf(ports: MovePorts, name: KeyName, { past }: ReadSibling) {
  const lineage = await lineageSeenBy(ports, name, past);
  const stays = staysOf(lineage, past);
  return { stays, origins: originsOf(name, past, stays), arrival: lineage.lastArrivalOf(past) };
}

/** Two copies of one record count as rivals until the log has enough of their moves to tell. */
async function areRivals(ports: MovePorts, live: Arrival, deleted: Arrival): Promise<boolean> {
  const read = (log: string) => readLog(ports, log);
  const [ours, theirs] = await Promise.all([movesUpTo(live, read), movesUpTo(deleted, read)]);
  // A record that was moved while it was deleted is never joined.
  if (theirs[0]?.isDeleted === true) return false;
  if (ours.some((a) => theirs.some((b) => areConcurrent(a, b)))) return true;
  return !(await isWhole(ports, ours)) || !(await isWhole(ports, theirs));
}

function areConcurrent(a: Move, b: Move): boolean {
  const hasSeen = (one: Move, other: Move): boolean => hasMark(one.context, departureMark(other));
  return a.id !== b.id && isSameKey(a.from, b.from) && !hasSeen(a, b) && !hasSeen(b, a);
}

/** Whether the moves lead back to the record's first key. */
async function isWhole(ports: MovePorts, moves: readonly Move[]): Promise<boolean> {
  const first = moves.at(-1);
  if (first === undefined) return false;
  return (await knownLineage(ports, first.from, first.context)).lastArrivalOf(first.context) === undefined;
}
