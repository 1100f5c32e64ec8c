/**
 * Reverts a merge M of the siblings S1 and S2. Dots cannot be revived, so their contents are written again, and the base
 * B before them. Without it, M would become their base, and each would appear to have reverted the other's edit.
 *
 *     M ─► M ∥ B' ─► M ∥ S1' ─► S1' ∥ S2'
 *
 * M is replaced last, so an interrupted undo loses no edit, and the key's siblings show how far it has come.
 */
import { contextOfToken, difference, type ReadSibling, union, unionOf } from '../../../p2p/index.ts';
import { withLastChange, withoutMarks } from '../../../p2p/index.ts';
import { createWriteId, isByUndo } from '../../../p2p/write-id.ts';
import { covering, hashOfParts } from '../../base/formats/versions.ts';
import { DELETION, dotsOf, hashOfVersion, decodeJournalVersion, versionsBefore, type WriteEntry } from './journal.ts';
import type { Keys } from '../../base/engine/keys.ts';

/** Versions that others have written beside the merge stay. If one has replaced it, the key is `kept`. */
export async function revertMerge(
  keys: Keys,
  entry: WriteEntry,
  merge: NonNullable<WriteEntry['merge']>,
  undoId: string,
): Promise<'reverted' | 'kept'> {
  const name = { bucket: entry.bucket, key: entry.key };
  const before = [
    ...versionsBefore(entry).map((version, at) => ({ version, change: merge.changes?.[at] })),
    ...(merge.hasDeletion ? [{ version: DELETION, change: undefined }] : []),
  ];
  const versions = [...new Map(before.map((one) => [hashOfVersion(one.version), one])).values()];
  const idOf = (part: number | 'base'): string => {
    const id = `${undoId}-${part}`;
    if (versions.length === 1) return id;
    const change = part === 'base' ? undefined : versions[part]?.change;
    if (change === undefined) return createWriteId('apart', id);
    // The last change shortens the id, so its beginning must be unique.
    return withLastChange(createWriteId('apart', hashOfParts(id)), { ...change, writeId: '' });
  };
  const ids = versions.map((_, at) => idOf(at));

  const { siblings } = await keys.read(name);
  const merged = siblings.filter(({ writeId }) => writeId === merge.writeId);
  const own = siblings.filter((one) => isByUndo(one, undoId) || ids.includes(one.writeId));
  if (merged.length === 0) return own.length > 0 || dotsOf(siblings) === entry.dots ? 'reverted' : 'kept';

  const pastOf = (one: ReadSibling) => (one.writeId === idOf('base') ? covering([one]) : one.past);
  let past = unionOf([...merged, ...own].map(pastOf));
  if (merge.base !== undefined && versions.length > 1 && own.length === 0) {
    const context = await keys.write({ ...name, ...decodeJournalVersion(merge.base), past, writeId: idOf('base') });
    past = contextOfToken(name.bucket, name.key, context);
  }
  // Without a base, only the last version may descend from S1 and S2, or one of them would pass for the base.
  if (merge.base === undefined && !merge.hasDeletion) past = difference(past, withoutMarks(past));
  for (const [at, { version }] of versions.entries()) {
    if (at === versions.length - 1) past = union(past, covering(merged));
    if (!own.some(({ writeId }) => writeId === idOf(at)))
      await keys.write({ ...name, ...version, past, writeId: idOf(at) });
  }
  return 'reverted';
}
