/**
 * Background work. Tasks run one at a time, in the order in which they became due. A task that is added while it waits
 * runs once, and one that is added while it runs follows again. A repeated pass is a queue with a single id.
 */
import { type Backoff, backoff, type Cancel } from './clock.ts';
import type { Scope } from './scope.ts';

/** `retry` runs the task again after the queue's backoff, and `retryMs` after that delay. */
export type Progress = 'done' | 'retry' | { readonly retryMs: number };

export interface WorkQueueInit<Task> {
  /** Without it, all tasks are the same one. */
  readonly idOf?: (task: Task) => string;
  /** An exception counts as `retry`. The signal aborts when the scope stops. */
  readonly run: (task: Task, signal: AbortSignal) => Promise<Progress>;
  /** Combines a task with a later one of the same id. By default the later one replaces it. */
  readonly merge?: (earlier: Task, later: Task) => Task;
  /** How long a new task waits, so that a burst of changes causes one run. */
  readonly delayMs?: number;
  readonly backoff?: Backoff;
  /** New tasks are dropped while this many wait. */
  readonly waitingMax?: number;
  /** The scope stops without waiting for the running task, which may wait for other devices until the engine stops. */
  readonly isDetached?: boolean;
  /** The warning that is logged for the first of a task's consecutive exceptions. */
  readonly failure: string;
  /** Called after each run, when `size` and `has` are up to date. */
  readonly onRun?: () => void;
}

interface Entry<Task> {
  task: Task;
  failures: number;
  /** Present while the task waits for a time. */
  timer?: { readonly atMs: number; readonly cancel: Cancel } | undefined;
}

const BACKOFF: Backoff = { firstMs: 1_000, maxMs: 300_000 };

export class WorkQueue<Task = void> {
  readonly #scope: Scope;
  readonly #init: WorkQueueInit<Task>;
  readonly #waiting = new Map<string, Entry<Task>>();
  readonly #due = new Set<string>();
  #current: string | undefined;
  #running: Promise<void> | undefined;

  constructor(scope: Scope, init: WorkQueueInit<Task>) {
    this.#scope = scope;
    this.#init = init;
    scope.onStop(() => {
      for (const { timer } of this.#waiting.values()) timer?.cancel();
      this.#waiting.clear();
      return init.isDetached === true ? undefined : this.idle();
    });
  }

  /** The tasks that run or wait. */
  get size(): number {
    return this.#waiting.size + Number(this.#current !== undefined && !this.#waiting.has(this.#current));
  }

  /** False while tasks only wait for a time. */
  get isBusy(): boolean {
    return this.#running !== undefined;
  }

  has(id: string): boolean {
    return this.#current === id || this.#waiting.has(id);
  }

  /** Runs the task after `delayMs`, or earlier if it is due earlier already. Its backoff starts again. */
  add(task: Task, delayMs = this.#init.delayMs ?? 0): void {
    const { idOf, waitingMax = Infinity } = this.#init;
    const id = idOf?.(task) ?? '';
    const earlier = this.#waiting.get(id);
    if (earlier === undefined && this.#waiting.size >= waitingMax) return;
    const merged = earlier === undefined ? task : this.#merged(earlier.task, task);
    this.#schedule(id, Object.assign(earlier ?? {}, { task: merged, failures: 0 }), delayMs);
  }

  /** Runs the tasks that wait for a time now, and restarts their backoff. */
  retryNow(): void {
    for (const [id, entry] of this.#waiting) {
      entry.failures = 0;
      this.#schedule(id, entry, 0);
    }
  }

  /** Resolves when no task runs or is due. Never rejects. */
  async idle(): Promise<void> {
    while (this.#running !== undefined) await this.#running;
  }

  #merged(earlier: Task, later: Task): Task {
    return this.#init.merge === undefined ? later : this.#init.merge(earlier, later);
  }

  #schedule(id: string, entry: Entry<Task>, delayMs: number): void {
    const { clock, signal } = this.#scope;
    if (signal.aborted) return;
    this.#waiting.set(id, entry);
    const atMs = clock.nowMs() + delayMs;
    if (this.#due.has(id) || (delayMs > 0 && entry.timer !== undefined && entry.timer.atMs <= atMs)) return;
    entry.timer?.cancel();
    entry.timer = delayMs > 0 ? { atMs, cancel: clock.after(delayMs, () => this.#schedule(id, entry, 0)) } : undefined;
    if (delayMs > 0) return;
    this.#due.add(id);
    this.#running ??= this.#runDue();
  }

  async #runDue(): Promise<void> {
    // Tasks that are added in the same turn are merged.
    await Promise.resolve();
    for (const id of this.#due) {
      const entry = this.#waiting.get(id);
      this.#due.delete(id);
      this.#waiting.delete(id);
      if (entry !== undefined && !this.#scope.signal.aborted) await this.#run(id, entry);
    }
    this.#running = undefined;
  }

  async #run(id: string, { task, failures }: Entry<Task>): Promise<void> {
    const { signal, log } = this.#scope;
    this.#current = id;
    let progress: Progress = 'retry';
    try {
      progress = await this.#init.run(task, signal);
    } catch (error) {
      if (failures === 0 && !signal.aborted) log('warn', this.#init.failure, { err: error });
    }
    this.#current = undefined;
    if (progress !== 'done') {
      const later = this.#waiting.get(id);
      if (later !== undefined) later.task = this.#merged(task, later.task);
      const delayMs = progress === 'retry' ? backoff(this.#init.backoff ?? BACKOFF, failures + 1) : progress.retryMs;
      this.#schedule(id, later ?? { task, failures: progress === 'retry' ? failures + 1 : 0 }, delayMs);
    }
    if (!signal.aborted) this.#init.onRun?.();
  }
}

/** Runs `pass` after `firstMs`, and again `restMs` after each run has ended or failed. Stopping does not wait for it. */
export function repeat(
  scope: Scope,
  { firstMs, restMs, failure }: { readonly firstMs: number; readonly restMs: number; readonly failure: string },
  pass: () => Promise<unknown>,
): void {
  const run = (): Promise<Progress> => pass().then(() => ({ retryMs: restMs }));
  new WorkQueue(scope, { run, failure, backoff: { firstMs: restMs, maxMs: restMs }, isDetached: true }).add(
    undefined,
    firstMs,
  );
}
