/** Adds, edits, deletes and restores comments. Every write falls back to this device if no quorum answers. */
import { createHash, randomUUID } from 'node:crypto';
import { ApiError } from '../../contract/api-error.ts';
import type { CommentContent, CommentEdit, CommentName, NewComment, RecordComment } from '../../contract/index.ts';
import { toIso } from '../../base/engine/outcomes.ts';
import { setUp } from '../../base/engine/internal-buckets.ts';
import { openKeys } from '../../base/engine/keys.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { t } from '../../shared/messages/errors.ts';
import { Ids } from '../ids/ids.ts';
import { commentKey, encodeComment, commentTextsOf, withOtherTexts } from './format.ts';
import { commentOf, commentsUnder, readCommentCopies, type StoredComment } from './threads.ts';

export function addComment(engine: KeyEngine, params: NewComment, by: string): Promise<RecordComment> {
  const { bucket, key, writeId = randomUUID(), mentions = [], origin: expected, ...written } = params;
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
      if (copies.length > 0) return commentOf(copies) ?? notFound('noSuchComment');
    }
    const [id = ''] = commentIds;
    const record = records[0] ?? (await ids.findOrIssueId(name)) ?? notFound('noRecordToComment');
    const at = timeAfter(engine, (await commentsUnder(engine, records)).at(-1)?.at);
    const comment = { record, id, ...written, by, at, mentions };
    await ids.pin(record, name);
    await store(engine, [{ name: comment }], comment);
    return comment;
  });
}

export function editComment(engine: KeyEngine, edit: CommentEdit, by: string): Promise<RecordComment> {
  return withCopies(engine, edit, async (copies) => {
    const current = commentOf(copies) ?? notFound('noSuchComment');
    const { record, id, text, mentions = current.mentions, replaces = commentTextsOf(current) } = edit;
    const unseen = commentTextsOf(current).filter((one) => !replaces.includes(one));
    const edited = { by, at: timeAfter(engine, (current.edited ?? current).at) };
    const mentioned = [...new Set([...mentions, ...(unseen.length > 0 ? current.mentions : [])])];
    const content = withOtherTexts({ ...current, text, mentions: mentioned, edited }, unseen);
    await store(engine, copies, content);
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

export function restoreComment(engine: KeyEngine, comment: RecordComment): Promise<RecordComment> {
  return withCopies(engine, comment, async (copies) => {
    const current = commentOf(copies);
    if (current !== undefined) return current;
    const ids = new Ids(engine);
    // The Trash may have been emptied, and nothing would erase the comment again.
    await ids.pin(comment.record, (await ids.resolve(comment.record)) ?? notFound('noRecordToComment'));
    await store(engine, copies.length > 0 ? copies : [{ name: comment }], comment);
    return comment;
  });
}

function withCopies(
  engine: KeyEngine,
  { record, id }: CommentName,
  change: (copies: readonly StoredComment[]) => Promise<RecordComment>,
): Promise<RecordComment> {
  return engine.keyOrder.run({ bucket: COMMENTS_BUCKET, key: id }, async () => {
    const ids = new Ids(engine);
    const name = await ids.resolve(record);
    const identity = name === null ? undefined : await ids.identify(name);
    return change(await readCommentCopies(engine, [...new Set([record, ...(identity?.ids ?? [])])], id));
  });
}

/** @param content `undefined` deletes the comment. */
async function store(
  engine: KeyEngine,
  copies: readonly (Pick<StoredComment, 'name'> & Partial<StoredComment>)[],
  content: CommentContent | undefined,
): Promise<void> {
  await setUp(engine, COMMENTS_BUCKET);
  const access = openKeys(engine);
  const put = { bucket: COMMENTS_BUCKET, value: content && encodeComment(content), contentType: 'application/json' };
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
