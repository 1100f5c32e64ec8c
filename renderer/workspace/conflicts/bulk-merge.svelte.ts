/**
 * Bulk merge: scans the conflict list for keys that need no decision, previews them, saves the selected keys, and can
 * undo the save.
 *
 *   looking ─▶ review ─▶ saving ─▶ done ─▶ undoing ─▶ undone
 *
 * Invariant: each key is saved with the context of the read that its preview was built from.
 */
import { SvelteSet } from 'svelte/reactivity';
import { rowId, type ConflictSummary } from './model/conflict-summary.ts';
import { isUndone, savePlan, undoOf, undoStep, type Undo } from './model/saving.ts';
import { isAutoMergeable, type Inbox } from './inbox.svelte.ts';

export type BulkPhase = 'looking' | 'review' | 'saving' | 'done' | 'undoing' | 'undone';

/** Keys per run. It bounds the run's duration and memory, since every read is kept until the end. */
const SAFE_MAX = 500;

export class Bulk {
  readonly #inbox: Inbox;
  #undos: Undo[] = [];
  /** The number of keys whose undo failed and can be retried. */
  unfinished = $state(0);
  #closed = false;
  readonly #deselected = new SvelteSet<string>();

  phase = $state<BulkPhase>('looking');
  scanned = $state(0);
  /** The number of keys saved or undone so far. */
  progress = $state(0);
  mergeable = $state.raw<readonly ConflictSummary[]>([]);
  /** Keys whose save or undo failed. */
  failed = $state.raw<readonly string[]>([]);
  /** The number of saved keys that got another version during the merge. */
  conflictedAgain = $state(0);
  hereOnly = $state(0);
  /** The scan stopped at `SAFE_MAX`. */
  hasMore = $state(false);

  readonly chosen = $derived(this.mergeable.filter(({ row }) => !this.#deselected.has(rowId(row))));
  readonly saved = $derived(this.chosen.length - this.failed.length);

  constructor(inbox: Inbox) {
    this.#inbox = inbox;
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
    if (this.phase !== 'review') return;
    const { chosen } = this;
    this.phase = 'saving';
    this.progress = 0;
    for (const look of chosen) {
      await this.#save(look);
      this.progress += 1;
    }
    this.phase = 'done';
  }

  /** Restores the replaced versions. Keys that fail are listed in `failed`; calling again retries them. */
  async undo(): Promise<void> {
    if (this.phase !== 'done' && this.unfinished === 0) return;
    this.phase = 'undoing';
    this.progress = 0;
    this.failed = [];
    const unfinished: Undo[] = [];
    for (const undo of this.#undos) {
      let left = undo;
      try {
        while (!isUndone(left)) left = await undoStep(this.#inbox.api, left);
      } catch {
        this.failed = [...this.failed, undo.name.key];
        unfinished.push(left);
      }
      this.progress += 1;
    }
    this.#undos = unfinished;
    this.unfinished = unfinished.length;
    this.phase = 'undone';
  }

  async #save({ row, read, plan }: ConflictSummary): Promise<void> {
    const name = { bucket: row.bucket, key: row.key };
    if (plan === null) return;
    try {
      const saved = await savePlan(this.#inbox.api, name, read.context, plan);
      this.#undos.push(undoOf(name, read, saved));
      if (saved.hereOnly) this.hereOnly += 1;
      if (saved.others > 0) this.conflictedAgain += 1;
      this.#inbox.forget(row);
    } catch {
      this.failed = [...this.failed, row.key];
    }
  }
}
