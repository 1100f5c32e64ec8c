/**
 * Drops earlier versions that have grown too old, of keys that nobody writes any more: a page of
 * names at a time, then a rest. Keys that are written drop theirs in the same batch.
 */
import { EXTRAS_MAX } from '../causality/retention.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { HistoryRow } from '../ports.ts';
import type { Replica } from './replica.ts';

/** Names looked at in one step: rows of a few hundred bytes, no values. */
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

  /** Under the key's lock: what its siblings are decides whether a base has to stay. */
  #drop({ bucket, key }: HistoryRow): void {
    this.#replica.mutate({
      ref: this.#team.keyRef(bucket, key),
      onDamage: 'fail',
      change: (object) => ({ object, also: 'history', hintTargets: [] }),
      done: () => undefined,
    });
  }
}
