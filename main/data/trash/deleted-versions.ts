/** Finds the versions that belong to a deleted record, at its key and at the keys that it had before. */
import { covers, difference, EMPTY_CONTEXT, only, union, unionOf } from '../../../p2p/index.ts';
import type { CausalContext, HistoryOutcome, ReadSibling } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import { HOPS_MAX, lineageOf, type Lineage } from '../moves/lineage.ts';
import { covering, departureMark, dotOf, logOf, type Arrival } from '../moves/marks.ts';
import type { Move, MovePorts } from '../moves/move-log.ts';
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
  const stays = [stayAt(name, history, ownPart(ports, name, { lineage, context }, history, [...own, ...others]))];
  const keys = new Map([[logOf(name), { history, lineage }]]);
  let [arrival] = lineage.arrivalsOf(context);
  for (let hop = 0; arrival !== undefined && hop < HOPS_MAX; hop += 1) {
    const { log }: Arrival = arrival;
    const move = await findMove(ports, arrival);
    if (move === undefined) break;
    const old = keys.get(log)?.history ?? (await ports.keys.history(move.from));
    const before = keys.get(log)?.lineage ?? (await lineageOf(ports, move.from, old, old.versions));
    keys.set(log, { history: old, lineage: before });
    if (!hasLeftOnce(before, move)) break;
    stays.push(stayAt(move.from, old, leftBehind(ports, move, before, old)));
    [arrival] = before.arrivalsOf(move.context);
  }
  return stays;
}

/** False while the move is unfinished, and if the note was also moved to another key, which shares its versions. */
function hasLeftOnce(lineage: Lineage, move: Move): boolean {
  const isRival = (other: Move): boolean => other.id !== move.id && lineage.hasTaken(other, move.context);
  return lineage.moves.some(({ id }) => id === move.id) && !lineage.moves.some(isRival);
}

/** Covers the versions that a move left at its old key, and the late edits that have followed it since. */
function leftBehind(ports: MovePorts, move: Move, lineage: Lineage, history: HistoryOutcome): CausalContext {
  const { context, from } = move;
  const moved = history.versions.filter(({ dot }) => covers(context, dotOf(dot)));
  const { own } = splitVersions(lineage, context, moved);
  const followed = history.versions.filter((version) => lineage.departureOf(version)?.id === move.id);
  // A note that was moved onto a deleted one has seen that note's versions, which stay.
  const replaced = lineage.arrivalsOf(context).length === 0 ? EMPTY_CONTEXT : (own.at(-1)?.past ?? context);
  const part = difference(ownPart(ports, from, { lineage, context }, history, own), replaced);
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
  const seen = ports.settingsOf(bucket).resolution === 'lww' ? union(context, dotsOf(own)) : context;
  return difference(seen, union(gone, foreign));
}

function stayAt({ bucket, key }: KeyName, { versions }: HistoryOutcome, context: CausalContext): Stay {
  const covered = versions.filter((version) => isLive(version) && covers(context, dotOf(version.dot)));
  return { bucket, key, context, versions: covered };
}

function dotsOf(versions: readonly ReadSibling[]): CausalContext {
  return unionOf(versions.map(({ dot }) => only(dotOf(dot))));
}
