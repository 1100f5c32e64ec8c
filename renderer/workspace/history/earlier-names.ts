/** Finds the places in a history where the note was renamed or moved. */
import type { KeyName, RecordMove, Sibling } from '../../../main/contract/index.ts';
import { isSameKey } from '../../../main/shared/same-key.ts';
import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
import { t } from './messages.ts';
import { visibleFolder, visiblePlace } from '../../client/folder-names.ts';
import { moverName } from '../../client/writer.ts';

/**
 * Returns, by dot, a label for the first version under each later key, and for the versions of other records.
 * @param versions The current version, then the earlier ones, newest first.
 * @param moves Newest first. They name the mover, who need not be the author of the labelled version.
 */
export function moveLabels(
  name: KeyName,
  versions: readonly Sibling[],
  moves: readonly RecordMove[],
): ReadonlyMap<string, string> {
  const labels = new Map<string, string>();
  const unlabelled = new Set(moves);
  for (const [index, version] of versions.entries()) {
    const [from, to] = [versions[index + 1]?.at, version.at ?? name];
    if (from !== undefined && !isSameKey(from, to)) {
      const move = [...unlabelled].find((one) => isSameKey(one.from, from) && isSameKey(one.to, to));
      if (move !== undefined) unlabelled.delete(move);
      labels.set(version.dot, labelOf(partsOf(from), partsOf(to), moverName(move)));
    }
    if (version.otherRecord === true) labels.set(version.dot, t('otherRecord'));
  }
  return labels;
}

interface Parts {
  readonly folder: string;
  readonly title: string;
}

function labelOf(from: Parts, to: Parts, name: string | undefined): string {
  const { title, folder } = from;
  if (folder === to.folder)
    return name === undefined ? t('renamedFrom', { title }) : t('renamedFromBy', { title, name });
  const place = title === to.title ? folder : `${folder}/${title}`;
  return name === undefined ? t('movedFrom', { place }) : t('movedFromBy', { place, name });
}

function partsOf({ bucket, key }: KeyName): Parts {
  const slash = key.lastIndexOf('/');
  return {
    folder: slash < 0 ? visibleFolder(bucket) : visiblePlace(bucket, key.slice(0, slash)),
    title: visibleTitle(key.slice(slash + 1)),
  };
}
