/** Keeps an answer of the member up to date while it is shown. */
import { untrack } from 'svelte';
import type { ApiEvent } from '../../main/contract/index.ts';
import { oneAtATime } from '../ui/one-at-a-time.ts';
import { isChange, displayMessageOf, type Unsubscribe } from './client.ts';
import { PartialRetry } from './partial-retry.ts';
import { pausableInterval, pausableTimeout } from '../ui/pause.ts';

export interface QueryEvents {
  readonly onEvent: (handler: (event: ApiEvent) => void) => Unsubscribe;
  /** Fires when events may have been missed. */
  readonly onReconnect: (handler: () => void) => Unsubscribe;
}

interface Options<Value> {
  /** Whether the event outdates the answer. A reconnect always does. */
  readonly when?: (event: ApiEvent) => boolean;
  /** Events within this time cause one query, at its end. By default an event causes a query at once. */
  readonly throttleMs?: number;
  /** Also asks at this interval, for an answer that changes without an event. */
  readonly everyMs?: number;
  /** An incomplete answer is shown, and fetched again after `throttleMs`. */
  readonly isIncomplete?: (value: Value) => boolean;
  /** A partial answer is shown, and fetched again with backoff and when a device returns. */
  readonly isPartial?: (value: Value) => boolean;
  /** The member may ask other devices. Continuous events then cause fewer queries. */
  readonly asksPeers?: boolean;
  /** Called after a new value has replaced `before`. */
  readonly onValue?: (value: Value, before: Value | null) => void;
}

const INDEX_THROTTLE_MS = 1_000;
/** Keys that only other devices store, and the registry of ids, change without an event. */
const INDEX_POLL_MS = 15_000;
/** With `asksPeers`, this many throttled queries in a row raise the throttle, until the events pause for as long. */
const BURST_QUERIES = 5;
const BUSY_THROTTLE_MS = 5_000;

/** Sends one query at a time, so an older answer never replaces a newer one. Components use `liveQuery`. */
export class LiveQuery<Value> {
  readonly #ask: () => Promise<Value>;
  readonly #options: Options<Value>;
  readonly #closers: readonly Unsubscribe[];
  readonly #stopPolling: (() => void) | undefined;
  #cancelRefresh: (() => void) | undefined;
  readonly #retry = new PartialRetry(() => this.refresh());
  #burst = { queries: 0, lastMs: 0 };
  #isClosed = false;
  /** Increases when the running query becomes stale. */
  #version = 0;
  /** `null` until the first answer. A failed query keeps the previous one. */
  value = $state.raw<Value | null>(null);
  /** The message of the last query, if it failed. */
  error = $state<string | null>(null);
  isLoading = $state(false);

  /** Never rejects. An effect that calls it does not depend on the state that the query reads. */
  readonly refresh = oneAtATime(() => untrack(() => this.#load()));

  constructor(events: QueryEvents, ask: () => Promise<Value>, options: Options<Value> = {}) {
    this.#ask = ask;
    this.#options = options;
    this.#closers = [
      events.onEvent((event) => {
        this.#retry.onEvent(event);
        if (options.when?.(event) === true) this.outdate();
      }),
      events.onReconnect(() => this.outdate()),
    ];
    if (options.everyMs !== undefined) this.#stopPolling = pausableInterval(() => void this.refresh(), options.everyMs);
    void this.refresh();
  }

  /** Asks again, after `throttleMs` if that is set. */
  outdate(): void {
    if (this.#options.throttleMs === undefined) void this.refresh();
    else this.#refreshLater();
  }

  /** Shows the value that a change returned, and discards the answer of a query that began before it. */
  set(value: Value): void {
    const before = this.value;
    this.#version += 1;
    this.value = value;
    this.error = null;
    this.#options.onValue?.(value, before);
  }

  /** No query starts afterwards, because `ask` may read the props or derived state of a destroyed component. */
  close(): void {
    this.#isClosed = true;
    this.#version += 1;
    this.#cancelRefresh?.();
    this.#stopPolling?.();
    this.#retry.cancel();
    for (const close of this.#closers) close();
  }

  async #load(): Promise<void> {
    if (this.#isClosed) return;
    const version = this.#version;
    this.isLoading = true;
    try {
      const value = await this.#ask();
      if (version !== this.#version) return;
      this.set(value);
      if (this.#options.isIncomplete?.(value) === true) this.#refreshLater();
    } catch (error) {
      if (version === this.#version) this.error = displayMessageOf(error);
    } finally {
      this.isLoading = false;
      this.#retry.onAnswer(!this.#isClosed && this.value !== null && this.#options.isPartial?.(this.value) === true);
    }
  }

  #refreshLater(): void {
    const { asksPeers = false, throttleMs } = this.#options;
    const queries = Date.now() - this.#burst.lastMs < BUSY_THROTTLE_MS ? this.#burst.queries : 0;
    const delayMs = asksPeers && queries >= BURST_QUERIES ? BUSY_THROTTLE_MS : throttleMs;
    this.#cancelRefresh ??= pausableTimeout(() => {
      this.#cancelRefresh = undefined;
      this.#burst = { queries: queries + 1, lastMs: Date.now() };
      void this.refresh();
    }, delayMs);
  }
}

/** A query that closes with the component or effect that creates it. */
export function liveQuery<Value>(
  events: QueryEvents,
  ask: () => Promise<Value>,
  options?: Options<Value>,
): LiveQuery<Value> {
  const query = untrack(() => new LiveQuery(events, ask, options));
  $effect.pre(() => () => query.close());
  return query;
}

/** A `liveQuery` of the search indexes, which any change of a key or a column can outdate. */
export function indexQuery<Value extends { readonly complete: boolean; readonly partial?: boolean }>(
  events: QueryEvents,
  ask: () => Promise<Value>,
): LiveQuery<Value> {
  return liveQuery(events, ask, {
    when: (event) => isChange(event) || event.type === 'schema',
    throttleMs: INDEX_THROTTLE_MS,
    everyMs: INDEX_POLL_MS,
    asksPeers: true,
    isIncomplete: ({ complete }) => !complete,
    isPartial: ({ partial }) => partial === true,
  });
}
