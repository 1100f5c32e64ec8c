/**
 * Simulates a user who accepts the window's offer to restore records. These were written on an isolated device whose
 * store was later archived for missing a tombstone collection.
 */
import { keyRef } from '../../../p2p/ring/position.ts';
import type { History } from '../checkers/history.ts';
import { identityOf } from '../world/network.ts';
import type { Offered, Simulator } from '../world/simulator.ts';

const AGAIN_MS = 1_000;

export class ArchiveRestorer {
  readonly #sim: Simulator;
  readonly #history: History;
  #left = 0;

  constructor(sim: Simulator, history: History) {
    this.#sim = sim;
    this.#history = history;
  }

  /** Describes the records still to be restored, or `undefined` if there are none. */
  get findLeft(): string | undefined {
    return this.#left === 0 ? undefined : `${this.#left} records of archived stores are not restored`;
  }

  offered(process: string, records: readonly Offered[]): void {
    for (const { bucket, key, backup } of records)
      this.#history.imported(keyRef(bucket, key, this.#sim.options.partitions), backup.siblings);
    this.#left += records.length;
    for (const record of records) this.#bring(identityOf(process), record);
  }

  #bring(name: string, record: Offered): void {
    const {
      bucket,
      key,
      backup: { context, siblings },
    } = record;
    this.#sim.queue.after(AGAIN_MS, () => {
      // A reader hands the records to somebody who may write.
      const member = [this.#sim.members.get(name), ...this.#sim.running()].find(
        (one) => one !== undefined && one.access !== 'reader',
      );
      if (member?.isRunning !== true || member.isFrozen) return this.#bring(name, record);
      return member.execute({ kind: 'import', bucket, key, context, siblings, dryRun: false }, (outcome) => {
        if (outcome?.kind === 'imported') this.#left -= 1;
        else this.#bring(name, record);
      });
    });
  }
}
