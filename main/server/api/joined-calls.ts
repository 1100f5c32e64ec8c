/**
 * Runs the client's concurrent calls, which arrive over HTTP or its WebSocket. Unlike the keys of a batch, each call is
 * checked, admitted, counted and answered as a single request is, so it neither fails with the others nor waits for them.
 */
import * as v from 'valibot';
import type { Grant } from '../../base/engine/grant.ts';
import { accessFor } from '../../base/engine/internal-buckets.ts';
import { tagList } from '../../base/formats/entity-tags.ts';
import { checkContext, checkParams, checkWriteId, optional } from '../../base/formats/schemas.ts';
import { decodeValue, toContentType } from '../../base/formats/values.ts';
import { ApiError, httpErrorBody, statusOf } from '../../contract/api-error.ts';
import type { JoinedAnswer, JoinedCall } from '../../contract/index.ts';
import { withoutHiddenKeys } from '../../data/reads/within-grant.ts';
import { missingKey } from '../../data/records/missing-key.ts';
import { rethrowWithAdvice } from '../../data/records/quorum-advice.ts';
import { JOINED_CALLS_MAX, SEND_SINGLY } from '../../shared/joined-calls.ts';
import type { Dispatch } from './dispatch.ts';
import { parseQueryParameters, parseWidening, READ_QUERY, WIDEN_QUERY, WRITE_QUERY } from './http/query.ts';
import { valueType } from './http/value-type.ts';

/** Collected answers are written at once when they reach this size. */
const CHUNK_CHARS = 256 * 1024;
const { here: _, ...REMOTE_QUERY } = READ_QUERY;
const GET_QUERY = { ...REMOTE_QUERY, ownCopy: 'boolean' } as const;
export const JOINED_QUERY = { ...WRITE_QUERY, ...GET_QUERY, ...WIDEN_QUERY };

const text = optional(v.string());
const joinedCall = v.strictObject({
  method: v.picklist(['GET', 'PUT', 'DELETE']),
  key: v.string(),
  value: text,
  contentType: text,
  context: text,
  writeId: text,
  ifMatch: text,
  ifNoneMatch: text,
});
export const joinedCalls = v.pipe(v.array(v.unknown()), v.maxLength(JOINED_CALLS_MAX), v.array(joinedCall));

export interface Joined {
  readonly bucket: string;
  readonly query: URLSearchParams;
  readonly calls: readonly JoinedCall[];
  /** The `index` of the first call's answer. */
  readonly first: number;
  readonly grant?: Grant | undefined;
  /** Aborts when the client has gone. */
  readonly signal: AbortSignal;
}

type Answer = Omit<JoinedAnswer, 'index'> & Required<Pick<JoinedAnswer, 'body'>>;

/** Answers each call as soon as it ends. @returns the unexpected errors, for the log. */
export async function runJoined(dispatch: Dispatch, joined: Joined, lines: AnswerLines): Promise<readonly unknown[]> {
  const { bucket, query, calls, first, grant, signal } = joined;
  const unexpected: unknown[] = [];
  // An invalid option fails only the calls that use it.
  let readOptions: Record<string, unknown> | undefined;
  let writeOptions: Record<string, unknown> | undefined;

  async function read({ key }: JoinedCall): Promise<Answer> {
    const options = (readOptions ??= parseQueryParameters(query, GET_QUERY));
    const found = await dispatch
      .read({ bucket, key, ...options })
      .catch((error: unknown) => rethrowWithAdvice(error, options['r']));
    const body = await found.result();
    const missing = missingKey(body);
    return missing ? { status: 404, body: missing } : { status: body.siblings.length > 1 ? 300 : 200, body };
  }

  async function write(call: JoinedCall): Promise<Answer> {
    const { method, key, contentType, context, writeId, ifMatch, ifNoneMatch } = call;
    const params: Record<string, unknown> = { bucket, key };
    dispatch.require(accessFor('editor', params));
    Object.assign(params, (writeOptions ??= { ...parseQueryParameters(query, WRITE_QUERY), ...parseWidening(query) }));
    if (context !== undefined) params['context'] = checkContext(context);
    if (writeId !== undefined) params['writeId'] = checkWriteId(writeId);
    if (ifMatch !== undefined) params['ifMatch'] = checkParams(tagList, ifMatch, 'If-Match');
    if (ifNoneMatch !== undefined) params['ifNoneMatch'] = checkParams(tagList, ifNoneMatch, 'If-None-Match');
    const value = method === 'PUT' ? decodeValue(call.value ?? '', 'base64') : undefined;
    if (contentType !== undefined) toContentType(contentType);
    if (value) params['contentType'] = valueType(contentType, key, value);
    const { hereOnly, ...body } = await (value
      ? dispatch.write(params, value, signal)
      : dispatch.call('delete', params, undefined, undefined, signal));
    return { status: hereOnly ? 202 : 200, body };
  }

  await Promise.all(
    calls.map(async (call, position) => {
      const index = first + position;
      try {
        if (call.method === 'GET') lines.sendRead({ index, ...(await read(call)) });
        else lines.send({ index, ...(await write(call)) });
      } catch (error) {
        if (!(error instanceof ApiError)) unexpected.push(error);
        lines.send({ index, ...failureOf(error, grant) });
      }
    }),
  );
  return unexpected;
}

function failureOf(error: unknown, grant: Grant | undefined): Answer {
  const { code, message, ...facts } = httpErrorBody(error);
  return {
    status: statusOf(code),
    body: { code, message, ...(grant ? withoutHiddenKeys(facts, grant) : facts) },
    ...(code === 'OVERLOADED' && { retryAfterMs: 1_000 }),
  };
}

export interface AnswerSink {
  write(chunk: Buffer): void;
  /** The longest answer to a read that fits now. */
  readCharsMax(): number;
}

/** Sends the answers of one event loop turn in one write, as JSON Lines. */
export class AnswerLines {
  readonly #sink: AnswerSink;
  #chunk = '';

  constructor(sink: AnswerSink) {
    this.#sink = sink;
  }

  send(answer: JoinedAnswer): void {
    this.#append(JSON.stringify(answer));
  }

  /** The client repeats a read whose answer does not fit. */
  sendRead(answer: JoinedAnswer): void {
    const charsMax = this.#sink.readCharsMax();
    const line = charsMax > 0 ? JSON.stringify(answer) : undefined;
    if (line !== undefined && line.length <= charsMax) this.#append(line);
    else this.send({ index: answer.index, status: SEND_SINGLY });
  }

  flush(): void {
    // A string would stay on the JavaScript heap, beside its encoded copy, until a slow client has read it.
    if (this.#chunk !== '') this.#sink.write(Buffer.from(this.take()));
  }

  /** Removes and returns the unwritten lines. */
  take(): string {
    const chunk = this.#chunk;
    this.#chunk = '';
    return chunk;
  }

  #append(line: string): void {
    if (this.#chunk === '') setImmediate(() => this.flush());
    this.#chunk += `${line}\n`;
    if (this.#chunk.length >= CHUNK_CHARS) this.flush();
  }
}
