/** One HTTP request and its answer: the target taken apart by hand, bodies bounded, plain answers. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { ApiError, errorBody, statusOf } from '../../contract/api-error.ts';
import { tooLarge } from '../../formats/values.ts';

export interface Target {
  /** Percent-decoded, one a segment: a `%2F` is part of its segment, `..` is a name as any other. */
  readonly segments: readonly string[];
  readonly query: URLSearchParams;
}

export interface Exchange extends Target {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly method: string;
}

const URL_CHARS_MAX = 8_192;
export const JSON_TYPE = 'application/json; charset=utf-8';
const NO_QUERY = new URLSearchParams();
const BODY_TIMEOUT_MS = 30_000;
/** Limit for all bodies that are being read, over all doors: one too many is refused as overloaded. */
export const BODIES_BYTES_MAX = 64 * 1024 * 1024;
/** A refused upload is read on until nothing has come for so long, so that its sender gets to see the answer. */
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

/** The whole body. @param what It is, in words. @throws ApiError `VALUE_TOO_LARGE` as soon as it is known, `BAD_REQUEST`. */
export async function readBody(request: IncomingMessage, bytesMax: number, what = 'value'): Promise<Buffer> {
  const body = await readStart(request, bytesMax);
  if (Buffer.isBuffer(body)) return body;
  discard(request);
  throw tooLarge(what, bytesMax);
}

/** The whole body, or, where it is larger, a stream of it: whoever does not read that to its end discards the request. @throws ApiError `BAD_REQUEST`. */
export function readStart(request: IncomingMessage, bytesMax: number): Promise<Buffer | AsyncIterable<Buffer>> {
  const declared = Number(request.headers['content-length'] ?? 0);
  if (declared > bytesMax) return Promise.resolve(streamOf(request, []));
  const room = Number.isSafeInteger(declared) && declared > 0 ? declared : bytesMax;
  if (bodiesBytes + room > BODIES_BYTES_MAX) {
    discard(request);
    return Promise.reject(new ApiError('OVERLOADED', 'Too many large requests at once; try again.'));
  }
  bodiesBytes += room;
  return collect(request, bytesMax).finally(() => (bodiesBytes -= room));
}

let bodiesBytes = 0;

function collect(request: IncomingMessage, bytesMax: number): Promise<Buffer | AsyncIterable<Buffer>> {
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
      if (size <= bytesMax) return;
      stop();
      request.pause();
      resolve(streamOf(request, chunks));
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

/** Its sender waits while nobody reads. */
async function* streamOf(request: IncomingMessage, head: readonly Buffer[]): AsyncGenerator<Buffer, void> {
  yield* head;
  try {
    // A client whose body is no longer read still gets an answer.
    yield* request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>;
  } catch {
    throw brokenOff();
  }
}

function brokenOff(): ApiError {
  return new ApiError('BAD_REQUEST', 'The body broke off.');
}

/** @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`. */
export async function readJson(request: IncomingMessage, bytesMax: number): Promise<unknown> {
  const body = await readBody(request, bytesMax);
  if (body.length === 0) return {};
  try {
    return JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(body));
  } catch {
    throw new ApiError('BAD_REQUEST', 'The body is not JSON.');
  }
}

export function sendJson(response: ServerResponse, status: number, body: unknown): void {
  sendBytes(response, status, JSON_TYPE, Buffer.from(JSON.stringify(body)));
}

/** Name and value in turn. */
export type RawHeaders = readonly string[];

/** With its headers, a text of so many characters goes out in one write that allocates nothing. */
const ONE_WRITE_CHARS = 12 * 1024;

/** What `sendBytes` answers, for where every microsecond counts: all headers at once, in one write with the body. */
export function sendWhole(
  response: ServerResponse,
  status: number,
  headers: RawHeaders,
  body: Uint8Array | string,
): void {
  const size = Buffer.byteLength(body);
  response.writeHead(status, [...headers, 'Content-Length', String(size), ...SAFE_HEADERS]);
  // node:http joins a text to the headers; bytes would be a second piece of the write.
  if (size > ONE_WRITE_CHARS) response.end(body);
  else if (typeof body !== 'string')
    response.end(Buffer.from(body.buffer, body.byteOffset, size).toString('latin1'), 'latin1');
  else response.end(body, size === body.length ? 'latin1' : 'utf8');
}

/** Bytes that nobody may sniff, run or keep. */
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

/** No sniffing, no framing, no cache; a stored value opened as a page runs no script. */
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

/** Those that whoever answers may have decided already. */
const OWN_HEADERS: readonly string[] = ['Content-Security-Policy', 'Cache-Control'];

export function setSafeHeaders(response: ServerResponse): void {
  for (let at = 0; at < SAFE_HEADERS.length; at += 2) {
    const [name = '', value = ''] = SAFE_HEADERS.slice(at, at + 2);
    if (!OWN_HEADERS.includes(name) || !response.hasHeader(name)) response.setHeader(name, value);
  }
}

/** Resolves when the reader has caught up or gone. */
export function drained(response: NodeJS.WritableStream): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      response.off('drain', done).off('close', done);
      resolve();
    };
    response.on('drain', done).on('close', done);
  });
}

/** Any failure, cleanly; after the answer began it can only break off. */
export function sendError(response: ServerResponse, error: unknown): void {
  if (response.headersSent) {
    response.destroy();
    return;
  }
  const body = errorBody(error);
  if (body.code === 'UNAUTHORIZED') response.setHeader('WWW-Authenticate', 'Bearer');
  if (body.code === 'OVERLOADED') response.setHeader('Retry-After', '1');
  const bytes = Buffer.from(JSON.stringify(body));
  const { req: request } = response;
  setBytes(response, statusOf(body.code), JSON_TYPE, bytes);
  if (request.complete) {
    response.end(bytes);
    return;
  }
  // Whoever still sends finds the connection closed, and no answer, if it ends now.
  response.write(bytes);
  request.once('end', () => response.end());
  discard(request);
}

/** Reads on without a use for it, as long as something comes, and no longer than any other body may take. */
export function discard(request: IncomingMessage): void {
  // It may break off, which is no news any more.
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
  // What came while this process had no turn is read first.
  setTimeout(() => setImmediate(look), SILENCE_MS).unref();
}
