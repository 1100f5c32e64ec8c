/** Hands a zip to the window in parts that report progress. */
import type { ExportPart } from '../../contract/index.ts';
import { withinPart, type Export } from '../../base/engine/open-transfers.ts';
import type { Selection } from './index.ts';
import type { PlainExport } from './plain-export.ts';
import type { Team } from './source.ts';
import type { Clock } from '../../base/runtime/clock.ts';

const PART_BYTES = 768 * 1024;

export class ZipTransfer implements Export {
  readonly #clock: Clock;
  readonly #stopping = new AbortController();
  readonly #opened: Promise<{ readonly exported: PlainExport; readonly zip: AsyncGenerator<Uint8Array, void> }>;
  readonly #chunks: Uint8Array[] = [];
  /** Set while a part is being read, which may take several calls. */
  #reading: Promise<void> | undefined;
  #isDone = false;

  constructor(team: Team, selection: Selection) {
    this.#clock = team.engine.clock;
    this.#opened = import('./index.ts').then(({ plainExport, zipOf }) => {
      const exported = plainExport(team, selection, this.#stopping.signal);
      return { exported, zip: zipOf(exported.files('zip')) };
    });
    // The first call of `next()` throws the error.
    this.#opened.catch(() => undefined);
  }

  async next(): Promise<ExportPart> {
    const { exported, zip } = await this.#opened;
    this.#reading ??= this.#read(zip).then(() => (this.#reading = undefined));
    await withinPart(this.#clock, this.#reading);
    const { keys, total, missing, maybeStale, away } = exported.report;
    return {
      text: Buffer.concat(this.#chunks.splice(0)).toString('base64'),
      isBase64: true,
      keys,
      total,
      isDone: this.#isDone,
      ...(maybeStale && { maybeStale }),
      ...(away && { away }),
      ...(missing > 0 && { missing }),
    };
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#opened.then(({ zip }) => zip.return()).catch(() => undefined);
  }

  async #read(zip: AsyncGenerator<Uint8Array, void>): Promise<void> {
    while (this.#chunks.reduce((sum, { length }) => sum + length, 0) < PART_BYTES && !this.#isDone) {
      const next = await zip.next();
      if (next.done === true) this.#isDone = true;
      else this.#chunks.push(next.value);
    }
  }
}
