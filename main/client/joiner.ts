/** Sends concurrent attempts with the same bucket and options in one request. Retries are left to each call. */
import { setImmediate } from 'node:timers';
import type { JoinedAnswer, JoinedCall } from '../contract/index.ts';
import { JOINED_CALLS_MAX } from '../shared/joined-calls.ts';
import { searchOf, type Connection, type Request } from './connection.ts';
import { copyOf, failureOf, hasCode } from './error-kinds.ts';
import { RingleafError } from './error.ts';

export interface KeyRequest extends Request {
  readonly path: readonly ['buckets', string, 'keys', string];
  readonly body?: Buffer;
}

interface Attempt {
  readonly request: KeyRequest;
  /** Attempts of the same group can be joined. `undefined` if this attempt must be sent singly. */
  readonly group: string | undefined;
  readonly signal: AbortSignal;
  readonly resolve: (body: unknown) => void;
  readonly reject: (error: unknown) => void;
  onAbort?: () => void;
}

/** The upload of a larger value would delay the other calls. */
const VALUE_BYTES_MAX = 16 * 1024;
/** A header value that HTTP neither trims nor refuses. */
const PLAIN_HEADER = /^(?! )[\x20-\x7e]{1,4096}(?<! )$/;
/** A longer key could exceed the member's limit for a URL, which has its own error. */
const KEY_CHARS_MAX = 512;

export class Joiner {
  readonly #connection: Connection;
  readonly #waiting = new Set<Attempt>();
  /** At most `JOINED_CALLS_MAX`, so that the member has no more load than a pool of single requests gives it. */
  readonly #running = new Set<Attempt>();
  #isScheduled = false;
  #hasRoute = true;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  /** Makes one attempt, with the same outcome as `Connection.json`. */
  json<R>(request: KeyRequest, signal: AbortSignal): Promise<R> {
    return new Promise((resolve, reject) => {
      signal.throwIfAborted();
      const end = (): void => {
        signal.removeEventListener('abort', abort);
        if (!this.#running.delete(attempt)) this.#waiting.delete(attempt);
        this.#schedule();
      };
      const abort = (): void => {
        attempt.reject(signal.reason);
        attempt.onAbort?.();
      };
      const attempt: Attempt = {
        request,
        group: groupOf(request),
        signal,
        resolve(body) {
          end();
          resolve(body as R);
        },
        reject: (error) => {
          // The member may come back as a later release.
          if (hasCode(error, 'NO_CONNECTION')) this.#hasRoute = true;
          end();
          reject(error);
        },
      };
      signal.addEventListener('abort', abort);
      this.#waiting.add(attempt);
      this.#schedule();
    });
  }

  /** An idle client sends before the event loop continues. A busy client collects the calls of the whole turn. */
  #schedule(): void {
    if (this.#isScheduled || this.#waiting.size === 0) return;
    this.#isScheduled = true;
    if (this.#running.size === 0) process.nextTick(() => this.#flush());
    else setImmediate(() => this.#flush());
  }

  #flush(): void {
    this.#isScheduled = false;
    const groups = new Map<string, [Attempt, ...Attempt[]]>();
    for (const attempt of this.#waiting) {
      if (this.#running.size === JOINED_CALLS_MAX) break;
      this.#waiting.delete(attempt);
      this.#running.add(attempt);
      const { group } = attempt;
      if (group === undefined || !this.#hasRoute) this.#sendSingle(attempt);
      else if (groups.has(group)) groups.get(group)?.push(attempt);
      else groups.set(group, [attempt]);
    }
    for (const attempts of groups.values()) {
      if (attempts.length === 1) this.#sendSingle(attempts[0]);
      else void this.#sendJoined(attempts[0].request, attempts);
    }
  }

  #sendSingle({ request, signal, resolve, reject }: Attempt): void {
    this.#connection.json(request, signal).then(resolve, reject);
  }

  async #sendJoined({ path, query = {} }: KeyRequest, attempts: readonly Attempt[]): Promise<void> {
    const pending = new Map(attempts.entries());
    const abandoned = new AbortController();
    let hasAborts = false;
    const remove = (index: number): void => {
      pending.delete(index);
      if (hasAborts && pending.size === 0) abandoned.abort();
    };
    for (const [index, attempt] of pending)
      attempt.onAbort = () => {
        hasAborts = true;
        remove(index);
      };
    try {
      const request = {
        method: 'POST',
        path: ['buckets', path[1], 'joined'],
        query,
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ calls: attempts.map((attempt) => callOf(attempt.request)) }),
      } as const;
      await this.#connection.lines(request, abandoned.signal, (line) => {
        const { index = -1, status = 0, body, retryAfterMs } = (line ?? {}) as Partial<JoinedAnswer>;
        if (status < 400) pending.get(index)?.resolve(body);
        else pending.get(index)?.reject(failureOf(status, body, retryAfterMs));
        remove(index);
      });
      if (pending.size > 0) throw new RingleafError('BAD_RESPONSE', 'The response has no answer to this call.');
    } catch (error) {
      const status = error instanceof RingleafError ? (error.status ?? 0) : 0;
      if (status === 404) this.#hasRoute = false;
      // No call of a refused request has run. Each gets its own answer from a single request.
      const isRefused = status >= 400 && status < 500;
      for (const attempt of pending.values()) {
        if (isRefused) this.#sendSingle(attempt);
        else attempt.reject(copyOf(error));
      }
    }
  }
}

function groupOf({ path: [, bucket, , key], query = {}, headers = {}, body }: KeyRequest): string | undefined {
  const isJoinable =
    (body?.length ?? 0) <= VALUE_BYTES_MAX &&
    key.length <= KEY_CHARS_MAX &&
    Object.values(headers).every((value) => typeof value === 'string' && PLAIN_HEADER.test(value));
  return isJoinable ? `${searchOf(query)} ${bucket}` : undefined;
}

function callOf({
  method = 'GET',
  path,
  headers = {},
  body,
}: KeyRequest): Record<keyof JoinedCall, string | undefined> {
  return {
    method,
    key: path[3],
    value: body?.toString('base64'),
    contentType: headers['content-type'],
    context: headers['x-causal-context'],
    writeId: headers['idempotency-key'],
    ifMatch: headers['if-match'],
    ifNoneMatch: headers['if-none-match'],
  };
}
