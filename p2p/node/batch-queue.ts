/**
 * Runs the keys of admitted batches in waves. The keys of a wave start in one step, so they share their messages and
 * commits. Batches take turns, so a small one does not wait for a large one, and the keys of each batch start in order.
 *
 * A running key takes some of the `batchKeysAtOnce` slots. A wave starts when half of them are free, or when a new batch
 * fits. Starting a key for each answer would let a large batch decay into single keys.
 */
import type { KeyCommand, Outcome } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { WaveSizes } from './wave-sizes.ts';

export interface Batch {
  readonly commands: readonly KeyCommand[];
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

type Wave = ReturnType<WaveSizes['begin']>;

export class BatchQueue {
  readonly sizes: WaveSizes;
  readonly #kernel: Kernel;
  /** The batches with keys that have not started. The first has the next turn. */
  readonly #waiting: Progress[] = [];
  #usedSlots = 0;
  #isStarting = false;
  /** The slots that silent peers have kept taken for the hedge delay. Waves do not wait for them. */
  #stalledSlots = 0;
  #timer: ReturnType<Kernel['after']> | undefined;

  constructor(kernel: Kernel, sizes: WaveSizes) {
    this.sizes = sizes;
    this.#kernel = kernel;
  }

  add(batch: Batch): void {
    if (batch.commands.length === 0) return batch.done([]);
    this.#waiting.push({ batch, outcomes: [], started: 0, answered: 0 });
    this.#startIfDue();
  }

  #startIfDue(): void {
    const { config, timers, now } = this.#kernel;
    const free = config.batchKeysAtOnce - this.#usedSlots;
    if (this.#isStarting || free <= 0 || this.#waiting.length === 0) return;
    const fits = ({ batch, started }: Progress): boolean => started === 0 && batch.commands.length <= free;
    if (2 * free >= config.batchKeysAtOnce - this.#stalledSlots || this.#waiting.some(fits)) this.#startWave();
    else this.#timer ??= timers.set(now.nowMs + config.hedgeAfterMs, () => this.#onStalled());
  }

  #onStalled(): void {
    this.#stalledSlots = this.#usedSlots;
    this.#startWave();
  }

  /** Starts keys in a loop, so that synchronous outcomes do not recurse. */
  #startWave(): void {
    this.#kernel.timers.cancel(this.#timer);
    this.#timer = undefined;
    this.#isStarting = true;
    const wave = this.sizes.begin();
    try {
      while (this.#usedSlots < this.#kernel.config.batchKeysAtOnce) {
        const progress = this.#waiting.shift();
        if (progress === undefined) return;
        this.#startNext(progress, wave);
      }
    } finally {
      this.#isStarting = false;
    }
  }

  #startNext(progress: Progress, wave: Wave): void {
    const { commands, start, done } = progress.batch;
    const index = progress.started;
    const command = commands[index];
    if (command === undefined) return;
    progress.started += 1;
    if (progress.started < commands.length) this.#waiting.push(progress);
    const slots = wave.add(command);
    start(command, (outcome) => {
      progress.outcomes[index] = outcome;
      progress.answered += 1;
      this.#usedSlots -= slots;
      this.#stalledSlots = Math.max(0, Math.min(this.#stalledSlots, this.#usedSlots));
      wave.answered(command, outcome);
      if (progress.answered === commands.length) done(progress.outcomes);
      this.#startIfDue();
    });
    // Counted last, so that a command that throws takes no slot.
    this.#usedSlots += slots;
  }
}
