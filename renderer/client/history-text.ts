/** Text that explains why a history is empty or incomplete. */
import type { BucketInfo, HistoryResult } from '../../main/contract/index.ts';
import { t } from './messages.ts';
import { formatNames } from './format-names.ts';

type Retention = Pick<BucketInfo, 'historyVersions' | 'historyDays'>;
type Answer = Pick<HistoryResult, 'versions' | 'partial' | 'maybeStale'>;

export interface HistoryNote {
  readonly kind: 'silent' | 'cut' | 'bounded';
  readonly text: string;
  /** Present if even the latest version may be missing. */
  readonly mayLackNewest?: true;
}

/** Notes on which versions may be missing from the list. */
export function historyNotes(
  answer: Answer,
  retention: Retention | null,
  nameOf: (member: string) => string,
): readonly HistoryNote[] {
  const notes: HistoryNote[] = [];
  const silent = answer.partial?.silent ?? [];
  if (silent.length > 0) {
    const values = { devices: formatNames(silent.map(nameOf)), count: silent.length };
    if (answer.maybeStale !== true) notes.push({ kind: 'silent', text: t('historyPartial', values) });
    else notes.push({ kind: 'silent', text: t('historyStale', values), mayLackNewest: true });
  }
  if (answer.partial?.cut === true) notes.push({ kind: 'cut', text: t('historyCut') });
  const isFull =
    retention !== null && retention.historyVersions > 0 && answer.versions.length >= retention.historyVersions;
  if (isFull) notes.push({ kind: 'bounded', text: t('historyFull', limitsOf(retention)) });
  return notes;
}

/** Explains why the history is empty. */
export function emptyHistoryText(
  answer: Answer,
  retention: Retention | null,
  isDeleted: boolean,
): { readonly title: string; readonly text: string } {
  if (retention?.historyVersions === 0) {
    return { title: t('historyOff'), text: t('historyOffHint') };
  }
  if ((answer.partial?.silent ?? []).length > 0) {
    return { title: t('historyUnreachable'), text: t('historyUnreachableHint') };
  }
  const rule = retention === null ? '' : ` ${t('historyRule', limitsOf(retention))}`;
  if (isDeleted) return { title: t('historyExpired'), text: t('historyExpiredHint') + rule };
  return { title: t('historyEmpty'), text: t('historyEmptyHint') + rule };
}

function limitsOf({ historyVersions, historyDays }: Retention): { readonly versions: number; readonly days: number } {
  return { versions: historyVersions, days: historyDays };
}
