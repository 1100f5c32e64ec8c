/** Turns work that a person starts into state: whether it runs, and why it failed. */
import { messageOf } from './client.ts';

class AsyncAction<Args extends readonly unknown[]> {
  readonly #work: (...args: Args) => Promise<unknown>;
  /** The arguments of the run in progress, or `null`. */
  running = $state.raw<Args | null>(null);
  /** What the last run threw, or `null`. */
  failure = $state.raw<unknown>(null);

  constructor(work: (...args: Args) => Promise<unknown>) {
    this.#work = work;
  }

  get isBusy(): boolean {
    return this.running !== null;
  }

  get error(): string | null {
    return this.failure === null ? null : messageOf(this.failure);
  }

  /** Resolves with whether the work succeeded, and never rejects. A call during a run does nothing. */
  async run(...args: Args): Promise<boolean> {
    if (this.isBusy) return false;
    this.running = args;
    this.clearError();
    try {
      await this.#work(...args);
      return true;
    } catch (error) {
      this.failure = error;
      return false;
    } finally {
      this.running = null;
    }
  }

  clearError(): void {
    this.failure = null;
  }
}

export function action<Args extends readonly unknown[]>(work: (...args: Args) => Promise<unknown>): AsyncAction<Args> {
  return new AsyncAction(work);
}
