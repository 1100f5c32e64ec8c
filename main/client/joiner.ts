/** Sends concurrent attempts with the same bucket and options in one request. Retries are left to each call. */
import { systemClock, type Cancel, type Clock } from '../base/runtime/clock.ts';
import { nextTick, setImmediate } from '../base/runtime/timers.ts';
import type { JoinedAnswer, JoinedCall } from '../contract/index.ts';
import { JOINED_CALLS_MAX, SEND_SINGLY } from '../shared/joined-calls.ts';
import { onAbort } from './abort.ts';
import type { CallSocket } from './call-socket.ts';
import { searchOf, type Connection, type Request } from './connection.ts';
import { copyOf, errorFromResponse, isMemberFault, newError } from './error-kinds.ts';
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
/** A longer bucket and key could exceed the member's limit for a URL, which has its own error. */
const NAME_CHARS_MAX = 768;
const SINGLE_OPTIONS = ['ownCopy', 'contexts', 'keepApart'];
/** An attempt that has run for this long may be slow, and no longer holds back others. */
const HOLD_MS = 5;
/** This many running attempts indicate a busy member, and hold back others for longer. */
const BUSY_ATTEMPTS = 4;
/** Replaces `HOLD_MS` while `BUSY_ATTEMPTS` attempts are running. */
const BUSY_HOLD_MS = 50;

export class Joiner {
  readonly #connection: Connection;
  readonly #waiting = new Set<Attempt>();
  /**
   * The time at which each attempt was sent, oldest first. At most `JOINED_CALLS_MAX`, so that the member has no more load
   * than a pool of single requests gives it.
   */
  readonly #running = new Map<Attempt, number>();
  readonly #clock: Clock;
  #cancelHold: Cancel | undefined;
  #isScheduled = false;

  constructor(connection: Connection, clock = systemClock) {
    this.#clock = clock;
    this.#connection = connection;
  }

