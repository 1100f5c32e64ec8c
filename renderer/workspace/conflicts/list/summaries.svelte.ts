/** Reads the summaries of the conflicts that are displayed or selected, a few at a time, and caches them. */
import { untrack } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import type { Api, ConflictRow } from '../../../../main/contract/index.ts';
import { keyId } from '../../../../main/shared/same-key.ts';
import type { QueryEvents } from '../../../client/live-query.svelte.ts';
import { readSummary, READS_AT_ONCE, type ConflictSummary } from './conflict-summary.ts';

interface SummarySource extends QueryEvents {
  readonly client: Pick<Api, 'get' | 'schema'>;
}

/** Summaries in use are kept beyond this number. */
const CACHED_MAX = 200;

export class ConflictSummaries {
  readonly #source: SummarySource;
  readonly #closers: readonly (() => void)[];
  readonly #cache = new SvelteMap<string, ConflictSummary | 'unavailable'>();
  /** The keys that have not changed since their last read began. */
  readonly #current = new Set<string>();
  readonly #reading = new Set<string>();
  readonly #watched = new Set<readonly ConflictRow[]>();

  constructor(source: SummarySource) {
    this.#source = source;
    this.#closers = [
      source.onEvent((event) => {
        if (event.type !== 'conflict') return;
        this.#current.delete(keyId(event));
        this.#readNext();
      }),
      source.onReconnect(() => {
        this.#current.clear();
        this.#readNext();
      }),
    ];
  }

  close(): void {
    for (const close of this.#closers) close();
  }

  /** `undefined` until the first read has ended. */
  get(row: ConflictRow): ConflictSummary | 'unavailable' | undefined {
    return this.#cache.get(keyId(row));
  }

  /** Keeps the summaries of the rows current until the returned function is called. */
  watch(rows: readonly ConflictRow[]): () => void {
    for (const row of rows) {
      const cached = untrack(() => this.get(row));
      if (cached !== undefined && !describes(cached, row)) this.#current.delete(keyId(row));
    }
    this.#watched.add(rows);
    this.#readNext();
    return () => this.#watched.delete(rows);
  }

  #readNext(): void {
    // Displayed lines watch one row each, and go before a large selection.
    for (const row of [...this.#watched].toSorted((a, b) => a.length - b.length).flat()) {
      if (this.#reading.size >= READS_AT_ONCE) return;
      if (!this.#current.has(keyId(row)) && !this.#reading.has(keyId(row))) void this.#read(row);
    }
  }

  async #read(row: ConflictRow): Promise<void> {
    const id = keyId(row);
    this.#current.add(id);
    this.#reading.add(id);
    this.#cache.set(id, await readSummary(this.#source.client, row));
    this.#reading.delete(id);
    this.#evict();
    this.#readNext();
  }

  #evict(): void {
    const used = new Set([...this.#watched].flat().map(keyId));
    for (const id of this.#cache.keys()) {
      if (this.#cache.size <= CACHED_MAX) return;
      if (used.has(id)) continue;
      this.#cache.delete(id);
      this.#current.delete(id);
    }
  }
}

function describes(summary: ConflictSummary | 'unavailable', { siblings, writtenAt }: ConflictRow): boolean {
  return summary !== 'unavailable' && summary.read.siblings.length === siblings && summary.row.writtenAt === writtenAt;
}
