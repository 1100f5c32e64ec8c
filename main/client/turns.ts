/** Runs tasks with the same id one after another. */
import { untilAborted } from './abort.ts';

export class Turns {
  readonly #last = new Map<string, Promise<unknown>>();

  /** Like `run`, but starts the task at once, without a turn, if no other task has this id. */
  runAfterPending<R>(id: string, signal: AbortSignal, task: () => Promise<R>): Promise<R> {
    return this.#last.has(id) ? this.run(id, signal, task) : task();
  }

  /** An abort rejects at once. A task that has not started by then is skipped. */
  run<R>(id: string, signal: AbortSignal, task: () => Promise<R>): Promise<R> {
    const result = (this.#last.get(id) ?? Promise.resolve()).then(() => {
      signal.throwIfAborted();
      return untilAborted(task(), signal);
    });
    const forget = (): void => void (this.#last.get(id) === ended && this.#last.delete(id));
    const ended = result.then(forget, forget);
    this.#last.set(id, ended);
    return untilAborted(result, signal);
  }
}
