/** Colours and labels of members on the ring. */
import type { MemberInfo } from '../../../main/contract/index.ts';
import { MEMBER_COLOUR_COUNT } from './ownership.ts';
import { t } from './messages.ts';

export function colourOf(members: readonly MemberInfo[], memberId: string): string {
  const index = members.findIndex((member) => member.memberId === memberId);
  return index < 0 ? 'var(--line-strong)' : `var(--member-${(index % MEMBER_COLOUR_COUNT) + 1})`;
}

export function initialsOf(name: string): string {
  const words = name.split(/[\s._-]+/u).filter((word) => word !== '');
  const letters =
    words.length > 1
      ? words.slice(0, 2).map((word) => Array.from(word)[0] ?? '')
      : Array.from(words[0] ?? '?').slice(0, 2);
  return letters.join('').toUpperCase();
}

export function shortName(name: string): string {
  const letters = Array.from(name);
  return letters.length > 14 ? `${letters.slice(0, 13).join('')}…` : name;
}

/** For example "Ada, then Ben, Cleo". */
export function ownersText(owners: readonly string[], nameOf: (member: string) => string): string {
  const [first, ...others] = owners.map(nameOf);
  if (first === undefined) return t('nobody');
  return others.length === 0 ? first : t('owners', { first, others: others.join(', ') });
}

export function memberLabel({ name, self }: MemberInfo): string {
  return self ? t('ownMember', { name }) : name;
}

export function memberState({ liveness, status }: MemberInfo): string {
  return t('memberState', { liveness: t('liveness', { liveness }), status });
}
