/**
 * Stamps order concurrent writes for last-writer-wins buckets. A stamp is a hybrid logical timestamp (Kulkarni et al.,
 * "Logical Physical Clocks", 2014, section 3) packed into one integer: wall ms in the high bits, and a counter in the
 * low bits that carries into the milliseconds when it overflows.
 *
 *     stamp = max(wall ms · 256, latest stamp that was seen + 1)
 *
 * A stamp exceeds every stamp its writer had seen, regardless of clock skew; the dot breaks ties. Stamps are never
 * displayed; `writtenAt` holds the actual wall time. Every write is stamped, since any bucket may later switch to
 * last-writer-wins.
 */
import { compareDots } from './dot.ts';
import type { StoredSibling } from './sibling.ts';

export const STAMPS_PER_MS = 256;
/** Wall time is clamped to the year 3000, so that all stamps fit in 2^53. */
const WALL_MS_MAX = 32_503_680_000_000;

const WALL_STAMP_MAX = WALL_MS_MAX * STAMPS_PER_MS;

/**
 * Highest stamp accepted from a client. It is far below `STAMP_MAX`, so later writes can always win over a forged
 * stamp.
 */
export const CLIENT_STAMP_MAX = WALL_STAMP_MAX + 2 ** 47;
/** Highest stamp that is stored or accepted from a peer. */
export const STAMP_MAX = CLIENT_STAMP_MAX + 2 ** 47;

/**
 * The stamp for a write imported from an untrusted file. A stamp above the client limit is clamped to that limit or to
 * just above the stored stamp, whichever is higher.
 * @param held The key's latest stored stamp, or 0.
 */
export function stampOfImport(claimed: number, held: number): number {
  return Math.min(claimed, Math.max(CLIENT_STAMP_MAX, held + 1), STAMP_MAX);
}

export function stampOfWall(wallMs: number): number {
  return Math.floor(Math.min(WALL_MS_MAX, Math.max(0, wallMs)) * STAMPS_PER_MS);
}

/** Falls back to the wall time for siblings from early development versions, which have no stamp. */
export function stampOf({ stamp, writtenAt }: Pick<StoredSibling, 'stamp' | 'writtenAt'>): number {
  return stamp ?? stampOfWall(writtenAt);
}

/** Returns 0 if there are no siblings. */
export function latestStamp(siblings: readonly StoredSibling[]): number {
  return siblings.reduce((latest, sibling) => Math.max(latest, stampOf(sibling)), 0);
}

type Stamped = Pick<StoredSibling, 'stamp' | 'writtenAt' | 'dot'>;

/** A total order over distinct writes, identical on every replica. */
export function isLater(a: Stamped, b: Stamped): boolean {
  const [stampA, stampB] = [stampOf(a), stampOf(b)];
  return stampA === stampB ? compareDots(a.dot, b.dot) > 0 : stampA > stampB;
}
