/** HTTP requests to one member, over a pool of connections. */
import { setMaxListeners } from 'node:events';
import { Agent, request as httpRequest, type IncomingMessage } from 'node:http';
import { NO_CONDITIONS, obeysConditions } from '../shared/conditions.ts';
import { onAbort, untilAborted } from './abort.ts';
import type { Endpoint, Locate } from './endpoint.ts';
import { failureOf, hasCode } from './error-kinds.ts';
import { RingleafError } from './error.ts';
import { Backoff } from './retry.ts';
import type { RetryOptions } from './types.ts';

export interface Request {
  readonly method?: 'GET' | 'PUT' | 'POST' | 'DELETE';
  /** The segments after `/v1`. */
  readonly path: readonly string[];
  readonly query?: Readonly<Record<string, string | number | boolean | undefined>>;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Uint8Array | string;
  /** The response has no end, so it must not occupy the pool. */
  readonly isStream?: boolean;
}

/** One call of the client. Its signal aborts when the caller's does, or when the client is closed. */
export interface Operation {
  readonly signal: AbortSignal;
  /** Starts a new series of attempts. */
  backoff(): Backoff;
  end(): void;
}

const SOCKETS_MAX = 64;
/** Matches the member's limit, which fits a causal context. */
const HEADER_BYTES_MAX = 80 * 1024;
/** A member that sends nothing for this long, plus `timeoutMs`, is hung. A watch gets a heartbeat every 15 s. */
const SILENCE_MS = 40_000;
const RETRY_FOR_MS = 30_000;
const NOT_LISTENING: readonly unknown[] = ['ENOENT', 'ECONNREFUSED', 'ENOTDIR', 'ENOTSOCK'];

export class Connection {
  readonly #agent = new Agent({ keepAlive: true, maxSockets: SOCKETS_MAX });
  readonly #closing = new AbortController();
  readonly #locate: Locate;
  readonly #retryForMs: number;
  #endpoint: Endpoint | undefined;
  #obeysConditions = false;

