/** Exports a spreadsheet to the window, in parts that report progress. */
import type { ExportPart } from '../../contract/index.ts';
import { ChunkExport } from '../../base/engine/chunk-export.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Export } from '../../base/engine/open-transfers.ts';

export interface SheetExportOptions {
  readonly bucket: string;
  readonly format: 'csv' | 'xlsx';
  /** `undefined` exports all records. */
  readonly keys: readonly string[] | undefined;
  /** Releases up to 0.4 misread a sheet with titles: they take its codes for keys. */
  readonly usesTitles: () => Promise<boolean>;
}

export function sheetExport(engine: Engine, { bucket, format, keys: only, usesTitles }: SheetExportOptions): Export {
  let keys = 0;
  let missed: Pick<ExportPart, 'maybeStale' | 'away'> = {};
  async function* open(signal: AbortSignal): AsyncGenerator<Uint8Array, void> {
    // Loaded on first use, so that the member starts faster.
    const { exportTable, withoutKeys, writeTable } = await import('./index.ts');
    const onRecord = (): boolean => {
      keys += 1;
      return !signal.aborted;
    };
    const { rows, away, isMaybeStale } = await exportTable(engine, bucket, {
      ...(only && { only }),
      titles: await usesTitles(),
      isHereEnough: true,
      onRecord,
    });
    signal.throwIfAborted();
    if (away !== undefined || isMaybeStale === true) missed = { maybeStale: true, ...(away && { away }) };
    yield* writeTable(await withoutKeys(rows), format);
  }
  return new ChunkExport(engine.clock, open, () => ({ keys, ...missed }));
}
