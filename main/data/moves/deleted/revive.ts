/** Undeletes a record by its origin. */
import { randomUUID } from 'node:crypto';
import {
  type CausalContext,
  contextOfToken,
  difference,
  EMPTY_CONTEXT,
  intersection,
  type KeyState,
  type ReadOutcome,
  type ReadSibling,
  union,
  unionOf,
} from '../../../../p2p/index.ts';
import { writeKind } from '../../../../p2p/write-id.ts';
import { mergesAutomatically } from '../../../base/engine/keys.ts';
import type { Counted } from '../../../base/formats/aligning.ts';
import type { KeyName } from '../../../contract/index.ts';
import type { MovingKeys } from '../moving-keys.ts';
import { addMove, type Move } from '../record/move-log.ts';
import { isSameKey } from '../../../shared/same-key.ts';
import { counted, countedRecordMarks } from '../record/counted.ts';
import { moveDeleted } from './deleted.ts';
import { historyWithStays } from './deleted-records.ts';
import { depthAfter } from '../record/fate.ts';
import { followMoves } from '../late/follow.ts';
import { type Content, contextOf, covering, DEPARTED, hashOfParts, isLive } from '../../../base/formats/versions.ts';
import { arrivalMark, arrivalsIn, departureMark, folderMarksIn } from '../record/marks.ts';
import { hasDeletion, logOf, originMark, recoveredMark } from '../record/marks.ts';
import {
  birthMarks,
  lineageSeenBy,
  marksToKeep,
  marksToRestore,
  originsOf,
  sharesStay,
  stayOf,
} from '../record/origin.ts';
import { unusedKey } from '../moving/unused-key.ts';
import { replaceVersions } from '../proofs/replace.ts';

/** The versions that one deletion replaced at a key with several records. */
interface Twins {
  /** The versions of the record to undelete. */
  readonly own: readonly ReadSibling[];
  readonly others: readonly ReadSibling[];
}

/** Writes `contents` as siblings over their `base`, at the deletion's key or else a free one. Returns the key. */
export async function revive(
  keys: MovingKeys,
  { bucket, key }: KeyName,
  origin: string,
  { contents, base }: { contents: readonly (Content | ReadSibling)[]; base?: Content | undefined },
  twins?: Twins,
): Promise<KeyName> {
  const name = { bucket, key };
  const first = await keys.read(name);
  const beside = twins && (await contextBeside(keys, name, first, twins));
  const to = beside === undefined && first.siblings.some(isLive) ? await freeKey(keys, name, origin) : name;
  if (to === undefined) return name;
  const read = to === name ? first : await keys.read(to);
  // A late edit has followed the record to the free key, and has revived it there.
  if (to !== name && read.siblings.some(isLive)) return to;
  const id = [origin, ...read.siblings.map(({ dot }) => dot)];
  const over = contextOf(read);
  const past = beside ?? union(over, await marksToRestore(keys, to, over, origin, id.join()));
  // Add the device, as a deletion may see only one of two equal undeletes. Without auto-merge, the two would conflict.
  if (mergesAutomatically(keys, to.bucket)) id.push(keys.self ?? randomUUID());
  const target = { name: to, siblings: read.siblings };
  const step = { id, context: beside ? '' : read.context, past, kind: 'revive' } as const;
  const context = base ? await replaceVersions(keys, target, base, { ...step, id: [...id, 'base'] }) : step.context;
  for (const content of contents) {
    // At another key, only a mark tells later merges which version the record continues.
    const isMarked = to !== name && 'past' in content && mergesAutomatically(keys, bucket);
    await replaceVersions(keys, target, content, {
      ...step,
      context,
      past: isMarked ? union(past, recoveredMark(content)) : past,
    });
  }
  return to;
}

/**
 * The context that undeletes a record as a sibling of its twins. It omits their arrivals, so each keeps its own stay.
 * @returns `undefined` if the key has a value other than an undeleted twin.
 */
async function contextBeside(
  keys: MovingKeys,
  name: KeyName,
  read: ReadOutcome,
  { own, others }: Twins,
): Promise<CausalContext | undefined> {
  const lineage = await lineageSeenBy(keys, name, contextOf(read));
  const live = read.siblings.filter(isLive);
  const isTwin = (one: ReadSibling): boolean =>
    (writeKind(one) === 'revive' || one.origin === 'apart') &&
    others.some(({ past }) => sharesStay(lineage, past, one.past));
  if (!live.every(isTwin)) return undefined;
  const seen =
    live.length > 0
      ? live.map(({ past }) => past)
      : [contextOf(read), contextOfToken(name.bucket, name.key, read.context)];
  const over = unionOf([...seen, covering(own)]);
  const arrivalsOf = (versions: readonly ReadSibling[]) => versions.flatMap(({ past }) => lineage.arrivalsOf(past));
  const kept = union(over, marksToKeep(lineage, over, arrivalsOf([...own, ...others])));
  return difference(kept, unionOf(arrivalsOf(others).map(arrivalMark)));
}

