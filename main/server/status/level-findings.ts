/** Reports the devices whose release is below the team's level, or below the level of this release. */
import type { DoctorFacts } from '../../contract/status/doctor-facts.ts';
import type { Finding } from '../../contract/status/doctor-report.ts';
import { t } from '../../shared/messages/findings.ts';
import { outdatedDevices } from '../../shared/outdated-devices.ts';
import { finding, subjectOf, findingPhrasesOf } from './finding.ts';

const TOO_OLD = {
  files: 'tooOldSeen',
  identity: 'tooOldForIdentity',
  acts: 'tooOldForActs',
  bases: 'tooOldForBases',
} as const;
const AWAITED = {
  files: 'updateAwaitedSeen',
  identity: 'identityAwaited',
  acts: 'actsAwaited',
  bases: 'basesAwaited',
} as const;

export function levelFindings({ level, release }: DoctorFacts): readonly Finding[] {
  if (level === undefined) return [];
  const found = outdatedDevices(level).map(({ devices, isTooOld, lacks }) => {
    const subject = subjectOf(devices);
    const effect = isTooOld ? t.phrase(TOO_OLD[lacks], subject) : t.phrase(AWAITED[lacks]);
    return finding(isTooOld ? 'too-old' : 'update-awaited', isTooOld ? 'warning' : 'note', 'release', {
      title: t.phrase('updateNeeded', subject),
      seen: [effect],
      todo: [t.phrase('updateNeededTodo', { release })],
    });
  });
  if (level.understood < level.current)
    found.push(finding('too-old', 'warning', 'release', findingPhrasesOf('ownTooOld')));
  if (level.refusedAt !== null)
    found.push(finding('joiner-too-old', 'note', 'release', findingPhrasesOf('joinerTooOld', { release })));
  return found;
}
