/**
 * The writes of a merge, and their undo.
 *
 * A save passes the context of the read on screen, so it replaces exactly those siblings and keeps any later one.
 */
import type { Api, KeyName, Params, ReadResult, Sibling, WriteResult } from '../../../../main/contract/index.ts';
import type { Value } from './outcome.ts';
import { commonAncestorOf } from '../../../client/sibling.ts';
import { CALL_CHARS } from '../../../../main/shared/table-change.ts';
import { newWriteId } from '../../../../main/shared/write-id.ts';

export type WriteApi = Pick<Api, 'put' | 'delete' | 'get' | 'restoreConflict'>;

export interface Saved {
  /** Covers the replaced siblings and the merged value. */
  readonly context: string;
  /** The write reached fewer devices than its quorum. It is stored locally and will be replicated later. */
  readonly hereOnly: boolean;
  /** The number of siblings that arrived during the merge and were kept. */
  readonly others: number;
  /** Keys created by "Keep all". */
  readonly newKeys: readonly NewKey[];
  /** The content that was written. */
  readonly value: Content;
}

/** `null` is a deletion. */
export type Content = Value | null;

export interface NewKey {
  readonly key: string;
  /** The context of the key's first write. It does not cover later writes by others. */
  readonly context: string;
}

/** A write, and the state that it has replaced. */
export interface Undo extends Pick<Saved, 'context' | 'newKeys' | 'value'> {
  /** All attempts share this id, so that none repeats a write. */
  readonly id: string;
  readonly name: KeyName;
  readonly former: Pick<ReadResult, 'siblings' | 'base' | 'baseIsOld'>;
}

export function undoOf(
  name: KeyName,
  former: Undo['former'],
  { context, value, newKeys = [] }: Pick<Saved, 'context' | 'value'> & Partial<Pick<Saved, 'newKeys'>>,
): Undo {
  return { id: newWriteId(), name, former, context, value, newKeys };
}

/** Restores the replaced versions, and then deletes their copies. After a failure, another call continues. */
export async function runUndo(api: WriteApi, undo: Undo): Promise<void> {
  const { id, name, former } = undo;
  const [first] = former.siblings;
  if (first === undefined || former.siblings.every(({ deleted }) => deleted))
    await writeMergedContent(api, name, undo.context, null, id);
  else if (former.siblings.length === 1) await writeMergedContent(api, name, undo.context, contentOf(first), id);
  else await restoreSiblings(api, undo);
  for (const { key, context } of undo.newKeys) await writeMergedContent(api, { ...name, key }, context, null, id);
}

async function restoreSiblings(api: WriteApi, { id, name, former, context, value }: Undo): Promise<void> {
  const ancestor = commonAncestorOf(former);
  const areRelated = former.baseIsOld === true || former.siblings.some(({ deleted }) => deleted);
  // Values that are written over a deletion would begin another record.
  const base = ancestor?.deleted === false ? replacedOf(ancestor) : areRelated ? 'unknown' : 'none';
  const all = former.siblings.toSorted((a, b) => Number(a.deleted) - Number(b.deleted)).map(replacedOf);
  const request = { ...name, id, context, result: value && contentOf(value), base, total: all.length } as const;
  const chars = all.reduce((sum, { content }) => sum + (content?.value.length ?? 0), 0);
  const step = chars > CALL_CHARS ? 1 : all.length;
  for (let from = 0; from < all.length; from += step)
    await api.restoreConflict({ ...request, from, versions: all.slice(from, from + step) });
}

function replacedOf(version: Sibling): Params<'restoreConflict'>['versions'][number] {
  return { content: contentOf(version), writtenBy: version.writtenBy, writtenAt: Date.parse(version.writtenAt) };
}

function contentOf({ value, encoding, contentType }: Sibling | Value): Content {
  return value === null ? null : { value, encoding, contentType };
}

/** @param context Empty for a new key. */
export function writeMergedContent(
  api: WriteApi,
  name: KeyName,
  context: string,
  content: Content,
  writeId = newWriteId(),
): Promise<WriteResult> {
  const options = { ...name, writeId, fallback: true };
  if (content === null) return api.delete({ ...options, context, withPictures: true });
  const { value, encoding, contentType } = content;
  return api.put({ ...options, value, encoding, contentType, ...(context !== '' && { context }) });
}
