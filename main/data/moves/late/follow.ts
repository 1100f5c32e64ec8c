/**
 * Resolves the conflicts that a move leaves at its old key. A change is *late* if its writer had not seen the move. A
 * late edit is carried to the new key, then removed. A late deletion is dropped, unless it beats the move
 * (`deleted.ts`). A new record at the old key stays; a late edit of the deleted one that it replaced gets its own key
 * (`displaced.ts`).
 */
import { covers, EMPTY_CONTEXT, union, unionOf } from '../../../../p2p/index.ts';
import type { CausalContext, HistoryOutcome, ReadOutcome, ReadSibling } from '../../../../p2p/index.ts';
import { isByMember } from '../../../../p2p/write-id.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import { aligned, isSameRecord } from '../../../base/formats/aligning.ts';
import { hashOfCanonical } from '../../../base/formats/values.ts';
import type { KeyName } from '../../../contract/index.ts';
import { carryLateEdit } from './carry.ts';
import { Cases } from './cases.ts';
import { counted, marksFor } from '../record/counted.ts';
import { carryDeletions, settleUnedited, moveDeleted } from '../deleted/deleted.ts';
import { keepDisplaced } from '../deleted/displaced.ts';
import { hidesEdits, mergeDeleted } from '../deleted/survivors.ts';
import { type KeyHistory, type Lineage, loadLineage } from '../record/lineage.ts';
import {
  type Content,
  covering,
  DEPARTED,
  dotOf,
  isDeletion,
  isDeparture,
  isLive,
  writesSeenBy,
} from '../../../base/formats/versions.ts';
import { arrivalsIn, closingMarks, departureMark, departuresIn, originMark } from '../record/marks.ts';
import { folderMarksIn, hasOpenDeletion, isEnded } from '../record/marks.ts';
import { isCreation, marksToKeep, sharesStay, staysOf } from '../record/origin.ts';
import { type Proof, SAME } from '../proofs/proof.ts';
import { replaceVersions } from '../proofs/replace.ts';

export interface Followed {
  /**
   * `one-note`: the remaining siblings may be merged. `several-notes`: different notes met at this key, and a user has
   * to decide. `waiting`: some write of a move has not arrived yet.
   */
  readonly state: 'one-note' | 'several-notes' | 'waiting';
  /** The last read of the key. */
  readonly read: ReadOutcome;
  /** Marks that a merge of the siblings must have. */
  readonly marks?: CausalContext;
}

/** Upper limit of steps per call. Four are enough unless edits keep arriving. */
const ROUNDS_MAX = 8;

/** Whether a move may have caused the key's conflict, or a deletion in it may cover edits. This needs no reads. */
export function needsFollowing(read: ReadOutcome): boolean {
  const { siblings } = read;
  if (siblings.length < 2) return false;
  if (!siblings.some(isLive)) {
    const hasMetMove =
      siblings.some(isDeparture) || new Set(siblings.map(({ past }) => idsOf(departuresIn(past)))).size > 1;
    return hasMetMove && siblings.some(({ past }) => hasOpenDeletion(past));
  }
  if (hidesEdits(siblings)) return true;
  if (siblings.some(isDeletion) && siblings.some((one) => isLive(one) && isByMember(one))) return true;
  const moves = ({ past }: ReadSibling): string =>
    idsOf([...arrivalsIn(past).map((one) => `${one.id} ${isEnded(past, one)}`), ...departuresIn(past)]);
  return siblings.some(isDeparture) || new Set([...siblings, ...basesOf(read)].map(moves)).size > 1;
}

export async function followMoves(keys: Keys, name: KeyName, first: ReadOutcome): Promise<Followed> {
  let read = first;
  for (let round = 0; round < ROUNDS_MAX; round += 1) {
    const state = needsFollowing(read) ? await step(keys, name, read) : 'one-note';
    if (state !== 'changed') return { state, read };
    read = await keys.read(name);
  }
  return { state: 'waiting', read };
}

async function step(keys: Keys, name: KeyName, read: ReadOutcome): Promise<Followed['state'] | 'changed'> {
  const history = { ...(await keys.history(name)), siblings: read.siblings };
  const { siblings, versions } = history;
  const lineage = await loadLineage(keys, name, read, versions);
  if (!lineage.isComplete || !(await carryDeletions(keys, { name, lineage, history }))) return 'waiting';
  if (await isOutdated(keys, name, lineage, siblings)) return 'changed';
  const recovered = await mergeDeleted(keys, { name, lineage, history });
  if (recovered === 'changed' || recovered === 'waiting') return recovered;
  const cases = new Cases(name, lineage, siblings);
  const { displaced, late } = cases;
  if (displaced !== undefined) {
    const kept = await keepDisplaced(keys, name, lineage, siblings, versions);
    if (kept !== undefined) return kept;
    const record = await counted(keys, name, displaced);
    // A version carried from a rival copy lacks the record's folder marks, so collect them from the history.
    const folders = folderMarksIn(covering(versions.filter(({ past }) => sharesStay(lineage, past, displaced.past))));
    await moveDeleted(keys, { from: name, state: read }, record, union(displaced.past, folders));
    return 'changed';
  }
  const proofs = await carryAll(keys, late, history);
  if (typeof proofs === 'string') return proofs;
  const [obsolete, keeper] = [cases.obsolete(), cases.keeper()];
  if (obsolete.length === 0) {
    const settled = recovered === 'missing' ? undefined : await settleUnedited(keys, name, lineage, siblings);
    if (settled !== undefined || isOneNote(lineage, read)) return settled ?? 'one-note';
    return (await joinEqualCreations(keys, { name, lineage, history })) ? 'changed' : 'several-notes';
  }
  const replaced = keeper === undefined ? obsolete : [keeper, ...obsolete];
  const departures = [...late.values()].flatMap((move) => [move.context, departureMark(move)]);
  const past = unionOf([covering(replaced), ...departures]);
  const next =
    keeper === undefined
      ? { content: DEPARTED, past }
      : await rewritten(keys, name, keeper, union(past, marksOfKeeper(lineage, keeper, past)));
  const id = replaced.map(({ dot }) => dot);
  const write = { id, past: next.past, isCopy: next.content === keeper };
  await replaceVersions(keys, { name, siblings }, next.content, write, (one) =>
    one === keeper ? SAME : proofs.get(one),
  );
  return 'changed';
}

