/**
 * Saving a merge and taking it back.
 *
 * A save hands back the context of the reading that was shown, so it replaces exactly those
 * siblings; one that came later stays. Undo cannot revive dots: it writes the former contents
 * again, the common version first. Were the siblings written on the merged value itself, that would
 * be their common version, and the rules would take each side's lack of the other's edit for an edit.
 *
 *   C0 {S1 S2} ── save (C0) ──▶ M
 *                 put Base (C0) ──▶ M ∥ B' ── put S1 (C0 + B') ──▶ M ∥ S1' ── put S2 (M + B') ──▶ S1' ∥ S2'
 *
 * The merged value is replaced last: wherever this breaks off, everybody's work stands there.
 *
 * Source: Preguiça et al., "Dotted Version Vectors", 2010.
 */
import type { Api, KeyName, ReadResult, Sibling, WriteOptions, WriteResult } from '../../../../main/contract/index.ts';
import type { Plan, Value } from './outcome.ts';
import { writersShort } from '../../../client/writer.ts';
import { commonOf } from '../../../client/sibling.ts';
import type { Column } from './siblings.ts';
import { newWriteId } from '../../../../main/shared/write-id.ts';
import { APART } from '../../../../p2p/write-id.ts';
import { t } from '../messages.ts';
import { inEnglish } from '../../../../main/shared/i18n/translator.ts';

export type WriteApi = Pick<Api, 'put' | 'delete' | 'get'>;

export interface Saved {
  /** Covers what was shown and the merged value. */
  readonly context: string;
  /** True: fewer devices than asked for hold it; it is safe here and will be handed on. */
  readonly hereOnly: boolean;
  /** Siblings that came while merging and stay. */
  readonly others: number;
  /** Keys made by keeping all. */
  readonly newKeys: readonly NewKey[];
  /** What it wrote. */
  readonly value: Content;
}

/** `null`: a deletion. */
export type Content = Value | null;

export interface NewKey {
  readonly key: string;
  /** Context of its first write: later writes of others to it are not covered. */
  readonly context: string;
}

/** The replaced versions that have to be written again to undo a save. */
export interface Undo {
  readonly name: KeyName;
  /** Covers what the save wrote. The last version is written over that. */
  readonly context: string;
  readonly pending: readonly (Sibling | 'deletion')[];
  /** They were several, and stay so until a person merges them. */
  readonly apart?: Apart;
  /** Keys that the save made; they go last, when all that was in them is back. */
  readonly made: readonly NewKey[];
}

interface Apart {
  /** Covers what the save replaced, and the common version once that is there again: all but the last version are written with it. */
  readonly context: string;
  /** The common version, until it is written again. */
  readonly ground?: Sibling;
  /** Contents that the undo writes or replaces: anything else is by somebody who wrote meanwhile. Absent once the last version's context is known. */
  readonly own?: ReadonlySet<string>;
}

/** What is to be brought back. */
export type Former = Pick<ReadResult, 'siblings' | 'base' | 'baseIsOld' | 'context'>;

export async function savePlan(api: WriteApi, name: KeyName, context: string, plan: Plan): Promise<Saved> {
  const [first, ...rest] = plan.do === 'split' ? plan.columns : [];
  const value = plan.do === 'put' ? plan : (first ?? null);
  const taken = new Set([name.key]);
  const newKeys: NewKey[] = [];
  for (const column of rest) {
    const key = await freeKey(api, name, column, taken);
    const { context: written } = await write(api, { bucket: name.bucket, key }, '', column);
    newKeys.push({ key, context: written });
  }
  return savedOf(await write(api, name, context, value), newKeys, value);
}

export function undoOf(
  name: KeyName,
  read: Former,
  { context, newKeys, value }: Pick<Saved, 'context' | 'newKeys' | 'value'>,
): Undo {
  const distinct = new Map(read.siblings.map((sibling) => [contentOf(valueOf(sibling)), sibling]));
  const undo = { name, context, pending: [...distinct.values()], made: newKeys };
  if (distinct.size < 2) return undo;
  const ground = commonOf(read);
  const own = new Set([...distinct.keys(), contentOf(value)]);
  return {
    ...undo,
    apart: { context: read.context, ...(ground && { ground, own: own.add(contentOf(valueOf(ground))) }) },
  };
}

export function isUndone({ pending, made }: Undo): boolean {
  return pending.length === 0 && made.length === 0;
}

