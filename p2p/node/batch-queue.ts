/**
 * Runs the keys of admitted batches, a bounded number at a time. Batches take turns, so a small one does not wait for
 * a large one, and the keys of each batch start in order. Keys that start in one step share their messages and commits.
 */
import type { KeyCommand, Outcome } from '../kernel/commands.ts';

export interface Batch {
  readonly commands: readonly KeyCommand[];
  /** How many keys the command counts as while it runs. */
  readonly slotsOf: (command: KeyCommand) => number;
  /** Must call `respond` once, now or in a later step. */
  readonly start: (command: KeyCommand, respond: (outcome: Outcome) => void) => void;
  readonly done: (outcomes: readonly Outcome[]) => void;
}

interface Progress {
  readonly batch: Batch;
  readonly outcomes: Outcome[];
  started: number;
  answered: number;
}

export class BatchQueue {
  readonly #of: { readonly config: { readonly batchKeysAtOnce: number } };
  /** The batches with keys that have not started. The first has the next turn. */
  readonly #waiting: Progress[] = [];
  #running = 0;
  #isStarting = false;

  constructor(of: { readonly config: { readonly batchKeysAtOnce: number } }) {
    this.#of = of;
  }

  add(batch: Batch): void {
    if (batch.commands.length === 0) return batch.done([]);
    this.#waiting.push({ batch, outcomes: [], started: 0, answered: 0 });
    this.#startWaiting();
  }

  /** Starts keys in a loop, so that synchronous outcomes do not recurse. */
  #startWaiting(): void {
    if (this.#isStarting) return;
    this.#isStarting = true;
    try {
      while (this.#running < this.#of.config.batchKeysAtOnce) {
        const progress = this.#waiting.shift();
        if (progress === undefined) return;
        this.#startNext(progress);
      }
    } finally {
      this.#isStarting = false;
    }
  }

  #startNext(progress: Progress): void {
    const { commands, slotsOf, start, done } = progress.batch;
    const index = progress.started;
    const command = commands[index];
    if (command === undefined) return;
    progress.started += 1;
    if (progress.started < commands.length) this.#waiting.push(progress);
    const slots = slotsOf(command);
    start(command, (outcome) => {
      progress.outcomes[index] = outcome;
      progress.answered += 1;
      this.#running -= slots;
      if (progress.answered === commands.length) done(progress.outcomes);
      this.#startWaiting();
    });
    // Counted last, so that a command that throws takes no slot.
    this.#running += slots;
  }
}
