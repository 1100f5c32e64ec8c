/**
 * Puts a record under another title: what it holds is written there first, then the old title is deleted
 * with the context that was read. What somebody writes under the old title meanwhile is not covered by
 * that, so it stays and waits to be merged.
 */
import type { KeyName, ReadResult, Sibling } from '../../main/contract/index.ts';
import { newWriteId } from '../../main/shared/write-id.ts';
import { visible } from '../../main/shared/visible.ts';
import { messageOf, type Client } from '../client/client.ts';
import { readKey, readTarget } from '../client/reading.ts';
import { commonOf } from '../client/sibling.ts';
import { deleteOrHere, putOrHere } from '../client/writing.ts';
import { APART } from '../../p2p/write-id.ts';
import { t } from './messages.ts';

type MoveClient = Pick<Client, 'get' | 'put' | 'delete' | 'getBucket'>;
type Version = Pick<Sibling, 'value' | 'encoding' | 'contentType' | 'deleted' | 'origin'>;

const DELETION: Version = { value: null, encoding: 'utf8', contentType: '', deleted: true };

/** Copies of moves that broke off, by their title: the next try takes them for its own. */
const leftOver = new Map<string, string>();

export interface MoveOptions {
  /** A version as it has to be under another title: its links may be read from there. */
  readonly rewrite?: ((version: Sibling) => Sibling) | undefined;
  /** A whole folder moves: what has the same title and contents there may be the copy of a move that a closed window broke off. */
  readonly isInFolder?: boolean;
}

/**
 * @returns whether its like was there before.
 * @throws Error in words for people: it is gone, its new title is taken, or the old title could not be deleted.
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
  // The answer may have been lost alone: the same deletion again is no second one.
  await deleteOrHere(client, deletion)
    .catch(() => deleteOrHere(client, deletion))
    .catch((error: unknown) => takeBack(client, copy, error));
  leftOver.delete(idOf(to));
  return copy.hadLike;
}

/** Under both titles. @throws Error as `moveRecord`. */
export async function copyRecord(
  client: MoveClient,
  from: KeyName,
  to: KeyName,
  { rewrite = (version) => version, isInFolder = false }: MoveOptions = {},
): Promise<Copied> {
  const [read, there] = await Promise.all([readKey(client, from), readTarget(client, to)]);
  if (!isThere(read)) throw new Error(t('moveSourceGone'));
  const isTaken = isThere(there) && leftOver.get(idOf(to)) !== contentsOf(there);
  const hadLike = isTaken && isInFolder && contentsOf(read) === contentsOf(there);
  if (isTaken && !hadLike) throw new Error(t('titleTaken'));
  await refuseWhereLatestWins(client, read, to);
  const written = {
    ...read,
    siblings: read.siblings.map(rewrite),
    ...(read.base !== undefined && { base: rewrite(read.base) }),
  };
  const copies = await writeThere(client, to, written, there.context);
  return { from, to, read, written, hadLike, copies: hadLike ? [] : copies };
}

/** There, each version would replace the one before it, and nobody would be asked. */
async function refuseWhereLatestWins(client: MoveClient, { siblings }: ReadResult, { bucket }: KeyName): Promise<void> {
  if (siblings.length < 2 || (await client.getBucket({ bucket })).resolution !== 'lww') return;
  throw new Error(t('mergeBeforeMove', { folder: visible(bucket) }));
}

export interface Copied {
  readonly from: KeyName;
  readonly to: KeyName;
  readonly read: ReadResult;
  /** The same, as it is under the new title. */
  readonly written: ReadResult;
  /** The same contents had that title already. Nobody can tell whose they are, so they stay whatever becomes of the move. */
  readonly hadLike: boolean;
  /** Contexts of what was written under the new title, and may be deleted there again. */
  readonly copies: readonly string[];
}

/** Without its deletion a record would be there twice. The copy goes only while the record is known to be there. */
async function takeBack(
  client: MoveClient,
  { from, to, written, hadLike, copies }: Copied,
  why: unknown,
): Promise<void> {
  try {
    if (!isThere(await readKey(client, from))) return;
    for (const context of copies) await deleteOrHere(client, { ...to, context });
  } catch {
    if (!hadLike) leftOver.set(idOf(to), contentsOf(written));
    throw new Error(`${t('oldTitleRemains')} ${messageOf(why)}`);
  }
  throw why;
}

function isThere({ siblings }: ReadResult): boolean {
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
 * Versions that wait to be merged go along, and what they were made from, so that they merge there as here: by
 * themselves, or by a person.
 * @returns the context of each write.
 */
async function writeThere(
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
  const common = siblings.length > 1 ? commonOf(read) : undefined;
  const living = siblings.find(({ deleted }) => !deleted);
  let ground = context;
  if (common !== undefined && !common.deleted) ground = await write(common, context);
  // A deletion among them needs something there that it can delete, and the others must not be an edit of that.
  else if (living !== undefined && siblings.some(({ deleted }) => deleted))
    ground = await write(DELETION, await write(living, context));
  for (const sibling of siblings) await write(sibling, ground);
  return written;
}

function writeOne(
  client: MoveClient,
  to: KeyName,
  { value, encoding, contentType, deleted, origin }: Version,
  context: string,
): Promise<{ readonly context: string }> {
  // What a person took apart waits for a person there, too.
  const writeId = `${origin === 'apart' ? APART : ''}${newWriteId()}`;
  if (deleted || value === null) return deleteOrHere(client, { ...to, context, writeId });
  return putOrHere(client, { ...to, value, encoding, contentType, writeId, ...(context !== '' && { context }) });
}
