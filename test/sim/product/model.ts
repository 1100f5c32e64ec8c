/**
 * Records the steps of people and what they had seen, and derives the allowed states. The model imports nothing. A thing
 * is a note, row or picture, wherever it is; a place is a path such as `shop/tools/Drill.json`.
 */

/** A step, and the steps whose effects its device had received. */
export interface Moment {
  readonly step: number;
  readonly seen: ReadonlySet<number>;
}

export interface Content {
  readonly tokens: readonly string[];
  readonly count: number;
}

export interface Change {
  /**
   * `carry`: a move of the thing's folder. `rewrite`: a job changed the text, but no token. A rewritten link is no
   * change, because no person has made it.
   */
  readonly kind: 'create' | 'write' | 'count' | 'revive' | 'rewrite' | 'move' | 'carry' | 'delete' | 'depart' | 'purge';
  /** The place after the change. */
  readonly place: string;
  /** The place before a move, or before a return to the place that a backup or an export names. */
  readonly from?: string | undefined;
  /** The fields of a row that have changed. */
  readonly fields?: readonly string[];
  /** Absent while the thing is deleted. */
  readonly before?: Content | undefined;
  readonly after?: Content | undefined;
  /** The person asked for an earlier state, which also replaces the edits in the Trash. */
  readonly isRollback?: boolean;
  /** The number of unfinished versions that were saved before this one. */
  readonly drafts?: number;
}

export type Event = Change & Moment;

export interface FolderMove extends Moment {
  readonly from: string;
  readonly to: string;
  /** A top-level folder got a name that no folder has had. */
  readonly isRename: boolean;
}

/** A history with more changes may be thinned, at the default of `historyVersions`. */
const CHANGES_KEPT = 7;
/** The changes that can outlive a concurrent deletion. */
const ACTS = ['create', 'write', 'count', 'revive', 'move', 'rewrite'] as const;

export const saw = (later: Moment, earlier: Moment): boolean => later.seen.has(earlier.step);
/** The entry of a folder's move spreads as the negated step, because backups deliver only the moved keys. */
const knows = (later: Moment, move: FolderMove): boolean => later.seen.has(-move.step);
export const areConcurrent = (a: Moment, b: Moment): boolean => a.step !== b.step && !saw(a, b) && !saw(b, a);
export const folderOf = (place: string): string => place.slice(0, place.lastIndexOf('/') + 1);
export const titleOf = (place: string): string => place.slice(place.lastIndexOf('/') + 1);
/** Removes the number that sets `Plan 2.md` apart from `Plan.md`. */
const unnumbered = (place: string): string => place.replace(/( \d+)+(?=(\.\w+)?$)/, '');

/** The moments that no other one has seen. */
export function latest<T extends Moment>(moments: readonly T[]): T[] {
  return moments.filter((one) => !moments.some((other) => saw(other, one)));
}

export function groupBy<T, Key>(values: Iterable<T>, keyOf: (value: T) => Key): Map<Key, T[]> {
  const groups = new Map<Key, T[]>();
  for (const value of values) {
    const key = keyOf(value);
    groups.set(key, [...(groups.get(key) ?? []), value]);
  }
  return groups;
}

export class Model {
  readonly things = new Map<string, Event[]>();
  readonly folderMoves: FolderMove[] = [];
  readonly folderDeletions: (Moment & { readonly folder: string })[] = [];
  /** The note of each step that has deleted one with its pictures. */
  readonly pictureDeletions = new Map<number, string>();
  /** The undo of each step that has one. */
  readonly undone = new Map<number, Moment>();
  /** Jobs whose device crashed and came back alone. The others have received an unknown part of them. */
  readonly torn = new Set<number>();
  /** Tokens that were written after their thing had left the team. */
  readonly secrets = new Set<string>();
  /** The last step in which history expired and tombstones were collected. */
  expiredAt = 0;

  record(thing: string, event: Event): void {
    this.things.set(thing, [...this.events(thing), event]);
  }

  events(thing: string, ...kinds: Change['kind'][]): Event[] {
    return (this.things.get(thing) ?? []).filter(({ kind }) => kinds.length === 0 || kinds.includes(kind));
  }

  /** The model of the steps that a device had received. */
  knownAt(now: Moment): Model {
    const known = new Model();
    const isKnown = ({ step }: Moment): boolean => step === now.step || now.seen.has(step);
    for (const [thing, events] of this.things)
      if (events.some(isKnown)) known.things.set(thing, events.filter(isKnown));
    known.folderMoves.push(...this.folderMoves.filter((move) => isKnown(move) || this.torn.has(move.step)));
    const { pictureDeletions, undone, torn, expiredAt } = this;
    return Object.assign(known, { pictureDeletions, undone, torn, expiredAt });
  }

