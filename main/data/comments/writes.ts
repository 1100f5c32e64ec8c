/** Changes comments and their threads. Every write falls back to this device if no quorum answers. */
import { createHash, randomUUID } from 'node:crypto';
import { ApiError } from '../../contract/api-error.ts';
import type {
  CommentEdit,
  CommentName,
  CommentResolution,
  NewComment,
  QuoteContext,
  RecordComment,
  ThreadComment,
  ThreadStatus,
} from '../../contract/index.ts';
import { toIso, unlessRefused } from '../../base/engine/outcomes.ts';
import { setUp } from '../../base/engine/internal-buckets.ts';
import { openKeys } from '../../base/engine/keys.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { readText } from '../../base/formats/charset.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { t } from '../../shared/messages/errors.ts';
import { StoredText } from '../../shared/quotes/stored-text.ts';
import { Ids } from '../ids/ids.ts';
import type { CommentTimes } from './comment-times.ts';
import { commentKey, encodeComment, commentTextsOf, withOtherTexts } from './format.ts';
import { encodeLink, encodeState, linkId, stateId } from './thread-format.ts';
import { commentOf, readCommentCopies, readPathToFirst, readThreads, type StoredComment } from './threads.ts';

export function addComment(
  engine: KeyEngine,
  params: NewComment,
  by: string,
  times: CommentTimes,
): Promise<ThreadComment> {
  const { bucket, key, writeId = randomUUID(), mentions = [], origin: expected, replyTo, ...written } = params;
  const name = { bucket, key };
  return engine.keyOrder.run({ bucket: COMMENTS_BUCKET, key: writeId }, async () => {
    const ids = new Ids(engine);
    const { origins, ids: records } = (await ids.identify(name)) ?? notFound('noRecordToComment');
    if (expected !== undefined && !origins.includes(expected)) notFound('noRecordToComment');
    // A draft that was changed after a failed attempt is no retry: its new text must not be dropped.
    const commentIds = origins.map((origin) =>
      createHash('sha256').update(`${origin} ${writeId} ${written.text}`).digest('hex').slice(0, 32),
    );
    for (const id of commentIds) {
      const copies = await readCommentCopies(engine, records, id, 'local-unfetched');
      if (copies.length > 0)
        return (await readAsListed(engine, records, id)) ?? commentOf(copies) ?? notFound('noSuchComment');
    }
    const answered = replyTo === undefined ? undefined : await readAnswered(engine, records, replyTo);
    times.note(answered?.comments ?? []);
    const [id = ''] = commentIds;
    const record = records[0] ?? (await ids.findOrIssueId(name)) ?? notFound('noRecordToComment');
    const at = timeAfter(engine, times.latestOf([record, ...records]));
    const comment = { record, id, ...written, ...(await storedContextOf(engine, params)), by, at, mentions };
    await ids.pin(record, name);
    const link = answered?.first;
    // A link without its comment shows nothing, so it is written first.
    if (link !== undefined) await storeUnder(engine, [record], linkId(id), encodeLink(link));
    await store(engine, [{ name: comment }], encodeComment(comment));
    times.note([comment]);
    return { ...comment, ...(link !== undefined && { replyTo: link }) };
  });
}

/** Only a resolved thread needs its other replies, because any of them may have reopened it. */
async function readAsListed(
  engine: KeyEngine,
  records: readonly string[],
  id: string,
): Promise<ThreadComment | undefined> {
  const path = await readPathToFirst(engine, records, id);
  const { comments } = path.comments.some(({ resolved }) => resolved) ? await readThreads(engine, records) : path;
  return comments.find((comment) => comment.id === id);
}

/** Finds the thread that a reply joins. `comments` has the answered and the first comment, unless they are deleted. */
async function readAnswered(
  engine: KeyEngine,
  records: readonly string[],
  id: string,
): Promise<{ readonly first: string; readonly comments: readonly RecordComment[] }> {
  const path = await readPathToFirst(engine, records, id);
  // The comment may have been deleted while the reply was typed. Once that deletion is collected, only replies name it.
  if (path.comments.length === 0 && (await readCommentCopies(engine, records, id, 'local-unfetched')).length === 0)
    if ((await readThreads(engine, records)).threadOf(id).length === 0) notFound('noSuchComment');
  return { first: path.firstOf(id), comments: path.comments };
}

/** The context of a quote that comes without one. A record in conflict gives none, nor does one that is unreachable. */
async function storedContextOf(engine: KeyEngine, params: NewComment): Promise<QuoteContext | undefined> {
  const { bucket, key, quote, quotePrefix, quoteSuffix } = params;
  if (quote === undefined || (quotePrefix ?? quoteSuffix) !== undefined) return undefined;
  const read = await unlessRefused(openKeys(engine, { reads: 'prompt' }).read({ bucket, key }));
  const [only, other] = read?.siblings ?? [];
  if (only?.value === undefined || other !== undefined) return undefined;
  const text = readText(only.value, only.contentType)?.value;
  return text === undefined ? undefined : new StoredText(text, only.contentType).search(quote).context;
}

