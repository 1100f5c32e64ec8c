/** HTTP routes for single keys. Values are raw bytes unless the client asks for JSON. */
import { VALUE_BYTES_MAX } from '../../../../p2p/bounds.ts';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { ReadOutcome } from '../../../../p2p/index.ts';
import { isFileType } from '../../../formats/manifest.ts';
import { toIso } from '../../../engine/outcomes.ts';
import { ApiError } from '../../../contract/api-error.ts';
import { markStale, staleHeaders } from '../../../engine/away.ts';
import { versionHeaders } from '../content.ts';
import type { ApiErrorBody, ReadResult, WriteResult, FieldAddition, FieldPatch } from '../../../contract/index.ts';
import type { Dispatch } from '../../dispatch.ts';
import { JSON_TYPE, readStart, sendJson, sendWhole, type Exchange, readBody } from '../exchange.ts';
import { FileTransfers } from '../file-transfers.ts';
import { checkContext, checkWriteId } from '../../../formats/schemas.ts';
import { pick, READ_QUERY, WRITE_QUERY } from '../query.ts';
import type { Route } from '../router.ts';
import { valueType } from '../value-type.ts';
import { toContentType } from '../../../formats/values.ts';
import { readText } from '../../../formats/charset.ts';
import { parseSource, type SourceNode } from '../../../shared/merge/json-source.ts';

const KEY = '/v1/buckets/:bucket/keys/:key';
/** Stands in for a streamed body when choosing its content type. It is invalid UTF-8, so no charset is added. */
const UNSEEN = Uint8Array.of(0xff);

export function keyRoutes(dispatch: Dispatch): readonly Route[] {
  const transfers = new FileTransfers(dispatch);
  return [
    {
      method: 'GET',
      path: KEY,
      async handle(exchange, args) {
        const { version, ...options } = pick(exchange.query, { ...READ_QUERY, version: 'text' });
        const read = await dispatch.read({ ...args, ...options });
        if (typeof version === 'string')
          await transfers.sendVersion(exchange, { name: args, result: await read.result(), dot: version });
        else if (!sendPlain(exchange, read.outcome)) await sendRead(exchange, await read.result(), transfers);
      },
    },
    {
      method: 'PUT',
      path: KEY,
      async handle({ request, query, response }, args) {
        const { upload, ...write } = pick(query, { ...WRITE_QUERY, upload: 'text' });
        const options = { ...args, ...write, ...headersOf(request) };
        const said = request.headers['content-type'];
        // Validate before reading the body, so that a rejected request is still drained.
        if (said !== undefined) toContentType(said);
        const body = await readStart(request, VALUE_BYTES_MAX);
        const isValue = Buffer.isBuffer(body) && request.headers['content-range'] === undefined;
        const contentType = valueType(said, args['key'] ?? '', isValue ? body : UNSEEN);
        const { value, ...stored } = isValue
          ? { value: body, contentType }
          : await transfers.receive(request, body, { ...options, contentType, upload });
        sendWritten(response, await dispatch.write({ ...options, ...stored }, value));
      },
    },
    {
      method: 'GET',
      path: `${KEY}/upload`,
      async handle({ request, query, response }, args) {
        const { upload = headersOf(request).writeId } = pick(query, { upload: 'text' });
        if (typeof upload !== 'string')
          throw new ApiError('BAD_REQUEST', 'upload or Idempotency-Key is missing: it says which upload.');
        sendJson(response, 200, await transfers.received(args, checkWriteId(upload, 'upload')));
      },
    },
    {
      method: 'PATCH',
      path: KEY,
      async handle({ request, query, response }, args) {
        const { context, ...headers } = headersOf(request);
        const changes = patchIn(await readBody(request, VALUE_BYTES_MAX, 'body'));
        if (context !== undefined)
          throw new ApiError('BAD_REQUEST', 'PATCH takes no X-Causal-Context: it replaces the version that it reads.');
        const { write } = await dispatch.call('patch', {
          ...args,
          ...pick(query, WRITE_QUERY),
          ...headers,
          ...changes,
        });
        if (write === undefined)
          throw new ApiError('BAD_REQUEST', 'The body names no field in "set", "unset" or "add".');
        sendWritten(response, write);
      },
    },
    {
      method: 'DELETE',
      path: KEY,
      async handle({ request, query, response }, args) {
        sendWritten(
          response,
          await dispatch.call('delete', { ...args, ...pick(query, WRITE_QUERY), ...headersOf(request) }),
        );
      },
    },
    {
      method: 'GET',
      path: `${KEY}/history`,
      async handle({ query, response }, args) {
        const result = await dispatch.call('history', {
          ...args,
          ...pick(query, { r: READ_QUERY.r, timeoutMs: 'number', withOlder: 'boolean' }),
        });
        if (result.context === '' && result.versions.length === 0) throw notFound(response, result);
        sendJson(response, 200, result);
      },
    },
  ];
}

