/** Looks up folders by bucket and by title. */
import type { TitledFolder } from '../contract/index.ts';

export type FolderTitles = readonly TitledFolder[];

export function titleOfBucket(folders: FolderTitles, bucket: string): string {
  return folders.find((folder) => folder.bucket === bucket)?.title ?? bucket;
}

/**
 * The buckets that the first segment of an absolute link may mean, in the order of look-up. Earlier holders of a title
 * come first, so that a link keeps its target when another folder takes the title.
 */
export function bucketsCalled(folders: FolderTitles, name: string): readonly string[] {
  const holders = [
    ...folders.filter(({ formerTitles }) => formerTitles.includes(name)),
    ...folders.filter(({ title }) => title === name),
  ];
  return [...new Set([name, ...holders.map(({ bucket }) => bucket)])];
}

/** The inverse of `bucketsCalled`. */
export function namesOfBucket(folders: FolderTitles, bucket: string): readonly string[] {
  const folder = folders.find((one) => one.bucket === bucket);
  return folder === undefined ? [bucket] : [bucket, folder.title, ...folder.formerTitles];
}
