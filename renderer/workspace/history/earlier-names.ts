/** Finds the places in a history where the note was renamed or moved. */
import type { KeyName, Sibling } from '../../../main/contract/index.ts';
import { isSameKey } from '../../../main/shared/same-key.ts';
import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
import { t } from './messages.ts';
import { visibleFolder, visiblePlace } from '../../client/folder-names.ts';

/**
 * Returns, by dot, a label for the first version under each later key, and for the versions of other records.
 * @param versions The current version, then the earlier ones, newest first.
 */
export function moveLabels(name: KeyName, versions: readonly Sibling[]): ReadonlyMap<string, string> {
  const labels = new Map<string, string>();
  for (const [index, version] of versions.entries()) {
    const [from, to] = [versions[index + 1]?.at, version.at ?? name];
    if (from !== undefined && !isSameKey(from, to)) labels.set(version.dot, labelOf(partsOf(from), partsOf(to)));
    if (version.otherRecord === true) labels.set(version.dot, t('otherRecord'));
  }
  return labels;
}

interface Parts {
  readonly folder: string;
  readonly title: string;
}

function labelOf(from: Parts, to: Parts): string {
  if (from.folder === to.folder) return t('renamedFrom', { title: from.title });
  return t('movedFrom', { place: from.title === to.title ? from.folder : `${from.folder}/${from.title}` });
}

function partsOf({ bucket, key }: KeyName): Parts {
  const slash = key.lastIndexOf('/');
  return {
    folder: slash < 0 ? visibleFolder(bucket) : visiblePlace(bucket, key.slice(0, slash)),
    title: visibleTitle(key.slice(slash + 1)),
  };
}
