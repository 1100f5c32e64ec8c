/**
 * The HTTP route for the client's concurrent calls. Unlike the keys of a batch, each call is checked, admitted, counted
 * and answered as a single request is, so it neither fails with the others nor waits for them.
 */
import type { ServerResponse } from 'node:http';
import { finished } from 'node:stream/promises';
import * as v from 'valibot';
import type { Grant } from '../../../../base/engine/grant.ts';
import { accessFor } from '../../../../base/engine/internal-buckets.ts';
import { tagList } from '../../../../base/formats/entity-tags.ts';
import { checkContext, checkParams, checkWriteId, optional } from '../../../../base/formats/schemas.ts';
import { decodeValue, toContentType } from '../../../../base/formats/values.ts';
import { ApiError, httpErrorBody, statusOf } from '../../../../contract/api-error.ts';
import type { JoinedAnswer, JoinedCall } from '../../../../contract/index.ts';
import { withoutHiddenKeys } from '../../../../data/moves/hidden.ts';
import { missingKey } from '../../../../data/records/missing-key.ts';
import { rethrowWithAdvice } from '../../../../data/records/read-advice.ts';
import { JOINED_CALLS_MAX, READ_SINGLY } from '../../../../shared/joined-calls.ts';
import type { Dispatch } from '../../dispatch.ts';
import { readJsonObject, setSafeHeaders } from '../exchange.ts';
import { json } from '../operation.ts';
import { parseQueryParameters, READ_QUERY, WRITE_QUERY } from '../query.ts';
import type { Route } from '../router.ts';
import { valueType } from '../value-type.ts';

const LINES_TYPE = 'application/x-ndjson';
const BODY_BYTES_MAX = 4 * 1024 * 1024;
/** Collected answers are written at once when they reach this size. */
const CHUNK_CHARS = 256 * 1024;
/** A response buffers at most this much, plus one chunk and the small answers that carry no value. */
const UNSENT_BYTES_MAX = 8 * 1024 * 1024;
const { here: _, ...GET_QUERY } = READ_QUERY;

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
const joinedRequest = v.strictObject({
  calls: v.pipe(v.array(v.unknown()), v.maxLength(JOINED_CALLS_MAX), v.array(joinedCall)),
});

type Answer = Omit<JoinedAnswer, 'index'> & Required<Pick<JoinedAnswer, 'body'>>;

export function joinedRoute(dispatch: Dispatch): Route {
  async function read(bucket: string, { key }: JoinedCall, query: URLSearchParams): Promise<Answer> {
    const options = parseQueryParameters(query, GET_QUERY);
    const found = await dispatch
      .read({ bucket, key, ...options })
      .catch((error: unknown) => rethrowWithAdvice(error, options['r']));
    const body = await found.result();
    const missing = missingKey(body);
    return missing ? { status: 404, body: missing } : { status: body.siblings.length > 1 ? 300 : 200, body };
  }

  async function write(bucket: string, call: JoinedCall, query: URLSearchParams): Promise<Answer> {
    const { method, key, contentType, context, writeId, ifMatch, ifNoneMatch } = call;
    const params: Record<string, unknown> = { bucket, key };
    dispatch.require(accessFor('editor', params));
    Object.assign(params, parseQueryParameters(query, WRITE_QUERY));
    if (context !== undefined) params['context'] = checkContext(context);
    if (writeId !== undefined) params['writeId'] = checkWriteId(writeId);
    if (ifMatch !== undefined) params['ifMatch'] = checkParams(tagList, ifMatch, 'If-Match');
    if (ifNoneMatch !== undefined) params['ifNoneMatch'] = checkParams(tagList, ifNoneMatch, 'If-None-Match');
    const value = method === 'PUT' ? decodeValue(call.value ?? '', 'base64') : undefined;
    if (contentType !== undefined) toContentType(contentType);
    if (value) params['contentType'] = valueType(contentType, key, value);
    const { hereOnly, ...body } = await (value ? dispatch.write(params, value) : dispatch.call('delete', params));
    return { status: hereOnly ? 202 : 200, body };
  }

  return {
    method: 'POST',
    path: '/v1/buckets/:bucket/joined',
    needs: 'call',
    scoped: true,
    operation: {
      id: 'joined',
      summary: 'Run independent requests for single keys',
      call: 'batch',
      query: { ...WRITE_QUERY, ...GET_QUERY },
      body: json('joinedRequest'),
      responses: {
        200: {
          description: 'One line for each call, as soon as it ends.',
          content: { [LINES_TYPE]: 'text' },
          headers: ['X-Accel-Buffering'],
        },
      },
      errors: ['VALUE_TOO_LARGE'],
    },
    async handle({ request, query, response, grant }, { bucket = '' }) {
      const { calls } = checkParams(joinedRequest, await readJsonObject(request, BODY_BYTES_MAX));
      const lines = openLines(response);
      const unexpected: unknown[] = [];
      await Promise.all(
        calls.map(async (call, index) => {
          try {
            const isRead = call.method === 'GET';
            const { status, body } = await (isRead ? read : write)(bucket, call, query);
            const fits = !isRead || response.writableLength < UNSENT_BYTES_MAX;
            lines.send(fits ? { index, status, body } : { index, status: READ_SINGLY });
          } catch (error) {
            if (!(error instanceof ApiError)) unexpected.push(error);
            lines.send({ index, ...failureOf(error, grant) });
          }
        }),
      );
      lines.end();
      if (unexpected.length === 0) return;
      // The listener logs the error, and would cut off a response that is still being sent.
      await Promise.allSettled([finished(response)]);
      throw unexpected[0];
    },
  };
}

function failureOf(error: unknown, grant: Grant | undefined): Answer {
  const { code, message, ...facts } = httpErrorBody(error);
  return {
    status: statusOf(code),
    body: { code, message, ...(grant ? withoutHiddenKeys(facts, grant) : facts) },
    ...(code === 'OVERLOADED' && { retryAfterMs: 1_000 }),
  };
}

/** Sends the answers of one event loop turn in one write. */
function openLines(response: ServerResponse): { send(answer: JoinedAnswer): void; end(): void } {
  response.setHeader('Content-Type', LINES_TYPE);
  response.setHeader('X-Accel-Buffering', 'no');
  setSafeHeaders(response);
  let chunk = '';
  const flush = (): void => {
    // A string would stay on the JavaScript heap, beside its encoded copy, until a slow client has read it.
    if (chunk !== '') response.write(Buffer.from(chunk));
    chunk = '';
  };
  return {
    send(answer) {
      if (chunk === '') setImmediate(flush);
      chunk += `${JSON.stringify(answer)}\n`;
      if (chunk.length >= CHUNK_CHARS) flush();
    },
    end() {
      response.end(chunk);
      chunk = '';
    },
  };
}
