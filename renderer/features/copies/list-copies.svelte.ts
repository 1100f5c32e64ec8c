/**
 * How many copies the keys in sight have. Each holder is asked for that, so it is asked only for rows
 * that stay in sight, all of them in one question; what was answered is kept until something happens to the key.
 */
import { SvelteMap } from 'svelte/reactivity';
import type { Api, ApiEvent, KeyRow } from '../../../main/contract/index.ts';
import type { CopySummary } from './copy-rows.ts';
import { isChange } from '../../client/client.ts';

export interface ListCopiesPorts {
  readonly api: Pick<Api, 'copies'>;
  readonly onEvent: (handler: (event: ApiEvent) => void) => () => void;
  /** Nobody looks at the window. */
  readonly isHidden: () => boolean;
}

/** Whoever scrolls asks for nothing. */
const REST_MS = 250;
/** A copy that comes by itself is told to nobody: keys that lack some are asked for again. */
const AGAIN_MS = 30_000;
/** Rows come to rest one by one. */
const GATHER_MS = 20;
/** One question may name so many. */
const AT_ONCE_MAX = 64;
const KEPT_MAX = 500;

export class ListCopies {
  readonly #bucket: string;
  readonly #ports: ListCopiesPorts;
  readonly #unsubscribe: () => void;
  readonly #timer: ReturnType<typeof setInterval>;
  readonly #sums = new SvelteMap<string, CopySummary>();
  /** Rows in sight, by key, and how often. */
  readonly #inSight = new Map<string, number>();
  readonly #queue = new Set<string>();
  #gathering: ReturnType<typeof setTimeout> | undefined;
  #isAsking = false;

  constructor(ports: ListCopiesPorts, bucket: string) {
    this.#ports = ports;
    this.#bucket = bucket;
    this.#unsubscribe = ports.onEvent((event) => this.#onEvent(event));
    this.#timer = setInterval(() => this.#askAgain((sum) => sum === undefined || sum.held < sum.wanted), AGAIN_MS);
  }

  close(): void {
    this.#unsubscribe();
    clearInterval(this.#timer);
    clearTimeout(this.#gathering);
    this.#inSight.clear();
    this.#queue.clear();
  }

  /** `undefined`: not known (yet). */
  of(key: string): CopySummary | undefined {
    return this.#sums.get(key);
  }

  /** From when a row comes in sight until what it returns is called. */
  watch({ key }: Pick<KeyRow, 'key'>): () => void {
    this.#inSight.set(key, (this.#inSight.get(key) ?? 0) + 1);
    const timer = setTimeout(() => {
      if (!this.#sums.has(key)) this.#ask(key);
    }, REST_MS);
    return () => {
      clearTimeout(timer);
      const left = (this.#inSight.get(key) ?? 1) - 1;
      if (left > 0) this.#inSight.set(key, left);
      else this.#inSight.delete(key);
    };
  }

  #onEvent(event: ApiEvent): void {
    if (event.type === 'members') this.#askAgain(() => true);
    else if ((isChange(event) || event.type === 'copies') && event.bucket === this.#bucket) {
      if (this.#inSight.has(event.key)) this.#ask(event.key);
      else this.#sums.delete(event.key);
    }
  }

  #askAgain(isWanted: (sum: CopySummary | undefined) => boolean): void {
    if (this.#ports.isHidden()) return;
    for (const key of this.#inSight.keys()) if (isWanted(this.#sums.get(key))) this.#ask(key);
  }

  #ask(key: string): void {
    this.#queue.add(key);
    this.#gathering ??= setTimeout(() => void this.#work(), GATHER_MS);
  }

  async #work(): Promise<void> {
    this.#gathering = undefined;
    if (this.#isAsking) return;
    this.#isAsking = true;
    while (this.#queue.size > 0) {
      // Out of sight meanwhile: nobody wants to know.
      const keys = [...this.#queue].filter((key) => this.#inSight.has(key)).slice(0, AT_ONCE_MAX);
      for (const key of keys.length === 0 ? [...this.#queue] : keys) this.#queue.delete(key);
      if (keys.length > 0) await this.#look(keys);
    }
    this.#isAsking = false;
  }

  async #look(keys: readonly string[]): Promise<void> {
    const { copies } = await this.#ports.api.copies({ bucket: this.#bucket, keys }).catch(() => ({ copies: [] }));
    const known = new Map(copies.map((one) => [one.key, one]));
    for (const key of keys) {
      const sum = known.get(key);
      // What was known may be old by now.
      this.#sums.delete(key);
      if (sum !== undefined)
        this.#sums.set(key, { held: sum.held, wanted: sum.wanted, unknown: sum.unknown, zones: 0, isZoned: false });
    }
    for (const old of [...this.#sums.keys()].slice(0, Math.max(0, this.#sums.size - KEPT_MAX))) this.#sums.delete(old);
  }
}
