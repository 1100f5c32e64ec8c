/**
 * Decides which earlier versions of a key a store retains: the configured number of newest versions, and a few older
 * landmarks. Versions replaced too long ago expire. The merge base of an open conflict is always retained.
 *
 *     replaced   v1 ── v2 ── v3 ── v4        siblings s1, s2, which both have seen v1 and v2
 *                       ▲
 *                       their latest common ancestor: retained regardless of count and age
 *
 * Landmarks are the older versions that stayed current longest relative to their age. They support point-in-time
 * restore, and provide a merge base for two devices that saved often while disconnected.
 *
 *     replaced at   ││││                      ││ │││    │ │││││││ now
 *     retained      L   └──── long-lived ─────L         L   nnnnn          L landmark, n one of the newest
 *
 * A store records only when each version was replaced. A version's gap, the time since the previous retained version
 * was replaced, is therefore an upper bound on how long it was current. When there are too many landmarks, the one with
 * the lowest ratio r = gap / (age + 1 minute) is dropped. Gaps do not overlap, so ages grow by a factor of at least 1 +
 * r from one landmark to the next, and (1 + r)^13 ≤ 1 + the oldest age in minutes. For 30 days that gives r < 1.28: a
 * replaced version is retained for at least three quarters of the time it was current, less a minute.
 *
 * Versions are ordered by when this device saw them replaced. That order respects causality, because a version is
 * replaced before its successor is, and it does not depend on any clock.
 *
 * If a key has held several records, the rules also apply to each stay (`product/stays.ts`), within a shared budget.
 */
import type { Dot } from '../types.ts';
import type { CausalContext } from './causal-context.ts';
import { covers } from './causal-context.ts';
import { sameDot } from './dot.ts';

/** Metadata stored with each earlier version. */
export interface VersionMark {
  readonly dot: Dot;
  /** Local wall time in ms at which the version was replaced on this device. `keptAtOf` defines its fraction. */
  readonly keptAt: number;
}

export interface VersionFacts {
  readonly stay: string;
  /** The size of the stored version. */
  readonly bytes: number;
}

export interface Retention {
  /** Number of newest versions to keep, in addition to landmarks. With 0, only the merge base is kept. */
  readonly versions: number;
  /** Versions replaced before this local wall time (ms) are dropped. */
  readonly keptSince: number;
  /** The context of each sibling's writer; empty when there is no conflict. */
  readonly siblings: readonly CausalContext[];
  /** Local wall times (ms) at which this device lost contact with peers, newest first. */
  readonly parted: readonly number[];
  /** Covers the versions that were emptied from the Trash. Only a merge base is kept among them. */
  readonly forgotten?: CausalContext | undefined;
  /** The key may have held several records, and each keeps its own versions. */
  readonly byStay?: boolean;
}

/** A version with a shorter gap cannot be a landmark. */
const GAP_MIN_MS = 60_000;

/** Includes the oldest version. */
export const LANDMARKS_MAX = 13;
/**
 * Most versions kept for disconnections, newest first. Disconnections with no write between them share their versions.
 */
const DISCONNECTION_VERSIONS_MAX = 16;
/** Most versions that a key retains in addition to its newest ones, apart from those for its stays. */
export const EXTRAS_MAX = LANDMARKS_MAX + DISCONNECTION_VERSIONS_MAX + 1;
/**
 * Most further versions for all stays of a key. A request for versions lists those of three replicas, of up to 330
 * each, and must stay within `VERSIONS_IN_REPLY`.
 */
export const STAY_VERSIONS_MAX = 200;
/** Their total size. With the default ten of the largest values and the oldest, they fit into `HISTORY_REPLY_BYTES`. */
export const STAY_BYTES_MAX = 4 * 1024 * 1024;

/** A version to add to a key's history. */
interface NewVersion {
  readonly dot: Dot;
  readonly keptAt?: number;
  /**
   * The writer's context, if the version was already replaced when it arrived. Absent in last-writer-wins buckets,
   * where the context does not determine the order.
   */
  readonly seen?: CausalContext;
}

/**
 * Inserts new versions into a history, which is ordered oldest first. Dots already present are left unchanged.
 * @param added `keptAt` is when another device saw the version replaced; it defaults to `nowMs`.
 * @param nowMs Local wall time.
 */
