/**
 * Keeps open iterators and writes in such an order that LevelDB never needs two states of one row.
 *
 * An iterator of classic-level holds a snapshot. A compaction keeps every state of a row that is newer
 * than the oldest open snapshot, and may end a table between two of them. LevelDB 1.20 later moves one
 * of these tables to a deeper level alone (google/leveldb#320): when it takes the newer state along, the
 * older one is read again, although the newer one was synced.
 *
 *     write 1 ──── write 2 ──── write 3        A write may begin a new memory table. The old one, with
 *        └─ snapshot ─── ends here ┘           all writes before it, becomes a table that can be compacted.
 *
 * So: when a write begins, no open snapshot is older than the write before it. Then every snapshot
 * that is open during a compaction is at least as new as all rows in all tables, and the compaction
 * keeps one state of each. Walks over many rows give their iterator up when a write waits for it, and
 * go on with a new one.
 *
 * `compactRange` begins a new memory table as well, at a moment that nobody is told. While it runs,
 * snapshots and writes therefore exclude each other.
 */
export interface Snapshot {
  /** A write waits: end it as soon as possible. */
  readonly isAwaited: boolean;
  readonly end: () => void;
}

class OpenSnapshot implements Snapshot {
  isAwaited = false;
  /** Writes that had ended when this one was opened. */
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

  /** To be called right before an iterator is opened. */
  async begin(): Promise<Snapshot> {
    while (this.#compactions > 0 && this.#writing !== undefined) await this.#writing;
    const snapshot = new OpenSnapshot(this.#writes);
    this.#open.add(snapshot);
    void snapshot.ended.then(() => this.#open.delete(snapshot));
    return snapshot;
  }

  /** Runs a write, after those that were begun earlier. */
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
      // Ends the write and the snapshots that were begun under the weaker rule.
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
