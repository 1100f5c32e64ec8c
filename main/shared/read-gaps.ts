/** Decides whether a read that may lack data fails. The client, the commands and MCP share these rules. */
import type { HistoryResult, MemberInfo, QueryWarning } from '../contract/index.ts';

const NAMED_MAX = 5;
const SLOPPY_STEP =
  ' The bucket allows sloppy quorums. Once these devices have synced, set "sloppy: false" on it, so that reads need fewer.';

/** The fields by which the member marks an answer, or a `NOT_FOUND` error. */
export interface ReadMarks {
  readonly maybeStale?: boolean | undefined;
  /** Partitions, a flag, or the silent replicas of a history. */
  readonly partial?: true | readonly unknown[] | HistoryResult['partial'];
  readonly gap?: true | undefined;
  readonly away?: readonly string[] | undefined;
  readonly owners?: number | undefined;
  readonly sloppy?: boolean | undefined;
  /** Says what the answer lacks, if the caller has found that itself. */
  readonly omitted?: string | undefined;
  readonly warnings?: readonly QueryWarning[] | undefined;
}

/** The options of one call. A bucket's stored settings never accept a gap. */
export interface GapOptions {
  readonly allowStale?: boolean | undefined;
  readonly allowPartial?: boolean | undefined;
  readonly fallback?: boolean | undefined;
  readonly sloppy?: boolean | undefined;
  readonly here?: boolean | undefined;
  readonly r?: number | string | undefined;
  readonly w?: number | string | undefined;
}

export interface ReadGap {
  /** `stale`: newer writes may exist. `partial`: the answer omits keys, records or versions. */
  readonly kind: 'stale' | 'partial';
  /** The ids of the missing devices. Empty if the answer names none. */
  readonly devices: readonly string[];
  /** Present if the cause is not an offline device, so that a retry does not help. */
  readonly reason?: string;
  /** The bucket allows sloppy quorums. */
  readonly isSloppy?: true;
}

/** Returns the gap that makes the read fail, or `undefined` if the answer is whole or the options accept it. */
export function refusedGap(marks: ReadMarks, options: GapOptions): ReadGap | undefined {
  const { partial = [], away = [] } = marks;
  const history = partial !== true && 'silent' in partial ? partial : undefined;
  const devices = [...new Set([...away, ...(history?.silent ?? [])])];
  const omission = options.allowPartial === true ? undefined : omissionIn(marks, history?.cut === true);
  if (omission !== undefined) return { kind: 'partial', devices, ...omission };
  const isStale = marks.maybeStale === true || marks.gap === true || devices.length > 0 || warns(marks, 'MAYBE_STALE');
  if (!isStale || acceptsStale(options, marks.owners)) return undefined;
  return { kind: 'stale', devices, ...(marks.sloppy === true && { isSloppy: true }) };
}

function omissionIn(marks: ReadMarks, isHistoryCut: boolean): Pick<ReadGap, 'reason'> | undefined {
  const { partial = [], warnings = [] } = marks;
  const reason = marks.omitted ?? warnings.find((warning) => warning.omits)?.message;
  if (reason !== undefined) return { reason };
  if (isHistoryCut) return { reason: 'Some earlier versions are missing.' };
  const lacksOwners = partial === true || ('length' in partial && partial.length > 0);
  return lacksOwners || warns(marks, 'UNREADABLE') ? {} : undefined;
}

function warns({ warnings = [] }: ReadMarks, code: QueryWarning['code']): boolean {
  return warnings.some((warning) => warning.code === code);
}

/** @param owners The number of the key's owners. Without it, only a quorum of one counts as less than a majority. */
function acceptsStale(options: GapOptions, owners = 0): boolean {
  const { allowStale, allowPartial, fallback, sloppy, here, r, w } = options;
  const isMinority = (quorum: GapOptions['r']): boolean =>
    quorum === 'one' || quorum === 'any' || Number(quorum) <= Math.max(1, owners / 2);
  return allowStale ?? ([allowPartial, fallback, sloppy, here].includes(true) || [r, w].some(isMinority));
}

/**
 * Returns the error message for a gap.
 * @param members The team, or an empty list if the caller may not read it. Devices are then shown by id.
 * @param option The option that accepts the gap, as the caller's interface spells it.
 */
export function describeGap(
  { kind, devices, reason, isSloppy }: ReadGap,
  members: readonly Pick<MemberInfo, 'memberId' | 'name' | 'status' | 'liveness' | 'self'>[],
  option: string,
): string {
  if (reason !== undefined) return `The result is incomplete. ${reason} Use ${option} to accept it.`;
  const offline = members.filter(({ status, liveness }) => liveness !== 'alive' && !hasDeparted(status));
  const ids = devices.length > 0 ? devices : offline.map(({ memberId }) => memberId);
  const nameOf = (id: string): string => members.find(({ memberId }) => memberId === id)?.name ?? id;
  const names = ids.map(nameOf).sort().slice(0, NAMED_MAX);
  const more = ids.length > NAMED_MAX ? ` and ${ids.length - NAMED_MAX} more` : '';
  const cause = members.some(({ self, status }) => self && hasDeparted(status))
    ? 'this device is no longer in the team. Use another member'
    : `${ids.length > 0 ? `couldn't reach ${names.join(', ')}${more}` : 'too few devices responded'}. Try again later`;
  return `The result may be ${kind === 'stale' ? 'out of date' : 'incomplete'}: ${cause}, or use ${option} to accept it.${isSloppy ? SLOPPY_STEP : ''}`;
}

function hasDeparted(status: MemberInfo['status']): boolean {
  return status === 'removed' || status === 'left';
}
