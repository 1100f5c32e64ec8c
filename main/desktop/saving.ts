import { join } from 'node:path';
import type { Event, FileFilter, SaveDialogOptions } from 'electron';
import type { FileSaved, FileSaving } from '../contract/desktop.ts';
import { openAt, placeToOpen, type OpeningParts } from './opening.ts';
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
  /** Where the system's dialog begins. */
  readonly folder: () => string;
  /** Called now and then for each file that the page gave. */
  readonly onProgress: (saving: FileSaving) => void;
  /** Called for each file that the page gave. */
  readonly onEnd: (saved: FileSaved) => void;
  /** Why what is at this address could not be read; empty if it could. */
  readonly troubleAt: (url: string) => string;
  readonly opening: OpeningParts;
}

export interface Saving {
  /** Files are being written. */
  readonly isBusy: boolean;
  /** The file at this address is to be opened, not saved. */
  opens(url: string): void;
  /** The file at this address is not wanted any more. */
  stop(url: string): void;
}

/**
 * Files that the page gives to be saved: the system asks where to, and the page is told what came of
 * it, which a browser tells nobody. What Chromium cannot write whole it takes away.
 */
export function watchSaving(
  session: SavingSession,
  { folder, onProgress, onEnd, troubleAt, opening }: SavingParts,
): Saving {
  const toOpen = new Set<string>();
  const underWay = new Map<string, SavingItem>();
  session.on('will-download', (event, item) => {
    // Not the page's own: another listener has refused it.
    if (event.defaultPrevented) return;
    const name = item.getFilename();
    const url = item.getURL();
    const isOpened = toOpen.delete(url);
    try {
      if (isOpened) item.setSavePath(placeToOpen(name, opening));
      // Without a title the dialog has the address of the blob for one.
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
      // It might go on by itself, and would break at the same place: the disk is full, or the folder is gone.
      isBroken = true;
      item.cancel();
    });
    item.once('done', (_event, state) => {
      underWay.delete(url);
      const trouble = troubleAt(url);
      const outcome = state === 'completed' ? 'saved' : isBroken || state === 'interrupted' ? 'failed' : 'cancelled';
      const path = item.getSavePath();
      if (isOpened && outcome === 'saved')
        openAt(path, opening).catch((error: unknown) => console.error(`cannot open a copy: ${String(error)}`));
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
