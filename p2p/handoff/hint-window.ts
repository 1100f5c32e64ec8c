/**
 * Sizes the pages of hints that are sent to one member. Larger pages need fewer round trips and commits, but a save
 * may queue behind a whole page. A page is therefore wide only if the previous page has shown that the link is fast.
 */
import type { StoredHint } from '../ports.ts';

export interface HintWindow {
  readonly limit: number;
  readonly bytesMax: number;
}

/** The first page, and every page on a slow link. The byte limit bounds memory use on both members. */
export const NARROW: HintWindow = { limit: 32, bytesMax: 8 * 1024 * 1024 };
/** Half of `peerRequestsMax`, so that a peer without batches admits a whole page too. */
const WIDE_LIMIT = 256;
/** The time that a wide page may take, at the previous page's rate. */
const WIDE_MS = 100;
/** 4 Mbit/s. */
const FAST_BYTES_PER_MS = 500;
/** A throttled link may let a short burst through, so a single fast page proves little. */
const GROWTH_MAX = 2;

/** The window that follows a page whose hints were all acknowledged within `tookMs`. */
export function nextWindow(hints: readonly StoredHint[], tookMs: number): HintWindow {
  const bytes = bytesOf(hints);
  const growth = Math.min(GROWTH_MAX, WIDE_MS / tookMs);
  const isFast = bytes >= FAST_BYTES_PER_MS * tookMs && hints.length * growth > NARROW.limit;
  if (!isFast || hints.length < NARROW.limit) return NARROW;
  return { limit: WIDE_LIMIT, bytesMax: Math.min(NARROW.bytesMax, Math.floor(bytes * growth)) };
}

/**
 * Whether the window may have cut the page short. The next hint may not have fit into a narrow page over half the byte
 * limit, or into any wide page.
 */
export function mayBeFull(hints: readonly StoredHint[], window: HintWindow): boolean {
  return window !== NARROW || hints.length === NARROW.limit || bytesOf(hints) > NARROW.bytesMax / 2;
}

function bytesOf(hints: readonly StoredHint[]): number {
  return hints.reduce((sum, { object }) => sum + object.length, 0);
}
