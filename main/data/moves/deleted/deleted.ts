/** Handles deletions that meet moves: carries them to the new key, and moves deleted records out of reused keys. */
import {
  covers,
  difference,
  EMPTY_CONTEXT,
  isExpiry,
  union,
  unionOf,
  type CausalContext,
  type EarlierVersion,
  type ReadSibling,
} from '../../../../p2p/index.ts';
import { isByMember, writeKind } from '../../../../p2p/write-id.ts';
import { movementsIn } from '../../../base/formats/movements.ts';
import { hasSameValue } from '../../../base/formats/values.ts';
import type { KeyName } from '../../../contract/index.ts';
import { isSameKey } from '../../../shared/same-key.ts';
import { markedSourcesOf } from '../record/rewrites.ts';
import { Acts, arrivalOf, isOwnMove, writesOf } from '../record/acts.ts';
import { aligned, counted, type Counted, deletedMovements, countedRecordMarks } from '../record/counted.ts';
import { homeAfter, type Lineage, loadLineage, moveContextParts } from '../record/lineage.ts';
import { contextOf, covering, dotOf, hashOfParts, isLive } from '../../../base/formats/versions.ts';
import {
  arrivalMark,
  carriedMark,
  deletionsOf,
  departureMark,
  folderMarksIn,
  hasCarried,
  hasLeftTeam,
  hasMark,
  hasOpenDeletion,
  logOf,
  otherTeamMark,
} from '../record/marks.ts';
import { addMove, type Move } from '../record/move-log.ts';
import { isFollowedIn, type MovePorts } from '../ports.ts';
import {
  hasDeleted,
  isOwnRecord,
  knownLineage,
  marksToKeep,
  originsOf,
  rebirthMarks,
  sharesStay,
  stayOf,
  staysOf,
} from '../record/origin.ts';
import { unusedKey } from '../moving/unused-key.ts';
import { DELETED_CONTENT, DEPARTED, isDeletion, isDeparture, writeStep } from '../moving/writes.ts';

/**
 * Moves a deleted record to a free key, where the Trash lists it. Its late edits follow it there.
 * @param source The key's context when the caller found the record. With a newer context, a move that another member
 * has just finished would be made again, to a second key.
 * @param context Covers versions of the record, but none of the key's siblings.
 */
export async function moveDeleted(
  ports: MovePorts,
  { from, source }: { readonly from: KeyName; readonly source: CausalContext },
  record: Omit<Counted, 'version'>,
  context: CausalContext,
): Promise<KeyName> {
  const log = logOf(from);
  const arrivalAt = (to: KeyName) => ({ log, id: hashOfParts(log, logOf(to), record.origins[0]), depth: 1 });
  const isBegun = (siblings: readonly ReadSibling[], name: KeyName): boolean =>
    hasMark(covering(siblings), arrivalMark(arrivalAt(name))) && !hasMark(source, departureMark(arrivalAt(name)));
  const to = await unusedKey(ports, from, (siblings, name) => siblings.length === 0 || isBegun(siblings, name));
  const arrival = arrivalAt(to);
  const { id } = arrival;
  const hasArrival = (await knownLineage(ports, from, context)).arrivalsOf(context).length > 0;
  const parts = hasArrival ? {} : { parts: [context, ...record.origins.map((one) => rebirthMarks(from, one))] };
  await addMove(ports, {
    id,
    from,
    to,
    arrival,
    context,
    ...parts,
    versions: [],
    at: ports.clock.wallMs(),
    isDeleted: true,
  });
  await writeStep(ports, to, DELETED_CONTENT, {
    id: [id],
    past: unionOf([arrivalMark(arrival), countedRecordMarks(stayOf(arrival), record), folderMarksIn(context)]),
  });
  await writeStep(ports, from, DEPARTED, { id: [id], past: union(context, departureMark(arrival)) });
  return to;
}

