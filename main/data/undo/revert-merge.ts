/**
 * Reverts a merge M of the siblings S1 and S2. Dots cannot be revived, so their contents are written again, and the base
 * B before them. Without it, M would become their base, and each would appear to have reverted the other's edit.
 *
 *     M ─► M ∥ B' ─► M ∥ S1' ─► S1' ∥ S2'
 *
 * M is replaced last, so an interrupted undo loses no edit, and the key's siblings show how far it has come.
 */
import { contextOfToken, covers, difference, type ReadOutcome, type ReadSibling } from '../../../p2p/index.ts';
import { asLastChanged, type CausalContext, union, unionOf, withLastChange, withoutMarks } from '../../../p2p/index.ts';
import { createWriteId, hasWriteId } from '../../../p2p/write-id.ts';
import type { Keys } from '../../base/engine/keys.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import { decodeValue } from '../../base/formats/values.ts';
import { covering, dotOf, hashOfParts, isLive } from '../../base/formats/versions.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName, Params } from '../../contract/index.ts';
import { t } from '../../shared/messages/errors.ts';
import { closingMarks, revivingMarks } from '../moves/index.ts';
import { DELETION, dotsOf, hashOfVersion, decodeJournalVersion, storedOf, versionsBefore } from './journal.ts';
import type { Version, WriteEntry } from './journal.ts';

type Change = Pick<ReadSibling, 'writtenBy' | 'writtenAt'>;
/** A write of the undo: the base, or the position of a version. */
type Part = number | 'base';
type Request = Params<'restoreConflict'>;

interface Replaced {
  readonly version: Version;
  /** `undefined` in journals of earlier releases. The restored version is then the undo's own. */
  readonly change: Change | undefined;
}

interface Undo {
  readonly id: string;
  readonly name: KeyName;
  readonly versions: readonly Replaced[];
  /** The position of `versions[0]` among all versions, and their number. */
  readonly from: number;
  readonly total: number;
  readonly base: Replaced | undefined;
  /** The versions had no ancestor in common, not even an old one. */
  readonly areUnrelated: boolean;
  /** Every write also covers this context. */
  readonly context?: string;
}

/** The fields of a journal entry that `revertMerge` needs to undo the write with this id. */
export function describeMerge(
  writeId: string,
  replaced: readonly ReadSibling[],
  { base, isBaseOld = false }: Pick<ReadOutcome, 'base' | 'isBaseOld'>,
): Required<Pick<WriteEntry, 'before' | 'merge'>> {
  const deletions = replaced.filter((one) => !isLive(one)).map(lastChangeOf);
  return {
    before: storedOf(replaced),
    merge: {
      writeId,
      hasDeletion: deletions.length > 0,
      changes: replaced.filter(isLive).map(lastChangeOf),
      deletions,
      ...(isBaseOld ? { isBaseOld } : base && { base: storedOf([base])[0], baseChange: lastChangeOf(base) }),
    },
  };
}

/** Versions that others have written beside the merge stay. If one has replaced it, the key is `kept`. */
export async function revertMerge(
  keys: Keys,
  entry: WriteEntry,
  merge: NonNullable<WriteEntry['merge']>,
  id: string,
): Promise<'reverted' | 'kept'> {
  const name = { bucket: entry.bucket, key: entry.key };
  const before = [
    ...versionsBefore(entry).map((version, at) => ({ version, change: merge.changes?.[at] })),
    ...(merge.deletions ?? (merge.hasDeletion ? [undefined] : [])).map((change) => ({ version: DELETION, change })),
  ];
  const versions = [
    ...new Map(before.map((one) => [JSON.stringify([hashOfVersion(one.version), one.change]), one])).values(),
  ];
  const base = merge.base && { version: decodeJournalVersion(merge.base), change: merge.baseChange };
  const areUnrelated = base === undefined && merge.isBaseOld !== true && !merge.hasDeletion;
  const undo = { id, name, versions, from: 0, total: versions.length, base, areUnrelated };

  const { siblings } = await keys.read(name);
  const merged = siblings.filter(({ writeId }) => writeId === merge.writeId);
  const own = restoredBy(undo, siblings);
  if (merged.length === 0) return own.length > 0 || dotsOf(siblings) === entry.dots ? 'reverted' : 'kept';
  await writeVersions(keys, undo, merged, own);
  return 'reverted';
}

/**
 * Like `revertMerge`, for a write that belongs to no job. The caller has kept the versions.
 * @throws ApiError `CHANGED_MEANWHILE` if another value has replaced the written one.
 */
