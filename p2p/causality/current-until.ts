/**
 * Determines until when an earlier version was current. Retention drops many versions, so the next retained version
 * need not be the direct successor:
 *
 *     written        v1 ─────────────── v2 v3 v4 … v50       v2 to v49 are dropped
 *     current until                     │                    when this device saw v1 replaced
 *
 * The state between that time and the next retained version is unknown. A blind write replaces versions that it has not
 * seen, so its context gives no information about them.
 *
 * A replacement may reach a device long after it was written, and a deletion leaves no version that tells when. The
 * history therefore stores that delay in the fraction of the version's `keptAt`. Every release stores and transfers
 * this number unchanged, and retention still counts from the arrival.
 */
import { covers } from './causal-context.ts';
import { SKEW_MAX_MS } from './hybrid-clock.ts';
import type { StoredSibling } from './sibling.ts';
import { hasKnownParents } from './gapless-history.ts';

/** A write reaches every online device within this time. If clocks differ by more, the end time is unknown. */
const PROPAGATION_MS = 2_000;
/** A float64 holds this many fractions of each millisecond until the year 2109. */
const DELAY_STEPS = 2_048;
/** Each step is a delay 1.4% longer than the one before. The last one, of over a century, means "unknown". */
const DELAY_RATIO = 1.0143;

/**
 * The `keptAt` of versions that this device sees replaced at the wall time `nowMs`.
 * @param replaced Includes deletions.
 * @param current The siblings that remain.
 */
export function keptAtOf(nowMs: number, replaced: readonly StoredSibling[], current: readonly StoredSibling[]): number {
  let step = 0;
  for (const successor of current) {
    const delayMs = nowMs - successor.writtenAt;
    if (delayMs <= PROPAGATION_MS || !replaced.some(({ dot }) => covers(successor.seen, dot))) continue;
    // A write that this device has missed may have replaced the versions at any earlier time.
    const isDirect = hasKnownParents(successor, replaced);
    step = Math.max(step, isDirect ? Math.ceil(Math.log(delayMs) / Math.log(DELAY_RATIO)) : Infinity);
  }
  return Math.ceil(nowMs) + Math.min(step, DELAY_STEPS - 1) / DELAY_STEPS;
}

/**
 * @param later The retained and current versions that follow this one, newest first.
 * @param replacedAt The version's `keptAt`, if this device has it.
 * @returns Wall time in ms, or `undefined` if unknown.
 */
export function currentUntil(
  { dot, writtenAt }: StoredSibling,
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
  if (next === undefined || replacedAt === undefined || next.writtenAt <= replacedAt - PROPAGATION_MS) return undefined;
  const step = Math.round((replacedAt % 1) * DELAY_STEPS);
  if (step === 0) return replacedAt;
  const until = Math.floor(replacedAt) - Math.ceil(DELAY_RATIO ** step);
  return until > writtenAt ? until : undefined;
}
