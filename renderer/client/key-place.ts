import type { KeyName } from '../../main/contract/index.ts';
import { withSlashes } from '../../main/shared/meaning/rows.ts';
import { visible } from '../../main/shared/visible.ts';
import { folderName } from './folder-names.ts';

/** The bucket and the folders of a key, for display: `Shed/Tools`. */
export function keyLocationText({ bucket, key }: KeyName): string {
  return visible(withSlashes([folderName(bucket), ...key.split('/').slice(0, -1)].join('/')));
}