export async function restoreConflict(keys: Keys, request: Request): Promise<void> {
  const { bucket, key, id, context, from, total } = request;
  const name = { bucket, key };
  const versions = request.versions.map(decodeReplaced);
  const base = typeof request.base === 'object' ? decodeReplaced(request.base) : undefined;
  const undo = { id, name, versions, from, total, base, areUnrelated: request.base === 'none' };

  const { siblings } = await keys.read(name);
  const written = withoutMarks(contextOfToken(bucket, key, context));
  const hash = hashOfVersion(decodeContent(request.result));
  // An edit or a rename that was undone in between has given the result another dot.
  const repeatsResult = (one: ReadSibling): boolean =>
    one.origin !== 'apart' && hashOfVersion(one) === hash && difference(written, one.past).upper.size === 0;
  const merged = siblings.filter((one) => covers(written, dotOf(one.dot)) || repeatsResult(one));
  const own = restoredBy(undo, siblings);
  if (merged.length > 0) return writeVersions(keys, undo, merged, own);
  // A deletion may have been reaped, and no later version includes what it has deleted.
  if (request.result === null) return writeVersions(keys, { ...undo, context }, [], own);
  if (own.length === 0) throw new ApiError('CHANGED_MEANWHILE', t.phrase('changedMeanwhile'));
}

/** @param own The siblings that this undo has already written. */
async function writeVersions(
  keys: Keys,
  undo: Undo,
  merged: readonly ReadSibling[],
  own: readonly ReadSibling[],
): Promise<void> {
  const { name, base, context, total } = undo;
  const target = { ...name, ...(context !== undefined && { context }) };
  const deletions = merged.filter((one) => !isLive(one));
  // Beside a deletion, a write without ancestors would begin another record.
  const areUnrelated = undo.areUnrelated && merged.some(isLive);
  const write = (part: Part, replaced: Replaced, past: CausalContext): Promise<string> => {
    const writeId = writeIdOf(undo, part, areUnrelated ? replaced.change : distinctChangeOf(part, replaced));
    return keys.write({ ...target, ...replaced.version, past, writeId });
  };
  let past = unionOf([
    ...[...merged, ...own].map((one) => (isPart(undo, 'base', one) ? covering([one]) : one.past)),
    ...(deletions.length > 0 ? [await revivingMarks(keys, name, deletions)] : []),
    closingMarks(contextOfToken(name.bucket, name.key, context ?? '')),
  ]);
  if (base !== undefined && total > 1 && own.length === 0)
    past = contextOfToken(name.bucket, name.key, await write('base', base, past));
  // Only the last version may then descend from S1 and S2, or one of them would pass for the base.
  if (areUnrelated) past = difference(past, withoutMarks(past));
  for (const [index, version] of undo.versions.entries()) {
    const at = undo.from + index;
    if (at === total - 1) past = union(past, covering(merged));
    if (!own.some((one) => isPart(undo, at, one))) await write(at, version, past);
  }
}

/**
 * Dates a record one millisecond later, and its base one earlier. With exactly the author and time of a replaced version,
 * members since release 0.6 would take it for a late amendment of that version, and fold it into a sibling: see
 * `disputes/sides.ts`.
 */
function distinctChangeOf(part: Part, { version, change }: Replaced): Change | undefined {
  if (change === undefined || !isJsonType(version.contentType)) return change;
  return { ...change, writtenAt: change.writtenAt + (part === 'base' ? -1 : 1) };
}

function restoredBy(undo: Undo, siblings: readonly ReadSibling[]): readonly ReadSibling[] {
  const parts: Part[] = ['base', ...Array.from({ length: undo.total }, (_, at) => at)];
  return siblings.filter((one) => parts.some((part) => isPart(undo, part, one)));
}

function isPart(undo: Undo, part: Part, version: ReadSibling): boolean {
  return version.writeId === writeIdOf(undo, part) || hasWriteId(version, hashedId(`${undo.id}-${part}`));
}

function writeIdOf(undo: Undo, part: Part, change?: Change): string {
  const id = `${undo.id}-${part}`;
  if (undo.total === 1) return id;
  return change === undefined ? createWriteId('apart', id) : withLastChange(hashedId(id), { ...change, writeId: '' });
}

/** The last change shortens an id, so its beginning must be unique. */
function hashedId(id: string): string {
  return createWriteId('apart', hashOfParts(id));
}

function lastChangeOf(version: ReadSibling): Change {
  const { writtenBy, writtenAt } = asLastChanged(version);
  return { writtenBy, writtenAt };
}

function decodeReplaced({ content, writtenBy, writtenAt }: Request['versions'][number]): Replaced {
  return { version: decodeContent(content), change: { writtenBy, writtenAt } };
}

function decodeContent(content: Request['result']): Version {
  if (content === null) return DELETION;
  return { value: decodeValue(content.value, content.encoding), contentType: content.contentType };
}
