/** Text for the results and errors of exports and imports. */
import type { BackupDamage, ErrorCode, ImportReport, LostEntry } from '../../main/contract/index.ts';
import { errorText } from './error-text.ts';
import { t } from './messages.ts';
import { folderName, visiblePlace } from './folder-names.ts';

export interface TransferError {
  readonly title: string;
  /** Explains the error and what to do about it. */
  readonly text: string;
}

export interface Figure {
  readonly id:
    | 'written'
    | 'present'
    | 'superseded'
    | 'brought-back'
    | 'settings'
    | 'settings-kept'
    | 'quotas-skipped'
    | 'reserved-skipped'
    | 'failures';
  readonly count: number;
  readonly label: string;
}

/** An import stops after this many failed lines without a good one, so that a wrong file fails quickly. */
const FAILURES_MAX = 20;
const NAME_CHARS_MAX = 60;

/** The reason why the file cannot be imported at all, or `null` if it still may be. */
export function fatalImportError(report: ImportReport, isWhole: boolean): TransferError | null {
  // The preview lists the losses, even if nothing else is left.
  if (report.damage !== undefined) return null;
  const good =
    report.written +
    report.present +
    report.superseded +
    (report.broughtBack ?? 0) +
    report.settings.written +
    report.settings.kept;
  if (isWhole && report.lines === 0) return { title: t('fileEmpty'), text: t('fileEmptyHint') };
  if (good > 0 || report.failures === 0 || (!isWhole && report.failures < FAILURES_MAX)) return null;
  const [first, ...others] = report.failed.map(({ error }) => error);
  if (first === undefined || others.some(({ code }) => code !== first.code)) return null;
  if (first.code === 'BAD_REQUEST' || first.code === 'VALUE_TOO_LARGE')
    return { title: t('notAnExport'), text: t('notAnExportHint', { count: report.failures }) };
  return transferErrorOf(first.code) ?? { title: t('nothingImportable'), text: errorText(first) };
}

export function transferErrorOf(code: ErrorCode | 'ENGINE_UNREACHABLE' | 'ENGINE_SILENT'): TransferError | null {
  switch (code) {
    case 'QUORUM_UNREACHABLE':
      return { title: t('tooFewDevices'), text: t('tooFewDevicesHint') };
    case 'ENGINE_UNREACHABLE':
    case 'ENGINE_SILENT':
      return { title: t('transferInterrupted'), text: t('transferInterruptedHint') };
    case 'NOT_FOUND':
      return { title: t('transferExpired'), text: t('transferExpiredHint') };
    case 'OVERLOADED':
      return { title: t('tooManyTransfers'), text: t('tooManyTransfersHint') };
    case 'NO_TEAM':
      return { title: t('noTeam'), text: t('noTeamHint') };
    case 'STORE_READ_ONLY':
      return { title: t('diskReadOnly'), text: t('diskReadOnlyHint') };
    default:
      return null;
  }
}

export function fileWriteError(path: string): TransferError {
  return { title: t('fileNotWritten'), text: t('fileNotWrittenHint', { path }) };
}

/** The counts of a report. Zero counts are omitted, except for `written` and `present`. */
export function figuresOf(report: ImportReport): readonly Figure[] {
  const { written, present, superseded, broughtBack = 0, settings, failures, dryRun } = report;
  const figures: readonly Figure[] = [
    { id: 'written', count: written, label: dryRun ? t('figureToWrite') : t('figureWritten') },
    { id: 'present', count: present, label: t('figurePresent') },
    { id: 'superseded', count: superseded, label: t('figureSuperseded') },
    { id: 'brought-back', count: broughtBack, label: dryRun ? t('figureToRestore') : t('figureRestored') },
    {
      id: 'settings',
      count: settings.written,
      label: dryRun ? t('figureSettingsToWrite') : t('figureSettingsWritten'),
    },
    { id: 'settings-kept', count: settings.kept, label: t('figureSettingsKept') },
    { id: 'quotas-skipped', count: report.quotasSkipped ?? 0, label: t('figureQuotasSkipped') },
    { id: 'reserved-skipped', count: report.reservedSkipped?.lines ?? 0, label: t('figureReservedSkipped') },
    { id: 'failures', count: failures, label: t('figureFailures', { count: failures }) },
  ];
  return figures.filter(({ id, count }) => count > 0 || id === 'written' || id === 'present');
}

/** Removes the failure that summarizes `damage`, which the window lists in full. */
export function withoutDamageSummary(report: ImportReport): ImportReport {
  return report.damage ? { ...report, failures: report.failures - 1, failed: report.failed.slice(0, -1) } : report;
}

export function damageText({ unverified }: BackupDamage): string {
  return t(unverified === true ? 'backupUnverified' : 'backupDamaged');
}

export function lostText({ bucket, key, reason }: LostEntry): { readonly name: string; readonly reason: string } {
  return {
    name: key === undefined ? t('lostSettings', { folder: folderName(bucket) }) : visiblePlace(bucket, key),
    reason: t(reason === 'contents' ? 'lostContents' : 'lostLine'),
  };
}

/** The number of changes that an import of this file would make. */
export function countImportChanges(report: ImportReport): number {
  return report.written + (report.broughtBack ?? 0) + report.settings.written;
}

export function formatLineCount(lines: number): string {
  return t('lines', { count: lines });
}

/** A file name that is valid on every file system. @param day An ISO 8601 timestamp; only the date is used. */
export function exportName(bucket: string | null, day: string, ending = 'jsonl'): string {
  const of = (bucket === null ? 'team' : folderName(bucket))
    .normalize('NFC')
    .replace(/[^\p{L}\p{N}_-]+/gu, '-')
    .slice(0, NAME_CHARS_MAX);
  return `ringleaf-${of}-${day.slice(0, 10)}.${ending}`;
}
