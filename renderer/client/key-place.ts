import type { KeyName } from '../../main/contract/index.ts';
import { visibleTitle, withSlashes } from '../../main/shared/meaning/rows.ts';
import { visible } from '../../main/shared/visible.ts';
import { folderName, visibleFolder } from './folder-names.ts';

/** The bucket and the folders of a key, for display: `Shed/Tools`. */
export function keyLocationText({ bucket, key }: KeyName): string {
  return visible(withSlashes([folderName(bucket), ...key.split('/').slice(0, -1)].join('/')));
}

/**
 * The title and the folder of an item, for display.
 * @param rowTitle Present for a row. A table has no subfolders.
 */
export function itemPlace(name: KeyName, rowTitle?: string): { readonly title: string; readonly folder: string } {
  const last = name.key.slice(name.key.lastIndexOf('/') + 1);
  return rowTitle === undefined && last !== ''
    ? { title: visibleTitle(last), folder: keyLocationText(name) }
    : { title: rowTitle ?? visibleTitle(name.key), folder: visibleFolder(name.bucket) };
}
