/** The result of an export or an import in words, and what to do where it failed. */
import type { ErrorCode, ImportReport } from '../../main/contract/index.ts';
import { errorText } from './error-text.ts';
import { t } from './messages.ts';

export interface Trouble {
  readonly title: string;
  /** The meaning, and what to do. */
  readonly text: string;
}

export interface Figure {
  readonly id: 'written' | 'present' | 'superseded' | 'brought-back' | 'settings' | 'settings-kept' | 'failures';
  readonly count: number;
  readonly words: string;
}

/** So many lines of which none is any good say enough: nobody waits for a whole film to fail. */
const HOPELESS_AFTER = 20;
const NAME_CHARS_MAX = 60;

/** Why nothing more can come of this file, or `null` while something may. */
export function hopeless(report: ImportReport, isWhole: boolean): Trouble | null {
  const good =
    report.written +
    report.present +
    report.superseded +
    (report.broughtBack ?? 0) +
    report.settings.written +
    report.settings.kept;
  if (isWhole && report.lines === 0) return { title: t('fileEmpty'), text: t('fileEmptyHint') };
  if (good > 0 || report.failures === 0 || (!isWhole && report.failures < HOPELESS_AFTER)) return null;
  const [first, ...others] = report.failed.map(({ error }) => error);
  if (first === undefined || others.some(({ code }) => code !== first.code)) return null;
  if (first.code === 'BAD_REQUEST' || first.code === 'VALUE_TOO_LARGE')
    return { title: t('notAnExport'), text: t('notAnExportHint', { count: report.failures }) };
  return codeTrouble(first.code) ?? { title: t('nothingImportable'), text: errorText(first) };
}

/** Explains a failure by its code. */
export function codeTrouble(code: ErrorCode | 'ENGINE_UNREACHABLE' | 'ENGINE_SILENT'): Trouble | null {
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

/** The system did not take the file. */
export function notWritten(path: string): Trouble {
  return { title: t('fileNotWritten'), text: t('fileNotWrittenHint', { path }) };
}

/** The numbers of a report; those that are nothing are left out, but for the first two. */
export function figuresOf(report: ImportReport): readonly Figure[] {
  const { written, present, superseded, broughtBack = 0, settings, failures, dryRun } = report;
  const figures: readonly Figure[] = [
    { id: 'written', count: written, words: dryRun ? t('figureToWrite') : t('figureWritten') },
    { id: 'present', count: present, words: t('figurePresent') },
    { id: 'superseded', count: superseded, words: t('figureSuperseded') },
    { id: 'brought-back', count: broughtBack, words: dryRun ? t('figureToRestore') : t('figureRestored') },
    {
      id: 'settings',
      count: settings.written,
      words: dryRun ? t('figureSettingsToWrite') : t('figureSettingsWritten'),
    },
    { id: 'settings-kept', count: settings.kept, words: t('figureSettingsKept') },
    { id: 'failures', count: failures, words: t('figureFailures', { count: failures }) },
  ];
  return figures.filter(({ id, count }) => count > 0 || id === 'written' || id === 'present');
}

/** The number of changes that an import of this file would make. */
export function changesOf(report: ImportReport): number {
  return report.written + (report.broughtBack ?? 0) + report.settings.written;
}

/** "1,204 lines". */
export function linesWords(lines: number): string {
  return t('lines', { count: lines });
}

/** A name that any file system takes. @param day ISO 8601, its first ten characters count. */
export function exportName(bucket: string | null, day: string, ending = 'jsonl'): string {
  const of = (bucket ?? 'team')
    .normalize('NFC')
    .replace(/[^\p{L}\p{N}_-]+/gu, '-')
    .slice(0, NAME_CHARS_MAX);
  return `ringleaf-${of}-${day.slice(0, 10)}.${ending}`;
}
