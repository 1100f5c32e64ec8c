/**
 * Groups a bucket's rows into folders and keys. Folder paths end with `/` and come first. A key's entry is the row
 * object itself, so a long list needs no extra memory.
 */
import type { KeyRow } from '../../main/contract/index.ts';
import { withSlashes } from '../../main/shared/meaning/rows.ts';
import { compareNames } from '../ui/format/name-order.ts';

export interface FolderEntry {
  readonly path: string;
  readonly name: string;
  readonly keys: number;
  readonly conflicts: number;
  /** The listing skipped the rest of this folder, so `keys` is a lower bound. */
  readonly isSkipped: boolean;
}

export type ListEntry = FolderEntry | KeyRow;

/** The listing counts this many keys of a subfolder, then skips the rest. */
export const COUNTED_IN_FOLDER = 200;
/** The highest code point. It sorts last in UTF-8. */
const LAST_CHARACTER = '\u{10ffff}';
const LAST_CHARACTER_BYTES = 4;
const KEY_BYTES_MAX = 1_024;

export function isFolder(entry: ListEntry): entry is FolderEntry {
  return 'path' in entry;
}

export function listEntryId(entry: ListEntry): string {
  return isFolder(entry) ? `folder:${entry.path}` : `key:${entry.key}`;
}

/** The direct children of `folder`, or all rows while searching. `passed` holds the subfolders that were skipped. */
export function toFolderEntries(
  rows: readonly KeyRow[],
  folder: string,
  searching: boolean,
  passed: ReadonlySet<string> = new Set(),
): readonly ListEntry[] {
  if (searching) return rows;
  const folders = new Map<string, FolderEntry>();
  const keys: KeyRow[] = [];
  for (const row of rows) {
    if (!row.key.startsWith(folder)) continue;
    const path = folderBelow(folder, row.key);
    if (path === undefined) keys.push(row);
    else
      addTo(folders, {
        path,
        name: withSlashes(path.slice(folder.length)),
        keys: 1,
        conflicts: Number(row.siblings > 1),
        isSkipped: passed.has(path),
      });
  }
  return [...folders.values(), ...keys];
}

/** Adds the subfolders of `folder` that have no keys, unless they are listed. */
export function withEmptyFolders(
  entries: readonly ListEntry[],
  folder: string,
  paths: readonly string[],
): readonly ListEntry[] {
  if (paths.length === 0) return entries;
  return appendEntries(
    entries,
    paths.map((path) => ({
      path,
      name: withSlashes(path.slice(folder.length)),
      keys: 0,
      conflicts: 0,
      isSkipped: false,
    })),
  );
}

/** Sorts by name, folders first. */
export function sortEntries(entries: readonly ListEntry[]): readonly ListEntry[] {
  const nameOf = (entry: ListEntry): string => (isFolder(entry) ? entry.path : entry.key);
  return entries.toSorted((a, b) => Number(isFolder(b)) - Number(isFolder(a)) || compareNames(nameOf(a), nameOf(b)));
}

/**
 * Appends the entries of the next page and merges the counts of folders that occur in both, without regrouping old
 * rows.
 */
export function appendEntries(entries: readonly ListEntry[], more: readonly ListEntry[]): readonly ListEntry[] {
  const [had, has] = [foldersOf(entries), foldersOf(more)];
  if (has.length === 0) return entries.concat(more);
  const folders = new Map(had.map((entry) => [entry.path, entry]));
  for (const entry of has) addTo(folders, entry);
  const first: readonly ListEntry[] = [...folders.values()];
  return first.concat(entries.slice(had.length), more.slice(has.length));
}

/** The subfolder of the last row, if enough of its keys have been counted to skip the rest. */
export function folderToSkip(rows: readonly KeyRow[], folder: string): string | undefined {
  const path = folderBelow(folder, rows.at(-1)?.key ?? '');
  return path !== undefined && rows.at(-COUNTED_IN_FOLDER)?.key.startsWith(path) === true ? path : undefined;
}

/** The direct subfolder of `folder` that contains `key`, or `undefined` if the key is a direct child. */
function folderBelow(folder: string, key: string): string | undefined {
  const slash = key.indexOf('/', folder.length);
  return slash <= folder.length ? undefined : key.slice(0, slash + 1);
}

/** A key that sorts after all keys in the folder, except those that themselves continue with the highest code point. */
export function lastKeyIn(folder: string): string {
  const bytes = new TextEncoder().encode(folder).length;
  return folder + LAST_CHARACTER.repeat(Math.max(0, Math.floor((KEY_BYTES_MAX - bytes) / LAST_CHARACTER_BYTES)));
}

/** Inserts or replaces a row, keeping the rows sorted by key. */
export function withRow(rows: readonly KeyRow[], row: KeyRow): readonly KeyRow[] {
  const others = rows.filter((other) => other.key !== row.key);
  const at = indexOrEnd(others, (other) => other.key > row.key);
  return [...others.slice(0, at), row, ...others.slice(at)];
}

export function withoutKey(rows: readonly KeyRow[], key: string): readonly KeyRow[] {
  return rows.filter((row) => row.key !== key);
}

function addTo(folders: Map<string, FolderEntry>, more: FolderEntry): void {
  const had = folders.get(more.path);
  const sum = had && {
    ...had,
    keys: had.keys + more.keys,
    conflicts: had.conflicts + more.conflicts,
    isSkipped: had.isSkipped || more.isSkipped,
  };
  folders.set(more.path, sum ?? more);
}

function foldersOf(entries: readonly ListEntry[]): readonly FolderEntry[] {
  return entries
    .slice(
      0,
      indexOrEnd(entries, (entry) => !isFolder(entry)),
    )
    .filter(isFolder);
}

function indexOrEnd<T>(list: readonly T[], is: (one: T) => boolean): number {
  const at = list.findIndex(is);
  return at === -1 ? list.length : at;
}
