/** Lets background work stop its timers while nothing happens. */
import type { Now } from './events.ts';

/** Signals the events that may create background work: commands, commits, and changes of connections or the ring. */
export class Activity {
  /** The number of events so far. */
  count = 0;
  readonly #waiting = new Set<() => void>();

  record(): void {
    this.count += 1;
    if (this.#waiting.size === 0) return;
    for (const listener of this.#waiting) listener();
    this.#waiting.clear();
  }

  /** Calls `listener` in the middle of the next event, so it should only set a timer. */
  once(listener: () => void): void {
    this.#waiting.add(listener);
  }
}

/** The parts of the kernel that a `Chore` uses. */
interface ChoreHost {
  readonly now: Now;
  readonly activity: Activity;
  readonly timers: { set(atMs: number, run: () => void): unknown };
}

interface ChoreInit {
  readonly everyMs: number;
  /** Whether a run is needed although there was no activity since the last one. */
  readonly hasWork: () => boolean;
  /** Must call `schedule` to run again. */
  readonly run: () => void;
}

/** Repeated work that is suspended, without a timer, from when it has nothing to do until the next activity. */
export class Chore {
  readonly #kernel: ChoreHost;
  readonly #init: ChoreInit;
  /** The activity count when the last run began, unless a run has been requested since. */
  #handled: number | undefined;
  #suspendedMs: number | undefined;

  constructor(kernel: ChoreHost, init: ChoreInit) {
    this.#kernel = kernel;
    this.#init = init;
  }

  schedule(delayMs = this.#init.everyMs): void {
    this.#kernel.timers.set(this.#kernel.now.nowMs + delayMs, () => this.#fire());
  }

  /** Requests a run at the end of the current interval. */
  readonly resume = (): void => {
    this.#handled = undefined;
    if (this.#suspendedMs === undefined) return;
    const { everyMs } = this.#init;
    this.schedule(everyMs - ((this.#kernel.now.nowMs - this.#suspendedMs) % everyMs));
    this.#suspendedMs = undefined;
  };

  #fire(): void {
    const { activity, now } = this.#kernel;
    if (this.#handled === activity.count && !this.#init.hasWork()) {
      this.#suspendedMs = now.nowMs;
      return activity.once(this.resume);
    }
    this.#handled = activity.count;
    this.#init.run();
  }
}
