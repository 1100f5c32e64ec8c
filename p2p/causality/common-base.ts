/**
 * The version that concurrent siblings have in common: what a three-way merge starts from. Each
 * sibling carries what its writer had seen, so an ancestor is known even where the versions
 * between were never kept. Of several the causally latest counts, whatever clocks say; only among
 * concurrent ones the later time decides.
 *
 *     v1 ── v2 ──┬── s1 (seen v1, v2)              both have seen v1 and v2;
 *                └── v3 ── s2 (seen v1, v2, v3)    the newest of them is the base: v2
 */
import type { Dot } from '../types.ts';
import type { CausalContext } from './causal-context.ts';
import { covers, difference, EMPTY_CONTEXT, seenTwice, unionOf, upperEntries, withWrite } from './causal-context.ts';
import { onePerWrite } from './replaced-writes.ts';
import type { StoredSibling } from './sibling.ts';

/** @param versions Retained earlier versions. `undefined` when none is an ancestor of all. */
export function commonBase(
  siblings: readonly StoredSibling[],
  versions: readonly StoredSibling[],
): StoredSibling | undefined {
  return latestCommon(
    siblings.map(({ seen }) => seen),
    versions,
  );
}

/** The same for siblings of which only what they had seen is known. */
export function latestCommon(
  contexts: readonly CausalContext[],
  versions: readonly StoredSibling[],
): StoredSibling | undefined {
  return latestOf(allLatestCommon(contexts, versions));
}

/** Those that no other common version has seen, with all attempts of each write. */
export function allLatestCommon(
  contexts: readonly CausalContext[],
  versions: readonly StoredSibling[],
): readonly StoredSibling[] {
  const common = versions.filter(({ dot }) => contexts.every((seen) => covers(seen, dot)));
  return common.filter(({ dot }) => !common.some((other) => covers(other.seen, dot)));
}

function latestOf(versions: readonly StoredSibling[]): StoredSibling | undefined {
  return versions.reduce<StoredSibling | undefined>(
    (best, next) => (best === undefined || next.writtenAt > best.writtenAt ? next : best),
    undefined,
  );
}

/** What siblings come from. */
export interface Base {
  readonly version: StoredSibling;
  /** They, or some of them, have more in common, which this version has not: compared with it, an edit that went back to it looks like none. */
  readonly isOld: boolean;
  /** How to merge them all the same, where only some have more in common and each such version is known. */
  readonly rounds?: readonly BasedRound[];
}

/** What is merged at once, and the version that it comes from. */
export interface BasedRound {
  readonly of: readonly Dot[];
  readonly base: StoredSibling;
}

export function baseOf(contexts: readonly CausalContext[], versions: readonly StoredSibling[]): Base | undefined {
  const latest = allLatestCommon(contexts, versions);
  const version = latestOf(latest);
  // Members that merge at once make several versions of one write, and whoever reads one has seen them all.
  return version && { version, isOld: onePerWrite(latest).length > 1 || !areLatestPossible(latest, contexts) };
}

/** What is merged at once. In later rounds, what came of it stands in the place of the first. */
export type Round = readonly Pick<StoredSibling, 'dot' | 'writeId' | 'seen'>[];

/**
 * Some siblings may have a later version in common than all have. Compared with the one of all, an edit that one of
 * them took back looks like none, and the others would bring it back. So those that have most in common are merged first:
 *
 *     v1 ──┬── v2 ──┬── s1          1. s1 and s2, which come from v2
 *          │        └── s2          2. what came of them and s3, which come from v1
 *          └── s3
 */
export function roundsOf(siblings: Round): readonly Round[] {
  const rounds: Round[] = [];
  let open = siblings;
  while (open.length > 1) {
    const round = closestOf(open);
    const merged = round
      .slice(0, 1)
      .map(({ dot }) => ({ dot, writeId: '', seen: unionOf(round.map(({ seen }) => seen)) }));
    open = open.flatMap((one) => (one === round[0] ? merged : round.includes(one) ? [] : [one]));
    rounds.push(round);
  }
  return rounds;
}

/** Siblings of which no two have more in common than all of these: all, if that holds for them. */
export function closestOf(siblings: Round): Round {
  const contexts = siblings.map(({ seen }) => seen);
  const [more] = upperEntries(difference(seenTwice(contexts), commonTo(contexts)));
  if (more === undefined) return siblings;
  const [actor, counter] = more;
  return closestOf(siblings.filter(({ seen }) => covers(seen, { actor, counter })));
}

function commonTo([first = EMPTY_CONTEXT, ...others]: readonly CausalContext[]): CausalContext {
  return others.reduce((all, one) => difference(all, difference(all, one)), first);
}

/** All that two of the siblings have seen, the writers of this write had seen: nothing later can be common. */
function areLatestPossible(attempts: readonly StoredSibling[], contexts: readonly CausalContext[]): boolean {
  const common = seenTwice(contexts);
  const known = unionOf(attempts.map(({ seen, dot }) => withWrite(seen, dot)));
  return difference(common, known).upper.size === 0;
}
