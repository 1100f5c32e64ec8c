/** Runs asynchronous tasks one at a time, in the order of the calls. A failed task does not affect the later ones. */
export class SerialQueue {
  #last: Promise<unknown> = Promise.resolve();

  run<T>(task: () => Promise<T>): Promise<T> {
    const result = this.#last.then(task);
    // The queue keeps neither the result nor the error.
    this.#last = result.then(
      () => undefined,
      () => undefined,
    );
    return result;
  }

  /** Resolves when the tasks that are queued now have ended. It never rejects. */
  settled(): Promise<unknown> {
    return this.#last;
  }
}
