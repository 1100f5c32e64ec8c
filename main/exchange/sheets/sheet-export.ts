/** Exports a spreadsheet to the window, in parts that report progress. */
import type { ExportPart } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { PART_MS, withinPart, type Transfer } from '../../base/engine/open-transfers.ts';
import type { Clock } from '../../base/runtime/clock.ts';

const PART_BYTES = 768 * 1024;

export interface SheetExportOptions {
  readonly bucket: string;
  readonly format: 'csv' | 'xlsx';
  /** `undefined` exports all records. */
  readonly keys: readonly string[] | undefined;
}

export class SheetExport implements Transfer {
  readonly #clock: Clock;
  readonly #reading: Promise<void>;
  /** `undefined` until all records are read. */
  #chunks: AsyncIterator<Uint8Array, void> | undefined;
  #keys = 0;
  #missed: Pick<ExportPart, 'maybeStale' | 'away'> = {};
  #isStopped = false;

  constructor(engine: Engine, options: SheetExportOptions) {
    this.#clock = engine.clock;
    this.#reading = this.#read(engine, options);
    // The next call of `next()` throws the error.
    this.#reading.catch(() => undefined);
  }

  async next(): Promise<ExportPart> {
    await withinPart(this.#clock, this.#reading);
    const chunks: Uint8Array[] = [];
    let isDone = false;
    const dueMs = this.#clock.nowMs() + PART_MS;
    for (let bytes = 0; this.#chunks !== undefined && bytes < PART_BYTES && this.#clock.nowMs() < dueMs;) {
      const next = await this.#chunks.next();
      if (next.done === true) {
        isDone = true;
        break;
      }
      chunks.push(next.value);
      bytes += next.value.length;
    }
    return {
      text: Buffer.concat(chunks).toString('base64'),
      isBase64: true,
      keys: this.#keys,
      isDone,
      ...this.#missed,
    };
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#reading.catch(() => undefined);
  }

  async #read(engine: Engine, { bucket, format, keys }: SheetExportOptions): Promise<void> {
    // Loaded on first use, so that the member starts faster.
    const { exportTable, withoutKeys, writeTable } = await import('./index.ts');
    const table = await exportTable(engine, bucket, {
      ...(keys !== undefined && { only: keys }),
      isHereEnough: true,
      onRecord: () => {
        this.#keys += 1;
        return !this.#isStopped;
      },
    });
    if (table.away !== undefined || table.isMaybeStale === true)
      this.#missed = { maybeStale: true, ...(table.away && { away: table.away }) };
    this.#chunks = writeTable(await withoutKeys(table.rows), format);
  }
}
