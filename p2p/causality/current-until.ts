/**
 * Determines until when an earlier version was current. Retention drops many versions, so the next retained version
 * need not be the direct successor:
 *
 *     written        v1 ─────────────── v2 v3 v4 … v50       v2 to v49 are dropped
 *     current until                     │                    when this device saw v1 replaced
 *
 * The state between that time and the next retained version is unknown. A blind write replaces versions that it has not
 * seen, so its context gives no information about them.
 */
import { covers } from './causal-context.ts';
import { SKEW_MAX_MS } from './hybrid-clock.ts';
import type { StoredSibling } from './sibling.ts';
import { hasKnownParents } from './gapless-history.ts';

/** A write reaches every online device within this time. If clocks differ by more, the end time is unknown. */
const PROPAGATION_MS = 2_000;

/**
 * @param later The retained and current versions that follow this one, newest first.
 * @param replacedAt Wall time (ms) at which this device saw the version replaced, if it did.
 * @returns Wall time in ms, or `undefined` if unknown.
 */
export function currentUntil(
  { dot }: StoredSibling,
  later: readonly StoredSibling[],
  known: readonly StoredSibling[],
  replacedAt: number | undefined,
): number | undefined {
  const successor = later.findLast(({ seen }) => covers(seen, dot));
  const isBetween =
    successor !== undefined && replacedAt !== undefined && replacedAt < successor.writtenAt - SKEW_MAX_MS;
  if (successor !== undefined && !isBetween && hasKnownParents(successor, known)) return successor.writtenAt;
  const next = successor ?? later.at(-1);
  // Trust `replacedAt` only if the next version arrived promptly. A device that was offline received both versions
  // together and missed any in between.
  return next !== undefined && replacedAt !== undefined && next.writtenAt > replacedAt - PROPAGATION_MS
    ? replacedAt
    : undefined;
}
