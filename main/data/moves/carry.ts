/** Carries a late edit from a note's old key to its new key: merged into the note if possible, else as a sibling. */
import { covers, difference, intersection, union, unionOf, withoutMarks, withWrite } from '../../../p2p/index.ts';
import type { CausalContext, ReadSibling } from '../../../p2p/index.ts';
import { autoMerge } from '../../shared/merge/auto-merge.ts';
import { mergeVersionOf } from '../../base/formats/values.ts';
import { isSameKey } from '../../shared/same-key.ts';
import { aligned, counted, type Counted, isSameRecord, marksIn } from './counted.ts';
import { sharedVersions } from './deleted.ts';
import { homeAfter, type Home } from './lineage.ts';
import {
  arrivalMark,
  carriedMark,
  covering,
  dotOf,
  hasLeftTeam,
  hasMark,
  logOf,
  originsIn,
  questionMark,
} from './marks.ts';
import { isFollowedIn, type Move, type MovePorts, readMoves } from './move-log.ts';
import { stayOf } from './origin.ts';
import { DELETED, isLive, isSame, writeStep, type Content } from './writes.ts';

/**
 * @param earlier The history of the old key, newest first.
 * @param beside The siblings of the old key.
 * @returns `there` if the edit had been carried before. `waiting` if it cannot be carried yet.
 */
export async function carry(
  ports: MovePorts,
  move: Move,
  edit: ReadSibling,
  { earlier, beside }: { readonly earlier: readonly ReadSibling[]; readonly beside: readonly ReadSibling[] },
): Promise<'there' | 'written' | 'waiting'> {
  const home = await homeAfter(ports, move);
  if (home === undefined) return 'waiting';
  const carried = carriedMark(move, edit);
  if (hasMark(home.passed, carried)) return 'there';
  const base = await baseOf(ports, move, edit, { earlier, home });
  const holders = holdersOf(home, move, edit, base);
  const isDisputed = move.fork !== undefined && move.folder === undefined && !isSameKey(move.from, home.name);
  const late = await counted(ports, move.from, edit, beside);
  const shared =
    base && (await counted(ports, earlier.includes(base) ? move.from : (move.fork?.at ?? move.from), base));
  const record = union(arrivalMark(home.arrival), marksIn(stayOf(home.arrival), late));
  const marks = unionOf([
    record,
    carried,
    ...(isDisputed ? [questionMark({ log: logOf(move.from), id: move.id })] : []),
  ]);
  const id = [...carried.upper.keys()];
  const deletion = home.read.siblings.find((one) => !isLive(one) && home.lineage.hasArrival(one.past, home.arrival));
  if (deletion !== undefined) {
    if (home.isDeleted) {
      const context = await addToDeleted(ports, home, { late, shared, id, marks: record });
      const past = union(covering([deletion]), carried);
      await writeStep(ports, home.name, DELETED, { id: [...id, context], context, past });
      return 'written';
    }
    if (beatsRival(deletion, move, home) && (await isUnchangedCopy(ports, move, edit, base))) return 'there';
  }
  if ((await mergeInto(ports, home, holders, { late, shared, id, marks })) !== undefined) return 'written';
  // A sibling would replace the note there, so the conflict stays at the old key.
  if (ports.bucketSettings(home.name.bucket).resolution === 'lww') return 'waiting';
  const [holder] = holders;
  const context = shared === undefined || holder === undefined ? '' : await graft(ports, home, holder, shared, id);
  await writeStep(ports, home.name, late.version, { id, context, past: marks });
  return 'written';
}

interface Carried {
  readonly late: Counted;
  readonly shared: Counted | undefined;
  readonly id: readonly string[];
  readonly marks: CausalContext;
}

/** The Trash offers a record's last version, so that one must have all late edits. Returns the token of the write. */
async function addToDeleted(ports: MovePorts, home: Home, edit: Carried): Promise<string> {
  const { versions } = await ports.keys.history(home.name);
  const last = versions.filter((one) => isLive(one) && home.lineage.hasArrival(one.past, home.arrival)).slice(0, 1);
  return (
    (await mergeInto(ports, home, last, edit)) ??
    writeStep(ports, home.name, edit.late.version, { id: edit.id, past: edit.marks })
  );
}

/** Returns the token of the merge, or `undefined` if the edit clashes with every holder. */
async function mergeInto(
  ports: MovePorts,
  home: Home,
  holders: readonly ReadSibling[],
  { late, shared, id, marks }: Carried,
): Promise<string | undefined> {
  const mayMerge = isFollowedIn(ports, home.name.bucket);
  for (const holder of holders) {
    const held = await counted(ports, home.name, holder);
    // Siblings that moved together share their stay, so only a marked origin tells their records apart.
    const isMarked = !home.isDirect && originsIn(holder.past, stayOf(home.arrival)).length > 0;
    if (held.origins.length > 0 && (isMarked || late.movements.upper.size > 0) && !isSameRecord(held, late)) continue;
    const align = (one: Counted): ReadSibling => aligned(one, [held, late]).version;
    const merged = mergedOf(align(held), align(late), shared && align(shared), mayMerge);
    if (merged === undefined) continue;
    const step = { id: [...id, holder.dot], past: union(covering([holder]), marks), isCopy: merged === holder };
    return writeStep(ports, home.name, merged, step);
  }
  return undefined;
}

