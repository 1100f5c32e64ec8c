/** Reports the devices whose release is below the level of this one. */
import type { DoctorFacts } from '../../contract/doctor-facts.ts';
import type { Finding } from '../../contract/doctor-report.ts';
import { t } from '../../shared/messages/findings.ts';
import { finding, subjectOf, textsOf } from './finding.ts';

export function levelFindings({ level, release }: DoctorFacts): readonly Finding[] {
  if (level === undefined) return [];
  const found: Finding[] = [];
  if (level.behind.length > 0) {
    const isRaised = level.current >= level.understood;
    const subject = subjectOf(level.behind);
    found.push(
      finding(isRaised ? 'too-old' : 'update-awaited', isRaised ? 'warning' : 'note', 'release', {
        title: t.phrase('updateNeeded', subject),
        seen: [isRaised ? t.phrase('tooOldSeen', subject) : t.phrase('updateAwaitedSeen')],
        todo: [t.phrase('updateNeededTodo', { release })],
      }),
    );
  }
  if (level.refusedAt !== null)
    found.push(finding('joiner-too-old', 'note', 'release', textsOf('joinerTooOld', { release })));
  return found;
}
