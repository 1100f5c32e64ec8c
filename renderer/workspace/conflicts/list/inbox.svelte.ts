/** The paged list of keys in conflict. Summaries are fetched on demand, a few at a time, and cached. */
import { SvelteMap } from 'svelte/reactivity';
import type { Api, ApiEvent, ConflictPage, ConflictRow } from '../../../../main/contract/index.ts';
import { keyId } from '../../../../main/shared/same-key.ts';
import { summarizeConflict, rowId, type ConflictSummary } from './conflict-summary.ts';
import { withColumns } from '../model/merge-model.ts';

export interface InboxPorts {
  readonly api: Pick<Api, 'get' | 'conflicts' | 'schema'>;
  readonly onEvent: (handler: (event: ApiEvent) => void) => () => void;
  /** The first page, which the app keeps up to date; `null` until it is loaded. */
  readonly first: () => ConflictPage | null;
}

const AT_ONCE_MAX = 4;
const SUMMARIES_MAX = 1_000;

export class ConflictInbox {
  readonly #ports: InboxPorts;
  readonly #unsubscribe: () => void;
  readonly #summaries = new SvelteMap<string, ConflictSummary | 'unknown'>();
  readonly #pending = new Map<string, Promise<ConflictSummary | 'unknown'>>();
  readonly #queue: (() => Promise<void>)[] = [];
  #running = 0;
  /** The rows after the first page, and the cursor of the next page. */
  #more = $state.raw<{ readonly rows: readonly ConflictRow[]; readonly next: string | undefined } | null>(null);

  loading = $state(false);
  /** Index of the row selected by keyboard. */
  selected = $state(0);

  readonly rows: readonly ConflictRow[] = $derived.by(() => {
    const first = this.#ports.first()?.conflicts ?? [];
    const known = new Set(first.map(keyId));
    return [...first, ...(this.#more?.rows ?? []).filter((row) => !known.has(keyId(row)))];
  });
  readonly next = $derived.by(() => (this.#more === null ? this.#ports.first()?.next : this.#more.next));
  /** The number of summarized rows that can be merged without a decision. */
  readonly safeCount = $derived(this.rows.filter((row) => isAutoMergeable(this.#summaries.get(rowId(row)))).length);

  constructor(ports: InboxPorts) {
    this.#ports = ports;
    this.#unsubscribe = ports.onEvent((event) => {
      if (event.type === 'resolved') this.#forget(event.bucket, event.key);
    });
  }

  close(): void {
    this.#unsubscribe();
    this.#queue.length = 0;
  }

  /** The cached summary; `undefined` if it has not been fetched. */
  cachedSummary(row: ConflictRow): ConflictSummary | 'unknown' | undefined {
    return this.#summaries.get(rowId(row));
  }

  /** Fetches the summary of a row. Resolves to `unknown` if the read fails. */
  fetchSummary(row: ConflictRow): Promise<ConflictSummary | 'unknown'> {
    const id = rowId(row);
    const known = this.#summaries.get(id);
    if (typeof known === 'object') return Promise.resolve(known);
    const pending = this.#pending.get(id);
    if (pending !== undefined) return pending;
    const looking = new Promise<ConflictSummary | 'unknown'>((resolve) => {
      this.#queue.push(async () => {
        const look = await this.#read(row);
        this.#remember(id, look);
        resolve(look);
      });
    });
    this.#pending.set(id, looking);
    void this.#work();
    return looking;
  }

  /** Drops the cached summary. Call it after writing to the key. */
  forget(row: ConflictRow): void {
    this.#summaries.delete(rowId(row));
  }

  async loadMore(): Promise<void> {
    const { next } = this;
    if (next === undefined || this.loading) return;
    this.loading = true;
    try {
      const page = await this.#ports.api.conflicts({ after: next });
      this.#more = { rows: [...(this.#more?.rows ?? []), ...page.conflicts], next: page.next };
    } finally {
      this.loading = false;
    }
  }

  async #read(row: ConflictRow): Promise<ConflictSummary | 'unknown'> {
    const { api } = this.#ports;
    const read = await withColumns(api, row.bucket, api.get({ bucket: row.bucket, key: row.key })).catch(() => null);
    return read === null ? 'unknown' : summarizeConflict(row, read, read.specs);
  }

  #remember(id: string, look: ConflictSummary | 'unknown'): void {
    const tooMany = Math.max(0, this.#summaries.size - SUMMARIES_MAX + 1);
    for (const old of [...this.#summaries.keys()].slice(0, tooMany)) this.#summaries.delete(old);
    this.#summaries.set(id, look);
    this.#pending.delete(id);
  }

  #forget(bucket: string, key: string): void {
    if (this.#more === null) return;
    const rows = this.#more.rows.filter((row) => row.bucket !== bucket || row.key !== key);
    if (rows.length < this.#more.rows.length) this.#more = { ...this.#more, rows };
  }

  async #work(): Promise<void> {
    if (this.#running >= AT_ONCE_MAX) return;
    const task = this.#queue.shift();
    if (task === undefined) return;
    this.#running += 1;
    await task();
    this.#running -= 1;
    void this.#work();
  }
}

export function isAutoMergeable(look: ConflictSummary | 'unknown' | undefined): look is ConflictSummary {
  return typeof look === 'object' && look.plan !== null && look.read.siblings.length > 1;
}
