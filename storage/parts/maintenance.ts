/** Runs the sweep and the migration in the background, one at a time, and retries them after a failure. */
import { performance } from 'node:perf_hooks';
import { setTimeout } from 'node:timers/promises';
import type { MaintainedStore } from './maintained-store.ts';
import { isMigrating, migrate } from './migration.ts';
import { sweep } from './sweep.ts';

/** The delay before the first step, which leaves the start of the member undisturbed. */
const DELAY_MS = 2_000;
/** A failed run is retried after this many delays. */
const RETRY_DELAYS = 15;
/** A rest is this many times as long as the work before it. */
const PAUSE_FACTOR = 2;

export class Maintenance {
  readonly #store: MaintainedStore;
  readonly #delayMs: number;
  readonly #stop = new AbortController();
  /** A sweep covers only the requests made before it began. */
  readonly #sweeps = { requested: 0, covered: 0 };
  #running: Promise<void> | undefined;
  #resumedAtMs = 0;

  constructor(store: MaintainedStore, delayMs = DELAY_MS) {
    this.#store = store;
    this.#delayMs = delayMs;
  }

  /** False if there may be files that no row refers to. */
  get isSwept(): boolean {
    return this.#sweeps.covered === this.#sweeps.requested;
  }

  requestSweep(): void {
    this.#sweeps.requested += 1;
    this.start();
  }

  start(): void {
    this.#running ??= this.#run();
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#running;
  }

  async #run(): Promise<void> {
    let hasFailed = false;
    do {
      try {
        await this.#sleep(hasFailed ? RETRY_DELAYS * this.#delayMs : this.#delayMs);
        await this.#runOnce();
        hasFailed = false;
      } catch {
        hasFailed = true;
      }
    } while (!this.#stop.signal.aborted && (hasFailed || !this.isSwept));
    this.#running = undefined;
  }

  async #runOnce(): Promise<void> {
    const pause = (): Promise<void> => this.#sleep(PAUSE_FACTOR * (performance.now() - this.#resumedAtMs));
    const { requested } = this.#sweeps;
    if (!this.isSwept) await sweep(this.#store, pause);
    this.#sweeps.covered = requested;
    if (await isMigrating(this.#store)) await migrate(this.#store, pause);
  }

  /** @throws once the store is closing. */
  async #sleep(ms: number): Promise<void> {
    await setTimeout(ms, undefined, { ref: false, signal: this.#stop.signal });
    this.#resumedAtMs = performance.now();
  }
}
