/**
 * A file's own date. An import stores it as the version's last change (`p2p/product/last-change.ts`), which lists
 * and exports show. The time and the stamp of the write remain those of the import.
 */

/** Archives without dates have 1970 or the start of 1980, in any time zone. */
const EARLIEST_MS = Date.UTC(1980, 0, 3);
/** A browser reports the present time for a file whose date it does not know. */
const RECENT_MS = 60_000;

/** Returns the date in whole seconds, or `undefined` if it is unset, recent or in the future. */
export function fileDateOf(modifiedMs: number | undefined, nowMs: number): number | undefined {
  const isKnown = modifiedMs !== undefined && modifiedMs >= EARLIEST_MS && modifiedMs < nowMs - RECENT_MS;
  return isKnown ? Math.floor(modifiedMs / 1_000) * 1_000 : undefined;
}
