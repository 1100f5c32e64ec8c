/** Hands a binary file to the window in parts that report progress. */
import type { ExportPart } from '../../contract/index.ts';
import { type Clock, within } from '../runtime/clock.ts';
import { type Export, PART_MS } from './open-transfers.ts';

type Progress = Omit<ExportPart, 'text' | 'isBase64' | 'isDone'>;

const PART_BYTES = 768 * 1024;

export class ChunkExport implements Export {
  readonly #clock: Clock;
  readonly #stopping = new AbortController();
  readonly #source: AsyncGenerator<Uint8Array, void>;
  readonly #progress: () => Progress;
  readonly #chunks: Uint8Array[] = [];
  /** Set while a part is being read, which may take several calls. */
  #reading: Promise<void> | undefined;
  #isDone = false;

  constructor(clock: Clock, open: (signal: AbortSignal) => AsyncGenerator<Uint8Array, void>, progress: () => Progress) {
    this.#clock = clock;
    this.#source = open(this.#stopping.signal);
    this.#progress = progress;
  }

  async next(): Promise<ExportPart> {
    this.#reading ??= this.#read().then(() => (this.#reading = undefined));
    await within(this.#clock, PART_MS, this.#reading);
    const text = Buffer.concat(this.#chunks.splice(0)).toString('base64');
    return { text, isBase64: true, isDone: this.#isDone, ...this.#progress() };
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#source.return().catch(() => undefined);
  }

  async #read(): Promise<void> {
    while (this.#chunks.reduce((sum, { length }) => sum + length, 0) < PART_BYTES && !this.#isDone) {
      const next = await this.#source.next();
      if (next.done === true) this.#isDone = true;
      else this.#chunks.push(next.value);
    }
  }
}
