/**
 * Expires old versions of keys that are no longer written, one page at a time. Keys that are written prune their
 * history in the same batch.
 */
import { EXTRAS_MAX } from '../causality/retention.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { HistoryRow } from '../ports.ts';
import type { Replica } from './replica.ts';

/** Keys checked per step. The rows are a few hundred bytes each, without values. */
const PAGE = 64;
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

  start(): void {
    this.#later(this.#kernel.config.historySweepRestMs, undefined);
  }

  #later(delayMs: number, afterId: string | undefined): void {
    this.#kernel.after(delayMs, () => this.#page(afterId));
  }

  #page(afterId: string | undefined): void {
    this.#kernel.query({ kind: 'histories', afterId, limit: PAGE }, (answer) => {
      if (answer?.kind !== 'histories') {
        this.#later(this.#kernel.config.historySweepIntervalMs, afterId);
        return;
      }
      const { rows } = answer;
      for (const row of rows) if (this.#isDue(row)) this.#drop(row);
      const last = rows.at(-1);
      if (last === undefined || rows.length < PAGE) this.#later(this.#kernel.config.historySweepRestMs, undefined);
      else this.#later(this.#kernel.config.historySweepIntervalMs, `${last.bucket}\0${last.key}`);
    });
  }

  #isDue({ bucket, versions, oldestKeptAt }: HistoryRow): boolean {
    const { historyVersions, historyDays } = this.#team.buckets.settings(bucket);
    const extras = historyVersions === 0 ? 0 : EXTRAS_MAX;
    return (
      versions > historyVersions + extras || oldestKeptAt < this.#kernel.calendar.earliestMs - historyDays * DAY_MS
    );
  }

  /** Prunes under the key's lock, because its siblings determine whether a merge base must stay. */
  #drop({ bucket, key }: HistoryRow): void {
    this.#replica.mutate({
      ref: this.#team.keyRef(bucket, key),
      onDamage: 'fail',
      change: (object) => ({ object, also: 'history', hintTargets: [] }),
      done: () => undefined,
    });
  }
}
