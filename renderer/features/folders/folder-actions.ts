/** The actions for a whole folder, shared by all folder menus. */
import type { App } from '../../context/app.svelte.ts';
import { t } from './messages.ts';

export interface FolderAction {
  readonly id: 'rename-folder' | 'open-back' | 'open-trash' | 'bucket-settings';
  readonly label: string;
  /** The action's shortcut key in the list. */
  readonly key?: string;
  readonly run: () => void;
}

export function folderActions(
  { moves, overlays, router }: Pick<App, 'moves' | 'overlays' | 'router'>,
  bucket: string,
): readonly FolderAction[] {
  return [
    { id: 'rename-folder', label: t('renameFolder'), run: () => moves.openDialog({ bucket, key: '', isFolder: true }) },
    { id: 'open-back', label: t('restoreFolder'), run: () => overlays.showRestore(bucket, null) },
    { id: 'open-trash', label: t('trash'), key: 'd', run: () => router.go({ screen: 'trash', bucket }) },
    { id: 'bucket-settings', label: t('folderSettings'), run: () => router.go({ screen: 'folder', bucket }) },
  ];
}
