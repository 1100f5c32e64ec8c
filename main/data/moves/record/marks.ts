/**
 * A *mark* is an extra entry in a causal context that records an event, such as a move. Later writes inherit it, so a
 * version's context shows whether its writer had seen that move. main/data/moves/record/README.md explains the design.
 *
 *     @<  log id   *arrival*: the record came to this key. The counter is the move's depth (`fate.ts`). A *birth* is an
 *                  arrival without a move, and has dots for its log.
 *     @>  id       *departure*: the record left this key
 *     @-  id       while the counter is odd: this arrival's record was deleted, and another has taken its key
 *     @x  stay     the record of this stay was deleted. The next value raises the odd counter to an even one.
 *     @/  stay     the record's nth deletion moved it to another team
 *     @+  hash     a move carried this version here, or it was recovered from a deletion (`survivors.ts`)
 *     @r  hash     the counter and the hashed actor are the dot that a chain of link rewrites began with (`rewrites.ts`)
 *     @&           the record was numbered, or renamed before it had followed its folder, and keeps its folder marks
 *     @?  log id   *title question*: a concurrent move gave the record another title
 *     @!  id       a user has chosen between the two titles
 *     @=  origin stay   the record of this stay began at `origin` (`origin.ts`); counter 2: a secondary one
 *
 * `p2p/mark-kinds.ts` also lists the marks of other features.
 */
import {
  BIRTH_LOG,
  EMPTY_CONTEXT,
  markEntries,
  marksIn,
  union,
  unionOf,
  MARKS,
  VACATED,
} from '../../../../p2p/index.ts';
import type { CausalContext, Dot, ReadSibling } from '../../../../p2p/index.ts';
import { HASH_CHARS, hashOfKey, hashOfParts, hasMark } from '../../../base/formats/versions.ts';

/** Identifies a move. `log` is the key of its move log, a hash of the old key. */
export interface MoveRef {
  readonly log: string;
  readonly id: string;
}

/** The start of a record's stay at a key: the move that brought it there, or its birth. */
export interface Arrival extends MoveRef {
  readonly depth: number;
}

const ARRIVAL = MARKS.arrival.prefix;
const DEPARTURE = MARKS.departure.prefix;
const ENDED = MARKS.ended.prefix;
const DELETION = MARKS.deletion.prefix;
const OTHER_TEAM = MARKS.otherTeam.prefix;
const CARRIED = MARKS.carried.prefix;
const REWRITTEN = MARKS.rewritten.prefix;
const QUESTION = MARKS.question.prefix;
const ANSWER = MARKS.answer.prefix;
const ORIGIN = MARKS.origin.prefix;
/** The prefix of the marks that the import of a backup leaves. */
const IMPORTED = MARKS.imported.prefix;
/** The prefix of the marks that name moves of prefixes. */
export const FOLDER_MOVE_MARK_PREFIX = MARKS.folderMove.prefix;
export const logOf = hashOfKey;

export function arrivalMark({ log, id, depth }: Arrival): CausalContext {
  return mark(ARRIVAL + log + id, depth);
}

export function departureMark({ id }: Pick<MoveRef, 'id'>): CausalContext {
  return mark(DEPARTURE + id);
}

export function birthOf(id: string): Arrival {
  return { log: BIRTH_LOG, id, depth: 1 };
}

export function isBirth({ log }: MoveRef): boolean {
  return log === BIRTH_LOG;
}

export function endedMark(over: CausalContext, { id }: Arrival): CausalContext {
  return mark(ENDED + id, openCounter(over, ENDED + id));
}

/** Reverts `endedMark`. */
export function resumedMark(over: CausalContext, { id }: Arrival): CausalContext {
  return closingMark(over, ENDED + id);
}

export function isEnded(context: CausalContext, { id }: Arrival): boolean {
  return isOpen(context, ENDED + id);
}

export function deletionMark(over: CausalContext, stay: string): CausalContext {
  return mark(DELETION + stay, openCounter(over, DELETION + stay));
}

/** How many times the record was deleted during this stay. */
export function deletionsOf({ upper }: CausalContext, stay: string): number {
  return Math.ceil((upper.get(DELETION + stay) ?? 0) / 2);
}

/** Whether the context has an *open* deletion: one that no value has replaced. Cheap enough for every write. */
export function hasOpenDeletion(context: CausalContext): boolean {
  return marksIn(context, DELETION).some(([, counter]) => counter % 2 === 1);
}

export function hasDeletion(context: CausalContext): boolean {
  return marksIn(context, DELETION).length > 0;
}

export function isVacated(context: CausalContext): boolean {
  return isOpen(context, DELETION + VACATED);
}

/** The marks of a value that replaces the deletions in `over`. */
export function closingMarks(over: CausalContext): CausalContext {
  return unionOf(marksIn(over, DELETION).map(([stay]) => closingMark(over, DELETION + stay)));
}

/** The marks of a deletion that moves the record to another team. They include the `deletionMark`. */
export function otherTeamMark(over: CausalContext, stay: string): CausalContext {
  const deletion = deletionMark(over, stay);
  return union(deletion, mark(OTHER_TEAM + stay, deletionsOf(deletion, stay)));
}

