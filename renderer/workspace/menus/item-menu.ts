/** The menu of notes, rows, files and folders. Every place that shows one of them builds its menu here. */
import {
  ArrowRight,
  Copy,
  Download,
  FileUp,
  FolderOutput,
  Link,
  PencilLine,
  Plus,
  QrCode,
  Trash2,
} from '@lucide/svelte';
import type { KeyName } from '../../../main/contract/index.ts';
import { isFile, languageOf } from '../../../main/shared/content-type.ts';
import { linkTo } from '../../../main/shared/links/targets.ts';
import { displayMessageOf } from '../../client/client.ts';
import { asLinked } from '../../client/folder-names.ts';
import { getUploads } from '../../content/files/uploads.svelte.ts';
import { getApp } from '../../context/app.svelte.ts';
import type { Movable } from '../../context/movable.ts';
import { copySourceAndNotify, notify } from '../../ui/feedback/notices.ts';
import { duplicateNotes } from './duplicate.ts';
import { getFavourites } from './favourites.svelte.ts';
import { favouriteAction, folderActions, importAction, keepAction } from './folder-actions.ts';
import { present, type MenuItem, type OptionalItems } from './menu-item.ts';
import { t } from './messages.ts';

interface MenuPlace {
  /** The content type of a single record. */
  readonly contentType?: string | undefined;
  /** The top-level folder is shown as a table. */
  readonly isTable?: boolean;
  /** Absent if the item is open already. */
  readonly open?: () => void;
  /** These replace the defaults in a place that has a selection to update. */
  readonly duplicate?: () => void;
  readonly remove?: () => void;
  /** The actions that only this place can perform. */
  readonly extras?: OptionalItems;
}

/** Call it while a component initializes. */
export function itemMenu(): (items: readonly Movable[], place?: MenuPlace) => readonly MenuItem[] {
  const [app, favourites, uploads] = [getApp(), getFavourites(), getUploads()];
  const { moves, overlays } = app;

  function replace(name: KeyName): void {
    import('./replace-file.ts')
      .then(({ replaceFile }) => replaceFile(app, uploads, name))
      .catch((error: unknown) => notify('error', displayMessageOf(error)));
  }

  function download(name: KeyName): void {
    import('./download-note.ts')
      .then(({ downloadNote }) => downloadNote(app, name))
      .catch((error: unknown) => notify('error', displayMessageOf(error)));
  }

  function ofRecords(items: readonly Movable[], place: MenuPlace): OptionalItems {
    const names = items.map(({ bucket, key }) => ({ bucket, key }));
    return [
      {
        id: 'duplicate',
        needs: 'editor',
        icon: Copy,
        label: t('menuDuplicate'),
        run: place.duplicate ?? (() => void duplicateNotes(app, names)),
      },
      favouriteAction(favourites, names),
    ];
  }

  function ofRecord(
    { bucket, key, title }: Movable,
    { contentType = 'text/markdown', isTable }: MenuPlace,
  ): OptionalItems {
    const language = languageOf(contentType);
    // A table's rows are exported with their table.
    const isRow = language === 'json' && (isTable === true || title !== undefined || !/\.json$/i.test(key));
    return [
      { id: 'copy-link', icon: Link, label: t('menuCopyLink'), run: () => copyLink({ bucket, key }) },
      !app.isPhone &&
        !isRow && {
          id: 'download',
          icon: Download,
          label: t(language === 'markdown' ? 'download' : 'saveAs'),
          run: () => download({ bucket, key }),
        },
      isFile(contentType) && {
        id: 'replace-file',
        needs: 'editor',
        icon: FileUp,
        label: t('replaceFile'),
        run: () => replace({ bucket, key }),
      },
      !app.isPhone &&
        language === 'json' && {
          id: 'label',
          needs: 'editor',
          icon: QrCode,
          label: t('printLabel'),
          run: () => overlays.showLabels(bucket, [key]),
        },
    ];
  }

  function ofFolder({ bucket, key }: KeyName, isTable = false): OptionalItems {
    return [
      { id: 'new', needs: 'editor', icon: Plus, label: t('new'), run: () => overlays.showNew(bucket, key) },
      ...(key === ''
        ? folderActions(app, favourites, bucket, isTable)
        : [!app.isPhone && importAction(app, bucket, key)]),
    ];
  }

  return (items, place = {}) => {
    const count = items.length;
    const only = count === 1 ? items[0] : undefined;
    if (count === 0) return [];
    if (only?.key === '') return present(ofFolder(only, place.isTable));
    return present([
      only && place.open && { id: 'open', icon: ArrowRight, label: t('menuOpen'), run: place.open },
      ...(only?.isFolder === true ? ofFolder(only) : []),
      {
        id: 'rename',
        needs: 'editor',
        icon: PencilLine,
        label: t('move', { count }),
        run: () => moves.askFor('move', items),
      },
      // An editor finds the other teams in the move dialog.
      app.isReader &&
        app.copyTargets.length > 0 && {
          id: 'to-team',
          icon: FolderOutput,
          label: t('toTeam'),
          run: () => moves.askFor('team', items),
        },
      ...(items.some(({ isFolder }) => isFolder) ? [] : ofRecords(items, place)),
      ...(only?.isFolder === false ? ofRecord(only, place) : []),
      keepAction(app, items),
      ...present(place.extras ?? []).map((item, at) => ({ ...item, startsGroup: at === 0 })),
      {
        id: 'delete',
        needs: 'editor',
        icon: Trash2,
        label: t('delete', { count }),
        startsGroup: true,
        run: place.remove ?? (() => moves.askFor('deletion', items)),
      },
    ]);
  };
}

/** Copies an absolute link, which works in any note. */
function copyLink(name: KeyName): void {
  void copySourceAndNotify(linkTo(asLinked(name, ''), { bucket: '', key: '' }), t('linkCopied'), t('linkNotCopied'));
}
