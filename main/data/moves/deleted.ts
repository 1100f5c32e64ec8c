/** The moves of deleted records: out of a key that another record has taken, and after a copy that lost to the deletion. */
import {
  covers,
  difference,
  EMPTY_CONTEXT,
  isExpiry,
  union,
  unionOf,
  type CausalContext,
  type ReadSibling,
} from '../../../p2p/index.ts';
import { movementsIn } from '../../base/formats/movements.ts';
import { hasSameValue } from '../../base/formats/values.ts';
import type { KeyName } from '../../contract/index.ts';
import { isSameKey } from '../../shared/same-key.ts';
import { aligned, counted, type Counted, deletedMovements, marksIn } from './counted.ts';
import { homeAfter, type Lineage, lineageOf, losesToDeletion, partsOf } from './lineage.ts';
import {
  arrivalMark,
  carriedMark,
  contextOf,
  covering,
  departureMark,
  dotOf,
  folderMarksIn,
  hasCarried,
  hashOf,
  hasLeftTeam,
  hasMark,
  hasOpenDeletion,
  logOf,
  otherTeamMark,
} from './marks.ts';
import { isRevivedApart } from './merge-base.ts';
import { addMove, isFollowedIn, type Move, type MovePorts, readMoves } from './move-log.ts';
import { hasDeleted, originsOf, sharesStay, stayOf, staysOf } from './origin.ts';
import { unusedKey } from './unused-key.ts';
import { DELETED, DEPARTED, FOLLOWED, isDeparture, isLive, RELINKED, writeStep } from './writes.ts';

/**
 * Gives a deleted record a key of its own, where the Trash lists it. Its late edits follow it there.
 * @param context Covers versions of the record, but none of the key's siblings.
 */
export async function moveDeleted(
  ports: MovePorts,
  from: KeyName,
  record: Omit<Counted, 'version'>,
  context: CausalContext,
): Promise<KeyName> {
  const log = logOf(from);
  const arrivalAt = (to: KeyName) => ({ log, id: hashOf(log, logOf(to), record.origins[0]), depth: 1 });
  const source = contextOf(await ports.keys.read(from));
  const isBegun = (siblings: readonly ReadSibling[], name: KeyName): boolean =>
    hasMark(covering(siblings), arrivalMark(arrivalAt(name))) && !hasMark(source, departureMark(arrivalAt(name)));
  const to = await unusedKey(ports, from, (siblings, name) => siblings.length === 0 || isBegun(siblings, name));
  const arrival = arrivalAt(to);
  const { id } = arrival;
  await addMove(ports, { id, from, to, arrival, context, versions: [], at: ports.clock.wallMs(), isDeleted: true });
  await writeStep(ports, to, DELETED, {
    id: [id],
    past: unionOf([arrivalMark(arrival), marksIn(stayOf(arrival), record), folderMarksIn(context)]),
  });
  await writeStep(ports, from, DEPARTED, { id: [id], past: union(context, departureMark(arrival)) });
  return to;
}

/**
 * Deletes the copies of a record that was deleted apart from its move. A deletion beats the move of a folder, and a
 * move to another team beats every move.
 * @param earlier The history of the old key, newest first.
 * @returns False if a copy has not arrived yet.
 */
export async function carryDeletions(
  ports: MovePorts,
  lineage: Lineage,
  siblings: readonly ReadSibling[],
  earlier: readonly ReadSibling[],
): Promise<boolean> {
  for (const move of lineage.moves.filter(({ isDeleted }) => isDeleted !== true))
    for (const sibling of siblings)
      if (!(await carryDeletion(ports, move, sibling, { lineage, earlier }))) return false;
  return true;
}