/** Finds a key for a deleted record whose own key is taken. `undefined` if the value there is the record itself. */
async function freeKey(keys: MovingKeys, name: KeyName, origin: string): Promise<KeyName | undefined> {
  const deleted = await deletedAt(keys, name, origin);
  if (deleted === undefined) return undefined;
  const { state, record, context } = deleted;
  // A deletion of release 0.3 or earlier has no mark that a move could carry.
  if (!mergesAutomatically(keys, name.bucket) || !hasDeletion(contextOf(state))) return unusedKey(keys, name);
  const to = await moveDeleted(keys, { from: name, state }, record, context);
  await followMoves(keys, name, await keys.read(name));
  return to;
}

interface Deleted {
  readonly state: KeyState;
  readonly record: Omit<Counted, 'version'>;
  /** Covers the record's last version. */
  readonly context: CausalContext;
}

/** Returns `undefined` if the record is live at the key. */
async function deletedAt(keys: MovingKeys, name: KeyName, origin: string): Promise<Deleted | undefined> {
  const history = await historyWithStays(keys, name);
  const { siblings, versions } = history;
  const all = await Promise.all([...siblings.filter(isLive), ...versions].map((one) => counted(keys, name, one)));
  const own = all.filter(({ origins }) => origins.includes(origin));
  if (own.some(({ version }) => siblings.includes(version))) return undefined;
  const [last] = own;
  // A version carried from a rival copy lacks the record's folder marks, so collect them from all its versions.
  const folders = folderMarksIn(covering(own.map(({ version }) => version)));
  return {
    state: history,
    record: { origins: [origin], movements: unionOf(own.map(({ movements }) => movements)) },
    context:
      last === undefined ? marksOfStay(name, covering(siblings), origin) : union(covering([last.version]), folders),
  };
}

/** The move of a deleted record whose value the caller writes at the new key. */
export interface Revival {
  /** The marks of that write. */
  readonly marks: CausalContext;
  /** Logs the move. Call this before the write. */
  begin(): Promise<void>;
  /** Vacates the old key. Call this after the write, and after any write over the old key's deletion. */
  finish(): Promise<void>;
}

/**
 * Prepares to undelete a record at a different key than the one where it was deleted. This writes nothing.
 * @param over The context of `to`, which has no value.
 * @returns `undefined` if the record is live, or its deletion has no marks.
 */
export async function planRevival(
  keys: MovingKeys,
  { from, to }: Pick<Move, 'from' | 'to'>,
  origin: string,
  over: CausalContext,
): Promise<Revival | undefined> {
  const deleted = await deletedAt(keys, from, origin);
  if (deleted === undefined || !hasDeletion(contextOf(deleted.state))) return undefined;
  const { state, record, context } = deleted;
  const seen = arrivalsIn(context);
  const id = hashOfParts(logOf(from), logOf(to), origin, ...seen.map((one) => one.id).toSorted());
  const arrival = { log: logOf(from), id, depth: depthAfter(seen, 'forward') };
  const ended = marksToKeep(await lineageSeenBy(keys, to, over), over, []);
  return {
    marks: unionOf([ended, arrivalMark(arrival), countedRecordMarks(stayOf(arrival), record)]),
    async begin() {
      await addMove(keys, { id, from, to, arrival, context, versions: [], at: keys.clock.wallMs(), isDeleted: true });
    },
    async finish() {
      const step = { id: [id], past: union(context, departureMark(arrival)) };
      await replaceVersions(keys, { name: from, siblings: state.siblings }, DEPARTED, step);
      await followMoves(keys, from, await keys.read(from));
    },
  };
}

/** The marks that identify a record when the history has none of its versions left. */
function marksOfStay(name: KeyName, context: CausalContext, origin: string): CausalContext {
  const arrivals = arrivalsIn(context).filter((one) => originsOf(name, context, [stayOf(one)]).includes(origin));
  // A team that imports the log lacks the marks of the key, so the entry itself must name the origin.
  const origins = unionOf(arrivals.map((one) => originMark(origin, stayOf(one))));
  return unionOf([...arrivals.map(arrivalMark), intersection(origins, context)]);
}

/**
 * Logs that a record is back at `to` after a restore had moved it without a log entry, so that its permanent ids
 * resolve. The entry has no departure, so only `locate` follows it. Its time is 0, so members do not wait for one.
 */
export async function logReturn(keys: MovingKeys, origin: string, from: KeyName, to: KeyName): Promise<void> {
  if (isSameKey(from, to) || !mergesAutomatically(keys, to.bucket)) return;
  const arrival = { log: logOf(from), id: hashOfParts(logOf(from), logOf(to), origin, 'undo'), depth: 1 };
  const context = birthMarks(from, '', origin);
  await addMove(keys, { id: arrival.id, from, to, arrival, context, versions: [], at: 0 });
}

/** Gives a free key to a record of which `name` has no trace. The log entry lets ids and later imports find it. */
export async function moveUntraced(keys: MovingKeys, name: KeyName, origin: string): Promise<KeyName> {
  const record = { origins: [origin], movements: EMPTY_CONTEXT };
  const state = await keys.read(name);
  const to = await moveDeleted(keys, { from: name, state }, record, birthMarks(name, '', origin));
  await followMoves(keys, name, await keys.read(name));
  return to;
}
