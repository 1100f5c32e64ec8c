/**
 * Decides a record's *fate*: whether it is live, and at which key. The input is its *acts*: what users did to it, and
 * which other acts each had seen. Neither clocks nor the order of the acts affect the result. `acts.ts` reads them.
 */
import { type Arrival, byRank } from './marks.ts';

export interface Act {
  /**
   * `edit` includes creating and undeleting. `move` is an *own move*: a user moved this one record. `forward` is a move
   * with its folder, or to a numbered key such as `Plan 2`. `depart` is a move to another team.
   */
  readonly kind: 'edit' | 'move' | 'forward' | 'delete' | 'depart';
  /** The title and folder that a `move` or `forward` gave the record. Its depth comes from `depthAfter`. */
  readonly arrival?: Arrival;
  readonly hasSeen: (other: Act) => boolean;
}

export interface Fate {
  readonly isLive: boolean;
  /** The record's title and folder; `undefined` if it has never moved. */
  readonly place: Arrival | undefined;
  /** The destinations of own moves that lost to a concurrent move, highest rank first. */
  readonly overruled: readonly Arrival[];
}

/** An own move outranks up to this many concurrent forwards. */
const MOVE_DEPTH = 1_024;

/** The depth of a move that has seen these arrivals. It is stored, so that all members rank the move alike. */
export function depthAfter(seen: readonly Arrival[], kind: 'move' | 'forward'): number {
  return Math.max(0, ...seen.map(({ depth }) => depth)) + (kind === 'move' ? MOVE_DEPTH : 1);
}

export function fateOf(acts: readonly Act[]): Fate {
  const all = (...kinds: Act['kind'][]): readonly Act[] => acts.filter(({ kind }) => kinds.includes(kind));
  const ends = all('delete', 'depart');
  const beats = (end: Act, act: Act): boolean =>
    end.hasSeen(act) || (end.kind === 'depart' && act.kind === 'move' && !act.hasSeen(end));
  const moves = all('move', 'forward');
  const [place] = placesOf(latestOf(moves));
  const chosen = latestOf(moves.filter(({ kind, arrival }) => kind === 'move' || arrival === place));
  return {
    isLive: all('edit', 'move').some((act) => !ends.some((end) => beats(end, act))),
    place,
    overruled: placesOf(chosen).filter((one) => one !== place),
  };
}

function latestOf(acts: readonly Act[]): readonly Act[] {
  return acts.filter((act) => !acts.some((later) => later !== act && later.hasSeen(act)));
}

function placesOf(acts: readonly Act[]): readonly Arrival[] {
  return acts.flatMap(({ arrival }) => arrival ?? []).toSorted(byRank);
}
