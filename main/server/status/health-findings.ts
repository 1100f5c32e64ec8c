/** Names the disks and links that are slow or stuck. `main/team/health/` measures them. */
import type { Symptom } from '../../contract/index.ts';
import type { Phrase } from '../../contract/phrase.ts';
import type { DoctorFacts, MemberFact } from '../../contract/status/doctor-facts.ts';
import type { Finding } from '../../contract/status/doctor-report.ts';
import { t } from '../../shared/messages/health.ts';
import { duration } from '../../shared/phrases.ts';
import { HUNG_MS, SAMPLE_MS } from '../../team/health/team-health.ts';
import { finding, otherMembers, SHOWN_MAX, subjectOf } from './finding.ts';

export function healthFindings(facts: DoctorFacts): readonly Finding[] {
  return [ownDisk, hungPeerDisks, slowPeerDisks, slowLinks].flatMap((check) => check(facts) ?? []);
}

function ownDisk({ members }: DoctorFacts): Finding | undefined {
  const symptoms = members.find(({ self }) => self)?.symptoms ?? [];
  if (symptoms.includes('disk-hung')) {
    return finding('disk-hung', 'problem', 'disk', {
      title: t.phrase('diskHung'),
      seen: [t.phrase('diskHungSeen', { span: duration(HUNG_MS) })],
      todo: [t.phrase('diskHungTodo')],
    });
  }
  if (!symptoms.includes('disk-slow')) return undefined;
  return finding('disk-slow', 'note', 'disk', {
    title: t.phrase('diskSlow'),
    seen: [t.phrase('diskSlowSeen', { span: duration(SAMPLE_MS) })],
    todo: [t.phrase('diskSlowTodo')],
  });
}

function hungPeerDisks(facts: DoctorFacts): Finding | undefined {
  const members = othersWith(facts, 'disk-hung');
  if (members.length === 0) return undefined;
  return finding('teammate-disk-hung', 'warning', 'disk', {
    title: t.phrase('peerDiskHung', subjectOf(members)),
    seen: [t.phrase('peerDiskHungSeen')],
    todo: [t.phrase('peerDiskTodo')],
  });
}

function slowPeerDisks(facts: DoctorFacts): Finding | undefined {
  const members = othersWith(facts, 'disk-slow');
  if (members.length === 0) return undefined;
  return finding('teammate-disk-slow', 'note', 'disk', {
    title: t.phrase('peerDiskSlow', subjectOf(members)),
    seen: [t.phrase('diskSlowSeen', { span: duration(SAMPLE_MS) })],
    todo: [t.phrase('peerDiskTodo')],
  });
}

function slowLinks(facts: DoctorFacts): Finding | undefined {
  const members = othersWith(facts, 'link-slow');
  if (members.length === 0) return undefined;
  return finding('link-slow', 'note', 'network', {
    title: t.phrase('linkSlow', subjectOf(members)),
    seen: members.slice(0, SHOWN_MAX).flatMap(describeLink),
    todo: [t.phrase('linkSlowTodo')],
  });
}

function describeLink({ name, slowLink }: MemberFact): readonly Phrase[] {
  const { roundTripMs = null, bytesPerSecond = null } = slowLink ?? {};
  return [
    ...(roundTripMs === null ? [] : [t.phrase('linkDelaySeen', { name, ms: String(roundTripMs) })]),
    ...(bytesPerSecond === null
      ? []
      : [t.phrase('linkRateSeen', { name, kilobytes: String(Math.ceil(bytesPerSecond / 1_000)) })]),
  ];
}

function othersWith(facts: DoctorFacts, symptom: Symptom): readonly MemberFact[] {
  return otherMembers(facts).filter(({ symptoms }) => symptoms?.includes(symptom));
}
