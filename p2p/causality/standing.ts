/**
 * Until when an earlier version was the current one. Many are dropped between those that are kept, so the next one in the
 * list need not be the next one that there was:
 *
 *     written      v1 ─────────────── v2 v3 v4 … v50         v2 to v49 are dropped
 *     stood until                     │                      this device saw v1 replaced then, before it had v50
 *
 * Nothing is known between then and the next version. A program that writes without reading replaces versions that it has
 * not seen, so what its write has seen says nothing of those.
 */
import { covers } from './causal-context.ts';
import { SKEW_MAX_MS } from './hybrid-clock.ts';
import type { StoredSibling } from './sibling.ts';
import { isExplained } from './unbroken.ts';

/** A write reaches every device that is there within this time. Where clocks differ by more, the end is unknown. */
const ARRIVES_MS = 2_000;

/**
 * @param later What follows the version among those that are kept, and what is current: newest first.
 * @param replacedAt When this device saw the version replaced, wall ms, if it did.
 * @returns wall ms; `undefined` = nobody knows.
 */
export function stoodUntil(
  { dot }: StoredSibling,
  later: readonly StoredSibling[],
  known: readonly StoredSibling[],
  replacedAt: number | undefined,
): number | undefined {
  const successor = later.findLast(({ seen }) => covers(seen, dot));
  const isBetween =
    successor !== undefined && replacedAt !== undefined && replacedAt < successor.writtenAt - SKEW_MAX_MS;
  if (successor !== undefined && !isBetween && isExplained(successor, known)) return successor.writtenAt;
  const next = successor ?? later.at(-1);
  // A device that was away saw both at once, and what was between them not at all.
  return next !== undefined && replacedAt !== undefined && next.writtenAt > replacedAt - ARRIVES_MS
    ? replacedAt
    : undefined;
}
