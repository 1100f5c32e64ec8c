/** Handles deletions that meet moves: carries them to the new key, and moves deleted records out of reused keys. */
import { contextOfToken, covers, difference, EMPTY_CONTEXT, isExpiry, union, unionOf } from '../../../../p2p/index.ts';
import type { CausalContext, EarlierVersion, KeyState, ReadSibling } from '../../../../p2p/index.ts';
import { isByMember, isWithNote } from '../../../../p2p/write-id.ts';
import { type Keys, mergesAutomatically } from '../../../base/engine/keys.ts';
import { aligned, type Counted } from '../../../base/formats/aligning.ts';
import { movementsIn } from '../../../base/formats/movements.ts';
import type { KeyName } from '../../../contract/index.ts';
import { isSameKey } from '../../../shared/same-key.ts';
import { Acts, arrivalOf, isOwnMove, writesOf } from '../record/acts.ts';
import { counted, deletedMovements, countedRecordMarks } from '../record/counted.ts';
import { homeAfter, type KeyHistory, type Lineage, moveContextParts, readKeyHistory } from '../record/lineage.ts';
import {
  contextOf,
  covering,
  DELETED_CONTENT,
  DEPARTED,
  dotOf,
  hashOfParts,
  hasMark,
  isDeletion,
  isIn,
  isLive,
} from '../../../base/formats/versions.ts';
import { arrivalMark, carriedMark, deletionsOf, departureMark, folderMarksIn, hasCarried } from '../record/marks.ts';
import { hasLeftTeam, logOf, otherTeamMark, recoveredMark } from '../record/marks.ts';
import { addMove, type Move } from '../record/move-log.ts';
import {
  hasDeleted,
  knownLineage,
  marksToKeep,
  originsOf,
  rebirthMarks,
  sharesStay,
  stayOf,
  staysOf,
} from '../record/origin.ts';
import { carryDeleted, lastOrAwait } from './survivors.ts';
import { unusedKey } from '../moving/unused-key.ts';
import { type Deleted, proveDeleted, SAME, whyUnproven } from '../proofs/proof.ts';
import { type KeyRead, replaceVersions } from '../proofs/replace.ts';

/**
 * Moves a deleted record to a free key, where the Trash lists it. Its late edits follow it there.
 * @param state The key's state when the caller found the record. With a newer one, a move that another member
 * has just finished would be made again, to a second key.
 * @param context Covers versions of the record, but none of the key's siblings.
 */
export async function moveDeleted(
  keys: Keys,
  { from, state }: { readonly from: KeyName; readonly state: KeyState },
  record: Omit<Counted, 'version'>,
  context: CausalContext,
): Promise<KeyName> {
  const [log, source] = [logOf(from), contextOf(state)];
  const arrivalAt = (to: KeyName) => ({ log, id: hashOfParts(log, logOf(to), record.origins[0]), depth: 1 });
  const isBegun = (siblings: readonly ReadSibling[], name: KeyName): boolean =>
    hasMark(covering(siblings), arrivalMark(arrivalAt(name))) && !hasMark(source, departureMark(arrivalAt(name)));
  const to = await unusedKey(keys, from, (siblings, name) => siblings.length === 0 || isBegun(siblings, name));
  const arrival = arrivalAt(to);
  const { id } = arrival;
  const hasArrival = (await knownLineage(keys, from, context)).arrivalsOf(context).length > 0;
  const parts = hasArrival ? {} : { parts: [context, ...record.origins.map((one) => rebirthMarks(from, one))] };
  const at = keys.clock.wallMs();
  await addMove(keys, { id, from, to, arrival, context, ...parts, versions: [], at, isDeleted: true });
  await replaceVersions(keys, { name: to, siblings: [] }, DELETED_CONTENT, {
    id: [id],
    past: unionOf([arrivalMark(arrival), countedRecordMarks(stayOf(arrival), record), folderMarksIn(context)]),
  });
  const step = { id: [id], past: union(context, departureMark(arrival)) };
  await replaceVersions(keys, { name: from, siblings: state.siblings }, DEPARTED, step);
  return to;
}

/**
 * Applies each deletion that was concurrent with a move to the copy at the new key, unless that copy survives it. The
 * deleted edits follow in either case. Returns false if a copy has not arrived yet.
 */
export async function carryDeletions(keys: Keys, key: KeyHistory): Promise<boolean> {
  for (const move of key.lineage.moves)
    for (const sibling of key.history.siblings) if (!(await carryDeletion(keys, move, sibling, key))) return false;
  return true;
}

