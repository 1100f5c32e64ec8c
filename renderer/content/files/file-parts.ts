/** Reads ranges of a file on demand. A failed read is kept for a retry and does not block other reads. */
import type { ByteSource } from './file-ranges.ts';

interface Part {
  readonly start: number;
  readonly end: number;
  readonly take: (bytes: Uint8Array<ArrayBuffer>) => void;
}

const READS_AT_ONCE = 6;

export class FileParts {
  readonly size: number;
  readonly #source: ByteSource;
  readonly #onTrouble: (why: string) => void;
  readonly #waiting: Part[] = [];
  /** Failed parts that are waiting for a retry. */
  readonly #missing: Part[] = [];
  /** Parts that have failed at least once and have not arrived yet. */
  readonly #late = new Set<Part>();
  #inFlight = 0;

  /**
   * @param onTrouble Called with the error message of a failed read, and with `''` once all failed parts have arrived.
   */
  constructor(source: ByteSource, onTrouble: (why: string) => void) {
    this.size = source.size;
    this.#source = source;
    this.#onTrouble = onTrouble;
  }

  request(start: number, end: number, take: Part['take']): void {
    this.#waiting.push({ start, end, take });
    void this.#readNext();
  }

  /** Retries the failed reads. */
  retry(): void {
    this.#waiting.push(...this.#missing.splice(0));
    for (let free = READS_AT_ONCE - this.#inFlight; free > 0; free -= 1) void this.#readNext();
  }

  async #readNext(): Promise<void> {
    const part = this.#inFlight < READS_AT_ONCE ? this.#waiting.shift() : undefined;
    if (part === undefined) return;
    this.#inFlight += 1;
    try {
      const bytes = await this.#source.read(part.start, part.end);
      part.take(bytes);
      if (this.#late.delete(part) && this.#late.size === 0) this.#onTrouble('');
    } catch (error) {
      this.#missing.push(part);
      this.#late.add(part);
      this.#onTrouble(error instanceof Error ? error.message : String(error));
    }
    this.#inFlight -= 1;
    void this.#readNext();
  }
}