/**
 * Applies each deletion that was concurrent with a move to the copy at the new key, unless that copy survives it.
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
  const unmoved = moveContextParts(move).filter(
    (part) => !lineage.seenBy(past).some((one) => !one.isDeleted && lineage.hasTaken(one, part)),
  );
  // Concurrent deletions have the same mark, so a moved version may have the mark without having seen this deletion.
  const isUnseen = isDeletion(sibling) && move.versions.length > 0 && !covers(move.context, dotOf(sibling.dot));
  const parts = unmoved.filter(
    (part) => hasDeleted(lineage, sibling, part) || (isUnseen && sharesStay(lineage, past, part)),
  );
  const hasLeft = parts.some((part) => staysOf(lineage, part).some((stay) => hasLeftTeam(past, stay)));
  if (parts.length > 0 && (!isOwnMove(move) || hasLeft)) {
    const seen = earlier.filter(
      (one) => covers(past, dotOf(one.dot)) && parts.some((part) => sharesStay(lineage, one.past, part)),
    );
    const known = knownToDeletion(lineage, sibling, parts, earlier);
    const result = await deleteCopy(ports, move, { sibling, seen, known, hasLeft });
    if (result !== 'survived') return result === 'deleted';
  }
  for (const part of unmoved) if (!(await carryMovements(ports, move, sibling, staysOf(lineage, part)))) return false;
  return true;
}

/**
 * The writes that a deletion had seen. `sibling` is the deletion or a later write. Uses the first value written over
 * the deletion, because later writes also cover rival copies that have been at the key since.
 */
function knownToDeletion(
  lineage: Lineage,
  sibling: ReadSibling,
  parts: readonly CausalContext[],
  earlier: readonly ReadSibling[],
): CausalContext {
  const stays = parts.flatMap((part) => staysOf(lineage, part));
  const ancestors = earlier.filter(({ dot }) => covers(sibling.past, dotOf(dot)));
  const first = ancestors.findLast(
    (one) =>
      parts.every((part) => hasDeleted(lineage, one, part)) &&
      stays.every((stay) => deletionsOf(one.past, stay) === deletionsOf(sibling.past, stay)),
  );
  if (first === undefined) return covering([sibling]);
  // A concurrent deletion has the same mark, and may have seen further versions.
  return covering([first, ...ancestors.filter(({ past }) => hasDeleted(lineage, sibling, past))]);
}

/** Applies the movements that a deletion had seen to the surviving record. False if its copy has not arrived. */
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
    const past = union(covering([holder]), countedRecordMarks(stayOf(home.arrival), sum));
    await writeStep(ports, home.name, sum.version, { id: [move.id, holder.dot, deletion.dot], past });
  }
  return true;
}

interface LateDeletion {
  /** The deletion, or a later write at the old key. */
  readonly sibling: ReadSibling;
  /** The versions that it deleted, and their ancestors, newest first. */
  readonly seen: readonly ReadSibling[];
  /** The writes at the old key that the deletion had seen. */
  readonly known: CausalContext;
  /** The deletion moved the record to another team. */
  readonly hasLeft: boolean;
}

/** Deletes the versions at the new key that do not survive the deletion. An edit there then conflicts with it. */
async function deleteCopy(
  ports: MovePorts,
  move: Move,
  { sibling, seen, known, hasLeft }: LateDeletion,
): Promise<'deleted' | 'survived' | 'waiting'> {
  const history = await ports.keys.history(move.to);
  const lineage = await loadLineage(ports, move.to, history);
  const carried = carriedMark(move, { ...sibling, value: undefined });
  if (hasMark(contextOf(history), carried)) return 'deleted';
  if (!hasMark(contextOf(history), arrivalMark(move.arrival)) || !lineage.isComplete) return 'waiting';
  const stay = stayOf(move.arrival);
  const own: readonly EarlierVersion[] = [...history.siblings, ...history.versions].filter(
    (one) => isLive(one) && lineage.hasArrival(one.past, move.arrival),
  );
  const acts = await Acts.read(ports, [arrivalOf(move), { name: move.from, context: move.context }]);
  if (acts === undefined) return 'waiting';
  const ends = [{ name: move.from, context: known, hasLeft }];
  const kept = own.filter((one) => !acts.survives(move.to, one, ends));
  // If the record has moved on and the history has dropped its copy here, the log still names that copy.
  const dropped = lineage.moves.filter(
    ({ context, versions }) =>
      own.length === 0 &&
      versions.length === 1 &&
      lineage.hasArrival(context, move.arrival) &&
      !acts.fateOf([{ name: move.to, context }], ends).isLive,
  );
  const copies: readonly Pick<EarlierVersion, 'past' | 'dot' | 'attempts'>[] = [
    ...kept,
    ...dropped.flatMap(({ context, versions }) => versions.map((dot) => ({ past: context, dot }))),
  ];
  // Several writes at the old key can imply one deletion. Carrying it twice would conflict with its undelete.
  const isUndelete = (one: ReadSibling): boolean =>
    deletionsOf(one.past, stay) > 0 &&
    copies.every(({ dot, attempts = [dotOf(dot)] }) => attempts.some((attempt) => covers(one.past, attempt)));
  if (copies.length === 0 || (!hasLeft && own.some(isUndelete))) return 'survived';
  // If rival copies met at one key, the carried deletion is a sibling of its source, and must not be carried again.
  if (isSameKey(move.from, move.to) && copies.every(({ dot }) => covers(sibling.past, dotOf(dot)))) return 'deleted';
  const id = [...carried.upper.keys(), ...copies.map(({ dot }) => dot).toSorted()];
  const past = covering(copies);
  // The Trash must restore the value that was deleted, which may be newer than the copy.
  const [last] = seen;
  const isNewer = last !== undefined && !hasLeft && !own.some((one) => hasSameValue(one, last));
  const context = isNewer
    ? await writeStep(ports, move.to, last, {
        id,
        past: unionOf([past, carriedMark(move, last), countedRecordMarks(stay, await counted(ports, move.from, last))]),
      })
    : '';
  const marks = unionOf([past, carried, hasLeft ? otherTeamMark(past, stay) : EMPTY_CONTEXT]);
  await writeStep(ports, move.to, isExpiry(sibling) ? sibling : DELETED_CONTENT, { id, context, past: marks });
  return 'deleted';
}

