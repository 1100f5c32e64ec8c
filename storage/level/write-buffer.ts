/**
 * Restricts LevelDB's large write buffer to loads on a disk with ample space.
 *
 * LevelDB cannot resize the buffer of an open database. A buffer beyond `USUAL_BUFFER_BYTES` is therefore flushed when
 * writes slow down, or at once if the disk is low on space.
 */
import { USUAL_BUFFER_BYTES } from './level.ts';

export interface WriteBufferOptions {
  /** Writes the memtable to a table. */
  readonly flush: () => Promise<void>;
  readonly freeBytes: () => number;
}

/** A load ends with an interval in which fewer bytes are written. */
export const LOAD = { bytes: 512 * 1024, intervalMs: 3_000 };
/** Covers a compaction of twelve large tables in level 0, and as much again in level 1. */
export const LOAD_FREE_BYTES = 2 * 1024 ** 3;
/** The memtable's skip list node, lengths and sequence number. */
const ROW_OVERHEAD_BYTES = 40;

export class WriteBuffer {
  readonly #options: WriteBufferOptions;
  /** Bytes written since the last flush that this class began. */
  #bytes = 0;
  #timer: NodeJS.Timeout | undefined;
  #flushing: Promise<void> | undefined;

  constructor(options: WriteBufferOptions) {
    this.#options = options;
  }

  /** Call this after each write. Waits only if the buffer has filled again before the previous flush has finished. */
  async add(rows: readonly { readonly key: Buffer; readonly value: Buffer | undefined }[]): Promise<void> {
    for (const { key, value } of rows) this.#bytes += key.length + (value?.length ?? 0) + ROW_OVERHEAD_BYTES;
    if (this.#bytes < USUAL_BUFFER_BYTES) return;
    if (this.#options.freeBytes() >= LOAD_FREE_BYTES) {
      this.#timer ??= this.#watchLoad();
      return;
    }
    await this.#flushing;
    this.#flushing = this.#flush();
  }

  /** Call this when the database closes. */
  reset(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#bytes = 0;
  }

  #watchLoad(): NodeJS.Timeout {
    let bytesBefore = this.#bytes;
    return setInterval(() => {
      if (this.#bytes - bytesBefore < LOAD.bytes) this.#flushing = this.#flush();
      bytesBefore = this.#bytes;
    }, LOAD.intervalMs).unref();
  }

  async #flush(): Promise<void> {
    this.reset();
    // The rows are durable in the log, and LevelDB reports a failed flush by refusing the next write.
    await this.#options.flush().catch(() => undefined);
  }
}
