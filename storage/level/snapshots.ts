/**
 * Orders iterators and writes so that LevelDB never has to keep two entries for one row.
 *
 * Each classic-level iterator holds a snapshot. A compaction keeps every entry newer than the oldest open snapshot, and
 * may split two entries of one row across two tables. LevelDB 1.20 can later move just one of these tables to a deeper
 * level (google/leveldb#320). If it moves the newer entry, reads return the older one, although the newer one was
 * synced.
 *
 *     write 1 ──── write 2 ──── write 3        A write may start a new memtable. The old one, with all
 *        └─ snapshot ─── ends here ┘           earlier writes, becomes a table that can be compacted.
 *
 * Invariant: when a write begins, no open snapshot is older than the previous write. Every snapshot that is open during
 * a compaction is then at least as new as all tables, so the compaction keeps one entry per row. Long walks close their
 * iterator when a write is waiting, and resume with a new one.
 *
 * `compactRange` also starts a new memtable, at an unpredictable time. While it runs, snapshots and writes exclude each
 * other.
 */
export interface Snapshot {
  /** True if a write is waiting for this snapshot to end. */
  readonly isAwaited: boolean;
  readonly end: () => void;
}

class OpenSnapshot implements Snapshot {
  isAwaited = false;
  /** The number of writes that had finished when this snapshot was opened. */
  readonly writes: number;
  readonly ended: Promise<void>;
  readonly end: () => void;

  constructor(writes: number) {
    this.writes = writes;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.ended = promise;
    this.end = resolve;
  }
}

export class Snapshots {
  readonly #open = new Set<OpenSnapshot>();
  #writes = 0;
  #writing: Promise<void> | undefined;
  #compactions = 0;

  /** Call this immediately before opening an iterator. */
  async begin(): Promise<Snapshot> {
    while (this.#compactions > 0 && this.#writing !== undefined) await this.#writing;
    const snapshot = new OpenSnapshot(this.#writes);
    this.#open.add(snapshot);
    void snapshot.ended.then(() => this.#open.delete(snapshot));
    return snapshot;
  }

  /** Runs a write after all earlier writes. */
  async write(run: () => Promise<void>): Promise<void> {
    while (this.#writing !== undefined) await this.#writing;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#writing = promise;
    try {
      if (this.#open.size > 0) await this.#endOlder();
      await run();
    } finally {
      this.#writes += 1;
      this.#writing = undefined;
      resolve();
    }
  }

  /** Runs a `compactRange`. */
  async compact(run: () => Promise<void>): Promise<void> {
    this.#compactions += 1;
    try {
      // Waits for the write and the snapshots that began before the mutual exclusion applied.
      await this.write(() => Promise.resolve());
      await run();
    } finally {
      this.#compactions -= 1;
    }
  }

  async #endOlder(): Promise<void> {
    const older = [...this.#open].filter(({ writes }) => this.#compactions > 0 || writes < this.#writes);
    for (const snapshot of older) snapshot.isAwaited = true;
    await Promise.all(older.map(({ ended }) => ended));
  }
}