async function carryDeletion(keys: Keys, move: Move, sibling: ReadSibling, key: KeyHistory): Promise<boolean> {
  const { lineage, history } = key;
  const { past } = sibling;
  const isFollowed = mergesAutomatically(keys, move.to.bucket);
  if (hasMark(past, departureMark(move)) || !(isFollowed || isExpiry(sibling))) return true;
  const unmoved = moveContextParts(move).filter(
    (part) => !lineage.seenBy(past).some((one) => !one.isDeleted && lineage.hasTaken(one, part)),
  );
  // Concurrent deletions have the same mark, so a moved version may have the mark without having seen this deletion.
  const isUnseen = isDeletion(sibling) && move.versions.length > 0 && !covers(move.context, dotOf(sibling.dot));
  const parts = unmoved.filter(
    (part) => hasDeleted(lineage, sibling, part) || (isUnseen && sharesStay(lineage, past, part)),
  );
  const hasLeft = parts.some((part) => staysOf(lineage, part).some((stay) => hasLeftTeam(past, stay)));
  const ended = unmoved.filter((part) => parts.includes(part) || hasDeleted(lineage, sibling, part, EMPTY_CONTEXT));
  const last = (await lastOrAwait(keys, key, { name: move.from, deletion: sibling, parts: ended })) ?? [];
  const hasCopy = isFollowed && move.isDeleted !== true;
  if (hasCopy && parts.length > 0 && (!isOwnMove(move) || hasLeft)) {
    const known = knownToDeletion(lineage, sibling, parts, history.versions);
    const result = await deleteCopy(keys, move, { sibling, last, known, hasLeft });
    if (result !== 'survived') return result === 'deleted';
  }
  if (!(await carryDeleted(keys, key, last))) return false;
  if (!hasCopy) return true;
  for (const part of unmoved) if (!(await carryMovements(keys, move, sibling, staysOf(lineage, part)))) return false;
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
  keys: Keys,
  move: Move,
  deletion: ReadSibling,
  stays: readonly string[],
): Promise<boolean> {
  const movements = difference(deletedMovements(deletion.past, stays), movementsIn(move.context, stays));
  if (movements.upper.size === 0) return true;
  const home = await homeAfter(keys, move);
  if (home === undefined) return false;
  const deleted = { version: deletion, movements, origins: originsOf(move.from, deletion.past, stays) };
  for (const holder of home.read.siblings) {
    if (!isLive(holder) || !home.lineage.hasArrival(holder.past, home.arrival)) continue;
    const held = await counted(keys, home.name, holder);
    const sum = aligned(held, [deleted]);
    if (sum === held) continue;
    const past = union(covering([holder]), countedRecordMarks(stayOf(home.arrival), sum));
    const step = { id: [move.id, holder.dot, deletion.dot], past };
    await replaceVersions(keys, { name: home.name, siblings: home.read.siblings }, sum.version, step, SAME);
  }
  return true;
}

interface LateDeletion {
  /** The deletion, or a later write at the old key. */
  readonly sibling: ReadSibling;
  /** The versions that it deleted. */
  readonly last: readonly ReadSibling[];
  /** The writes at the old key that the deletion had seen. */
  readonly known: CausalContext;
  /** The deletion moved the record to another team. */
  readonly hasLeft: boolean;
}

/** Deletes the versions at the new key that do not survive the deletion. An edit there then conflicts with it. */
async function deleteCopy(
  keys: Keys,
  move: Move,
  { sibling, last, known, hasLeft }: LateDeletion,
): Promise<'deleted' | 'survived' | 'waiting'> {
  const { history, lineage } = await readKeyHistory(keys, move.to);
  const carried = carriedMark(move, { ...sibling, value: undefined });
  if (hasMark(contextOf(history), carried)) return 'deleted';
  if (!hasMark(contextOf(history), arrivalMark(move.arrival)) || !lineage.isComplete) return 'waiting';
  const stay = stayOf(move.arrival);
  const own: readonly EarlierVersion[] = [...history.siblings, ...history.versions].filter(
    (one) => isLive(one) && lineage.hasArrival(one.past, move.arrival),
  );
  const acts = await Acts.read(keys, [arrivalOf(move), { name: move.from, context: move.context }]);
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
  const copies: readonly Pick<EarlierVersion, 'past' | 'dot' | 'attempts' | 'writtenAt'>[] = [
    ...kept,
    ...dropped.flatMap(({ context, versions, at }) => versions.map((dot) => ({ past: context, dot, writtenAt: at }))),
  ];
  // Several writes at the old key can imply one deletion. Carrying it twice would conflict with its undelete.
  const isUndelete = (one: ReadSibling): boolean =>
    deletionsOf(one.past, stay) > 0 && copies.every((copy) => isIn(one.past, copy));
  if (copies.length === 0 || (!hasLeft && own.some(isUndelete))) return 'survived';
  // If rival copies met at one key, the carried deletion is a sibling of its source, and must not be carried again.
  if (isSameKey(move.from, move.to) && copies.every(({ dot }) => covers(sibling.past, dotOf(dot)))) return 'deleted';
  // Replaced copies need the proof too, because the next key will trust this deletion.
  const proof = { kind: 'deleted', by: ends, evidence: acts.evidence } as const;
  const proven = Promise.all(copies.map((one) => proveDeleted(keys, move.to, one, proof)));
  const failure = await proven.then(() => undefined, whyUnproven);
  if (failure !== undefined) return failure === 'pending' ? 'waiting' : 'survived';
  const there = { name: move.to, siblings: history.siblings };
  const id = [...carried.upper.keys(), ...copies.map(({ dot }) => dot).toSorted()];
  const past = covering(copies);
  let marks = unionOf([past, carried, hasLeft ? otherTeamMark(past, stay) : EMPTY_CONTEXT]);
  // The Trash must restore the values that were deleted, which may be newer than the copy.
  for (const version of last.filter((one) => !isIn(move.context, one))) {
    const late = await counted(keys, move.from, version);
    if (own.some((one) => acts.contains({ name: move.to, version: one }, late))) continue;
    const older = kept.filter((one) => acts.contains(late, { name: move.to, version: one }));
    const record = unionOf([arrivalMark(move.arrival), folderMarksIn(past), countedRecordMarks(stay, late)]);
    const over = unionOf([covering(older), record, carriedMark(move, version), recoveredMark(version)]);
    const token = await replaceVersions(keys, there, version, { id, past: over }, proof);
    marks = union(marks, contextOfToken(move.to.bucket, move.to.key, token));
  }
  const content = isExpiry(sibling) || isWithNote(sibling) ? sibling : DELETED_CONTENT;
  await replaceVersions(keys, there, content, { id, past: marks }, proof);
  return 'deleted';
}

