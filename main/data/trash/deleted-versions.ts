/** Finds the versions that belong to a deleted record, at its key and at the keys that it had before. */
import { covers, difference, EMPTY_CONTEXT, only, union, unionOf } from '../../../p2p/index.ts';
import type { CausalContext, HistoryOutcome, ReadSibling } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import { groupBy } from '../../shared/group-by.ts';
import { isSameKey } from '../../shared/same-key.ts';
import { HOPS_MAX, lineageOf, type Lineage } from '../moves/lineage.ts';
import { locate } from '../moves/locate.ts';
import { covering, departureMark, dotOf, logOf, type Arrival } from '../moves/marks.ts';
import type { Move, MovePorts } from '../moves/move-log.ts';
import { originOf } from '../moves/origin.ts';
import { findMove, splitVersions } from '../moves/trail.ts';
import { isLive } from '../moves/writes.ts';

/** A record's versions at one key. */
export interface Stay extends KeyName {
  /** Covers the versions, also those that only offline devices have, and the deletion or move that ended the stay. */
  readonly context: CausalContext;
  /** The versions that the reachable devices have. */
  readonly versions: readonly ReadSibling[];
}

/** @param history The history of a key that has only deletions. */
export async function staysOf(ports: MovePorts, name: KeyName, history: HistoryOutcome): Promise<readonly Stay[]> {
  const context = covering(history.siblings);
  const lineage = await lineageOf(ports, name, history, history.versions);
  const { own, others } = splitVersions(lineage, context, history.versions);
  // A deleted note that this one replaced at the key can only be reached through the same row of the Trash.
  const erased = [...own, ...(await unlisted(ports, name, others))];
  const stays = [stayAt(name, history, ownPart(ports, name, { lineage, context }, history, erased))];
  const keys = new Map([[logOf(name), { history, lineage }]]);
  const arrivals = new Map<string, Arrival>();
  const trace = (at: Lineage, last: CausalContext, versions: readonly ReadSibling[]): void => {
    for (const past of [last, ...versions.map((version) => version.past)]) {
      const arrival = at.lastArrivalOf(past);
      if (arrival !== undefined && arrivals.size < HOPS_MAX) arrivals.set(arrival.id, arrival);
    }
  };
  trace(lineage, context, erased);
  for (const arrival of arrivals.values()) {
    const { log } = arrival;
    const move = await findMove(ports, arrival);
    if (move === undefined) continue;
    const old = keys.get(log)?.history ?? (await ports.keys.history(move.from));
    const before = keys.get(log)?.lineage ?? (await lineageOf(ports, move.from, old, old.versions));
    keys.set(log, { history: old, lineage: before });
    if (!hasLeftOnce(before, move)) continue;
    const stay = stayAt(move.from, old, await leftBehind(ports, move, before, old));
    stays.push(stay);
    trace(before, move.context, stay.versions);
  }
  return stays;
}

/** Selects the versions of the deleted records that have no row of their own in the Trash. */
async function unlisted(
  ports: MovePorts,
  name: KeyName,
  versions: readonly ReadSibling[],
): Promise<readonly ReadSibling[]> {
  const origins = await Promise.all(versions.map((version) => originOf(ports, name, version)));
  const selected: ReadSibling[] = [];
  for (const [origin, own] of groupBy(versions, (_, at) => origins[at])) {
    if (origin === undefined) continue;
    const found = await locate(ports, { ...name, origin });
    const isUnlisted =
      found.state === 'unknown' ? !found.isArriving : isSameKey(found.name, name) && found.siblings.length === 0;
    if (isUnlisted) selected.push(...own);
  }
  return selected;
}

/** False while the move is unfinished, and if the note was also moved to another key, which shares its versions. */
function hasLeftOnce(lineage: Lineage, move: Move): boolean {
  const isRival = (other: Move): boolean => other.id !== move.id && lineage.hasTaken(other, move.context);
  return lineage.moves.some(({ id }) => id === move.id) && !lineage.moves.some(isRival);
}

/** Covers the versions that a move left at its old key, and the late edits that have followed it since. */
async function leftBehind(
  ports: MovePorts,
  move: Move,
  lineage: Lineage,
  history: HistoryOutcome,
): Promise<CausalContext> {
  const { context, from } = move;
  const moved = history.versions.filter(({ dot }) => covers(context, dotOf(dot)));
  const { own, others } = splitVersions(lineage, context, moved);
  const followed = history.versions.filter((version) => lineage.departureOf(version)?.id === move.id);
  // A note that was moved onto a deleted one has seen that note's versions, which stay.
  const isCreated = lineage.lastArrivalOf(context) === undefined;
  const erased = isCreated ? [...own, ...(await unlisted(ports, from, others))] : own;
  const replaced = isCreated ? EMPTY_CONTEXT : (own.at(-1)?.past ?? context);
  const part = difference(ownPart(ports, from, { lineage, context }, history, erased), replaced);
  return unionOf([part, dotsOf(followed), departureMark(move)]);
}

/** Removes from a context the versions of the notes that left the key earlier. */
function ownPart(
  ports: MovePorts,
  { bucket }: KeyName,
  { lineage, context }: { readonly lineage: Lineage; readonly context: CausalContext },
  history: HistoryOutcome,
  own: readonly ReadSibling[],
): CausalContext {
  // Without the whole move log, the note's versions cannot be told from those of another note.
  if (!lineage.isComplete) return EMPTY_CONTEXT;
  const ownDots = new Set(own.map(({ dot }) => dot));
  const foreign = dotsOf(history.versions.filter(({ dot }) => !ownDots.has(dot)));
  const gone = unionOf(lineage.seenBy(context).map((move) => move.context));
  // In a last-writer-wins bucket, a write also replaces versions that its context does not cover.
  const seen = ports.bucketSettings(bucket).resolution === 'lww' ? union(context, dotsOf(own)) : context;
  return difference(seen, union(gone, foreign));
}

function stayAt({ bucket, key }: KeyName, { versions }: HistoryOutcome, context: CausalContext): Stay {
  const covered = versions.filter((version) => isLive(version) && covers(context, dotOf(version.dot)));
  return { bucket, key, context, versions: covered };
}

function dotsOf(versions: readonly ReadSibling[]): CausalContext {
  return unionOf(versions.map(({ dot }) => only(dotOf(dot))));
}
