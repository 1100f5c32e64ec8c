/** A buffer that one side pushes chunks into and the other reads as a stream. */

export class ByteFeed implements AsyncIterable<Buffer> {
  readonly #roomBytes: number;
  #pieces: Buffer[] = [];
  #bytes = 0;
  #end: 'open' | 'ended' | 'broken' = 'open';
  readonly #waiting = new Set<() => void>();

  /** @param roomBytes `hasRoom` is false once this many bytes are buffered. */
  constructor(roomBytes: number) {
    this.#roomBytes = roomBytes;
  }

  get hasRoom(): boolean {
    return this.#end === 'open' && this.#bytes < this.#roomBytes;
  }

  push(piece: Uint8Array): void {
    this.#pieces.push(Buffer.from(piece));
    this.#bytes += piece.length;
    this.#change();
  }

  end(): void {
    if (this.#end === 'open') this.#end = 'ended';
    this.#change();
  }

  /** Makes the reader fail immediately, discarding buffered chunks. */
  break(): void {
    this.#end = 'broken';
    this.#pieces = [];
    this.#change();
  }

  /** Resolves when a chunk is pushed or consumed, or the feed ends. */
  changed(): Promise<void> {
    return new Promise((resolve) => this.#waiting.add(resolve));
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Buffer, void> {
    for (;;) {
      if (this.#end === 'broken') throw new Error('broken off');
      const piece = this.#pieces.shift();
      if (piece !== undefined) {
        yield piece;
        // A chunk counts as consumed only when the reader asks for the next one.
        this.#bytes -= piece.length;
        this.#change();
      } else if (this.#end === 'ended') return;
      else await this.changed();
    }
  }

  #change(): void {
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const resolve of waiting) resolve();
  }
}
