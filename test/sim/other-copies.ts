/** The part of a disk that is on others as well: a fault never takes the last copy of anything. */
import { covers } from '../../p2p/causality/causal-context.ts';
import { dotName } from '../../p2p/causality/dot.ts';
import { MEMBER_ROW } from '../../p2p/membership/local-member.ts';
import { decodeRecord } from '../../p2p/membership/member-record.ts';
import type { Dot, KeyRef, MemberStatus } from '../../p2p/types.ts';
import { decoded } from './decoded.ts';
import type { SimMember } from './member.ts';
import type { Simulator } from './simulator.ts';

const GONE: readonly MemberStatus[] = ['left', 'removed'];

/**
 * All that the disk knows is on disks that keep it when this one is lost. Who only stands in, and is connected to its
 * owner, may be about to let a copy go on that owner's word: the end of the connection comes too late to stop it.
 */
export function isHeldElsewhere(sim: Simulator, member: SimMember): boolean {
  return [...member.disk.objects].every(([keyId, { ref }]) => {
    const keeping = [...sim.members.values()].filter(
      (other) => staysOwner(sim, other, ref) || !isConnected(other, member),
    );
    return isCopied(sim, member, keyId, keeping);
  });
}

/** A copy that a stand-in still has does not count: it goes as soon as the owner's tree says that it has the same. */
export function isOwnedElsewhere(sim: Simulator, member: SimMember, keyId: string): boolean {
  const ref = member.disk.objects.get(keyId)?.ref;
  if (ref === undefined) return false;
  return isCopied(
    sim,
    member,
    keyId,
    [...sim.members.values()].filter((other) => staysOwner(sim, other, ref)),
  );
}

/** Writes that no other disk has, as `versionName` names them: a stand-in may have replaced what it never had. */
export function versionsOnlyOn(sim: Simulator, member: SimMember): readonly string[] {
  const others = new Set([...sim.members.values()].filter((other) => other !== member).flatMap(versionsOn));
  return versionsOn(member).filter((name) => !others.has(name));
}

/** Does the disk know that this member has left, or was removed? */
export function saysGone({ disk }: SimMember, name: string): boolean {
  return disk.meta(`${MEMBER_ROW}${name}`).some(({ bytes }) => GONE.includes(decodeRecord(bytes).status));
}

export function versionName(keyId: string, dot: Dot): string {
  return `${keyId} ${dotName(dot)}`;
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

/** It is of a deletion that the team has forgotten. */
export function isForgotten(sim: Simulator, member: SimMember, keyId: string): boolean {
  const bytes = member.disk.objects.get(keyId)?.bytes;
  return bytes !== undefined && decoded(bytes).siblings.some(({ dot }) => sim.isForgotten(keyId, dot));
}

/** All that this disk knows of the key is also on disks of these, undamaged, or was deleted and forgotten. One that may have to be set aside does not count, nor one that has left and is about to be switched off. */
function isCopied(sim: Simulator, member: SimMember, keyId: string, among: readonly SimMember[]): boolean {
  const others = among.filter((other) => other !== member && !sim.mayFallBehind(other) && !saysGone(other, other.name));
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

/** By the ring that is to come, whoever is asked: who owns a key until a change is through gives it away then. */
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
