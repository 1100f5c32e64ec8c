import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import { markedIfRemoved } from '../../base/engine/access.ts';
import { defineCalls, type EngineHost, engineOf, type Phone } from '../../base/engine/call.ts';
import {
  dataBucket,
  hexId,
  key,
  list,
  optional,
  parsedString,
  displayNameSchema,
  writeId,
} from '../../base/formats/schemas.ts';
import {
  COMMENT_CHARS_MAX,
  MENTIONS_MAX,
  QUOTE_CHARS_MAX,
  QUOTE_CONTEXT_CHARS_MAX,
} from '../../shared/comment-limits.ts';
import { t } from '../../shared/messages/errors.ts';
import { parseRecordId } from '../../shared/record-id.ts';
import type { People } from '../people/people.ts';
import type { CommentTimes } from './comment-times.ts';
import { commentTime as at } from './format.ts';
import { readThread } from './threads.ts';
import { addComment, deleteComment, editComment, restoreComment, setThreadState } from './writes.ts';

export interface CommentsHost extends EngineHost {
  readonly memberId: string;
  readonly session: { readonly people: Pick<People, 'actor'>; readonly commentTimes: CommentTimes };
}

/** The concurrent edits that a request may name. Each adds a text and its mentions. */
const VERSIONS_MAX = 100;
const REPLIES_SEEN_MAX = 10_000;
const THREAD = '/v1/buckets/:bucket/keys/:key/comments';
const COMMENT = '/v1/comments/:record/:id';

const limited = (max: number, message: 'commentTooLong' | 'quoteTooLong') =>
  parsedString((given) => {
    if (given.length <= max) return given;
    throw new ApiError('VALUE_TOO_LARGE', t.phrase(message, { max: String(max), length: String(given.length) }));
  });
const text = v.pipe(limited(COMMENT_CHARS_MAX, 'commentTooLong'), v.regex(/\S/, 'must not be empty'));
const texts = optional(list(text, VERSIONS_MAX));
const quoteSide = optional(
  v.pipe(v.string(), v.maxLength(QUOTE_CONTEXT_CHARS_MAX, `must have at most ${QUOTE_CONTEXT_CHARS_MAX} characters`)),
);
const quote = {
  quote: optional(limited(QUOTE_CHARS_MAX, 'quoteTooLong')),
  quotePrefix: quoteSide,
  quoteSuffix: quoteSide,
  quoteOverlap: optional(v.pipe(v.number(), v.safeInteger(), v.minValue(0))),
};
const by = displayNameSchema();
const mentions = optional(
  v.pipe(
    list(by, MENTIONS_MAX),
    v.transform((names) => [...new Set(names)]),
  ),
);
const keyName = { bucket: dataBucket, key };
const record = v.pipe(
  parsedString((given) => parseRecordId(given) ?? ''),
  v.check((id) => id !== '', 'not a permanent id'),
);
const commentName = { record, id: hexId(32) };

export const COMMENT_CALLS = defineCalls<CommentsHost>()({
  comments: {
    needs: 'reader',
    params: v.strictObject(keyName),
    http: { method: 'GET', path: THREAD, summary: 'List the comments on a record' },
    phone: true,
    // Every window calls this after each event `comments`. A list of ids that arrives late causes another event.
    async handle(host, name) {
      const thread = await readThread(engineOf(host), name, { policy: 'local-miss' });
      host.session.commentTimes.note(thread.comments);
      return markedIfRemoved(engineOf(host), thread);
    },
  },
  addComment: {
    needs: 'editor',
    params: v.strictObject({
      ...keyName,
      text,
      mentions,
      ...quote,
      replyTo: optional(hexId(32)),
      writeId: optional(writeId),
      origin: optional(v.string()),
    }),
    http: {
      method: 'POST',
      path: THREAD,
      summary: 'Comment on a record',
      takesWriteId: true,
      errors: ['NOT_FOUND', 'VALUE_TOO_LARGE'],
    },
    phone: true,
    handle(host, params, phone) {
      if (params.quote === undefined && (params.quotePrefix ?? params.quoteSuffix) !== undefined)
        throw new ApiError('BAD_REQUEST', 'quote: is required with quotePrefix or quoteSuffix');
      if (params.quoteOverlap !== undefined && (params.quotePrefix ?? params.quoteSuffix) === undefined)
        throw new ApiError('BAD_REQUEST', 'quoteOverlap: requires quotePrefix or quoteSuffix');
      return addComment(engineOf(host), params, authorOf(host, phone), host.session.commentTimes);
    },
  },
  editComment: {
    needs: 'editor',
    params: v.strictObject({ ...commentName, text, mentions, replaces: texts }),
    http: { method: 'PUT', path: COMMENT, summary: 'Edit a comment', errors: ['NOT_FOUND', 'VALUE_TOO_LARGE'] },
    phone: true,
    handle: (host, edit, phone) => editComment(engineOf(host), edit, authorOf(host, phone)),
  },
  deleteComment: {
    needs: 'editor',
    params: v.strictObject(commentName),
    http: { method: 'DELETE', path: COMMENT, summary: 'Delete a comment', errors: ['NOT_FOUND'] },
    phone: true,
    handle: (host, name) => deleteComment(engineOf(host), name),
  },
  restoreComment: {
    needs: 'editor',
    params: v.strictObject({
      ...commentName,
      text,
      by,
      at,
      mentions: list(by, MENTIONS_MAX * VERSIONS_MAX),
      ...quote,
      edited: optional(v.strictObject({ by, at })),
      otherTexts: texts,
      replyTo: optional(hexId(32)),
      resolved: optional(v.strictObject({ by, at })),
    }),
    http: {
      method: 'POST',
      path: '/v1/comments/restore',
      summary: 'Restore a comment from the response to its deletion',
      errors: ['NOT_FOUND', 'VALUE_TOO_LARGE'],
    },
    phone: true,
    handle: (host, comment) => restoreComment(engineOf(host), comment),
  },
  resolveComment: {
    needs: 'editor',
    params: v.strictObject({ ...commentName, seen: optional(list(hexId(32), REPLIES_SEEN_MAX)) }),
    http: { method: 'POST', path: `${COMMENT}/resolve`, summary: 'Resolve a thread', errors: ['NOT_FOUND'] },
    phone: true,
    handle: (host, resolution, phone) => setThreadState(engineOf(host), resolution, authorOf(host, phone)),
  },
  reopenComment: {
    needs: 'editor',
    params: v.strictObject(commentName),
    http: { method: 'POST', path: `${COMMENT}/reopen`, summary: 'Reopen a thread', errors: ['NOT_FOUND'] },
    phone: true,
    handle: (host, name) => setThreadState(engineOf(host), name, undefined),
  },
});

function authorOf(host: CommentsHost, phone: Phone | undefined): string {
  return host.session.people.actor(phone) ?? engineOf(host).nameOf(host.memberId);
}
