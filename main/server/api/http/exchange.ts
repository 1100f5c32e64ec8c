/** Helpers for one HTTP request and its response: parsing the target, reading bodies with limits, and sending. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { abandoned } from '../../../base/engine/call.ts';
import { ApiError, httpErrorBody, statusOf } from '../../../contract/api-error.ts';
import type { Grant } from '../../../base/engine/grant.ts';
import { tooLarge } from '../../../base/formats/values.ts';

export interface Target {
  /** Percent-decoded path segments. `%2F` does not split a segment, and `..` is an ordinary name. */
  readonly segments: readonly string[];
  readonly query: URLSearchParams;
}

export interface Exchange extends Target {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly method: string;
  /** Present if a scoped token or `X-Scope` restricts the request. */
  readonly grant?: Grant;
}

/** Fits a query with several names of 1,024 characters, each of which may take nine in a URL. */
const URL_CHARS_MAX = 64 * 1024;
export const JSON_TYPE = 'application/json; charset=utf-8';
const NO_QUERY = new URLSearchParams();
const BODY_TIMEOUT_MS = 30_000;
/** Total memory for request bodies across all listeners. Requests beyond it fail with `OVERLOADED`. */
export const BODIES_BYTES_MAX = 64 * 1024 * 1024;
/** A body without a length reserves this much of that memory at first, and more as it arrives. */
const UNDECLARED_BYTES = 1024 * 1024;
/** A rejected upload is drained until it is idle for this long, so that the client can read the response. */
const SILENCE_MS = 2_000;

/** @throws ApiError `BAD_REQUEST`. */
export function parseTarget(url: string): Target {
  if (!url.startsWith('/') || url.length > URL_CHARS_MAX) {
    throw new ApiError('BAD_REQUEST', `A request target is a path of at most ${URL_CHARS_MAX} characters.`);
  }
  const cut = url.indexOf('?');
  const path = cut < 0 ? url : url.slice(0, cut);
  try {
    const segments = path.slice(1).split('/');
    return {
      segments: path.includes('%') ? segments.map(decodeURIComponent) : segments,
      query: cut < 0 ? NO_QUERY : new URLSearchParams(url.slice(cut + 1)),
    };
  } catch {
    throw new ApiError('BAD_REQUEST', 'The path is not percent-encoded UTF-8.');
  }
}

export function hasBody({ headers }: IncomingMessage): boolean {
  return Number(headers['content-length'] ?? 0) > 0 || headers['transfer-encoding'] !== undefined;
}

/**
 * Reads the whole body.
 * @throws ApiError `VALUE_TOO_LARGE` as soon as the limit is exceeded, or `BAD_REQUEST`.
 */
export async function readBody(request: IncomingMessage, bytesMax: number): Promise<Buffer> {
  const body = await readStart(request, bytesMax);
  if (Buffer.isBuffer(body)) return body;
  discard(request);
  throw tooLarge('body', bytesMax);
}

/**
 * Returns the whole body, or a stream if it exceeds `bytesMax`. A caller that abandons the stream must `discard` the
 * request. @throws ApiError `BAD_REQUEST`.
 */
export function readStart(request: IncomingMessage, bytesMax: number): Promise<Buffer | AsyncIterable<Buffer>> {
  const declared = Number(request.headers['content-length'] ?? 0);
  if (declared > bytesMax) return Promise.resolve(streamRequestBody(request, []));
  let reserved = 0;
  const reserve = (bytes: number): boolean => {
    if (bytes <= reserved) return true;
    if (bodiesBytes + bytes - reserved > BODIES_BYTES_MAX) return false;
    bodiesBytes += bytes - reserved;
    reserved = bytes;
    return true;
  };
  if (!reserve(Number.isSafeInteger(declared) && declared > 0 ? declared : Math.min(bytesMax, UNDECLARED_BYTES))) {
    discard(request);
    return Promise.reject(overloaded());
  }
  return collect(request, bytesMax, reserve).finally(() => (bodiesBytes -= reserved));
}

