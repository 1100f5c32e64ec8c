/**
 * Reads a window: as many leaves as fit a bound of rows and of time. Every step of an exchange covers one window, so it
 * fits its timeout and its memory at any store size.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { Task } from '../kernel/task.ts';
import type { LeafCache } from './leaf-cache.ts';
import type { Leaf, LeafKeys } from './leaf-range.ts';

export const WINDOW_ROWS = 4_096;
/** Large values and slow disks make even few rows expensive. Both sides' reads must fit a turn (`exchange-turns.ts`). */
export const WINDOW_MS = 500;
const LEAVES_AT_ONCE = 16;

/**
 * Returns the keys of the first leaves, at least one, or `undefined` if a query fails. Sizes are unknown in advance, so
 * the first query reads one leaf, and each further step at most doubles the number read.
 */
export function* readWindow<L extends Leaf>(
  kernel: Pick<Kernel, 'now'>,
  cache: LeafCache,
  leaves: readonly L[],
  acceptsOutdated?: (leaf: L, keys: LeafKeys) => boolean,
): Task<readonly LeafKeys[] | undefined> {
  const startMs = kernel.now.nowMs;
  const window: LeafKeys[] = [];
  let rows = 0;
  let queried = 0;
  for (let next = leaves[0]; next !== undefined; next = leaves[window.length]) {
    const capacity = Math.min(
      leavesThatFit(WINDOW_ROWS, rows, window.length),
      leavesThatFit(WINDOW_MS, kernel.now.nowMs - startMs, queried),
    );
    if (capacity < 1) break;
    const cached = cache.get(next, acceptsOutdated?.bind(undefined, next));
    const count = Math.min(capacity, LEAVES_AT_ONCE, Math.max(1, queried));
    const found = cached ? [cached] : yield* cache.read(leaves.slice(window.length, window.length + count));
    if (found === undefined) return undefined;
    if (cached === undefined) queried += found.length;
    for (const keys of found) {
      if (rows >= WINDOW_ROWS) break;
      window.push(keys);
      rows += keys.size;
    }
  }
  return window;
}

/** How many more leaves fit the budget at the average cost so far. */
function leavesThatFit(budget: number, spent: number, leaves: number): number {
  return spent <= 0 ? Infinity : Math.floor(((budget - spent) * leaves) / spent);
}