export function editComment(engine: KeyEngine, edit: CommentEdit, by: string): Promise<RecordComment> {
  return withCopies(engine, edit, async (copies) => {
    const current = commentOf(copies) ?? notFound('noSuchComment');
    const { record, id, text, mentions = current.mentions, replaces = commentTextsOf(current) } = edit;
    const unseen = commentTextsOf(current).filter((one) => !replaces.includes(one));
    const edited = { by, at: timeAfter(engine, (current.edited ?? current).at) };
    const mentioned = [...new Set([...mentions, ...(unseen.length > 0 ? current.mentions : [])])];
    const content = withOtherTexts({ ...current, text, mentions: mentioned, edited }, unseen);
    await store(engine, copies, encodeComment(content));
    return { ...content, record, id };
  });
}

export function deleteComment(engine: KeyEngine, name: CommentName): Promise<RecordComment> {
  return withCopies(engine, name, async (copies) => {
    const current = commentOf(copies) ?? notFound('noSuchComment');
    await store(engine, copies, undefined);
    return current;
  });
}

/** The link and the state outlast a deletion, so the comment returns into its thread. */
export function restoreComment(engine: KeyEngine, given: ThreadComment): Promise<RecordComment> {
  const { replyTo: _link, resolved: _state, ...comment } = given;
  return withCopies(engine, comment, async (copies) => {
    const current = commentOf(copies);
    if (current !== undefined) return current;
    const ids = new Ids(engine);
    // The Trash may have been emptied, and nothing would erase the comment again.
    await ids.pin(comment.record, (await ids.resolve(comment.record)) ?? notFound('noRecordToComment'));
    await store(engine, copies.length > 0 ? copies : [{ name: comment }], encodeComment(comment));
    return comment;
  });
}

/** @param by `undefined` reopens the thread. */
export async function setThreadState(
  engine: KeyEngine,
  { record, id, seen }: CommentResolution,
  by: string | undefined,
): Promise<ThreadStatus> {
  const records = await idsOfRecord(engine, record);
  // Only a resolution lists the replies, which nothing but their own links leads to.
  const path = by === undefined ? await readPathToFirst(engine, records, id) : undefined;
  const threads = path?.comments.length ? path : await readThreads(engine, records);
  const [first, thread] = [threads.firstOf(id), threads.threadOf(id)];
  const [oldest = notFound('noSuchComment')] = thread;
  const replies = thread.flatMap((comment) => (comment.id === first ? [] : comment.id));
  const known = replies.filter((reply) => seen?.includes(reply) ?? true);
  const resolver = by === undefined ? undefined : (oldest.resolved ?? { by, at: timeAfter(engine, thread.at(-1)?.at) });
  const status = { record: oldest.record, id: first };
  // A repeated request keeps the first resolver. A reopening is always written, to win over a concurrent resolution.
  if (resolver !== undefined && oldest.resolved !== undefined) return { ...status, resolved: resolver };
  const state = encodeState(resolver === undefined ? {} : { resolved: { ...resolver, seen: known } });
  await storeUnder(engine, [oldest.record, ...records], stateId(first), state);
  return { ...status, ...(resolver && known.length === replies.length && { resolved: resolver }) };
}

function withCopies(
  engine: KeyEngine,
  { record, id }: CommentName,
  change: (copies: readonly StoredComment[]) => Promise<RecordComment>,
): Promise<RecordComment> {
  return engine.keyOrder.run({ bucket: COMMENTS_BUCKET, key: id }, async () =>
    change(await readCommentCopies(engine, await idsOfRecord(engine, record), id)),
  );
}

async function idsOfRecord(engine: KeyEngine, record: string): Promise<readonly string[]> {
  const ids = new Ids(engine);
  const name = await ids.resolve(record);
  const identity = name === null ? undefined : await ids.identify(name);
  return [...new Set([record, ...(identity?.ids ?? [])])];
}

/** Replaces a link or a state under all ids that have it, or creates it under the first. */
function storeUnder(
  engine: KeyEngine,
  records: readonly [string, ...string[]],
  id: string,
  value: Uint8Array,
): Promise<void> {
  return engine.keyOrder.run({ bucket: COMMENTS_BUCKET, key: id }, async () => {
    const copies = await readCommentCopies(engine, [...new Set(records)], id, 'local-unfetched');
    await store(engine, copies.length > 0 ? copies : [{ name: { record: records[0], id } }], value);
  });
}

/** @param value `undefined` deletes the key. */
async function store(
  engine: KeyEngine,
  copies: readonly (Pick<StoredComment, 'name'> & Partial<StoredComment>)[],
  value: Uint8Array | undefined,
): Promise<void> {
  await setUp(engine, COMMENTS_BUCKET);
  const access = openKeys(engine);
  const put = { bucket: COMMENTS_BUCKET, value, contentType: 'application/json' };
  for (const { name, read } of copies)
    await access.write({ ...put, key: commentKey(name), ...(read && { context: read.context }) });
}

/** A reply sorts after its question, even if this device's clock is behind. */
function timeAfter({ clock }: KeyEngine, earlier: string | undefined): string {
  return toIso(Math.max(clock.wallMs(), earlier === undefined ? 0 : Date.parse(earlier) + 1));
}

function notFound(message: 'noSuchComment' | 'noRecordToComment'): never {
  throw new ApiError('NOT_FOUND', t.phrase(message));
}
