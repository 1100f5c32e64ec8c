/** Turns work that a person starts into state: whether it runs, and why it failed. */
import { displayMessageOf } from './client.ts';
import type { LiveQuery } from './live-query.svelte.ts';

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
    return this.failure === null ? null : displayMessageOf(this.failure);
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

/**
 * Changes one item of a list with a call that returns the new list. A failure reloads the list, because the item may
 * have changed or expired meanwhile.
 */
export function itemAction<List>(list: LiveQuery<List>): AsyncAction<[id: string, call: () => Promise<List>]> {
  return action(async (_id, call) => {
    try {
      list.set(await call());
    } catch (error) {
      await list.refresh();
      throw error;
    }
  });
}
