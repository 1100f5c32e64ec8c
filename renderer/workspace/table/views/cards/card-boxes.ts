/** Positions the cards of a calendar so that none covers another. Bookings must be sorted by `byStart`. */
import { DAY_MS } from '../../../../../main/shared/time-of-day.ts';
import { during, SLOT_MS, type Booking } from './bookings.ts';

/** A card's position. `left` and `width` are in days. `top` and `height` are in lines; a line of hours is a slot. */
export interface CardBox {
  readonly booking: Booking;
  readonly left: number;
  readonly width: number;
  readonly top: number;
  readonly height: number;
}

export interface DayBoxes {
  readonly day: string;
  /** The cards that begin on this day. */
  readonly boxes: readonly CardBox[];
  /** The number of the day's bookings that have no room. */
  readonly hidden: number;
}

/** The most cards side by side among a day's hours. */
const LANES_MAX = 4;

/**
 * Draws each booking as one bar across its days. A day that overflows keeps its last line free for a button.
 * @param keptKey A booking that is never hidden.
 */
export function barsOf(
  bookings: readonly Booking[],
  week: readonly string[],
  lines: number,
  keptKey: string | null,
): readonly DayBoxes[] {
  const days = week.map((day) => ({ day, boxes: [] as CardBox[], hidden: 0, taken: new Set<number>() }));
  const indexOf = (day: string): number => (Date.parse(day) - Date.parse(week[0] ?? '')) / DAY_MS;
  const bars = during(bookings, week).map((booking) => {
    const covered = days.slice(Math.max(0, indexOf(booking.firstDay)), indexOf(booking.lastDay) + 1);
    let top = 0;
    while (top < lines && covered.some(({ taken }) => taken.has(top))) top += 1;
    for (const { taken } of covered) taken.add(top);
    return { booking, covered, top };
  });
  for (const { booking, covered, top } of bars) {
    if (top < lines - 1 || !covered.some(({ taken }) => taken.has(lines)))
      covered[0]?.boxes.push({ booking, left: 0, width: covered.length, top, height: 1 });
    else if (booking.row.key === keptKey)
      return barsOf([booking, ...bookings.filter((other) => other !== booking)], week, lines, null);
    else for (const day of covered) day.hidden += 1;
  }
  return days;
}

/** Draws each booking over its hours. Simultaneous bookings share the day's width. */
export function hoursOf(bookings: readonly Booking[], day: string, keptKey: string | null): DayBoxes {
  const slots = DAY_MS / SLOT_MS;
  const slotAt = (ms: number): number => Math.max(0, Math.min(slots, (ms - Date.parse(day)) / SLOT_MS));
  const all = during(bookings, [day]);
  // The bottom of each lane in the current group of simultaneous bookings.
  let lanes: number[] = [];
  const placed = all.flatMap((booking) => {
    const top = Math.min(slots - 1, slotAt(booking.startMs));
    const bottom = Math.max(top + 1, slotAt(booking.endMs));
    if (lanes.every((end) => end <= top)) lanes = [];
    const lane = [...lanes, 0].findIndex((end) => end <= top);
    if (lane >= LANES_MAX && booking.row.key !== keptKey) return [];
    lanes[lane] = bottom;
    return { booking, top, height: bottom - top, lane, group: lanes };
  });
  const boxes = placed.map(({ lane, group, ...box }) => ({
    ...box,
    left: lane / group.length,
    width: 1 / group.length,
  }));
  return { day, boxes, hidden: all.length - boxes.length };
}
