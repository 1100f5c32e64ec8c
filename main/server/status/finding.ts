/** Helpers shared by the doctor's checks. */
import type { DoctorFacts, MemberFact } from '../../contract/status/doctor-facts.ts';
import type { Finding, FindingTexts, Layer, Severity } from '../../contract/status/doctor-report.ts';
import type { Phrase } from '../../contract/phrase.ts';
import type { Arguments } from '../../shared/i18n/translator.ts';
import { t } from '../../shared/messages/findings.ts';
import { english, nameList, type Text } from '../../shared/phrases.ts';

/** The most members or addresses that one finding describes. */
export const SHOWN_MAX = 8;

export function finding(id: string, severity: Severity, layer: Layer, phrases: FindingTexts<Text>): Finding {
  const { title, seen, todo } = phrases;
  return { id, severity, layer, title: english(title), seen: seen.map(english), todo: todo.map(english), phrases };
}

type English = typeof t.english;
type TextIds<Id extends string> = Id | `${Id}Seen` | `${Id}Todo`;
/** The ids of the titles that have one message with the suffix `Seen`, and one with `Todo`. */
type TitleId = { [Id in keyof English]: TextIds<Id> extends keyof English ? Id : never }[keyof English];

/** The three messages of a title. They share the values. */
export function findingPhrasesOf<Id extends TitleId>(
  id: Id,
  ...[values]: Arguments<English[TextIds<Id> & keyof English]>
): FindingTexts<Phrase> {
  const phrase = t.phrase as (id: TextIds<TitleId>, values?: object) => Phrase;
  return { title: phrase(id, values), seen: [phrase(`${id}Seen`, values)], todo: [phrase(`${id}Todo`, values)] };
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
