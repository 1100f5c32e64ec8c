/**
 * Decides which requests use fallbacks, and which members may hold a sloppy write that a get has missed.
 *
 * Any W machines can acknowledge a sloppy write, so R + W > N says nothing about it. A get has seen every such write
 * only if fewer than W machines of the whole team have not replied:
 *
 *     owners   A   B   C │ D          C and D have acknowledged a write. A and B are a read quorum, and lack it.
 */
import { isInternalBucket } from '../buckets.ts';
import type { GetPolicy } from '../kernel/get-policies.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { BucketSettings, KeyRef, MemberId, QuorumSpec, WriteQuorumSpec } from '../types.ts';
import { isOneEnough, quorumSize } from './quorum-size.ts';

/** The default for a put without the option `sloppy`. `w=any` is offline work, and takes whichever copies it can get. */
export function isSloppyPut({ sloppy }: BucketSettings, w: WriteQuorumSpec): boolean {
  return sloppy || w === 'any';
}

/** The default for a get without the option `sloppy`. A get that is meant to work offline asks whoever has a copy. */
export function isSloppyGet({ sloppy }: BucketSettings, r: QuorumSpec, policy: GetPolicy): boolean {
  return sloppy || isOneEnough(r) || policy.acceptsMiss === true;
}

/**
 * Whether a get must expect writes that fallbacks have acknowledged. A fully replicated bucket has no fallbacks, and
 * the features that use Ringleaf's own buckets expect late writes.
 * @param sloppy The get's option, which the caller is taken to pass to its puts too.
 */
export function expectsSloppyWrites(team: TeamState, ref: KeyRef, sloppy: boolean | undefined): boolean {
  const settings = team.buckets.settings(ref.bucket);
  const isSloppy = sloppy ?? isSloppyPut(settings, settings.w);
  if (!isSloppy || settings.n === 'all' || isInternalBucket(ref.bucket)) return false;
  return writersOf(team).length > team.preferenceList(ref).primaries.length;
}

/** The members that have not replied, if they could have acknowledged a sloppy write on their own. */
export function sloppyHolders(
  team: TeamState,
  ref: KeyRef,
  hasReplied: (member: MemberId) => boolean,
): readonly MemberId[] {
  const silent = writersOf(team).filter((member) => !hasReplied(member));
  const needed = quorumSize(team.buckets.settings(ref.bucket).w, team.preferenceList(ref).primaries.length);
  return new Set(silent.map((member) => team.machineOf(member))).size >= needed ? silent : [];
}

/** Like `sloppyHolders`, for a list or a history, which ask only owners: online fallbacks hand off within seconds. */
export function offlineSloppyHolders(team: TeamState, ref: KeyRef): readonly MemberId[] {
  if (!expectsSloppyWrites(team, ref, undefined)) return [];
  return sloppyHolders(team, ref, (member) => team.liveness(member) === 'alive');
}

function writersOf(team: TeamState): readonly MemberId[] {
  return team.isCopyOnly ? team.peers() : [team.self, ...team.peers()];
}
