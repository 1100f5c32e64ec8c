/** Checks this device's disk, clock and release. */
import { RESERVE_BYTES } from '../../../p2p/bounds.ts';
import type { DoctorFacts } from '../../contract/status/doctor-facts.ts';
import type { Finding } from '../../contract/status/doctor-report.ts';
import { t } from '../../shared/messages/findings.ts';
import { isOutdated } from '../../shared/outdated-devices.ts';
import { duration, plainCount } from '../../shared/phrases.ts';
import { finding, findingPhrasesOf, SHOWN_MAX, subjectOf } from './finding.ts';
import { sharedMachines } from './machine-findings.ts';

/** A larger clock offset makes displayed times misleading. */
export const CLOCK_OFF_MS = 60_000;

export function deviceFindings(facts: DoctorFacts): readonly Finding[] {
  return [diskSpace, peerDiskSpace, damage, clocks, sharedMachines, releases, outdated, refusedJoiner].flatMap(
    (check) => check(facts) ?? [],
  );
}

function diskSpace({ disk: { readOnly, freeBytes } }: DoctorFacts): Finding | undefined {
  const isLow = freeBytes !== null && freeBytes < RESERVE_BYTES;
  const space = isLow ? [t.phrase('diskSpaceSeen', { megabytes: String(Math.floor(freeBytes / 1_000_000)) })] : [];
  if (readOnly !== null) {
    return finding(isLow ? 'disk-full' : 'read-only', 'problem', 'disk', {
      title: t.phrase(isLow ? 'diskFull' : 'diskReadOnly'),
      seen: [readOnly, ...space],
      todo: [t.phrase('diskReadOnlyTodo')],
    });
  }
  if (!isLow) return undefined;
  return finding('disk-low', 'warning', 'disk', {
    title: t.phrase('diskLow'),
    seen: [...space, t.phrase('diskLowSeen')],
    todo: [t.phrase('diskLowTodo')],
  });
}

function peerDiskSpace({ lowPeerDisks: seen = [] }: DoctorFacts): Finding | undefined {
  if (seen.length === 0) return undefined;
  const title = t.phrase('peerDiskLow', { count: seen.length });
  return finding('teammate-disk-low', 'warning', 'disk', { title, seen, todo: [t.phrase('peerDiskLowTodo')] });
}

function damage({ disk: { corruptRecords, refusedRecords } }: DoctorFacts): Finding | undefined {
  if (refusedRecords > 0) {
    return finding('damaged-records', 'warning', 'disk', {
      title: t.phrase('damaged', plainCount(refusedRecords)),
      seen: [t.phrase('damagedSeen')],
      todo: [t.phrase('damagedTodo'), t.phrase('checkDiskTodo')],
    });
  }
  if (corruptRecords === 0) return undefined;
  return finding('mended-records', 'note', 'disk', {
    title: t.phrase('repaired', plainCount(corruptRecords)),
    seen: [t.phrase('repairedSeen')],
    todo: [t.phrase('checkDiskTodo')],
  });
}

function clocks({ members }: DoctorFacts): Finding | undefined {
  const known = members.flatMap(({ self, name, clockOffsetMs: offsetMs }) =>
    self || offsetMs === null ? [] : [{ name, offsetMs }],
  );
  const wrong = known.filter(({ offsetMs }) => Math.abs(offsetMs) > CLOCK_OFF_MS);
  const [first] = wrong;
  if (first === undefined) return undefined;
  const offset = (ms: number) => ({ span: duration(ms), direction: ms > 0 ? 'ahead' : 'behind' });
  const seen = wrong.map(({ name, offsetMs }) => t.phrase('clockSeen', { name, ...offset(offsetMs) }));
  const { names, count } = subjectOf(wrong);
  const doOthersAgree = wrong.every(({ offsetMs }) => Math.abs(offsetMs - first.offsetMs) <= CLOCK_OFF_MS);
  if (known.length > 1 && wrong.length === known.length && doOthersAgree) {
    const todo = [t.phrase('clockTodo', { whose: 'own', names })];
    return finding('own-clock-off', 'warning', 'clock', {
      title: t.phrase('ownClock', offset(-first.offsetMs)),
      seen,
      todo,
    });
  }
  // With only two clocks, either may be the wrong one.
  const isPair = known.length === 1;
  const title = isPair
    ? t.phrase('clocksDiffer', { names, span: duration(first.offsetMs) })
    : t.phrase('clocksWrong', { names, count });
  const todo = [t.phrase('clockTodo', { whose: isPair ? 'unknown' : 'other', names })];
  return finding('clock-off', 'warning', 'clock', { title, seen, todo });
}

function outdated({ level, release: own }: DoctorFacts): Finding | undefined {
  if (level === undefined || level.behind.length === 0) return undefined;
  return finding('too-old', 'warning', 'release', {
    title: t.phrase('updateNeeded', subjectOf(level.behind)),
    seen: level.behind.slice(0, SHOWN_MAX).map(({ name }) => t.phrase('updateUnknownToSync', { name })),
    todo: [t.phrase('updateNeededTodo', { release: own })],
  });
}

function refusedJoiner({ level, release }: DoctorFacts): Finding | undefined {
  if (level === undefined || level.refusedAt === null) return undefined;
  return finding('joiner-too-old', 'note', 'release', findingPhrasesOf('joinerTooOld', { release }));
}

function releases({ members, level, release: own }: DoctorFacts): Finding | undefined {
  const seen = members
    .filter(({ memberId }) => !isOutdated(level, memberId))
    .flatMap(({ self, name, release }) =>
      self || release === null || release === own ? [] : [t.phrase('otherReleaseSeen', { name, release, own })],
    )
    .slice(0, SHOWN_MAX);
  if (seen.length === 0) return undefined;
  return finding('other-release', 'note', 'release', {
    title: t.phrase('otherRelease'),
    seen,
    todo: [t.phrase('otherReleaseTodo')],
  });
}
