/**
 * Geometry of the ring diagram. Position 0 is at twelve o'clock and positions increase clockwise. Partition i of Q is
 * the arc from i/Q to (i+1)/Q of a turn. Track 0 is outermost and shows each partition's first owner, track 1 the
 * second, and so on.
 *
 * There is one SVG path per track and member, so the number of elements does not grow with Q.
 */

/** Half the side length of the SVG view box. */
export const CENTRE = 220;
/** Finer arcs would be invisible, so larger rings are sampled. */
const ARCS_MAX = 4_096;
const TURN = 2 * Math.PI;

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Track {
  readonly radius: number;
  readonly width: number;
}

/** Outermost first. Further replicas appear only in the table. */
export const TRACKS: readonly Track[] = [
  { radius: 188, width: 22 },
  { radius: 169, width: 12 },
  { radius: 155, width: 12 },
];

/** All arcs of one member on one track, as SVG path data. */
export interface TrackPath {
  readonly member: string;
  readonly track: number;
  readonly d: string;
}

interface Arc {
  readonly member: string;
  /** Start and end, as fractions of a full circle. */
  readonly from: number;
  readonly to: number;
}

/** @param turn Fraction of a full circle, clockwise from twelve o'clock. */
export function pointAt(turn: number, radius: number): Point {
  const angle = turn * TURN;
  return { x: round(CENTRE + radius * Math.sin(angle)), y: round(CENTRE - radius * Math.cos(angle)) };
}

/** The inverse of `pointAt`. */
export function turnAt({ x, y }: Point): number {
  const turn = Math.atan2(x - CENTRE, CENTRE - y) / TURN;
  return turn < 0 ? turn + 1 : turn;
}

export function arcPath(from: number, to: number, radius: number): string {
  // SVG does not draw an arc whose end points coincide.
  if (to - from > 0.999) return `${arcPath(from, from + 0.5, radius)}${arcPath(from + 0.5, from + 0.999999, radius)}`;
  const [start, end] = [pointAt(from, radius), pointAt(to, radius)];
  return `M${start.x} ${start.y}A${radius} ${radius} 0 ${to - from > 0.5 ? 1 : 0} 1 ${end.x} ${end.y}`;
}

/** The outline of an arc across all tracks. */
export function outlinePath(from: number, to: number): string {
  const [inner, outer] = [146, 202];
  const back = pointAt(to, inner);
  const large = to - from > 0.5 ? 1 : 0;
  const start = pointAt(from, inner);
  if (to - from > 0.999) return arcPath(from, to, outer) + arcPath(from, to, inner);
  return `${arcPath(from, to, outer)}L${back.x} ${back.y}A${inner} ${inner} 0 ${large} 0 ${start.x} ${start.y}Z`;
}

/** @param owners Preference list of each partition. */
export function trackPaths(owners: readonly (readonly string[])[]): readonly TrackPath[] {
  return TRACKS.flatMap(({ radius }, track) => {
    const paths = new Map<string, string>();
    for (const { member, from, to } of arcsOf(owners, track)) {
      paths.set(member, (paths.get(member) ?? '') + arcPath(from, to, radius));
    }
    return [...paths].map(([member, d]) => ({ member, track, d }));
  });
}

/** Merges adjacent partitions with the same owner into one arc. */
function arcsOf(owners: readonly (readonly string[])[], track: number): readonly Arc[] {
  const step = Math.max(1, Math.ceil(owners.length / ARCS_MAX));
  const arcs: Arc[] = [];
  for (let partition = 0; partition < owners.length; partition += step) {
    const member = owners[partition]?.[track];
    if (member === undefined) continue;
    const from = partition / owners.length;
    const to = Math.min(1, (partition + step) / owners.length);
    const last = arcs.at(-1);
    if (last?.member === member && last.to === from) arcs[arcs.length - 1] = { ...last, to };
    else arcs.push({ member, from, to });
  }
  return arcs;
}

/** Spaces members evenly inside the ring, starting at twelve o'clock. A single member is centred. */
export function memberPosition(index: number, count: number): Point {
  return pointAt(index / Math.max(1, count), count <= 1 ? 0 : 92);
}

/** A curve that bends towards the centre, so that lines along the rim do not overlap. */
export function bentPath(from: Point, to: Point): string {
  const towards = (a: number, b: number): number => round(((a + b) / 2) * 0.6 + CENTRE * 0.4);
  return `M${from.x} ${from.y}Q${towards(from.x, to.x)} ${towards(from.y, to.y)} ${to.x} ${to.y}`;
}

/** The midpoint of `bentPath`, where its label goes. */
export function bentMiddle(from: Point, to: Point): Point {
  const middle = (a: number, b: number): number => round(0.25 * (a + b) + 0.5 * (((a + b) / 2) * 0.6 + CENTRE * 0.4));
  return { x: middle(from.x, to.x), y: middle(from.y, to.y) };
}

/** Converts a ring position of 32 hex digits to a fraction of a full circle. */
export function ringFractionOf(position: string): number {
  return Number.parseInt(position.slice(0, 12), 16) / 2 ** 48;
}

function round(value: number): number {
  return Math.round(value * 100) / 100;
}