async function carryDeletion(
  ports: MovePorts,
  move: Move,
  sibling: ReadSibling,
  { lineage, earlier }: { readonly lineage: Lineage; readonly earlier: readonly ReadSibling[] },
): Promise<boolean> {
  const { past } = sibling;
  if (hasMark(past, departureMark(move)) || !isFollowedIn(ports, move.to.bucket)) return true;
  const unmoved = partsOf(move).filter(
    (part) => !lineage.seenBy(past).some((one) => !one.isDeleted && lineage.hasTaken(one, part)),
  );
  // A deletion that resolves a conflict with an earlier one has the same mark as that one.
  const hasDeletedAll = !isLive(sibling) && !isDeparture(sibling) && hasSeenMoved(sibling, move);
  const parts = unmoved.filter(
    (part) => hasDeleted(lineage, sibling, part) || (hasDeletedAll && sharesStay(lineage, past, part)),
  );
  const hasLeft = parts.some((part) => staysOf(lineage, part).some((stay) => hasLeftTeam(past, stay)));
  if (parts.length > 0 && (losesToDeletion(move) || hasLeft)) {
    const seen = earlier.filter(
      (one) => covers(past, dotOf(one.dot)) && parts.some((part) => sharesStay(lineage, one.past, part)),
    );
    return deleteCopy(ports, move, { sibling, seen, hasLeft });
  }
  for (const part of unmoved) if (!(await carryMovements(ports, move, sibling, staysOf(lineage, part)))) return false;
  return true;
}

/** A record that survives its deletion keeps the movements of counts before it. Returns false if it has not arrived. */
async function carryMovements(
  ports: MovePorts,
  move: Move,
  deletion: ReadSibling,
  stays: readonly string[],
): Promise<boolean> {
  const movements = difference(deletedMovements(deletion.past, stays), movementsIn(move.context, stays));
  if (movements.upper.size === 0) return true;
  const home = await homeAfter(ports, move);
  if (home === undefined) return false;
  const deleted = { version: deletion, movements, origins: originsOf(move.from, deletion.past, stays) };
  for (const holder of home.read.siblings) {
    if (!isLive(holder) || !home.lineage.hasArrival(holder.past, home.arrival)) continue;
    const held = await counted(ports, home.name, holder);
    const sum = aligned(held, [deleted]);
    if (sum === held) continue;
    const past = union(covering([holder]), marksIn(stayOf(home.arrival), sum));
    await writeStep(ports, home.name, sum.version, { id: [move.id, holder.dot, deletion.dot], past });
  }
  return true;
}

interface LateDeletion {
  /** The deletion, or a later write at the old key. */
  readonly sibling: ReadSibling;
  /** The versions that it deleted, and their ancestors, newest first. */
  readonly seen: readonly ReadSibling[];
  /** The record went to another team. */
  readonly hasLeft: boolean;
}

