/** The order of the list, which is stored per device, and sorting by last change. */
import type { KeyRow, TitlePage } from '../../../main/contract/index.ts';
import { toFolderEntries, isFolder, sortEntries, type ListEntry } from '../../client/key-tree.ts';

export const LIST_ORDERS = ['title', 'changed'] as const;
export type ListOrder = (typeof LIST_ORDERS)[number];

const STORAGE_KEY = 'ringleaf.list-order';

export function readListOrder(storage: Pick<Storage, 'getItem'>): ListOrder {
  return storage.getItem(STORAGE_KEY) === 'changed' ? 'changed' : 'title';
}

export function saveListOrder(storage: Pick<Storage, 'setItem'>, order: ListOrder): void {
  try {
    storage.setItem(STORAGE_KEY, order);
  } catch {
    // If the storage is full, only a preference is lost.
  }
}

/** The most recently changed keys of a folder, from the search index. A list needs them until all its pages are loaded. */
export interface RecentRows extends Pick<TitlePage, 'unindexed'> {
  readonly rows: readonly KeyRow[];
  /** The cursor of the next page; `undefined` at the end. */
  readonly next: string | undefined;
  /** Keys that changed before this time may be on later pages. Empty at the end. */
  readonly since: string;
  /** Some devices did not answer for one of the pages. */
  readonly isPartial: boolean;
}

export const NO_RECENT_ROWS: RecentRows = { rows: [], next: undefined, since: '', isPartial: false };

export function withRecentPage(
  { rows, isPartial }: RecentRows,
  { keys, next, partial, unindexed }: TitlePage,
): RecentRows {
  return {
    rows: rows.concat(keys),
    next,
    since: next === undefined ? '' : (keys.at(-1)?.writtenAt ?? ''),
    isPartial: partial ?? isPartial,
    ...(unindexed && { unindexed }),
  };
}

/**
 * Sorts folders by name, followed by the keys with the most recently changed first. Keys older than `recent.since` are
 * left out, because others may belong before them.
 */
export function sortByChange(listed: readonly ListEntry[], recent: RecentRows, folder: string): readonly ListEntry[] {
  const entries = new Map<string, ListEntry>();
  for (const entry of toFolderEntries(recent.rows, folder, false))
    if (isFolder(entry)) entries.set(entry.path, { ...entry, isSkipped: true });
    else entries.set(entry.key, entry);
  for (const entry of listed) entries.set(isFolder(entry) ? entry.path : entry.key, entry);
  const all = [...entries.values()];
  const rows = all.filter((entry): entry is KeyRow => !isFolder(entry) && entry.writtenAt >= recent.since);
  rows.sort((a, b) => Number(a.writtenAt < b.writtenAt) - Number(a.writtenAt > b.writtenAt));
  return sortEntries(all.filter(isFolder)).concat(rows);
}
