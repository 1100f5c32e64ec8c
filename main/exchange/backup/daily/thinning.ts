/** Chooses the backups to remove. It counts backups and never reads the clock, so a wrong clock removes none. */
import { DAY_MS } from '../../../shared/time-of-day.ts';

/** 1970-01-01 was a Thursday, and weeks begin on Monday. */
const WEEK_OFFSET_DAYS = 3;

export interface Dated {
  /** As `2026-12-26`. */
  readonly day: string;
  readonly isComplete: boolean;
}

/**
 * Complete and incomplete backups are thinned separately, each to `keep`, so that an incomplete one never displaces a
 * complete one. Incomplete ones also go once `keep` complete ones are newer.
 * @param backups Newest first.
 */
export function surplusOf<T extends Dated>(backups: readonly T[], keep: number): readonly T[] {
  const complete = keptOf(
    backups.filter(({ isComplete }) => isComplete),
    keep,
  );
  const end = complete.size < keep ? backups.length : backups.findLastIndex((one) => complete.has(one));
  const incomplete = keptOf(
    backups.slice(0, end).filter(({ isComplete }) => !isComplete),
    keep,
  );
  return backups.filter((one) => !complete.has(one) && !incomplete.has(one));
}

/**
 * Keeps the newest backup. Half of the other places go to days, a quarter to weeks and the rest to months. A period is
 * represented by its first backup, so a backup made after an accident does not replace that of the morning.
 */
function keptOf<T extends Dated>(backups: readonly T[], keep: number): ReadonlySet<T> {
  const kept = new Set(backups.slice(0, 1));
  const take = (candidates: readonly T[], count: number): void => {
    for (const one of candidates.filter((other) => !kept.has(other)).slice(0, count)) kept.add(one);
  };
  const firstOfEach = (periodOf: (day: string) => string | number): readonly T[] => {
    const first = new Set(new Map(backups.map((one) => [periodOf(one.day), one])).values());
    return backups.filter((one) => first.has(one));
  };
  const days = Math.ceil((keep - 1) / 2);
  const weeks = Math.ceil((keep - 1 - days) / 2);
  take(firstOfEach(String), days);
  take(firstOfEach(weekOf), weeks);
  take(firstOfEach(monthOf), keep - 1 - days - weeks);
  take(backups, keep - kept.size);
  return kept;
}

function weekOf(day: string): number {
  return Math.floor((Date.parse(day) / DAY_MS + WEEK_OFFSET_DAYS) / 7);
}

function monthOf(day: string): string {
  return day.slice(0, '2026-12'.length);
}
