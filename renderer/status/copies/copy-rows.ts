/** Describes, for each replica of a key, whether it holds the current version. */
import type { MemberInfo, Placement } from '../../../main/contract/index.ts';
import { t } from './messages.ts';
import type { CopySummary } from './copy-summary.ts';

export type CopyState = 'held' | 'older' | 'missing' | 'unknown';

export interface CopyRow {
  readonly member: string;
  /** Position in the preference list, starting at 1, or `null` for a fallback replica. */
  readonly rank: number | null;
  readonly state: CopyState;
  readonly isSelf: boolean;
  readonly liveness: MemberInfo['liveness'] | null;
  readonly zone: string | null;
  readonly lastHeardMs: number | null;
  /**
   * Members that will deliver the missing copy: the fallback replicas, and this device if it has hints for the member.
   */
  readonly handedBy: readonly string[];
}

export interface CopyFacts {
  readonly placement: Placement;
  /** Dots of the current siblings. */
  readonly dots: readonly string[];
  readonly members: readonly MemberInfo[];
  /** Hints queued on this device, by target member id. */
  readonly hints: Readonly<Record<string, number>>;
}

/** Returns the primaries in order, followed by the fallback replicas. */
export function copyRows({ placement, dots, members, hints }: CopyFacts): readonly CopyRow[] {
  const known = new Map(members.map((member) => [member.memberId, member]));
  const self = members.find((member) => member.self)?.memberId;
  const standIns = placement.holders
    .map(({ member }) => member)
    .filter((member) => !placement.primaries.includes(member));
  const isWhole = (member: string): boolean => stateOf(placement, dots, member) === 'held';
  return [...placement.primaries, ...standIns].map((member, index) => {
    const info = known.get(member);
    const state = stateOf(placement, dots, member);
    const waits = state !== 'held' && self !== undefined && member !== self && (hints[member] ?? 0) > 0;
    const others = standIns.filter((other) => other !== member && other !== self && isWhole(other));
    return {
      member,
      rank: index < placement.primaries.length ? index + 1 : null,
      state,
      isSelf: member === self,
      liveness: info?.liveness ?? null,
      zone: info?.zone ?? null,
      lastHeardMs: info?.lastHeardMs ?? null,
      handedBy: state === 'held' ? [] : [...others, ...(waits ? [self] : [])],
    };
  });
}

export function copySummary(rows: readonly CopyRow[]): CopySummary {
  const held = rows.filter(({ state }) => state === 'held');
  return {
    held: held.length,
    wanted: rows.filter(({ rank }) => rank !== null).length,
    unknown: rows.filter(({ state }) => state === 'unknown').length,
    zones: new Set(held.map(({ zone, member }) => (zone === null ? `member:${member}` : `zone:${zone}`))).size,
    isZoned: rows.some(({ zone }) => zone !== null),
  };
}

/** The status text under a device's name. */
export function copyStateText(row: CopyRow, nameOf: (member: string) => string): string {
  const role = row.rank === null ? 'fallback' : 'primary';
  switch (row.state) {
    case 'held':
      return t('held', { role });
    case 'older':
      return `${t('older', { role })} ${outlook(row, nameOf)}`;
    case 'missing':
      return `${t('missing')} ${outlook(row, nameOf)}`;
    case 'unknown':
      return `${t(row.liveness === 'alive' ? 'silent' : 'offline')} ${outlook(row, nameOf)}`;
  }
}

function outlook({ handedBy, liveness, isSelf }: CopyRow, nameOf: (member: string) => string): string {
  if (isSelf) return t('repairLocal');
  const isOnline = liveness === 'alive';
  if (handedBy.length === 0) return t(isOnline ? 'repairNow' : 'repairLater');
  const names = handedBy.map(nameOf).reduce((first, second) => t('twoNames', { first, second }));
  return t(isOnline ? 'handoffNow' : 'handoffLater', { names, count: handedBy.length });
}

function stateOf(placement: Placement, dots: readonly string[], member: string): CopyState {
  const holder = placement.holders.find((one) => one.member === member);
  if (holder === undefined) return placement.silent.includes(member) ? 'unknown' : 'missing';
  const isWhole = dots.length > 0 && holder.durable && dots.every((dot) => holder.dots.includes(dot));
  if (isWhole) return 'held';
  return holder.dots.length > 0 ? 'older' : 'missing';
}
