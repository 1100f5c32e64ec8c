/** I2: all primaries of a key hold the same bytes. Describes the first difference found. */
import { bytesEqual } from '../../../p2p/bytes/bytes.ts';
import { covers } from '../../../p2p/causality/causal-context.ts';
import { EMPTY_OBJECT } from '../../../p2p/causality/key-object.ts';
import { decoded } from './decoded.ts';
import type { History } from './history.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';

export function findDifference(sim: Simulator, history: History): string | undefined {
  const [first, ...others] = sim.running();
  const core = first?.node?.core;
  if (core === undefined) return 'nobody runs';
  const other = others.find(({ node }) => node?.core.team.placement.version !== core.team.placement.version);
  if (other !== undefined) return `${first?.name} and ${other.name} see different rings`;
  if (!sim.network.isWhole) return 'a member still holds a dead connection';
  const doubt = findDoubt(sim) ?? findOtherSettings(sim, history) ?? findDebt(sim);
  if (doubt !== undefined) return doubt;
  const writer = sim.running().find(({ disk }) => !disk.isIdle);
  if (writer !== undefined) return `${writer.name} is still writing`;
  for (const ref of history.keys.values()) {
    const { n } = core.team.buckets.settings(ref.bucket);
    const { primaries } = core.team.placement.preferenceList(ref.partition, n);
    const copies = primaries.map((member) => copyOf(sim.member(member), ref.id));
    const [a] = copies;
    const index = copies.findIndex((b) => (a === undefined ? b !== undefined : b === undefined || !bytesEqual(a, b)));
    if (index >= 0) return `${ref.key} of ${ref.bucket} differs between ${primaries[0]} and ${primaries[index]}`;
    const holder = findUnknown(sim, ref.id, a);
    if (holder !== undefined) return `${holder} has a write of ${ref.key} that the primaries lack`;
  }
  for (const { name, disk } of sim.members.values()) {
    for (const [target, hints] of disk.hints)
      // Hints for the device itself are the changes that it keeps after a demotion.
      if (hints.size > 0 && target !== name) return `${name} still has ${hints.size} hints for ${target}`;
    if (disk.damaged.size > 0) return `${name} still has ${disk.damaged.size} damaged records`;
  }
  return undefined;
}

function copyOf({ disk }: SimMember, keyId: string): Uint8Array | undefined {
  return disk.damaged.has(keyId) ? undefined : disk.objects.get(keyId)?.bytes;
}

/** Finds a non-primary that holds a sibling the primaries have never seen. */
function findUnknown(sim: Simulator, keyId: string, primary: Uint8Array | undefined): string | undefined {
  const known = primary === undefined ? EMPTY_OBJECT : decoded(primary);
  for (const member of sim.members.values()) {
    // `access.ts` checks the copies of readers.
    const bytes = member.access === 'reader' ? undefined : copyOf(member, keyId);
    if (bytes === undefined || (primary !== undefined && bytesEqual(bytes, primary))) continue;
    const held = decoded(bytes);
    if (held.siblings.some(({ dot }) => !covers(known.context, dot))) return member.name;
  }
  return undefined;
}

/** Once all faults are healed, every member must consider every peer alive, and all joins must be complete. */
function findDoubt(sim: Simulator): string | undefined {
  for (const { name, node } of sim.members.values()) {
    const gone = node?.core.team.roster
      .all()
      .find(({ member, status }) => !sim.members.has(member) && status !== 'left' && status !== 'removed');
    if (gone !== undefined) return `${name} sees the departed member ${gone.member} as ${gone.status}`;
    if (node?.core.fencing.clones.isCloned === true) return `${name} is still quarantined as a clone`;
    for (const other of sim.members.keys()) {
      const core = node?.core;
      const liveness = other === name ? 'alive' : core?.team.detector.liveness(other, core.kernel.now.nowMs);
      if (liveness !== 'alive') return `${name} sees ${other} as ${liveness}`;
      const status = core?.team.roster.get(other)?.status;
      // A reader stays `joining`, so that it fetches its partitions after a promotion.
      if (status !== (core?.team.access.isReader(other) === true ? 'joining' : 'up'))
        return `${name} sees ${other} as ${status}`;
    }
  }
  return undefined;
}

/** Finds a member with partitions still to fetch. Such a member refuses reads of those partitions. */
function findDebt(sim: Simulator): string | undefined {
  const debtor = sim.running().find(({ node }) => node?.handoff.partitionFetcher.hasFetchedAll === false);
  return debtor === undefined
    ? undefined
    : `${debtor.name} still has to fetch ${debtor.node?.handoff.partitionFetcher.pendingCount} partitions`;
}

function findOtherSettings(sim: Simulator, history: History): string | undefined {
  const [first, ...others] = sim.running();
  const settingsAt = ({ node }: SimMember, bucket: string): string => {
    const { merging, ...settings } = node?.core.team.buckets.settings(bucket) ?? {};
    return JSON.stringify({ ...settings, merging });
  };
  for (const bucket of history.settings.keys()) {
    const settings = first && settingsAt(first, bucket);
    const other = others.find((member) => settingsAt(member, bucket) !== settings);
    if (other !== undefined) return `${first?.name} and ${other.name} have different settings of ${bucket}`;
  }
  return undefined;
}
