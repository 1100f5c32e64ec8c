/** Decides when a backup is due, and when the user is warned. */
import type { ApiError } from '../../../contract/api-error.ts';
import type { BackupProblem, Phrase } from '../../../contract/index.ts';
import { localDay } from '../../../base/formats/timestamp.ts';
import { type Backoff, backoff } from '../../../base/runtime/clock.ts';
import { t } from '../../../shared/messages/backups.ts';
import type { BackupSettings } from './settings.ts';
import type { WrittenBackup } from './write-backup.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../shared/time-of-day.ts';

const RETRY: Backoff = { firstMs: 5 * MINUTE_MS, maxMs: 2 * HOUR_MS };
/** A long weekend causes no warning. */
const OLD_DAYS = 4;
const INCOMPLETE_DAYS = 7;
/** Leaves a device several days to be online before the warning. */
const MISSED_DAYS = 3;

export interface Circumstances {
  readonly wallMs: number;
  /** Monotonic time since the last run of this process ended; `Infinity` before the first. */
  readonly restedMs: number;
  /** Consecutive failed runs. */
  readonly failures: number;
  /** The last run did not find its folder. Looking for it again costs one read. */
  readonly isFolderMissing: boolean;
  /** See `haveReturned`. */
  readonly haveMissedReturned: boolean;
}

/**
 * A backup is due when the local date differs from that of the last one, in either direction. Monotonic time bounds the
 * interval on both sides, in case the clock jumps or stands still.
 */
export function isDue(last: BackupSettings['last'], now: Circumstances): boolean {
  const { wallMs, restedMs, failures, isFolderMissing, haveMissedReturned } = now;
  if (failures > 0) return isFolderMissing || restedMs >= backoff(RETRY, failures);
  if (last === undefined) return true;
  if (restedMs < HOUR_MS) return false;
  const isNewDay = localDay(wallMs) !== localDay(Date.parse(last.at));
  const isOverdue = Number.isFinite(restedMs) && restedMs > DAY_MS + HOUR_MS;
  return isNewDay || isOverdue || (last.away !== undefined && last.away.length > 0 && haveMissedReturned);
}

type Coverage = Pick<BackupSettings, 'since' | 'last' | 'lastCompleteAt' | 'includedAt'>;

/** Whether all devices that the last backup missed are online, or one that backups have missed for days. */
export function haveReturned(
  { last, includedAt = {} }: Coverage,
  offline: ReadonlySet<string>,
  wallMs: number,
): boolean {
  return (
    (last?.away ?? []).every((member) => !offline.has(member)) ||
    Object.entries(includedAt).some(
      ([member, at]) => !offline.has(member) && wallMs - Date.parse(at) >= MISSED_DAYS * DAY_MS,
    )
  );
}

/** Adds a backup. Devices need not be online together: a backup also has what earlier ones took from a missing device. */
export function coverageAfter(before: Coverage, { hasHoles = false, ...last }: WrittenBackup): Coverage {
  const { since, lastCompleteAt } = before;
  const { at, complete, away = [], withoutContents } = last;
  if (!complete && (hasHoles || away.length === 0 || withoutContents !== undefined))
    return { since, last, lastCompleteAt, includedAt: undefined };
  const previous = (before.includedAt && before.last?.at) ?? lastCompleteAt ?? since;
  const includedAt = Object.fromEntries(away.map((member) => [member, before.includedAt?.[member] ?? previous]));
  return { since, last, includedAt, lastCompleteAt: Object.values(includedAt).toSorted()[0] ?? at };
}

export interface BackupWarning {
  readonly problem: BackupProblem;
  readonly text: Phrase;
}

export function warningOf(
  settings: Pick<BackupSettings, 'since' | 'last' | 'lastCompleteAt'> | undefined,
  error: ApiError | undefined,
  wallMs: number,
): BackupWarning | undefined {
  if (error !== undefined)
    return { problem: 'failed', text: t.phrase('failed', { reason: error.phrase ?? error.message }) };
  if (settings === undefined) return undefined;
  const { since, last, lastCompleteAt = since } = settings;
  const daysSince = (at: string): number => Math.floor((wallMs - Date.parse(at)) / DAY_MS);
  const age = daysSince(last?.at ?? since);
  const ageOfComplete = daysSince(lastCompleteAt);
  if (age >= OLD_DAYS) return { problem: 'old', text: t.phrase('old', { days: age }) };
  if (ageOfComplete < INCOMPLETE_DAYS) return undefined;
  return { problem: 'incomplete', text: t.phrase('incomplete', { days: ageOfComplete }) };
}