/** Writes one version again, or deletes a key that was made; answers what is left, so that a failure can be taken up again. */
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
        context: (await write(api, name, apart.context, valueOf(ground), APART + newWriteId())).context,
      },
    };
  }
  if (apart?.own !== undefined)
    return { ...undo, context: await contextOfOwn(api, undo, apart.own), apart: { context: apart.context } };
  if (next !== undefined) {
    const context = pending.length > 0 && apart !== undefined ? apart.context : undo.context;
    await write(api, name, context, valueOf(next), apart && APART + newWriteId());
    return { ...undo, pending };
  }
  const [last, ...made] = undo.made;
  if (last !== undefined) await write(api, { bucket: name.bucket, key: last.key }, last.context, null);
  return { ...undo, made };
}

/** Covers the common version too, so that the last one comes from it as well. Without it people are asked more, and nothing of anybody is replaced. */
async function contextOfOwn(api: WriteApi, { name, context }: Undo, own: ReadonlySet<string>): Promise<string> {
  const read = await api.get(name).catch((error: unknown) => {
    if (codeOf(error) !== 'QUORUM_UNREACHABLE') throw error;
    return api.get({ ...name, r: 'one' });
  });
  return read.siblings.every((sibling) => own.has(contentOf(valueOf(sibling)))) ? read.context : context;
}

function valueOf(version: Sibling | 'deletion'): Content {
  return version === 'deletion' || version.deleted ? null : { ...version, value: version.value ?? '' };
}

/** `report.pdf` → `report (Bo 2).pdf`: a name that says whose it is. */
export function splitKey(key: string, author: string, attempt: number): string {
  const who =
    author
      .replace(/[\p{Cc}\p{Cf}/]+/gu, ' ')
      .trim()
      .slice(0, 40) || 'other';
  const suffix = attempt === 1 ? ` (${who})` : ` (${who} ${attempt})`;
  const dot = key.lastIndexOf('.');
  return dot > key.lastIndexOf('/') + 1 ? key.slice(0, dot) + suffix + key.slice(dot) : key + suffix;
}

const SPLIT_TRIES_MAX = 50;

/** A key that was never written. A put without a context would not overwrite, but would confuse. */
async function freeKey(api: WriteApi, name: KeyName, column: Column, taken: Set<string>): Promise<string> {
  const authors = inEnglish(() => writersShort(column.authors, 2));
  for (let attempt = 1; attempt <= SPLIT_TRIES_MAX; attempt += 1) {
    const key = splitKey(name.key, authors, attempt).normalize('NFC');
    if (taken.has(key)) continue;
    taken.add(key);
    if ((await siblingsAt(api, { bucket: name.bucket, key })) === 0) return key;
  }
  throw new Error(t('noFreeName', { key: name.key }));
}

async function siblingsAt(api: WriteApi, name: KeyName): Promise<number> {
  try {
    return (await api.get({ ...name, r: 'one' })).siblings.length;
  } catch (error) {
    if (codeOf(error) === 'NOT_FOUND') return 0;
    throw error;
  }
}

/** @param context Empty where nothing was read. */
function write(
  api: WriteApi,
  name: KeyName,
  context: string,
  content: Content,
  writeId?: string,
): Promise<WriteResult> {
  if (content === null) return stubborn((options) => api.delete({ ...name, context, ...options }), writeId);
  const { value, encoding, contentType } = content;
  const put = { ...name, value, encoding, contentType, ...(context !== '' && { context }) };
  return stubborn((options) => api.put({ ...put, ...options }), writeId);
}

/**
 * Where a quorum cannot be reached, the work goes on with whoever is there. It is one write, under
 * one id: an attempt without its quorum may have reached some disks.
 */
async function stubborn(
  attempt: (options: WriteOptions) => Promise<WriteResult>,
  writeId = newWriteId(),
): Promise<WriteResult> {
  try {
    return await attempt({ writeId });
  } catch (error) {
    if (codeOf(error) !== 'QUORUM_UNREACHABLE') throw error;
    return attempt({ writeId, w: 'any' });
  }
}

function savedOf({ context, hereOnly, siblings }: WriteResult, newKeys: readonly NewKey[], value: Content): Saved {
  return { context, hereOnly, others: Math.max(0, siblings - 1), newKeys, value };
}

function contentOf(content: Content): string {
  return content === null ? 'deleted' : JSON.stringify([content.encoding, content.contentType, content.value]);
}

function codeOf(error: unknown): string | undefined {
  return typeof error === 'object' && error !== null && 'code' in error ? String(error.code) : undefined;
}