/** Returns the proofs with which the late edits may be removed, once none of them needs a write. */
async function carryAll(keys: Keys, late: Cases['late'], history: HistoryOutcome) {
  const [proofs, states] = [new Map<ReadSibling, Proof>(), new Set<string>()];
  for (const [edit, move] of late) {
    const result = isLive(edit) ? await carryLateEdit(keys, move, edit, history) : 'there';
    if (typeof result === 'string') states.add(result);
    else proofs.set(edit, result);
  }
  // If the record has moved back, its edits are carried to this same key, so the siblings may be out of date.
  return states.has('waiting') ? 'waiting' : states.has('changed') ? 'changed' : proofs;
}

/**
 * Whether the key has changed since `siblings` were read. If the record has returned, or rival copies have met here,
 * deletions are carried to this same key. Rewriting the deleted sibling would then undelete the record.
 */
async function isOutdated(
  keys: Keys,
  name: KeyName,
  lineage: Lineage,
  siblings: readonly ReadSibling[],
): Promise<boolean> {
  if (lineage.moves.length === 0) return false;
  const known = covering(siblings);
  return (await keys.read(name)).siblings.some(({ dot }) => !covers(known, dotOf(dot)));
}

/** Marks for rewriting `keeper`. A deletion keeps its marks open: closing and reopening them would count it twice. */
function marksOfKeeper(lineage: Lineage, keeper: ReadSibling, past: CausalContext): CausalContext {
  if (!hasOpenDeletion(past)) return EMPTY_CONTEXT;
  const marks = marksToKeep(lineage, past, lineage.arrivalsOf(keeper.past));
  if (isLive(keeper)) return marks;
  const own = closingMarks(keeper.past).upper;
  return { ...marks, upper: new Map([...marks.upper].filter(([actor]) => !own.has(actor))) };
}

/**
 * The content and context for rewriting a sibling with a larger context. Departures in that context may change the name
 * of its stay. Movements that are marked under the new name then count as included, so they are applied to the value.
 */
async function rewritten(
  keys: Keys,
  name: KeyName,
  keeper: ReadSibling,
  context: CausalContext,
): Promise<{ readonly content: Content; readonly past: CausalContext }> {
  const before = await counted(keys, name, keeper);
  const past = union(context, await marksFor(keys, name, context, before));
  const after = await counted(keys, name, { ...keeper, past });
  return { content: aligned(before, [after]).version, past };
}

/** Like `isOneNote`, and true without a read if no move can have caused the conflict. */
export async function isOneRecord(keys: Keys, name: KeyName, read: ReadOutcome): Promise<boolean> {
  return !needsFollowing(read) || isOneNote(await loadLineage(keys, name, read), read);
}

/** Whether the siblings and their merge bases are all one record. A base may belong to an earlier record at the key. */
export function isOneNote(lineage: Lineage, read: ReadOutcome): boolean {
  const { siblings } = read;
  const notes = siblings.map(({ past }) => idsOf(lineage.arrivalsOf(past).map(({ id }) => id)));
  const [first, ...others] = siblings;
  if (first === undefined || new Set(notes).size > 1) return false;
  const isSame = (version: ReadSibling): boolean => lineage.isSameNote(covering([version]), covering([first]));
  return [...others, ...basesOf(read)].every(isSame);
}

function basesOf({ base, rounds = [] }: ReadOutcome): readonly ReadSibling[] {
  return [...(base === undefined ? [] : [base]), ...rounds.map((round) => round.base)];
}

function idsOf(ids: readonly string[]): string {
  return ids.toSorted().join();
}

/** Gives one origin to equal creations over one deletion. Theirs can differ if a release up to 0.8 wrote either. */
async function joinEqualCreations(keys: Keys, { name, lineage, history }: KeyHistory): Promise<boolean> {
  const values = history.siblings.filter(isLive);
  const creations = [...values, ...history.versions].filter((one) => isCreation(name, one));
  const [first, ...others] = await Promise.all(values.map((one) => counted(keys, name, one)));
  const other = first && others.find((one) => !isSameRecord(one, first));
  if (first === undefined || other === undefined) return false;
  const [a, b] = [first, other].map((one) => creations.find(({ past }) => lineage.isSameNote(past, one.version.past)));
  if (!a || !b || !isLive(a) || !isLive(b) || a.contentType !== b.contentType) return false;
  if (hashOfCanonical(a) !== hashOfCanonical(b) || writesSeenBy(a) === '' || writesSeenBy(a) !== writesSeenBy(b))
    return false;
  const { version } = first;
  const marks = [...first.origins, ...other.origins].map((one) => originMark(one, staysOf(lineage, version.past)[0]));
  const past = unionOf([covering([version]), ...marks]);
  const step = { id: ['equal', version.dot], past, isCopy: true };
  return replaceVersions(keys, { name, siblings: history.siblings }, version, step, SAME).then(() => true);
}
