/** Explains a bucket's settings in everyday terms, and validates them. */
import type { BucketInfo, QuorumWord } from '../../../main/contract/index.ts';
import { t } from './messages.ts';

export type BucketSettings = Omit<BucketInfo, 'bucket'>;

export interface SettingsText {
  /** The consequences for conflicts and history, a sentence each. */
  readonly editing: readonly string[];
  /** The consequences of copies and quorums, a sentence each. */
  readonly replication: readonly string[];
  /** The risks, a sentence each. */
  readonly warnings: readonly string[];
}

export type Problems = Partial<Record<keyof BucketSettings, string>>;

export const HISTORY_VERSIONS_INPUT_MAX = 100;
export const HISTORY_DAYS_INPUT_MAX = 3_650;

/** The effective N. A small team may have fewer machines than the setting asks for. */
export function effectiveCopies(n: number | 'all', machines: number): number {
  return Math.max(1, n === 'all' ? machines : Math.min(n, machines));
}

/** The number of replies that a quorum setting requires. */
export function quorumSizeOf(spec: number | QuorumWord | 'any', copies: number): number {
  if (typeof spec === 'number') return Math.min(spec, copies);
  if (spec === 'quorum') return Math.floor(copies / 2) + 1;
  return spec === 'all' ? copies : 1;
}

/** @param machines The number of machines that store records. */
export function explainSettings(settings: BucketSettings, machines: number): SettingsText {
  const { n, r, w, sloppy } = settings;
  const copies = effectiveCopies(n, machines);
  const hasFallbacks = sloppy && machines > copies;
  const tolerance = (needed: number, operation: 'save' | 'open'): string =>
    machines <= 1 ? '' : toleranceText(needed, copies, hasFallbacks, operation);
  const writeQuorum = quorumSizeOf(w, copies);
  const readQuorum = quorumSizeOf(r, copies);
  // A read with R above 1 waits for enough replies to overlap every write quorum.
  const readReplies = readQuorum === 1 ? 1 : Math.max(readQuorum, copies - writeQuorum + 1);
  const replication = [
    copiesText(n, machines, copies),
    w === 'any'
      ? t('savesAnywhere')
      : t(writeQuorum === copies ? 'savesOnAll' : 'savesOnSome', { needed: writeQuorum, copies }) +
        tolerance(writeQuorum, 'save'),
    t('openingWaits', { needed: readReplies, copies }) + tolerance(readQuorum, 'open'),
    freshnessText(w !== 'any' && writeQuorum + readReplies > copies, hasFallbacks),
    sloppy ? t('sloppyMeaning') : t('strictMeaning'),
  ];
  const editing = [concurrencyText(settings), historyText(settings)];
  const warnings = warningsOf(settings, copies, writeQuorum);
  return { editing, replication, warnings: settings.search ? warnings : [...warnings, t('searchOffWarning')] };
}

function concurrencyText({ resolution, merging }: BucketSettings): string {
  if (resolution === 'lww') return t('lastWriteWinsMeaning');
  if (merging === 'people') return t('mergeByHandMeaning');
  return t('mergeAutomaticallyMeaning');
}

function copiesText(n: number | 'all', machines: number, copies: number): string {
  if (n === 'all') return t('keptEverywhere', { copies });
  return machines < n ? t('keptOnFewer', { wanted: n, machines }) : t('keptOn', { copies: n });
}

/** A sentence, with a leading space, on how many devices may be offline. Empty if fallbacks make up for them. */
function toleranceText(needed: number, copies: number, hasFallbacks: boolean, operation: 'save' | 'open'): string {
  if (copies > needed) return ` ${t('toleratesOffline', { count: copies - needed })}`;
  return hasFallbacks ? '' : ` ${t(operation === 'save' ? 'savingFails' : 'openingFails', { copies })}`;
}

function freshnessText(overlaps: boolean, hasFallbacks: boolean): string {
  if (!overlaps) return t('readsMayBeStale');
  return hasFallbacks ? t('readsUsuallyFresh') : t('readsFresh');
}

function historyText({ historyVersions, historyDays }: BucketSettings): string {
  if (historyVersions === 0) return t('noHistory');
  return t('historyMeaning', { versions: historyVersions, days: historyDays });
}

function warningsOf(
  { n, r, w, sloppy, resolution, historyVersions }: BucketSettings,
  copies: number,
  writeQuorum: number,
): readonly string[] {
  const warnings: string[] = [];
  if (n === 1) warnings.push(t('singleCopyWarning'));
  else if (w === 'any' || (writeQuorum === 1 && copies > 1)) warnings.push(t('singleWriteWarning'));
  // A quorum that needs every copy only because the team is small is no risky choice.
  const needsAll = [r, w].some((spec) => spec === 'all' || (n !== 'all' && quorumSizeOf(spec, n) === n));
  if (!sloppy && copies > 1 && needsAll) warnings.push(t('strictWarning'));
  if (resolution === 'lww') warnings.push(t('lastWriteWinsWarning'));
  if (resolution === 'lww' && historyVersions === 0) warnings.push(t('noHistoryWarning'));
  return warnings;
}

/** The validation errors that prevent saving, by field. */
export function validateSettings({ n, r, w, historyVersions, historyDays }: BucketSettings): Problems {
  const tooMany = (spec: number | string): boolean => typeof spec === 'number' && n !== 'all' && spec > n;
  const isOutOfRange = (value: number, min: number, max: number): boolean =>
    !Number.isInteger(value) || value < min || value > max;
  return {
    ...(tooMany(r) && { r: t('readQuorumTooLarge', { copies: n }) }),
    ...(tooMany(w) && { w: t('writeQuorumTooLarge', { copies: n }) }),
    ...(isOutOfRange(historyVersions, 0, HISTORY_VERSIONS_INPUT_MAX) && {
      historyVersions: t('outOfRange', { min: 0, max: HISTORY_VERSIONS_INPUT_MAX }),
    }),
    ...(isOutOfRange(historyDays, 1, HISTORY_DAYS_INPUT_MAX) && {
      historyDays: t('outOfRange', { min: 1, max: HISTORY_DAYS_INPUT_MAX }),
    }),
  };
}
