/** Colours and labels of members on the ring. */
import type { MemberInfo } from '../../../main/contract/index.ts';
import { byAdmission } from './ownership.ts';
import { t } from './messages.ts';

/** The number of member colours in tokens.css. Larger teams reuse them. */
const MEMBER_COLOUR_COUNT = 8;

/**
 * Assigns colours in the order of admission. A hash would give two of four members one colour in most teams.
 * @param roster Includes former members, so that a departure changes no colour.
 */
export function colourOf(roster: readonly MemberInfo[], memberId: string): string {
  const member = roster.find((one) => one.memberId === memberId);
  if (member === undefined) return 'var(--line-strong)';
  const earlier = roster.filter((other) => byAdmission(other, member) < 0).length;
  return `var(--member-${(earlier % MEMBER_COLOUR_COUNT) + 1})`;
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

/** For example "Van laptop: 120 of 188 partitions". */
export function joinText({ name, liveness, joinProgress }: MemberInfo): string {
  if (joinProgress === undefined) return t('isJoining', { name });
  const phase = joinProgress.received < joinProgress.total ? 'receiving' : 'verifying';
  return t('joinProgress', { name, ...joinProgress, state: liveness === 'down' ? 'offline' : phase });
}
