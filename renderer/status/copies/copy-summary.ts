/** Summarizes how many copies of a key exist. */
import { t } from './messages.ts';

/** Three copies suffice even if the bucket replicates to every device, since some are usually offline. */
const ENOUGH_COPIES = 3;

export function isEnough(copies: number, wanted: number): boolean {
  return copies >= Math.min(wanted, ENOUGH_COPIES);
}

export interface CopySummary {
  /** Devices that have all current siblings on disk. */
  readonly held: number;
  readonly wanted: number;
  readonly unknown: number;
  /** Distinct zones among those devices. A device without a zone counts as its own zone. */
  readonly zones: number;
  /** True if any listed device has a zone. */
  readonly isZoned: boolean;
}

/** For example "3 of 3 copies on disk. One device could not be asked." */
export function summaryText({ held, wanted, unknown, zones, isZoned }: CopySummary): string {
  const copies = t(isZoned && held > 1 ? 'summaryWithZones' : 'summary', { held, wanted, zones });
  return unknown === 0 ? copies : `${copies} ${t('summaryUnknown', { count: unknown })}`;
}
