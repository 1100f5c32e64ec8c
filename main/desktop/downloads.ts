import { join } from 'node:path';
import type { Event, FileFilter, SaveDialogOptions } from 'electron';
import type { FileSaved, FileSaving } from '../contract/device/desktop.ts';
import { openCopy, reserveCopyPath, type OpeningParts } from './opened-copies.ts';
import { t } from './messages.ts';

/** The parts of Electron's `DownloadItem` that are used here. */
export interface SavingItem {
  getURL(): string;
  getFilename(): string;
  getSavePath(): string;
  getReceivedBytes(): number;
  setSaveDialogOptions(options: SaveDialogOptions): void;
  setSavePath(path: string): void;
  cancel(): void;
  on(event: 'updated', handler: (event: Event, state: 'progressing' | 'interrupted') => void): unknown;
  once(event: 'done', handler: (event: Event, state: 'completed' | 'cancelled' | 'interrupted') => void): unknown;
}

export interface SavingSession {
  on(event: 'will-download', handler: (event: Event, item: SavingItem) => void): unknown;
}

export interface SavingParts {
  /** The initial folder of the save dialog. */
  readonly folder: () => string;
  readonly onProgress: (saving: FileSaving) => void;
  readonly onEnd: (saved: FileSaved) => void;
  /** The error from reading this URL, or an empty string. */
  readonly errorAt: (url: string) => string;
  readonly opening: OpeningParts;
}

export interface Downloads {
  /** True while any download is running. */
  readonly isBusy: boolean;
  /** Opens the next download of this URL instead of showing the save dialog. */
  opens(url: string): void;
  /** Cancels the download of this URL. */
  stop(url: string): void;
}

/**
 * Handles the page's downloads. It shows the save dialog and, unlike a browser, reports the result to the page.
 * Chromium deletes incomplete files.
 */
export function handleDownloads(
  session: SavingSession,
  { folder, onProgress, onEnd, errorAt, opening }: SavingParts,
): Downloads {
  const toOpen = new Set<string>();
  const underWay = new Map<string, SavingItem>();
  session.on('will-download', (event, item) => {
    // The listener in `security.ts` has blocked this download.
    if (event.defaultPrevented) return;
    const name = item.getFilename();
    const url = item.getURL();
    const isOpened = toOpen.delete(url);
    try {
      if (isOpened) item.setSavePath(reserveCopyPath(name, opening));
      // Without a title, the dialog would show the blob URL.
      else
        item.setSaveDialogOptions({
          title: t('saveFile', { name }),
          defaultPath: join(folder(), name),
          filters: filtersOf(name),
        });
    } catch {
      event.preventDefault();
      return onEnd({ url, outcome: 'failed', path: '' });
    }
    underWay.set(url, item);
    let isBroken = false;
    item.on('updated', (_event, state) => {
      if (state !== 'interrupted') return onProgress({ url, bytes: item.getReceivedBytes() });
      // Cancel instead of resuming: the disk is full or the folder is gone, so the download would fail again.
      isBroken = true;
      item.cancel();
    });
    item.once('done', (_event, state) => {
      underWay.delete(url);
      const trouble = errorAt(url);
      const outcome = state === 'completed' ? 'saved' : isBroken || state === 'interrupted' ? 'failed' : 'cancelled';
      const path = item.getSavePath();
      if (isOpened && outcome === 'saved')
        openCopy(path, opening).catch((error: unknown) => console.error(`cannot open a copy: ${String(error)}`));
      onEnd({ url, outcome, path, ...(outcome === 'failed' && trouble !== '' && { trouble }) });
    });
  });
  return {
    get isBusy() {
      return underWay.size > 0;
    },
    opens: (url) => void toOpen.add(url),
    stop: (url) => underWay.get(url)?.cancel(),
  };
}

function filtersOf(name: string): FileFilter[] {
  const [, extension] = /\.([a-z0-9]+)$/.exec(name) ?? [];
  return extension === undefined
    ? []
    : // eslint-disable-next-line ringleaf/no-bare-text -- the name of a format
      [{ name: extension === 'jsonl' ? 'JSON Lines' : extension.toUpperCase(), extensions: [extension] }];
}