/** The deletion replaces only what its writer had seen. An edit at the new key conflicts with it, as at the old one. */
async function deleteCopy(ports: MovePorts, move: Move, { sibling, seen, hasLeft }: LateDeletion): Promise<boolean> {
  const history = await ports.keys.history(move.to);
  const lineage = await lineageOf(ports, move.to, history);
  const carried = carriedMark(move, { ...sibling, value: undefined });
  if (hasMark(contextOf(history), carried)) return true;
  if (!hasMark(contextOf(history), arrivalMark(move.arrival)) || !lineage.isComplete) return false;
  const own = [...history.siblings, ...history.versions].filter(
    (one) => isLive(one) && lineage.hasArrival(one.past, move.arrival),
  );
  const shared = await sharedVersions(ports, move);
  // A write of the same bytes renews a key, so an expiry must have seen the moved version itself.
  const alike = isExpiry(sibling) ? shared : [...seen, ...shared];
  const isCopy = (one: ReadSibling): boolean => {
    const isSame = (other: ReadSibling): boolean => hasSameValue(one, other);
    if (one.origin === 'moved') return hasSeenMoved(sibling, move) || alike.some(isSame);
    const carriedHere = seen.filter((other) => hasMark(one.past, carriedMark(move, other)));
    return one.writeId.startsWith(FOLLOWED)
      ? [...(hasCarried(one.past) ? carriedHere : seen), ...shared].some(isSame)
      : one.writeId.startsWith(RELINKED);
  };
  const edits = own.filter((one) => !isCopy(one));
  const copies = own.filter((one) => !edits.some(({ dot }) => covers(covering([one]), dotOf(dot))));
  if (copies.length === 0 || (await isRevivedApart(ports, move, 'to', sibling))) return true;
  // If rival copies have met at one key, the carried deletion lands beside its source, and must not be carried again.
  if (isSameKey(move.from, move.to) && copies.every(({ dot }) => covers(sibling.past, dotOf(dot)))) return true;
  const id = [...carried.upper.keys(), ...copies.map(({ dot }) => dot).toSorted()];
  const past = covering(copies);
  const stay = stayOf(move.arrival);
  // The Trash offers the value that was deleted, which may be newer than the copy.
  const [last] = seen;
  const isNewer = last !== undefined && !hasLeft && !own.some((one) => hasSameValue(one, last));
  const context = isNewer
    ? await writeStep(ports, move.to, last, {
        id,
        past: unionOf([past, carriedMark(move, last), marksIn(stay, await counted(ports, move.from, last))]),
      })
    : '';
  const marks = unionOf([past, carried, hasLeft ? otherTeamMark(past, stay) : EMPTY_CONTEXT]);
  await writeStep(ports, move.to, isExpiry(sibling) ? sibling : DELETED, { id, context, past: marks });
  return true;
}

function hasSeenMoved({ past }: ReadSibling, { versions }: Move): boolean {
  return versions.length > 0 && versions.every((dot) => covers(past, dotOf(dot)));
}

/**
 * The versions that both copies of a record had before rival moves parted them. Emptying the Trash on one side erases
 * them at the old key. The copy that a rival move has made then stands in for the version that it moved.
 */
export async function sharedVersions(ports: MovePorts, { fork }: Move): Promise<readonly ReadSibling[]> {
  if (fork === undefined) return [];
  const isShared = (dot: string): boolean => covers(fork.context, dotOf(dot));
  const kept = (await ports.keys.history(fork.at)).versions.filter(({ dot }) => isShared(dot));
  const isErased = (dot: string): boolean => isShared(dot) && !kept.some((one) => one.dot === dot);
  const rivals = (await readMoves(ports, logOf(fork.at))).filter(
    ({ id, versions }) => (id === fork.rivals?.from || id === fork.rivals?.to) && versions.every(isErased),
  );
  return [...kept, ...(await Promise.all(rivals.map((move) => copiesBy(ports, move)))).flat()];
}

async function copiesBy(ports: MovePorts, { to, arrival }: Move): Promise<readonly ReadSibling[]> {
  const history = await ports.keys.history(to);
  const lineage = await lineageOf(ports, to, history);
  if (!lineage.isComplete) return [];
  return [...history.siblings, ...history.versions].filter(
    (one) => isLive(one) && one.origin === 'moved' && lineage.hasArrival(one.past, arrival),
  );
}

/** Whether `deletion` has ended another record than those that have a value at its key, so that it is no conflict. */
export function isOtherDeletion(
  name: KeyName,
  lineage: Lineage,
  deletion: ReadSibling,
  live: readonly ReadSibling[],
): boolean {
  if (isLive(deletion) || isDeparture(deletion) || !hasOpenDeletion(deletion.past) || live.length === 0) return false;
  const originsAt = (past: CausalContext): readonly string[] => originsOf(name, past, staysOf(lineage, past));
  const deleted = originsAt(deletion.past);
  // Rival moves to one key give a record two stays there.
  return live.every(
    ({ past }) =>
      lineage.arrivalsOf(past).length > 0 &&
      !sharesStay(lineage, past, deletion.past) &&
      !originsAt(past).some((origin) => deleted.includes(origin)),
  );
}