  /** Makes one attempt, with the same outcome as `Connection.json`. */
  json<R>(request: KeyRequest, signal: AbortSignal): Promise<R> {
    return new Promise((resolve, reject) => {
      signal.throwIfAborted();
      const end = (): void => {
        unsubscribe();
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
          end();
          reject(error);
        },
      };
      const unsubscribe = onAbort(signal, abort);
      this.#waiting.add(attempt);
      this.#schedule();
    });
  }

  /** An idle client sends before the event loop continues. A busy client collects the calls of the whole turn. */
  #schedule(): void {
    if (this.#isScheduled || this.#waiting.size === 0) return;
    this.#isScheduled = true;
    if (this.#running.size === 0) nextTick(() => this.#flush());
    else setImmediate(() => this.#flush());
  }

  #flush(): void {
    this.#isScheduled = false;
    this.#cancelHold?.();
    const nowMs = this.#clock.nowMs();
    const groups = new Map<string | Attempt, [Attempt, ...Attempt[]]>();
    let free = JOINED_CALLS_MAX - this.#running.size;
    for (const attempt of this.#waiting) {
      if (free-- === 0) break;
      const group = attempt.group ?? attempt;
      if (groups.has(group)) groups.get(group)?.push(attempt);
      else groups.set(group, [attempt]);
    }
    let holdMs = Infinity;
    for (const [group, attempts] of groups) {
      const leftMs = this.#heldUntil(group, attempts.length) - nowMs;
      if (leftMs > 0) {
        holdMs = Math.min(holdMs, leftMs);
        continue;
      }
      for (const attempt of attempts) {
        this.#waiting.delete(attempt);
        this.#running.set(attempt, nowMs);
      }
      const socket = typeof group === 'string' ? this.#connection.acquireSocket() : undefined;
      if (attempts.length === 1 && socket === undefined) this.#sendSingle(attempts[0]);
      else void this.#sendJoined(attempts, socket);
    }
    if (holdMs < Infinity) this.#cancelHold = this.#clock.after(holdMs, () => this.#schedule());
  }

  /**
   * A member handles calls that arrive together at about half the cost. As in Nagle's algorithm, a group therefore
   * collects attempts until its running ones end, or until they fill half a request.
   */
  #heldUntil(group: string | Attempt, ready: number): number {
    if (ready >= JOINED_CALLS_MAX / 2) return -Infinity;
    const times: number[] = [];
    for (const [attempt, sentMs] of this.#running) if (attempt.group === group) times.push(sentMs);
    return Math.max((times.at(-1) ?? -Infinity) + HOLD_MS, (times.at(-BUSY_ATTEMPTS) ?? -Infinity) + BUSY_HOLD_MS);
  }

  #sendSingle({ request, signal, resolve, reject }: Attempt): void {
    this.#connection.json(request, signal).then(resolve, reject);
  }

  async #sendJoined(attempts: readonly [Attempt, ...Attempt[]], socket: CallSocket | undefined): Promise<void> {
    const [{ request, signal }] = attempts;
    const pending = new Map(attempts.entries());
    // Calls with different signals abandon their request once none of them awaits an answer.
    const abandoned = attempts.every((attempt) => attempt.signal === signal) ? undefined : new AbortController();
    const { switches } = this.#connection;
    let hasAborts = false;
    const remove = (index: number): void => {
      pending.delete(index);
      if (hasAborts && pending.size === 0) abandoned?.abort();
    };
    for (const [index, attempt] of pending)
      attempt.onAbort = () => {
        hasAborts = true;
        remove(index);
      };
    try {
      const joined = {
        bucket: request.path[1],
        query: { ...request.query, base: declinesBase(attempts) ? false : undefined },
        calls: attempts.map((attempt) => callOf(attempt.request)),
        socket,
      };
      await this.#connection.joined(joined, abandoned?.signal ?? signal, (line) => {
        const { index = -1, status = 0, body, retryAfterMs } = (line ?? {}) as Partial<JoinedAnswer>;
        const attempt = pending.get(index);
        if (attempt === undefined) return;
        if (status === SEND_SINGLY) this.#sendSingle(attempt);
        else if (status < 400) attempt.resolve(body);
        else this.#fail(attempt, errorFromResponse(status, body, retryAfterMs), switches);
        remove(index);
      });
      // A proxy that speaks HTTP/1.0 to the member passes a broken response on as a complete one.
      if (pending.size > 0) throw newError('NO_CONNECTION', 'The response ended before the answer to this call.');
    } catch (error) {
      const status = error instanceof RingleafError ? (error.status ?? 0) : 0;
      // No call of a refused request has run. Each gets its own answer from a single request.
      const isRefused = status >= 400 && status < 500;
      for (const attempt of pending.values()) {
        if (isRefused) this.#sendSingle(attempt);
        else attempt.reject(copyOf(error));
      }
    }
  }

  #fail({ signal, reject }: Attempt, error: RingleafError, switches: number): void {
    if (isMemberFault(error)) this.#connection.reconsider(error, switches, signal).then(reject, reject);
    else reject(error);
  }
}

function groupOf({ method, path: [, bucket, , key], query = {}, headers = {}, body }: KeyRequest): string | undefined {
  const isJoinable =
    method !== 'PATCH' &&
    // The route for joined calls ignores these options.
    SINGLE_OPTIONS.every((name) => query[name] !== true) &&
    (body?.length ?? 0) <= VALUE_BYTES_MAX &&
    bucket.length + key.length <= NAME_CHARS_MAX &&
    Object.values(headers).every((value) => typeof value === 'string' && PLAIN_HEADER.test(value));
  // `base` does not split a group, so that reads still share a request with writes.
  return isJoinable ? `${searchOf({ ...query, base: undefined })} ${bucket}` : undefined;
}

/** Whether there are reads, and none of them wants its base. */
function declinesBase(attempts: readonly Attempt[]): boolean {
  const reads = attempts.filter(({ request }) => (request.method ?? 'GET') === 'GET');
  return reads.length > 0 && reads.every(({ request }) => request.query?.['base'] === false);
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
