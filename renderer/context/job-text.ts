/** Describes the outcome of a move or deletion. */
import type { Job, MoveItem } from '../../main/contract/index.ts';
import { visible } from '../../main/shared/visible.ts';
import { errorText } from '../client/error-text.ts';
import { parentOf } from '../client/key-tree.ts';
import { pathOf, titleOf } from './movable.ts';
import { t } from './messages.ts';
import { folderName } from '../client/folder-names.ts';

export function isComplete({ state, failed }: Job): boolean {
  return state === 'done' && failed === 0;
}

/** The reason for the job's first failure, or an empty string. */
export function failureOf({ failures: [first] }: Job): string {
  return first === undefined ? '' : errorText(first);
}

export function outcomeOf(job: Job): string {
  const sentences = [
    isComplete(job) ? successOf(job) : shortfallOf(job),
    failureOf(job),
    job.relinked === 0 ? '' : t('linksUpdated', { count: job.relinked }),
    job.linksIncomplete === true ? t('linksMaybeStale') : '',
  ];
  return sentences.filter((sentence) => sentence !== '').join(' ');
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
    ? t('deletedOne', { title: visible(titleOf(only)) })
    : t('deletedMany', { count: job.done });
}

function movedText(items: readonly MoveItem[]): string {
  const [first] = items;
  if (first === undefined) return '';
  const { from, to } = first;
  const folder = visible(pathOf({ bucket: to.bucket, key: parentOf(to.key) }));
  if (items.length > 1) return t('movedMany', { count: items.length, folder });
  if (to.key !== '' && titleOf(from) === titleOf(to)) return t('movedOne', { title: visible(titleOf(to)), folder });
  return t('renamed', {
    from: visible(from.key || folderName(from.bucket)),
    to: visible(to.key || folderName(to.bucket)),
  });
}
