/** Determines whether a disk's content also exists on other disks, so that no fault destroys the last copy. */
import { covers } from '../../../p2p/causality/causal-context.ts';
import { MEMBER_ROW } from '../../../p2p/membership/local-member.ts';
import { decodeRecord } from '../../../p2p/membership/member-record.ts';
import type { KeyRef, MemberStatus } from '../../../p2p/types.ts';
import { decoded } from '../checkers/decoded.ts';
import type { SimMember } from './member.ts';
import type { Simulator } from './simulator.ts';
import { versionName } from '../checkers/version-name.ts';

const GONE: readonly MemberStatus[] = ['left', 'removed'];

/**
 * True if everything on the member's disk would survive its loss. A connected fallback does not count: it may be about
 * to drop its copy because the owner confirmed it, and would notice the disconnection too late.
 */
export function isHeldElsewhere(sim: Simulator, member: SimMember): boolean {
  if (member.kept.length > 0) return false;
  return [...member.disk.objects].every(([keyId, { ref }]) => {
    const keeping = [...sim.members.values()].filter(
      (other) => staysOwner(sim, other, ref) || !isConnected(other, member),
    );
    return isCopied(sim, member, keyId, keeping);
  });
}

/**
 * True if another owner has the key. A fallback's copy does not count, because it is dropped once the owner's tree
 * matches.
 */
export function isOwnedElsewhere(
  sim: Simulator,
  member: SimMember,
  keyId: string,
  among: readonly SimMember[] = [...sim.members.values()],
): boolean {
  const ref = member.disk.objects.get(keyId)?.ref;
  if (ref === undefined) return false;
  return isCopied(
    sim,
    member,
    keyId,
    among.filter((other) => staysOwner(sim, other, ref)),
  );
}

/** Like `isOwnedElsewhere`, but ignores copies that a demoted device would keep and not hand over. */
export function isRepairable(sim: Simulator, member: SimMember, keyId: string): boolean {
  const mayKeep = ({ name, disk }: SimMember): boolean => {
    const [isForced, bytes] = [sim.toDemote.get(name), disk.objects.get(keyId)?.bytes];
    if (isForced === undefined || bytes === undefined || disk.damaged.has(keyId)) return false;
    return isForced || decoded(bytes).siblings.some(({ writtenBy }) => writtenBy === name);
  };
  const sources = [...sim.members.values()].filter((other) => !mayKeep(other));
  return isOwnedElsewhere(sim, member, keyId, sources);
}

/**
 * Returns the `versionName` of each version that only this member's disk has. A fallback may replace a version without
 * ever storing it.
 */
export function versionsOnlyOn(sim: Simulator, member: SimMember): readonly string[] {
  const others = new Set(
    [...sim.members.values()].filter((other) => other !== member && !sim.isReader(other.name)).flatMap(versionsOn),
  );
  return versionsOn(member).filter((name) => !others.has(name));
}

/** True if the disk records that `name` has left or was removed. */
export function saysGone({ disk }: SimMember, name: string): boolean {
  return disk.meta(`${MEMBER_ROW}${name}`).some(({ bytes }) => GONE.includes(decodeRecord(bytes).status));
}

function versionsOn({ disk }: SimMember): readonly string[] {
  const current = disk
    .copies()
    .flatMap(({ ref, bytes }) => decoded(bytes).siblings.map(({ dot }) => versionName(ref.id, dot)));
  const earlier = [...disk.objects.keys()].flatMap((keyId) =>
    disk.versionsOf(keyId).map(({ dot }) => versionName(keyId, dot)),
  );
  return [...current, ...earlier];
}

/** True if the member's copy of the key holds a write that tombstone collection has removed from the team. */
export function isForgotten(sim: Simulator, member: SimMember, keyId: string): boolean {
  const bytes = member.disk.objects.get(keyId)?.bytes;
  return bytes !== undefined && decoded(bytes).siblings.some(({ dot }) => sim.isForgotten(keyId, dot));
}

/**
 * True if the member's copy of the key is also undamaged on a disk in `among`, or was removed by tombstone collection.
 * Ignores readers, and members that have left or may have to archive their store.
 */
function isCopied(sim: Simulator, member: SimMember, keyId: string, among: readonly SimMember[]): boolean {
  const others = among.filter(
    (other) =>
      other !== member && !sim.isReader(other.name) && !sim.mayFallBehind(other) && !saysGone(other, other.name),
  );
  const stored = member.disk.objects.get(keyId);
  if (member.disk.damaged.has(keyId) || stored === undefined) return true;
  const copies = others
    .filter(({ disk }) => !disk.damaged.has(keyId))
    .flatMap(({ disk }) => disk.objects.get(keyId)?.bytes ?? [])
    .map(decoded);
  return decoded(stored.bytes).siblings.every(
    ({ dot }) => sim.isForgotten(keyId, dot) || copies.some(({ context }) => covers(context, dot)),
  );
}

/** True if the member is an owner in the pending ring of every running member. Other owners will hand the key off. */
function staysOwner(sim: Simulator, { name }: SimMember, { bucket, partition }: KeyRef): boolean {
  const teams = sim.running().flatMap(({ node }) => node?.core.team ?? []);
  return (
    teams.length > 0 &&
    teams.every(({ buckets, pendingPlacement }) =>
      pendingPlacement.isPrimary(name, partition, buckets.settings(bucket).n),
    )
  );
}

function isConnected(a: SimMember, b: SimMember): boolean {
  return a.node?.core.team.detector.isConnected(b.name) ?? false;
}