/** Whether the last deletion of a stay moved its record to another team. */
export function hasLeftTeam(context: CausalContext, stay: string): boolean {
  return context.upper.get(OTHER_TEAM + stay) === deletionsOf(context, stay);
}

/** Marks that a move has carried this version. Retries of a write have different dots but get the same mark. */
export function carriedMark(
  { id }: Pick<MoveRef, 'id'>,
  { writeId, dot, value }: Pick<ReadSibling, 'writeId' | 'dot' | 'value'>,
): CausalContext {
  return mark(CARRIED + hashOfParts(id, writeId === '' ? dot : writeId, value));
}

/** Marks that a write contains this deleted version, whose edits keep no record alive. */
export function recoveredMark(version: ReadSibling): CausalContext {
  return carriedMark({ id: 'recovered' }, version);
}

/** @param name The last change of a rewrite, or the write id of a merge. */
export function rewrittenMark(name: string, { actor, counter }: Dot): CausalContext {
  return mark(REWRITTEN + hashOfParts(name, actor), counter);
}

/** Returns 0 if the context has no such `rewrittenMark`. */
export function rewrittenCounterIn({ upper }: CausalContext, name: string, actor: string): number {
  return upper.get(REWRITTEN + hashOfParts(name, actor)) ?? 0;
}

export function numberedMark(): CausalContext {
  return mark(MARKS.numbered.prefix);
}

export function carriedMarksIn(context: CausalContext): CausalContext {
  return withPrefix(context, CARRIED);
}

export function hasCarried(context: CausalContext): boolean {
  return marksIn(context, CARRIED).length > 0;
}

export function questionMark({ log, id }: MoveRef): CausalContext {
  return mark(QUESTION + log + id);
}

export function answerMark({ id }: MoveRef): CausalContext {
  return mark(ANSWER + id);
}

export function originMark(origin: string, stay: string): CausalContext {
  return mark(ORIGIN + origin + stay);
}

/** Marks a secondary origin of a merged record. */
export function furtherOriginMark(origin: string, stay: string): CausalContext {
  return mark(ORIGIN + origin + stay, 2);
}

export function isFurtherOrigin({ upper }: CausalContext, origin: string, stay: string): boolean {
  return upper.get(ORIGIN + origin + stay) === 2;
}

/** Caches each context's origin marks. `locate` asks once per stay, and an often reused key has thousands of stays. */
const originMarks = new WeakMap<CausalContext, readonly string[]>();

export function originsIn(context: CausalContext, stay: string): readonly string[] {
  const names = originMarks.getOrInsertComputed(context, () => marksIn(context, ORIGIN).map(([name]) => name));
  return names.filter((name) => name.slice(HASH_CHARS) === stay).map((name) => name.slice(0, HASH_CHARS));
}

export function arrivalsIn(context: CausalContext): readonly Arrival[] {
  return marksIn(context, ARRIVAL).map(([name, depth]) => ({ ...refOf(name), depth }));
}

/** The ids of the moves that took a record away from the key. */
export function departuresIn(context: CausalContext): readonly string[] {
  return marksIn(context, DEPARTURE).map(([id]) => id);
}

export function hasBackupImportMark(context: CausalContext): boolean {
  return marksIn(context, IMPORTED).length > 0;
}

export function folderMarksIn(context: CausalContext): CausalContext {
  return withPrefix(context, FOLDER_MOVE_MARK_PREFIX);
}

/** Whether the context has a title question (`@?`), even an answered one. Cheap enough for every read. */
export function hasQuestions(context: CausalContext): boolean {
  return marksIn(context, QUESTION).length > 0;
}

export function openQuestionsIn(context: CausalContext): readonly MoveRef[] {
  return marksIn(context, QUESTION)
    .map(([name]) => refOf(name))
    .filter((move) => !hasMark(context, answerMark(move)));
}

/** Sorts arrivals by *rank*, highest first: by depth, then id. Each move raises the rank, so moves form no cycle. */
export function byRank(a: Arrival, b: Arrival): number {
  return b.depth - a.depth || Number(b.id > a.id) - Number(b.id < a.id);
}

function mark(actor: string, counter = 1): CausalContext {
  return { upper: new Map([[actor, counter]]), except: [] };
}

function isOpen({ upper }: CausalContext, actor: string): boolean {
  return (upper.get(actor) ?? 0) % 2 === 1;
}

/** The lowest odd counter that is not below the actor's. */
function openCounter(context: CausalContext, actor: string): number {
  return (context.upper.get(actor) ?? 0) + (isOpen(context, actor) ? 0 : 1);
}

function closingMark(context: CausalContext, actor: string): CausalContext {
  return isOpen(context, actor) ? mark(actor, openCounter(context, actor) + 1) : EMPTY_CONTEXT;
}

function withPrefix(context: CausalContext, prefix: string): CausalContext {
  return { upper: new Map(markEntries(context).filter(([actor]) => actor.startsWith(prefix))), except: [] };
}

function refOf(name: string): MoveRef {
  return { log: name.slice(0, HASH_CHARS), id: name.slice(HASH_CHARS) };
}
