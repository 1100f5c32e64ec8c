/** A periodic timer that skips the ticks that nobody has asked for, so that an idle process can sleep. */

export interface TickerInit {
  readonly nowMs: () => number;
  /** Starts a timer, and returns a function that cancels it. */
  readonly after: (ms: number, run: () => void) => () => void;
  /** Ticks are a multiple of this apart. The first one needs no request. */
  readonly intervalMs: number;
  /** The longest time between ticks, for changes that no event reports. Default: unlimited. */
  readonly idleMs?: number;
  readonly tick: () => void;
}

export class Ticker {
  readonly #init: TickerInit;
  #lastMs: number;
  #next: { readonly atMs: number; readonly cancel: () => void } | undefined;
  /** The earliest possible tick is scheduled, so further requests need not read the clock. */
  #isImminent = false;
  #isStopped = false;

  constructor(init: TickerInit) {
    this.#init = init;
    this.#lastMs = init.nowMs();
    this.request();
  }

  /** Asks for the first tick after `delayMs`. A tick clears all requests, so it must repeat those that are not due. */
  request(delayMs = 0): void {
    if (this.#isImminent || this.#isStopped) return;
    this.#isImminent = delayMs <= 0;
    const { intervalMs, after } = this.#init;
    const nowMs = this.#init.nowMs();
    const intervals = Math.ceil((nowMs + Math.max(0, delayMs) - this.#lastMs) / intervalMs);
    const atMs = this.#lastMs + Math.max(1, intervals) * intervalMs;
    if (atMs >= (this.#next?.atMs ?? Infinity)) return;
    this.#next?.cancel();
    this.#next = { atMs, cancel: after(atMs - nowMs, () => this.#fire()) };
  }

  stop(): void {
    this.#isStopped = true;
    this.#next?.cancel();
  }

  #fire(): void {
    const { nowMs, idleMs = Infinity, tick } = this.#init;
    this.#lastMs = nowMs();
    this.#next = undefined;
    this.#isImminent = false;
    this.request(idleMs);
    tick();
  }
}
