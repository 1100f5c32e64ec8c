/**
 * The writes of a merge, and their undo.
 *
 * A save passes the context of the read on screen, so it replaces exactly those siblings and keeps any later one. Undo
 * cannot revive dots, so it writes the former contents again, starting with the base. If the siblings were written on
 * top of the merged value, that value would become their base, and each sibling would appear to have reverted the
 * other's edit.
 *
 *   C0 {S1 S2} ── save (C0) ──▶ M
 *                 put Base (C0) ──▶ M ∥ B' ── put S1 (C0 + B') ──▶ M ∥ S1' ── put S2 (M + B') ──▶ S1' ∥ S2'
 *
 * The merged value is replaced last, so an interrupted undo loses no edit.
 *
 * Source: Preguiça et al., "Dotted Version Vectors", 2010.
 */
import type { Api, KeyName, ReadResult, Sibling, WriteResult } from '../../../../main/contract/index.ts';
import type { Value } from './outcome.ts';
import { commonAncestorOf } from '../../../client/sibling.ts';
import { newWriteId } from '../../../../main/shared/write-id.ts';
import { createApartId } from '../../../../p2p/write-id.ts';
import { hasCode } from '../../../../main/shared/reads.ts';

export type WriteApi = Pick<Api, 'put' | 'delete' | 'get'>;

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

/** The replaced versions that have to be written again to undo a save. */
export interface Undo {
  readonly name: KeyName;
  /** Covers the saved value. The last pending version is written with this context. */
  readonly context: string;
  readonly pending: readonly (Sibling | 'deletion')[];
  /** Present if several versions are restored. They remain siblings until they are merged by hand. */
  readonly apart?: Apart;
  /** Keys that the save created. They are deleted last, after their contents have been restored. */
  readonly made: readonly NewKey[];
}

interface Apart {
  /** Covers the replaced siblings, and the base once it is rewritten. All versions but the last use this context. */
  readonly context: string;
  /** The base, until it has been rewritten. */
  readonly ground?: Sibling;
  /**
   * The contents that the undo writes or replaces; any other sibling is a concurrent write. Absent once the context for
   * the last version is known.
   */
  readonly own?: ReadonlySet<string>;
}

/** The state that an undo restores. */
export type Former = Pick<ReadResult, 'siblings' | 'base' | 'baseIsOld' | 'context'>;

export function undoOf(
  name: KeyName,
  read: Former,
  { context, newKeys, value }: Pick<Saved, 'context' | 'newKeys' | 'value'>,
): Undo {
  const distinct = new Map(read.siblings.map((sibling) => [contentOf(valueOf(sibling)), sibling]));
  const undo = { name, context, pending: [...distinct.values()], made: newKeys };
  if (distinct.size < 2) return undo;
  const ground = commonAncestorOf(read);
  const own = new Set([...distinct.keys(), contentOf(value)]);
  return {
    ...undo,
    apart: { context: read.context, ...(ground && { ground, own: own.add(contentOf(valueOf(ground))) }) },
  };
}

export function isUndone({ pending, made }: Undo): boolean {
  return pending.length === 0 && made.length === 0;
}

/** Performs one step of an undo and returns the remaining work, so that a failed undo can be resumed. */
export async function undoStep(api: WriteApi, undo: Undo): Promise<Undo> {
  const {
    name,
    apart,
    pending: [next, ...pending],
  } = undo;
  if (apart?.ground !== undefined) {
    const { ground, ...rest } = apart;
    return {
      ...undo,
      apart: {
        ...rest,
        context: (await writeMergedContent(api, name, apart.context, valueOf(ground), createApartId(newWriteId())))
          .context,
      },
    };
  }
  if (apart?.own !== undefined)
    return { ...undo, context: await contextOfOwn(api, undo, apart.own), apart: { context: apart.context } };
  if (next !== undefined) {
    const context = pending.length > 0 && apart !== undefined ? apart.context : undo.context;
    await writeMergedContent(api, name, context, valueOf(next), apart && createApartId(newWriteId()));
    return { ...undo, pending };
  }
  const [last, ...made] = undo.made;
  if (last !== undefined) await writeMergedContent(api, { bucket: name.bucket, key: last.key }, last.context, null);
  return { ...undo, made };
}

/**
 * Returns a context that also covers the rewritten base, so that the last version descends from the base too. After a
 * concurrent write, returns the old context instead; that leaves more conflicts but overwrites no edit.
 */
async function contextOfOwn(api: WriteApi, { name, context }: Undo, own: ReadonlySet<string>): Promise<string> {
  const read = await api.get(name).catch((error: unknown) => {
    if (!hasCode(error, 'QUORUM_UNREACHABLE')) throw error;
    return api.get({ ...name, r: 'one' });
  });
  return read.siblings.every((sibling) => own.has(contentOf(valueOf(sibling)))) ? read.context : context;
}

function valueOf(version: Sibling | 'deletion'): Content {
  return version === 'deletion' || version.deleted ? null : { ...version, value: version.value ?? '' };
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
  if (content === null) return api.delete({ ...options, context });
  const { value, encoding, contentType } = content;
  return api.put({ ...options, value, encoding, contentType, ...(context !== '' && { context }) });
}

function contentOf(content: Content): string {
  return content === null ? 'deleted' : JSON.stringify([content.encoding, content.contentType, content.value]);
}
