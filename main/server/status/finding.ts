/** Helpers shared by the doctor's checks. */
import type { DoctorFacts, MemberFact } from '../../contract/doctor-facts.ts';
import type { Finding, FindingTexts, Layer, Severity } from '../../contract/doctor-report.ts';
import { english, nameList, type Text } from '../../shared/phrases.ts';

/** The most members or addresses that one finding describes. */
export const SHOWN_MAX = 8;

export function finding(id: string, severity: Severity, layer: Layer, phrases: FindingTexts<Text>): Finding {
  const { title, seen, todo } = phrases;
  return { id, severity, layer, title: english(title), seen: seen.map(english), todo: todo.map(english), phrases };
}

/** Values for a message whose subject is a list of members. */
export function subjectOf(members: readonly { readonly name: string }[]): {
  readonly names: Text;
  readonly count: number;
} {
  return { names: nameList(members.map(({ name }) => name)), count: members.length };
}

/** The current members other than this device. */
export function otherMembers({ members }: DoctorFacts): readonly MemberFact[] {
  return members.filter(({ self, status }) => !self && status !== 'left' && status !== 'removed');
}

export function isInTeam({ team }: DoctorFacts): boolean {
  return team !== null && team.standing !== 'removed' && team.standing !== 'left';
}