/** Whether a deletion also applies to the unchanged copy that a rival move has made. */
function beatsRival({ past }: ReadSibling, { fork }: Move, { arrival }: Home): boolean {
  return fork !== undefined && (fork.withFolder?.from === true || hasLeftTeam(past, stayOf(arrival)));
}

async function isUnchangedCopy(
  ports: MovePorts,
  move: Move,
  edit: ReadSibling,
  base: ReadSibling | undefined,
): Promise<boolean> {
  if (edit.origin !== 'moved') return false;
  return (base === undefined ? await sharedVersions(ports, move) : [base]).some((one) => isSame(edit, one));
}

/** The latest ancestor of the edit that the new key already contains; `undefined` unless it is certain. */
async function baseOf(
  ports: MovePorts,
  move: Move,
  edit: ReadSibling,
  { earlier, home }: { readonly earlier: readonly ReadSibling[]; readonly home: Home },
): Promise<ReadSibling | undefined> {
  const carried = earlier.filter((version) => hasMark(home.passed, carriedMark(move, version)));
  // An interrupted move skips a sibling that was replaced meanwhile and that its device no longer has.
  const isSkipped = (version: ReadSibling): boolean =>
    move.versions.includes(version.dot) && !carried.includes(version);
  if (move.versions.length > 1 && earlier.some(isSkipped)) return undefined;
  const shared = intersection(edit.past, union(move.context, covering(carried)));
  if (move.fork === undefined || withoutMarks(shared).upper.size > 0) return latestIn(shared, earlier);
  // A sibling that was carried to the loser's key does not descend from the copy that arrived there.
  const isArrival = ({ origin, past }: ReadSibling): boolean => origin === 'moved' && hasMark(past, move.context);
  if (!isArrival(edit) && !earlier.some((one) => isArrival(one) && covers(edit.past, dotOf(one.dot)))) return undefined;
  return baseAtFork(ports, move.fork, edit.past, home.passed);
}

/** The latest version at the old key that both copies of a note contain. It may have followed one as a late edit. */
async function baseAtFork(
  ports: MovePorts,
  { at, context, rivals }: NonNullable<Move['fork']>,
  loser: CausalContext,
  winner: CausalContext,
): Promise<ReadSibling | undefined> {
  if (context.upper.size === 0) return undefined;
  const [{ versions }, moves] = await Promise.all([ports.keys.history(at), readMoves(ports, logOf(at))]);
  const brings = (id: string | undefined, side: CausalContext, version: ReadSibling): boolean =>
    moves.some(
      (move) =>
        move.id === id && (covers(move.context, dotOf(version.dot)) || hasMark(side, carriedMark(move, version))),
    );
  const shared = versions.filter((one) => brings(rivals?.from, loser, one) && brings(rivals?.to, winner, one));
  return latestIn(union(context, covering(shared)), versions);
}

/** With an older ancestor than the latest, a change that one side reverted would look like no change. */
function latestIn(shared: CausalContext, versions: readonly ReadSibling[]): ReadSibling | undefined {
  const [latest, ...older] = versions.filter(({ dot }) => covers(shared, dotOf(dot)));
  if (latest === undefined || older.some(({ dot }) => !covers(latest.past, dotOf(dot)))) return undefined;
  const missing = withoutMarks(difference(shared, withWrite(latest.past, dotOf(latest.dot))));
  return missing.upper.size === 0 ? latest : undefined;
}

/** The note's siblings at its new key. If only some of them contain the base, the edit continues one of those. */
function holdersOf(home: Home, move: Move, edit: ReadSibling, base: ReadSibling | undefined): readonly ReadSibling[] {
  const all = home.read.siblings.filter(
    (sibling) => isLive(sibling) && sibling.dot !== edit.dot && home.lineage.hasArrival(sibling.past, home.arrival),
  );
  const withBase = all.filter(({ past }) => base !== undefined && hasMark(past, carriedMark(move, base)));
  if (withBase.length > 0) return withBase;
  // Siblings that moved together may be different notes.
  return all.length > 1 && !home.isDirect ? [] : all;
}

function mergedOf(
  holder: ReadSibling,
  edit: ReadSibling,
  base: ReadSibling | undefined,
  mayMerge: boolean,
): Content | undefined {
  if (isSame(edit, holder) || isSame(edit, base)) return holder;
  if (holder.origin === 'apart' || edit.origin === 'apart' || base === undefined) return undefined;
  if (isSame(holder, base)) return edit;
  const merged = mayMerge ? autoMerge([holder, edit].map(mergeVersionOf), mergeVersionOf(base)) : undefined;
  return merged && { value: Buffer.from(merged.value), contentType: merged.contentType };
}

/**
 * Makes the base an ancestor of the note at its new key, so that the merge view asks only about the parts that clash.
 * Returns the token of the base.
 */
async function graft(
  ports: MovePorts,
  { name, arrival }: Home,
  holder: ReadSibling,
  { version: { value, contentType }, ...base }: Counted,
  id: readonly string[],
): Promise<string> {
  const step = { id: [...id, 'base'], past: union(arrivalMark(arrival), marksIn(stayOf(arrival), base)) };
  const context = await writeStep(ports, name, { value, contentType }, step);
  await writeStep(ports, name, holder, {
    id: [...id, 'over base', holder.dot],
    context,
    past: covering([holder]),
    isCopy: true,
  });
  return context;
}
