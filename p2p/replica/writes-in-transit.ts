/**
 * Remembers the writes that this member has just sent or received. Their other copies may still be on the network or
 * waiting for a disk, so replicas differ without any fault (`reads/repair-timing.ts`).
 *
 * A key is kept for one to two hedge delays after its last write, by the monotonic clock. Forgetting it early is always
 * safe, because a read then repairs it at once.
 */
import { PARTS_BUCKET } from '../buckets.ts';
import { type CausalContext, EMPTY_CONTEXT, union } from '../causality/causal-context.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { KeyRef } from '../types.ts';

/** For each of the two generations. */
const KEYS_MAX = 4_096;

export interface Transit {
  /** The writes that are on this disk, or queued for it. */
  readonly arrived: CausalContext;
  /** The writes that this member's latest put has sent to every owner. */
  readonly sent: CausalContext;
  /** When a commit of the key last ended. */
  committedMs: number;
}

export class WritesInTransit {
  readonly #kernel: Kernel;
  #newer = new Map<string, Transit>();
  #older = new Map<string, Transit>();
  #newerSinceMs = Number.NEGATIVE_INFINITY;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  get({ id }: KeyRef): Transit | undefined {
    this.#expire();
    return this.#newer.get(id) ?? this.#older.get(id);
  }

  record(ref: KeyRef, context: CausalContext, direction: 'sent' | 'received'): void {
    // A file's part is written once, and its put leaves no hint that would report a lost copy.
    if (ref.bucket === PARTS_BUCKET) return;
    const known = this.get(ref);
    if (known === undefined && this.#newer.size >= KEYS_MAX) return;
    this.#newer.set(ref.id, {
      arrived: known === undefined ? context : union(known.arrived, context),
      sent: direction === 'sent' ? context : (known?.sent ?? EMPTY_CONTEXT),
      committedMs: known?.committedMs ?? Number.NEGATIVE_INFINITY,
    });
  }

  committed(ref: KeyRef): void {
    const known = this.get(ref);
    if (known !== undefined) known.committedMs = this.#kernel.now.nowMs;
  }

  /** Call when a copy of the key has failed, here or on another owner. */
  forget({ id }: KeyRef): void {
    this.#newer.delete(id);
    this.#older.delete(id);
  }

  #expire(): void {
    const { now, config } = this.#kernel;
    const ageMs = now.nowMs - this.#newerSinceMs;
    if (ageMs < config.hedgeAfterMs) return;
    const isContinued = ageMs < 2 * config.hedgeAfterMs;
    this.#older = isContinued ? this.#newer : new Map<string, Transit>();
    this.#newer = new Map();
    this.#newerSinceMs = isContinued ? this.#newerSinceMs + config.hedgeAfterMs : now.nowMs;
  }
}
