/** The items that can be moved or deleted together, and the names they get in another folder. */
import type { KeyName } from '../../main/contract/index.ts';
import { parentOf } from '../../main/shared/links/resolve.ts';
import { folderName } from '../client/folder-names.ts';

/** A key or, with `isFolder`, all keys that start with `key`. An empty `key` then means the whole bucket. */
export interface Movable extends KeyName {
  readonly isFolder: boolean;
  /** The item's name below a destination folder. Defaults to the last segment of `key`. */
  readonly title?: string;
}

export function movableContains(item: Movable, { bucket, key }: KeyName): boolean {
  return item.bucket === bucket && (item.isFolder ? key.startsWith(item.key) : key === item.key);
}

/** The item's name after a move into `folder`, whose key is empty or ends in a slash. */
export function nameIn(folder: KeyName, item: Movable): KeyName {
  return { bucket: folder.bucket, key: folder.key + (item.title ?? item.key.slice(parentOf(item.key).length)) };
}

/** Returns false if the folder is within one of the items, or if all of them are in it already. */
export function canMoveInto(items: readonly Movable[], folder: KeyName): boolean {
  if (items.some((item) => item.isFolder && movableContains(item, folder))) return false;
  return items.some((item) => item.bucket !== folder.bucket || item.key !== nameIn(folder, item).key);
}

/** The last segment of the key, or the name of a whole bucket. */
export function movableTitleOf({ bucket, key }: KeyName): string {
  return key === '' ? folderName(bucket) : key.slice(parentOf(key).length).replace(/\/$/, '');
}

/** A folder's bucket and prefix, for display. */
export function pathOf({ bucket, key }: KeyName): string {
  return `${folderName(bucket)}/${key}`.replace(/\/$/, '');
}
