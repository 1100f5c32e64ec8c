/** Decides which record a version belongs to; a key may hold several in turn. `Note` in a name means any record. */
import { covers, difference, type HistoryOutcome, intersection, unionOf, withoutMarks } from '../../../../p2p/index.ts';
import type { CausalContext, Dot, EarlierVersion, KeyState, ReadOutcome, ReadSibling } from '../../../../p2p/index.ts';
import { isByMember } from '../../../../p2p/write-id.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import type { KeyName } from '../../../contract/index.ts';
import { contextOf, dotOf, hasMark, isDeletion } from '../../../base/formats/versions.ts';
import { arrivalMark, arrivalsIn, byRank, departureMark, departuresIn, isBirth, isEnded, logOf } from './marks.ts';
import type { Arrival } from './marks.ts';
import { EMPTY_LOG, type Move, type MoveLog, readLog } from './move-log.ts';

/** The longest chain of moves that is followed. */
export const HOPS_MAX = 256;

export class Lineage {
  /** The moves away from the key that have taken effect, highest rank first. Moves of deleted records come last. */
  readonly moves: readonly Move[];
  /** False if the context has a departure whose log entry has not arrived yet. */
  readonly isComplete: boolean;
  /** The ids of the departures whose log entries will never arrive. */
  readonly lost: readonly string[];
  readonly #values: readonly Dot[];
  /** The dots of each value that is stored under several, as after a retry. */
  readonly #retried: readonly (readonly Dot[])[];
  readonly #seen = new WeakMap<CausalContext, readonly Move[]>();
  readonly #arrivals = new WeakMap<CausalContext, readonly Arrival[]>();

  /**
   * @param context Covers the key's siblings.
   * @param versions The key's known versions. Only `departureOf` and `isSameNote` need them.
   */
  constructor(context: CausalContext, log: MoveLog, versions: readonly EarlierVersion[] = []) {
    this.moves = log.moves
      .filter((move) => hasMark(context, departureMark(move)))
      .toSorted((a, b) => Number(a.isDeleted ?? 0) - Number(b.isDeleted ?? 0) || byRank(a.arrival, b.arrival));
    // The log drops its oldest entries, but the contexts of later entries still have those departures.
    const known = new Set(this.moves.flatMap((move) => departuresIn(move.context)));
    const unlogged = departuresIn(context).filter((id) => !this.moves.some((move) => move.id === id));
    this.lost = unlogged.filter((id) => log.isOverwritten || log.lost.includes(id));
    this.isComplete = unlogged.every((id) => known.has(id) || this.lost.includes(id));
    this.#values = [
      ...versions.filter(({ value }) => value !== undefined).map(({ dot }) => dot),
      ...this.moves.flatMap((move) => move.versions),
    ].map(dotOf);
    this.#retried = versions.flatMap(({ value, attempts }) => (value && attempts ? [attempts] : []));
  }

  /** The latest move, or the highest-ranked of concurrent ones. `undefined` if a `lost` move may be later. */
  get lastMove(): Move | undefined {
    const last = this.moves.find((move) => !this.moves.some(({ context }) => hasMark(context, departureMark(move))));
    return last && this.lost.every((id) => hasMark(last.context, departureMark({ id }))) ? last : undefined;
  }

  /** The moves that a writer with this context had seen. */
  seenBy(context: CausalContext): readonly Move[] {
    return this.#seen.getOrInsertComputed(context, () =>
      this.moves.filter((move) => hasMark(context, departureMark(move))),
    );
  }

  /** The arrivals of the record with this context, highest rank first. Empty if it has neither a move nor a birth. */
  arrivalsOf(context: CausalContext): readonly Arrival[] {
    const known = this.#arrivals.get(context);
    if (known !== undefined) return known;
    const gone = new Set(
      this.seenBy(context).flatMap((move) =>
        moveContextParts(move)
          .flatMap(openArrivals)
          .map(({ id }) => id),
      ),
    );
    const arrivals = openArrivals(context)
      .filter(({ id }) => !gone.has(id))
      .toSorted(byRank);
    this.#arrivals.set(context, arrivals);
    return arrivals;
  }

  /** The arrival from the move that brought the record to this key. `undefined` if it has only births. */
  lastArrivalOf(context: CausalContext): Arrival | undefined {
    return this.arrivalsOf(context).find((arrival) => !isBirth(arrival));
  }

  hasArrival(context: CausalContext, { id }: Arrival): boolean {
    return this.arrivalsOf(context).some((arrival) => arrival.id === id);
  }

  /** The move that took the version's record away, if the version is late: its writer had not seen that move. */
  departureOf(version: ReadSibling): Move | undefined {
    return this.moves.find((move) => this.hasTaken(move, version.past));
  }

  /** Whether the move took away the record that has this context, and the context has not seen the move. */
  hasTaken(move: Move, context: CausalContext): boolean {
    return moveContextParts(move).some((part) => this.isSameNote(context, part));
  }

  isSameNote(a: CausalContext, b: CausalContext): boolean {
    const arrivals = this.arrivalsOf(a);
    if (arrivals.length + this.arrivalsOf(b).length > 0) return arrivals.some((one) => this.hasArrival(b, one));
    return this.#shareVersion(a, b) && !this.#hasSeenLeave(a, b) && !this.#hasSeenLeave(b, a);
  }

  #shareVersion(a: CausalContext, b: CausalContext): boolean {
    const gone = this.seenBy(unionOf([a, b]));
    const shared = withoutMarks(intersection(a, b));
    if (gone.length === 0)
      return (
        shared.upper.size > 0 ||
        this.#retried.some((dots) => [a, b].every((side) => dots.some((dot) => covers(side, dot))))
      );
    // New records at a vacated key all cover the earlier record's writes. Only a shared later value makes them one.
    const own = difference(shared, unionOf(this.seenBy(intersection(a, b)).map((move) => move.context)));
    return this.#values.some((dot) => covers(own, dot));
  }

  /** Whether `later` has seen a move that took away the record of `earlier`. */
  #hasSeenLeave(later: CausalContext, earlier: CausalContext): boolean {
    return this.seenBy(later)
      .filter((move) => !hasMark(earlier, departureMark(move)))
      .toSorted((a, b) => a.context.upper.size - b.context.upper.size)
      .some((move) => this.hasTaken(move, earlier));
  }
}

