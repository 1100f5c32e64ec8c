/**
 * Moves a record: writes its versions under the new title, then deletes the old title with the context that was read.
 * That context does not cover a concurrent write to the old title, which therefore survives as a conflict.
 */
import type { KeyName, ReadResult, Sibling } from '../../main/contract/index.ts';
import { newWriteId } from '../../main/shared/write-id.ts';
import { visible } from '../../main/shared/visible.ts';
import { messageOf, type Client } from '../client/client.ts';
import { readKey } from '../../main/shared/reads.ts';
import { readTarget } from '../client/reading.ts';
import { commonAncestorOf } from '../client/sibling.ts';
import { deleteWithFallback, putWithFallback } from '../client/writing.ts';
import { APART } from '../../p2p/write-id.ts';
import { t } from './messages.ts';

type MoveClient = Pick<Client, 'get' | 'put' | 'delete' | 'getBucket'>;
type Version = Pick<Sibling, 'value' | 'encoding' | 'contentType' | 'deleted' | 'origin'>;

const DELETION: Version = { value: null, encoding: 'utf8', contentType: '', deleted: true };

/** The contents that interrupted moves left at their destinations. A retry recognizes them as its own. */
const leftOver = new Map<string, string>();

export interface MoveOptions {
  /** Adapts a version to its new title, for example by rewriting relative links. */
  readonly rewrite?: ((version: Sibling) => Sibling) | undefined;
  /**
   * Set when a whole folder moves. Identical contents at the destination are then accepted, because an interrupted move
   * may have left them.
   */
  readonly isInFolder?: boolean;
}

/**
 * @returns Whether identical contents were already at the destination.
 * @throws A displayable error if the record is gone, the new title is taken, or the old title cannot be deleted.
 */
export async function moveRecord(
  client: MoveClient,
  from: KeyName,
  to: KeyName,
  options: MoveOptions = {},
): Promise<boolean> {
  const copy = await copyRecord(client, from, to, options);
  const { read } = copy;
  const deletion = { ...from, context: read.context, writeId: newWriteId() };
  // Retry once, since the deletion may have succeeded with its response lost. The unchanged write id makes the retry
  // safe.
  await deleteWithFallback(client, deletion)
    .catch(() => deleteWithFallback(client, deletion))
    .catch((error: unknown) => rollBack(client, copy, error));
  leftOver.delete(idOf(to));
  return copy.hadIdentical;
}

/** Copies a record to another title. @throws The same errors as `moveRecord`. */
export async function copyRecord(
  client: MoveClient,
  from: KeyName,
  to: KeyName,
  { rewrite = (version) => version, isInFolder = false }: MoveOptions = {},
): Promise<Copied> {
  const [read, there] = await Promise.all([readKey(client, from), readTarget(client, to)]);
  if (!exists(read)) throw new Error(t('moveSourceGone'));
  const isTaken = exists(there) && leftOver.get(idOf(to)) !== contentsOf(there);
  const hadLike = isTaken && isInFolder && contentsOf(read) === contentsOf(there);
  if (isTaken && !hadLike) throw new Error(t('titleTaken'));
  await rejectConflictInLwwBucket(client, read, to);
  const written = {
    ...read,
    siblings: read.siblings.map(rewrite),
    ...(read.base !== undefined && { base: rewrite(read.base) }),
  };
  const copies = await writeVersions(client, to, written, there.context);
  return { from, to, read, written, hadIdentical: hadLike, copies: hadLike ? [] : copies };
}

/** A last-write-wins bucket would silently keep only one of the siblings. */
async function rejectConflictInLwwBucket(
  client: MoveClient,
  { siblings }: ReadResult,
  { bucket }: KeyName,
): Promise<void> {
  if (siblings.length < 2 || (await client.getBucket({ bucket })).resolution !== 'lww') return;
  throw new Error(t('mergeBeforeMove', { folder: visible(bucket) }));
}

export interface Copied {
  readonly from: KeyName;
  readonly to: KeyName;
  readonly read: ReadResult;
  /** `read` as written under the new title. */
  readonly written: ReadResult;
  /**
   * Identical contents were already at the destination. They may belong to another record, so they are never deleted.
   */
  readonly hadIdentical: boolean;
  /** The contexts of the writes to the destination, for deleting them again. */
  readonly copies: readonly string[];
}

/** Rolls back the copy after the source could not be deleted, but only if the source is known to still exist. */
async function rollBack(
  client: MoveClient,
  { from, to, written, hadIdentical, copies }: Copied,
  why: unknown,
): Promise<void> {
  try {
    if (!exists(await readKey(client, from))) return;
    for (const context of copies) await deleteWithFallback(client, { ...to, context });
  } catch {
    if (!hadIdentical) leftOver.set(idOf(to), contentsOf(written));
    throw new Error(`${t('oldTitleRemains')} ${messageOf(why)}`);
  }
  throw why;
}

function exists({ siblings }: ReadResult): boolean {
  return siblings.some(({ deleted }) => !deleted);
}

function idOf({ bucket, key }: KeyName): string {
  return JSON.stringify([bucket, key]);
}

function contentsOf({ siblings }: ReadResult): string {
  return JSON.stringify(
    siblings
      .filter(({ deleted }) => !deleted)
      .map(({ value, contentType }) => [value, contentType])
      .toSorted(),
  );
}

/**
 * Writes all siblings and their common ancestor, so that they merge at the destination as they would have at the
 * source.
 *
 * @returns The context of each write.
 */
async function writeVersions(
  client: MoveClient,
  to: KeyName,
  read: ReadResult,
  context: string,
): Promise<readonly string[]> {
  const { siblings } = read;
  const written: string[] = [];
  const write = async (sibling: Version, over: string): Promise<string> => {
    const result = await writeOne(client, to, sibling, over);
    written.push(result.context);
    return result.context;
  };
  const common = siblings.length > 1 ? commonAncestorOf(read) : undefined;
  const living = siblings.find(({ deleted }) => !deleted);
  let parent = context;
  if (common !== undefined && !common.deleted) parent = await write(common, context);
  // Recreating a deleted sibling requires a value to delete. Write and delete that value first, so that it is not
  // mistaken for the siblings' ancestor.
  else if (living !== undefined && siblings.some(({ deleted }) => deleted))
    parent = await write(DELETION, await write(living, context));
  for (const sibling of siblings) await write(sibling, parent);
  return written;
}

function writeOne(
  client: MoveClient,
  to: KeyName,
  { value, encoding, contentType, deleted, origin }: Version,
  context: string,
): Promise<{ readonly context: string }> {
  // Versions that the user unmerged must not be merged automatically at the destination either.
  const writeId = `${origin === 'apart' ? APART : ''}${newWriteId()}`;
  if (deleted || value === null) return deleteWithFallback(client, { ...to, context, writeId });
  return putWithFallback(client, { ...to, value, encoding, contentType, writeId, ...(context !== '' && { context }) });
}
