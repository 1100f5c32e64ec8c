/** Keeps an answer of the member up to date while it is shown. */
import { untrack } from 'svelte';
import type { ApiEvent } from '../../main/contract/index.ts';
import { oneAtATime } from '../ui/one-at-a-time.ts';
import { isChange, displayMessageOf, type Unsubscribe } from './client.ts';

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
  /** Called after a new value has replaced `before`. */
  readonly onValue?: (value: Value, before: Value | null) => void;
}

const INDEX_THROTTLE_MS = 1_000;

/** Sends one query at a time, so an older answer never replaces a newer one. Components use `liveQuery`. */
export class LiveQuery<Value> {
  readonly #ask: () => Promise<Value>;
  readonly #options: Options<Value>;
  readonly #closers: readonly Unsubscribe[];
  readonly #poll: ReturnType<typeof setInterval> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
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
      events.onEvent((event) => void (options.when?.(event) === true && this.outdate())),
      events.onReconnect(() => this.outdate()),
    ];
    if (options.everyMs !== undefined) this.#poll = setInterval(() => void this.refresh(), options.everyMs);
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
    clearTimeout(this.#timer);
    clearInterval(this.#poll);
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
    }
  }

  #refreshLater(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      void this.refresh();
    }, this.#options.throttleMs);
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

/** A `liveQuery` of the search index, which any change of a key can outdate. */
export function indexQuery<Value extends { readonly complete: boolean }>(
  events: QueryEvents,
  ask: () => Promise<Value>,
): LiveQuery<Value> {
  return liveQuery(events, ask, {
    when: isChange,
    throttleMs: INDEX_THROTTLE_MS,
    isIncomplete: ({ complete }) => !complete,
  });
}
