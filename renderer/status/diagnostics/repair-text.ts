/** Describes the results of repairs. Copies are called equal only after a complete comparison. */
import type { MemberInfo, RepairReport, RepairRound } from '../../../main/contract/index.ts';
import { t } from './messages.ts';

export type RepairRow = readonly [label: string, value: string];

/** Long enough to read a report, although a background round follows within seconds. */
const REPORT_SHOWN_MS = 60_000;

/** Whether background rounds supersede a requested repair. They compare with a member as soon as it returns. */
export function isOutdated(ageMs: number, before: readonly MemberInfo[], now: readonly MemberInfo[]): boolean {
  const offline = new Set(before.filter(({ liveness }) => liveness !== 'alive').map(({ memberId }) => memberId));
  return (
    ageMs >= REPORT_SHOWN_MS || now.some(({ memberId, liveness }) => liveness === 'alive' && offline.has(memberId))
  );
}

export function roundRows(round: RepairRound, name: string): readonly RepairRow[] {
  return [...resultRows(round), [t('comparedWith'), name]];
}

/** @param members The team when the repair began. */
export function reportRows(
  { exchanged, differing, repaired, leftOut = [] }: RepairReport,
  members: readonly MemberInfo[],
): readonly RepairRow[] {
  const complete = leftOut.length === 0;
  const peers = members.filter(({ self, access }) => !self && access !== 'reader');
  const missed = peers.filter(({ memberId, liveness }) => leftOut.includes(memberId) || liveness !== 'alive');
  const compared = peers.filter((peer) => !missed.includes(peer));
  if (exchanged === 0 && complete)
    return [[t('repairResult'), t(compared.length === 0 ? 'nobodyToCompare' : 'nothingToCompare')]];
  // A reader downloads from some of its teammates, and the report does not name them.
  const isReader = members.some(({ self, access }) => self && access === 'reader');
  return [
    ...resultRows({ differing, repaired, complete }),
    [t('checked'), t('partitionCopies', { count: exchanged })],
    ...namesRow(t('comparedWith'), isReader ? [] : compared),
    ...namesRow(t('notCompared'), missed),
  ];
}

function namesRow(label: string, members: readonly MemberInfo[]): readonly RepairRow[] {
  return members.length === 0 ? [] : [[label, members.map(({ name }) => name).join(', ')]];
}

function resultRows(round: Omit<RepairRound, 'member'>): readonly RepairRow[] {
  return [
    [t('repairResult'), resultText(round)],
    [t('transferred'), t('keyCount', { count: round.repaired })],
  ];
}

function resultText({ differing, repaired, complete }: Omit<RepairRound, 'member'>): string {
  if (differing === 0) return t(complete ? 'noDifferences' : 'repairIncomplete');
  const counts = t('repairedCount', { differing, repaired });
  return complete ? counts : `${counts} ${t('repairIncomplete')}`;
}