  /** Whether the device may have received a part of an interrupted job that changed the thing. */
  isTorn(thing: string, now: Moment): boolean {
    return this.events(thing).some(({ step }) => step < now.step && this.torn.has(step) && !now.seen.has(step));
  }

  /** Whether everybody who changed the thing had seen all earlier changes. */
  isSequential(thing: string, now?: Moment): boolean {
    const moments = [...this.events(thing), ...(now ? [now] : [])];
    return moments.every((one) => !moments.some((other) => areConcurrent(one, other)));
  }

  /**
   * A deletion removes what it has seen, and beats a move of the folder. A departure to another team also beats a move
   * of the thing.
   */
  fate(thing: string): 'live' | 'gone' | 'either' {
    const ends = this.events(thing, 'delete', 'depart');
    const survivors = this.#unseenByDeletions(thing).filter(
      (event) => event.kind !== 'move' || !ends.some((end) => end.kind === 'depart' && areConcurrent(end, event)),
    );
    const certain = survivors.filter(
      (event) => event.kind !== 'rewrite' && !(this.torn.has(event.step) && ends.some(({ step }) => step > event.step)),
    );
    if (certain.length > 0) return 'live';
    return survivors.length === 0 && this.deletionWithNote(thing) === undefined ? 'gone' : 'either';
  }

  /** The picture's last deletion, if it has only gone with notes since people last changed it. Members may restore it. */
  deletionWithNote(thing: string): Event | undefined {
    const last = latest(this.events(thing).filter(({ kind }) => kind !== 'carry'));
    const isWithNote = ({ step }: Event): boolean => (this.pictureDeletions.get(step) ?? thing) !== thing;
    return last.every(isWithNote) ? last.at(-1) : undefined;
  }

  /** Whether somebody who had seen all that people did to the thing has emptied it from the Trash. */
  isEmptied(thing: string): boolean {
    const acts = this.events(thing).filter(({ kind }) => kind !== 'purge' && kind !== 'carry');
    return this.events(thing, 'purge').some((purge) => acts.every((act) => saw(purge, act)));
  }

  /** Whether the thing's versions have neither expired nor been emptied from the Trash. */
  isRetained(thing: string): boolean {
    return this.events(thing).every(({ kind, step }) => kind !== 'purge' && step > this.expiredAt);
  }

  /** Whether a version was emptied from the Trash, or replaced before the history expired. */
  hasLapsed(thing: string, version: Event): boolean {
    const isReplaced = this.events(thing).some(
      (one) => one.step < this.expiredAt && one !== version && !saw(version, one),
    );
    return (
      (version.step < this.expiredAt && isReplaced) || this.events(thing, 'purge').some((one) => saw(one, version))
    );
  }

  /** Whether the thing has so many versions that its history may have dropped this one, or by default any. */
  isThinned(thing: string, version = this.events(thing)[0]!): boolean {
    const newer = this.events(thing).filter((one) => one !== version && !saw(version, one));
    return newer.reduce((sum, { drafts = 0 }) => sum + 1 + drafts, 1) > CHANGES_KEPT;
  }

  /** The other things that may have been at one of this thing's places. */
  contenders(thing: string): string[] {
    const own = this.#trail(thing);
    return [...this.things.keys()].filter(
      (other) => other !== thing && [...this.#trail(other)].some((place) => own.has(place)),
    );
  }

  /** Things that are created apart at one place are siblings there, until a person separates them. */
  withTwins(thing: string): string[] {
    const twins = new Set([thing]);
    for (const twin of twins) {
      const first = this.events(twin)[0]!;
      for (const [other, [event]] of this.things)
        if (event!.place === first.place && areConcurrent(first, event!)) twins.add(other);
    }
    return [...twins];
  }

  /** Twins become one record if a person keeps only one of them, or if both are deleted at one key. */
  withJoined(thing: string): string[] {
    const joins = (a: Event, b: Event): boolean =>
      a.place === b.place && (b.kind === 'delete' || (b.kind === 'write' && a.step === b.step));
    const isJoinedTo = (a: string, b: string): boolean =>
      this.events(a, 'delete').some((one) => this.events(b).some((other) => joins(one, other)));
    const joined = new Set([thing]);
    for (const one of joined)
      for (const twin of this.withTwins(one)) if (isJoinedTo(one, twin) || isJoinedTo(twin, one)) joined.add(twin);
    return [...joined];
  }

  isJoined(thing: string): boolean {
    return this.withJoined(thing).length > 1;
  }

  /** The tokens that nobody has replaced or deleted. */
  requiredTokens(thing: string): string[] {
    const events = this.events(thing);
    const rollsBack = (event: Event, token: string): boolean =>
      event.kind === 'revive' &&
      event.isRollback === true &&
      event.after?.tokens.includes(token) === false &&
      events.some((earlier) => adds(earlier, token) && saw(event, earlier));
    const isDropped = (token: string): boolean =>
      events.some((event) => drops(event, token) || rollsBack(event, token));
    const isKept = (token: string, event: Event): boolean =>
      event.before?.tokens.includes(token) === true
        ? !isDropped(token)
        : !events.some((other) => !saw(event, other) && (drops(other, token) || rollsBack(other, token)));
    return this.#unseenByDeletions(thing)
      .filter(({ kind }) => kind !== 'move' && kind !== 'rewrite')
      .filter((event) => !this.events(thing, 'revive').some((later) => later.isRollback === true && saw(later, event)))
      .flatMap((event) => event.after?.tokens.filter((token) => isKept(token, event)) ?? []);
  }

  /**
   * The tokens that were ever typed into the thing, except those that somebody removed from their screen and nobody put
   * back, and those that a return to an earlier version left out. It does not matter who had received which step.
   */
  typedTokens(thing: string): string[] {
    const events = this.events(thing);
    const isTakenBack = (edit: Event, token: string): boolean =>
      events.some((later) => later.step > edit.step && adds(later, token) && drops(later, `w${edit.step}`));
    const removes = (event: Event, token: string): boolean =>
      event.kind === 'revive' && event.isRollback === true
        ? !event.after!.tokens.includes(token) && Number(token.slice(1)) < event.step
        : drops(event, token) && !isTakenBack(event, token);
    const tokens = new Set(events.flatMap(({ after }) => after?.tokens ?? []));
    return [...tokens].filter((token) => !events.some((event) => removes(event, token)));
  }

  /** Whether every version with the token was deleted, and has then expired or been emptied from the Trash. */
  isErased(thing: string, token: string): boolean {
    return !this.#unerased(thing).some(({ after }) => after?.tokens.includes(token));
  }

  /** Whether a token may be in all versions of the thing. A deletion does not revert the removal of a token. */
  allowsToken(thing: string, token: string): boolean {
    const events = this.events(thing);
    const replacements = this.#unerased(thing).filter((event) => drops(event, token));
    return events.some((event) => adds(event, token) && !replacements.some((other) => saw(other, event)));
  }

  /**
   * The counts that the thing may show. A restore is a stocktaking, to which the takings that it has not seen apply.
   * A taking that was erased with the thing may be missing from a concurrent version. In a conflict, a version
   * that has not seen a stocktaking shows the count without it.
   */
  counts(thing: string, isConflict: boolean): number[] {
    const versions = this.events(thing, ...ACTS);
    const survivors = this.#unerased(thing);
    const stocktakings = this.events(thing, 'create', 'write', 'revive').filter(
      ({ before, after }) => before?.count !== after?.count,
    );
    const isDisputed = (one: Event): boolean => isConflict && versions.some((other) => areConcurrent(one, other));
    const isReplaced = (one: Event): boolean =>
      stocktakings.some(
        (other) => saw(other, one) && other.kind !== 'revive' && survivors.includes(other) && !isDisputed(other),
      );
    const bases = this.isSequential(thing) ? latest(stocktakings) : stocktakings.filter((one) => !isReplaced(one));
    return bases.flatMap((base) => {
      let sums = [base.after!.count];
      for (const taking of this.events(thing, 'count').filter((one) => !saw(base, one))) {
        const taken = sums.map((sum) => sum + taking.after!.count - taking.before!.count);
        sums = survivors.some((one) => one === taking || saw(one, taking)) ? taken : [...sums, ...taken];
      }
      return sums;
    });
  }

  /** The places that people chose last. A folder's move chooses no title, and loses to the thing's own move. */
  places(thing: string): Set<string> {
    const moves = latest(this.events(thing, 'create', 'move'));
    const returns = this.events(thing, 'revive').filter(({ from, place }) => (from ?? place) !== place);
    const choices = [...moves, ...returns.filter((one) => !moves.some((move) => saw(move, one)))];
    return new Set(
      choices.flatMap((choice) => [...this.#folders(thing, choice)].map((folder) => folder + titleOf(choice.place))),
    );
  }

  /** A thing gets a number only if it has come to the place of another thing without a person seeing both. */
  allowsPlace(thing: string, place: string): boolean {
    const places = [...this.places(thing)];
    if (places.includes(place)) return true;
    if (place === unnumbered(place) || !places.map(unnumbered).includes(unnumbered(place))) return false;
    return this.contenders(thing).some((other) => {
      const events = [...this.events(thing), ...this.events(other)];
      const moments = [...events, ...this.folderMoves];
      return this.events(thing, 'revive').length > 0 || events.some((a) => moments.some((b) => areConcurrent(a, b)));
    });
  }

  /** The folder that a person chose, and those to which moves of folders lead from there. */
  #folders(thing: string, choice: Event): Set<string> {
    const placings = [
      choice,
      ...this.events(thing, 'carry', 'revive').filter((one) => one.step === choice.step || saw(one, choice)),
    ];
    // Rival moves have one winner, and the loser's later moves may lose with it.
    const candidates = placings.filter(
      (one) => latest(placings).includes(one) || this.events(thing).some((other) => areConcurrent(one, other)),
    );
    const places = new Set(candidates.map(({ place }) => folderOf(place)));
    // A restored thing appears at its old key, and then follows the moves that it has missed in the Trash.
    const unaware = candidates.some(({ kind }) => kind === 'revive')
      ? [...candidates, ...latest(placings.filter(({ kind, after }) => kind !== 'revive' && after !== undefined))]
      : candidates;
    const moves = this.folderMoves.filter(
      (move) => unaware.some((one) => !knows(one, move)) || this.hasRival(move) || this.#hasLosingUndo(move),
    );
    /** A forwarded thing goes on with the things that the move has carried. */
    const carriers = new Map<string, FolderMove>();
    for (const move of this.folderMoves)
      for (const one of candidates)
        for (const folder of this.#afterUndo(thing, one, move)) {
          places.add(folder);
          carriers.set(folder, move);
        }
    for (let round = 0; round < 3; round += 1)
      for (const move of this.folderMoves)
        for (const place of Array.from(places)) {
          const { from, to } = move;
          const carrier = carriers.get(place);
          if (!moves.includes(move) && (carrier === undefined || knows(carrier, move))) continue;
          if (place.startsWith(from)) {
            places.add(to + place.slice(from.length));
            carriers.set(to + place.slice(from.length), move);
          }
          const mayReturn = this.hasRival(move) || this.undone.has(move.step);
          if (mayReturn && place.startsWith(to)) places.add(from + place.slice(to.length));
        }
    return places;
  }

  /** An undo also takes back the things that its move has forwarded, and those that were renamed since. */
  #afterUndo(thing: string, placing: Event, move: FolderMove): string[] {
    const undo = this.undone.get(move.step);
    if (undo === undefined || (saw(placing, undo) && placing.kind !== 'move')) return [];
    const filings = this.events(thing).filter((one) => one.kind === 'create' || isFiling(one));
    if (latest(filings).every((one) => knows(one, move))) return [];
    // The carry of a thing in the Trash names no source.
    const source = placing.from ?? this.events(thing).findLast((one) => saw(placing, one))?.place ?? placing.place;
    const place = placing.kind === 'carry' && areConcurrent(placing, undo) ? source : placing.place;
    const isLeft = placing.step !== move.step && place.startsWith(move.to);
    return isLeft ? [folderOf(move.from + place.slice(move.to.length))] : [];
  }

  /** Whether somebody moved the folder on while this move was undone. */
  #hasLosingUndo({ step, to }: FolderMove): boolean {
    const undo = this.undone.get(step);
    return undo !== undefined && this.folderMoves.some((one) => areConcurrent(one, undo) && one.from.startsWith(to));
  }

  hasRival(move: FolderMove): boolean {
    if (this.#entersItself(move, move.to, [move])) return true;
    return this.folderMoves.some(
      (other) =>
        areConcurrent(move, other) &&
        ([move.from, this.#sourceFor(other, move)].some((from) => overlap(from, other.from)) || formCycle(move, other)),
    );
  }

  /** Whether moves that were made apart lead from `at` into a subfolder of the move's source. The move may then be void. */
  #entersItself(move: FolderMove, at: string, path: readonly FolderMove[]): boolean {
    if (at !== move.from && at.startsWith(move.from) && areConcurrent(move, path.at(-1)!)) return true;
    return this.folderMoves
      .filter((next) => at.startsWith(next.from) && !path.some((one) => one === next || saw(one, next)))
      .some((next) => this.#entersItself(move, next.to + at.slice(next.from.length), [...path, next]));
  }

  /** The source of a move, under the name that it had before the moves that `other` had not seen. */
  #sourceFor(other: FolderMove, move: FolderMove): string {
    return this.folderMoves
      .filter((one) => one !== move && saw(move, one) && areConcurrent(one, other))
      .reduceRight((at, { from, to }) => (at.startsWith(to) ? from + at.slice(to.length) : at), move.from);
  }

  /** Whether two people have put a thing into different folders apart. Either choice may win. */
  #hasRivalFiling(thing: string, move: FolderMove): boolean {
    const moves = this.events(thing, 'move');
    const unseen = moves.filter((one) => !saw(move, one));
    return moves.some(
      (a) => isFiling(a) && unseen.some((b) => areConcurrent(a, b) && folderOf(a.place) !== folderOf(b.place)),
    );
  }

  /** Groups of things that were in one folder when it moved, or were added to it apart. Each group stays together. */
  neighbours(): string[][] {
    return this.folderMoves.flatMap((move) => {
      const others = this.folderMoves.filter((other) => !saw(move, other));
      if (others.some(({ step }) => this.undone.has(step))) return [];
      const isEnded = this.folderDeletions.some(
        (deletion) => !saw(move, deletion) && others.some(({ to }) => overlap(to, deletion.folder)),
      );
      const folderAtMove = (thing: string): string => {
        const placings = this.events(thing, 'create', 'move', 'carry');
        if (isEnded || this.events(thing).some((one) => isFiling(one) && !saw(move, one))) return '';
        if (this.#hasRivalFiling(thing, move)) return '';
        // The undo of an earlier move takes back only the things of that move.
        const isUndo = (one: Event): boolean => !this.folderMoves.some(({ step }) => step === one.step);
        if (placings.some((one) => one.kind === 'carry' && isUndo(one) && saw(one, move))) return '';
        const first = placings[0]!;
        const carried = placings.find(({ step }) => step === move.step);
        // A thing that is created after a move of its folder is under the old name on purpose.
        if (others.some((other) => saw(first, other) || (this.torn.has(other.step) && other.step < first.step)))
          return '';
        if (carried !== undefined) {
          const isSettled = placings.every(
            (one) => !saw(move, one) || one === first || others.every((other) => saw(other, one)),
          );
          return isSettled ? folderOf(move.from + carried.place.slice(move.to.length)) : '';
        }
        const isLate =
          areConcurrent(first, move) && this.folderMoves.every((one) => saw(first, one) === saw(move, one));
        return isLate && first.place.startsWith(move.from) ? folderOf(first.place) : '';
      };
      const groups = groupBy(this.things.keys(), folderAtMove);
      groups.delete('');
      return [...groups.values()];
    });
  }

  /** All places, without numbers, that the thing may have passed. */
  #trail(thing: string): Set<string> {
    const events = this.events(thing);
    const places = new Set([...events.map(({ place }) => place), ...this.places(thing)].map(unnumbered));
    const missed = this.folderMoves.filter((move) => events.some((one) => areConcurrent(one, move)));
    for (const { from, to } of missed)
      for (const place of Array.from(places)) if (place.startsWith(from)) places.add(to + place.slice(from.length));
    return places;
  }

  #unseenByDeletions(thing: string, ends = this.events(thing, 'delete', 'depart')): Event[] {
    return this.events(thing, ...ACTS).filter((event) => !ends.some((end) => saw(end, event)));
  }

  /** The acts whose versions are live or in the Trash. A thing that survives a deletion has the effects of them all. */
  #unerased(thing: string): Event[] {
    const erased = this.events(thing, 'delete', 'depart').filter(
      (end) => end.step < this.expiredAt || this.events(thing, 'purge').some((purge) => saw(purge, end)),
    );
    return this.#unseenByDeletions(thing, erased);
  }
}

/** Whether two folders were moved into each other apart. */
export function formCycle(a: FolderMove, b: FolderMove): boolean {
  const enters = ({ to }: FolderMove, { from }: FolderMove): boolean => to !== from && to.startsWith(from);
  return areConcurrent(a, b) && !overlap(a.from, b.from) && enters(a, b) && enters(b, a);
}

/** Whether a person has moved the thing to another folder. */
function isFiling({ kind, from, place }: Change): boolean {
  return kind !== 'carry' && folderOf(from ?? place) !== folderOf(place);
}

function adds({ before, after }: Change, token: string): boolean {
  return after?.tokens.includes(token) === true && before?.tokens.includes(token) !== true;
}

function drops({ before, after }: Change, token: string): boolean {
  return before?.tokens.includes(token) === true && after?.tokens.includes(token) === false;
}

function overlap(a: string, b: string): boolean {
  return a.startsWith(b) || b.startsWith(a);
}
