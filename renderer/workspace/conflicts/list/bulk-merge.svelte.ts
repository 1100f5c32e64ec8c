/**
 * Resolves many conflicts at once: it reads them, previews the results, and starts a job of the member that saves them.
 *
 *   looking ─▶ review ─▶ saving ─▶ done ─▶ undoing ─▶ undone
 *
 * Invariant: each key is saved with the context of the read that its preview was built from.
 */
import { SvelteSet } from 'svelte/reactivity';
import type { Api, ConflictRow, Job } from '../../../../main/contract/index.ts';
import { keyId } from '../../../../main/shared/same-key.ts';
import { CALL_CHARS, startInPieces } from '../../../../main/shared/table-change.ts';
import type { FollowJob } from '../../../client/follow-job.ts';
import { planMerge, type PlannedMerge, type SkipReason } from './bulk-plan.ts';
import { readSummary, READS_AT_ONCE } from './conflict-summary.ts';
import type { ConflictQueue } from './queue.svelte.ts';

type BulkPhase = 'looking' | 'review' | 'saving' | 'done' | 'undoing' | 'undone';

type BulkApi = Pick<Api, 'get' | 'schema' | 'startTableChange' | 'stopJob' | 'undoJob'>;

/** Keys per run. It bounds the preview's length and memory, since every result is kept until the end. */
export const BULK_MAX = 500;

export class BulkMerge {
  readonly #api: BulkApi;
  readonly #follow: FollowJob;
  readonly #deselected = new SvelteSet<PlannedMerge>();
  #isClosed = false;

  /** The person whose versions answer the open questions. With `null`, conflicts with questions are skipped. */
  readonly person: string | null;
  phase = $state<BulkPhase>('looking');
  /** The number of conflicts to read. */
  total = $state(0);
  planned = $state.raw<readonly PlannedMerge[]>([]);
  skipped = $state.raw<readonly { readonly row: ConflictRow; readonly reason: SkipReason }[]>([]);
  /** `null` until the member has all selected keys. */
  job = $state.raw<Job | null>(null);
  /** The scan stopped at `BULK_MAX`. */
  hasMore = $state(false);

  readonly chosen = $derived(this.planned.filter((merge) => this.isChosen(merge)));

  constructor(api: BulkApi, follow: FollowJob, person: string | null) {
    this.#api = api;
    this.#follow = follow;
    this.person = person;
  }

  close(): void {
    this.#isClosed = true;
  }

  isChosen(merge: PlannedMerge): boolean {
    return !this.#deselected.has(merge);
  }

  toggle(merge: PlannedMerge): void {
    if (!this.#deselected.delete(merge)) this.#deselected.add(merge);
  }

  async preview(rows: readonly ConflictRow[]): Promise<void> {
    await this.#plan(rows);
    this.phase = 'review';
  }

  /** Previews the whole list, including the pages that are not loaded yet. */
  async previewAll(queue: Pick<ConflictQueue, 'rows' | 'hasMore' | 'loadMore'>): Promise<void> {
    try {
      for (let { rows } = queue; rows.length > 0 && this.#isScanning();) {
        await this.#plan(rows);
        if (queue.hasMore && this.#isScanning()) await queue.loadMore();
        const seen = new Set([...this.planned, ...this.skipped].map(({ row }) => keyId(row)));
        rows = queue.rows.filter((row) => !seen.has(keyId(row)));
      }
    } finally {
      this.phase = 'review';
    }
  }

  async save(): Promise<void> {
    const [first] = this.chosen;
    if (this.phase !== 'review' || first === undefined) return;
    const request = { bucket: first.row.bucket, records: this.chosen.map(({ write }) => write) };
    await this.#run('saving', 'done', () => startInPieces(this.#api, request, CALL_CHARS));
  }

  /** Keys that are already merged stay merged. */
  async stop(): Promise<void> {
    if (this.job !== null) await this.#api.stopJob({ id: this.job.id });
  }

  /** Restores the replaced versions. Calling it again retries the keys that failed. */
  async undo(): Promise<void> {
    const { job } = this;
    if (job?.canUndo === true) await this.#run('undoing', 'undone', () => this.#api.undoJob({ id: job.id }));
  }

  #isScanning(): boolean {
    return !this.#isClosed && !this.hasMore;
  }

  async #plan(rows: readonly ConflictRow[]): Promise<void> {
    this.total += rows.length;
    for (let start = 0; start < rows.length && this.#isScanning(); start += READS_AT_ONCE) {
      const reads = rows
        .slice(start, start + READS_AT_ONCE)
        .map(async (row) => ({ row, plan: planMerge(await readSummary(this.#api, row), this.person) }));
      for (const { row, plan } of await Promise.all(reads)) {
        if (typeof plan === 'string') this.skipped = [...this.skipped, { row, reason: plan }];
        else if (this.planned.length < BULK_MAX) this.planned = [...this.planned, plan];
        else this.hasMore = true;
      }
    }
  }

  async #run(during: BulkPhase, after: BulkPhase, start: () => Promise<Job>): Promise<void> {
    let next = this.phase;
    this.phase = during;
    try {
      await this.#follow(await start(), (job) => (this.job = job));
      next = after;
    } finally {
      this.phase = next;
    }
  }
}
