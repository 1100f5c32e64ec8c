/** A clock that moves only when a test advances it, and a scope that runs on it. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { type Cancel, type Clock, systemClock } from '../main/base/runtime/clock.ts';
import { Scope } from '../main/base/runtime/scope.ts';
import { PLAIN_FILES } from '../main/base/runtime/data-files.ts';
import type { ApiEvent } from '../main/contract/index.ts';

interface Timer {
  readonly atMs: number;
  readonly run: () => void;
}

export class VirtualClock implements Clock {
  readonly #timers = new Set<Timer>();
  readonly #startMs: number;
  #nowMs = 0;

  /** @param startMs The wall time at the start. */
  constructor(startMs = Date.UTC(2026, 0, 5, 9)) {
    this.#startMs = startMs;
  }

  /** The timers that have neither fired nor been cancelled. */
  get pending(): number {
    return this.#timers.size;
  }

  wallMs(): number {
    return this.#startMs + this.#nowMs;
  }

  nowMs(): number {
    return this.#nowMs;
  }

  after(ms: number, run: () => void): Cancel {
    const timer = { atMs: this.#nowMs + Math.max(0, ms), run };
    this.#timers.add(timer);
    return () => void this.#timers.delete(timer);
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        cancel();
        signal?.removeEventListener('abort', wake);
        resolve();
      };
      const cancel = this.after(ms, wake);
      if (signal?.aborted === true) wake();
      else signal?.addEventListener('abort', wake);
    });
  }

  /**
   * Fires the timers of the next `ms` in order.
   * @param settle Runs before each timer and at the end. By default, promises settle but I/O does not.
   */
  async advance(ms: number, settle: () => Promise<unknown> = nextTurn): Promise<void> {
    const endMs = this.#nowMs + ms;
    await settle();
    while (this.fireNext(endMs)) await settle();
    this.#nowMs = Math.max(this.#nowMs, endMs);
  }

  /** Moves to the next timer and fires it. Returns false if none is due by `endMs`. */
  fireNext(endMs = Infinity): boolean {
    const timer = this.#first();
    if (timer === undefined || timer.atMs > endMs) return false;
    this.#timers.delete(timer);
    this.#nowMs = Math.max(this.#nowMs, timer.atMs);
    timer.run();
    return true;
  }

  /** Moves the time without firing timers, as in a process that stands still. They fire late. */
  jump(ms: number): void {
    this.#nowMs += ms;
  }

  #first(): Timer | undefined {
    let first: Timer | undefined;
    for (const timer of this.#timers) if (first === undefined || timer.atMs < first.atMs) first = timer;
    return first;
  }
}

export interface TestScope extends Scope {
  readonly events: ApiEvent[];
  /** The messages of warnings and errors. */
  readonly warnings: string[];
}

export function testScope(clock: Clock = systemClock, files = PLAIN_FILES): TestScope {
  const events: ApiEvent[] = [];
  const warnings: string[] = [];
  const scope = new Scope({
    files,
    clock,
    emit: (event) => void events.push(event),
    log: (level, message) => void ((level === 'warn' || level === 'error') && warnings.push(message)),
  });
  return Object.assign(scope, { events, warnings });
}
