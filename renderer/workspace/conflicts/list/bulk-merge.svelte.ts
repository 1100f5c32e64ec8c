/**
 * Bulk merge: scans the conflict list for keys that need no decision, previews them, and starts a job of the member
 * that saves the selected keys.
 *
 *   looking ─▶ review ─▶ saving ─▶ done ─▶ undoing ─▶ undone
 *
 * Invariant: each key is saved with the context of the read that its preview was built from.
 */
import { SvelteSet } from 'svelte/reactivity';
import type { Api, Job, RecordMerge } from '../../../../main/contract/index.ts';
import { CALL_CHARS, startInPieces } from '../../../../main/shared/table-change.ts';
import type { FollowJob } from '../../../client/follow-job.ts';
import { rowId, type ConflictSummary } from './conflict-summary.ts';
import { isAutoMergeable, type ConflictInbox } from './inbox.svelte.ts';

export type BulkPhase = 'looking' | 'review' | 'saving' | 'done' | 'undoing' | 'undone';

type JobApi = Pick<Api, 'startTableChange' | 'stopJob' | 'undoJob'>;

/** Keys per run. It bounds the scan's duration and memory, since every read is kept until the end. */
const SAFE_MAX = 500;

export class Bulk {
  readonly #inbox: ConflictInbox;
  readonly #jobs: JobApi;
  readonly #follow: FollowJob;
  #closed = false;
  readonly #deselected = new SvelteSet<string>();

  phase = $state<BulkPhase>('looking');
  scanned = $state(0);
  mergeable = $state.raw<readonly ConflictSummary[]>([]);
  /** `null` until the member has all selected keys. */
  job = $state.raw<Job | null>(null);
  /** The scan stopped at `SAFE_MAX`. */
  hasMore = $state(false);

  readonly chosen = $derived(this.mergeable.filter(({ row }) => !this.#deselected.has(rowId(row))));

  constructor(inbox: ConflictInbox, jobs: JobApi, follow: FollowJob) {
    this.#inbox = inbox;
    this.#jobs = jobs;
    this.#follow = follow;
  }

  close(): void {
    this.#closed = true;
  }

  isChosen({ row }: ConflictSummary): boolean {
    return !this.#deselected.has(rowId(row));
  }

  toggle({ row }: ConflictSummary): void {
    if (!this.#deselected.delete(rowId(row))) this.#deselected.add(rowId(row));
  }

  /** Scans the list page by page, until it ends or `SAFE_MAX` keys are found. */
  async scan(): Promise<void> {
    for (let index = 0; !this.#closed; index += 1) {
      if (index >= this.#inbox.rows.length) {
        if (this.#inbox.next === undefined) break;
        const before = this.#inbox.rows.length;
        await this.#inbox.loadMore();
        if (this.#inbox.rows.length === before) break;
      }
      if (this.mergeable.length >= SAFE_MAX) {
        this.hasMore = true;
        break;
      }
      const row = this.#inbox.rows[index];
      if (row === undefined) break;
      const ahead = this.#inbox.rows.slice(index, index + 8).map((next) => this.#inbox.fetchSummary(next));
      const look = await (ahead[0] ?? 'unknown');
      if (isAutoMergeable(look)) this.mergeable = [...this.mergeable, look];
      this.scanned = index + 1;
    }
    this.phase = 'review';
  }

  async save(): Promise<void> {
    const [first] = this.chosen;
    if (this.phase !== 'review' || first === undefined) return;
    const request = { bucket: first.row.bucket, records: this.chosen.flatMap(mergeOf) };
    await this.#run('saving', 'done', () => startInPieces(this.#jobs, request, CALL_CHARS));
    for (const { row } of this.chosen) this.#inbox.forget(row);
  }

  /** Keys that are already merged stay merged. */
  async stop(): Promise<void> {
    if (this.job !== null) await this.#jobs.stopJob({ id: this.job.id });
  }

  /** Restores the replaced versions. Calling it again retries the keys that failed. */
  async undo(): Promise<void> {
    const { job } = this;
    if (job?.canUndo === true) await this.#run('undoing', 'undone', () => this.#jobs.undoJob({ id: job.id }));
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

function mergeOf({ row: { bucket, key }, read: { context }, plan }: ConflictSummary): readonly RecordMerge[] {
  if (plan?.do !== 'put') return plan?.do === 'delete' ? [{ bucket, key, context, merge: null }] : [];
  const { value, encoding, contentType } = plan;
  return [{ bucket, key, context, merge: { value, encoding, contentType } }];
}