let bodiesBytes = 0;

function overloaded(): ApiError {
  return new ApiError('OVERLOADED', 'Too many large requests at once; try again.');
}

/** @param reserve Returns false if there is no memory for a body of this size. */
function collect(
  request: IncomingMessage,
  bytesMax: number,
  reserve: (bytes: number) => boolean,
): Promise<Buffer | AsyncIterable<Buffer>> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let size = 0;
    const fail = (error: ApiError): void => {
      stop();
      discard(request);
      reject(error);
    };
    const take = (chunk: Buffer): void => {
      size += chunk.length;
      chunks.push(chunk);
      if (!reserve(Math.min(size, bytesMax))) return fail(overloaded());
      if (size <= bytesMax) return;
      stop();
      request.pause();
      resolve(streamRequestBody(request, chunks));
    };
    const end = (): void => {
      stop();
      const [only = Buffer.alloc(0)] = chunks;
      resolve(chunks.length > 1 ? Buffer.concat(chunks) : only);
    };
    const breakOff = (): void => fail(brokenOff());
    const timer = setTimeout(
      () => fail(new ApiError('BAD_REQUEST', 'The body did not arrive in time.')),
      BODY_TIMEOUT_MS,
    );
    const stop = (): void => {
      clearTimeout(timer);
      request.off('data', take).off('end', end).off('error', breakOff);
    };
    request.on('data', take).on('end', end).on('error', breakOff);
  });
}

/** Streams a body with backpressure. */
async function* streamRequestBody(request: IncomingMessage, head: readonly Buffer[]): AsyncGenerator<Buffer, void> {
  yield* head;
  try {
    // Keep the socket open if the reader stops early, so that the client still gets a response.
    yield* request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>;
  } catch {
    throw brokenOff();
  }
}

function brokenOff(): ApiError {
  return new ApiError('BAD_REQUEST', 'The request body ended unexpectedly.');
}

/** @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`. */
export async function readJsonBody(request: IncomingMessage, bytesMax: number): Promise<unknown> {
  const body = await readBody(request, bytesMax);
  if (body.length === 0) return {};
  try {
    return JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(body));
  } catch {
    throw new ApiError('BAD_REQUEST', 'The body is not JSON.');
  }
}

/** @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`. */
export async function readJsonObject(request: IncomingMessage, bytesMax: number): Promise<object> {
  const body = await readJsonBody(request, bytesMax);
  if (typeof body === 'object' && body !== null && !Array.isArray(body)) return body;
  throw new ApiError('BAD_REQUEST', 'The body is a JSON object.');
}

export function sendJson(response: ServerResponse, status: number, body: unknown): void {
  sendBytes(response, status, JSON_TYPE, Buffer.from(JSON.stringify(body)));
}

/** Alternating names and values. */
export type RawHeaders = readonly string[];

/** A body up to this size is sent with its headers in one write, without an allocation. */
const ONE_WRITE_CHARS = 12 * 1024;

/** A faster `sendBytes` for the hot path. It sets all headers at once and sends them in one write with the body. */
export function sendWhole(
  response: ServerResponse,
  status: number,
  headers: RawHeaders,
  body: Uint8Array | string,
): void {
  const size = Buffer.byteLength(body);
  response.writeHead(status, [...headers, 'Content-Length', String(size), ...SAFE_HEADERS]);
  // node:http concatenates a string body with the headers, but writes a buffer separately.
  if (size > ONE_WRITE_CHARS) response.end(body);
  else if (typeof body !== 'string')
    response.end(Buffer.from(body.buffer, body.byteOffset, size).toString('latin1'), 'latin1');
  else response.end(body, size === body.length ? 'latin1' : 'utf8');
}

/** Sends bytes with headers that prevent sniffing, script execution and caching. */
export function sendBytes(response: ServerResponse, status: number, contentType: string, bytes: Uint8Array): void {
  setBytes(response, status, contentType, bytes);
  response.end(bytes);
}