export function withAdded<Mark extends VersionMark, Added extends NewVersion>(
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

/**
 * The insertion index, normally the end. A late arrival goes right after the versions its writer had seen, and thus
 * before its successors. Its time is unreliable, because devices that were offline see replacements late.
 */
function placeOf({ seen, keptAt }: NewVersion, marks: readonly VersionMark[]): number {
  if (seen !== undefined) return marks.findLastIndex(({ dot }) => covers(seen, dot)) + 1;
  return keptAt === undefined ? marks.length : marks.findLastIndex((mark) => mark.keptAt <= keptAt) + 1;
}

/**
 * @param marks Oldest first.
 * @param nowMs Local wall time, from which ages are measured.
 * @param factsOf Reads a version. It is called only with `byStay`, and only if a version would be dropped.
 * @returns The retained marks, in the same order.
 */
export function retained<Mark extends VersionMark>(
  marks: readonly Mark[],
  retention: Retention,
  nowMs: number,
  factsOf: (mark: Mark) => VersionFacts | undefined = () => undefined,
): readonly Mark[] {
  const usual = retainedTogether(marks, retention, nowMs);
  if (retention.byStay !== true || usual.length === marks.length) return usual;
  const stays = new Map<string, (VersionMark & VersionFacts & { readonly mark: Mark })[]>();
  for (const mark of marks) {
    const facts = factsOf(mark);
    if (facts !== undefined) stays.set(facts.stay, [...(stays.get(facts.stay) ?? []), { ...mark, ...facts, mark }]);
  }
  // The budget goes to the last version of each stay first, then to the one before it. Later stays win a tie.
  const ranked = [...stays.values()].toReversed().flatMap((stay) =>
    retainedTogether(stay, { ...retention, siblings: [] }, nowMs)
      .toReversed()
      .map(({ mark, bytes }, rank) => ({ mark, bytes, rank })),
  );
  const kept = new Set(usual);
  let bytesLeft = STAY_BYTES_MAX;
  for (const { mark, bytes } of ranked.toSorted((a, b) => a.rank - b.rank)) {
    if (kept.has(mark) || bytes > bytesLeft || kept.size === usual.length + STAY_VERSIONS_MAX) continue;
    kept.add(mark);
    bytesLeft -= bytes;
  }
  return marks.filter((mark) => kept.has(mark));
}

function retainedTogether<Mark extends VersionMark>(
  marks: readonly Mark[],
  retention: Retention,
  nowMs: number,
): readonly Mark[] {
  const { versions, keptSince, siblings, parted, forgotten } = retention;
  const base =
    siblings.length === 0 ? undefined : marks.findLast(({ dot }) => siblings.every((seen) => covers(seen, dot)));
  if (versions === 0) return base === undefined ? [] : [base];
  const known = forgotten === undefined ? marks : marks.filter(({ dot }) => !covers(forgotten, dot));
  const required = new Set([...known.slice(-versions), ...atDisconnections(known, parted)]);
  const unexpired = known.filter(({ keptAt }) => keptAt >= keptSince);
  const kept = thinned(unexpired, (mark) => mark === base || required.has(mark), nowMs);
  return marks.filter((mark) => mark === base || kept.has(mark));
}

/**
 * Selects the required marks plus the landmarks. The first mark always stays: a restore needs it to determine when the
 * key was created.
 */
function thinned<Mark extends VersionMark>(
  marks: readonly Mark[],
  isRequired: (mark: Mark) => boolean,
  nowMs: number,
): ReadonlySet<Mark> {
  const [first] = marks;
  const isOptional = (mark: Mark): boolean => mark !== first && !isRequired(mark);
  const kept: Mark[] = [];
  // Sort first: a version that arrived late, or a clock that was set back, puts the times out of order.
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

/**
 * Selects the version that was current at each disconnection from a peer. Also selects its successor, which the peer
 * may have received even if no acknowledgement arrived.
 */
function atDisconnections<Mark extends VersionMark>(
  marks: readonly Mark[],
  parted: readonly number[],
): ReadonlySet<Mark> {
  const common = new Set<Mark>();
  let at = marks.length;
  for (const atMs of parted) {
    if (common.size >= DISCONNECTION_VERSIONS_MAX) break;
    const before = at;
    while ((marks[at - 1]?.keptAt ?? Number.NEGATIVE_INFINITY) >= atMs) at -= 1;
    for (const mark of at < before ? marks.slice(at, at + 2) : [])
      if (common.size < DISCONNECTION_VERSIONS_MAX) common.add(mark);
  }
  return common;
}
