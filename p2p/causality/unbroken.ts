/**
 * Which earlier versions are known to follow each other up to the current ones. A device that was away lacks versions
 * that others replaced meanwhile; whoever looks for the state at a time must not take an older one for it.
 *
 *     current (seen a5, b2) ── a5 (seen b2) ── b2 (seen a4) ──?── a1      b2 has seen a4, which nobody here has
 *     └──────────────── follow each other ────────────────┘
 */
import { covers } from './causal-context.ts';
import type { StoredSibling } from './sibling.ts';

/**
 * @param earlier Newest first.
 * @param known All versions that are at hand, also those that are not asked about.
 * @returns the first of `earlier`.
 */
export function unbrokenOf(
  current: readonly StoredSibling[],
  earlier: readonly StoredSibling[],
  known: readonly StoredSibling[],
): readonly StoredSibling[] {
  if (!current.every((version) => isExplained(version, known))) return [];
  const gap = earlier.findIndex((version) => !isExplained(version, known));
  return gap === -1 ? earlier : earlier.slice(0, gap + 1);
}

/** Whether the latest writes that the version's writer had seen are all among the known ones, or seen by these. */
export function isExplained({ seen }: Pick<StoredSibling, 'seen'>, known: readonly StoredSibling[]): boolean {
  const before = known.filter(({ dot }) => covers(seen, dot));
  return [...seen.upper].every(([actor, counter]) =>
    before.some(
      (version) =>
        (version.dot.actor === actor && version.dot.counter >= counter) ||
        (version.seen.upper.get(actor) ?? 0) >= counter,
    ),
  );
}