function openArrivals(context: CausalContext): readonly Arrival[] {
  return arrivalsIn(context).filter((arrival) => !isEnded(context, arrival));
}

/** Whether a concurrent deletion at the old key also deletes the copy at the new one. */
function losesToDeletion({ fork, folder }: Move): boolean {
  return fork === undefined ? folder !== undefined : fork.withFolder?.to === true;
}

export function moveContextParts({ parts, context }: Move): readonly CausalContext[] {
  return parts ?? [context];
}

/** Reads the move log only if a record has left the key. */
export async function loadLineage(
  keys: Keys,
  name: KeyName,
  state: KeyState,
  earlier: readonly ReadSibling[] = [],
): Promise<Lineage> {
  const context = contextOf(state);
  const log = departuresIn(context).length === 0 ? EMPTY_LOG : await readLog(keys, logOf(name));
  return new Lineage(context, log, [...state.siblings, ...earlier]);
}

export interface KeyHistory {
  readonly name: KeyName;
  readonly history: HistoryOutcome;
  readonly lineage: Lineage;
}

export async function readKeyHistory(keys: Keys, name: KeyName): Promise<KeyHistory> {
  const history = await keys.history(name);
  return { name, history, lineage: await loadLineage(keys, name, history, history.versions) };
}

/** The key that now holds a moved record. */
export interface Home {
  readonly name: KeyName;
  readonly arrival: Arrival;
  readonly read: ReadOutcome;
  readonly lineage: Lineage;
  /** The union of the contexts of every key that the record was followed through. */
  readonly passed: CausalContext;
  /** The moves after the first one, in their order. */
  readonly onward: readonly Move[];
  /** Every move copied a single version, so the copy here descends from the version that was first moved. */
  readonly isDirect: boolean;
  /** The record came here only by forwards, such as moves of its folder, and never by an own move. */
  readonly isWithFolder: boolean;
  /** The record was already deleted when it moved here, and has not been undeleted and deleted again since. */
  readonly isDeleted: boolean;
}

/** Joins that lead back to an earlier stay, each with the read of the key that it leaves. */
export type Cycle = readonly (Pick<Home, 'arrival' | 'read' | 'lineage'> & { readonly move: Move })[];

/** Follows a move and all later moves of its record. Returns `undefined` if one of their writes has not arrived yet. */
export async function homeAfter(keys: Keys, first: Move): Promise<Home | undefined> {
  const end = await followOnward(keys, first);
  return end && 'name' in end ? end : undefined;
}

/** Like `homeAfter`, but also finds a record that has no home, because its copies were joined in both directions. */
export async function followOnward(keys: Keys, first: Move): Promise<Home | Cycle | undefined> {
  const stays: Cycle[number][] = [];
  const contexts: CausalContext[] = [];
  let move = first;
  let isDirect = true;
  let isWithFolder = true;
  for (let hop = 0; hop < HOPS_MAX; hop += 1) {
    const { to: name, arrival } = move;
    const start = stays.findIndex((stay) => stay.arrival.id === arrival.id);
    if (start >= 0) return stays.slice(start);
    const read = await keys.read(name);
    const context = contextOf(read);
    const lineage = await loadLineage(keys, name, read);
    if (!hasMark(context, arrivalMark(arrival)) || !lineage.isComplete) return undefined;
    contexts.push(context);
    isDirect &&= move.versions.length === 1;
    isWithFolder &&= losesToDeletion(move);
    const next = lineage.moves.find((later) =>
      moveContextParts(later).some((part) => lineage.hasArrival(part, arrival)),
    );
    if (next === undefined)
      return {
        name,
        arrival,
        read,
        lineage,
        passed: unionOf(contexts),
        onward: stays.map((stay) => stay.move),
        isDirect,
        isWithFolder,
        isDeleted: move.isDeleted === true && read.siblings.filter(isDeletion).every(isByMember),
      };
    stays.push({ arrival, read, lineage, move: next });
    move = next;
  }
  return undefined;
}