/** Resolves a conflict between a deletion and an unedited value. The value survives only if it had an own move. */
export async function settleUnedited(
  keys: Keys,
  name: KeyName,
  lineage: Lineage,
  siblings: readonly ReadSibling[],
): Promise<'changed' | 'waiting' | undefined> {
  for (const value of siblings.filter((one) => isLive(one) && isByMember(one))) {
    const own = siblings.filter((one) => lineage.isSameNote(one.past, value.past));
    const deletions = own.filter(isDeletion);
    // Siblings are copied one at a time, so a deletion may have seen the move, but not this sibling.
    const isLateCopy = value.origin === 'moved' && hasCarried(difference(value.past, covering(deletions)));
    if (deletions.length === 0 || isLateCopy) continue;
    const acts = await Acts.read(keys, [writesOf(name, value)]);
    if (acts === undefined) return 'waiting';
    const ends = deletions.map((one) => ({
      ...writesOf(name, one),
      hasLeft: staysOf(lineage, one.past).some((stay) => hasLeftTeam(one.past, stay)),
    }));
    const survives = acts.survives(name, value, ends);
    const replaced = [value, ...deletions];
    // If the record lives, `mergeDeleted` has found that this value clashes with the survivor.
    if (!survives && own.some((one) => isLive(one) && acts.survives(name, one, ends))) continue;
    if (survives && (replaced.length < siblings.length || acts.hasUnseenEdit({ name, version: value }, ends))) continue;
    const over = covering(replaced);
    const past = survives ? union(over, marksToKeep(lineage, over, lineage.arrivalsOf(value.past))) : over;
    const content = survives ? (await counted(keys, name, value, deletions)).version : DELETED_CONTENT;
    const proof = { kind: 'deleted', by: ends, evidence: acts.evidence } as const;
    const key = { name, siblings, lineage, acts };
    const context = survives ? '' : await repeatDeleted(keys, key, [value], { deleted: covering(deletions), proof });
    const step = { id: replaced.map(({ dot }) => dot), context, past, isCopy: true };
    await replaceVersions(keys, key, content, step, survives ? SAME : proof);
    return 'changed';
  }
  return undefined;
}

/**
 * Writes the deleted version again after automatic writes that had not seen it, because the Trash shows the last
 * version. Returns the token of that write, or `''` if none was needed.
 */
export async function repeatDeleted(
  keys: Keys,
  key: KeyRead & { readonly lineage: Lineage; readonly acts: Acts },
  values: readonly ReadSibling[],
  { deleted, proof }: { readonly deleted: CausalContext; readonly proof: Deleted },
): Promise<string> {
  const { name, lineage, acts } = key;
  // The deleted version must not return if the deletion that follows it is refused.
  for (const value of values) await proveDeleted(keys, name, value, proof);
  const { versions } = await keys.history(name);
  const seen = covering(values);
  const last = versions.find((one) => isLive(one) && isIn(deleted, one) && lineage.isSameNote(covering([one]), seen));
  if (last === undefined || isIn(seen, last)) return '';
  const replaced = [...values.filter((version) => acts.contains({ name, version: last }, { name, version })), last];
  const id = [...values, last].map(({ dot }) => dot);
  return replaceVersions(keys, key, last, { id, kind: 'relink', past: covering(replaced) }, proof);
}
