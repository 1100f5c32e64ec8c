/** The actions for a whole folder, shared by all folder menus. */
import type { Restricted } from '../../context/access.ts';
import type { App } from '../../context/app.svelte.ts';
import { t } from './messages.ts';

export interface FolderAction extends Restricted {
  readonly id:
    | 'rename-folder'
    | 'to-team'
    | 'open-back'
    | 'open-trash'
    | 'open-mirror'
    | 'bucket-settings'
    | 'delete-folder';
  readonly label: string;
  /** The action's shortcut key in the list. */
  readonly key?: string;
  readonly run: () => void;
}

export function folderActions(
  { moves, overlays, router, copyTargets }: Pick<App, 'moves' | 'overlays' | 'router' | 'copyTargets'>,
  bucket: string,
): readonly FolderAction[] {
  const whole = { bucket, key: '', isFolder: true };
  return [
    { id: 'rename-folder', needs: 'editor', label: t('renameFolder'), run: () => moves.openDialog(whole) },
    ...(copyTargets.length > 0
      ? [{ id: 'to-team', label: t('toTeam'), run: () => moves.askFor('team', [whole]) } as const]
      : []),
    { id: 'open-back', needs: 'editor', label: t('restoreFolder'), run: () => overlays.showRestore(bucket, null) },
    { id: 'open-trash', label: t('trash'), key: 'd', run: () => router.go({ screen: 'trash', bucket }) },
    { id: 'open-mirror', label: t('mirrorFolder'), run: () => overlays.showMirror(bucket) },
    { id: 'bucket-settings', label: t('folderSettings'), run: () => router.go({ screen: 'folder', bucket }) },
    { id: 'delete-folder', needs: 'editor', label: t('deleteFolder'), run: () => moves.askFor('deletion', [whole]) },
  ];
}
