/** Describes the results of repairs. Copies are called equal only after a complete comparison. */
import type { MemberInfo, RepairReport, RepairRound } from '../../../main/contract/index.ts';
import { t } from './messages.ts';

export type RepairRow = readonly [label: string, value: string];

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