/** Resolves a conflict between a deletion and an unedited value. The value survives only if it had an own move. */
export async function settleUnedited(
  ports: MovePorts,
  name: KeyName,
  lineage: Lineage,
  siblings: readonly ReadSibling[],
): Promise<'changed' | 'waiting' | undefined> {
  for (const value of siblings.filter((one) => isLive(one) && isByMember(one))) {
    const deletions = siblings.filter((one) => isDeletion(one) && lineage.isSameNote(one.past, value.past));
    // Siblings are copied one at a time, so a deletion may have seen the move, but not this sibling.
    const isLateCopy = value.origin === 'moved' && hasCarried(difference(value.past, covering(deletions)));
    if (deletions.length === 0 || isLateCopy) continue;
    const acts = await Acts.read(ports, [writesOf(name, value)]);
    if (acts === undefined) return 'waiting';
    const ends = deletions.map((one) => ({
      ...writesOf(name, one),
      hasLeft: staysOf(lineage, one.past).some((stay) => hasLeftTeam(one.past, stay)),
    }));
    const survives = acts.survives(name, value, ends);
    const replaced = [value, ...deletions];
    if (survives && (replaced.length < siblings.length || acts.hasUnseenEdit({ name, version: value }, ends))) continue;
    const over = covering(replaced);
    const past = survives ? union(over, marksToKeep(lineage, over, lineage.arrivalsOf(value.past))) : over;
    const content = survives ? (await counted(ports, name, value, deletions)).version : DELETED_CONTENT;
    const context = survives ? '' : await repeatDeleted(ports, name, lineage, value, covering(deletions));
    await writeStep(ports, name, content, { id: replaced.map(({ dot }) => dot), context, past, isCopy: true });
    return 'changed';
  }
  return undefined;
}

/**
 * Writes the deleted version again, over a link rewrite that had not seen it, because the Trash restores the last
 * version. Returns the token of that write, or `''` if none was needed.
 */
async function repeatDeleted(
  ports: MovePorts,
  name: KeyName,
  lineage: Lineage,
  value: ReadSibling,
  deleted: CausalContext,
): Promise<string> {
  if (writeKind(value) !== 'relink' && markedSourcesOf(value).length === 0) return '';
  const { versions } = await ports.keys.history(name);
  const last = versions.find(
    (one) => isLive(one) && covers(deleted, dotOf(one.dot)) && lineage.isSameNote(covering([one]), value.past),
  );
  if (last === undefined || covers(value.past, dotOf(last.dot))) return '';
  return writeStep(ports, name, last, { id: [value.dot, last.dot], kind: 'relink', past: covering([value, last]) });
}

/** Whether `deletion` deleted a different record than the values in `live`, and so does not conflict with them. */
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
      isOwnRecord(lineage, past) &&
      !sharesStay(lineage, past, deletion.past) &&
      !originsAt(past).some((origin) => deleted.includes(origin)),
  );
}
