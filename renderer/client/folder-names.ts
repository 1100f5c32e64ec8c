/**
 * The names under which the window shows top-level folders. Requests, routes and stored settings use bucket names. A
 * page shows one team, so the names are global, like its language.
 */
import type { Api, KeyName } from '../../main/contract/index.ts';
import { shownTitle } from '../../main/shared/meaning/rows.ts';
import { bucketsCalled, titleOfBucket, type FolderTitles } from '../../main/shared/folder-titles.ts';
import { visible, visibleKey } from '../../main/shared/visible.ts';
import { t } from './messages.ts';

export interface FolderNames {
  readonly titles: FolderTitles;
  /** By bucket. */
  readonly names: ReadonlyMap<string, string>;
}

let current = (): FolderNames => ({ titles: [], names: new Map() });

/** @param read Reads reactive state, so that texts follow a rename. */
export function provideFolderNames(read: () => FolderNames): void {
  current = read;
}

/** Folders with the same title also show their bucket. Beside a listed folder, a deleted one is marked as earlier. */
export function folderNamesOf(titles: FolderTitles, listed: readonly string[], all: readonly string[]): FolderNames {
  const names = new Map(titles.map(({ bucket, title }) => [bucket, title]));
  const earlier = all.filter((bucket) => !listed.includes(bucket));
  for (const title of new Set(names.values())) {
    const holders = bucketsCalled(titles, title).filter((bucket) => titleOfBucket(titles, bucket) === title);
    for (const group of [listed, earlier]) {
      const same = holders.filter((bucket) => group.includes(bucket));
      const isReplaced = group === earlier && holders.some((bucket) => listed.includes(bucket));
      for (const bucket of same) {
        const name = same.length > 1 && bucket !== title ? `${title} (${bucket})` : title;
        names.set(bucket, isReplaced ? t('earlierFolder', { name }) : name);
      }
    }
  }
  return { titles, names };
}

export function folderTitles(): FolderTitles {
  return current().titles;
}

export function folderTitle(bucket: string): string {
  return titleOfBucket(folderTitles(), bucket);
}

/** The title, with an addition if another folder has it too. */
export function folderName(bucket: string): string {
  return current().names.get(bucket) ?? bucket;
}

export function visibleFolder(bucket: string): string {
  return visible(folderName(bucket));
}

/**
 * Names the folders that an answer leaves out. Empty if there are none.
 * @param listed The team's folders, if known. A deleted folder keeps its setting, but is not named.
 */
export function unindexedText(unindexed: readonly string[] = [], listed: readonly string[] | null = null): string {
  const names = unindexed.filter((bucket) => listed?.includes(bucket) ?? true).map(visibleFolder);
  return names.length === 0 ? '' : t('unindexed', { names: names.join(', ') });
}

export function visiblePlace(bucket: string, key: string): string {
  return visibleKey(folderName(bucket), shownTitle(key));
}

/** Replaces the bucket by its title for a link from another folder, unless the title could lead elsewhere. */
export function asLinked({ bucket, key }: KeyName, from: string): KeyName {
  const title = folderTitle(bucket);
  const isClear =
    !title.includes('/') &&
    !bucketsCalled(folderTitles(), title).some((other) => other !== bucket && current().names.has(other));
  return { bucket: bucket !== from && title !== from && isClear ? title : bucket, key };
}

/**
 * Returns the bucket that a typed name means, which may be that of a new folder.
 * @param ask `findFolder` for a preview, and `claimFolder` before a write.
 * @throws If several folders have the title.
 */
export async function bucketOfTyped(typed: string, ask: Api['findFolder']): Promise<string> {
  // macOS reports file names in NFD, and members store names in NFC.
  const title = typed.normalize('NFC');
  for (const [bucket, name] of current().names) if (name === title && name !== folderTitle(bucket)) return bucket;
  const { existing, bucket } = await ask({ title });
  if (existing.length > 1 && bucket !== title)
    throw new Error(t('ambiguousFolder', { names: existing.map(visibleFolder).join(', ') }));
  return bucket;
}
