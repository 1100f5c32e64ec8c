/**
 * The lifetime of a group of features. A feature receives a scope when it starts, registers its timers and
 * subscriptions there, and needs no `stop` method of its own.
 */
import type { ApiEvent } from '../../contract/index.ts';
import { type Cancel, type Clock, every } from './clock.ts';
import type { DataFiles } from './data-files.ts';

export type Log = (level: 'debug' | 'info' | 'warn' | 'error', message: string, facts?: object) => void;

export interface ScopePorts {
  readonly clock: Clock;
  readonly log: Log;
  /** Sends an event to the member's clients. */
  readonly emit: (event: ApiEvent) => void;
  readonly files: DataFiles;
}

type Stop = () => void | Promise<void>;

export class Scope implements ScopePorts {
  readonly clock: Clock;
  readonly log: Log;
  readonly emit: ScopePorts['emit'];
  readonly files: DataFiles;
  readonly #stops = new Set<Stop>();
  readonly #stopping = new AbortController();
  #stopped: Promise<void> | undefined;

  constructor({ clock, log, emit, files }: ScopePorts) {
    this.clock = clock;
    this.log = log;
    this.emit = emit;
    this.files = files;
  }

  /** Aborts when `stop` is called, before any registered function runs. */
  get signal(): AbortSignal {
    return this.#stopping.signal;
  }

  /** Functions run in reverse order of registration. In a scope that is stopping already, `stop` runs at once. */
  onStop(stop: Stop): void {
    if (this.signal.aborted) void this.#attempt(stop);
    else this.#stops.add(stop);
  }

  /** Like `clock.after`, but the timer ends with the scope. */
  after(ms: number, run: () => void): Cancel {
    const cancel = this.#own(
      this.clock.after(ms, () => {
        cancel();
        if (!this.signal.aborted) run();
      }),
    );
    return cancel;
  }

  /** Calls `run` every `ms` until the scope stops, the first time after `firstMs`. */
  every(ms: number, run: () => void, firstMs = ms): Cancel {
    return this.#own(every(this.clock, ms, () => void (this.signal.aborted || run()), firstMs));
  }

  /** A scope that stops with this one, in its place in the order, and may stop earlier. */
  child(): Scope {
    const child = new Scope(this);
    const stop = (): Promise<void> => child.stop();
    this.onStop(stop);
    child.onStop(() => void this.#stops.delete(stop));
    return child;
  }

  /** Runs `start`, and stops the scope if it throws. */
  async start<T>(start: (scope: Scope) => T | Promise<T>): Promise<T> {
    try {
      return await start(this);
    } catch (error) {
      await this.stop();
      throw error;
    }
  }

  /** Never rejects: a function that fails is logged, and the others still run. Repeated calls share one promise. */
  stop(): Promise<void> {
    return (this.#stopped ??= this.#stopAll());
  }

  async #stopAll(): Promise<void> {
    this.#stopping.abort();
    for (const stop of [...this.#stops].reverse()) await this.#attempt(stop);
    this.#stops.clear();
  }

  async #attempt(stop: Stop): Promise<void> {
    try {
      await stop();
    } catch (error) {
      this.log('error', 'A part of the member did not stop cleanly.', { err: error });
    }
  }

  #own(cancel: Cancel): Cancel {
    this.onStop(cancel);
    return () => {
      this.#stops.delete(cancel);
      cancel();
    };
  }
}
