/** Describes the results of repairs. Copies are called equal only after a complete comparison. */
import type { MemberInfo, RepairReport, RepairRound } from '../../../main/contract/index.ts';
import { t } from './messages.ts';

export function roundText({ differing, repaired, complete }: Omit<RepairRound, 'member'>): string {
  if (differing === 0) return t(complete ? 'noDifferences' : 'repairIncomplete');
  const counts = t('repairedCount', { differing, repaired });
  return complete ? counts : `${counts} ${t('repairIncomplete')}`;
}

/** @param members The team when the repair began. */
export function reportText(
  { exchanged, differing, repaired, leftOut = [] }: RepairReport,
  members: readonly MemberInfo[],
): string {
  const complete = leftOut.length === 0;
  if (exchanged === 0 && complete) return t('nobodyToCompare');
  const text = roundText({ differing, repaired, complete });
  const names = members
    .filter(
      ({ memberId, liveness, access }) => leftOut.includes(memberId) || (liveness !== 'alive' && access !== 'reader'),
    )
    .map(({ name }) => name);
  return names.length === 0 ? text : `${text} ${t('notCompared', { names: names.join(', ') })}`;
}
