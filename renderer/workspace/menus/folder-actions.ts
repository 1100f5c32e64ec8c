/** The actions for a top-level folder or a table, shared by the header's menu and the tree. */
import {
  FileInput,
  FileOutput,
  FolderOutput,
  FolderX,
  History,
  PencilLine,
  Pin,
  SlidersHorizontal,
  Trash2,
} from '@lucide/svelte';
import type { App } from '../../context/app.svelte.ts';
import type { Movable } from '../../context/movable.ts';
import { localParts } from '../../status/local/lazy.svelte.ts';
import { present, type MenuItem } from './menu-item.ts';
import { t } from './messages.ts';

export function folderActions(app: App, bucket: string): readonly MenuItem[] {
  if (app.isPhone) return [];
  const { moves, overlays, router } = app;
  const folder = { bucket, key: '', isFolder: true };
  return present([
    {
      id: 'rename-folder',
      needs: 'editor',
      icon: PencilLine,
      label: t('renameFolder'),
      run: () => moves.openDialog(folder),
    },
    // Another team is the only destination of a top-level folder.
    app.copyTargets.length > 0 && {
      id: 'to-team',
      icon: FolderOutput,
      label: t(app.isReader ? 'toTeam' : 'menuMoveMany'),
      run: () => moves.askFor('team', [folder]),
    },
    { ...importAction(app, bucket, ''), startsGroup: true },
    { id: 'open-export', icon: FileOutput, label: t('export'), run: () => exportFolder(app, bucket) },
    {
      id: 'open-back',
      needs: 'editor',
      icon: History,
      label: t('restoreFolder'),
      startsGroup: true,
      run: () => overlays.showRestore(bucket, null),
    },
    { id: 'open-trash', icon: Trash2, label: t('trash'), key: 'd', run: () => router.go({ screen: 'trash', bucket }) },
    keepAction(app, [folder]),
    {
      id: 'bucket-settings',
      icon: SlidersHorizontal,
      label: t('folderSettings'),
      run: () => router.go({ screen: 'folder', bucket }),
    },
    {
      id: 'delete-folder',
      needs: 'editor',
      icon: FolderX,
      label: t('deleteFolder'),
      startsGroup: true,
      run: () => moves.askFor('deletion', [folder]),
    },
  ]);
}

export function importAction({ overlays }: App, bucket: string, folder: string): MenuItem {
  return {
    id: 'open-import',
    needs: 'editor',
    icon: FileInput,
    label: t('importFile'),
    run: () => overlays.showImport({ place: { bucket, folder } }),
  };
}

export function keepAction(app: App, items: readonly Movable[]): MenuItem | undefined {
  const action = localParts()?.localFilesOf(app).actionFor(items);
  return action && { ...action, icon: Pin };
}

/** The dialog exports the open folder. */
function exportFolder({ router, overlays }: App, bucket: string): void {
  if (router.route.screen !== 'keys' || router.route.bucket !== bucket) router.go({ screen: 'keys', bucket });
  overlays.show('export');
}
