/**
 * Finds the earlier versions that form a gapless chain up to the current ones. A device that was offline lacks the
 * versions that were replaced meanwhile, and a point-in-time lookup must not mistake an older version for a missing
 * one.
 *
 *     current (seen a5, b2) ── a5 (seen b2) ── b2 (seen a4) ──?── a1      b2 has seen a4, which is missing
 *     └────────────────── gapless chain ──────────────────┘
 */
import { covers, EMPTY_CONTEXT } from './causal-context.ts';
import { withoutMarks } from './marks.ts';
import { changedEntries } from './shared-vector.ts';
import type { StoredSibling } from './sibling.ts';

/**
 * @param earlier Newest first.
 * @param known All available versions, including those not in `earlier`.
 * @returns A prefix of `earlier`.
 */
export function gaplessPrefix(
  current: readonly StoredSibling[],
  earlier: readonly StoredSibling[],
  known: readonly StoredSibling[],
): readonly StoredSibling[] {
  if (!current.every((version) => hasKnownParents(version, known))) return [];
  const gap = earlier.findIndex((version) => !hasKnownParents(version, known));
  return gap === -1 ? earlier : earlier.slice(0, gap + 1);
}

/** Whether the latest writes in the version's context are all in `known`, or covered by a known ancestor. */
export function hasKnownParents(
  { seen }: Pick<StoredSibling, 'seen'>,
  known: readonly Pick<StoredSibling, 'dot' | 'seen'>[],
): boolean {
  const before = known.filter(({ dot }) => covers(seen, dot));
  const unshared = changedEntries(withoutMarks(before[0]?.seen ?? EMPTY_CONTEXT).upper, withoutMarks(seen).upper);
  return [...unshared].every(([actor, counter]) =>
    before.some(
      (version) =>
        (version.dot.actor === actor && version.dot.counter >= counter) ||
        (version.seen.upper.get(actor) ?? 0) >= counter,
    ),
  );
}
