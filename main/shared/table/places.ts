/**
 * The places that keep rows in a manual order. main/data/row-order/README.md explains the design.
 *
 *     0mz8k2f1c   Vq         002s    x7K
 *     time        fraction   index   tag
 *
 * Appended rows get a time and an index, and a moved row gets its predecessor's time and a fraction. The tag comes
 * from the row's origin, so rows that two devices put into one gap get different places.
 */
import type { PlacedRow, PlacePage } from '../../contract/data/row-order.ts';

export interface StampedPlace {
  readonly place: string;
  readonly stamp: number;
}

export type Side = 'before' | 'after';

/** By origin. */
export type Places = ReadonlyMap<string, StampedPlace>;

/** The digits of a fraction, in the order of their code units. */
const DIGITS = '-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz';
/** Times and indices are in base 36. */
const TIME_CHARS = 9;
const INDEX_CHARS = 5;
const TAG_CHARS = 3;

export const ROW_INDEX_MAX = 36 ** INDEX_CHARS - 1;
/** No place ends with the lowest digit, so there is room between any two. */
export const PLACE = /^[0-2][0-9a-z]{8}[\w-]*\w$/;
/** Stands for the place of a row that has none, and sorts after all places. */
export const UNPLACED = '~';

export function comparePlaces(a: string, b: string): number {
  return a < b ? -1 : Number(a > b);
}

/** Sorts keys by their indexes in the manual order. A stable sort leaves the other keys last, in their present order. */
export function byIndex(indexes: ReadonlyMap<string, number>): (a: string, b: string) => number {
  return (a, b) => (indexes.get(a) ?? indexes.size) - (indexes.get(b) ?? indexes.size);
}

/** The result does not depend on the order of the pages: the higher stamp wins, and then the higher place. */
export function joinPages(pages: Iterable<PlacePage>): Places {
  const joined = new Map<string, StampedPlace>();
  for (const { stamp, places } of pages)
    for (const [origin, place] of places) {
      const other = joined.get(origin);
      if (other === undefined || (stamp - other.stamp || comparePlaces(place, other.place)) > 0)
        joined.set(origin, { place, stamp });
    }
  return joined;
}

/** The earliest time at which appended rows come after all these places. */
export function timeAfter(places: Places): number {
  let last = timeText(0);
  for (const { place } of places.values()) if (place > last) last = place;
  return Number.parseInt(last.slice(0, TIME_CHARS), 36) + 1;
}

/** The place of a row among those that are appended at one time. */
export function appendedRow(origin: string, time: number, index: number): PlacedRow {
  return [origin, timeText(time) + index.toString(36).padStart(INDEX_CHARS, '0') + tagOf(origin)];
}

/** A new place for a row, directly before or after `neighbour`. No other place, not even a hidden row's, is between. */
export function placeBeside(origin: string, side: Side, neighbour: string, others: Iterable<string>): string {
  let [low, high] = side === 'after' ? [neighbour, UNPLACED] : [timeText(0), neighbour];
  for (const place of others) {
    if (place <= low || place >= high) continue;
    if (side === 'after') high = place;
    else low = place;
  }
  const time = low.slice(0, TIME_CHARS);
  const bound = high.startsWith(time) ? high.slice(TIME_CHARS) : undefined;
  return time + fractionBetween(low.slice(TIME_CHARS), bound) + tagOf(origin);
}

/**
 * Returns a fraction that stays between the bounds whatever is appended to it. Each digit halves a gap five times.
 * @param high `undefined` if there is no upper bound.
 */
function fractionBetween(low: string, high: string | undefined): string {
  const digitAt = (fraction: string, at: number): number => DIGITS.indexOf(fraction.charAt(at));
  let [fraction, bound] = ['', high];
  for (let at = 0; ; at += 1) {
    const [from, to] = [
      digitAt(low, at),
      bound === undefined || at >= bound.length ? DIGITS.length : digitAt(bound, at),
    ];
    if (to - from > 1) return fraction + DIGITS.charAt((from + to) >> 1);
    fraction += DIGITS.charAt(from);
    if (to > from) bound = undefined;
  }
}

function timeText(time: number): string {
  return time.toString(36).padStart(TIME_CHARS, '0');
}

function tagOf(origin: string): string {
  return origin.slice(0, TAG_CHARS).replace(/-$/, '_');
}
