/** The pages of a list loaded so far. A subfolder is shown as one row, so the keys of a large subfolder are skipped. */
import type { KeyPage, KeyRow } from '../../../main/contract/index.ts';
import { folderToSkip, lastKeyIn } from '../../client/key-tree.ts';

export interface LoadedPages {
  /** In key order, without the skipped keys of the folders in `passed`. */
  readonly rows: readonly KeyRow[];
  readonly passed: ReadonlySet<string>;
  /** The cursor of the next page; `undefined` at the end. */
  readonly next: string | undefined;
  /** Partitions with no reachable owner. */
  readonly partial: readonly number[];
  /** Some partition was read from too few devices, so rows may be stale. */
  readonly isMaybeOld: boolean;
}

export const NOTHING_LISTED: LoadedPages = {
  rows: [],
  passed: new Set(),
  next: undefined,
  partial: [],
  isMaybeOld: false,
};

/**
 * Appends a page.
 * @param folder The open folder; `undefined` for a flat list, which skips nothing.
 */
export function withPage(
  { rows, passed, partial, isMaybeOld }: LoadedPages,
  page: KeyPage,
  folder: string | undefined,
): LoadedPages {
  const read = {
    rows: rows.concat(page.keys),
    passed,
    partial: [...new Set([...partial, ...(page.partial ?? [])])],
    next: page.next,
    isMaybeOld: isMaybeOld || page.maybeStale === true,
  };
  const passes = page.next === undefined || folder === undefined ? undefined : folderToSkip(read.rows, folder);
  // Skip each folder only once: keys that contain the highest characters can sort after the skip cursor.
  if (passes === undefined || passed.has(passes)) return read;
  return { ...read, passed: new Set([...passed, passes]), next: lastKeyIn(passes) };
}
