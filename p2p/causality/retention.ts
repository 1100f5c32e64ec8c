/**
 * Which earlier versions of a key a store keeps: the newest, so many as are asked for; of what is
 * older a few landmarks; none that was replaced too long ago; and always the base of a conflict as
 * long as it is open.
 *
 *     replaced   v1 ── v2 ── v3 ── v4        siblings s1, s2, which both have seen v1 and v2
 *                       ▲
 *                       the latest that all siblings come from: kept whatever count and age say
 *
 * Landmarks are the older versions that stood longest for their age. They serve a restore to a time, and as a common
 * version of two devices that saved often while they were apart.
 *
 *     replaced at   ││││                      ││ │││    │ │││││││ now
 *     kept          L   └──── stood long ─────L         L   nnnnn          L landmark, n one of the newest
 *
 * A store records only when each version was replaced. The time since the previous kept version was replaced, its gap, is
 * therefore an upper bound of how long a version stood. Of too many landmarks, the one with the lowest ratio
 * r = gap / (age + 1 minute) is dropped. Gaps do not overlap, so ages grow by a factor of at least 1 + r from one landmark to
 * the next, and (1 + r)^13 ≤ 1 + the oldest age in minutes. For 30 days that gives r < 1.28: a replaced version stays for at
 * least three quarters of the time that it stood, less a minute.
 *
 * Versions stand in the order in which this device saw them replaced. That order agrees with
 * causality, because a version is replaced before its successor is, and it needs nobody's clock.
 */
import type { Dot } from '../types.ts';
import type { CausalContext } from './causal-context.ts';
import { covers } from './causal-context.ts';
import { sameDot } from './dot.ts';

/** The facts that a store keeps of an earlier version beside its bytes. */
export interface VersionMark {
  readonly dot: Dot;
  /** Wall ms of this device when the version was replaced here. */
  readonly keptAt: number;
}

export interface Retention {
  /** Newest versions to keep, beside landmarks; 0 = none but the base. */
  readonly versions: number;
  /** Wall ms of this device: what was replaced before is dropped. */
  readonly keptSince: number;
  /** The context of each sibling's writer; empty when there is no conflict. */
  readonly siblings: readonly CausalContext[];
  /** Wall ms of this device at which it parted from others, the latest first. */
  readonly parted: readonly number[];
}

/** A version with a shorter gap is no landmark. */
const GAP_MIN_MS = 60_000;

/** The oldest version is one of them. */
export const LANDMARKS_MAX = 13;
/** Of many partings the latest count; those without a write between them share their versions. */
const PARTED_MAX = 16;
/** No key keeps more versions besides its newest. */
export const EXTRAS_MAX = LANDMARKS_MAX + PARTED_MAX + 1;

/** A version that is new to a store. */
interface News {
  readonly dot: Dot;
  readonly keptAt?: number;
  /** What its writer had seen, if it was replaced before it came. Absent where the latest write wins: there it says nothing of what came before. */
  readonly seen?: CausalContext;
}

/**
 * What is new put among what is kept, oldest first. A dot that is kept already stays as it is.
 * @param added With the time at which another device saw it replaced; without one, it was replaced here and now.
 * @param nowMs Wall ms of this device.
 */
export function withAdded<Mark extends VersionMark, Added extends News>(
  marks: readonly Mark[],
  added: readonly Added[],
  nowMs: number,
): readonly (Mark | (Added & VersionMark))[] {
  return added
    .filter(({ dot }) => !marks.some((mark) => sameDot(mark.dot, dot)))
    .reduce<readonly (Mark | (Added & VersionMark))[]>(
      (placed, version) =>
        placed.toSpliced(placeOf(version, placed), 0, { ...version, keptAt: version.keptAt ?? nowMs }),
      marks,
    );
}

/** Last. One that came late stands right behind what its writer had seen, and so before all that replaced it: devices that were away saw others replaced later. */
function placeOf({ seen, keptAt }: News, marks: readonly VersionMark[]): number {
  if (seen !== undefined) return marks.findLastIndex(({ dot }) => covers(seen, dot)) + 1;
  return keptAt === undefined ? marks.length : marks.findLastIndex((mark) => mark.keptAt <= keptAt) + 1;
}

/**
 * @param marks Oldest first.
 * @param nowMs Wall ms of this device, from which ages are taken.
 * @returns Those that are kept, in the same order.
 */
export function retained<Mark extends VersionMark>(
  marks: readonly Mark[],
  retention: Retention,
  nowMs: number,
): readonly Mark[] {
  const { versions, keptSince, siblings, parted } = retention;
  const base =
    siblings.length === 0 ? undefined : marks.findLast(({ dot }) => siblings.every((seen) => covers(seen, dot)));
  if (versions === 0) return base === undefined ? [] : [base];
  const required = new Set([...marks.slice(-versions), ...partedAt(marks, parted)]);
  const unexpired = marks.filter(({ keptAt }) => keptAt >= keptSince);
  const kept = thinned(unexpired, (mark) => mark === base || required.has(mark), nowMs);
  return marks.filter((mark) => mark === base || kept.has(mark));
}

/** The required marks and the landmarks among the others. The first mark always stays: a restore needs it to tell when the key was created. */
function thinned<Mark extends VersionMark>(
  marks: readonly Mark[],
  isRequired: (mark: Mark) => boolean,
  nowMs: number,
): ReadonlySet<Mark> {
  const [first] = marks;
  const isOptional = (mark: Mark): boolean => mark !== first && !isRequired(mark);
  const kept: Mark[] = [];
  // A version that arrived late, or a clock that was set back, puts the times out of order.
  for (const mark of marks.toSorted((a, b) => a.keptAt - b.keptAt))
    if (!isOptional(mark) || gapMs(kept.at(-1), mark) >= GAP_MIN_MS) kept.push(mark);
  for (let landmarks = 1 + kept.filter(isOptional).length; landmarks > LANDMARKS_MAX; landmarks -= 1) {
    const ratios = kept.map((mark, index) =>
      isOptional(mark) ? gapMs(kept[index - 1], mark) / (Math.max(0, nowMs - mark.keptAt) + GAP_MIN_MS) : Infinity,
    );
    kept.splice(ratios.indexOf(Math.min(...ratios)), 1);
  }
  return new Set(kept);
}

function gapMs(previous: VersionMark | undefined, { keptAt }: VersionMark): number {
  return previous === undefined ? Infinity : keptAt - previous.keptAt;
}

/** What stood at each parting, and the next one: it may have arrived though its answer did not. */
function partedAt<Mark extends VersionMark>(marks: readonly Mark[], parted: readonly number[]): ReadonlySet<Mark> {
  const common = new Set<Mark>();
  let at = marks.length;
  for (const atMs of parted) {
    if (common.size >= PARTED_MAX) break;
    const before = at;
    while ((marks[at - 1]?.keptAt ?? Number.NEGATIVE_INFINITY) >= atMs) at -= 1;
    for (const mark of at < before ? marks.slice(at, at + 2) : []) if (common.size < PARTED_MAX) common.add(mark);
  }
  return common;
}
