/**
 * Timers in a binary heap with lazy cancellation. The keys of a batch set their timers for the same few times, and those
 * share one entry. Every answered request cancels a timer set seconds ahead, so the heap is rebuilt once cancelled
 * entries are the majority.
 */

/** Up to this many cancelled entries never trigger a rebuild. */
const CANCELLED_KEPT = 1_024;
/** The number of recent entries that a new timer may join. A request sets up to three timers. */
const JOINABLE = 4;

export interface Timer {
  readonly entry: Entry;
  run: (() => void) | undefined;
}

interface Entry {
  readonly atMs: number;
  /** Breaks ties, so that timers with equal times fire in the order they were set. */
  readonly sequence: number;
  readonly timers: Timer[];
  /** The timers before this index have fired or were cancelled. */
  next: number;
  /** An entry without pending timers is cancelled, and is never joined again. */
  pending: number;
}

export class TimerQueue {
  #heap: Entry[] = [];
  readonly #recent: Entry[] = [];
  #sequence = 0;
  #cancelled = 0;

  /** Counts the entries, including cancelled ones up to the larger of the live count and `CANCELLED_KEPT`. */
  get size(): number {
    return this.#heap.length;
  }

  get nextMs(): number | undefined {
    while (this.#heap[0]?.pending === 0) {
      this.#pop();
      this.#cancelled -= 1;
    }
    return this.#heap[0]?.atMs;
  }

  set(atMs: number, run: () => void): Timer {
    const entry = this.#entryAt(atMs);
    const timer: Timer = { entry, run };
    entry.timers.push(timer);
    entry.pending += 1;
    return timer;
  }

  cancel(timer: Timer | undefined): void {
    if (timer?.run === undefined) return;
    timer.run = undefined;
    timer.entry.pending -= 1;
    if (timer.entry.pending > 0) return;
    timer.entry.timers.length = 0;
    this.#cancelled += 1;
    if (this.#cancelled > CANCELLED_KEPT && this.#cancelled > this.#heap.length / 2) this.#rebuild();
  }

  /** Removes the next due timer and returns its callback. */
  due(nowMs: number): (() => void) | undefined {
    const entry = (this.nextMs ?? Infinity) <= nowMs ? this.#heap[0] : undefined;
    if (entry === undefined) return undefined;
    while (entry.next < entry.timers.length && entry.timers[entry.next]?.run === undefined) entry.next += 1;
    const timer = entry.timers[entry.next];
    const run = timer?.run;
    this.cancel(timer);
    return run;
  }

  #entryAt(atMs: number): Entry {
    for (const entry of this.#recent) if (entry.atMs === atMs && entry.pending > 0) return entry;
    const entry: Entry = { atMs, sequence: this.#sequence++, timers: [], next: 0, pending: 0 };
    this.#recent[entry.sequence % JOINABLE] = entry;
    this.#heap.push(entry);
    this.#up(this.#heap.length - 1);
    return entry;
  }

  /** Drops cancelled entries. A sorted array is a valid heap. */
  #rebuild(): void {
    this.#heap = this.#heap
      .filter(({ pending }) => pending > 0)
      .sort((a, b) => a.atMs - b.atMs || a.sequence - b.sequence);
    this.#cancelled = 0;
  }

  #pop(): void {
    const last = this.#heap.pop();
    if (last === undefined || this.#heap.length === 0) return;
    this.#heap[0] = last;
    this.#down(0);
  }

  #up(from: number): void {
    let index = from;
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (!this.#swapIfEarlier(index, parent)) return;
      index = parent;
    }
  }

  #down(from: number): void {
    let index = from;
    for (;;) {
      const left = 2 * index + 1;
      const right = left + 1;
      const child = this.#isEarlier(right, left) ? right : left;
      if (!this.#swapIfEarlier(child, index)) return;
      index = child;
    }
  }

  #swapIfEarlier(a: number, b: number): boolean {
    if (!this.#isEarlier(a, b)) return false;
    const [first, second] = [this.#heap[a], this.#heap[b]];
    if (first !== undefined) this.#heap[b] = first;
    if (second !== undefined) this.#heap[a] = second;
    return true;
  }

  #isEarlier(a: number, b: number): boolean {
    const [first, second] = [this.#heap[a], this.#heap[b]];
    if (first === undefined) return false;
    if (second === undefined) return true;
    return first.atMs === second.atMs ? first.sequence < second.sequence : first.atMs < second.atMs;
  }
}
