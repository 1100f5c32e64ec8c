/** Turns the facts about a running member into findings. The checks are pure, and report only what the facts show. */
import type { DoctorFacts } from '../../contract/status/doctor-facts.ts';
import { bySeverity, isFine, type Finding } from '../../contract/status/doctor-report.ts';
import { describeCopies } from '../../shared/copies-text.ts';
import { isOutdated } from '../../shared/outdated-devices.ts';
import { isStranded } from '../../shared/stranded.ts';
import { t } from '../../shared/messages/findings.ts';
import { t as redundancyText } from '../../shared/messages/redundancy.ts';
import { plainCount } from '../../shared/phrases.ts';
import { deviceFindings } from './device-findings.ts';
import { finding, isInTeam, otherMembers, findingPhrasesOf, SHOWN_MAX, subjectOf } from './finding.ts';
import { healthFindings } from './health-findings.ts';
import { networkFindings } from './network-findings.ts';
import { permissionFindings } from './permission-findings.ts';

/**
 * Returns at least one finding, most severe first.
 * @param known Findings that do not follow from the facts.
 * @param program The member's executable, for firewall rules.
 */
export function diagnose(
  facts: DoctorFacts,
  known: readonly Finding[] = [],
  program = process.execPath,
): readonly Finding[] {
  const health = healthFindings(facts);
  const found = [
    ...teamFindings(facts),
    ...quarantineFindings(facts),
    ...health,
    ...deviceFindings(facts),
    ...networkFindings(facts),
    ...absenceFindings(facts),
    ...syncFindings(facts),
    ...known,
  ];
  found.push(...permissionFindings(facts, found, program));
  // During discovery it is too early to report that all is well, and beside something slow it would be untrue.
  const isWell = health.length === 0 && found.every(({ id, severity }) => isFine(severity) && id !== 'looking');
  return bySeverity(isWell ? [...found, allWell(facts)] : found);
}

function teamFindings(facts: DoctorFacts): readonly Finding[] {
  const { team } = facts;
  if (team === null)
    return [
      finding('no-team', 'note', 'team', { title: t.phrase('noTeam'), seen: [], todo: [t.phrase('noTeamTodo')] }),
    ];
  if (team.standing === 'removed') {
    const seen = [
      team.removedBy === null ? t.phrase('removedSeen') : t.phrase('removedBySeen', { name: team.removedBy }),
    ];
    return [
      finding('removed', 'problem', 'team', { title: t.phrase('removed'), seen, todo: [t.phrase('removedTodo')] }),
    ];
  }
  if (team.standing === 'left' || otherMembers(facts).length > 0) return [];
  return [finding('alone', 'note', 'team', findingPhrasesOf('alone'))];
}

function quarantineFindings({ quarantine }: DoctorFacts): readonly Finding[] {
  if (quarantine === null) return [];
  const todo = [t.phrase('quarantinedCopyTodo'), t.phrase('quarantinedBackupTodo')];
  return [finding('quarantined', 'problem', 'folder', { title: t.phrase('quarantined'), seen: [quarantine], todo })];
}

function absenceFindings({ copies, level }: DoctorFacts): readonly Finding[] {
  if (copies === undefined) return [];
  const { absent, isUrgent, total } = copies;
  const devices = absent
    .slice(0, SHOWN_MAX)
    .map(({ name, days }) => redundancyText.phrase('absentFor', { name, days: String(days) }));
  const isNeeded = isStranded(copies) || absent.some(({ member }) => isOutdated(level, member));
  return [
    finding('long-absent', isUrgent ? 'warning' : 'note', 'sync', {
      title: redundancyText.phrase('absent', subjectOf(absent)),
      seen: [...devices, ...describeCopies(copies, total)],
      todo: [redundancyText.phrase(isNeeded ? 'turnOn' : 'absentTodo', { count: absent.length })],
    }),
  ];
}

function syncFindings(facts: DoctorFacts): readonly Finding[] {
  const { sync, team } = facts;
  if (team === null || !isInTeam(facts)) return [];
  const seen = [
    t.phrase('syncSeen', { ...plainCount(sync.owed), keys: sync.keysMoved, keyDigits: String(sync.keysMoved) }),
  ];
  const isConnected = otherMembers(facts).some(({ liveness }) => liveness === 'alive');
  const awaited = facts.members
    .filter(({ memberId }) => sync.waitingFor?.includes(memberId))
    .sort((a, b) => a.name.localeCompare(b.name, 'en'));
  const waiting =
    sync.mayHaveOnlyCopies === true || awaited.some(({ memberId }) => isOutdated(facts.level, memberId))
      ? t.phrase('syncStartTodo', subjectOf(awaited))
      : redundancyText.phrase('waitingFor', subjectOf(awaited));
  const advice = awaited.length > 0 ? waiting : t.phrase('syncTodo');
  const todo = [isConnected ? advice : t.phrase('syncIsolatedTodo')];
  if (team.standing === 'joining')
    return [finding('first-sync', 'note', 'sync', { title: t.phrase('firstSync'), seen, todo })];
  if (team.standing === 'leaving')
    return [finding('leaving', 'note', 'sync', { title: t.phrase('leaving'), seen: [], todo })];
  return sync.owed === 0 ? [] : [finding('fetching', 'note', 'sync', { title: t.phrase('fetching'), seen, todo })];
}

function allWell(facts: DoctorFacts): Finding {
  const others = otherMembers(facts);
  const reached = others.filter(({ liveness }) => liveness === 'alive').length;
  const seen = others.length > 0 && isInTeam(facts) ? [t.phrase('allWellSeen', { reached, count: others.length })] : [];
  return finding('all-well', 'ok', 'team', { title: t.phrase('allWell'), seen, todo: [] });
}