function setBytes(response: ServerResponse, status: number, contentType: string, bytes: Uint8Array): void {
  response.statusCode = status;
  response.setHeader('Content-Type', contentType);
  response.setHeader('Content-Length', bytes.length);
  setSafeHeaders(response);
}

/** Prevent sniffing, framing and caching, and stop a stored value from running scripts if it is opened as a page. */
const SAFE_HEADERS: RawHeaders = [
  'X-Content-Type-Options',
  'nosniff',
  'Cache-Control',
  'no-store',
  'Referrer-Policy',
  'no-referrer',
  'Cross-Origin-Resource-Policy',
  'same-origin',
  'Content-Security-Policy',
  "default-src 'none'; frame-ancestors 'none'; sandbox",
];

/** Headers that a route may override. */
const OWN_HEADERS: readonly string[] = ['Content-Security-Policy', 'Cache-Control'];

export function setSafeHeaders(response: ServerResponse): void {
  for (let at = 0; at < SAFE_HEADERS.length; at += 2) {
    const [name = '', value = ''] = SAFE_HEADERS.slice(at, at + 2);
    if (!OWN_HEADERS.includes(name) || !response.hasHeader(name)) response.setHeader(name, value);
  }
}

/** Writes chunks with backpressure until they end or the client is gone. The caller has fetched the first one. */
export async function writeChunks(
  response: ServerResponse,
  first: IteratorResult<Uint8Array | string, unknown>,
  rest: AsyncIterator<Uint8Array | string, unknown> | Iterator<Uint8Array | string, unknown>,
): Promise<void> {
  for (let chunk = first; chunk.done !== true && !response.destroyed; chunk = await rest.next())
    if (!response.write(chunk.value)) await drained(response);
}

/** Resolves when the stream drains or closes. */
export function drained(response: NodeJS.WritableStream): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      response.off('drain', done).off('close', done);
      resolve();
    };
    response.on('drain', done).on('close', done);
  });
}

/** Sends an error response, or aborts the connection if the headers were already sent. */
export function sendError(response: ServerResponse, error: unknown): void {
  if (response.headersSent) {
    response.destroy();
    return;
  }
  const body = httpErrorBody(error);
  if (body.code === 'UNAUTHORIZED') response.setHeader('WWW-Authenticate', 'Bearer');
  if (body.code === 'OVERLOADED') response.setHeader('Retry-After', '1');
  const bytes = Buffer.from(JSON.stringify(body));
  const { req: request } = response;
  setBytes(response, statusOf(body.code), JSON_TYPE, bytes);
  if (request.complete) {
    response.end(bytes);
    return;
  }
  // Drain the request before ending the response. Ending now would reset the connection, and a client that is still
  // sending would miss the response.
  response.write(bytes);
  request.once('end', () => response.end());
  discard(request);
}

/** Drains the rest of a request while data keeps arriving, up to the usual body timeout. */
export function discard(request: IncomingMessage): void {
  // An aborted body no longer matters.
  request.on('error', () => undefined);
  request.resume();
  endWhenSilent(request, Math.ceil(BODY_TIMEOUT_MS / SILENCE_MS));
}

function endWhenSilent(request: IncomingMessage, looksLeft: number): void {
  if (request.complete) return;
  const { socket } = request;
  const seen = socket.bytesRead;
  const look = (): void => {
    if (!request.complete && (socket.bytesRead === seen || looksLeft === 0)) socket.destroy();
    else endWhenSilent(request, looksLeft - 1);
  };
  // `setImmediate` lets data that arrived while the event loop was blocked be read first.
  setTimeout(() => setImmediate(look), SILENCE_MS).unref();
}

/** Returns a signal that aborts if the client disconnects before its response has ended. */
export function disconnectSignal(response: ServerResponse): AbortSignal {
  if (response.destroyed) return AbortSignal.abort(abandoned());
  const closed = new AbortController();
  response.once('close', () => response.writableEnded || closed.abort(abandoned()));
  return closed.signal;
}
