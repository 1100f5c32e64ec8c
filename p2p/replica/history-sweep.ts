/**
 * Expires old versions of keys that are no longer written, one page at a time. Keys that are written prune their
 * history in the same batch. Pages grow with the store, so that a pass takes at most about a day of running time,
 * and a pass continues after a restart.
 */
import { EXTRAS_MAX } from '../causality/retention.ts';
import type { StoreAnswer } from '../kernel/events.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { runTask, type Task, wait } from '../kernel/task.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { HistoryRow } from '../ports.ts';
import type { Replica } from './replica.ts';
import { SweepCursor } from './sweep-cursor.ts';

/** Keys checked per step. The rows are a few hundred bytes each, without values. */
const PAGE_MIN = 64;
const PAGE_MAX = 8_192;
const PRUNES_AT_ONCE = 64;
/** Pages between checkpoints, and thus the most that a restart repeats. */
const CHECKPOINT_EVERY = 60;
const DAY_MS = 24 * 3_600_000;

export class HistorySweep {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #replica: Replica;

  constructor(kernel: Kernel, team: TeamState, replica: Replica) {
    this.#kernel = kernel;
    this.#team = team;
    this.#replica = replica;
  }

  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    const { historySweepIntervalMs, historySweepPauseMs } = this.#kernel.config;
    const cursor = new SweepCursor(this.#kernel, remembered);
    this.#schedule(cursor.isSaved ? historySweepIntervalMs : historySweepPauseMs, cursor);
  }

  #schedule(delayMs: number, cursor: SweepCursor): void {
    this.#kernel.after(delayMs, () =>
      runTask(this.#pass(cursor), () => this.#schedule(this.#kernel.config.historySweepPauseMs, cursor)),
    );
  }

  *#pass(cursor: SweepCursor): Task {
    let afterId = yield* cursor.find();
    let limit = PAGE_MIN;
    for (let page = 1; ; page += 1) {
      const nextMs = this.#kernel.now.nowMs + this.#kernel.config.historySweepIntervalMs;
      const answer = yield* this.#readPage(afterId, limit);
      if (answer?.kind === 'histories') {
        const due = answer.rows.filter((row) => this.#isDue(row));
        yield* wait((done) => forEachLimit(due, PRUNES_AT_ONCE, (row, next) => this.#prune(row, next), done));
        const last = answer.rows[limit - 1];
        if (last === undefined) break;
        const ref = this.#team.keyRef(last.bucket, last.key);
        afterId = ref.id;
        limit = this.#pageSize(answer.keys);
        if (page % CHECKPOINT_EVERY === 0) cursor.save(ref);
      }
      yield* wait((done) => this.#kernel.after(Math.max(0, nextMs - this.#kernel.now.nowMs), done));
    }
    cursor.clear();
  }

  /** The store does not count histories, so the number of live keys serves as an estimate. */
  #pageSize(keys: number): number {
    const pagesPerDay = DAY_MS / this.#kernel.config.historySweepIntervalMs;
    return Math.min(PAGE_MAX, Math.max(PAGE_MIN, Math.ceil(keys / pagesPerDay)));
  }

  #readPage(afterId: string | undefined, limit: number): Task<StoreAnswer | undefined> {
    return wait((done) => this.#kernel.query({ kind: 'histories', afterId, limit }, done));
  }

  #isDue({ bucket, versions, oldestKeptAt }: HistoryRow): boolean {
    const { historyVersions, historyDays } = this.#team.buckets.settings(bucket);
    const extras = historyVersions === 0 ? 0 : EXTRAS_MAX;
    return (
      versions > historyVersions + extras || oldestKeptAt < this.#kernel.calendar.earliestMs - historyDays * DAY_MS
    );
  }

  /** Prunes under the key's lock, because its siblings determine whether a merge base must stay. */
  #prune({ bucket, key }: HistoryRow, done: () => void): void {
    this.#replica.mutate({
      ref: this.#team.keyRef(bucket, key),
      onDamage: 'fail',
      change: (object) => ({ object, also: 'history', hintTargets: [] }),
      done,
    });
  }
}
