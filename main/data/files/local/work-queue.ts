/** Works on keys one at a time. A key that is added twice runs once, and one that fails is retried with backoff. */
import type { KeyName, LocalCopies } from '../../../contract/index.ts';

export type Obstacle = NonNullable<LocalCopies['blockedBy']>;
/** The most urgent comes first. */
export const OBSTACLES: readonly Obstacle[] = ['disk-full', 'offline-devices'];
/** Any result but `done` is retried. */
export type Progress = 'done' | 'later' | Obstacle;

export interface QueueEvents {
  /** Called after each task. */
  readonly onChange: () => void;
  readonly onError: (error: unknown) => void;
}

const FIRST_WAIT_MS = 1_000;
const WAIT_MS_MAX = 300_000;

export class WorkQueue<Task extends KeyName> {
  readonly #work: (task: Task) => Promise<Progress>;
  readonly #events: QueueEvents;
  readonly #blocked = { 'disk-full': new Set<string>(), 'offline-devices': new Set<string>() };
  readonly #waiting = new Map<string, Task>();
  readonly #failed = new Map<string, Task>();
  #current: string | undefined;
  #running: Promise<void> | undefined;
  #retry: NodeJS.Timeout | undefined;
  #waitMs = FIRST_WAIT_MS;
  #isStopped = false;

  constructor(work: (task: Task) => Promise<Progress>, events: QueueEvents) {
    this.#work = work;
    this.#events = events;
  }

  get size(): number {
    return this.#waiting.size + this.#failed.size + Number(this.#current !== undefined);
  }

  /** Whether the last attempt of any task met this obstacle. */
  isBlockedBy(obstacle: Obstacle): boolean {
    return this.#blocked[obstacle].size > 0;
  }

  has(name: KeyName): boolean {
    const id = idOf(name);
    return this.#current === id || this.#waiting.has(id) || this.#failed.has(id);
  }

  /** Merges the task's fields into those of a pending task for the same key. */
  add(task: Task): void {
    if (this.#isStopped) return;
    const id = idOf(task);
    this.#waiting.set(id, { ...this.#failed.get(id), ...this.#waiting.get(id), ...task });
    this.#failed.delete(id);
    this.#running ??= this.#run();
  }

  /** Retries the failed tasks now, and restarts the backoff. */
  retryNow(): void {
    this.#waitMs = FIRST_WAIT_MS;
    this.#retryFailed();
  }

  /** Resolves when only failed tasks are left. */
  async idle(): Promise<void> {
    await this.#running;
  }

  stop(): Promise<void> {
    this.#isStopped = true;
    clearTimeout(this.#retry);
    this.#waiting.clear();
    return this.idle();
  }

  #retryFailed(): void {
    clearTimeout(this.#retry);
    this.#retry = undefined;
    for (const task of this.#failed.values()) this.add(task);
  }

  async #run(): Promise<void> {
    // Tasks that are added in the same turn are merged.
    await Promise.resolve();
    for (const [id, task] of this.#waiting) {
      this.#waiting.delete(id);
      this.#current = id;
      const progress = await this.#work(task).catch((error: unknown): Progress => {
        this.#events.onError(error);
        return 'later';
      });
      for (const ids of Object.values(this.#blocked)) ids.delete(id);
      if (progress !== 'done' && progress !== 'later') this.#blocked[progress].add(id);
      this.#events.onChange();
      const again = this.#waiting.get(id);
      if (progress !== 'done') (again === undefined ? this.#failed : this.#waiting).set(id, { ...task, ...again });
    }
    [this.#current, this.#running] = [undefined, undefined];
    if (this.#failed.size === 0) this.#waitMs = FIRST_WAIT_MS;
    else if (this.#retry === undefined && !this.#isStopped) {
      this.#retry = setTimeout(() => this.#retryFailed(), this.#waitMs).unref();
      this.#waitMs = Math.min(2 * this.#waitMs, WAIT_MS_MAX);
    }
  }
}

export function idOf({ bucket, key }: KeyName): string {
  return `${bucket}\0${key}`;
}
