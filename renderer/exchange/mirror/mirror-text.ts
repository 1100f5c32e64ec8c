import type { Mirror, MirrorError, MirrorQuestion } from '../../../main/contract/index.ts';
import { visible } from '../../../main/shared/visible.ts';
import { failureText } from '../../client/error-text.ts';
import { visibleFolder } from '../../client/folder-names.ts';
import { t } from './messages.ts';

/** Whether files that are open in other apps are all that keeps the mirror from being up to date. */
export function isOnlyWaiting({ state, problems, question }: Mirror): boolean {
  return (
    state === 'synced' &&
    question === undefined &&
    problems.length > 0 &&
    problems.every(({ releasable }) => releasable)
  );
}

export function mirrorStateText(mirror: Mirror): string {
  const { state, question } = mirror;
  const problemCount = mirror.problemCount + (question?.reason === 'new-files' ? question.files : 0);
  if (isOnlyWaiting(mirror)) return t('waiting', { count: problemCount });
  return state === 'synced' && problemCount > 0 ? t('partly', { count: problemCount }) : t(state);
}

export function mirrorErrorText({ phrase, message }: MirrorError): string {
  return failureText(phrase ?? message);
}

export function questionText(
  { bucket, dir }: Mirror,
  { reason, files }: MirrorQuestion,
): { readonly title: string; readonly hint: string } {
  const folder = visibleFolder(bucket);
  if (reason === 'folder-deleted')
    return { title: t('folderDeleted', { folder }), hint: t('folderDeletedHint', { dir }) };
  if (reason === 'reset') return { title: t('reset', { dir }), hint: t('resetHint', { folder }) };
  if (reason === 'new-files')
    return { title: t('newFiles', { dir, folder, count: files }), hint: t('newFilesHint', { count: files }) };
  return reason === 'folder-missing'
    ? { title: t('folderMissing', { dir }), hint: t('folderMissingHint', { folder }) }
    : { title: t('manyDeleted', { dir, count: files }), hint: t('manyDeletedHint', { folder }) };
}

export function examplesText({ reason, examples, files }: MirrorQuestion): string {
  const names = examples.map((path) => visible(path)).join(', ');
  const count = files - examples.length;
  return count > 0 ? t('examplesAndMore', { reason, names, count }) : t('examples', { reason, names });
}
