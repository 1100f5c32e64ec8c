/** Counts the windows, browser tabs and phones that are connected to this process. A window can switch to any team. */
import type { Cancel } from './clock.ts';

export class OpenWindows {
  readonly #handlers = new Set<() => void>();
  #count = 0;

  get isEmpty(): boolean {
    return this.#count === 0;
  }

  /** Counts a window until its connection closes. */
  track(connection: { once(event: 'close', handler: () => void): unknown }): void {
    this.#add(1);
    connection.once('close', () => this.#add(-1));
  }

  onChange(handler: () => void): Cancel {
    this.#handlers.add(handler);
    return () => void this.#handlers.delete(handler);
  }

  #add(change: number): void {
    this.#count += change;
    for (const handler of this.#handlers) handler();
  }
}

export const openWindows = new OpenWindows();