/** Empty headers are rejected, because a missing context would turn a replacement into a blind write. */
function headersOf({ headers }: IncomingMessage): { readonly context?: string; readonly writeId?: string } {
  const [context, writeId] = [headers['x-causal-context'], headers['idempotency-key']];
  return {
    ...(context !== undefined && { context: checkContext(String(context)) }),
    ...(writeId !== undefined && { writeId: checkWriteId(String(writeId)) }),
  };
}

/** Parses `{set, unset, add}`. The values keep their source text, so that `1.0` and large integers survive. */
function patchIn(body: Buffer): { readonly fields: readonly FieldPatch[]; readonly add: readonly FieldAddition[] } {
  const source = readText(body, 'application/json')?.value ?? '';
  const parsed = parseSource(source);
  if (!('root' in parsed) || parsed.root.kind !== 'object')
    throw new ApiError('BAD_REQUEST', 'The body is not a JSON object.');
  const textOf = ({ from, to }: SourceNode): string => source.slice(from, to);
  const fields: FieldPatch[] = [];
  const add: FieldAddition[] = [];
  for (const { name, value } of parsed.root.parts) {
    const names: unknown = name === 'unset' && JSON.parse(textOf(value));
    if (name === 'set' && value.kind === 'object')
      for (const part of value.parts) fields.push({ field: part.name, to: textOf(part.value) });
    else if (name === 'add' && value.kind === 'object')
      for (const part of value.parts) add.push({ field: part.name, amount: textOf(part.value) });
    else if (Array.isArray(names) && names.every((field) => typeof field === 'string'))
      for (const field of names) fields.push({ field, to: null });
    else
      throw new ApiError(
        'BAD_REQUEST',
        `${name}: the body takes "set" and "add", objects, and "unset", a list of field names.`,
      );
  }
  return { fields, add };
}

function sendWritten(response: ServerResponse, result: WriteResult): void {
  const { hereOnly, ...body } = result;
  const headers = ['X-Causal-Context', result.context, 'Content-Type', JSON_TYPE];
  sendWhole(response, hereOnly ? 202 : 200, headers, JSON.stringify(body));
}

/** The fast path for a plain `GET` of a single value. Returns false, having sent nothing, if `sendRead` is needed. */
function sendPlain(
  { request: { headers }, response, method }: Exchange,
  { context, siblings, isMaybeStale, away }: ReadOutcome,
): boolean {
  const [only, ...others] = siblings;
  const isAsked =
    method === 'GET' &&
    headers.range === undefined &&
    headers['if-none-match'] === undefined &&
    !wantsJson(headers.accept);
  if (!isAsked || only?.value === undefined || others.length > 0 || isFileType(only.contentType)) return false;
  sendWhole(
    response,
    200,
    [
      'X-Causal-Context',
      context,
      'Vary',
      'Accept',
      ...(isMaybeStale ? staleHeaders({ away }) : []),
      ...versionHeaders({ ...only, writtenAt: toIso(only.writtenAt) }),
      'Content-Type',
      only.contentType,
    ],
    only.value,
  );
  return true;
}

/** @param facts For a deleted key, the context needed to write it again. */
function notFound(
  response: ServerResponse,
  { maybeStale, away }: Pick<ReadResult, 'maybeStale' | 'away'>,
  facts: Pick<ApiErrorBody, 'context' | 'movedTo'> = {},
): ApiError {
  if (maybeStale === true) markStale(response, { away });
  const message =
    maybeStale === true ? 'There is no such key on the devices that can be reached.' : 'There is no such key.';
  return new ApiError('NOT_FOUND', message, { ...facts, ...(maybeStale && { maybeStale }), ...(away && { away }) });
}

async function sendRead(exchange: Exchange, result: ReadResult, transfers: FileTransfers): Promise<void> {
  const { request, response } = exchange;
  if (result.context !== '') response.setHeader('X-Causal-Context', result.context);
  const [first, ...others] = result.siblings;
  if (first === undefined || result.siblings.every(({ deleted }) => deleted)) {
    const { context, movedTo } = result;
    throw notFound(response, result, first === undefined ? {} : { context, ...(movedTo && { movedTo }) });
  }
  response.setHeader('Vary', 'Accept');
  if (result.maybeStale === true) markStale(response, result);
  if (others.length > 0) sendJson(response, 300, result);
  else if (wantsJson(request.headers.accept)) sendJson(response, 200, result);
  else await transfers.send(exchange, first);
}

/** Matches `q=0`, which marks a media type as unacceptable. */
const REFUSED = /;\s*q=0(?:\.0*)?\s*$/i;

function wantsJson(accept = ''): boolean {
  return (
    accept !== '' &&
    accept.split(',').some((part) => /^\s*application\/json\s*(?:;|$)/i.test(part) && !REFUSED.test(part))
  );
}
