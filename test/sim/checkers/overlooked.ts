/**
 * I1 for each read: a write held by a write quorum of owners is visible unless it was replaced. A read that reached too
 * few owners is refused or marked as possibly stale.
 */
import { covers } from '../../../p2p/causality/causal-context.ts';
import type { Command, Outcome } from '../../../p2p/kernel/commands.ts';
import { quorumSize } from '../../../p2p/quorum/quorum-size.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { decoded } from './decoded.ts';
import type { History, WriteRecord } from './history.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';
import { demand } from './violation.ts';
import { isRingMoving } from './copies.ts';
import { isForOne } from './denied.ts';

type Get = Extract<Command, { readonly kind: 'get' }>;

/**
 * Starts watching a listing of the bucket on `member`, from the first page to the last.
 * @returns A callback that takes the keys listed with a value and the partitions reported as missing.
 */
export function watchListed(
  sim: Simulator,
  history: History,
  member: SimMember,
  bucket: string,
): (listed: ReadonlySet<string>, missing: ReadonlySet<number>) => void {
  const { boots } = member;
  const isJudged = (): boolean =>
    history.knowsAll &&
    !sim.hadClones &&
    history.settings.get(bucket)?.length === 1 &&
    !isRingMoving(sim) &&
    member.boots === boots;
  const refs = isJudged() ? [...history.keys.values()].filter((ref) => ref.bucket === bucket) : [];
  const keptNow = (ref: KeyRef): Kept => keptWrites(sim, history, member, ref, true);
  const before = refs.map((ref) => [ref, keptNow(ref)] as const);
  return (listed, missing) => {
    if (!isJudged()) return;
    for (const [ref, kept] of before) {
      if (
        listed.has(ref.key) ||
        missing.has(ref.partition) ||
        kept.owners.size === 0 ||
        isForOne(member, ref, undefined)
      )
        continue;
      const seen = history.seenByWrites(ref);
      const overlooked = keptThroughout(kept, keptNow(ref)).find(
        (write) => !seen.has(write.id) && !history.isReplaceable(write),
      );
      demand(
        overlooked === undefined,
        'I1',
        () =>
          `${member.name} lists ${bucket} without ${ref.key}, which has ${overlooked?.id}, and does not mark the list as incomplete`,
      );
    }
  };
}

/** Starts watching a read on `member`, and returns a callback that checks the outcome. */
export function watchOverlooked(
  sim: Simulator,
  history: History,
  member: SimMember,
  { bucket, key, r }: Get,
): (outcome: Outcome | undefined) => void {
  const ref = keyRef(bucket, key, sim.options.partitions);
  const isJudged = (): boolean =>
    history.knowsAll && !sim.hadClones && history.settings.get(bucket)?.length === 1 && !isRingMoving(sim);
  const before = isJudged() ? keptWrites(sim, history, member, ref) : undefined;
  if (before === undefined || before.owners.size === 0) return () => undefined;
  return (outcome) => {
    if (outcome?.kind !== 'read' || outcome.isMaybeStale || !isJudged() || isForOne(member, ref, r)) return;
    const shown = new Set(outcome.siblings.map(({ dot }) => history.writeOf(ref, dot).id));
    const seen = history.seenByWrites(ref);
    const overlooked = keptThroughout(before, keptWrites(sim, history, member, ref)).find(
      (write) => !shown.has(write.id) && !seen.has(write.id) && !history.isReplaceable(write),
    );
    demand(
      overlooked === undefined,
      'I1',
      () => `${member.name} reads ${key} without ${overlooked?.id}, and does not mark the result as possibly stale`,
    );
  };
}

/** Writes with a value, and the owners that have each on disk, whether running or not. */
interface Kept {
  readonly owners: ReadonlyMap<WriteRecord, readonly string[]>;
  /** A read must show a write that this many owners hold. */
  readonly needed: number;
}

/** Returns the writes that at least `needed` owners held both before and after the request. */
function keptThroughout(before: Kept, after: Kept): readonly WriteRecord[] {
  return [...before.owners]
    .filter(
      ([write, owners]) => owners.filter((owner) => after.owners.get(write)?.includes(owner)).length >= before.needed,
    )
    .map(([write]) => write);
}

/** @param forAnyRead Also require enough owners that every possible read quorum includes one. */
function keptWrites(sim: Simulator, history: History, member: SimMember, ref: KeyRef, forAnyRead = false): Kept {
  const team = member.node?.core.team;
  if (team === undefined) return { owners: new Map(), needed: 1 };
  const { primaries } = team.preferenceList(ref);
  const { r, w } = team.buckets.settings(ref.bucket);
  const needed = Math.max(
    quorumSize(w, primaries.length),
    forAnyRead ? primaries.length - quorumSize(r, primaries.length) + 1 : 0,
  );
  const contexts = primaries.flatMap((owner) => {
    const { disk } = sim.member(owner);
    const bytes = disk.damaged.has(ref.id) ? undefined : disk.objects.get(ref.id)?.bytes;
    // Name each owner with its loss count, so that a disk that lost a write and regained it counts as a different
    // owner.
    return bytes === undefined ? [] : [{ owner: `${owner} ${disk.lossesOf(ref.id)}`, context: decoded(bytes).context }];
  });
  const writes = contexts.length < needed ? [] : history.writesOf(ref).filter(({ value }) => value !== undefined);
  const ownersOf = ({ dots }: WriteRecord): readonly string[] =>
    contexts
      .filter(({ context }) => [...dots.values()].some(({ dot }) => covers(context, dot)))
      .map(({ owner }) => owner);
  return {
    owners: new Map(
      writes.map((write) => [write, ownersOf(write)] as const).filter(([, owners]) => owners.length >= needed),
    ),
    needed,
  };
}
