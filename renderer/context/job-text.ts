/** Describes jobs and their outcomes. */
import type { Job, MoveItem } from '../../main/contract/index.ts';
import { visibleTitle, withoutKeyMarks } from '../../main/shared/meaning/rows.ts';
import { visible } from '../../main/shared/visible.ts';
import { errorText } from '../client/error-text.ts';
import { parentOf } from '../../main/shared/links/resolve.ts';
import { pathOf, movableTitleOf } from './movable.ts';
import { t } from './messages.ts';
import { folderName, visibleFolder } from '../client/folder-names.ts';
import { isMoveOrDeletion } from '../../main/shared/jobs.ts';
import type { Notice } from '../ui/feedback/notices.ts';
import { t as undoText } from './undo/messages.ts';

export function jobName(job: Job): string {
  const isRename =
    job.kind === 'move' &&
    job.items.every(({ from, to }) => from.bucket === to.bucket && parentOf(from.key) === parentOf(to.key));
  return undoText('jobName', { kind: isRename ? 'rename' : job.kind });
}

/** The kind and subject of a job, such as "Move · Bell and 2 more". */
export function jobTitle(job: Job): string {
  const [first] = job.items;
  if (first === undefined) return jobName(job);
  const name = visibleTitle(movableTitleOf('from' in first ? first.from : first));
  return undoText('jobTitle', { job: jobName(job), name, others: job.items.length - 1 });
}

/** Says what an undo has left as it was, or returns `null` if it has reverted everything. */
export function undoShortfall(job: Job): Notice | null {
  if (isMoveOrDeletion(job)) return isComplete(job) ? null : { tone: 'error', text: jobOutcomeText(job) };
  const { failed, kept = 0, error } = job;
  const remarks = [
    ...(kept > 0 ? [undoText('kept', { count: kept })] : []),
    ...(failed > 0 ? [undoText('failed', { count: failed }), firstFailureText(job)] : []),
    ...(error === undefined ? [] : [errorText(error)]),
  ];
  if (remarks.length === 0) return null;
  const text = [undoText('partlyUndone', { label: jobTitle(job) }), ...remarks].join(' ');
  return { tone: failed > 0 || error !== undefined ? 'error' : 'info', text };
}

export function isComplete({ state, failed }: Job): boolean {
  return state === 'done' && failed === 0;
}

/** The reason for the job's first failure, or an empty string. */
export function firstFailureText({ failures: [first] }: Job): string {
  return first === undefined ? '' : errorText(first);
}

export function jobOutcomeText(job: Job): string {
  const remarks = [
    firstFailureText(job),
    job.kind === 'deletion' && job.kept !== undefined ? t('filesKept', { count: job.kept }) : '',
    job.relinked === 0 ? '' : t('linksUpdated', { count: job.relinked }),
    job.linksIncomplete === true ? t(job.kind === 'deletion' ? 'filesMaybeLinked' : 'linksMaybeStale') : '',
    job.attachmentsLeft === true ? t('attachmentsLeft') : '',
    job.unindexed === undefined ? '' : t('linksUnscanned', { names: job.unindexed.map(visibleFolder).join(', ') }),
  ].filter((remark) => remark !== '');
  // A row can move although its name column refuses the new name.
  const hasMovedAll = job.kind === 'move' && job.state === 'done' && job.done > 0 && job.done === job.total;
  if (!isComplete(job) && !hasMovedAll) return [shortfallOf(job), ...remarks].join(' ');
  // A success text has no full stop of its own.
  return remarks.length === 0 ? successOf(job) : `${successOf(job)}. ${remarks.join(' ')}`;
}

function shortfallOf({ kind, undoes, done, total, failed }: Job): string {
  const counts = { done, stayed: Math.max(total - done, failed) };
  if (undoes !== undefined) return t('partlyUndone', counts);
  return t(kind === 'move' ? 'partlyMoved' : 'partlyDeleted', counts);
}

function successOf(job: Job): string {
  if (job.kind === 'move') return movedText(job.items);
  const [only, ...others] = job.items;
  return only !== undefined && others.length === 0
    ? t('deletedOne', { title: visibleTitle(movableTitleOf(only)) })
    : t('deletedMany', { count: job.done });
}

export function movedText(items: readonly MoveItem[]): string {
  const [first] = items;
  if (first === undefined) return '';
  const { from, to } = first;
  const folder = visible(withoutKeyMarks(pathOf({ bucket: to.bucket, key: parentOf(to.key) })));
  if (items.length > 1) return t('movedMany', { count: items.length, folder });
  if (to.key !== '' && movableTitleOf(from) === movableTitleOf(to))
    return t('movedOne', { title: visibleTitle(movableTitleOf(to)), folder });
  return t('renamed', {
    from: visibleTitle(from.key || folderName(from.bucket)),
    to: visibleTitle(to.key || folderName(to.bucket)),
  });
}
