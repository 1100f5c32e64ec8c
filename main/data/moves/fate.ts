/**
 * Decides what becomes of a record, from what people did and what each had seen. The result depends neither on clocks
 * nor on the order of the acts. `acts.ts` reads the acts from the store.
 */
import { type Arrival, byRank } from './marks.ts';

export interface Act {
  /**
   * `edit` includes a creation and an undelete. `move` is the record's own move, and `forward` one with its folder or to
   * a numbered key. `depart` is a move to another team.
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
  /** The places that people chose and that lost to `place` unseen, highest rank first. */
  readonly overruled: readonly Arrival[];
}

/** An own move outranks up to this many concurrent forwards. */
const MOVE_DEPTH = 1_024;

/** The depth of a move that has seen these arrivals. It is stored, so members with different views rank moves alike. */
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
