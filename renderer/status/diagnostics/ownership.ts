/** Partition ownership statistics for the ring's captions and tables. */
import type { MemberInfo, Placement } from '../../../main/contract/index.ts';
import { t } from './messages.ts';

export type Liveness = MemberInfo['liveness'];

export interface Share {
  /** Partitions for which the member is the first owner. */
  readonly first: number;
  /** Partitions for which the member is any owner. */
  readonly any: number;
}

/** Partitions with the same preference list. */
export interface OwnerGroup {
  readonly owners: readonly string[];
  readonly partitions: number;
  /** The number of owners that are online. */
  readonly atHand: number;
}

export interface Coverage {
  readonly partitions: number;
  /** The largest replica count of any partition. */
  readonly copies: number;
  /** `lacking[n]` counts the partitions that have an offline owner and exactly `n` online owners. */
  readonly lacking: readonly number[];
}

/** The current members in the order of admission, which is the same on every device. */
export function ringMembers(members: readonly MemberInfo[]): readonly MemberInfo[] {
  return members.filter(({ status }) => status !== 'left' && status !== 'removed').sort(byAdmission);
}

export function byAdmission(a: MemberInfo, b: MemberInfo): number {
  const [first, second] =
    a.admittedAt === b.admittedAt ? [a.memberId, b.memberId] : [a.admittedAt ?? '', b.admittedAt ?? ''];
  return Number(first > second) - Number(first < second);
}

export function sharesOf(owners: readonly (readonly string[])[]): ReadonlyMap<string, Share> {
  const shares = new Map<string, { first: number; any: number }>();
  for (const list of owners) {
    for (const [rank, member] of list.entries()) {
      const share = shares.get(member) ?? { first: 0, any: 0 };
      shares.set(member, share);
      share.any += 1;
      if (rank === 0) share.first += 1;
    }
  }
  return shares;
}

/** Sorted by fewest online owners, then by most partitions. */
export function groupPartitionsByOwners(
  owners: readonly (readonly string[])[],
  isHere: (member: string) => boolean,
): readonly OwnerGroup[] {
  const groups = new Map<string, { owners: readonly string[]; partitions: number; atHand: number }>();
  for (const list of owners) {
    const name = list.join(' ');
    const group = groups.get(name);
    if (group === undefined) groups.set(name, { owners: list, partitions: 1, atHand: list.filter(isHere).length });
    else group.partitions += 1;
  }
  return [...groups.values()].sort((a, b) => a.atHand - b.atHand || b.partitions - a.partitions);
}

export function coverageOf(groups: readonly OwnerGroup[]): Coverage {
  const copies = Math.max(0, ...groups.map(({ owners }) => owners.length));
  const lacking = new Array<number>(copies).fill(0);
  let partitions = 0;
  for (const group of groups) {
    partitions += group.partitions;
    if (group.atHand < group.owners.length) lacking[group.atHand] = (lacking[group.atHand] ?? 0) + group.partitions;
  }
  return { partitions, copies, lacking };
}

/** Summarizes replica availability. */
export function coverageText({ partitions, copies, lacking }: Coverage): string {
  if (lacking.every((count) => count === 0)) return t('allAvailable', { copies });
  const available = (count: number): string => t('available', { count, copies });
  const uniform = lacking.indexOf(partitions);
  if (uniform >= 0) return t('allLacking', { partitions, available: available(uniform) });
  const groups = lacking.flatMap((count, index) =>
    count === 0 ? [] : [t('lackingGroup', { count, available: available(index) })],
  );
  return t('someLacking', { partitions, groups: groups.join(', ') });
}

export type CopyState = 'kept' | 'behind' | 'concurrent' | 'unsynced' | 'missing' | 'unreachable';

/** A device that holds a key or should hold it. */
export interface ReplicaRow {
  readonly member: string;
  /** Position in the preference list, starting at 1, or `null` for a fallback replica. */
  readonly rank: number | null;
  readonly state: CopyState;
}

/** Returns the primaries in order, followed by the fallback replicas that hold data. */
export function replicasOf(
  { primaries, holders, silent }: Placement,
  livenessOf: (member: string) => Liveness | undefined,
): readonly ReplicaRow[] {
  const held = new Map(holders.map((holder) => [holder.member, holder]));
  const stateOf = (member: string): CopyState => {
    const holder = held.get(member);
    if (holder === undefined || holder.dots.length === 0)
      return livenessOf(member) === 'alive' && !silent.includes(member) ? 'missing' : 'unreachable';
    if (holder.state === 'behind' || holder.state === 'concurrent') return holder.state;
    return holder.durable ? 'kept' : 'unsynced';
  };
  const standIns = holders.filter(({ member, dots }) => !primaries.includes(member) && dots.length > 0);
  return [
    ...primaries.map((member, index) => ({ member, rank: index + 1, state: stateOf(member) })),
    ...standIns.map(({ member }) => ({ member, rank: null, state: stateOf(member) })),
  ];
}
