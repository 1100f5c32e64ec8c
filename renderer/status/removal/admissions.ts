import type { MemberInfo } from '../../../main/contract/index.ts';

/** The current members that joined through one of `memberIds`, directly or indirectly. The newest comes first. */
export function admittedThrough<Member extends Pick<MemberInfo, 'memberId' | 'status' | 'admittedBy' | 'admittedAt'>>(
  members: readonly Member[],
  memberIds: readonly string[],
): readonly Member[] {
  const reached = new Set(memberIds);
  // The loop also visits the ids that it adds.
  for (const inviter of reached)
    for (const { memberId, admittedBy } of members) if (admittedBy === inviter) reached.add(memberId);
  return members
    .filter(({ memberId }) => reached.has(memberId) && !memberIds.includes(memberId))
    .filter(({ status }) => status !== 'left' && status !== 'removed')
    .sort((a, b) => Date.parse(b.admittedAt ?? '') - Date.parse(a.admittedAt ?? ''));
}
