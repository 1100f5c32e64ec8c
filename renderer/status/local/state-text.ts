/** The icon and the texts for a file's state. */
import { Check, CircleArrowDown, CircleDashed, Network, Pin } from '@lucide/svelte';
import type { LocalCopies, LocalFile } from '../../../main/contract/index.ts';
import { formatSize } from '../../ui/format/size.ts';
import { t } from './messages.ts';

export const ICONS = { here: Check, kept: Pin, fetching: CircleArrowDown, partly: CircleDashed, elsewhere: Network };

export function markOf({ state, kept }: LocalFile): keyof typeof ICONS {
  return state === 'here' && kept !== null ? 'kept' : state;
}

export function localFileStateText(file: LocalFile): string {
  const mark = markOf(file);
  const sizes = { done: formatSize(file.bytesHere), total: formatSize(file.size) };
  if (mark === 'partly') return t('partlyText', sizes);
  if (mark === 'fetching') return file.size > 0 ? t('fetchingSizeText', sizes) : t('fetchingText');
  if (mark === 'kept') return t(file.kept === 'folder' ? 'keptWithFolderText' : 'keptText');
  return t(mark === 'here' ? 'hereText' : 'elsewhereText');
}

/** Empty if nothing prevents fetching. */
export function blockedText(report: LocalCopies | null): string {
  if (report === null || report.blockedBy === null) return '';
  return t(report.blockedBy === 'disk-full' ? 'diskFull' : 'offlineDevices');
}