  constructor(locate: Locate, retryForMs = RETRY_FOR_MS) {
    this.#locate = locate;
    this.#retryForMs = retryForMs;
    setMaxListeners(0, this.#closing.signal);
  }

  get isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  close(): void {
    this.#closing.abort(closed());
    this.#agent.destroy();
  }

  begin({ signal, retryForMs = this.#retryForMs }: RetryOptions): Operation {
    if (this.isClosed) throw closed();
    const closing = this.#closing.signal;
    if (signal === undefined)
      return { signal: closing, backoff: () => new Backoff(retryForMs, closing), end: () => undefined };
    signal.throwIfAborted();
    const own = new AbortController();
    const abort = (): void => own.abort(signal.reason);
    // Any number of calls may share a signal.
    setMaxListeners(0, signal);
    signal.addEventListener('abort', abort);
    const unsubscribe = onAbort(closing, () => own.abort(closed()));
    return {
      signal: own.signal,
      backoff: () => new Backoff(retryForMs, own.signal),
      end: () => {
        signal.removeEventListener('abort', abort);
        unsubscribe();
      },
    };
  }

  async run<R>(options: RetryOptions, work: (operation: Operation) => Promise<R>): Promise<R> {
    const operation = this.begin(options);
    try {
      return await work(operation);
    } finally {
      operation.end();
    }
  }

  /** Checks that the member answers. A scoped token may not read the status, and a member without a team lists no buckets. */
  async probe(signal: AbortSignal): Promise<void> {
    try {
      this.#obeysConditions = obeysConditions(await this.json({ path: ['status'] }, signal));
    } catch (error) {
      if (!hasCode(error, 'FORBIDDEN')) throw error;
      await this.json({ path: ['buckets'] }, signal);
      // Every release with scoped tokens has conditions.
      this.#obeysConditions = true;
    }
  }

  /** @throws RingleafError `NEEDS_UPDATE` if the member would ignore a condition. */
  async requireConditions(signal: AbortSignal): Promise<void> {
    // The member may have been updated since the last probe.
    if (!this.#obeysConditions) await this.probe(signal);
    if (!this.#obeysConditions) throw new RingleafError(NO_CONDITIONS.code, NO_CONDITIONS.message);
  }

  /** Makes one attempt and parses the response. */
  async json<R>(request: Request, signal: AbortSignal): Promise<R> {
    return parse((await this.bytes(request, signal)).toString()) as R;
  }

  /** Makes one attempt, and parses each line of the response as it arrives. */
  async lines(request: Request, signal: AbortSignal, receive: (line: unknown) => void): Promise<void> {
    const response = await this.open(request, signal);
    let rest = '';
    await this.#read(response.setEncoding('utf8'), signal, (chunk) => {
      const lines = (chunk as string).split('\n');
      lines[0] = rest + (lines[0] ?? '');
      rest = lines.pop() ?? '';
      for (const line of lines) receive(parse(line));
    });
  }

  /** Makes one attempt and reads the response. */
  async bytes(request: Request, signal: AbortSignal): Promise<Buffer> {
    return this.#bodyOf(await this.open(request, signal), signal);
  }

  /** Makes one attempt. If the address is refused and has changed since, repeats it at the new one. */
  async open(request: Request, signal: AbortSignal): Promise<IncomingMessage> {
    const endpoint = (this.#endpoint ??= await untilAborted(this.#locate(), signal));
    let response = await this.#send(endpoint, request, signal);
    if (response.statusCode === 401) {
      const refusal = await this.#failureOf(response, signal);
      const current = (this.#endpoint = await untilAborted(this.#locate(), signal));
      if (JSON.stringify(current) === JSON.stringify(endpoint)) throw refusal;
      response = await this.#send(current, request, signal);
    }
    if ((response.statusCode ?? 0) >= 400) throw await this.#failureOf(response, signal);
    return response;
  }

  #send(endpoint: Endpoint, request: Request, signal: AbortSignal): Promise<IncomingMessage> {
    const { method = 'GET', path, query = {}, headers, body, isStream } = request;
    signal.throwIfAborted();
    const sent = httpRequest({
      ...endpoint.target,
      method,
      path: `/v1/${path.map(encodeURIComponent).join('/')}${searchOf(query)}`,
      headers: { ...endpoint.headers, ...headers },
      agent: isStream === true ? false : this.#agent,
      maxHeaderSize: HEADER_BYTES_MAX,
      timeout: SILENCE_MS + (Math.max(Number(query['timeoutMs']), 0) || 0),
    });
    return new Promise((resolve, reject) => {
      sent.on('response', resolve).on('timeout', () => sent.destroy(new Error('no answer')));
      sent.on('error', (error) => signal.aborted || reject(this.#lost(error, endpoint.name)));
      const unsubscribe = onAbort(signal, () => {
        // A request that waits for a connection of the pool emits its error only when it gets one.
        reject(signal.reason);
        sent.destroy();
      });
      sent.on('close', unsubscribe).end(body);
    });
  }

  async #bodyOf(response: IncomingMessage, signal: AbortSignal): Promise<Buffer> {
    const chunks: Buffer[] = [];
    await this.#read(response, signal, (chunk) => chunks.push(chunk as Buffer));
    return Buffer.concat(chunks);
  }

  /** Uses events, because an async iterator is slow to set up. */
  #read(response: IncomingMessage, signal: AbortSignal, receive: (chunk: unknown) => void): Promise<void> {
    return new Promise((resolve, reject) => {
      const end = (error?: Error): void => {
        if (signal.aborted) reject(signal.reason);
        else if (error) reject(this.#lost(error, 'the member'));
        else resolve();
      };
      response.on('end', end).on('error', end);
      response.on('data', (chunk) => {
        try {
          receive(chunk);
        } catch (error) {
          reject(error);
          response.destroy();
        }
      });
    });
  }

  async #failureOf(response: IncomingMessage, signal: AbortSignal): Promise<RingleafError> {
    const text = (await this.#bodyOf(response, signal)).toString();
    const retryAfterMs = 1_000 * Math.max(Number(response.headers['retry-after']), 0) || 0;
    let body: unknown;
    try {
      body = JSON.parse(text);
    } catch {
      body = undefined;
    }
    return failureOf(response.statusCode ?? 0, body, retryAfterMs);
  }

  #lost(cause: NodeJS.ErrnoException, name: string): RingleafError {
    this.#endpoint = undefined;
    const message = NOT_LISTENING.includes(cause.code)
      ? `No member runs on ${name}: start one with "ringleaf start".`
      : `The connection to ${name} failed: ${cause.message}`;
    return new RingleafError('NO_CONNECTION', message, { cause });
  }
}

/** The query string with its `?`, or `''`. */
export function searchOf(query: NonNullable<Request['query']>): string {
  const given: [string, string][] = [];
  for (const name of Object.keys(query)) if (query[name] !== undefined) given.push([name, `${query[name]}`]);
  return given.length === 0 ? '' : `?${String(new URLSearchParams(given))}`;
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new RingleafError('BAD_RESPONSE', 'The response is not JSON.', { cause });
  }
}

function closed(): RingleafError {
  return new RingleafError('CLOSED', 'The client is closed.');
}
