/** The actions for a top-level folder or a table, shared by the header's menu and the tree. */
import {
  Copy,
  FileInput,
  FileOutput,
  FolderOutput,
  FolderX,
  History,
  Link,
  PencilLine,
  Pin,
  Printer,
  SlidersHorizontal,
  Star,
  Trash2,
} from '@lucide/svelte';
import type { KeyName } from '../../../main/contract/index.ts';
import { displayMessageOf } from '../../client/client.ts';
import { folderName } from '../../client/folder-names.ts';
import { viewLink } from '../../content/notes/view-links.ts';
import type { App } from '../../context/app.svelte.ts';
import type { Movable } from '../../context/movable.ts';
import { localParts } from '../../status/local/lazy.svelte.ts';
import { copySourceAndNotify, notify } from '../../ui/feedback/notices.ts';
import type { Favourites } from './favourites.svelte.ts';
import { present, type MenuItem } from './menu-item.ts';
import { t } from './messages.ts';

export function folderActions(app: App, favourites: Favourites, bucket: string, isTable: boolean): readonly MenuItem[] {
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
    ...(isTable ? tableActions(app, favourites, bucket) : []),
    // Another team is the only destination of a top-level folder.
    app.copyTargets.length > 0 && {
      id: 'to-team',
      icon: FolderOutput,
      label: t(app.isReader ? 'toTeam' : 'menuMoveMany'),
      run: () => moves.askFor('team', [folder]),
    },
    { ...importAction(app, bucket, ''), startsGroup: true },
    { id: 'open-export', icon: FileOutput, label: t('export'), run: () => exportFolder(app, bucket) },
    isTable && { id: 'print-table', icon: Printer, label: t('print'), run: () => printTable(app, bucket) },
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
      label: t(isTable ? 'tableSettings' : 'folderSettings'),
      run: () => router.go({ screen: 'folder', bucket }),
    },
    {
      id: 'delete-folder',
      needs: 'editor',
      icon: isTable ? Trash2 : FolderX,
      label: t(isTable ? 'deleteTable' : 'deleteFolder'),
      startsGroup: true,
      run: () => moves.askFor('deletion', [folder]),
    },
  ]);
}

function tableActions(app: App, favourites: Favourites, bucket: string): readonly MenuItem[] {
  return [
    {
      id: 'duplicate-table',
      needs: 'editor',
      icon: Copy,
      label: t('menuDuplicate'),
      run: () =>
        void app.undo
          .expect(import('./duplicate-table.ts').then(({ duplicateTable }) => duplicateTable(app, bucket)))
          .catch((error: unknown) => notify('error', displayMessageOf(error))),
    },
    { ...favouriteAction(favourites, [{ bucket, key: '' }]), id: 'favourite-table' },
    { id: 'copy-table-link', icon: Link, label: t('menuCopyLink'), run: () => copyTableLink(bucket) },
  ];
}

export function favouriteAction(favourites: Favourites, names: readonly KeyName[]): MenuItem {
  const areFavourites = names.every((name) => favourites.has(name));
  return {
    id: 'favourite',
    icon: Star,
    label: t(areFavourites ? 'menuRemoveFavourite' : 'menuAddFavourite'),
    run: () => favourites.set(names, !areFavourites),
  };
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

/** Without its leading `!`, an embedded view is a link. */
function copyTableLink(bucket: string): void {
  const link = viewLink({ bucket, view: '', label: folderName(bucket) }).slice(1);
  void copySourceAndNotify(link, t('linkCopied'), t('linkNotCopied'));
}

/** Opens the table first, and closes its open row, which would be printed instead. */
function printTable({ router, overlays }: App, bucket: string): void {
  const { route } = router;
  if (route.screen !== 'keys' || route.bucket !== bucket || route.key !== undefined)
    router.go({ screen: 'keys', bucket });
  overlays.tableToPrint = bucket;
}

/** The dialog exports the open folder. */
function exportFolder({ router, overlays }: App, bucket: string): void {
  if (router.route.screen !== 'keys' || router.route.bucket !== bucket) router.go({ screen: 'keys', bucket });
  overlays.show('export');
}
