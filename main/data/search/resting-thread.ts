/** Ends the index's thread while it is idle, which frees its heap and SQLite's memory. The next call starts it again. */
import type { Cancel, Clock } from '../../base/runtime/clock.ts';
import type { OpenWindows } from '../../base/runtime/open-windows.ts';
import type { CallOptions, Thread } from '../../base/runtime/thread.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import { type DateWatch, INDEX_DAMAGED, type IndexCalls } from './protocol.ts';

interface RestingThreadInit {
  readonly open: () => Thread<IndexCalls>;
  readonly clock: Clock;
  /** The thread does not rest while a window is connected, because each pause would make the next search slow. */
  readonly windows: OpenWindows;
  /** The index has lost keys, and must be compared with the store. */
  readonly onLoss: () => void;
}

export const IDLE_MS = 15_000;
/** A start costs far more than a call. If calls come at intervals, the thread stays rather than start more often. */
export const STARTS = { max: 4, withinMs: 10 * 60_000 };

export class RestingThread implements Thread<IndexCalls> {
  readonly #init: RestingThreadInit;
  readonly #stopWatching: Cancel;
  /** Starts and ends run one at a time. Calls pass through this queue, and so keep their order. */
  readonly #changes = new SerialQueue();
  #thread: Thread<IndexCalls> | undefined;
  /** The state of the ended thread, until the next one has taken it. */
  #watch: DateWatch | undefined;
  /** The file was replaced by an empty one. Calls fail until `sums` begins the next comparison. */
  #isLost = false;
  #startsMs: readonly number[] = [];
  #calls = 0;
  #cancelRest: Cancel | undefined;
  #isClosed = false;

  constructor(init: RestingThreadInit) {
    this.#init = init;
    this.#stopWatching = init.windows.onChange(() => this.#scheduleRest());
  }

  async call<Name extends keyof IndexCalls>(
    name: Name,
    args: Parameters<IndexCalls[Name]>,
    options?: CallOptions,
  ): Promise<Awaited<ReturnType<IndexCalls[Name]>>> {
    if (this.#isClosed) throw new Error('The search index is closed.');
    this.#calls += 1;
    this.#cancelRest?.();
    try {
      const thread = await this.#changes.run(() => this.#wake());
      if (name === 'sums') this.#isLost = false;
      if (this.#isLost) throw new Error(INDEX_DAMAGED);
      return await thread.call(name, args, options);
    } finally {
      this.#calls -= 1;
      this.#scheduleRest();
    }
  }

  close(): Promise<void> {
    this.#isClosed = true;
    this.#cancelRest?.();
    this.#stopWatching();
    return this.#changes.run(() => this.#end());
  }

  async #wake(): Promise<Thread<IndexCalls>> {
    const { open, clock, onLoss } = this.#init;
    if (this.#thread === undefined) this.#startsMs = [...this.#startsMs, clock.nowMs()].slice(-STARTS.max);
    const thread = (this.#thread ??= open());
    if (this.#watch === undefined) return thread;
    const isKept = await thread.call('resume', [this.#watch]);
    this.#watch = undefined;
    this.#isLost ||= !isKept;
    if (!isKept) onLoss();
    return thread;
  }

  #scheduleRest(): void {
    const { clock, windows, onLoss } = this.#init;
    this.#cancelRest?.();
    if (this.#calls > 0 || this.#thread === undefined || this.#isClosed || !windows.isEmpty) return;
    const mayStartMs = (this.#startsMs.at(-STARTS.max) ?? -Infinity) + STARTS.withinMs;
    this.#cancelRest = clock.after(Math.max(IDLE_MS, mayStartMs - clock.nowMs()), () => {
      // A failed save has rolled back the last changes.
      this.#changes.run(() => this.#rest()).catch(onLoss);
    });
  }

  async #rest(): Promise<void> {
    this.#watch ??= await this.#thread?.call('suspend', []);
    await this.#end();
  }

  async #end(): Promise<void> {
    const thread = this.#thread;
    this.#thread = undefined;
    try {
      await thread?.call('close', []);
    } finally {
      await thread?.close();
    }
  }
}
