/**
 * Replica counts for the visible rows of a list. Counting queries every replica, so requests are batched and made only
 * for rows that stay visible. A result is cached until its key changes.
 */
import { SvelteMap } from 'svelte/reactivity';
import type { Api, ApiEvent, KeyRow } from '../../../main/contract/index.ts';
import type { CopySummary } from './copy-summary.ts';
import { isChange } from '../../client/client.ts';
import { pausableInterval } from '../../ui/pause.ts';

export interface ListCopiesPorts {
  readonly api: Pick<Api, 'copies'>;
  readonly onEvent: (handler: (event: ApiEvent) => void) => () => void;
}

/** A row must be visible for this long, so that scrolling sends no requests. */
const REST_MS = 250;
/** Background replication raises no event, so under-replicated keys are polled. */
const AGAIN_MS = 30_000;
/** Delay that collects several rows into one request. */
const GATHER_MS = 20;
/** The most keys per request. */
const AT_ONCE_MAX = 64;
const KEPT_MAX = 500;

export class ListCopies {
  readonly #bucket: string;
  readonly #ports: ListCopiesPorts;
  readonly #unsubscribe: () => void;
  readonly #stopPolling: () => void;
  readonly #summaries = new SvelteMap<string, CopySummary>();
  /** The number of visible rows per key. */
  readonly #visible = new Map<string, number>();
  readonly #queue = new Set<string>();
  #gathering: ReturnType<typeof setTimeout> | undefined;
  #isAsking = false;

  constructor(ports: ListCopiesPorts, bucket: string) {
    this.#ports = ports;
    this.#bucket = bucket;
    this.#unsubscribe = ports.onEvent((event) => this.#onEvent(event));
    this.#stopPolling = pausableInterval(
      () => this.#refresh((sum) => sum === undefined || sum.held < sum.wanted),
      AGAIN_MS,
    );
  }

  close(): void {
    this.#unsubscribe();
    this.#stopPolling();
    clearTimeout(this.#gathering);
    this.#visible.clear();
    this.#queue.clear();
  }

  /** Returns `undefined` if the count is unknown. */
  of(key: string): CopySummary | undefined {
    return this.#summaries.get(key);
  }

  /** Marks a row as visible until the returned function is called. */
  watch({ key }: Pick<KeyRow, 'key'>): () => void {
    this.#visible.set(key, (this.#visible.get(key) ?? 0) + 1);
    const timer = setTimeout(() => {
      if (!this.#summaries.has(key)) this.#enqueue(key);
    }, REST_MS);
    return () => {
      clearTimeout(timer);
      const left = (this.#visible.get(key) ?? 1) - 1;
      if (left > 0) this.#visible.set(key, left);
      else this.#visible.delete(key);
    };
  }

  #onEvent(event: ApiEvent): void {
    if (event.type === 'members') this.#refresh(() => true);
    else if ((isChange(event) || event.type === 'copies') && event.bucket === this.#bucket) {
      if (this.#visible.has(event.key)) this.#enqueue(event.key);
      else this.#summaries.delete(event.key);
    }
  }

  #refresh(isWanted: (sum: CopySummary | undefined) => boolean): void {
    for (const key of this.#visible.keys()) if (isWanted(this.#summaries.get(key))) this.#enqueue(key);
  }

  #enqueue(key: string): void {
    this.#queue.add(key);
    this.#gathering ??= setTimeout(() => void this.#work(), GATHER_MS);
  }

  async #work(): Promise<void> {
    this.#gathering = undefined;
    if (this.#isAsking) return;
    this.#isAsking = true;
    while (this.#queue.size > 0) {
      // Skip rows that have scrolled out of view.
      const keys = [...this.#queue].filter((key) => this.#visible.has(key)).slice(0, AT_ONCE_MAX);
      for (const key of keys.length === 0 ? [...this.#queue] : keys) this.#queue.delete(key);
      if (keys.length > 0) await this.#fetch(keys);
    }
    this.#isAsking = false;
  }

  async #fetch(keys: readonly string[]): Promise<void> {
    const { copies } = await this.#ports.api.copies({ bucket: this.#bucket, keys }).catch(() => ({ copies: [] }));
    const known = new Map(copies.map((one) => [one.key, one]));
    for (const key of keys) {
      const sum = known.get(key);
      // Drop the old count even if the request failed, since it may be stale.
      this.#summaries.delete(key);
      if (sum !== undefined)
        this.#summaries.set(key, {
          held: sum.held,
          wanted: sum.wanted,
          unknown: sum.unknown,
          zones: 0,
          isZoned: false,
        });
    }
    for (const old of [...this.#summaries.keys()].slice(0, Math.max(0, this.#summaries.size - KEPT_MAX)))
      this.#summaries.delete(old);
  }
}
