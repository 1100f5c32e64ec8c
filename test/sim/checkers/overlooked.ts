/**
 * I1 of each read: what so many owners keep as acknowledge a write is shown, unless somebody has replaced it. A read
 * that met too few of them is refused, or marked as maybe stale.
 */
import { covers } from '../../../p2p/causality/causal-context.ts';
import type { Command, Outcome } from '../../../p2p/kernel/commands.ts';
import { quorumSize } from '../../../p2p/quorum/quorum-size.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { decoded } from '../decoded.ts';
import type { History, WriteRecord } from '../history.ts';
import type { SimMember } from '../member.ts';
import type { Simulator } from '../simulator.ts';
import { demand } from '../violation.ts';
import { isRingMoving } from './copies.ts';
import { isForOne } from './denied.ts';

type Get = Extract<Command, { readonly kind: 'get' }>;

/**
 * Judges a list of the bucket, from its first page to its last, that `member` is asked for now.
 * @returns Given the keys that were listed with a value, and the partitions that were named as missing.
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
          `${member.name} lists ${bucket} without ${ref.key}, which has ${overlooked?.id}, and names nothing as missing`,
      );
    }
  };
}

/** Judges the answer to a read that `member` is asked for now. */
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
      () => `${member.name} reads ${key} without ${overlooked?.id}, and does not say that it may be old`,
    );
  };
}

/** Values, with the owners that have them on their disks, running or not. */
interface Kept {
  readonly owners: ReadonlyMap<WriteRecord, readonly string[]>;
  /** With so many owners a read has to show it. */
  readonly needed: number;
}

/** By enough owners before and after, and these the same. */
function keptThroughout(before: Kept, after: Kept): readonly WriteRecord[] {
  return [...before.owners]
    .filter(
      ([write, owners]) => owners.filter((owner) => after.owners.get(write)?.includes(owner)).length >= before.needed,
    )
    .map(([write]) => write);
}

/** @param forAnyRead Enough is also so many that whichever owners are read, one of them has it. */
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
    // A disk that lost a block has forgotten some, and may have got them back since.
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
